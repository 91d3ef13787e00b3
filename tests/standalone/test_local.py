"""`postroom verify --local`, with real environments."""

import hashlib
import json
import os
import socket
import sys

import pytest

from cli.in_process import invoke
from postroom.verify.environment import installed
from requirements import require
from runners.repositories import sh

PACKAGES = f"lib/python3.{sys.version_info.minor}/site-packages"
TEST = "import unittest\nfrom cart import total\nclass Cart(unittest.TestCase):\n    def test_old(self): total([1])\n"
NEW_TEST = "    def test_empty(self): self.assertEqual(total([]), 0)\n"
FIXED = "def total(prices):\n    return sum(prices)\n"
UNITTEST = "python -m unittest"
PROOF = "test_empty fails without the fix"


def make_environment(folder, *, editable):
    sh(folder.parent, f"'{sys.executable}' -m venv --without-pip '{folder}'")
    if editable:
        (folder / PACKAGES / "cart.pth").write_text(f"{editable}\n")


def make_project(clone):
    """Return a clone on its default branch, with a fix and its test that are not committed."""
    (clone / "src").mkdir(parents=True)
    (clone / "src/cart.py").write_text("def total(prices):\n    return sum(prices[1:], prices[0])\n")
    (clone / "test_cart.py").write_text(TEST)
    (clone / ".gitignore").write_text(".venv\ndata\nnode_modules\ndist\n")
    sh(clone, "git init -qb main; git add .; git commit -m Start")
    (clone / "src/cart.py").write_text(FIXED)
    (clone / "test_cart.py").write_text(TEST + NEW_TEST)
    return clone


@pytest.fixture
def clone(tmp_path):
    clone = make_project(tmp_path / "my shop")
    make_environment(clone / ".venv", editable=clone / "src")
    return clone


@pytest.fixture
def local(clone, variables):
    def run(*words, folder=clone, **more):
        others = {name: value for name, value in variables.items() if name != "VIRTUAL_ENV"}
        return invoke("verify", "--local", *words, variables=others | more, folder=folder)

    return run


def digest_of(folder):
    files = {}
    for path in folder.rglob("*"):
        content = os.readlink(path).encode() if path.is_symlink() else path.is_file() and path.read_bytes()
        files[str(path)] = content and hashlib.sha256(content).hexdigest()
    return files


def test_uncommitted_work_is_checked_with_the_manifests_command_and_the_clone_stays_as_it_is(clone, local):
    before = digest_of(clone)
    result = local("--strict")
    assert result.returncode == 0, result.stderr
    assert "python3 -m unittest" in result.stderr
    assert "shop/.venv/bin/python3" in result.stderr
    assert result.stdout.splitlines()[0].endswith(", with your installed environment")
    assert PROOF in result.stdout
    assert "Tests cover 1 of 1 changed line" in result.stdout
    assert digest_of(clone) == before


def test_a_second_call_sees_edits_and_packages_and_remembers_the_command(clone, local):
    assert local("--check", f"python -c 'import cart' && {UNITTEST}").returncode == 0
    assert local("--check", "pytset").returncode == 3
    (clone / "src/cart.py").write_text(f"import tax\n{FIXED}")
    assert local().returncode == 1
    (clone / ".venv" / PACKAGES / "tax.py").touch()
    assert "import cart" in local().stdout
    (clone / ".venv" / PACKAGES / "tax.py").unlink()
    assert local().returncode == 1


def test_no_run_meets_what_another_has_written_and_git_does_not_lead_back(clone, local):
    (clone / "data").mkdir()
    (clone / "data/count").write_text("1")
    sh(clone, "git remote add origin ../elsewhere")
    before = digest_of(clone)
    traces = 'grep -x 1 data/count && echo 2 > data/count && mkdir out && git tag mine && test -z "$(git remote)"'
    result = local("--check", f"{traces} && {UNITTEST}", GIT_INDEX_FILE=str(clone / ".git/index"))
    assert PROOF in result.stdout, result.stderr
    assert digest_of(clone) == before


def test_an_environment_outside_the_clone_runs_the_copy_and_is_not_written(tmp_path, local):
    clone = make_project(tmp_path / "shop")
    environment = tmp_path / "shop-env"
    make_environment(environment, editable=clone / "src")
    (environment / PACKAGES / "tax.py").touch()
    before = digest_of(environment)
    active = {"VIRTUAL_ENV": str(environment), "PATH": f"{environment}/bin:{os.environ['PATH']}"}
    result = local("--check", f"python -c 'import tax' && {UNITTEST}", folder=clone, **active)
    assert PROOF in result.stdout, result.stderr
    assert digest_of(environment) == before

    result = local("--check", f"echo $PWD/src > {environment}/{PACKAGES}/cart.pth", folder=clone, **active)
    assert "a check has installed the copy into your environment" in result.stderr


def test_a_file_that_no_test_loads_gets_a_warning(clone, local):
    (clone / "src/tax.py").write_text("def rate():\n    return 7\n")
    assert "Not run: src/tax.py:1-2 (function rate)" in local("--check", UNITTEST).stdout


def test_a_worktree_gets_the_environment_of_its_clone(clone, local):
    sh(clone, "git stash; git worktree add -b fix data/fix; cd data/fix; git stash pop")
    assert PROOF in local("--check", UNITTEST, folder=clone / "data/fix").stdout


@pytest.mark.parametrize("is_current", [True, False])
def test_a_package_that_is_installed_as_a_copy_gets_no_verdict(clone, local, is_current):
    (clone / ".venv" / PACKAGES / "cart.pth").unlink()
    (clone / ".venv" / PACKAGES / "cart.py").write_text(FIXED if is_current else f"{FIXED}# older\n")
    result = local("--check", UNITTEST)
    assert result.returncode == 3
    assert "✅" not in result.stdout
    assert "pip install -e ." in result.stderr


def test_a_stale_build_gets_no_verdict_until_the_command_builds(tmp_path, local):
    require("node")
    test = "require('node:test')('{}', () => require('assert').equal(require('./dist/rate.js')(), {}))\n"
    sh(tmp_path, "git init -qb main web; cd web; commit .gitignore dist; commit rate.js 'module.exports = () => 5'")
    web = tmp_path / "web"
    (web / "rate.test.js").write_text(test.format("is seven", 7))
    sh(web, "sed -i s/5/7/ rate.js; mkdir dist; cp rate.js dist")
    assert local("--check", "node --test", folder=web).returncode == 3
    assert "is seven fails without the fix" in local("--check", "cp rate.js dist && node --test", folder=web).stdout


def test_what_is_not_copied_is_named_when_a_check_fails(clone, local, monkeypatch):
    monkeypatch.setattr(installed, "MAX_BYTES", 1_000_000)
    sh(clone, "mkdir data dist node_modules; truncate -s 50G data/all; git worktree add dist/other")
    monkeypatch.chdir(clone)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind("node_modules/socket")
    result = local("--check", "cat data/all")
    assert "data (over the limit of" in result.stderr
    assert "dist/other (another worktree)" in result.stderr
    assert "node_modules/socket (a socket" in result.stderr


def test_a_data_folder_that_cannot_be_written_and_a_changed_manifest(tmp_path, clone, local, monkeypatch):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    (clone / "requirements.txt").write_text("tax\n")
    result = local("--check", UNITTEST, "--json", POSTROOM_DATA="/proc/postroom")
    kinds = [finding["kind"] for finding in json.loads(result.stdout)["findings"]]
    assert "installed_may_be_old" in kinds
    assert "clean_checkout" not in kinds
    assert (tmp_path / f"postroom-local-{os.getuid()}").stat().st_mode & 0o777 == 0o700


@pytest.mark.parametrize("words", [["main"], ["--setup", "true"], ["--review"]])
def test_other_peoples_code_and_installing_are_refused(local, words):
    result = local(*words)
    assert result.returncode == 2
    assert "--local takes no" in result.stderr
