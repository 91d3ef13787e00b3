"""`postroom take` at a terminal, with a shell script in the place of Claude Code."""

import asyncio
from contextlib import closing
from unittest.mock import Mock

import pytest

import commands
from engines import on_sqlite
from postroom.core.auth.model import Caller
from postroom.errors import Conflict, Forbidden
from postroom.programs import program_for
from postroom.unattended.runners.job import Take
from postroom.unattended.runners.supervision.person import InteractiveSession, Terminal
from requirements import require
from standins.terminal import Seat
from unattended.runners.rig import PRELUDE, emit, processes_of, say
from unattended.runners.seat import QUESTION
from unattended.runners.support import git

pytestmark = pytest.mark.slow

READY = "resumed s1>"
AT_A_TERMINAL = """#!/bin/sh
test -t 0 && { while test "$1" != --resume; do shift; done; PS1="resumed $2> " exec sh -i; }
"""
STARTED = emit(type="system", subtype="init", session_id="s1")


async def configure(rig, script, **settings):
    await rig.configure(acts_as="claude", **settings)
    (rig.folder / "fixer/claude").write_text(AT_A_TERMINAL + PRELUDE + script)


async def test_a_person_stops_the_agent_mends_a_failed_check_and_finishes_without_another_turn(rig, seat):
    await configure(rig, f"echo half > cart; {STARTED} hold", check="grep full cart || ! echo the cart is not full")
    id = await rig.create()
    await rig.held()
    await seat.take(id, then=READY)
    person, agent = await rig.runners.list_runs(id)
    assert (agent.outcome, agent.changed, processes_of(agent.id)) == ("released", True, [])
    assert (await rig.boss.get(id))["owner"] == person.agent == "fixer-take"
    await seat.enter("echo $(cat cart)way; stty size", then="halfway")
    await seat.sees("40 100")
    await seat.enter("exit", then=QUESTION)
    await seat.finish("Fill the cart", then=QUESTION)
    assert "the cart is not full" in seat.screen.splitlines()
    await seat.enter("c", then=READY)
    await seat.enter("echo full > cart; exit", then=QUESTION)
    await seat.finish("")
    todo, run = await rig.finish(id, 2)
    assert (todo["state"], todo["result"]["summary"], len(rig.prompts)) == ("done", "Fill the cart", 1)
    assert (run.check_exit_code, run.session, bool(run.taken_by)) == (0, "s1", True)
    assert git(rig.shop, "show", f"{run.branch}:cart") == "full"
    assert [each.runs for each in await rig.runners.list_costs()] == [1]


@on_sqlite
async def test_a_killed_command_loses_no_edit_and_the_todo_waits(rig, seat):
    require("bwrap")
    script = f"test -e cart || exit 1; {STARTED}{say('Done')}"
    await configure(rig, f"{STARTED}{script}", sandbox=True)
    id = await rig.create(max_attempts=1)
    assert (await rig.finish(id))[0]["reason"] == "exhausted"
    await seat.take(id, then=READY)
    await seat.enter("echo full > cart; trap '' HUP; echo $((6 * 7)); sleep 999", then="42")
    seat.kill()
    todo, run = await rig.finish(id, 2)
    assert (todo["blocked"], run.outcome, run.check_exit_code, processes_of(run.id)) == ("answer", "asked", None, [])
    assert git(rig.shop, "show", f"{run.branch}:cart") == "full"
    await seat.take(run.id, then=READY)
    await seat.enter("exit", then=QUESTION)
    await seat.enter("a", then="Tell the agent")
    await seat.enter("Add the tests", then="exit code 0")
    _, last = await rig.finish(id, 4)
    assert (last.taken_by, last.agent, git(rig.shop, "show", f"{last.branch}:cart")) == (None, "fixer", "full")


@on_sqlite
async def test_a_take_is_refused_with_its_reason(rig, seat):
    await configure(rig, f"{STARTED}{say('Done')}")
    _, run = await rig.finish(await rig.create(max_attempts=1))
    assert "needs a terminal" in await asyncio.to_thread(commands.refuse, rig.folder, "take", run.id)
    with pytest.raises(Forbidden):
        await rig.runners.takes.start(Caller("anna", "agent"), run, "take-00000000")
    with pytest.raises(Conflict, match="the daemon is on another machine"):
        await rig.runners.takes.start(Caller("anna", "admin"), run, "take-00000000")
    await seat.take("acme/shop#7", then="there is no run, todo or issue acme/shop#7")
    await seat.take(await rig.create(queue="other"), then="has had no run yet")
    await seat.take(run.id, then=READY)
    await seat.take(run.id, then="already taken")
    await rig.runners.stop(Caller("anna", "admin"), (await rig.runners.list_runs())[0].id)
    _, run = await rig.finish(run.todo_id, 2)
    rig.runners.log_file(run).unlink()
    await seat.take(run.id, then=f"on the machine {run.machine}")


@pytest.mark.journey
@pytest.mark.matrix
@on_sqlite
async def test_a_session_has_the_services_and_the_keyboard_ends_only_its_foreground(rig, terminal):
    seat = Seat(terminal, rig.folder)
    require("bwrap")
    check = {"name": "test", "command": "true", "prepare": "test ! -e cart || ! echo no tables"}
    check["services"] = [{"command": "$PYTHON -m http.server -b 127.0.0.1 4567", "port": 4567}]
    await configure(rig, f"touch cart; {STARTED} exit 1", sandbox=True, checks=[check])
    _, run = await rig.finish(await rig.create(max_attempts=1))
    await seat.take(run.id, then=READY)
    assert "failed before this turn" in seat.screen
    await seat.enter("echo $((6 * 7)); sleep 999", then="42")
    seat.terminal.type("C-c")
    await seat.sees(READY, more_than=1)
    await seat.enter("curl -sI 127.0.0.1:4567", then="200 OK")
    await seat.enter(r"printf '\033[c\033[6n'; exit", then=QUESTION)  # the terminal answers these as if typed
    await seat.enter("l", then="exit code 0")
    assert seat.screen.count(QUESTION) == 1


@on_sqlite
async def test_a_person_starts_without_a_broken_service(rig, seat):
    require("bwrap")
    await configure(rig, f"touch cart; {STARTED}{say('Done')}")
    todo, _ = await rig.finish()
    await configure(
        rig, "", sandbox=True, checks=[{"command": "true", "services": [{"command": "false", "port": 8123}]}]
    )
    await seat.take(todo["id"], then=READY)
    assert "Going on without that service." in seat.screen


@pytest.mark.journey
@pytest.mark.matrix
@on_sqlite
async def test_a_closed_terminal_loses_no_edit_and_leaves_no_process(rig, terminal):
    seat = Seat(terminal, rig.folder)
    await configure(rig, f"{STARTED} exit 1")
    todo, _ = await rig.finish(await rig.create(max_attempts=1))
    await seat.take(todo.id, then=READY)
    await seat.enter("echo full > cart; trap '' HUP; echo $((6 * 7)) apples; sleep 999", then="42 apples")
    terminal.tmux("kill-pane", "-t", terminal.pane)
    todo, run = await rig.finish(todo.id, 2)
    assert todo["blocked"] == "answer"
    assert run.outcome == "asked"
    assert processes_of(run.id) == []
    assert git(rig.shop, "show", f"{run.branch}:cart") == "full"


@on_sqlite
async def test_the_run_of_a_removed_runner_cannot_be_taken(rig, seat):
    await configure(rig, f"{STARTED}{say('Done')}")
    _, run = await rig.finish(await rig.create(max_attempts=1))
    del rig.tables["fixer"]
    await rig.configure(name="other")
    await seat.take(run.id, then="the runner fixer is not in this daemon's settings")


def test_no_session_opens_after_the_terminal_has_hung_up(tmp_path):
    shell = Mock()
    with closing(Terminal(Take(person="ann", socket=str(tmp_path / "gone")))) as terminal:
        session = InteractiveSession(terminal, program_for("claude"), "s1", Mock())
        session.work(shell, recipe=Mock(), workspace=Mock(), wants_shell=False)
    shell.execute.assert_not_called()
