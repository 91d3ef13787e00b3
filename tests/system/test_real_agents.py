"""Claude Code, Codex and opencode themselves, with a stand-in model that does what a test says (`make test-agents`)."""

import asyncio
from asyncio.subprocess import PIPE, STDOUT
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from typing import Any

import httpx2
import psutil
import pytest

from patience import PATIENCE_S
from processes import client, serve, until
from standins.agents import Home
from standins.model import Model
from system.house import House

pytestmark = pytest.mark.agents

COMPLETE = ("complete", {"id": "$td", "lease_id": "$ls", "result": "built"})
LEASE_S = 8


def is_read(message: Any) -> bool:
    """Say whether a message was acknowledged."""
    return bool(message["deliveries"][0]["state"] == "acknowledged")


@pytest.fixture
async def house(tmp_path: Path) -> AsyncIterator[House]:
    with serve(tmp_path):
        async with client(tmp_path, "boss") as boss:
            yield House(tmp_path, boss)


@pytest.mark.parametrize(
    "command",
    ["claude -p --allowedTools mcp__postroom", "codex exec --skip-git-repo-check -", "opencode run"],
    ids=lambda command: command.split()[0],
)
async def test_an_agent_program_finds_and_uses_the_tools(house: House, command: str) -> None:
    todo = await house.boss.create("builds", "Build the release")
    house.model.script = [("claim_next", {"wait_s": 0}), COMPLETE, "It is built."]
    program = await asyncio.create_subprocess_exec(
        *command.split(), stdin=PIPE, stdout=PIPE, stderr=STDOUT, cwd=house.home.shop, env=house.home.environment
    )
    output, _ = await asyncio.wait_for(program.communicate(b"Do what waits."), PATIENCE_S)
    assert "It is built." in output.decode()
    done = await house.boss.get(todo["id"])
    assert (done["state"], done["owner"], done["result"]) == ("done", "shop", "built")


@pytest.mark.parametrize(
    ("program", "shell"),
    [
        ("claude --permission-mode default --allowedTools Bash", "Bash command"),
        ("codex --sandbox danger-full-access --ask-for-approval never", "exec_command cmd"),
        ("opencode", "bash command"),
    ],
    ids=["claude", "codex", "opencode"],
)
async def test_the_shell_tool_acts_as_the_agent_but_a_detached_child_does_not(house, program, shell):
    tool, argument = shell.split()
    id = (await house.boss.create("inbox", "Build the release"))["id"]
    (house.home.shop / "child.sh").write_text(f"postroom attach intruder; postroom todo complete {id} --result child")
    (house.home.shop / "work.sh").write_text(
        f"PATH='{house.home.environment['PATH']}'; "  # Codex runs a login shell, which resets it
        f"postroom todo claim {id}; setsid --fork sh child.sh 2>&1 | cat > child.log; "
        f"postroom todo complete {id} --result agent"
    )
    house.model.script = [(tool, {argument: "sh work.sh", "description": "Build it"}), "It is built."]
    with house.pane(f"postroom run -- {program}"):
        done = await house.ask(f"/v1/todos/{id}", lambda todo: todo["state"] == "done")
    assert (done["owner"], done["result"]) == ("shop", "agent")
    assert "this pane belongs to shop" in (house.home.shop / "child.log").read_text()


@pytest.mark.parametrize(
    ("program", "servers", "skills"),
    [
        ("claude", "claude mcp list", "claude -p Hello"),
        ("codex", "codex mcp list", "codex debug prompt-input Hello"),
        ("opencode", "opencode mcp list", "opencode debug skill"),
        ("gemini", "gemini mcp list", "gemini skills list"),
        ("copilot", "copilot mcp list", "copilot skill list"),
        ("qwen", "qwen mcp list", "qwen --auth-type openai Hello"),
    ],
)
async def test_setup_connects_a_program_and_takes_that_back(
    house: House, tmp_path: Path, program: str, servers: str, skills: str
) -> None:
    home = tmp_path / "new"
    home.mkdir()
    run = partial(house.run, HOME=str(home))
    for _ in range(2):
        run(f"postroom setup {program}")
        assert "postroom" in run(servers)
    # Codex lists skills without their descriptions.
    skill = "skills/postroom/SKILL.md" if program == "codex" else "Take work from Postroom"
    assert skill in run(skills) + str(house.model.asked)
    run(f"postroom setup {program} --remove")
    assert "postroom" not in run(servers)


async def test_after_setup_and_run_claude_does_what_waits(house: House) -> None:
    house.run("postroom setup claude")
    house.model.script = [("claim_next", {"wait_s": 0}), COMPLETE, "It is built."]
    todo = await house.boss.create("inbox", "Build the release")
    with house.pane("postroom run -- claude --permission-mode default --allowedTools mcp__plugin_postroom_postroom"):
        done = await house.ask(f"/v1/todos/{todo['id']}", lambda todo: todo["state"] == "done")
    assert done["owner"] == "shop"


@pytest.mark.parametrize(
    ("program", "shell"),
    [
        (
            "codex exec --skip-git-repo-check --sandbox danger-full-access --dangerously-bypass-hook-trust Go",
            ("exec_command", {"cmd": "sleep 3"}),
        ),
        ("copilot --allow-all-tools -p Go", ("bash", {"command": "sleep 3", "description": "Wait"})),
        (
            "qwen --auth-type openai --yolo Go",
            ("run_shell_command", {"command": "python3 -c 'import time; time.sleep(3)'", "is_background": False}),
        ),
    ],
    ids=["codex", "copilot", "qwen"],
)
async def test_other_programs_have_hooks_too(house: House, program: str, shell: Any) -> None:
    """A message comes after the tool; the turn cannot end without a question about the unfinished todo."""
    house.run(f"postroom setup {program.split()[0]}")
    house.model.script = [("claim_next", {"wait_s": 0}), shell, "That is all.", COMPLETE, "Now it is finished."]
    todo = await house.boss.create("builds", "Build the release")
    url = {"COPILOT_PROVIDER_BASE_URL": f"{house.model.url}/v1", "COPILOT_MODEL": "here", "COPILOT_OFFLINE": "true"}
    running = asyncio.create_task(asyncio.to_thread(house.run, program, **url))
    await until(lambda: len(house.model.asked) > 1 or running.done())
    path = await house.send("The tests need port 5432.")
    print(await running)
    assert is_read(await house.boss.request("GET", path))
    assert "port 5432" in str(house.model.asked[2])
    done = await house.boss.get(todo["id"])
    assert (done["state"], done["owner"]) == ("done", "shop")


@pytest.mark.parametrize("start", ["exec", "postroom run --"])
async def test_hooks_bring_messages_into_a_turn_and_prove_that_they_were_read(house: House, start: str) -> None:
    """When the session is idle again, a message wakes it, and what its user has begun to type stays."""
    house.run("postroom setup claude")
    work = ("Bash", {"command": "python3 -c 'import time; time.sleep(2)'", "description": "Build it"})
    house.model.script = [work, work, work, "It is built.", "I have read it."]
    with house.pane(f"{start} claude 'Build it.' --permission-mode default --allowedTools Bash") as tmux:
        await until(lambda: house.model.asked)
        path = await house.send("The tests need port 5432.")
        read = await house.ask(path, is_read)
        assert len(house.model.asked) < 5, "it came after the turn"
        assert "port 5432" in str(house.model.asked[-1])
        await until(lambda: "It is built." in tmux("capture-pane", "-p"))
        tmux("send-keys", "-l", "And then I")
        await until(lambda: "And then I" in tmux("capture-pane", "-p"))
        await house.ask(await house.send("Are you there?"), is_read)
        await until(lambda: "Are you there?" in str(house.model.asked[-1]))
        assert "And then I" in tmux("capture-pane", "-p")
    assert read["deliveries"][0]["attempts"] == 1


async def test_an_idle_codex_is_woken_without_a_pane_until_it_is_closed(house: House) -> None:
    """What its user has begun to type stays."""
    house.run("postroom setup codex")
    house.model.script = ["It is built."]
    with house.pane("env -u TMUX -u TMUX_PANE codex 'Build it.'") as tmux:
        await until(lambda: "Trust all" in tmux("capture-pane", "-p"))
        while "Trust all" in tmux("capture-pane", "-p"):
            tmux("send-keys", "2", "Enter")
            await asyncio.sleep(1)  # it takes no keys while it starts
        await until(lambda: "It is built." in tmux("capture-pane", "-p"))
        tmux("send-keys", "-l", "And then I")
        await until(lambda: "And then I" in tmux("capture-pane", "-p"))
        await house.ask(await house.send("Are you there?"), is_read)
        await until(lambda: "Are you there?" in str(house.model.asked[-1]))
        assert "And then I" in tmux("capture-pane", "-p")
    await house.ask("/v1/agents", lambda agents: agents[0]["endpoint_id"] is None)


@pytest.mark.parametrize(
    ("program", "shell"),
    [
        ("claude --permission-mode default --allowedTools Bash,mcp__postroom", "Bash command"),
        ("codex --sandbox danger-full-access --ask-for-approval never", "exec_command cmd"),
        ("opencode", "bash command"),
    ],
    ids=["claude", "codex", "opencode"],
)
async def test_an_agent_in_a_pane_keeps_its_todo_while_it_works(house: House, program: str, shell: str) -> None:
    """It learns of the todo in its pane, works for three times as long as a lease, and gets a message after that."""
    tool, argument = shell.split()
    work = (tool, {argument: f"python3 -c 'import time; time.sleep({3 * LEASE_S})'", "description": "Build it"})
    house.model.script = [("claim_next", {"wait_s": 0}), work, "Half of it is done.", COMPLETE, "It is built."]
    await house.boss.request("PATCH", "/v1/queues/builds", {"lease_s": LEASE_S})
    with house.pane(f"postroom attach --queue builds; exec {program}"):
        path = f"/v1/todos/{(await house.boss.create('builds', 'Build the release'))['id']}"
        claimed = await house.ask(path, lambda todo: todo["state"] == "claimed")
        await house.send("The tests need port 5432.")
        done = await house.ask(path, lambda todo: todo["state"] == "done")
        messages = (await house.boss.request("GET", "/v1/messages"))["messages"]
    assert (claimed["owner"], done["attempt"], done["attempts"]) == ("shop", 1, [])
    assert [one["message"]["kind"] for one in messages] == ["chat", "notice"], "there was a reminder"
    turns = house.model.asked[-1]
    assert turns.index(next(turn for turn in turns if "port 5432" in turn.text)) > 3


@pytest.mark.parametrize(
    ("program", "step", "yes"),
    [
        ("claude --permission-mode default", ("Bash", {"command": "touch done"}), "1"),
        (
            "codex --sandbox read-only --ask-for-approval on-request",
            (
                "exec_command",
                {"cmd": "touch done", "sandbox_permissions": "require_escalated", "justification": "May I?"},
            ),
            "y",
        ),
    ],
    ids=["claude", "codex"],
)
async def test_no_message_answers_what_an_agent_asks_its_user(house: House, program: str, step: Any, yes: str) -> None:
    house.model.script = [step, "It is done."]
    with house.pane(f"postroom attach; exec {program}") as tmux:
        await house.send("Touch it.")
        await until(lambda: house.model.asked)
        path = await house.send("Go on.")
        await house.ask("/v1/agents", lambda agents: "? `touch done`" in str(agents))
        await asyncio.sleep(2)  # the dispatcher looks again each second
        assert not (house.home.shop / "done").exists()
        tmux("send-keys", yes)
        await house.ask(path, lambda message: message["deliveries"][0]["state"] == "delivered")
        assert (house.home.shop / "done").exists()


@pytest.mark.parametrize("program", ["claude", "codex", "opencode"])
async def test_a_killed_agent_is_away_until_it_is_started_again_by_hand(house, program):
    with house.pane("bash --norc") as tmux:
        tmux("send-keys", f"postroom attach; {program}", "Enter")
        await house.ask("/v1/agents", lambda agents: "is idle" in str(agents))
        [process] = psutil.Process(int(tmux("display-message", "-p", "#{pane_pid}"))).children()
        process.kill()
        await house.ask("/v1/agents", lambda agents: not any(agent["endpoint_id"] for agent in agents))
        assert "away" in house.run("postroom agents")
        await house.send("A line of a long message.\n" * 300 + "Welcome back.")
        tmux("send-keys", f"clear; {program}", "Enter")
        await until(lambda: "Welcome back." in str(house.model.asked))
    assert str(house.model.asked[-1]).count("A line of a long message.") == 300


async def test_codex_in_its_sandbox_is_sent_to_the_tools(house):
    command = f"PATH='{house.home.environment['PATH']}' postroom ack m1"
    house.model.script = [("exec_command", {"cmd": command}), ("ack_message", {"id": "m1"}), "I have read it."]
    await house.boss.request(
        "POST", "/v1/messages", {"id": "m1", "recipient": "shop", "body": "Hi", "ack_within_s": 600}
    )
    with house.pane("postroom run -- codex --sandbox workspace-write --ask-for-approval never"):
        await house.ask("/v1/messages/m1", is_read)
    assert "acknowledge: ack_message]" in str(house.model.asked[0])
    assert "call Postroom's MCP tools instead" in house.model.asked[1][-1].text


@asynccontextmanager
async def serve_opencode(home: Home, program: str) -> AsyncIterator[httpx2.AsyncClient]:
    """Run `opencode serve`, and give a client of it."""
    command = (program, "serve", "--port", "0")
    server = await asyncio.create_subprocess_exec(*command, stdout=PIPE, cwd=home.shop, env=home.environment)
    try:
        assert server.stdout
        while b"listening on " not in (line := await asyncio.wait_for(server.stdout.readline(), PATIENCE_S)):
            assert line, "opencode has ended"
        async with httpx2.AsyncClient(
            base_url=line.decode().split()[-1], timeout=PATIENCE_S, trust_env=False
        ) as opencode:
            yield opencode
    finally:
        server.terminate()
        await server.wait()


@pytest.mark.parametrize("program", ["opencode", "opencode-1.14"])
async def test_eight_messages_to_a_session_are_eight_turns_in_order(tmp_path: Path, program: str) -> None:
    model = Model()
    model.think_s = 0.3
    async with serve_opencode(Home(tmp_path / "home", model.url, tmp_path), program) as opencode:
        session = (await opencode.post("/session", json={})).json()["id"]
        (tmp_path / "postroom.toml").write_text(f'[[opencode]]\nurl = "{opencode.base_url}"\n')
        with serve(tmp_path):
            async with client(tmp_path, "boss") as boss, asyncio.timeout(PATIENCE_S):
                for number in range(8):
                    message = {"recipient": session, "body": f"This is number {number}."}
                    await boss.request("POST", "/v1/messages", message)
                turns: list[Any] = []
                while len(turns) < 16:
                    await asyncio.sleep(0.2)
                    turns = (await opencode.get(f"/session/{session}/message")).json()
    assert [turn["info"]["role"] for turn in turns] == ["user", "assistant"] * 8
    assert all(f"number {number}." in str(turn["parts"]) for number, turn in enumerate(turns[::2]))
    assert model.most_at_once == 1


@pytest.mark.parametrize("program", ["opencode", "opencode-1.14"])
async def test_the_plugin_speaks_for_its_session(house: House, program: str) -> None:
    house.run("postroom setup opencode")
    house.model.script = [("swarm_send", {"to": "boss", "payload": "Hello", "msg_id": "m1"}), "It is sent."]
    async with serve_opencode(house.home, program) as opencode:
        session = (await opencode.post("/session", json={})).json()["id"]

        async def prompt(text: str) -> httpx2.Response:
            return await opencode.post(f"/session/{session}/message", json={"parts": [{"type": "text", "text": text}]})

        assert "It is sent." in (await prompt("Write to the boss.")).text
        assert (await house.boss.request("GET", "/v1/messages/m1"))["message"]["sender"] == session
        await prompt('<swarm_message v="2" kind="chat">Hi</swarm_message>')
        transcript = (await opencode.get(f"/session/{session}/message")).text
        assert "Write to the boss." in transcript
        assert "swarm_message" not in transcript
