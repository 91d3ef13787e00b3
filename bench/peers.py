"""The work queues that are compared, each through its public interface."""

import asyncio
import sys
import time
from contextlib import AsyncExitStack
from subprocess import PIPE
from typing import Any, ClassVar, NamedTuple, Self

from pydantic_core import from_json, to_json

from load import TIMEOUT_S, repeat
from postroom import Client, NewTodo, SyncClient, Todo, Worker, connect
from processes import client
from testbed import CACHE, Testbed, execute

sys.path.append(str(CACHE / "python"))  # the peers, behind everything that Postroom itself uses

CONCURRENCY = 16
"""The limit on running jobs, and the number of concurrent callers."""
BATCH = 1000

Payload = dict[str, Any]
Setting = dict[str, Any]


def payload(number: int) -> Payload:
    """Return the payload of a job. graphile.js builds the same."""
    return {"number": number, "repository": "acme/shop"}


class Drained(NamedTuple):
    elapsed_s: float
    numbers: list[int]
    """The number in the payload of each job that ran."""
    most_running: int


class Jobs:
    """The handler of every Python system. It records which jobs ran, and how many at once."""

    def __init__(self, total: int, duration_s: float) -> None:
        self.total = total
        self.duration_s = duration_s
        self.numbers: list[int] = []
        self.running: set[int] = set()
        self.most_running = 0
        self.all_ran = asyncio.Event()
        self.loop = asyncio.get_running_loop()

    async def run(self, payload: Payload) -> None:
        if self.duration_s:
            self._start(payload["number"])
            await asyncio.sleep(self.duration_s)
        self._end(payload["number"])

    def run_in_thread(self, payload: Payload) -> None:
        if self.duration_s:
            self._start(payload["number"])
            time.sleep(self.duration_s)
        self._end(payload["number"])

    def _start(self, number: int) -> None:
        self.running.add(number)
        self.most_running = max(self.most_running, len(self.running))

    def _end(self, number: int) -> None:
        self.running.discard(number)
        self.numbers.append(number)
        if len(self.numbers) == self.total:
            self.loop.call_soon_threadsafe(self.all_ran.set)


class System:
    """A work queue on one database, open within `async with`."""

    unfinished: ClassVar[str]
    """The rows of its unfinished jobs, for checks outside the measured time."""
    settings: ClassVar[dict[str, list[Setting]]] = {}
    """The candidates for calibration, by workload."""
    works: ClassVar[set[str] | None] = None
    """The workloads that it takes part in, if not all."""
    slowness = 1
    """A slow system gets this many times fewer jobs."""

    def __init__(self, bed: Testbed, url: str) -> None:
        self.bed = bed
        self.url = url
        self.resources = AsyncExitStack()

    async def __aenter__(self) -> Self:
        await self.open()
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.resources.aclose()

    async def open(self) -> None:
        """Connect, and create the schema."""
        raise NotImplementedError

    async def create(self, caller: int, **setting: Any) -> None:
        """Create one job."""
        raise NotImplementedError

    async def create_many(self, payloads: list[Payload]) -> None:
        """Create jobs in one call."""
        raise NotImplementedError

    async def drain(self, jobs: Jobs, **setting: Any) -> None:
        """Start a worker, and return once all outcomes are committed."""
        raise NotImplementedError

    async def time_creates(self, callers: int, seconds: float, setting: Setting) -> tuple[int, float]:
        """Return how many single jobs were created, and in how many seconds."""
        return await repeat(lambda caller: self.create(caller, **setting), callers, seconds)

    async def time_batches(self, total: int) -> float:
        """Return the seconds for creating jobs that are numbered from 0."""
        started = time.perf_counter()
        for first in range(0, total, BATCH):
            await self.create_many([payload(number) for number in range(first, min(first + BATCH, total))])
        return time.perf_counter() - started

    async def time_drain(self, total: int, duration_s: float, setting: Setting) -> Drained:
        """Run all jobs."""
        jobs, started = Jobs(total, duration_s), time.perf_counter()
        await self.drain(jobs, **setting)
        return Drained(elapsed_s=time.perf_counter() - started, numbers=jobs.numbers, most_running=jobs.most_running)


class Embedded(System):
    """Postroom without a daemon, at its default settings."""

    unfinished = "todos where queue = 'q' and state <> 'done'"

    async def open(self) -> None:
        self.postroom = await self.resources.enter_async_context(connect(self.url))

    async def create(self, caller: int) -> None:
        await self.postroom.create("q", "job", payload=payload(caller))

    async def create_many(self, payloads: list[Payload]) -> None:
        await self.postroom.create_many([NewTodo(queue="q", title="job", payload=each) for each in payloads])

    async def drain(self, jobs: Jobs) -> None:
        async def handle(todo: Todo) -> None:
            await jobs.run(todo.payload)

        await Worker(self.postroom, "q", handle, concurrency=CONCURRENCY).run(until_empty=True)


class ThroughDaemon(Embedded):
    """The same calls on one `Client`, over the daemon's Unix socket."""

    async def open(self) -> None:
        daemon = self.resources.enter_context(self.bed.daemon(self.url))
        self.postroom: Client = await self.resources.enter_async_context(client(daemon.data, "bench"))


class Synchronous(System):
    """`SyncClient` without a daemon."""

    unfinished = Embedded.unfinished
    works: ClassVar = {"create-1"}

    async def open(self) -> None:
        self.postroom = self.resources.enter_context(SyncClient(connect(self.url)))

    async def create(self, caller: int) -> None:
        self.postroom.create("q", "job", payload=payload(caller))


class Pgqueuer(System):
    """pgqueuer on asyncpg. Its own concurrency limit would cap the batch size, so a semaphore limits running jobs."""

    unfinished = "pgqueuer"
    settings: ClassVar = {
        "drain": [
            {"managers": managers, "batch_size": size}
            for managers, sizes in ((1, (100, 500, 2000)), (2, (100, 500)), (4, (10, 100, 500)), (16, (50,)))
            for size in sizes
        ],
        "drain-10ms": [{"managers": 1, "batch_size": size} for size in (10, 100, 500)],
        "create-16": [{"connections": connections} for connections in (2, 4, 16)],
    }

    async def open(self) -> None:
        import asyncpg
        from pgqueuer import Queries

        self.queries = []
        for _ in range(CONCURRENCY):
            connection = await asyncpg.connect(self.url)
            self.resources.push_async_callback(connection.close)
            self.queries.append(Queries.from_asyncpg_connection(connection))
        await self.queries[0].install()

    async def create(self, caller: int, connections: int = 1) -> None:
        await self.queries[caller % connections].enqueue("job", to_json(payload(caller)))

    async def create_many(self, payloads: list[Payload]) -> None:
        await self.queries[0].enqueue(["job"] * len(payloads), list(map(to_json, payloads)), [0] * len(payloads))

    async def drain(self, jobs: Jobs, managers: int, batch_size: int) -> None:
        from pgqueuer import Job, QueueManager

        slots = asyncio.Semaphore(CONCURRENCY)

        async def handle(job: Job) -> None:
            async with slots:
                await jobs.run(from_json(job.payload))

        running = [QueueManager(queries) for queries in self.queries[:managers]]
        async with asyncio.TaskGroup() as tasks:
            for manager in running:
                manager.entrypoint("job")(handle)
                tasks.create_task(manager.run(batch_size=batch_size))
            await jobs.all_ran.wait()  # its drain mode would add a polling interval
            for manager in running:
                manager.shutdown.set()


class Graphile(System):
    """graphile-worker, which graphile.js times within a Node.js process."""

    unfinished = "graphile_worker._private_jobs"
    settings: ClassVar = {
        "drain": [
            {"localQueue": size, "completeJobBatchDelay": delay_ms} for size in (200, 500, 2000) for delay_ms in (0, 10)
        ],
        "drain-10ms": [{"localQueue": size, "completeJobBatchDelay": 0} for size in (50, 500)],
        "create-16": [{"maxPoolSize": size} for size in (2, 4, 16)],
    }

    async def open(self) -> None:
        self.node = await asyncio.create_subprocess_exec(
            "node", "graphile.js", self.url, cwd=CACHE, stdin=PIPE, stdout=PIPE, limit=2**26
        )
        self.resources.push_async_callback(self.node.wait)
        self.resources.callback(self.node.kill)
        await self.time_batches(self.bed.jobs // 4)  # warms up the JIT compiler
        await self.time_drain(self.bed.jobs // 4, 0, self.settings["drain"][0])
        execute(self.url, f"truncate {self.unfinished}")

    async def time_creates(self, callers: int, seconds: float, setting: Setting) -> tuple[int, float]:
        return await self._call("creates", callers=callers, seconds=seconds, **setting)

    async def time_batches(self, total: int) -> float:
        return await self._call("batches", total=total, size=BATCH)

    async def time_drain(self, total: int, duration_s: float, setting: Setting) -> Drained:
        found = await self._call("drain", total=total, durationMs=1000 * duration_s, concurrency=CONCURRENCY, **setting)
        return Drained(**found)

    async def _call(self, name: str, **arguments: Any) -> Any:
        self.node.stdin.write(to_json([name, arguments]) + b"\n")
        return from_json(await asyncio.wait_for(self.node.stdout.readline(), TIMEOUT_S))


class Procrastinate(System):
    """procrastinate on psycopg. A worker fetches one job at a time, so several workers may share the slots."""

    unfinished = "procrastinate_jobs where status <> 'succeeded'"
    settings: ClassVar = {
        "drain": [{"workers": workers} for workers in (1, 4, 16)],
        "drain-10ms": [{"workers": workers} for workers in (1, 4, 16)],
    }
    slowness = 20

    async def open(self) -> None:
        from procrastinate import App, PsycopgConnector

        async def handle(**payload: Any) -> None:
            await self.jobs.run(payload)

        self.app = App(connector=PsycopgConnector(conninfo=self.url, min_size=CONCURRENCY, max_size=CONCURRENCY + 2))
        self.task = self.app.task(name="job")(handle)
        await self.resources.enter_async_context(self.app.open_async())
        await self.app.schema_manager.apply_schema_async()

    async def create(self, caller: int) -> None:
        await self.task.defer_async(**payload(caller))

    async def create_many(self, payloads: list[Payload]) -> None:
        await self.task.batch_defer_async(*payloads)

    async def drain(self, jobs: Jobs, workers: int) -> None:
        self.jobs = jobs
        options = {"wait": False, "listen_notify": False, "install_signal_handlers": False}
        await asyncio.gather(
            *(self.app.run_worker_async(concurrency=CONCURRENCY // workers, **options) for _ in range(workers))
        )


class Huey(System):
    """huey on SQLite with fsync. Its calls block, so callers take turns, and it has no batch insert."""

    unfinished = "task"
    settings: ClassVar = {
        "drain": [{"threads": threads} for threads in (1, 4, 16)],
        "drain-10ms": [{"threads": threads} for threads in (12, 16)],
    }
    slowness = 5

    async def open(self) -> None:
        from huey import SqliteHuey

        self.huey = SqliteHuey("bench", filename=self.url.removeprefix("sqlite:///"), fsync=True, results=False)
        self.task = self.huey.task(name="job")(lambda payload: self.jobs.run_in_thread(payload))
        self.resources.callback(self.huey.storage.close)

    async def create(self, caller: int) -> None:
        self.task(payload(caller))

    async def create_many(self, payloads: list[Payload]) -> None:
        for each in payloads:
            self.task(each)

    async def time_drain(self, total: int, duration_s: float, setting: Setting) -> Drained:
        """huey commits before a job runs, so the time ends with the last job, not with the consumer's slow stop."""
        jobs = self.jobs = Jobs(total, duration_s)
        consumer = self.huey.create_consumer(workers=setting["threads"], periodic=False, check_worker_health=False)
        consumer._set_signal_handlers = lambda: None  # they would outlive the consumer
        started = time.perf_counter()
        consumer.start()
        await jobs.all_ran.wait()
        elapsed_s = time.perf_counter() - started
        consumer.stop(graceful=True)
        return Drained(elapsed_s=elapsed_s, numbers=jobs.numbers, most_running=jobs.most_running)
