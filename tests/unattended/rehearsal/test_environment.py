"""The folder, the daemon and the agent of a rehearsal."""

import asyncio
import io
import signal
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime

import pytest

from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.address import MAX_SOCKET_PATH, SOCKET
from postroom.errors import PostroomError
from postroom.forges import connect
from postroom.server.rehearsal_daemon import Confined
from postroom.unattended.rehearsal import agent
from postroom.unattended.rehearsal.environment import MARK, open_environment
from postroom.unattended.rehearsal.names import LONGEST_S, Name


@pytest.fixture
def temporary(user, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(user.temporary))
    return user.temporary


def test_the_folder_and_the_runs_of_a_killed_rehearsal_go_and_those_of_a_running_one_stay(temporary):
    with open_environment() as running:
        killed = Name(f"{'0' * 8}{running.name.id[8:]}")
        killed.folder.mkdir()
        command = ["/bin/sh", "-c", "echo; read line"]
        with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env={MARK: str(killed)}) as run:
            run.stdout.readline()  # until the program runs, its variables cannot be read
            with open_environment():
                assert run.wait(PATIENCE_S) == -signal.SIGKILL
                assert killed.is_over
                assert not running.name.is_over
    assert list(temporary.iterdir()) == []


@pytest.mark.parametrize(("age_s", "is_over"), [(0, False), (LONGEST_S + 1, True)])
def test_a_rehearsal_on_another_machine_is_over_once_it_is_old(age_s, is_over):
    assert Name(f"{int(time.time()) - age_s:08x}else0000").is_over == is_over


@pytest.mark.parametrize("length", [53, 54, 56, 120])  # macOS has 56
def test_the_socket_fits_however_long_the_temporary_folder_is(temporary, monkeypatch, length):
    link = temporary / "link"
    link.symlink_to(f"{temporary}/".ljust(length, "x"))
    link.resolve().mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(link))
    folder = Name.new().folder
    assert len(bytes(folder.resolve() / SOCKET)) <= MAX_SOCKET_PATH
    assert folder.is_relative_to(link) == (length == 53)


@pytest.mark.matrix
def test_the_daemon_answers_and_ends_with_its_parent(temporary):
    with open_environment() as environment:
        environment.start_daemon({}, token="token")
        assert environment.call("GET", "/v1/polls") == []
        with pytest.raises(PostroomError, match="the daemon refused"):
            environment.call("POST", "/v1/todos", {})
        environment._daemon.stdin.close()  # as the parent's death does
        environment._daemon.wait(PATIENCE_S)
        with pytest.raises(PostroomError, match="the daemon does not answer"):
            environment.call("GET", "/v1/polls")


async def test_the_daemon_sees_only_its_own_issue_account_and_status(github, monkeypatch):
    name = Name.new()
    monkeypatch.setattr(Confined, "rehearsal", name, raising=False)
    monkeypatch.setattr(connect, "MIXINS", [Confined])
    own = github.open_issue(name.title)
    github.close(own)
    github.comment(own, "Mine")
    github.comment(own, "Theirs", by="stranger")
    github.open_issue("Real work")
    commit = github.branches()["main"]
    github.set_status(commit, "failed", name="ci")
    github.set_status(commit, "failed", name=str(name))
    since = datetime(2020, 1, 1, tzinfo=UTC)
    async with github.connect("owner") as forge:
        [issue] = await forge._updated_issues(since)
        assert issue.ref == own
        assert issue.open
        assert (await forge.issue(own)).open
        assert [activity.text for activity in await forge._timeline(issue, since)] == ["Mine"]
        assert [check.name for check in (await forge.check_results(commit)).checks] == [str(name)]


@on_sqlite
async def test_the_agent_adds_the_words_that_it_is_asked_for(anna, tmp_path, monkeypatch):
    await anna.create("rehearsal", "A test")
    [todo] = await anna.claim_next()
    task = f"{agent.ask_for('issue')} {agent.ask_for('status')} Use id {todo['id']} and lease_id {todo['lease_id']},"
    (tmp_path / agent.FILE).write_text("issue\ncomment\n")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("POSTROOM_DATA", str(tmp_path))
    monkeypatch.setenv("POSTROOM_AGENT", "anna")
    monkeypatch.setattr(sys, "stdin", io.StringIO(task))
    await asyncio.to_thread(agent.main, "A test")
    assert (tmp_path / agent.FILE).read_text() == "issue\ncomment\nstatus\n"
    assert (await anna.get(todo["id"]))["result"]["commit_message"] == "A test [skip ci]"
