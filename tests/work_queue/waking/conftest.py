import re
from contextlib import AsyncExitStack

import pytest


class Team:
    """Attached agents that fetch their mail."""

    def __init__(self, post, stack):
        self.post = post
        self.stack = stack

    async def start(self, name, repository="shop", **attachment):
        agent = await self.stack.enter_async_context(self.post.agent(name))
        agent.http.headers["postroom-repository"] = repository
        agent.http.headers["postroom-directory"] = f"/work/{name}"
        agent.http.headers["postroom-program"] = "claude"
        await agent.request("POST", "/v1/agents", {"place": "inbox", "queues": ["inbox"], **attachment})
        return agent

    async def kill(self, agent, name):
        await agent.request("DELETE", f"/v1/agents/{name}")
        await self.post.let_pass(0)

    async def show(self, name, status):
        """Record what a look at the agent's pane would."""
        database = self.post.app.state.services.database
        [(now,)] = await database.run("trace.now")
        sql = f"update agents set status = '{status}', status_since = {now} where name = '{name}'"
        await database.transaction(lambda tx: tx.execute(sql))

    async def mail(self, agent, after_s=0):
        await self.post.let_pass(after_s)
        return [message["body"] for message in (await agent.request("GET", "/v1/inbox"))["messages"]]

    async def woken_for(self, agent, after_s=0):
        """Return the ids of the todos that the agent is told to claim."""
        return re.findall(r"postroom todo claim (\S+)", " ".join(await self.mail(agent, after_s)))


@pytest.fixture
async def team(post):
    async with AsyncExitStack() as stack:
        yield Team(post, stack)


@pytest.fixture
async def person(post):
    async with post.agent("admin") as client:
        yield client
