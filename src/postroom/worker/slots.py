"""Runs a worker's handler. A slot is a task that handles one todo after another; an interrupted slot is replaced."""

import asyncio
import inspect
import math
import time
from collections import deque
from collections.abc import Callable
from contextlib import closing
from typing import Any

from postroom.client import Todo
from postroom.errors import PostroomError
from postroom.worker.django import with_fresh_connections
from postroom.worker.leases import Lease, Leases, logger
from postroom.worker.model import GiveUp, Outcome, Release, Retry
from postroom.worker.reports import Reports
from postroom.worker.thread import CLEANUP_TIMEOUT_S, HandlerThread

FAST_S = 0.1
FAST_STREAK = 10
"""Prefetching starts after this many consecutive handler calls that each took less than `FAST_S`."""
STALE_S = 0.5
"""A todo that waited this long for a slot is released, or has its lease checked before it starts."""
ASYNC_CLEANUP_TIMEOUT_S = 5.0
"""How long a cancelled async handler gets for its `finally` blocks."""
MAX_NOTE = 100_000
"""More than is stored of a note, and little enough for one request."""


class Slots:
    """The handler calls in progress, and the todos that wait for one."""

    def __init__(
        self,
        leases: Leases,
        reports: Reports,
        *,
        handler: Callable[[Todo], Any],
        concurrency: int,
        time_limit_s: float | None,
    ) -> None:
        self.leases = leases
        self.reports = reports
        self.handler_is_async = any(map(inspect.iscoroutinefunction, (handler, type(handler).__call__)))
        self.handler = with_fresh_connections(handler, is_async=self.handler_is_async)
        self.concurrency = concurrency
        self.time_limit_s = time_limit_s
        self.loop = asyncio.get_running_loop()
        self.ready: deque[Lease] = deque()
        self.running: dict[Lease, asyncio.Task[Any]] = {}
        self.idle: list[asyncio.Future[None]] = []
        self.tasks: set[asyncio.Task[None]] = set()
        """Unlike a task group, this does not wait for a handler that ignores its cancellation."""
        self.is_stopping = False
        self.handled = 0
        self.fast_streak = 0
        self.low_water = 0
        """The next claim is due when at most this many todos are ready."""
        self.lease_checks = 0
        self._alone: Lease | None = None

    @property
    def alone(self) -> Lease | None:
        """The todo beside which no other may start.

        A crash ends all handlers, and nobody knows whose fault it was. A suspect therefore has the worker to itself
        for its last attempt, so that only the guilty one becomes a dead letter.
        """
        return self._alone if self._alone in self.leases.held else None

    @property
    def free(self) -> int:
        """How many more todos could start now; negative while todos are prefetched."""
        return self.concurrency - len(self.running) - len(self.ready)

    @property
    def is_fast(self) -> bool:
        """Whether recent handler calls were short enough for prefetching."""
        return self.fast_streak >= FAST_STREAK

    def start(self, count: int) -> None:
        """Start slots."""
        for _ in range(0 if self.is_stopping else count):
            task = asyncio.create_task(self._work())
            self.tasks.add(task)
            task.add_done_callback(self.tasks.discard)

    def add(self, todos: list[Todo], *, is_prefetch: bool = False) -> None:
        """Queue claimed todos for the next free slots."""
        leases = self.leases.add(todos, is_counted=not is_prefetch)
        self.ready += leases
        repeated = [lease for lease in leases if lease.todo["attempts"]]
        if self.is_stopping or self.alone:
            self._release(leases)
        elif suspect := next((lease for lease in repeated if lease.is_last_attempt and lease.is_suspect), None):
            logger.info("todo %s runs alone, since a worker has died with it", suspect.outcome["id"])
            self._alone = suspect
            self._release([lease for lease in self.ready if lease is not suspect])
        for _ in range(min(len(self.idle), len(self.ready))):
            self.idle.pop().set_result(None)

    def release_ready(self) -> None:
        """Stop prefetching, and give back the todos that have not started."""
        self._release(list(self.ready))

    def _release(self, leases: list[Lease]) -> None:
        self.fast_streak = 0
        for lease in leases:
            self.ready.remove(lease)
            self.reports.add(lease, {"outcome": "released"})
        self.leases.progress.set()

    def stop(self) -> None:
        """Start no more handlers."""
        self.is_stopping = True
        self.release_ready()

    def close(self) -> None:
        """Cancel all slots without waiting for them."""
        self.stop()
        for lease in self.running:
            lease.is_interrupted = True
        for task in self.tasks:
            task.cancel()

    def lose(self, lease: Lease, refusal: dict[str, Any]) -> None:
        """Cancel the handler of a lost lease. A thread runs on, since an interrupt could corrupt shared state."""
        if not lease.has_ended:
            self.leases.lose(lease, refusal)
            if lease in self.running and not lease.in_thread:
                self.interrupt(lease, {"outcome": "released"})

    def interrupt(self, lease: Lease, details: Outcome) -> None:
        """Cancel a handler. Report and replace its slot when it has cleaned up, or has had the time for that."""

        def replace_slot(_: object = None) -> None:
            if self.running.pop(lease, None):
                self.reports.add(lease, details)
                self.start(1)
                self.leases.progress.set()

        if not lease.is_interrupted:
            lease.is_interrupted, self.fast_streak = True, 0
            self.running[lease].cancel()
            self.running[lease].add_done_callback(replace_slot)
            self.loop.call_later(CLEANUP_TIMEOUT_S if lease.in_thread else ASYNC_CLEANUP_TIMEOUT_S, replace_slot)

    async def _work(self) -> None:
        task, ready = asyncio.current_task(), self.ready
        assert task
        with closing(HandlerThread()) as thread:
            while not task.cancelling():
                while not ready:
                    self.idle.append(wakeup := self.loop.create_future())
                    await wakeup
                lease = ready.popleft()
                self.running[lease] = task
                if lease.todo["attempts"] and lease.is_suspect:
                    await self._await_earlier(lease)
                    await self._check_lease(lease)
                elif time.monotonic() - lease.claimed_at > STALE_S or (not lease.is_counted and lease.is_last_attempt):
                    await self._check_lease(lease)
                if not lease.has_ended:
                    await self._handle(lease, thread)
                if lease.is_interrupted:
                    return
                del self.running[lease]
                if len(ready) <= self.low_water:
                    self.leases.progress.set()
        self.start(1)  # the handler cancelled its own task

    async def _await_earlier(self, lease: Lease) -> None:
        """Wait until the outcomes that a crash would lose are stored. A todo that runs alone waits for all others."""
        held = self.leases.held
        earlier = {other for other in held if other is not lease and (other.has_ended or lease is self.alone)}
        while not earlier.isdisjoint(held) and not self.is_stopping:
            await self.leases.wait()

    async def _check_lease(self, lease: Lease) -> None:
        """Report that a todo starts, and end its lease if it must not start any more.

        No claim starts meanwhile: the handler may block the event loop next, and an unread claim gets no heartbeats.
        """
        leases = self.leases
        self.lease_checks += 1
        try:
            [refusal] = await leases.retrying(leases.client.heartbeat, [lease.todo], leases.lease_s, started=True)
        except PostroomError as error:
            refusal = error.as_json()["error"]
        finally:
            self.lease_checks -= 1
            leases.progress.set()
        if refusal and not lease.has_ended:
            leases.lose(lease, refusal)
        if self.is_stopping:
            self.reports.add(lease, {"outcome": "released"})

    async def _handle(self, lease: Lease, thread: HandlerThread) -> None:
        """Run the handler, and queue its outcome for the next report."""
        started = time.monotonic()
        lease.has_started = True
        timer = self.loop.call_later(self.time_limit_s, self._time_out, lease) if self.time_limit_s else None
        try:
            if self.handler_is_async:
                result = await self.handler(lease.todo)
            else:
                lease.in_thread = True
                result = await thread.call(self.handler, lease.todo)
                lease.in_thread = False
                if result is not None and inspect.isawaitable(result):
                    result = await result
            try:
                self.reports.add(lease, None if result is None else {"result": result})
            except Exception as error:
                self._log_failure(lease, error, note := f"the handler's result is not JSON: {_text(error)}")
                self.reports.add(lease, {"outcome": "failed", "note": note})
        except BaseException as error:
            if not lease.is_interrupted:
                self.reports.add(lease, self._outcome_of(lease, error))
        if timer:
            timer.cancel()
        self.handled += 1
        self.fast_streak = self.fast_streak + 1 if time.monotonic() - started < FAST_S else 0

    def _outcome_of(self, lease: Lease, error: BaseException) -> Outcome:
        id, note = lease.outcome["id"], _text(error)
        match error:
            case Release() | Retry() if not _is_delay(error.delay_s):  # the attribute can be set to anything
                return {"outcome": "failed", "note": f"delay_s is not a duration: {note}"}
            case Release():
                return {"outcome": "released", "note": note, "delay_s": error.delay_s}
            case GiveUp():
                logger.warning("todo %s failed permanently: %r", id, note)
                return {"outcome": "failed", "note": note, "retry": False}
            case Retry():
                logger.info("todo %s failed: %r", id, note)
                return {"outcome": "failed", "note": note, "delay_s": error.delay_s}
            case asyncio.CancelledError():
                return {"outcome": "failed", "note": "the handler was cancelled"}
        logger.exception("todo %s failed", id)
        self.leases.notify(error, lease.todo)
        return {"outcome": "failed", "note": f"{type(error).__name__}: {note}"}

    def _time_out(self, lease: Lease) -> None:
        note = f"the handler exceeded its time limit of {self.time_limit_s:g} s"
        self._log_failure(lease, TimeoutError(note), note)
        self.interrupt(lease, {"outcome": "failed", "note": note})

    def _log_failure(self, lease: Lease, error: BaseException, note: str) -> None:
        logger.error("todo %s failed: %s", lease.outcome["id"], note)
        self.leases.notify(error, lease.todo)


def _is_delay(value: object) -> bool:
    return value is None or (isinstance(value, int | float) and abs(value) < math.inf)


def _text(error: BaseException) -> str:
    try:
        return str(error)[:MAX_NOTE]
    except Exception:
        return "(its message cannot be printed)"
