"""The loop in each daemon that claims effects and calls their handlers."""

import asyncio
import logging
import time
from collections.abc import Callable, Collection
from contextlib import suppress
from functools import partial

from pydantic_core import from_json

from postroom.core.db.tasks import logging_errors, wait_until_set
from postroom.core.fields import MAX_NOTE
from postroom.errors import Unavailable
from postroom.queue.outbox.model import Attempt, EffectFailed, PermanentFailure, RetryAfter
from postroom.queue.outbox.service import Outbox
from postroom.queue.queues.model import OUTBOX
from postroom.queue.todos.claims import Claims
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import Claim, Lease, Outcome

CONCURRENCY = 8
LEASE_S = 15
"""How soon the effect of a killed daemon is taken up again."""
HEARTBEAT_S = 3.0
POLL_S = 1.0
MAX_WAIT_S = 3600
"""Caps a Retry-After, in case the header is wrong."""

logger = logging.getLogger(__name__)


class _HeldLease:
    """An effect's lease, with its end by the wall clock. The monotonic clock stands still while a machine sleeps."""

    def __init__(self, claims: Claims, effect: Todo) -> None:
        self._claims = claims
        self._lease = Lease(id=effect.id, lease_id=effect.lease_id or "")
        self._ends_at = time.time() + LEASE_S

    async def renew(self) -> bool:
        sent_at = time.time()
        is_renewed = bool(await self._claims.renew([self._lease]))
        self._ends_at = sent_at + LEASE_S if is_renewed else 0
        return is_renewed

    def is_valid(self) -> bool:
        return time.time() < self._ends_at


class OutboxWorker:
    """Performs effects at least once."""

    def __init__(self, outbox: Outbox, sources: Callable[[], Collection[str]] = tuple) -> None:
        """`sources` returns the names of the sources that this daemon has."""
        self.sources = sources
        self.db = outbox.db
        self.outbox = outbox
        self.claims = outbox.todos.claims

    async def run(self) -> None:
        """Work until cancelled. The leases of interrupted effects expire."""
        slots = asyncio.Semaphore(CONCURRENCY)
        async with asyncio.TaskGroup() as group:
            while await slots.acquire():
                group.create_task(self._work_on(await self._next())).add_done_callback(lambda _: slots.release())

    async def _next(self) -> Todo:
        """Wait for an effect and claim it. An idle daemon only reads."""
        daemon, wanted = self.outbox.daemon, Claim(lease_s=LEASE_S, trusted_only=True)
        with self.db.signals.listen([OUTBOX]) as changed:
            while True:
                changed.clear()
                with logging_errors(logger, "cannot claim from the outbox"):
                    for (id,) in await self.db.run("outbox.next", daemon=daemon, sources=list(self.sources())):
                        if effect := await self.claims.take_one(id, OUTBOX, daemon, wanted):
                            return effect
                await wait_until_set(changed, timeout_s=POLL_S)

    async def _work_on(self, effect: Todo) -> None:
        lease = _HeldLease(self.claims, effect)
        try:
            async with asyncio.TaskGroup() as group:
                attempt = group.create_task(self._attempt(effect, lease))
                heartbeat = group.create_task(self._keep(lease))
                attempt.add_done_callback(lambda _: heartbeat.cancel())
                heartbeat.add_done_callback(lambda _: attempt.cancel())
            if not attempt.cancelled():
                await self._record(attempt.result())
        except Exception:
            logger.exception("cannot finish %s; it is retried when its lease expires", effect.id)

    async def _keep(self, lease: _HeldLease) -> None:
        """Renew a lease. Return when it is lost, or could not be renewed in time: another daemon may have it then."""
        clock = asyncio.get_running_loop().time
        with suppress(TimeoutError):
            async with asyncio.timeout(LEASE_S) as expiry:
                while True:
                    await asyncio.sleep(HEARTBEAT_S)
                    with suppress(Unavailable):
                        sent_at = clock()
                        if not await lease.renew():
                            return
                        expiry.reschedule(sent_at + LEASE_S)

    async def _attempt(self, effect: Todo, lease: _HeldLease) -> Outcome:
        outcome = partial(Outcome, id=effect.id, lease_id=effect.lease_id or "")
        try:
            return outcome(result=await self._perform(effect, lease))
        except RetryAfter as wait:
            return outcome(outcome="released", note=str(wait)[:MAX_NOTE], delay_s=min(MAX_WAIT_S, max(1, wait.seconds)))
        except EffectFailed as error:
            return outcome(outcome="failed", note=str(error)[:MAX_NOTE], retry=not isinstance(error, PermanentFailure))
        except Exception as error:  # its message may hold a secret
            logger.exception("the handler of %s failed", effect.id)
            return outcome(outcome="failed", note=f"{type(error).__name__}; the daemon's log has the traceback")

    async def _confirm(self, lease: _HeldLease) -> None:
        """Raise EffectFailed if a lease is lost. During an outage of the database, wait until `_keep` gives up."""
        while True:
            with suppress(Unavailable):
                if await lease.renew():
                    return
                raise EffectFailed("another attempt has taken over")
            await asyncio.sleep(POLL_S)

    async def _perform(self, effect: Todo, lease: _HeldLease) -> object:
        handler = self.outbox.handlers.get(effect.kind)
        if handler is None:  # a newer daemon may have added it
            raise EffectFailed(f"this daemon has no handler for {effect.kind}")
        payload = from_json(effect.payload or "null")
        attempt = Attempt(
            effect_id=effect.id,
            payload=payload,
            is_repeat=effect.note is not None,
            confirm=partial(self._confirm, lease),
            has_lease=lease.is_valid,
        )
        try:
            async with asyncio.timeout(handler.timeout_s):
                return await handler.perform(attempt)
        except TimeoutError:
            raise EffectFailed(f"timed out after {handler.timeout_s:g} s") from None

    async def _record(self, outcome: Outcome) -> None:
        """Store an outcome, waiting out a database outage so that the effect is not repeated."""
        while True:
            with suppress(Unavailable):
                await self.claims.end([outcome])
                return
            await asyncio.sleep(POLL_S)
