"""A clone in a folder that macOS protects. The platform and its refusal are imitated."""

import errno
import sys
from types import SimpleNamespace

import pytest

from engines import on_sqlite
from postroom.cli.service import warn_of_protected_clones
from postroom.core import macos_privacy


@pytest.fixture(autouse=True)
def macos(monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(macos_privacy, "sys", SimpleNamespace(platform="darwin", executable=sys.executable))


@pytest.mark.parametrize(("clone", "warns"), [("Documents/GitHub/shop", True), ("link/shop", True), ("code", False)])
def test_only_a_protected_clone_gets_a_warning(tmp_path, capsys, clone, warns):
    (tmp_path / "link").symlink_to("Desktop")
    warn_of_protected_clones([tmp_path / clone])
    assert ("macOS may not" in capsys.readouterr().err) == warns


@on_sqlite
async def test_the_daemon_names_the_refusal(rig, anna, monkeypatch):
    def refuse(path):
        raise OSError(errno.EPERM, "Operation not permitted")

    monkeypatch.setattr(macos_privacy, "os", SimpleNamespace(listdir=refuse))
    await rig.configure("true")
    assert "macOS does not let the daemon read" in str(await anna.request("GET", "/v1/status"))
