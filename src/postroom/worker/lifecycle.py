"""A worker's options, start and shutdown."""

import asyncio
import math
from collections.abc import Callable, Sequence
from contextlib import nullcontext, suppress
from datetime import timedelta
from typing import Any

from postroom.client import Client, Todo
from postroom.errors import Invalid
from postroom.worker.claims import Claims
from postroom.worker.heartbeats import heartbeats
from postroom.worker.leases import ErrorCallback, Leases, logger
from postroom.worker.model import Stats, seconds
from postroom.worker.reports import Reports
from postroom.worker.signals import stop_at_signals
from postroom.worker.slots import Slots

SHUTDOWN_TIMEOUT_S = 10.0
"""How long a forced stop waits for the handlers' cleanup and the last report."""
MAX_LEASE_S = 86_400


class InvalidOption(Invalid, ValueError):
    """An argument of `Worker` is wrong."""


class Worker:
    """Runs a handler on todos. Delivery is at-least-once, so handlers must be idempotent.

    Durations are seconds or a timedelta.

    Args:
        client: A `Client`, or the embedded client from `connect`.
        queues: One queue name or several.
        handler: Called with each todo. Its return value becomes the result; an exception fails the attempt.
            A synchronous handler runs in a thread, and an awaitable that it returns is awaited.
        concurrency: How many handler calls run at once.
        lease_s: How long todos stay claimed after this worker dies.
        time_limit_s: A handler call that takes longer is interrupted, and its attempt fails. No limit by default.
        shutdown_s: How long a stop waits for running handlers before it interrupts them. No limit by default.
        prefetch: How many todos may be claimed in advance while handlers are fast. 0 turns prefetching off.
        on_error: Called with each unexpected error and its todo, if there is one. Errors are logged in any case.
    """

    def __init__(
        self,
        client: Client,
        queues: str | Sequence[str],
        handler: Callable[[Todo], Any],
        *,
        concurrency: int = 1,
        lease_s: float | timedelta = 60,
        time_limit_s: float | timedelta | None = None,
        shutdown_s: float | timedelta | None = None,
        prefetch: int | None = None,
        on_error: ErrorCallback | None = None,
    ) -> None:
        self.client = client
        self.queues = queues
        self.handler = handler
        self.concurrency = concurrency
        self.lease_s = math.ceil(seconds(lease_s, "lease_s"))
        self.time_limit_s = None if time_limit_s is None else seconds(time_limit_s, "time_limit_s")
        self.shutdown_s = None if shutdown_s is None else seconds(shutdown_s, "shutdown_s")
        self.prefetch = prefetch
        self.on_error = on_error
        for name, is_valid, expected in (
            ("client", hasattr(client, "__aenter__"), "an async client"),
            ("handler", callable(handler), "callable"),
            ("concurrency", isinstance(concurrency, int) and concurrency >= 1, "at least 1"),
            ("lease_s", 1 <= self.lease_s <= MAX_LEASE_S, "between 1 second and 1 day"),
            ("time_limit_s", self.time_limit_s is None or self.time_limit_s > 0, "more than 0"),
            ("shutdown_s", self.shutdown_s is None or self.shutdown_s >= 0, "at least 0"),
            ("prefetch", prefetch is None or (isinstance(prefetch, int) and prefetch >= 0), "at least 0"),
            ("on_error", on_error is None or callable(on_error), "callable"),
        ):
            if not is_valid:
                raise InvalidOption(f"{name} must be {expected}, not {getattr(self, name)!r}", field=name)
        self.stats = Stats()
        self.stopping = asyncio.Event()
        self.interrupting = asyncio.Event()
        self._slots: Slots | None = None

    def stop(self) -> None:
        """Stop claiming, release prefetched todos, and let `run` return when the running handlers have finished.

        A second call interrupts the running handlers and releases their todos too.
        """
        if self.stopping.is_set():
            self.interrupting.set()
        self.stopping.set()
        if self._slots:
            self._slots.stop()

    async def run(self, *, until_empty: bool = False, signals: bool = True) -> Stats:
        """Work until stopped, and return the counters. Cancellation acts like two calls of `stop`.

        Raise a PostroomError if a claim is refused, for example because the token was revoked.

        Args:
            until_empty: Return when no todo is running and none can be claimed.
            signals: Stop at SIGTERM and Ctrl-C. A handler that the program has installed before is called too.
        """
        if self._slots:
            raise Invalid("this worker is already running")
        leases = Leases(client=self.client, lease_s=self.lease_s, stats=self.stats, on_error=self.on_error)
        slots = self._slots = Slots(
            leases, Reports(leases), handler=self.handler, concurrency=self.concurrency, time_limit_s=self.time_limit_s
        )
        if self.stopping.is_set():
            slots.stop()
        with stop_at_signals(self.stop) if signals else nullcontext():
            working = asyncio.create_task(self._work(leases, slots, until_empty))
            try:
                await asyncio.shield(working)
            except asyncio.CancelledError:
                self.stop()
                self.stop()
                await working
                raise
            finally:
                slots.close()
                self._slots, self.stopping, self.interrupting = None, asyncio.Event(), asyncio.Event()
        return self.stats

    async def _work(self, leases: Leases, slots: Slots, until_empty: bool) -> None:
        claims = Claims(leases, slots, queues=self.queues, prefetch=self.prefetch)
        slots.start(self.concurrency)
        try:
            async with heartbeats(leases, slots.lose), asyncio.timeout(None) as deadline, asyncio.TaskGroup() as tasks:
                reporting = tasks.create_task(slots.reports.run(expects_more=lambda: bool(slots.ready)))
                claiming = tasks.create_task(claims.run(until_empty))
                shutdown = tasks.create_task(self._shut_down(slots, claiming, deadline))
                await asyncio.wait([claiming])
                await claims.recover()
                while leases.held or slots.running:
                    await leases.wait()
                reporting.cancel()
                shutdown.cancel()
        except TimeoutError:
            logger.warning("%d todos were not reported; they are retried when their leases expire", len(leases.held))
        except BaseExceptionGroup as errors:
            raise errors.exceptions[0] from None

    async def _shut_down(self, slots: Slots, claiming: asyncio.Task[None], deadline: asyncio.Timeout) -> None:
        await self.stopping.wait()
        claiming.cancel()
        with suppress(TimeoutError):
            async with asyncio.timeout(self.shutdown_s):
                await self.interrupting.wait()
        for lease in slots.running:
            slots.interrupt(lease, {"outcome": "released", "note": "the worker was stopped"})
        deadline.reschedule(asyncio.get_running_loop().time() + SHUTDOWN_TIMEOUT_S)
