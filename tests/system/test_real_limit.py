"""Claude Code, Codex and opencode reach a usage limit with a todo, and go on by themselves (`make test-agents`)."""

import asyncio
import time

import pytest

from patience import PATIENCE_S
from processes import client, until
from standins.model import usage_limit
from system.team import Desk, Member

pytestmark = pytest.mark.agents

COMMANDS = {
    "ann": "postroom run --yes --name ann -- claude --permission-mode default",
    "bob": "postroom run --yes --name bob -- codex --sandbox danger-full-access",
    "cat": "postroom run --yes --name cat -- opencode",
}
LIMIT_S = 100


class Limited(Member):
    """Its plan is used up right after a claim."""

    def __init__(self, program):
        super().__init__(program, lambda _: [("complete", {"result": "built"})])
        self.resets_at = None
        self.is_claiming = False

    def react(self, news):
        if self.is_claiming:  # a program may show the claim's result before its own note on the failed turn
            news = next(turn.text for turn in reversed(self.turns) if "lease_id" in turn.text and "{" in turn.text)
        step = super().react(news)
        self.is_claiming = step[0] == "claim"
        if self.is_claiming:
            self.resets_at = int(time.time()) + LIMIT_S
            self.refusal = usage_limit(self.resets_at)
        return step

    def next_step(self, turns, tools):
        self.turns = turns
        return super().next_step(turns, tools)


async def wait_for(desk, path, is_enough):
    async with client(desk.data, "admin") as person, asyncio.timeout(2 * PATIENCE_S):
        while not is_enough(await person.request("GET", path)):
            await asyncio.sleep(0.3)


async def test_three_programs_keep_their_todos_through_a_limit_and_a_restart(tmp_path, request):
    models = {program: Limited(program) for program in ("claude", "codex", "opencode")}
    desk = Desk(tmp_path, **{program: model.url for program, model in models.items()})
    request.addfinalizer(desk.close)
    desk.home.run("git init -q && postroom serve --background")
    for name, command in COMMANDS.items():
        desk.open(name)
        await desk.enter(name, command)
    await desk.trust_hooks("bob")
    await wait_for(desk, "/v1/agents", lambda agents: [agent["status"] for agent in agents] == ["is idle"] * 3)
    for name in COMMANDS:
        desk.home.run(f"postroom todo create inbox Build --for {name}")

    await wait_for(desk, "/v1/agents", lambda agents: str(agents).count("is stopped by a usage limit") == 3)
    # opencode shows the error a moment before its countdown.
    await wait_for(desk, "/v1/agents", lambda agents: str(agents).count("is stopped by a usage limit until") == 2)
    status = desk.home.run("postroom status || true")
    print(status)
    assert status.count("it will go on without you") == 3
    assert "bob is stopped by a usage limit until" in status
    assert "cat is stopped by a usage limit until" in status
    desk.kill_daemon()
    desk.home.run("postroom serve --background")

    await until(lambda: time.time() > min(model.resets_at for model in models.values()) - 2)
    for model in models.values():
        model.refusal = None
    await wait_for(desk, "/v1/todos", lambda page: {todo["state"] for todo in page["todos"]} == {"done"})
    async with client(desk.data, "admin") as person:
        assert [todo.attempt for todo in (await person.list_todos()).todos] == [1, 1, 1]
    await wait_for(desk, "/v1/status", lambda status: not status["problems"])
