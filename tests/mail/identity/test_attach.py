"""An agent in a tmux pane gets its messages there, as its user sees it at the command line."""

import asyncio
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

import commands
from cli.in_process import run_command
from conftest import Post
from engines import on_sqlite
from patience import PATIENCE_S
from postroom.core.process import read_process
from processes import client, serve, until
from standins.simulated_tmux import also_simulated, only_simulated
from standins.terminal import Terminal

SHOW = "env | grep -E '^(POSTROOM_AGENT|POSTROOM_LAUNCH_ID|CLAUDE_CODE_SESSION_ID)='"


async def test_a_message_from_the_command_line_is_in_the_pane(terminal: Terminal, tmp_path: Path) -> None:
    postroom = f"{sys.executable} -m postroom"
    environment = {**os.environ, "POSTROOM_DATA": str(tmp_path)}

    def run(command: str) -> str:
        return subprocess.check_output(f"{postroom} {command}".split(), env=environment, text=True, timeout=PATIENCE_S)

    with serve(tmp_path):
        assert "nobody has used the name" in run("send robin Welcome")
        terminal.pane = terminal.open(f"env POSTROOM_DATA={tmp_path} bash --norc")
        terminal.tmux("kill-pane", "-t", "%0")
        terminal.type(f"{postroom} attach robin --channel news", "Enter")
        await until(lambda: terminal.shows("robin gets its messages in this pane"))
        await until(lambda: terminal.shows("waiting: admin: Welcome"))
        terminal.type(terminal.command, "Enter")
        await until(lambda: len(terminal.facts("sent")) == 1)
        run("send channel:news Hello")
        await until(lambda: terminal.shows("Hello"))
        await until(lambda: len(terminal.facts("sent")) == 2)
        assert [text.partition("\n")[2] for text in terminal.facts("sent")] == ["Welcome", "Hello"]
        run("detach robin")
        run("send robin Bye")
        assert "Bye" in run("inbox robin")


@on_sqlite
async def test_a_pane_and_a_folder_are_not_mistaken_for_percent_escapes(post, anna, terminal, tmp_path):
    folder = tmp_path / "my%20shop"
    folder.mkdir()
    terminal.tmux(*["new-session", "-d", "true", ";"] * 9)
    launch = f"{sys.executable} -m postroom run --name robin -- {terminal.command}"
    terminal.pane = terminal.open(f"sh -c 'cd {folder} && POSTROOM_DATA={post.settings.data} exec {launch}'")
    assert terminal.pane == "%10"
    await anna.request("POST", "/v1/messages", {"recipient": "robin", "body": "Hello"})
    await until(lambda: terminal.facts("sent"))
    assert (await post.app.state.services.agents.get("robin")).directory == str(folder)


async def test_a_daemon_that_is_killed_while_it_writes_loses_and_doubles_nothing(
    terminal: Terminal, tmp_path: Path
) -> None:
    with serve(tmp_path):
        async with client(tmp_path, "bob") as bob:
            server = terminal.tmux("display-message", "-p", "#{pid}")
            place = {"name": "robin", "place": f"tmux:{terminal.socket}:{server}:%0"}
            await bob.request("POST", "/v1/agents", place)
            for body in ("one", "two"):
                await bob.request("POST", "/v1/messages", {"recipient": "robin", "body": body})
            await until(lambda: terminal.shows("[postroom"))
    with serve(tmp_path):
        await until(lambda: len(terminal.facts("sent")) == 2)
        assert [text.partition("\n")[2] for text in terminal.facts("sent")] == ["one", "two"]


@also_simulated
async def test_panes_of_one_folder_have_names_of_their_own_until_they_close(post: Post, terminal: Terminal) -> None:
    server, pid = terminal.tmux("display-message", "-p", "-t", "%0", "#{pid} #{pane_pid}").split()

    async def attach(pane: str, **wanted: str) -> object:
        ids = f"tmux:{terminal.socket}:{server}:{pane}"
        headers = {"postroom-ids": ids, "postroom-directory": "/home/me/shop"}
        return (await person.http.post("/v1/agents", json=wanted, headers=headers)).json()["name"]

    async with post.agent("") as person:
        second, third = terminal.open("cat"), terminal.open("cat")
        assert [await attach(pane) for pane in ("%0", second, "%0")] == ["shop", "shop-2", "shop"]
        terminal.tmux("kill-pane", "-t", "%0")
        await until(lambda: read_process(int(pid)) is None)
        assert await attach(third) == "shop"
        assert await attach(third, place="inbox") == "shop"
        pid = terminal.tmux("display-message", "-p", "-t", second, "#{pane_pid}")
        terminal.tmux("kill-pane", "-t", second)
        await until(lambda: read_process(int(pid)) is None)
        await post.app.state.services.agents.leave_closed()
        agents: Any = await person.request("GET", "/v1/agents")
        assert [(agent["name"], agent["alive"]) for agent in agents] == [("shop", True), ("shop-2", False)]


@on_sqlite
async def test_run_starts_a_program_as_a_new_agent(post, anna):
    await anna.create("builds", "Build", id="td_job")
    command = ["run", "--name", "shop", "--", "sh", "-c", f"{sys.executable} -m postroom todo claim td_job; {SHOW}"]
    inherited = {"TMUX": "", "CLAUDE_CODE_SESSION_ID": "outer"}
    result = await asyncio.to_thread(commands.run, post.settings.data, *command, **inherited)
    assert "shop gets its messages when it reads its inbox" in result.stderr
    assert "POSTROOM_AGENT=shop" in result.stdout
    assert "POSTROOM_LAUNCH_ID=" in result.stdout
    assert "CLAUDE_CODE_SESSION_ID" not in result.stdout
    assert (await anna.get("td_job")).owner == "shop"


@on_sqlite
async def test_a_script_that_an_agent_program_starts_with_run_keeps_its_name(post, anna, tmp_path):
    await anna.create("builds", "Build", id="td_job")
    claude = tmp_path / "claude"
    claude.write_text('"$@"; exit')
    postroom = [sys.executable, "-m", "postroom"]
    script = f"{sys.executable} -m postroom todo claim td_job; exit"
    command = ["sh", claude, *postroom, "run", "--name", "shop", "--", "sh", "-c", script]
    environment = os.environ | {"POSTROOM_DATA": str(post.settings.data), "TMUX": ""}
    await asyncio.to_thread(subprocess.run, command, env=environment, check=True, timeout=PATIENCE_S)
    assert (await anna.get("td_job")).owner == "shop"


async def test_attach_lists_the_waiting_messages_and_detach_keeps_them(post):
    async def say(line):
        code, output, errors = await run_command(post, *line.split())
        assert code == 0, errors
        return output

    assert "nobody has used the name" in await say("send robin Welcome")
    assert "waiting: anna: Welcome" in await say("attach robin --inbox --channel news")
    assert "Messages for robin will stay queued" in await say("detach robin")
    assert "Welcome" in await say("inbox robin")


async def await_agent(post, name, condition):
    async with asyncio.timeout(PATIENCE_S):
        while True:
            await post.let_pass(0)
            agent = await post.app.state.services.agents.get(name)
            if condition(agent):
                return agent
            await asyncio.sleep(0.02)


async def test_an_agent_without_a_pane_is_away_from_the_end_of_its_program_until_its_name_calls_again(post, anna):
    async def is_alive():
        await post.let_pass(0)
        return {agent["name"]: agent["alive"] for agent in await anna.request("GET", "/v1/agents")}["robin"]

    launch = [sys.executable, "-m", "postroom", "run", "--name", "robin", "true"]
    environment = os.environ | {"POSTROOM_DATA": str(post.settings.data), "TMUX": ""}
    await asyncio.to_thread(subprocess.run, launch, env=environment, check=True, timeout=PATIENCE_S)
    assert not await is_alive()
    await run_command(post, "inbox", agent="robin")
    assert await is_alive()


async def test_an_agent_is_away_from_the_end_of_its_program_until_the_next_one_starts(post, anna, terminal):
    terminal.pane = terminal.open("bash --norc")
    terminal.tmux("kill-pane", "-t", "%0")
    place = {"name": "robin", "place": f"tmux:{terminal.socket}:1:{terminal.pane}"}
    attached = await anna.request("POST", "/v1/agents", place)
    assert (await await_agent(post, "robin", lambda agent: agent.status)).endpoint_id
    terminal.type(terminal.command, "Enter")
    await await_agent(post, "robin", lambda agent: agent.status == "is idle")
    await terminal.order(ended=True)
    assert (await await_agent(post, "robin", lambda agent: not agent.endpoint_id)).status is None
    await anna.send("Welcome back", recipient="robin")
    terminal.type(terminal.command, "Enter")
    await await_agent(post, "robin", lambda agent: agent.endpoint_id == attached["endpoint_id"])
    await until(lambda: terminal.facts("sent"))


@only_simulated
@pytest.mark.parametrize("meanwhile", ["nothing", "detached", "replaced"])
async def test_a_killed_agent_keeps_its_pane_for_the_next_program(post, anna, terminal, meanwhile):
    pane = f"tmux:{terminal.socket}:4242:%0"

    def headers(program):
        return {"postroom-ids": f"{read_process(program.pid).id},{pane}"}

    async with post.agent("robin") as robin:
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as program:
            await robin.http.post("/v1/agents", json={}, headers=headers(program))
            await await_agent(post, "robin", lambda agent: agent.status)
        assert (await await_agent(post, "robin", lambda agent: not agent.endpoint_id)).status is None
        if meanwhile == "detached":
            await anna.request("DELETE", "/v1/agents/robin")
        if meanwhile == "replaced":
            await anna.request("POST", "/v1/agents", {"name": "carl", "place": pane})
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as program:
            await robin.http.get("/v1/agents", headers=headers(program))
            agent = await post.app.state.services.agents.get("robin")
    assert bool(agent.endpoint_id) == (meanwhile == "nothing")


@only_simulated
async def test_an_agent_whose_pane_is_reused_has_no_state(post, anna, terminal):
    await terminal.order(dialog=True)
    for name in ("robin", "carl"):
        await anna.request("POST", "/v1/agents", {"name": name, "place": f"tmux:{terminal.socket}:1:%0"})
        await await_agent(post, name, lambda agent: agent.status)
    assert (await post.app.state.services.agents.get("robin")).status is None
