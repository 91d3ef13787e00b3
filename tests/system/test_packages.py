"""`make test` installs missing system packages where it may, and otherwise skips and reports their tests."""

import os
import shutil

import pytest

import system_packages
from patience import PATIENCE_S

TESTS = """
import subprocess, pytest
from requirements import require

@pytest.fixture
def pane(): subprocess.run(["tmux", "-V"])

def test_fixture(pane): pass
def test_call(): subprocess.run(["tmux", "-V"])
def test_explicit(): require("node")
def test_other_file(): open("missing.txt")
def test_independent(): pass
"""


@pytest.fixture
def programs(tmp_path, monkeypatch):
    """The only folder on the PATH."""
    for name in ("env", "true", "ln"):
        (tmp_path / name).symlink_to(shutil.which(name))
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.delenv("CI", raising=False)
    return tmp_path


@pytest.fixture
def run_tests(programs, pytester, pytestconfig, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", os.pathsep.join(map(str, pytestconfig.getini("pythonpath"))))
    pytester.makepyfile(TESTS)
    return lambda: pytester.runpytest_subprocess("--disable-plugin-autoload", "-p", "requirements", timeout=PATIENCE_S)


def test_skipped_tests_are_reported_with_the_install_command(run_tests):
    result = run_tests()
    result.assert_outcomes(passed=1, skipped=3, failed=1)
    result.stdout.fnmatch_lines(["*2  tmux is not installed", "*1  nodejs is not*", "*apt-get install *nodejs* tmux*"])


def test_ci_fails_instead_of_skipping(run_tests, monkeypatch):
    monkeypatch.setenv("CI", "true")
    run_tests().assert_outcomes(passed=1, failed=3, errors=1)
    with pytest.raises(SystemExit, match="apt-get install tmux"):
        system_packages.main(["--optional", "tmux"])


@pytest.mark.parametrize(
    ("uid", "sudo", "still_missing"),
    [
        (0, "exit 1", "chromium"),
        (1000, '[ "$1" = -n ] && shift && exec "$@"', "chromium"),
        (1000, "exit 1", "chromium tmux"),
    ],
    ids=["root", "sudo", "sudo with password"],
)
def test_available_packages_are_installed_where_permitted(programs, monkeypatch, uid, sudo, still_missing):
    apt_get = f'case "$*" in *chromium*) exit 100;; *install*tmux) ln -s true {programs}/tmux;; esac'
    for name, script in {"apt-get": apt_get, "sudo": sudo}.items():
        (programs / name).write_text(f"#!/bin/sh\n{script}\n")
        (programs / name).chmod(0o755)
    monkeypatch.setattr(os, "geteuid", lambda: uid)
    system_packages.main(["--optional", "chromium", "tmux"])
    with pytest.raises(SystemExit, match=f"apt-get install {still_missing}$"):
        system_packages.main(["chromium", "tmux"])
