"""What a local check prints and keeps of the user's secrets."""

import os
import time

import pytest

from cli.in_process import invoke
from postroom.checking.local_copy import expiry
from processes import serve, wait_until
from terminal.checker.support import CHECK, feature, make_shop
from unattended.runners.repositories import sh

SECRET = "s3cr3t-value-0f-the-shop"


@pytest.mark.slow
def test_no_secret_is_printed_and_the_copy_keeps_no_settings_file(tmp_path, variables):
    clone = make_shop(tmp_path / "shop")
    sh(clone, f"echo DB_PASSWORD=tr0ub4dor > .env; {feature('tax', commits=False)}")
    variables = {name: value for name, value in variables.items() if name != "VIRTUAL_ENV"}
    check = f"CMD_TOKEN={SECRET}; grep tr0ub .env && {CHECK}"
    for options in (["--check", check, "--verbose"], ["--json"]):  # the second call remembers the command
        result = invoke("verify", "--local", *options, variables=variables, folder=clone)
        assert result.returncode == 0, result.stderr
        assert "CMD_TOKEN=[redacted]" in result.stdout
        assert SECRET not in result.stdout + result.stderr

    [log] = tmp_path.rglob("output.log")
    assert SECRET not in log.read_text()
    assert (log.parent / "copy/shop/src/cart.py").exists()
    assert not (log.parent / "copy/shop/.env").exists()


@pytest.mark.slow
def test_the_daemon_removes_a_copy_after_a_week(tmp_path):
    old, recent = (tmp_path / "data/checks" / expiry.FOLDER / name for name in ("old", "recent"))
    for folder, age_s in ((old, expiry.KEEP_S + 60), (recent, expiry.KEEP_S - 600)):
        (folder / "copy").mkdir(parents=True)
        os.utime(folder, (time.time() - age_s,) * 2)
    with serve(tmp_path / "data"):
        wait_until(lambda: not (old / "copy").exists())
    assert (recent / "copy").exists()
