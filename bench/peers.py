"""The work queues that are compared. Each one creates jobs that do nothing, and does them."""

import asyncio
import itertools
import sys
import threading
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple

from postroom.agents.service import Agents
from postroom.auth.model import Caller
from postroom.db import connect
from postroom.todos.model import Claim, Lease, NewTodo, Outcome
from postroom.todos.service import Todos
from postroom.worker import Worker

CACHE = Path(__file__).parent.parent / ".cache" / "bench"
sys.path.append(str(CACHE / "python"))  # the peers, behind everything that Postroom itself uses

CONNECTIONS = 16
"""How many callers or slots there are at most."""


class System(NamedTuple):
    """What a work queue does."""

    create: Callable[[int], Awaitable[object]]
    """Creates one job for a caller, who has a number."""
    create_many: Callable[[int], Awaitable[object]]
    """Creates so many jobs in one request."""
    drain: Callable[[int, int], Awaitable[object]]
    """Does all jobs in so many slots at once. The second number is how many jobs there are."""


async def noop(job: Any = None) -> None:
    """Do a job."""


class Direct(NamedTuple):
    """Replaces the client of a worker that runs in the same process, as the peers' workers do."""

    todos: Todos
    caller: Caller

    async def claim_next(self, queues: list[str], **wanted: Any) -> list[dict[str, Any]]:
        todos = await self.todos.claim_next(self.caller, Claim(queues=tuple(queues), **wanted))
        return [{"id": todo.id, "lease_id": todo.lease_id} for todo in todos]

    async def heartbeat(self, todos: list[dict[str, Any]], lease_s: int) -> list[Any]:
        return list(await self.todos.heartbeat(self.caller, [Lease(**todo, lease_s=lease_s) for todo in todos]))

    async def finish(self, outcomes: list[dict[str, Any]]) -> list[Any]:
        return list(await self.todos.finish(self.caller, [Outcome(**outcome) for outcome in outcomes]))


@asynccontextmanager
async def postroom(url: str, payload: Any = 1) -> AsyncIterator[System]:
    """Open Postroom without HTTP."""
    database = await connect(url)
    todos, caller = Todos(database, Agents(database)), Caller(name="bench", role="admin")

    async def create(count: int) -> None:
        await todos.create(caller, [NewTodo(queue="q", title="noop", payload=payload) for _ in range(count)])

    async def drain(slots: int, count: int) -> None:
        worker = Worker(Direct(todos, caller), ["q"], noop, concurrency=slots, lease_s=3600)  # type: ignore[arg-type]
        await worker.run(until_empty=True)

    yield System(lambda caller: create(1), create, drain)
    await database.close()


@asynccontextmanager
async def pgqueuer(url: str) -> AsyncIterator[System]:
    """Open pgqueuer with a connection for each caller and slot."""
    import asyncpg
    from pgqueuer.domain.types import QueueExecutionMode
    from pgqueuer.qm import QueueManager
    from pgqueuer.queries import Queries

    connections = [await asyncpg.connect(url) for _ in range(CONNECTIONS)]
    queries = [Queries.from_asyncpg_connection(connection) for connection in connections]
    await queries[0].install()

    async def drain(slots: int, count: int) -> None:
        managers = [QueueManager(each) for each in queries[:slots]]
        for manager in managers:
            manager.entrypoint("noop")(noop)
        await asyncio.gather(*[manager.run(mode=QueueExecutionMode.drain, batch_size=10) for manager in managers])

    yield System(
        lambda caller: queries[caller].enqueue("noop", b"1"),
        lambda count: queries[0].enqueue(["noop"] * count, [b"1"] * count, [0] * count),
        drain,
    )
    for connection in connections:
        await connection.close()


@asynccontextmanager
async def procrastinate(url: str) -> AsyncIterator[System]:
    """Open procrastinate."""
    from procrastinate import App, PsycopgConnector

    app: Any = App(connector=PsycopgConnector(conninfo=url, max_size=CONNECTIONS + 2))
    task = app.task(name="noop")(noop)
    async with app.open_async():
        await app.schema_manager.apply_schema_async()
        yield System(
            lambda caller: task.defer_async(job=1),
            lambda count: task.batch_defer_async(*[{"job": 1}] * count),
            lambda slots, count: app.run_worker_async(concurrency=slots, wait=False, install_signal_handlers=False),
        )


@asynccontextmanager
async def huey(url: str) -> AsyncIterator[System]:
    """Open huey on SQLite with fsync. It forgets a job when it begins it, and creates only one at a time."""
    from huey import SqliteHuey

    queue: Any = SqliteHuey("bench", filename=url.removeprefix("sqlite:///"), fsync=True, results=False)
    numbers, left, is_empty = itertools.count(1), 0, threading.Event()

    def count_down(job: int) -> None:
        if next(numbers) == left:
            is_empty.set()

    work = queue.task()(count_down)

    async def create(count: int) -> None:
        for _ in range(count):
            work(1)
        await asyncio.sleep(0)  # the other callers' turn

    async def drain(slots: int, count: int) -> None:
        nonlocal numbers, left
        numbers, left = itertools.count(1), count
        is_empty.clear()
        consumer = queue.create_consumer(workers=slots, periodic=False, initial_delay=0.001, check_worker_health=False)
        consumer._set_signal_handlers = lambda: None
        consumer.start()
        await asyncio.to_thread(is_empty.wait, 120)
        consumer.stop(graceful=True)

    yield System(lambda caller: create(1), create, drain)
    queue.storage.close()
