"""When Postroom itself fails, the work is neither done nor blamed."""

import sys
from dataclasses import replace
from unittest.mock import Mock

import click
import pytest

from postroom.checking.outcome import CannotCheck
from postroom.cli.main import execute
from postroom.core.check_requests import CheckRequest
from postroom.errors import Unavailable
from postroom.git.repository import GitError
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.handlers.claim import ClaimHandler
from postroom.terminal.checker.handlers.completion import CompletionHandler

REQUEST = CheckRequest(id="chk_1", kind="completion", agent="ann", todo_id="td_1", title="X", directory=None)


def answer_with(error):
    connection = Mock()
    launch = Mock(secrets={}, shown_command="pytest")
    CompletionHandler(launch, connection, Mock(), find_folder=Mock(side_effect=error)).try_to_answer(REQUEST)
    return connection.answer.call_args.args[1]


@pytest.mark.parametrize(
    ("error", "summary"),
    [
        (GitError("git read-tree: bad object"), "git read-tree: bad object"),
        (CannotCheck("the disk is full"), "the disk is full"),
        (KeyError("tree"), "KeyError: 'tree'"),
    ],
)
def test_any_error_is_answered_with_a_refusal(error, summary):
    answer = answer_with(error)
    assert answer["is_refused"]
    assert answer["work"]["verdict"] == "unchecked"
    assert answer["work"]["summary"] == summary


def test_a_daemon_that_is_away_is_no_failure_of_the_check():
    with pytest.raises(Unavailable):
        answer_with(Unavailable("the daemon does not answer"))


def record_start(find_folder, data):
    connection = Mock()
    launch = Mock(sandbox=Mock(data=data))
    ClaimHandler(launch, connection, find_folder=find_folder).record_start(replace(REQUEST, kind="start"))
    return [call.args[1] for call in connection.record_start.call_args_list]


def test_a_start_is_recorded_even_if_the_claim_cannot_be_inspected(shop, tmp_path, caplog):
    data = tmp_path / "no-folder"
    data.touch()
    folder = AgentFolder(shop)
    [start] = record_start(lambda directory: folder, data)
    assert start.head == folder.git.resolve("HEAD")
    assert "its warnings may be incomplete" in caplog.text


def test_a_start_that_cannot_be_read_is_logged(tmp_path, caplog):
    assert record_start(Mock(side_effect=GitError("git add: bad object")), tmp_path) == []
    assert "td_1 has no recorded start" in caplog.text
    assert "git add: bad object" in caplog.text


def test_a_command_whose_files_have_gone_says_so(monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["postroom"])
    with pytest.raises(SystemExit):
        execute(click.Command("complete", callback=lambda: __import__("postroom.gone")))
    assert "Postroom was removed or replaced while this command ran" in capsys.readouterr().err
