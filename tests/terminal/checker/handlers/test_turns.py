"""`--check-turns`: which failures an agent without a todo is told of."""

import json
import shlex
import subprocess
import sys
from dataclasses import replace
from unittest.mock import Mock

import pytest

from postroom.cli import hook
from postroom.core.check_requests import Duties
from postroom.sandbox.config import SandboxConfig
from postroom.terminal.checker.execution.background import BackgroundChecks
from postroom.terminal.checker.execution.runner import CheckRunner
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.handlers.turn import TurnChecks
from postroom.terminal.checker.launch.start import Launch
from processes import wait_until
from terminal.checker.support import BREAK, CHECK, feature
from unattended.runners.repositories import sh

BREAK_TAX = "sed -i 's/return 1/return 2/' src/tax.py"


def send_hook(agent, event):
    said = json.dumps({"session_id": "one", "prompt": "Go on."})
    agent.do(f"echo {shlex.quote(said)} | {shlex.join([sys.executable, hook.__file__, 'claude', event])}")


def prompt(agent, note):
    """Begin a turn, and wait until the checker has read the files, among which is the person's note."""
    (agent.folder / "zz-note").write_text(note)
    blob = sh(agent.folder, "git hash-object zz-note")
    send_hook(agent, "UserPromptSubmit")
    wait_until(lambda: subprocess.run(["git", "cat-file", "-e", blob], cwd=agent.folder).returncode == 0)


def test_after_an_interruption_the_agent_is_told_of_its_own_failure_only(team):
    sh(team.clone, feature("tax"))
    ann = team.start("ann", "--check-turns")
    prompt(ann, "No Stop hook ends this turn.")
    sh(team.clone, BREAK_TAX)
    prompt(ann, "I have edited the tax.")
    ann.do(BREAK)
    send_hook(ann, "Stop")

    [mail] = json.loads(ann.do("postroom inbox --wait 180s --json"))
    assert mail["body"].startswith("Your last turn has broken the check.")
    assert "test_total fails here, and not on the files before your turn" in mail["body"]
    assert "test_tax fails here and on the files before your turn" in mail["body"]
    assert not [line for line in mail["body"].splitlines() if "❌" in line and "test_tax" in line]


class Turns:
    """Real checks of a folder. The test says what the daemon would."""

    def __init__(self, folder, data):
        self.folder = folder
        launch = Launch(
            command=CHECK,
            timeout_s=None,
            checks_turns=True,
            id=f"ck_{data.parent.name}",
            program="",
            root=str(folder),
            subfolder="",
            head="",
            time=0,
            sandbox=SandboxConfig(data=str(data), repository=str(folder)),
            secrets={},
            at_once=1,
        )
        self.background = BackgroundChecks(CheckRunner(launch), on_end=lambda: None)
        self.connection = Mock()
        self.checks = TurnChecks(self.connection, self.background, find_folder=lambda *_: AgentFolder(self.folder))
        self.duties = Duties(version="", requests=[], turn=0, is_in_turn=False, holds_todo=False)

    def show(self, **changes):
        self.duties = replace(self.duties, **changes)
        self.checks.follow(self.duties)

    def begin(self):
        self.show(turn=self.duties.turn + 1, is_in_turn=True)

    def work(self, command):
        self.begin()
        sh(self.folder, command)
        self.show(is_in_turn=False)

    def count_mails(self):
        def has_settled():
            self.show()
            return self.checks.submission is None

        wait_until(has_settled)
        return self.connection.mail_turn_failure.call_count


@pytest.fixture
def turns(shop, data, monkeypatch):
    monkeypatch.setenv("VIRTUAL_ENV", f"{shop}/.venv")
    monkeypatch.setenv("PATH", f"{shop}/.venv/bin", prepend=":")
    turns = Turns(shop, data)
    yield turns
    turns.background.close()


def test_a_failure_is_told_once(turns):
    turns.work(BREAK)
    assert turns.count_mails() == 1
    turns.work(feature("tax"))
    assert turns.count_mails() == 1


def test_a_turn_that_changes_nothing_starts_no_check(turns):
    turns.work(":")
    assert turns.checks.submission is None


def test_a_turn_with_a_todo_is_left_to_its_completion(turns):
    turns.begin()
    turns.show(holds_todo=True)
    sh(turns.folder, BREAK)
    turns.show(holds_todo=False, is_in_turn=False)
    assert turns.count_mails() == 0


def test_a_persons_edit_between_turns_is_not_blamed(turns):
    turns.work(feature("tax"))
    sh(turns.folder, BREAK)
    turns.work(feature("fee"))
    assert turns.count_mails() == 0


def test_a_persons_edit_before_a_turn_that_was_too_short_to_see_is_not_blamed(turns):
    turns.work(":")
    sh(turns.folder, BREAK)
    turns.show(turn=2, is_in_turn=False)
    assert turns.count_mails() == 0


def test_a_failure_of_files_that_have_changed_since_is_not_told(turns):
    turns.work(BREAK)
    sh(turns.folder, "git checkout -q src")
    assert turns.count_mails() == 0


def test_a_turn_whose_check_was_cut_short_is_checked_with_the_next(turns):
    turns.work(BREAK)
    turns.work(feature("tax"))
    assert turns.count_mails() == 1


@pytest.mark.parametrize(("change", "mails"), [(":", 0), (BREAK_TAX, 1)], ids=["nothing", "a new failure"])
def test_in_a_worktree_that_it_enters_the_agent_answers_only_for_its_changes(turns, change, mails):
    sh(turns.folder, f"{feature('tax')}; git worktree add -q ../other; cd ../other; {BREAK}")
    turns.begin()
    turns.folder = turns.folder.with_name("other")
    turns.show()
    sh(turns.folder, change)
    turns.show(is_in_turn=False)
    assert turns.count_mails() == mails
