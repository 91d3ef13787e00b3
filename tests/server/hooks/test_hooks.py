"""Hooks of agent programs: what each event does, and what happens to input that is no use."""

import asyncio
import json
import sys
import time
from asyncio.subprocess import PIPE
from pathlib import Path
from typing import Any

import pytest

from conftest import Post
from patience import PATIENCE_S
from postroom.cli import hook
from postroom.client import Client
from postroom.core.auth.model import Caller
from postroom.mail.delivery.missed_stops import MissedStops
from postroom.server.hooks.model import Said


async def run(data: Path, *words: str, text: str, is_patient: bool = True, **environment: str) -> bytes:
    """Run the hook program as a plugin does, and return what it prints. A busy machine would miss its own deadline."""
    source = Path(hook.__file__).read_text().replace(f"LONGEST_S = {hook.LONGEST_S}", "LONGEST_S = 60")
    script = ["-c", source] if is_patient else [hook.__file__]
    known = {"POSTROOM_DATA": str(data), **environment}
    program = await asyncio.create_subprocess_exec(
        sys.executable, "-I", "-S", *script, *words, stdin=PIPE, stdout=PIPE, stderr=PIPE, env=known
    )
    output, errors = await program.communicate(text.encode())
    assert (program.returncode, errors) == (0, b"")
    return output


class Session:
    """A session of an agent program in the folder `shop`."""

    def __init__(self, post: Post, client: str = "claude", id: str = "s1") -> None:
        self.post = post
        self.client = client
        self.inbox = ""
        self.said = {"session_id": id, "cwd": "/home/u/shop", "permission_mode": "default"}

    async def hook(self, event: str, inbox: str = "", *, is_patient: bool = True, **said: Any) -> str:
        """Run a hook, and return what the agent reads."""
        variables = {"CLAUDE_CODE_MESSAGING_SOCKET": inbox} if inbox else {}
        text = json.dumps(self.said | said)
        answer = await run(self.post.settings.data, self.client, event, text=text, is_patient=is_patient, **variables)
        if not answer:
            return ""
        printed = json.loads(answer)
        if event == "Stop":
            assert printed["decision"] == "block"
            return str(printed["reason"])
        if self.client == "copilot":
            return str(printed["additionalContext"])
        assert printed["hookSpecificOutput"]["hookEventName"] == event
        return str(printed["hookSpecificOutput"]["additionalContext"])


@pytest.fixture
def session(post: Post) -> Session:
    return Session(post)


async def send(client: Client, body: str, to: str = "shop") -> str:
    sent = await client.request("POST", "/v1/messages", {"recipient": to, "body": body})
    return str(sent["message"]["id"])


async def state(client: Client, id: str) -> str:
    return str((await client.request("GET", f"/v1/messages/{id}"))["deliveries"][0]["state"])


@pytest.mark.parametrize("client", ["claude", "codex", "copilot", "qwen"])
async def test_a_message_comes_after_a_tool_and_is_proved_read(post: Post, anna: Client, client: str) -> None:
    session = Session(post, client)
    assert await session.hook("SessionStart") == "On Postroom you are shop."
    assert await session.hook("UserPromptSubmit", prompt="Build it.") == ""
    id = await send(anna, "Use port 5432.")
    assert await session.hook("PostToolUse", agent_id="subagent") == ""
    read = await session.hook("PostToolUse")
    assert f"[postroom message {id}: chat from anna" in read
    assert "Use port 5432." in read
    assert await state(anna, id) == "delivered"
    assert await session.hook("PostToolUse") == ""
    assert await state(anna, id) == "acknowledged"


async def test_variables_from_a_file_with_crlf_are_accepted(post):
    variables = {"POSTROOM_TOKEN": f"{post.settings.token_file.read_text()}\r", "POSTROOM_AGENT": "robin\r"}
    answer = await run(post.settings.data, "claude", "SessionStart", text='{"session_id": "s1"}', **variables)
    assert b"you are robin." in answer


async def test_at_the_end_of_a_turn_unfinished_work_is_asked_about_once(session: Session, anna: Client) -> None:
    await session.hook("SessionStart")
    todo = await anna.create("builds", "Build the release")
    assert await session.hook("Stop") == "", "work that waits keeps nobody at it"
    assert "Todos wait in builds." in await session.hook("UserPromptSubmit", prompt="Hello")
    assert await session.hook("PostToolUse") == ""
    async with session.post.agent("shop") as shop:
        [claimed] = (await shop.request("POST", "/v1/todos/claim", {"queues": ["builds"]}))["todos"]
        asked = await session.hook("Stop")
        assert todo["id"] in asked
        assert claimed["lease_id"] in asked
        assert await session.hook("Stop") == ""


async def test_new_work_comes_at_the_end_of_a_turn_and_a_cancellation_at_the_next_hook(post, session, anna):
    await session.hook("SessionStart")
    async with post.agent("shop") as shop:
        await shop.request("POST", "/v1/agents", {"place": "inbox", "queues": ["inbox"]})
        todo = await anna.create("inbox", "Build the release")
        await post.let_pass(0)
        assert await session.hook("PostToolUse") == ""
        assert todo.id in await session.hook("Stop")
        await shop.claim(todo)
    await anna.cancel(todo)
    assert f"Stop working on the todo {todo.id}: cancelled by anna" in await session.hook("PostToolUse")


async def test_messages_keep_an_agent_at_work_three_times(session: Session, anna: Client) -> None:
    await session.hook("SessionStart")
    for turn in range(4):
        id = await send(anna, f"Number {turn}")
        assert (id in await session.hook("Stop")) == (turn < 3)
    assert id in await session.hook("UserPromptSubmit", prompt="Go on.")
    await send(anna, "x" * 9000)
    assert len(await session.hook("Stop")) < 2000


@pytest.mark.parametrize("text", ["", '{"session_id": "s1"', "[]", "{}", "x" * 2**20, '{"session_id": "\\ud800"}'])
async def test_bad_input_prints_nothing(post: Post, text: str) -> None:
    assert await run(post.settings.data, "claude", "UserPromptSubmit", text=text) == b""


async def test_a_hook_is_quick_and_harmless_without_a_daemon(tmp_path: Path) -> None:
    assert await run(tmp_path, "claude", "Stop", text="{}") == b""
    assert await run(tmp_path, text="") == b""
    (tmp_path / "admin-token").write_text("x")
    server = await asyncio.start_unix_server(lambda *_: asyncio.sleep(60), tmp_path / "postroom.sock")
    async with server:
        began = time.monotonic()
        assert await run(tmp_path, "claude", "Stop", text='{"session_id": "s1"}', is_patient=False) == b""
        assert time.monotonic() - began < 2  # half a second, on a busy machine
    assert MissedStops(tmp_path).has("s1")


async def test_what_a_hook_was_too_late_to_print_waits(post: Post, session: Session, anna: Client) -> None:
    await session.hook("SessionStart")
    id = await send(anna, "Hello")
    async with post.app.state.services.hooks.answering["shop"]:
        assert await session.hook("PostToolUse", is_patient=False) == ""
    assert id in await session.hook("PostToolUse")


class Inbox:
    """The socket of a Claude Code session, which runs its hook when it gets a prompt."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.prompts: list[str] = []

    async def take(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if line := await reader.read():
            prompt = json.loads(line)["message"]["content"]
            self.prompts.append(prompt)
            await self.session.hook("UserPromptSubmit", self.session.inbox, prompt=prompt)
        writer.close()


async def test_an_idle_session_is_woken_by_its_socket(tmp_path: Path, session: Session, anna: Client) -> None:
    inbox = Inbox(session)
    session.inbox = str(tmp_path / "claude.sock")
    server = await asyncio.start_unix_server(inbox.take, session.inbox)
    async with server:
        await session.hook("SessionStart", session.inbox)
        await session.hook("UserPromptSubmit", session.inbox, prompt="Hello")
        id = await send(anna, "First")
        assert id in await session.hook("PostToolUse", session.inbox), "it works, so the hook brings it"
        await session.hook("Stop", session.inbox)
        id = await send(anna, "Second")
        await anna.request("GET", f"/v1/messages/{id}?until=acknowledged&wait_s=10")
        assert await state(anna, id) == "acknowledged"
        assert [id in prompt for prompt in inbox.prompts] == [True]
        await session.hook("Stop", session.inbox)
    id = await send(anna, "Third")
    agents: Any = [{"endpoint_id": "its socket"}]
    while any(agent["endpoint_id"] for agent in agents):
        agents = await anna.request("GET", "/v1/agents")
    await session.hook("SessionStart")
    assert id in await session.hook("UserPromptSubmit", prompt="Hello again")


async def test_a_turn_has_ended_also_if_its_hook_gave_up(post, tmp_path, session, anna):
    async def has_left():
        return True

    inbox = Inbox(session)
    session.inbox = str(tmp_path / "claude.sock")
    async with await asyncio.start_unix_server(inbox.take, session.inbox):
        await session.hook("UserPromptSubmit", session.inbox, prompt="Hello")
        id, said = await send(anna, "Are you there?"), Said.model_validate(session.said)
        assert (
            await post.app.state.services.hooks.answer(Caller("shop", "agent"), "Stop", said, session.inbox, has_left)
            == ""
        )
        async with asyncio.timeout(PATIENCE_S):
            while await state(anna, id) != "acknowledged":
                await asyncio.sleep(0.05)
    assert [id in prompt for prompt in inbox.prompts] == [True]


async def test_a_turn_has_ended_also_if_its_hook_found_no_daemon(post, tmp_path, session, anna):
    inbox = Inbox(session)
    session.inbox = str(tmp_path / "claude.sock")
    async with await asyncio.start_unix_server(inbox.take, session.inbox):
        await session.hook("UserPromptSubmit", session.inbox, prompt="Hello")
        away = post.settings.socket.rename(tmp_path / "away")
        await session.hook("Stop", session.inbox)
        away.rename(post.settings.socket)
        id = await send(anna, "Are you there?")
        async with asyncio.timeout(PATIENCE_S):
            while await state(anna, id) != "acknowledged":
                await asyncio.sleep(0.05)
    assert [id in prompt for prompt in inbox.prompts] == [True]
    assert not MissedStops(post.settings.data).has("s1"), "the message has begun a new turn"


async def test_two_agents_cannot_answer_each_other_without_end(post: Post, anna: Client, bob: Client) -> None:
    for _ in range(10):
        await send(anna, "Thank you!", "bob")
        await send(bob, "No, thank you!", "anna")
    assert len((await bob.request("GET", "/v1/inbox"))["messages"]) == 10
    held = await send(anna, "Thank you!", "bob")
    assert (await bob.request("GET", "/v1/inbox"))["messages"] == []
    async with post.agent("admin") as person:
        [problem] = (await person.request("GET", "/v1/status"))["problems"]
        assert (problem["kind"], problem["fix"]) == ("talk", 'postroom send bob "Go on."')
        await send(person, "Go on.", "bob")
        assert (await person.request("GET", "/v1/status"))["problems"] == []
    assert held in [message["id"] for message in (await bob.request("GET", "/v1/inbox"))["messages"]]
