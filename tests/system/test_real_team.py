"""Claude Code leads Codex and opencode through a plan (`make test-agents`).

POSTROOM_TEST_REPOSITORY names a repository to clone for them. By default they work in a new one.
"""

import asyncio
import os
import shlex

import pytest

from patience import PATIENCE_S
from processes import client, until
from system.team import NOTICE, Desk, Member

pytestmark = pytest.mark.agents

COMMANDS = {
    "lead": "postroom run --name lead -- claude --permission-mode default --allowedTools Bash",
    "ann": "postroom run --name ann -- codex --sandbox danger-full-access --ask-for-approval never",
    "bob": "postroom run --name bob -- opencode",
}
PLAN = [
    {"ref": "plain", "assignee": "ann"},
    {"ref": "question", "assignee": "bob"},
    {"ref": "failure", "after": ["plain"]},
    {"ref": "killed-worker", "assignee": "ann", "after": ["question", "failure"]},
    {"ref": "killed-daemon", "assignee": "bob", "after": ["killed-worker"]},
    {"ref": "commit", "assignee": "lead", "after": ["killed-daemon"]},
]


def work(todo):
    title = todo["title"]
    command = f"mkdir -p steps && echo {todo['id']} > steps/{title}"
    if title == "question" and "questions" not in todo:
        return [("ask", {"question": "Which name?"})]
    if title == "failure" and "attempts" not in todo:
        return [("fail", {"note": "The network was down."})]
    if title.startswith("killed") and "attempts" not in todo:
        command = f"touch {title}; until test -e {title}.over; do sleep 0.1; done; {command}"
    if title == "commit":
        command += " && git add steps && git -c user.name=lead -c user.email=lead@example.com commit -qm Steps"
    return [("shell", command), ("complete", {"result": f"Wrote steps/{title}"})]


async def ask(desk, path, is_enough):
    async with client(desk.data, "admin") as person, asyncio.timeout(2 * PATIENCE_S):
        while not is_enough(answer := await person.request("GET", path)):
            await asyncio.sleep(0.3)
    return answer


async def test_a_team_finishes_a_plan_despite_a_question_a_failure_and_two_kills(tmp_path, request):
    lead, ann, bob = (Member(program, work) for program in ("claude", "codex", "opencode"))
    desk = Desk(tmp_path, claude=lead.url, codex=ann.url, opencode=bob.url)
    source = os.environ.get("POSTROOM_TEST_REPOSITORY")
    desk.home.run(f"rm README.md && git clone -q {shlex.quote(source)} ." if source else "git init -q")
    request.addfinalizer(desk.close)

    for name, command in COMMANDS.items():
        desk.open(name)
        await desk.enter(name, command)
        if name == "lead":
            await desk.sees(name, "Go ahead?")
            await desk.enter(name, "y")
            await until((desk.data / "admin-token").exists)
    await desk.trust_hooks("ann")
    await ask(desk, "/v1/agents", lambda agents: [agent["status"] for agent in agents] == ["is idle"] * 3)
    steps = [step | {"title": step["ref"]} for step in PLAN]
    lead.steps = [("create_for", {"queue": "inbox", "title": "The plan", "steps": steps, "notify": True})]
    await desk.enter("lead", "Split the work among ann and bob.")

    status = await ask(desk, "/v1/status", lambda status: any(item["todo_id"] for item in status["problems"]))
    desk.home.run(f"postroom todo answer {status['problems'][0]['todo_id']} Shop")

    await until(desk.shop.joinpath("killed-worker").exists, 2 * PATIENCE_S)
    desk.kill_agent("ann")
    ann.steps = []
    await until(lambda: "has lost its worker ann" in str(lead.heard))
    status = desk.home.run("postroom status || true")
    assert "ann has gone, and work waits for it" in status
    assert "start ann again with the same command" in status
    await desk.enter("ann", COMMANDS["ann"])

    await until(desk.shop.joinpath("killed-daemon").exists)
    desk.kill_daemon()
    desk.shop.joinpath("killed-daemon.over").touch()
    await until(lambda: "the daemon does not answer" in str(bob.heard))
    desk.home.run("postroom serve --background")

    await until(lambda: "has finished. Steps: 6 done" in str(lead.heard), 2 * PATIENCE_S)
    files = desk.home.run("git clone -q . ../fresh && ls ../fresh/steps").split()
    assert files == sorted(step["ref"] for step in PLAN)
    print("Model requests:", [len(member.heard) for member in (lead, ann, bob)])
    wakes = dict(NOTICE.findall(" ".join(lead.heard + ann.heard + bob.heard)))
    assert len(wakes) == len(PLAN) + 3, "one for each step, and for the answer, the retry and the restart"
