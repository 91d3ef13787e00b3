"""Add effects to the outbox, and handle them."""

import asyncio

from patience import PATIENCE_S
from postroom.core.auth.model import Caller
from postroom.queue.outbox.model import Effect, Handler

PERSON = Caller(name="admin", role="admin", token="admin")


def handle(post, *steps, **options):
    """Register a handler that raises or awaits each step in turn and then succeeds. Return its attempts."""
    attempts, left = [], list(steps)

    async def perform(attempt):
        attempts.append(attempt)
        if left:
            if isinstance(step := left.pop(0), Exception):
                raise step
            await step()

    post.app.state.services.outbox.register("push", Handler(perform=perform, **options))
    return attempts


async def add(post, **fields):
    effect = Effect(kind="push", title="Push the branch", **fields)
    return await post.app.state.services.todos.transaction(lambda tx: post.app.state.services.outbox.add(tx, effect))


async def reaches(post, id, shown, attempts=0):
    async with asyncio.timeout(PATIENCE_S):
        while (todo := await post.app.state.services.todos.get(PERSON, id)).shown != shown or len(
            todo.attempts
        ) < attempts:
            await asyncio.sleep(0.01)
    return todo


async def problems(post):
    return (await post.app.state.services.monitor.status(PERSON)).problems
