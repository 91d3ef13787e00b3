"""How long people and agents wait for a daemon."""

import asyncio
import json
import os
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from subprocess import DEVNULL, PIPE

import benchmark
from postroom.cli import hook
from postroom.client import Client
from processes import client, serve
from standins.opencode import FakeOpencode
from standins.terminal import Terminal

TIMES = benchmark.size(30, smoke=1)
NOTICES = benchmark.size(10, smoke=1)
SOURCES = '[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["the secret"]\n[[opencode]]\nurl = "{url}"\n'
SAMPLE = "/v1/sources/github/sample"
"""Takes the same way as a webhook from GitHub, with a signature too."""
ABOUT = {"protocolVersion": "2025-11-25", "capabilities": {}, "clientInfo": {"name": "bench", "version": "1"}}
INITIALIZE = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": ABOUT}).encode() + b"\n"

COMMAND = "command: `postroom todo list`"
BRIDGE = "`postroom mcp` startup to first response"
HOOK = "agent hook with an empty inbox (p95)"
CLAIM = "create response to long-poll claim response"
PROMPT = "webhook to opencode prompt"
NEXT_TURN = "end of opencode turn to next queued prompt (p95)"
PANE = "webhook to tmux pane"
MEASURED = (COMMAND, BRIDGE, HOOK, CLAIM, PROMPT, NEXT_TURN, PANE)

found: defaultdict[str, list[float]] = defaultdict(list)


@contextmanager
def note(name: str) -> Iterator[None]:
    """Note how many milliseconds something takes."""
    started = time.perf_counter()
    yield
    found[name].append(1000 * (time.perf_counter() - started))


async def measure(data: Path, url: str) -> dict[str, float]:
    """Return the median of each time, or what 95 of 100 do not exceed, with a daemon on this database."""
    found.clear()
    file, pane = data / "postroom.toml", Terminal(data)
    try:
        with serve(data, POSTROOM_DATABASE=url):
            async with client(data, "boss") as boss, client(data, "anna") as anna:
                await asyncio.to_thread(measure_programs, data)
                await measure_claims(boss, anna)
        async with FakeOpencode() as opencode:
            file.write_text(SOURCES.format(url=opencode.url))
            with serve(data, POSTROOM_DATABASE=url):
                async with client(data, "boss") as boss:
                    session = opencode.session("a")
                    await measure_notices(boss, PROMPT, session.id, lambda: len(session.prompts))
                    await measure_next_turn(boss, opencode)
                    place = f"tmux:{pane.socket}:{pane.tmux('display-message', '-p', '#{pid}')}:%0"
                    await measure_notices(boss, PANE, place, lambda: pane.tmux("capture-pane", "-p").count("inbox"))
    finally:
        pane.tmux("kill-server")
    return {name: sorted(all)[len(all) * (95 if "p95" in name else 50) // 100] for name, all in found.items()}


def measure_programs(data: Path) -> None:
    """Measure what starts for each call: a command, the bridge of an agent program, and its hook."""
    postroom, environment = str(Path(sys.executable).with_name("postroom")), {**os.environ, "POSTROOM_DATA": str(data)}
    ask, said = [sys.executable, "-I", "-S", hook.__file__, "claude"], b'{"session_id": "s1", "cwd": "/home/u/shop"}'
    subprocess.run([*ask, "SessionStart"], env=environment, input=said, stdout=DEVNULL, check=True)
    for _ in range(TIMES):
        with note(COMMAND):
            subprocess.run([postroom, "todo", "list"], env=environment, stdout=DEVNULL, check=True)
        with note(HOOK):
            subprocess.run([*ask, "PostToolUse"], env=environment, input=said, check=True)
        with note(BRIDGE):
            bridge = subprocess.Popen([postroom, "mcp"], env=environment, stdin=PIPE, stdout=PIPE)
            assert bridge.stdin
            assert bridge.stdout
            bridge.stdin.write(INITIALIZE)
            bridge.stdin.flush()
            assert b"protocolVersion" in bridge.stdout.readline()
        bridge.communicate()


async def measure_claims(boss: Client, anna: Client) -> None:
    """Measure how soon a claim that waits is answered."""
    for number in range(TIMES):
        waiting = asyncio.create_task(anna.claim_next(["q"], wait_s=20))
        await asyncio.sleep(0.05)
        await boss.create("q", f"The todo {number}")
        with note(CLAIM):
            await waiting


async def measure_next_turn(boss: Client, opencode: FakeOpencode) -> None:
    """Measure how soon a queued message follows a turn. Turn lengths vary, to sample every phase of the polling."""
    session = opencode.session("busy")
    for number in range(TIMES):
        session.works = True
        sent = await boss.request("POST", "/v1/messages", {"recipient": session.id, "body": "Next"})
        await asyncio.sleep(0.1 + 0.071 * number)
        session.works = False
        with note(NEXT_TURN):
            while len(session.prompts) == number:
                await asyncio.sleep(0.002)
        await boss.request("GET", f"/v1/messages/{sent['message']['id']}?until=delivered&wait_s=20")


async def measure_notices(boss: Client, name: str, place: str, count: Callable[[], int]) -> None:
    """Measure how soon an idle agent learns of a webhook."""
    robin = {"name": "robin", "place": place, "queues": ["inbox"], "replace": True, "has_tools": True}
    await boss.request("POST", "/v1/agents", robin)
    for _ in range(NOTICES):
        before = count()
        with note(name):
            await boss.request("POST", SAMPLE)
            while count() == before:
                await asyncio.sleep(0.002)
        [todo] = await boss.claim_next(["inbox"])
        await boss.finish([{"id": todo["id"], "lease_id": todo["lease_id"]}])
        await asyncio.sleep(benchmark.size(1.5, smoke=0))  # until the notice has ended
