"""`verify()` checks two commits in the caller's process."""

import os
import subprocess
import sys

import psutil
import pytest

from checking.verifying import verify
from postroom.checking.change import alongside
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Log
from processes import wait_until
from requirements import require
from unattended.runners.repositories import sh


@pytest.fixture
def shop(tmp_path):
    """A repository whose branch `fix` changes the price, and its test."""
    sh(
        tmp_path,
        """git init -qb main shop; cd shop; mkdir tests
        commit .postroom.toml 'check = "sh tests/price"'; commit price 1; commit tests/price 'test -e price'
        git switch -c fix; commit price 2; commit tests/price 'test -e price\ngrep 2 price'""",
    )
    return tmp_path / "shop"


def config_of(shop, **settings):
    return SandboxConfig(data=str(shop.parent / "data"), repository=str(shop), **settings)


@pytest.mark.parametrize("sandbox", [False, True])
def test_a_change_is_compared_with_its_base_and_the_clone_stays_as_it_is(shop, sandbox):
    if sandbox:
        require("bwrap")
    state = "git status --porcelain --ignored; git show-ref --head; cat price"
    before = sh(shop, f"echo 3 > price; {state}")
    report = verify(config_of(shop, sandbox=sandbox), base="main", head="fix")
    assert report.has_passed
    assert "fails_without_fix" in [finding.kind for finding in report.findings]
    assert "- ✅ `sh tests/price` passes" in report.to_markdown()
    assert sh(shop, state) == before


def test_a_change_cannot_replace_the_check_that_it_fails(shop):
    sh(shop, """commit price 3; commit .postroom.toml 'check = "true"'""")
    report = verify(config_of(shop), base="main", head="fix")
    assert not report.has_passed
    assert report.explanation == "check `sh tests/price` failed (exit code 1)"
    assert "- ❌ `sh tests/price` fails, and passes on `main`" in report.to_markdown()


@pytest.mark.parametrize(
    ("script", "reason"),
    [
        ("git branch -m other", "has no commit fix"),
        ("git branch -m other; git switch --orphan fix; commit new", "no common ancestor"),
        ("git switch main; commit .postroom.toml '# none'", "there is no check to run"),
    ],
)
def test_what_cannot_be_checked_gets_no_report(shop, script, reason):
    sh(shop, script)
    with pytest.raises(OSError, match=reason):
        verify(config_of(shop), base="main", head="fix")


def test_a_change_is_not_blamed_for_a_sandbox_that_does_not_start(shop, tmp_path, monkeypatch):
    sh(tmp_path, r"mkdir bin; printf '#!/bin/sh\necho no namespaces >&2; exit 1' > bin/bwrap; chmod +x bin/bwrap")
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)
    with pytest.raises(OSError, match="no namespaces"):
        verify(config_of(shop, sandbox=True), base="main", head="fix")


def test_only_the_processes_of_the_check_are_ended(shop, tmp_path):
    pid_file = tmp_path / "pid"
    detach = f"setsid sh -c 'echo $$ > {pid_file}; exec sleep 999' & until test -s {pid_file}; do sleep 0.01; done"
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as bystander:
        verify(config_of(shop), base="main", head="main", recipe=Recipe.of(Project(check=detach)))
        assert bystander.poll() is None
    alive = [process.pid for process in psutil.process_iter(["status"]) if process.info["status"] != "zombie"]
    assert int(pid_file.read_text()) not in alive


def test_a_failed_setup_is_not_remembered(shop, tmp_path):
    registry = tmp_path / "registry"
    recipe = Recipe.of(Project(setup=f"test -e {registry}", check="true"))
    assert not verify(config_of(shop), base="main", head="fix", recipe=recipe).has_passed

    registry.touch()
    report = verify(config_of(shop), base="main", head="fix", recipe=recipe)
    assert report.has_passed
    assert "setup" not in report.to_markdown()


def test_the_merge_fails_although_both_sides_pass(shop):
    check = """commit .postroom.toml 'check = "cat tests/* | sh -e"'"""
    sh(shop, f"git switch main; {check}; commit tests/cheap 'grep 1 price'")
    assert verify(config_of(shop), base="main", head="fix").has_passed
    report = verify(config_of(shop), base="main", head="fix", merge=True)
    assert not report.has_passed
    assert (
        f"at {sh(shop, 'git rev-parse fix'):.7}, as if merged into main at {sh(shop, 'git rev-parse main'):.7}"
        in report.to_text()
    )


def test_the_large_files_of_a_merge_are_fetched_with_the_forges_token(shop, tmp_path):
    require("git-lfs")
    sh(shop, "git switch main; git lfs install --local --skip-repo; commit .gitattributes '*.png filter=lfs -text'")
    sh(shop, "commit icon.png pixels")
    sh(tmp_path, "GIT_LFS_SKIP_SMUDGE=1 git clone -q shop clone; cd clone; git lfs install --local --skip-repo")
    sh(tmp_path / "clone", f"git config lfs.url file://{tmp_path}/locked")
    token = {"GIT_CONFIG_COUNT": "1", "GIT_CONFIG_KEY_0": "lfs.url", "GIT_CONFIG_VALUE_0": f"file://{shop}/.git"}
    report = verify(
        config_of(tmp_path / "clone"),
        base="main",
        head="origin/fix",
        merge=True,
        recipe=Recipe.of(Project(check="grep pixels icon.png")),
        environment=Environment(variables=dict(os.environ), secrets={}, fetch_variables=token),
    )
    assert report.has_passed


def test_a_test_that_hangs_without_its_fix_does_not_use_up_the_command_limit(shop, monkeypatch):
    monkeypatch.setattr("postroom.checking.execution.hangs.MARGIN_S", 1)
    sh(shop, "commit tests/price 'grep 2 price || sleep 1000'")
    report = verify(config_of(shop), base="main", head="fix")
    assert report.has_passed
    assert "new_tests_unobserved" in [finding.kind for finding in report.findings]


@pytest.mark.matrix
def test_beside_a_slow_check_the_other_trees_run_in_a_second_workspace(shop, monkeypatch):
    require("bwrap")
    monkeypatch.setattr(alongside, "DELAY_S", 0)
    monkeypatch.setattr(alongside, "MIN_IDLE_CORES", 0)
    version = "commit cart.py 'total = {0}'; commit test_cart.py 'import cart\ndef test(): assert cart.total == {0}'"
    sh(shop, f"git switch main; {version.format(1)}; git switch -C fix; {version.format(2)}")
    steps = []

    class SlowLog(Log):
        def begin(self, step, script):
            steps.append(step)
            wait_until(lambda: len(list(shop.parent.glob("data/results/[0-9a-f]*"))) >= 3)

    recipe = Recipe.of(Project(check=f"{sys.executable} -m pytest"))
    report = verify(config_of(shop, sandbox=True), base="main", head="fix", recipe=recipe, log=SlowLog())
    assert steps == ["check", "check on some tests of the base"]
    assert [test.new for test in report.tests] == ["fails_without_fix"]
