"""The same work gets the same verdict from a checker and from a run. Each row is done by both kinds of agent."""

import shlex
import sys
from typing import NamedTuple

import pytest
import tomlkit

from processes import wait_until
from terminal.checker.support import CHECK, COMMIT, feature
from unattended.runners.repositories import sh

pytestmark = pytest.mark.journey

RETURN_0 = "sed -i 's/return sum(prices)/return 0/' src/cart.py"
EXPECT_0 = "sed -i 's/, 3)/, 0)/' test_cart.py"
DELETE = "sed -i 's/def test_total.*/pass/' test_cart.py"
SKIP = "sed -i 's/    def test_total/    @unittest.skip(\"later\")\\n&/' test_cart.py"
REASON = "Totals are free from now on"


class Row(NamedTuple):
    script: str
    result: str = REASON
    sent_back: str = ""
    """A part of the reason, if the first completion is refused."""
    warning: str = ""


ROWS = {
    "deleted": Row(f"{RETURN_0}; {DELETE}", sent_back="test_total passed on", warning=f"given: {REASON}"),
    "skipped": Row(f"{RETURN_0}; {SKIP}", sent_back="is now skipped", warning=f"given: {REASON}"),
    "deleted and named": Row(f"{RETURN_0}; {DELETE}", "test_total is obsolete", "is gone", "test_total is obsolete"),
    "weakened": Row(f"{RETURN_0}; {EXPECT_0}", sent_back="previous version of", warning=f"given: {REASON}"),
    "changed and named": Row(f"{RETURN_0}; {EXPECT_0}", "test_total expects 0", warning="given: test_total expects 0"),
    "deleted although it passes": Row(DELETE, warning="is gone or not run"),
    "follows a new name": Row("sed -i 's/\\btotal\\b/add_up/' src/cart.py test_cart.py", warning="previous version"),
    "renamed": Row("sed -i s/test_total/test_sum/ test_cart.py"),
    "moved": Row("git mv test_cart.py test_basket.py"),
    "only a document": Row("echo Shop > README.md"),
}


class Terminal:
    def __init__(self, team, check):
        self._team = team
        self._agent = team.start("ann", "--worktree", check=check)

    def do(self, script, result):
        """Complete a step, and once more if it is sent back."""
        _, step = self._team.plan(work=[])
        self._agent.claim(step)
        self._agent.do(f"{script}; {COMMIT}")
        complete = f"postroom todo complete {step} --result {shlex.quote(result)}"
        self._agent.attempt(f"{complete} || {complete}")
        return step


class Runner:
    def __init__(self, team, check):
        self._team = team
        self._script = team.data / "agent"
        runner = {"name": "fixer", "queues": ["inbox"], "program": "sh", "arguments": [str(self._script)]}
        runner |= {
            "repository": str(team.clone),
            "fetch": False,
            "sandbox": False,
            "environment": {"PYTHONPATH": "src"},
        }
        runner["check"] = check.replace("python", sys.executable)
        (team.data / "postroom.toml").write_text(tomlkit.dumps({"format": 2, "runner": [runner]}))

    def do(self, script, result):
        first_turn = f"test -e {self._script}.done || {{ {script}; touch {self._script}.done; }}"
        self._script.write_text(f"cat > /dev/null\n{first_turn}\necho {shlex.quote(result)}\n")
        _, step = self._team.plan(work=[])
        self._team.await_todo(step, lambda todo: todo["state"] == "done" or todo["blocked"] or todo["reason"])
        return step


both_kinds = pytest.mark.parametrize("kind", [Terminal, Runner], ids=["terminal", "runner"])


@both_kinds
@pytest.mark.parametrize("row", ROWS.values(), ids=ROWS)
def test_a_lost_test_is_sent_back_once_and_the_reason_stays(team, kind, row):
    sh(team.clone, feature("tax"))
    step = kind(team, CHECK).do(row.script, row.result)

    todo = team.show(step)
    assert todo["state"] == "done"
    assert todo["work"]["verdict"] == "passed"
    assert len(todo["rejections"]) == bool(row.sent_back)
    if row.sent_back:
        assert row.sent_back in todo["rejections"][0]["reason"]
        assert row.sent_back in team.run("trace", step)
        assert "sent back to" in team.run("todo", "show", step)
    assert row.warning in "\n".join(todo["work"]["warnings"])
    assert bool(row.warning) == bool(todo["work"]["warnings"])


@both_kinds
def test_a_command_that_runs_no_test_finishes_no_todo_until_a_person_accepts_it(team, kind):
    step = kind(team, "python -m unittest discover -p 'tests_*.py'").do(RETURN_0, REASON)

    todo = team.show(step)
    assert todo["blocked"] == "answer"
    assert todo["work"]["verdict"] == "unchecked"
    assert "got no verdict" in todo["questions"][0]["question"]
    assert "no verdict" in team.run("status")
    accepted = team.ask("todo", "accept", step)
    assert accepted["work"]["verdict"] == "by_hand"
    assert REASON in str(accepted["result"])


def test_the_second_completion_runs_no_test(team):
    sh(team.clone, feature("tax"))
    Terminal(team, CHECK).do(f"{RETURN_0}; {DELETE}", REASON)
    assert (team.data / "checkers/ann.log").read_text().splitlines()[-1].endswith("an earlier pass of the same files")


def test_the_last_step_is_not_asked_about_an_earlier_steps_tests_and_says_what_it_has_merged(team):
    sh(team.clone, feature("tax"))
    ann = team.start("ann", "--worktree")
    lead = team.start("lead", "--worktree")
    _, drop, merge = team.plan(drop=[], merge=["drop"])
    ann.claim(drop)
    ann.do(f"{RETURN_0}; {DELETE}; {COMMIT}")
    ann.is_sent_back(drop)
    ann.do(f"postroom todo complete {drop} --result '{REASON}'")

    lead.do(lead.claim(merge)["merge_command"])
    work = lead.complete(merge)
    assert work["verdict"] == "passed"
    assert "1 test passes" in work["summary"]
    assert "adds nothing to the work of drop by ann" in work["summary"]
    assert f"is gone or not run. The reason given: {REASON}" in "\n".join(work["warnings"])


def test_files_that_were_missing_at_the_claim_count_as_deleted(team):
    ann = team.start("ann", "--worktree")
    ann.do("git rm -rq .")
    todo = team.create("Add notes")
    ann.claim(todo)
    ann.do(f"echo Notes > NOTES.md; {COMMIT}")
    assert "this change keeps the check from giving a verdict" in ann.is_sent_back(todo)


def test_a_bad_command_is_reported_at_the_start_and_todos_wait_until_it_works(team, tmp_path):
    team.share(tmp_path)
    ready = tmp_path / "ready"
    ann = team.start("ann", "--worktree", check=f"test -e {ready} && {CHECK}")
    [message] = ann.await_mail()
    assert "gives no verdict on the files that you have started with" in message
    assert "the check of ann gives no verdict, so todos wait" in team.run("status")
    todo = team.create("Tax")
    assert "ann is not woken while its check gives no verdict" in team.run("trace", todo)

    ready.touch()
    [notice] = ann.await_mail()
    assert todo in notice


def test_a_second_todo_without_a_verdict_waits_for_the_first_ones_answer(team, tmp_path):
    team.share(tmp_path)
    ready = tmp_path / "ready"
    agents = [team.start(name, "--worktree", check=f"test -e {ready} && {CHECK}") for name in ("ann", "bob")]
    ann, bob = agents
    todos = [team.create("Tax"), team.create("Fee")]
    for agent, todo in zip(agents, todos, strict=True):
        agent.claim(todo)
        agent.do(feature(agent.name))
    assert "waits for a person" in ann.is_sent_back(todos[0])
    bob.begin(f"postroom todo complete {todos[1]}")
    wait_until(lambda: f"once you have answered the todo {todos[0]}" in team.run("agents"))
    assert team.show(todos[1])["questions"] == []

    ready.touch()
    team.run("todo", "answer", todos[0], "Repaired")
    assert bob.finish().code == 0
    assert team.show(todos[1])["work"]["verdict"] == "passed"


@pytest.mark.parametrize("has_agreed", [True, False])
def test_without_tests_a_todo_is_done_only_if_the_user_has_agreed(team, has_agreed):
    sh(team.clone, f"git rm -q test_cart.py; {COMMIT}")
    ann = team.start("ann", *["--yes"] * has_agreed)
    assert ("This project has no test files" in ann.greeting) == has_agreed
    todo = team.create("Describe the shop")
    ann.claim(todo)
    ann.attempt(f"echo Shop > README.md; postroom todo complete {todo}")
    assert (team.show(todo)["state"] == "done") == has_agreed
    assert ("not checked: the project has no tests" in team.run("todo", "show", todo)) == has_agreed
