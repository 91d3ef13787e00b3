"""From a team's plan to its pull request, with real checkers, the daemon and the command."""

import json
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from patience import PATIENCE_S
from postroom import Client, SyncClient
from postroom.forges.credentials import variables
from postroom.forges.git import environment
from standins.forges.driver import git
from terminal.checker.support import do_step, feature
from unattended.runners.repositories import sh

OLD_FAILURE = "import unittest\nclass Old(unittest.TestCase):\n    def test_network(self): self.fail()\n"


def connect(team, hosted):
    """Give the shop a remote, and the person a login for git and a token."""
    login = environment(hosted.url, hosted.tokens["owner"])
    git(team.clone, "remote", "add", "origin", hosted.clone_url)
    git(team.clone, "pull", "--quiet", "--rebase", "origin", "main")
    git(team.clone, "push", "--quiet", "--set-upstream", "origin", "main", env=login)
    return team.variables | login | {variables(hosted.location)[0]: hosted.tokens["owner"]}


def run(team, person, *words, folder=None):
    command = [sys.executable, "-m", "postroom", "plan", *words]
    return subprocess.run(
        command, cwd=folder or team.clone, env=person, capture_output=True, text=True, timeout=PATIENCE_S
    )


def test_a_fresh_clone_of_the_pull_request_agrees_with_its_description(team, hosted, tmp_path):
    person = connect(team, hosted)
    sh(team.clone, f"printf %s {shlex.quote(OLD_FAILURE)} > test_old.py; git add .; git commit -qm 'My own test'")
    ann = team.start("ann", "--worktree")
    plan, first, last = team.plan(tax=[], gift=["tax"])
    do_step(ann, first, feature("tax"))
    ann.claim(last)
    ann.do(feature("gift", commits=False))
    ann.do(f'postroom todo complete {last} --result "Adds gifts in $PWD/src for @owner. Closes #1"')
    assert "only a person publishes" in ann.attempt("postroom plan publish").text
    assert run(team, person, "show").stderr == f"  next: postroom plan publish pl_{plan[-6:]}\n"
    main = hosted.branches()["main"]

    with ThreadPoolExecutor() as pool:
        results = list(pool.map(lambda _: run(team, person, "publish", "--yes", "--json"), range(2)))

    assert [result.returncode for result in results] == [0, 0], [result.stderr for result in results]
    assert sorted(json.loads(result.stdout)["outcome"] for result in results) == ["opened", "unchanged"]
    assert "My own test" in results[0].stderr + results[1].stderr
    [pull] = hosted.pulls()
    commit = team.show(last)["work"]["commit"]
    assert hosted.branches() == {"main": main, pull.head: commit}
    assert pull.body.startswith("Adds gifts in ./src for @\u200bowner. C\u200bloses #1")
    assert f"Checked by Postroom at {commit}" in pull.body
    assert "The tests ran in the user's environment" in pull.body
    assert "test_network" in pull.body
    assert "3 tests pass" in pull.body
    fresh = hosted.clone(tmp_path / "fresh")
    git(fresh, "checkout", "--quiet", pull.head)
    output = sh(fresh, f"PYTHONPATH=src {sys.executable} -m unittest 2>&1 || true")
    assert "Ran 4 tests" in output
    assert "FAIL: test_network" in output
    assert "failures=1" in output
    ann.do(feature("later"))
    assert f"Tested: the commit {commit[:7]} has the work" in run(team, person, "show").stdout


def test_the_newest_plan_is_that_of_this_clone(team, github, tmp_path):
    person = connect(team, github)
    other = github.clone(tmp_path / "other")
    plan, step = team.plan(tax=[])
    assert "is not done" in run(team, person, "publish").stderr
    do_step(team.start("ann", "--worktree", check=None), step, feature("tax"))
    assert "has no plan" in run(team, person, "publish", folder=other).stderr
    assert f"cd '{team.clone}" in run(team, person, "publish", plan, folder=other).stderr
    (other / "later.json").write_text('[{"title": "Something else"}]')
    assert run(team, person, "import", "later.json", "--queue", "inbox", folder=other).returncode == 0

    with SyncClient(
        Client(socket=team.data / "postroom.sock", token=(team.data / "admin-token").read_text())
    ) as client:
        for number in range(100):  # a whole page
            client.create_plan(f"Later {number}", {"step": {"queue": "inbox", "title": "Later"}})

    assert run(team, person, "show", plan).stderr.endswith("--draft\n")
    assert "--draft" in run(team, person, "publish").stderr
    assert github.pulls() == []
    assert "Opened http" in run(team, person, "publish", "--draft", "--yes").stdout
    [pull] = github.pulls()
    assert "Not tested as a whole" in pull.body
    assert "The tests ran" not in pull.body
