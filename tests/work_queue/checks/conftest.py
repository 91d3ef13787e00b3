import asyncio
from contextlib import AsyncExitStack
from itertools import count

import pytest

from patience import PATIENCE_S
from postroom.core.version import VERSION, VERSION_HEADER

COMMIT = "a" * 40
REPORT = {"findings": [{"kind": "installed_environment"}]}
"""The least that a run of the command leaves."""
_numbers = count(1)


class CheckedAgent:
    """An attached agent on another machine. The test plays its checker."""

    def __init__(self, post, name, client, person):
        self.post = post
        self.name = name
        self.client = client
        self._person = person
        self.checker = f"ck_{name}"

    async def call_as_checker(self, method, path, body=None):
        return await self._person.request(method, f"/v1/checkers/{self.checker}{path}", body)

    async def requests(self):
        return (await self.call_as_checker("GET", ""))["requests"]

    async def next_request(self):
        async with asyncio.timeout(PATIENCE_S):
            while not (requests := await self.requests()):
                await asyncio.sleep(0.01)
        return requests[-1]

    async def claim(self, todo, commit=COMMIT, **known):
        claiming = asyncio.create_task(self.client.claim(todo))
        request = await self.next_request()
        start = {"repository": "shop", "commit": commit, "head": commit, "time": 0, **known}
        await self.call_as_checker("PUT", f"/starts/{request['id']}", start)
        return await claiming

    async def propose(self, todo):
        """Complete a todo without waiting for the verdict."""
        return await self.client.request(
            "POST", f"/v1/todos/{todo.id}/complete", {"lease_id": todo.lease_id, "result": "OK"}
        )

    async def answer(self, verdict, report=None, output="", *, is_refused=False, question="", **work):
        request = await self.next_request()
        work = {
            "agent": self.name,
            "verdict": verdict,
            "check": "pytest",
            "repository": "shop",
            "commit": COMMIT,
        } | work
        text = f"It has {verdict}.{output}"
        answer = {"work": work, "text": text, "is_refused": is_refused or verdict == "failed", "report": report}
        if question:
            answer["question"] = question
        await self.call_as_checker("PUT", f"/answers/{request['id']}", answer)
        return request

    async def show(self, **progress):
        """Report that the newest request runs or waits."""
        request = await self.next_request()
        answer = {"work": {"agent": self.name, "verdict": "checking"}, "text": "Checking", "progress": progress}
        await self.call_as_checker("PUT", f"/answers/{request['id']}", answer)

    async def finish(self, todo, verdict="passed", **work):
        await self.propose(await self.claim(todo))
        await self.answer(verdict, **work)

    async def mail(self, after_s=0):
        await self.post.let_pass(after_s)
        return [message["body"] for message in (await self.client.request("GET", "/v1/inbox"))["messages"]]


@pytest.fixture
async def person(post):
    async with post.agent("admin") as client:
        yield client


@pytest.fixture
async def start(post, person):
    person.http.headers[VERSION_HEADER] = VERSION
    async with AsyncExitStack() as stack:

        async def start(name, *, queues=(), checks_turns=False):
            client = await stack.enter_async_context(post.agent(name))
            program = f"pid:elsewhere:{next(_numbers)}:1"
            client.http.headers.update(
                {"postroom-ids": program, "postroom-repository": "shop", "postroom-program": "claude"}
            )
            await client.request("POST", "/v1/agents", {"place": "inbox", "queues": list(queues)})
            agent = CheckedAgent(post, name, client, person)
            checker = {"id": agent.checker, "program": program, "process": "pid:elsewhere:0:1", "command": "pytest"}
            await person.request("POST", "/v1/checkers", checker | {"checks_turns": checks_turns})
            return agent

        yield start


@pytest.fixture
async def ann(start):
    return await start("ann")
