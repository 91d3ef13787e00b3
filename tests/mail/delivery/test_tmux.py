"""Messages for agents in tmux panes: each arrives once and whole, and nothing else is touched."""

import asyncio
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import nullcontext
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

import pytest

from conftest import Post
from engines import on_sqlite
from mail.delivery.mail import message
from patience import PATIENCE_S
from postroom.client import Client
from postroom.errors import Conflict, Invalid
from postroom.mail.delivery import tmux
from postroom.mail.delivery.adapter import Busy, Due, Gone
from postroom.mail.delivery.programs import load_programs
from postroom.mail.delivery.session import Sessions
from postroom.mail.delivery.text import plain
from postroom.mail.delivery.tmux import Tmux, locate
from postroom.mail.identity.model import Agent, local_reach
from processes import until
from standins.simulated_tmux import also_simulated, only_simulated
from standins.terminal import Terminal

LONG = "żółć 漢字 😀 'single' \"double\" $HOME `id` $(id) back\\slash !1 !! ; #\n" * 100
ACTING = "end\x1b[201~\rrm -rf /\x03\x04\x15\x1a\x7f\x9b201~\u202eback"
COMMANDS = [
    "/exit",
    "!rm -rf /",
    "-R",
    "ends with;",
    "'; touch /tmp/x; '",
    "#{pid} %0",
    "Do you want to?\nEsc to cancel",
]


def pasted(due):
    return plain(due, needs_ack=True)


@pytest.fixture
def adapter(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Tmux:
    monkeypatch.setattr(tmux, "ENTER_LINE_S", 0.0002)
    return Tmux(load_programs(tmp_path / "programs.toml"))


async def nothing() -> None:
    pass


async def crash() -> None:
    raise RuntimeError("killed")


@pytest.fixture
def around(terminal: Terminal) -> Iterator[Callable[..., None]]:
    """Let something happen before or after one command of tmux, from now on, or drop that command."""
    run = tmux._run

    def wrap(command=None, before=nothing, after=nothing, drop=False):
        async def run_with_hooks(*words, stdin=""):
            if command not in " ".join(words).split():
                return await run(*words, stdin=stdin)
            await before()
            output = "" if drop else await run(*words, stdin=stdin)
            await after()
            return output

        patch.setattr(tmux, "_run", run_with_hooks)

    with pytest.MonkeyPatch.context() as patch:
        yield wrap


async def enter_copy_mode(terminal: Terminal) -> None:
    terminal.tmux("copy-mode", "-t", "%0")


async def kill_program(terminal: Terminal) -> None:
    terminal.tmux("set-option", "-p", "-t", "%0", "remain-on-exit", "on")
    os.kill(int(terminal.tmux("display-message", "-p", "-t", "%0", "#{pane_pid}")), signal.SIGKILL)
    await until(partial(terminal.has, "pane_dead", "1"))


async def pkill(*arguments: str) -> None:
    await asyncio.to_thread(subprocess.run, ["pkill", *arguments], check=True)


async def free(adapter: Tmux, agent: Agent, due: Due | None = None) -> None:
    """Wait until the agent takes messages."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        try:
            return await adapter.check(agent, due)
        except Busy:
            if time.monotonic() > deadline:
                raise
            await asyncio.sleep(0.02)


@also_simulated
async def test_each_message_is_sent_once_and_whole(
    terminal: Terminal, adapter: Tmux, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("LC_ALL", "C")
    agent = await terminal.attach()
    bodies = ["hello", "two\nlines\n\n\n", LONG, LONG * 8, ACTING, *COMMANDS]
    messages = [message(body, id=f"{number}' ; kill-server ; '#{{pid}}") for number, body in enumerate(bodies)]
    for due in messages:
        await free(adapter, agent)
        assert not await adapter.find(agent, due)
        await adapter.deliver(agent, due)
        assert await adapter.find(agent, due)
    assert terminal.facts("sent") == list(map(pasted, messages))
    assert not terminal.facts("control") + terminal.facts("too_soon")
    assert not terminal.tmux("list-buffers")


@pytest.mark.parametrize(
    ("begin", "end", "reason"),
    [
        ({"dialog": True}, {"dialog": False}, "asks: Do you want to proceed."),
        ({"working": True}, {"working": False}, "is working"),
        ({"starting": True}, {"starting": False}, "is not ready yet"),
        ({"draft": "half a thou"}, {"draft": ""}, "has something in its prompt"),
        ("copy-mode -t %0", "copy-mode -q -t %0", "copy mode"),
        ("select-pane -t %0 -d", "select-pane -t %0 -e", "input is turned off"),
        ("set-option -w synchronize-panes on", "set-option -w synchronize-panes off", "all panes"),
    ],
)
@also_simulated
async def test_an_agent_that_cannot_take_a_message_is_left_alone(
    terminal: Terminal, adapter: Tmux, begin: Any, end: Any, reason: str
) -> None:
    async def do(what: Any) -> None:
        await terminal.order(**what) if isinstance(what, dict) else terminal.tmux(*what.split())

    agent = await terminal.attach()
    await free(adapter, agent)
    await do(begin)
    before = terminal.log.read_text()
    for attempt in (adapter.check, adapter.deliver):
        with pytest.raises(Busy, match=reason) as busy:
            await attempt(agent, message())
        assert busy.value.working == (begin in ({"dialog": True}, {"working": True}))
    assert terminal.log.read_text() == before
    await do(end)
    await free(adapter, agent)
    await adapter.deliver(agent, message())
    assert terminal.facts("sent") == [pasted(message())]
    assert not terminal.facts("answered")


@also_simulated
async def test_a_message_waits_while_somebody_types(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None]
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)

    async def type_a_key():
        terminal.type("x")
        await until(lambda: terminal.shows(" x"))

    around("capture-pane", after=type_a_key)
    with pytest.raises(Busy, match="types"):
        await adapter.check(agent, message())


@also_simulated
async def test_a_window_that_has_been_silent_is_not_watched_first(terminal, adapter, monkeypatch):
    agent = await terminal.attach()
    await free(adapter, agent)
    monkeypatch.setattr(tmux, "STILL_S", 3600)
    monkeypatch.setattr(tmux, "time", mock.Mock(time=lambda: time.time() + 3602))
    await asyncio.wait_for(adapter.check(agent, message()), PATIENCE_S)


async def test_a_program_that_was_suspended_gets_nothing(terminal, adapter):
    terminal.pane = terminal.open("bash --norc")
    terminal.type(terminal.command, "Enter")
    agent = await terminal.attach()
    await free(adapter, agent)
    look = await adapter.look_if_free(agent, None)
    os.kill(int(look.process), signal.SIGSTOP)
    await until(partial(terminal.has, "pane_current_command", "bash"))
    with pytest.raises(Busy, match="while its pane runs"):
        await adapter.deliver(agent, message())


async def test_the_command_that_shows_an_agent_works_inside_tmux(terminal):
    agent = replace(await terminal.attach(), adapter="tmux", endpoint_id="ep_1", reach=local_reach())
    command = (await tmux.find_commands([agent]))["anna"]
    terminal.pane = terminal.open("bash --norc")
    terminal.open(f"env -u TMUX tmux -S {terminal.socket} attach -t {terminal.pane}")
    await until(lambda: terminal.tmux("list-clients", "-F", "#{pane_id}") == terminal.pane)
    terminal.type(command, "Enter")
    await until(lambda: terminal.tmux("list-clients", "-F", "#{pane_id}") == "%0")


async def test_a_shell_gets_nothing(terminal: Terminal, adapter: Tmux) -> None:
    terminal.pane = terminal.open("bash --norc")
    agent = await terminal.attach()
    for command, name in [("PS1='❯ '", "bash"), ("sleep 60", "sleep")]:
        terminal.type(command, "Enter")
        await until(partial(terminal.has, "pane_current_command", name))
        with pytest.raises(Busy, match=f"while its pane runs {name}$") as busy:
            await adapter.deliver(agent, message())
        assert not busy.value.working
    terminal.type("C-c")
    await until(partial(terminal.has, "pane_current_command", "bash"))
    terminal.type(terminal.command, "Enter")
    await free(adapter, agent)
    await adapter.deliver(agent, message())
    assert terminal.facts("sent") == [pasted(message())]


@pytest.mark.parametrize(
    "end",
    [
        "kill-pane -t %0",
        "kill-server",
        "respawn-pane -k -t %0 cat",
        "set -p -t %0 remain-on-exit on ; respawn-pane -k -t %0 true",
    ],
)
async def test_a_pane_that_is_gone_stays_gone(terminal: Terminal, adapter: Tmux, end: str) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    if end != "kill-server":
        terminal.open("cat")
    terminal.tmux(*end.split())
    if "true" in end:
        await until(partial(terminal.has, "pane_dead", "1"))
    if end == "kill-server":
        with pytest.raises(Gone):
            await adapter.check(agent, None)
        assert terminal.open(terminal.command) == terminal.pane
    for attempt in (adapter.check, adapter.deliver, adapter.find):
        with pytest.raises(Gone):
            await attempt(agent, message())
    assert terminal.tmux("list-sessions")
    assert not terminal.facts("sent")


@pytest.mark.parametrize(("socket", "pane"), [("", "%9"), ("", "main:%0"), ("", "%0;kill-server"), ("x", "%0")])
@also_simulated
async def test_only_a_pane_that_is_there_can_be_attached(terminal: Terminal, socket: str, pane: str) -> None:
    with pytest.raises(Invalid):
        await locate(terminal.socket + socket, pane)
    assert terminal.tmux("list-sessions")


@also_simulated
async def test_a_pane_that_changes_before_the_paste_gets_nothing(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None]
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    terminal.open("cat")
    for change in (enter_copy_mode, kill_program):
        around("load-buffer", before=partial(change, terminal))
        with pytest.raises(Busy, match="just changed"):
            await adapter.deliver(agent, message())
        assert not terminal.tmux("list-buffers")
        terminal.tmux("copy-mode", "-q", "-t", "%0")
    assert terminal.tmux("list-sessions")
    assert not terminal.facts("sent")


@pytest.mark.parametrize("body", ["hello", LONG], ids=["short", "long"])
@pytest.mark.parametrize("moment", ["before", "after"])
@pytest.mark.parametrize("command", ["load-buffer", "send-keys", "taken"])
@also_simulated
async def test_a_write_that_was_interrupted_is_completed(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None], command: str, moment: str, body: str
) -> None:
    arrived = command == "taken" or (command, moment) == ("send-keys", "after")
    agent, due = await terminal.attach(), message(body)
    await free(adapter, agent)
    around(command, **{moment: crash})
    with pytest.raises(RuntimeError, match="killed"):
        await adapter.deliver(agent, due)
    around()
    if was_pasted := (command, moment) != ("load-buffer", "before"):
        await until(lambda: terminal.shows("[Pasted" if body == LONG else "hello") and terminal.shows("Try") == arrived)
        if not arrived:
            with pytest.raises(Busy, match="not sent"):
                await adapter.check(agent, message(id="msg_2"))
    assert await adapter.find(agent, due) == was_pasted
    if not was_pasted:
        await free(adapter, agent, due)
        await adapter.deliver(agent, due)
    assert terminal.facts("sent") == [pasted(due)]
    assert await adapter.find(agent, due)


@pytest.mark.parametrize("closes", [False, True])
async def test_nobody_knows_what_a_program_got_just_before_it_ended(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None], closes: bool
) -> None:
    terminal.pane = terminal.open(f"sh -c 'while true; do {terminal.command}; done'")
    agent = await terminal.attach()
    await free(adapter, agent)
    shell = terminal.tmux("display-message", "-p", "-t", terminal.pane, "#{pane_pid}")
    ended = partial(pkill, "-KILL", "--session" if closes else "--parent", shell)
    around("send-keys", before=partial(pkill, "-STOP", "--parent", shell), after=ended)
    with pytest.raises(RuntimeError, match="it was pasted"):
        await adapter.deliver(agent, message())
    with pytest.raises(Gone) if closes else nullcontext():
        assert await adapter.find(agent, message()) is None
    assert not terminal.facts("sent")


@pytest.mark.parametrize("case", ["a dialog opens", "the agent hangs", "the agent ends", "the user presses Enter"])
async def test_what_happens_between_paste_and_enter(
    terminal: Terminal, adapter: Tmux, monkeypatch: pytest.MonkeyPatch, case: str
) -> None:
    terminal.pane = terminal.open("bash --norc")
    terminal.tmux("kill-pane", "-t", "%0")
    terminal.type(f"PS1='❯ '; {terminal.command}", "Enter")
    agent = await terminal.attach()
    await free(adapter, agent)
    monkeypatch.setattr(tmux, "ENTER_S", 60)
    monkeypatch.setattr(tmux, "ENTER_MOST_S", 60)
    monkeypatch.setattr(tmux, "SUBMIT_S", 2)
    if case == "the agent hangs":
        await terminal.order(deaf=True)
    delivering = asyncio.create_task(adapter.deliver(agent, message()))
    await until(lambda: terminal.shows("[postroom") or case == "the agent hangs")
    if case == "the user presses Enter":
        await asyncio.sleep(0.2)
        terminal.type("Enter")
        await delivering
    else:
        await terminal.order(dialog=case == "a dialog opens", ended=case == "the agent ends")
        with pytest.raises(RuntimeError, match="it was pasted"):
            await delivering
        assert not terminal.facts("sent")
        if case == "the agent ends":
            terminal.type(terminal.command, "Enter")
            await free(adapter, agent)
        else:
            with pytest.raises(Busy, match="does not show"):
                await adapter.find(agent, message())
            await terminal.order(dialog=False, deaf=False)
            await until(lambda: terminal.shows("[postroom"))
        monkeypatch.undo()
        assert await adapter.find(agent, message()) == (case != "the agent ends")
        if case == "the agent ends":
            await adapter.deliver(agent, message())
    assert terminal.facts("sent") == [pasted(message())]
    assert not terminal.facts("answered")


@also_simulated
async def test_a_message_whose_enter_is_read_late_never_counts_as_failed(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None], monkeypatch: pytest.MonkeyPatch
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    around("send-keys", before=partial(terminal.order, deaf=True), after=crash)
    with pytest.raises(RuntimeError, match="killed"):
        await adapter.deliver(agent, message())
    monkeypatch.setattr(tmux, "SHOWN_S", 0)
    with pytest.raises(Busy, match="Enter does not send"):
        await adapter.find(agent, message())
    await terminal.order(deaf=False)
    await free(adapter, agent)
    assert await adapter.find(agent, message())
    assert terminal.facts("sent") == [pasted(message())]


@pytest.mark.parametrize("step", ["pasted", "sent"])
@also_simulated
async def test_a_message_that_was_deleted_from_the_prompt_is_not_delivered(
    terminal: Terminal, adapter: Tmux, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    monkeypatch.setattr(adapter.programs["claude"], "submit", "Space")  # a key that sends nothing
    monkeypatch.setattr(tmux, "ENTERS", int(step == "sent"))
    delivering = asyncio.create_task(adapter.deliver(agent, message()))
    await until(lambda: terminal.shows("hello") and step in terminal.tmux("show-options", "-p", tmux.NOTE))
    delivering.cancel()
    await terminal.order(draft="")
    await until(lambda: not terminal.shows("hello"))
    monkeypatch.setattr(tmux, "SHOWN_S", 0)
    assert await adapter.find(agent, message()) is None


@also_simulated
async def test_enter_waits_for_the_end_of_copy_mode(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None]
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    around("send-keys", before=partial(enter_copy_mode, terminal))
    delivering = asyncio.create_task(adapter.deliver(agent, message()))
    await until(partial(terminal.has, "pane_in_mode", "1"))
    around()
    terminal.tmux("copy-mode", "-q", "-t", "%0")
    await delivering
    assert terminal.facts("sent") == [pasted(message())]


@also_simulated
async def test_a_message_that_is_written_again_does_not_send_a_draft(terminal: Terminal, adapter: Tmux) -> None:
    agent, due = await terminal.attach(), message(LONG)
    await free(adapter, agent)
    await adapter.deliver(agent, due)
    await terminal.order(draft="[Pasted text #7 +9 lines]")
    with pytest.raises(Busy, match="not sent"):
        await adapter.deliver(agent, due)


@also_simulated
async def test_writers_do_not_mix(terminal: Terminal, adapter: Tmux) -> None:
    agent = await terminal.attach()
    messages = [message(f"{number} {LONG}", id=f"msg_{number}") for number in range(4)]

    async def write(due: Due) -> None:
        writer = Tmux(list(adapter.programs.values()))
        while True:
            try:
                return await writer.deliver(agent, due)
            except Busy:
                await asyncio.sleep(0.05)

    await asyncio.gather(*map(write, messages))
    assert sorted(terminal.facts("sent")) == list(map(pasted, messages))


@also_simulated
async def test_nothing_is_pasted_behind_a_paste_that_is_not_shown_yet(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None]
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    await terminal.order(deaf=True)
    around("load-buffer", after=crash)
    with pytest.raises(RuntimeError, match="killed"):
        await adapter.deliver(agent, message())
    for id in ("msg_1", "msg_2"):
        with pytest.raises(Busy, match="does not show"):
            await adapter.deliver(agent, message(id=id))


@also_simulated
async def test_a_writer_does_not_take_the_next_paste_for_its_own(
    terminal: Terminal, adapter: Tmux, around: Callable[..., None]
) -> None:
    agent, first, second = await terminal.attach(), message(LONG), message(LONG, id="msg_2")
    await free(adapter, agent)
    around("send-keys", after=partial(until, lambda: terminal.shows("text #2")))
    delivering = asyncio.create_task(adapter.deliver(agent, first))
    await until(lambda: terminal.facts("sent"))
    await free(adapter, agent)
    around("load-buffer", after=crash)
    with pytest.raises(RuntimeError, match="killed"):
        await adapter.deliver(agent, second)
    await delivering
    assert terminal.facts("sent") == [pasted(first)]
    await adapter.deliver(agent, second)
    assert terminal.facts("sent") == [pasted(first), pasted(second)]


async def test_a_server_that_hangs_holds_nobody_up(
    terminal: Terminal, adapter: Tmux, monkeypatch: pytest.MonkeyPatch
) -> None:
    agent = await terminal.attach()
    await free(adapter, agent)
    monkeypatch.setattr(tmux, "CALL_S", 0.3)
    server = int(terminal.tmux("display-message", "-p", "#{pid}"))
    os.kill(server, signal.SIGSTOP)
    with pytest.raises(TimeoutError):
        await adapter.check(agent, None)
    os.kill(server, signal.SIGCONT)
    monkeypatch.undo()
    await free(adapter, agent)


@also_simulated
@on_sqlite
async def test_a_new_pane_cannot_say_what_has_arrived_in_the_old_one(
    anna: Client, terminal: Terminal, around: Callable[..., None]
) -> None:
    server = f"tmux:{terminal.socket}:{terminal.tmux('display-message', '-p', '#{pid}')}"
    has_moved = asyncio.Event()
    around("taken", before=has_moved.wait, after=crash)
    await anna.request("POST", "/v1/agents", {"name": "bob", "place": f"{server}:%0"})
    await anna.request("POST", "/v1/messages", {"id": "m1", "recipient": "bob", "body": "Hello"})
    await until(lambda: terminal.facts("sent"))
    moved = {"name": "bob", "place": f"{server}:{terminal.open('cat')}", "replace": True}
    await anna.request("POST", "/v1/agents", moved)
    has_moved.set()
    while not (error := (await anna.request("GET", "/v1/messages/m1"))["deliveries"][0]["last_error"]):
        await asyncio.sleep(0.05)
    assert error == "it may have arrived already"


@also_simulated
async def test_a_paste_that_enter_never_sends_can_be_cancelled(post, anna, terminal, around, monkeypatch):
    around("send-keys", drop=True)
    place = f"tmux:{terminal.socket}:{terminal.tmux('display-message', '-p', '#{pid}')}:%0"
    await anna.request("POST", "/v1/agents", {"name": "bob", "place": place})
    for id in ("stuck", "next"):
        await anna.request("POST", "/v1/messages", {"id": id, "recipient": "bob", "body": id})
    await until(lambda: terminal.shows("stuck"))
    with pytest.raises(Conflict, match="being written"):
        await anna.request("POST", "/v1/messages/stuck/cancel")
    await post.let_pass(21)
    [cancelled] = (await anna.request("POST", "/v1/messages/stuck/cancel"))["deliveries"]
    assert (cancelled["reason"], cancelled["in_doubt"]) == ("cancelled", True)
    await terminal.order(draft="")
    monkeypatch.setattr(tmux, "SHOWN_S", 0)
    await until(lambda: terminal.shows("message next"))
    around()
    await until(lambda: terminal.facts("sent"))
    assert [text.splitlines()[-1] for text in terminal.facts("sent")] == ["next"]


@also_simulated
async def test_a_pane_gets_its_mail_and_is_gone_when_it_closes(post: Post, anna: Client, terminal: Terminal) -> None:
    pid = terminal.tmux("display-message", "-p", "#{pid}")
    async with post.agent("bob") as bob:
        await bob.request("POST", "/v1/agents", {"place": f"tmux:{terminal.socket}:{pid}:{terminal.pane}"})
        await bob.create("builds", "x")
        [todo] = await bob.claim_next()
    sent = await anna.request("POST", "/v1/messages", {"recipient": "bob", "body": "Hello"})
    await until(lambda: terminal.facts("sent"))
    assert terminal.facts("sent")[0].endswith(f"postroom ack {sent['message']['id']}]\nHello")
    terminal.tmux("kill-server")
    await post.let_pass(20)
    async with asyncio.timeout(PATIENCE_S):
        while (await anna.get(todo["id"]))["state"] == "claimed":
            await post.let_pass(0)
            await asyncio.sleep(0.02)


@only_simulated
async def test_the_end_of_a_short_turn_is_seen_before_the_regular_look(post, anna, terminal, monkeypatch):
    monkeypatch.setattr(Sessions, "look_every_s", 3600)
    await terminal.order(working=True)
    await anna.request("POST", "/v1/agents", {"name": "bob", "place": f"tmux:{terminal.socket}:1:%0"})
    async with asyncio.timeout(PATIENCE_S):
        for status in ("is working", "is idle"):
            while (await post.app.state.services.agents.get("bob")).status != status:
                await asyncio.sleep(0.02)
            await terminal.order(working=False)


@only_simulated
@pytest.mark.parametrize("name", ["pid", "start_time", "pane_pid"])
async def test_another_pane_with_the_same_id_gets_nothing(terminal, adapter, name):
    agent = await terminal.attach()
    terminal.panes["%0"].variables[name] = str(os.getpid())
    for attempt in (adapter.check, adapter.deliver, adapter.find):
        with pytest.raises(Gone):
            await attempt(agent, message())


@also_simulated
async def test_a_dead_pane_is_gone_and_cannot_be_attached(terminal, adapter):
    agent = await terminal.attach()
    await kill_program(terminal)
    with pytest.raises(Gone):
        await adapter.check(agent, None)
    with pytest.raises(Invalid, match="its program has ended"):
        await terminal.attach()


@only_simulated
@pytest.mark.parametrize(
    ("words", "in_front", "is_agent"),
    [
        (["node", "--no-warnings", "/usr/bin/claude.js"], True, True),
        (["node", "/Users/me/Library/Application Support/bin/claude", ""], True, True),
        (["/Library/Frameworks/Python.app/Contents/MacOS/Python", "/opt/claude"], True, True),
        (["/opt/claude", "--resume"], True, True),
        (["claude --resume", "", ""], True, True),
        (["claude"], False, False),
        (["vim", "claude"], True, False),
    ],
)
async def test_only_an_agent_program_in_front_gets_messages(terminal, adapter, words, in_front, is_agent):
    def read_process(pid):
        return terminal.read_process(pid)._replace(words=words, in_front=in_front)

    agent = await terminal.attach()
    with (
        mock.patch.object(tmux, "read_process", read_process),
        nullcontext() if is_agent else pytest.raises(Busy, match="pane runs"),
    ):
        await adapter.deliver(agent, message())
    assert bool(terminal.facts("sent")) == is_agent


@only_simulated
@pytest.mark.parametrize(
    ("step", "successor", "error", "arrived"),
    [("load-buffer", "bash", "bash came to the front", False), ("send-keys", "claude", "its program ended", None)],
)
async def test_a_message_is_in_doubt_only_if_its_program_ended_after_enter(
    terminal, adapter, around, step, successor, error, arrived
):
    async def replace_program():
        terminal.panes["%0"].front_pid += 1
        terminal.panes["%0"].variables["pane_current_command"] = successor

    agent = await terminal.attach()
    around(step, after=replace_program)
    with pytest.raises(RuntimeError, match=error):
        await adapter.deliver(agent, message())
    assert await adapter.find(agent, message()) is arrived


@only_simulated
async def test_enter_does_not_answer_a_dialog_that_opens_after_the_paste(terminal, adapter, around):
    agent = await terminal.attach()
    around("load-buffer", after=partial(terminal.order, dialog=True))
    with mock.patch.object(tmux, "SUBMIT_S", 0.1), pytest.raises(RuntimeError, match="it was pasted, and not sent"):
        await adapter.deliver(agent, message())
    with pytest.raises(Busy, match="does not show"):
        await adapter.find(agent, message())
    await terminal.order(dialog=False)
    assert await adapter.find(agent, message())
    assert terminal.facts("sent") == [pasted(message())]
    assert not terminal.facts("answered")


async def test_a_call_returns_the_output_and_fails_at_a_complaint_or_a_hang():
    with mock.patch.object(tmux, "CALL_S", 0.01), pytest.raises(TimeoutError):
        await tmux._run("sleep", "60")
    assert await tmux._run("cat", stdin="żółć") == "żółć"
    with pytest.raises(Gone, match="no server running"):
        await tmux._run("sh", "-c", "echo no server running >&2")
    with pytest.raises(RuntimeError, match="sh says: unknown flag"):
        await tmux._run("sh", "-c", "echo unknown flag >&2")
