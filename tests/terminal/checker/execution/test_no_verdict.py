"""What becomes of work whose check gives no verdict. The checks are real, and only their pauses are short."""

import socket
from contextlib import ExitStack
from dataclasses import replace
from unittest.mock import Mock

import pytest

from postroom.checking.execution import hangs
from postroom.checking.steps.verdict import Completion, judge_step
from postroom.core.work import Work
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.model import Interrupted
from postroom.terminal.checker.execution import runner
from postroom.terminal.checker.execution.runner import CheckRunner, pause_repeatedly
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.handlers.replies import add_reply
from postroom.terminal.checker.launch.start import Launch
from processes import free_port
from terminal.checker.support import BREAK, CHECK, feature
from unattended.runners.repositories import sh

HARMLESS = "echo 'LIMIT = 1' >> src/cart.py"
COMMIT = "git add .; git commit -qm Work"


class Checks:
    """Judges changes in a folder, each with a new checker. Each check that pauses does so once."""

    def __init__(self, folder, data):
        self.folder = folder
        self.data = data
        self.pause_count = 0
        self.shown = []
        self.during_pause = lambda: None

    def pause(self, _, *, while_waiting):
        self.pause_count += 1
        while_waiting()
        self.during_pause()
        yield

    def judge(self, change, command=CHECK):
        folder = AgentFolder(self.folder)
        before = folder.read_files()
        sh(self.folder, f"{change}; {COMMIT}")
        submission = folder.submit_turn(before, folder.read_files())
        launch = Launch(
            command=command,
            timeout_s=None,
            checks_turns=False,
            id=f"ck_{self.data.parent.name}",
            program="",
            root=str(self.folder),
            subfolder="",
            head="",
            time=0,
            sandbox=SandboxConfig(data=str(self.data), repository=str(self.folder)),
            secrets={},
            at_once=1,
        )
        submission = replace(submission, wants_evidence=True)
        result = CheckRunner(launch).run(submission, lambda: False, self.shown.append)
        completion = Completion(work=Work(agent="ann", verdict="checking", check=command), name="work", result="")
        return add_reply(judge_step(submission, result, completion), submission, result, completion)


@pytest.fixture
def checks(shop, data, monkeypatch):
    monkeypatch.setenv("VIRTUAL_ENV", f"{shop}/.venv")
    monkeypatch.setenv("PATH", f"{shop}/.venv/bin", prepend=":")
    checks = Checks(shop, data)
    monkeypatch.setattr(runner, "pause_repeatedly", checks.pause)
    return checks


@pytest.fixture
def neighbour(shop):
    """Holds the port that the shop's test needs, until it is closed."""
    port = free_port()
    bind = f"socket.create_server(('127.0.0.1', {port})).close(); "
    sh(shop, f"""sed -i "s/import unittest/&, socket/; s/self.assertEqual/{bind}&/" test_cart.py; {COMMIT}""")
    with ExitStack() as stack:
        stack.enter_context(socket.create_server(("127.0.0.1", port)))
        yield stack


@pytest.mark.parametrize("before", [":", feature("tax")], ids=["the only test", "like an old failure"])
def test_broken_work_is_sent_back_once_the_port_is_free(checks, neighbour, before):
    sh(checks.folder, before)
    checks.during_pause = neighbour.close
    judgement = checks.judge(BREAK)
    assert judgement.work.verdict == "failed"
    assert "2 != 3" in judgement.text


def test_a_port_that_stays_held_asks_the_person_also_in_a_first_check(checks, neighbour):
    judgement = checks.judge(BREAK)
    assert judgement.is_refused
    assert "Address already in use" in judgement.question
    assert "a free port" in judgement.question
    assert [progress.state for progress in checks.shown] == ["running", "paused", "running"]
    assert "Address already in use" in checks.shown[1].describe()


def test_a_neighbours_check_runs_during_a_pause(checks, neighbour):
    """The second check needs all the locks that the first one has had."""
    verdicts = []

    def check_again():
        neighbour.close()
        verdicts.append(checks.judge(feature("tax", commits=False)).work.verdict)

    checks.during_pause = check_again
    assert checks.judge(HARMLESS).work.verdict == "passed"
    assert verdicts == ["passed"]


def test_a_command_that_has_never_worked_asks_at_once_and_is_judged_as_soon_as_it_can_be(checks):
    sh(checks.folder, f"git rm -q test_cart.py; {COMMIT}")
    judgement = checks.judge(HARMLESS)
    assert judgement.work.verdict == "unchecked"
    assert judgement.question
    assert checks.pause_count == 0
    assert checks.judge(feature("tax", commits=False)).work.verdict == "passed"


def test_a_command_that_has_worked_on_an_ancestor_asks_the_person(checks):
    assert checks.judge(HARMLESS).work.verdict == "passed"
    sh(checks.folder, f"echo 'import a_missing_package' >> src/cart.py; {COMMIT}")
    judgement = checks.judge("echo Shop > README.md")
    assert judgement.is_refused
    assert judgement.question.startswith("The work of ann got no verdict")
    assert checks.pause_count == 1


def test_a_new_checker_knows_from_an_earlier_one_when_the_tests_hang(checks, monkeypatch):
    assert checks.judge(HARMLESS).work.verdict == "passed"
    monkeypatch.setattr(hangs, "BUILD_MARGIN_S", 2)
    judgement = checks.judge("echo 'import time; time.sleep(600)' >> src/cart.py")
    assert judgement.work.verdict == "failed"
    assert "it took longer than" in judgement.text


def test_changed_shared_state_is_said_first_and_blames_nobody(checks, tmp_path):
    state = tmp_path / "database"
    state.touch()
    sh(checks.folder, f"""sed -i "s|self.assertEqual|open('{state}').close(); &|" test_cart.py; {COMMIT}""")
    assert checks.judge(HARMLESS).work.verdict == "passed"
    state.unlink()
    judgement = checks.judge("sed s/test_total/test_again/ test_cart.py > test_again.py")
    assert judgement.is_refused
    assert judgement.work.verdict == "unchecked"
    assert "suspect is shared state" in judgement.text.splitlines()[0]
    assert not judgement.question


def test_a_program_that_has_gone_is_not_waited_for(checks, tmp_path):
    program = tmp_path / "run-tests"
    program.write_text(f"#!/bin/sh\n{CHECK}\n")
    program.chmod(0o755)
    assert checks.judge(HARMLESS, str(program)).work.verdict == "passed"
    program.unlink()
    assert "install the program that is missing" in checks.judge(BREAK, str(program)).question
    assert checks.pause_count == 0


def test_a_change_that_ends_the_tests_early_is_not_waited_for(checks):
    judgement = checks.judge("echo 'import os; total = lambda _: os._exit(0)' > src/cart.py")
    assert judgement.is_refused
    assert not judgement.question
    assert checks.pause_count == 0


def test_a_check_that_misses_the_code_passes_a_document_and_asks_about_code(checks):
    assert checks.judge("echo Shop > README.md", "true").work.verdict == "passed"
    assert "passes although every source file is broken" in checks.judge(BREAK, "true").question
    assert checks.pause_count == 0


def test_a_pause_can_be_cancelled():
    def give_up():
        raise Interrupted("the check was withdrawn")

    with pytest.raises(Interrupted):
        next(pause_repeatedly([3600], while_waiting=give_up))


def test_slow_runs_use_up_the_time_for_pauses(monkeypatch):
    clock = Mock(now=0)
    clock.monotonic = lambda: clock.now
    clock.sleep = lambda seconds: setattr(clock, "now", clock.now + 1)
    monkeypatch.setattr("postroom.terminal.checker.execution.runner.time", clock)
    starts = []
    for _ in pause_repeatedly([2, 4, 8, 16, 30], while_waiting=lambda: None):
        starts.append(clock.now)
        clock.now += 20
    assert starts == [2, 26, 54, 74]
