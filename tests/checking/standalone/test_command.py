"""`postroom verify`, as a user calls it."""

import json
import signal
import subprocess
import time

import psutil
import pytest

from cli.in_process import Keyboard
from patience import PATIENCE_S
from requirements import require
from unattended.runners.repositories import sh

DETECTABLE = r"""git switch main; git rm .postroom.toml; commit cart.py pass
    commit Makefile 'test:\n\tpython3 cart.py # unittest'; git switch fix; git merge main"""


def test_uncommitted_work_is_checked_and_the_clone_stays_as_it_is(shop, verify):
    state = "cksum .git/index price new; git show-ref --head; ls -A"
    before = sh(shop, f"echo 3 > price; git add price; echo 4 > price; touch new; {state}")
    result = verify(folder=shop / "tests")
    assert result.returncode == 1
    assert "❌" in result.stdout
    assert "Checking fix with its uncommitted work against main" in result.stderr
    assert verify("fix").returncode == 0
    assert sh(shop, state) == before


def test_an_unchanged_tree_runs_nothing(shop, verify):
    sh(shop, r"echo 22 > price; echo 1 > $(printf 'latin\344.py')")
    first = verify("--json", "--setup=true")
    second = verify("--json", "--setup=true")
    assert ": sh -e tests/price" in first.stderr
    assert ": sh -e tests/price" not in second.stderr
    assert json.loads(second.stdout) | {"runs": []} == json.loads(first.stdout) | {"runs": []}


def test_the_merge_is_checked_as_in_ci(shop, verify):
    sh(shop, """commit tests/price 'test "$CI" = true; test ! -e tax'""")
    assert verify().returncode == 0
    sh(shop, "git switch main; commit tax")
    assert verify("fix").returncode == 1


def test_a_warning_fails_only_if_strict(shop, verify):
    sh(shop, "commit tests/price true")
    result = verify("--markdown")
    assert result.returncode == 0
    assert "- ⚠️" in result.stdout
    assert verify("--strict").returncode == 1


@pytest.mark.parametrize(
    ("script", "words", "reason", "remedy"),
    [
        ("rm -rf .git", [], "not a git repository", "cd YOUR-REPOSITORY"),
        ("", ["absent"], "no branch or commit 'absent'", "git fetch"),
        ("", ["--base=--all"], "no branch or commit '--all'", "git fetch"),
        ("", [""], "no branch or commit ''", "git fetch"),
        ("", ["main"], "main has no changes", "check the last commit"),
        ("git branch -m main other", [], "no default branch", "--base"),
        ("git switch --orphan new; commit new", [], "no common ancestor", "--base"),
        ("git switch main; commit price 3", ["fix"], "conflicts in price", "merge main into it"),
        ("git switch main; commit price 3; ! git merge fix", [], "unresolved conflicts", "git add"),
        ("", ["7"], "no remote", "git remote add"),
        ("git remote add origin .", ["#7"], "no pull request 7", "URL"),
        ("", ["http://127.0.0.1/ann/shop/pull/7"], "no remote of this clone is ann/shop", "git remote add"),
        ("", ["http://127.0.0.1/ann/shop/issues/7"], "not the URL of a pull request", "NUMBER"),
        ("git switch main; commit .postroom.toml '# none'", ["fix"], "no check was found", "--check"),
    ],
)
def test_what_cannot_be_checked_is_explained(shop, verify, script, words, reason, remedy):
    sh(shop, script)
    result = verify(*words)
    assert result.returncode == 3
    assert result.stdout == ""
    assert reason in result.stderr
    assert remedy in result.stderr


@pytest.mark.parametrize("option", ["--single-branch", "--no-single-branch"])
def test_the_remedy_for_a_shallow_clone_works(shop, verify, tmp_path, option):
    sh(shop, f"git switch main; git clone --depth=1 {option} --branch=fix file://{shop} ../shallow")
    shallow = tmp_path / "shallow"
    refusal = verify(folder=shallow).stderr
    assert "this clone is shallow" in refusal
    sh(shallow, refusal.partition("  fix: ")[2])
    assert verify(folder=shallow).returncode == 0


def test_a_detected_recipe_is_remembered_until_ci_changes(shop, verify):
    sh(shop, DETECTABLE)
    first = verify()
    assert first.returncode == 0, first.stderr
    assert "Looking for the checks" in first.stderr
    sh(shop, "commit requirements.txt; git switch main; echo >> Makefile; git commit -am more")
    assert "Looking for the checks" not in verify("fix").stderr
    sh(shop, "git switch fix; git reset --hard HEAD~; git switch main")  # or each new guess would install Python
    sh(shop, "commit .gitlab-ci.yml 'test: {script: make test}'")
    assert "Looking for the checks" in verify("fix").stderr
    sh(shop, "commit .gitlab-ci.yml '{test: {script: make test}, ship: {script: npm publish}}'")
    assert "Looking for the checks" not in verify("fix").stderr
    sh(shop, "commit .gitlab-ci.yml 'test: {script: make -s test}'")
    assert "Looking for the checks" in verify("fix").stderr


def test_another_worktree_has_the_recipe_and_only_the_first_call_names_the_disk_space(shop, verify, tmp_path):
    (shop / "catalog").write_text("x" * 2_000_000)
    sh(shop, f"git add catalog; git commit -m Catalog; {DETECTABLE}; git worktree add -b other ../other")
    assert "MB stay in a folder" in verify().stderr
    result = verify(folder=tmp_path / "other")
    assert result.returncode == 0
    assert "Looking for the checks" not in result.stderr
    assert "MB stay" not in result.stderr


def test_less_than_a_megabyte_of_disk_space_is_not_named(verify):
    result = verify()
    assert result.returncode == 0
    assert "MB stay" not in result.stderr


def test_given_commands_are_not_looked_for_and_a_failure_shows_its_cause_at_once(verify):
    result = verify("--setup=true", "--check=grep 1 price || { echo error: price is $(cat price); exit 3; }")
    assert "Looking for the checks" not in result.stderr
    early = result.stderr.partition("on the base")[0]
    assert "error: price is 2" in early
    assert "output.log" in early


def test_a_remembered_recipe_that_fails_on_the_base_is_detected_again(shop, verify):
    sh(shop, DETECTABLE)
    verify()
    sh(shop, "git switch main; commit cart.py broken")
    result = verify("fix")
    assert "Trying the likely commands" in result.stderr
    assert result.returncode == 3


def test_a_change_is_not_blamed_for_a_missing_program_and_may_repair_the_base(shop, verify):
    result = verify("--check=absent-runner")
    assert result.returncode == 3
    assert "Install absent-runner" in result.stderr
    assert verify("--check=grep 2 price").returncode == 0


def test_the_setup_of_a_change_serves_only_its_own_branch(shop, verify):
    sh(shop, "git switch -c tax main; commit tax")
    verify("main", "--base=main~", "--setup=true")  # stores the base's result
    assert "setup: true" in verify("--setup=true").stderr
    sh(shop, "echo 2 > tax")
    assert "setup: true" not in verify("--setup=true").stderr
    sh(shop, "git switch -c other; commit tax 3")
    assert "setup: true" in verify("--setup=true").stderr


def test_without_a_sandbox_nothing_runs_unasked(shop, verify, put_on_path, tmp_path):
    put_on_path("bwrap", "echo no namespaces >&2; exit 1")
    sh(shop, f"commit tests/price 'touch {tmp_path}/ran'")
    assert "--no-sandbox" in verify(sandbox=True, typed="y\n").stderr
    declined = verify(sandbox=True, typed=Keyboard("\n"))
    assert declined.returncode == 3
    assert "sh -e tests/price" in declined.stderr
    assert not (tmp_path / "ran").exists()
    assert verify(sandbox=True, typed=Keyboard("y\n")).returncode == 0


def test_a_change_gets_the_runners_recipe_but_no_secret_and_leaves_nothing(shop, verify, variables, tmp_path):
    require("bwrap")
    variables["SHOP_TOKEN"] = "of-the-user"
    (tmp_path / "data").mkdir()
    (tmp_path / "data/postroom.toml").write_text(f"""[[runner]]
        name = "fixer"
        program = "claude"
        queues = ["inbox"]
        repository = "{shop}"
        sandbox = true
        copy = ["key"]
        environment = {{ LICENCE = "of-the-runner" }}
        setup = "sh install"
        check = 'test ! -e key -a ! -e .env -a -z "$SHOP_TOKEN$LICENCE" -a ! -e ~/left-for-$(cat price)'
        """)
    sh(shop, "git switch main; commit install true; git switch fix; git merge main; touch key .env")
    sh(shop, "commit .gitignore '!.env'; commit install 'touch ~/left-for-3'")
    result = verify(sandbox=True)
    assert result.returncode == 0, result.stderr
    assert "test ! -e key" in result.stdout
    assert "left out of the change: .env, key" in result.stderr
    sh(shop, "git switch -c other main; commit price 3")
    assert verify(sandbox=True).returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_interrupted_call_leaves_no_process_and_the_waiting_one_goes_on(shop, variables, tmp_path, number):
    pid_file = tmp_path / "pid"
    sh(shop, f"git switch -c slow; commit tests/price 'setsid sleep 600 & echo $! > {pid_file}; wait'")

    def start(branch):
        command = ["postroom", "verify", branch, "--no-sandbox"]
        return subprocess.Popen(command, cwd=shop, env=variables, stderr=subprocess.PIPE, text=True)

    first = start("slow")
    deadline = time.monotonic() + PATIENCE_S
    while not (pid_file.exists() and pid_file.read_text()):
        assert time.monotonic() < deadline
        time.sleep(0.02)
    sleeper = psutil.Process(int(pid_file.read_text()))
    second = start("fix")
    assert "Waiting for another" in second.stderr.readline()
    first.send_signal(number)
    first.communicate(timeout=PATIENCE_S)
    second.communicate(timeout=PATIENCE_S)
    assert first.returncode == 130
    assert second.returncode == 0
    assert not sleeper.is_running() or sleeper.status() == psutil.STATUS_ZOMBIE


def test_a_stored_answer_loads_no_large_library(shop, verify, variables):
    command = ["python", "-X", "importtime", "-m", "postroom", "verify", "--no-sandbox"]
    verify()
    result = subprocess.run(command, cwd=shop, env=variables, capture_output=True, text=True, timeout=PATIENCE_S)
    assert result.returncode == 0
    assert not {"pydantic", "httpx2", "yaml", "tomlkit"} & set(result.stderr.split())
