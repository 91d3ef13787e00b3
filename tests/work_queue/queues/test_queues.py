"""Removing queues."""

import pytest

from cli.in_process import run_command
from postroom.core.auth.model import Caller
from postroom.errors import Conflict, NotFound
from postroom.queue.todos.requests import NewTodo
from postroom.queue.todos.service import Todos
from work_queue.todos.support import act, claim


async def test_only_an_empty_queue_can_be_removed(post, anna):
    async def refused():
        with pytest.raises(Conflict, match="unfinished todos or dead letters"):
            await anna.request("DELETE", "/v1/queues/q")

    path = f"/v1/todos/{(await anna.create('q', 't', delay_s=60))['id']}"
    await refused()
    await anna.request("POST", f"{path}/run-now")
    await refused()
    todo = await claim(anna, "q")
    await refused()
    await act(anna, todo, "fail", retry=False)
    await refused()
    await anna.request("POST", f"{path}/dismiss")
    assert (await run_command(post, "queue", "remove", "q"))[0] == 0
    assert await anna.request("GET", "/v1/queues") == []
    assert len((await anna.request("GET", "/v1/todos"))["todos"]) == 1
    with pytest.raises(NotFound):
        await anna.request("DELETE", "/v1/queues/unknown")


async def test_a_todo_from_a_daemon_that_missed_the_removal_brings_the_queue_back(post, anna):
    await anna.request("PATCH", "/v1/queues/q", {"paused": True})
    other = Todos(post.app.state.services.database, post.app.state.services.agents)
    await other.tick()
    await anna.request("DELETE", "/v1/queues/q")
    await other.create(Caller("bob", "agent"), [NewTodo(queue="q", title="Late")])
    await post.let_pass(1)
    assert [queue["name"] for queue in await anna.request("GET", "/v1/queues")] == ["q"]
    assert (await claim(anna))["title"] == "Late"
