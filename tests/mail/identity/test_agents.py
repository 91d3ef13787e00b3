"""Under which name an agent works, and where it is."""

import asyncio
import json
import os
import sys
from asyncio.subprocess import PIPE
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import pytest

from conftest import Post
from postroom.client import Client
from postroom.errors import Conflict, NotFound
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore

CLAUDE, CODEX, OTHER = (f"pid:elsewhere:{pid}:1" for pid in (1, 2, 3))
ENDED = f"pid:{os.uname().nodename}:1:0"


async def name_of(agent: Client, *ids: str, given: str = "", folder: str = "/home/me/shop", program: str = "") -> str:
    """Return the name that a caller with these ids gets."""
    headers = {"postroom-ids": ",".join(ids), "postroom-agent": given, "postroom-directory": folder}
    headers["postroom-program"] = program
    answer = await agent.http.post("/v1/todos", json={"queue": "q", "title": "x"}, headers=headers)
    return str(answer.json()["todo"]["created_by"])


async def agent_named(name: str, caller: Client) -> dict[str, Any]:
    agents: Any = await caller.request("GET", "/v1/agents")
    return next(agent for agent in agents if agent["name"] == name)


async def test_each_agent_has_one_name_on_all_ways(post: Post, anna: Client) -> None:
    for ids, given, name in [
        ([CLAUDE, "claude:1", "tmux:/s:1:%1"], "", "shop"),
        ([CLAUDE, "claude:2"], "", "shop"),  # after /clear
        (["claude:2"], "", "shop"),
        (["tmux:/s:1:%1"], "", "shop"),  # a shell in its pane
        ([CODEX, "claude:2"], "shop", "shop-2"),  # what it started has inherited its session and name
        ([CODEX], "", "shop-2"),
        ([OTHER], "robin", "robin"),
        ([OTHER], "", "robin"),
        ([OTHER], "carol", "carol"),
        (["tmux:/s:1:%2"], "", "admin"),  # a person
        (["pid:1", "tmux:x", "a b"], "", "admin"),
    ]:
        assert await name_of(anna, *ids, given=given) == name
    assert await name_of(anna, "pid:elsewhere:4:1", "tmux:/s:1:%1", given=".", folder="/home/me/api") == "api"
    assert await name_of(anna, ENDED, "tmux:/s:1:%3", program="claude", folder="/home/me/web") == "web"
    await post.app.state.services.agents.tick()
    assert await name_of(anna, "tmux:/s:1:%3") == "admin"  # a person again


async def test_agents_that_start_at_once_get_different_names(anna: Client) -> None:
    names = await asyncio.gather(*[name_of(anna, f"pid:elsewhere:{number % 5}:2") for number in range(20)])
    assert sorted(set(names)) == ["shop", "shop-2", "shop-3", "shop-4", "shop-5"]
    assert names[:5] == names[5:10] == names[15:]


async def test_a_name_is_its_tokens_but_mail_alone_takes_none(anna: Client) -> None:
    token = (await anna.request("POST", "/v1/tokens", {"name": "team"}))["token"]
    carl = {"authorization": f"Bearer {token}", "postroom-agent": "carl"}
    await anna.inbox()
    welcome = {"recipient": "carl", "body": "Welcome"}
    await anna.http.post("/v1/messages", json=welcome, headers=carl | {"postroom-agent": "dora"})
    answer = (await anna.http.get("/v1/inbox", headers=carl)).json()
    assert [message["body"] for message in answer["messages"]] == ["Welcome"]
    for name in ("anna", "admin", "postroom"):
        answer = await anna.http.get("/v1/inbox", headers=carl | {"postroom-agent": name})
        assert (name, answer.status_code) == (name, 403)
    assert await name_of(anna, CLAUDE, folder="/home/me/team") == "team-2"


async def test_a_token_can_take_the_name_for_which_a_todo_waits(post: Post, anna: Client) -> None:
    await MessageStore(post.app.state.services.agents.store.db).send(
        NewMessage(recipient="carl", body="A todo is for you")
    )
    token = (await anna.request("POST", "/v1/tokens", {"name": "team"}))["token"]
    answer = await anna.http.get("/v1/inbox", headers={"authorization": f"Bearer {token}", "postroom-agent": "carl"})
    assert [message["body"] for message in answer.json()["messages"]] == ["A todo is for you"]


async def test_a_session_gets_its_mail_under_its_name(anna: Client) -> None:
    sent = await anna.request("POST", "/v1/messages", {"recipient": "ses_1", "body": "x"})
    assert (sent["deliveries"][0]["agent"], sent["warning"]) == ("ses_1", None)
    assert await name_of(anna, "ses_1") == "shop"
    sent = await anna.request("GET", f"/v1/messages/{sent['message']['id']}")
    assert sent["deliveries"][0]["agent"] == "shop"
    sent = await anna.request("POST", "/v1/messages", {"recipient": "ses_1", "body": "x"})
    assert sent["deliveries"][0]["agent"] == "shop"
    # What opencode starts for its tools does not know the session.
    assert await name_of(anna, CLAUDE, program="opencode") == "shop"
    assert await name_of(anna, CODEX, program="opencode", folder="/home/me/bank") == "bank"


async def test_who_is_where(post: Post, anna: Client, bob: Client) -> None:
    git = post.settings.data / "shop" / ".git"
    git.mkdir(parents=True)
    (git / "HEAD").write_text("ref: refs/heads/new/cart\n")
    place: dict[str, Any] = {"place": "ses_1", "queues": ["builds"], "channels": ["#news"]}
    bob.http.headers["postroom-directory"] = str(git.parent)
    first = await bob.request("POST", "/v1/agents", place)
    await bob.create("builds", "x")
    [todo] = await bob.claim_next()
    shown = await agent_named("bob", anna)
    expected = {"alive": True, "branch": "new/cart", "todo": todo["id"], "queues": ["builds"], "channels": ["#news"]}
    assert expected.items() <= shown.items()
    with pytest.raises(Conflict, match="already active in another pane"):
        await anna.request("POST", "/v1/agents", {"name": "bob", "place": "ses_2"})
    second = await anna.request("POST", "/v1/agents", {"name": "bob", "place": "ses_2", "replace": True})
    assert second["endpoint_id"] != first["endpoint_id"]
    assert (await anna.http.delete("/v1/agents/bob")).status_code == 204
    await post.let_pass(0)
    await post.let_pass(61)
    shown = await agent_named("bob", anna)
    assert (shown["endpoint_id"], shown["alive"]) == (None, False)
    with pytest.raises(NotFound):
        await anna.request("DELETE", "/v1/agents/nobody")


async def test_a_program_that_has_ended_leaves_its_name(post: Post, tmp_path: Path) -> None:
    """Two programs called claude run `postroom send` in a folder called shop. When one ends, its name is free."""
    program, folder = tmp_path / "claude", tmp_path / "shop"
    program.write_text('#!/bin/sh\n"$@" && read wait\n')
    program.chmod(0o700)
    folder.mkdir()
    hidden = ("TMUX", "POSTROOM", "CLAUDE", "OPENCODE")
    clean = {key: value for key, value in os.environ.items() if not key.startswith(hidden)}
    environment = {**clean, "POSTROOM_DATA": str(post.settings.data)}

    async with AsyncExitStack() as stack:

        async def start() -> tuple[asyncio.subprocess.Process, str]:
            command = [str(program), sys.executable, "-m", "postroom", "send", "bob", "Hello", "--json"]
            process = await asyncio.create_subprocess_exec(
                *command, cwd=folder, env=environment, stdin=PIPE, stdout=PIPE
            )
            stack.push_async_callback(process.communicate, b"\n")
            assert process.stdout
            answer = json.loads(await process.stdout.readuntil(b"\n}\n"))
            return process, answer["message"]["sender"]

        (first, name), (_, other_name) = await start(), await start()
        assert (name, other_name) == ("shop", "shop-2")
        await first.communicate(b"\n")
        assert (await start())[1] == "shop"
