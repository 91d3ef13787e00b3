"""One poll of one repository: read the changes, then store events and cursor in one transaction."""

import logging
import time
from dataclasses import dataclass, field

from postroom.errors import Unavailable
from postroom.forges.errors import Denied, ForgeError, Moved, RateLimited, Temporary
from postroom.forges.forge import Forge
from postroom.forges.model import Quota
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.issues import is_own
from postroom.sources.polling.events import read_events
from postroom.sources.polling.model import Poll, Position, Watcher
from postroom.sources.polling.store import PollStore
from postroom.sources.service import Webhooks
from postroom.sources.settings import Source

FIRST_BACKOFF_S = 15
MAX_BACKOFF_S = 300
LOW_QUOTA = 0.2
"""Below this share of the rate limit, polling slows down: the person's other tools use the same quota."""
SLOWDOWN = 5

logger = logging.getLogger(__name__)


@dataclass(kw_only=True)
class Poller:
    """Polls repositories of sources whose lease the caller holds."""

    store: PollStore
    webhooks: Webhooks
    watchers: list[Watcher] = field(default_factory=list)

    async def poll(self, source: Source, repository: str, *, round_started: float) -> bool:
        """Poll once and record the outcome. Return whether the source's other repositories may follow.

        The interval counts from the start of the round, which keeps the repositories together under one lease.
        """
        start = await self.store.position(source.name, repository)
        forge = None
        try:
            forge = await self.webhooks.forges.get(source.name, repository)
            return await self._poll(source, forge, start, round_started)
        except Unavailable:
            raise
        except ForgeError as error:
            failure = error
        except Exception:
            logger.exception("polling %s of %s failed", repository, source.name)
            failure = ForgeError("an internal error occurred", hint="The daemon's log has the traceback.")
        if not start.failures:  # an outage may last for hours
            logger.warning("cannot poll %s of %s: %s", repository, source.name, failure)
        backoff_s = min(min(source.poll_interval_s, FIRST_BACKOFF_S) * 2 ** min(start.failures, 16), MAX_BACKOFF_S)
        wait_s = max(backoff_s, failure.retry_after_s if isinstance(failure, Temporary) else 0)

        async def record(tx: TodoTransaction) -> None:
            store = PollStore(tx, self.store.holder)
            await store.fail(start, failure, wait_s=wait_s, quota=forge.usage.quota if forge else None)
            if isinstance(failure, RateLimited):
                await store.pause(source.name, wait_s)

        await self.webhooks.todos.transaction(record)
        return not isinstance(failure, RateLimited)

    async def _poll(self, source: Source, forge: Forge, start: Position, round_started: float) -> bool:
        changes = await forge.changes(start.cursor, label=source.trust.label)
        activities = [each for each in changes.activities if not is_own(each.action, each.text)]
        poll = Poll(source=source, repository=forge.location.repository, forge=forge, activities=activities)
        watched = [await watcher(poll) for watcher in self.watchers]
        arrivals = await read_events(poll, handled={id for each in watched for id in each.handled})
        warning = await _check_repository(source, forge) if activities or start.has_error or not start.cursor else None
        quota = forge.usage.quota
        interval_s = _interval_s(source, quota)
        wait_s = 0 if changes.more else max(interval_s - (time.monotonic() - round_started), interval_s / 2)
        await self.webhooks.add_queues(arrivals)

        async def commit(tx: TodoTransaction) -> bool:
            store = PollStore(tx, self.store.holder)
            if not await store.advance(start, changes, wait_s=wait_s, quota=quota, warning=warning):
                return False
            stored = await self.webhooks.record_in(tx, arrivals)
            event_ids = {activity.id: id for activity, (id, _) in zip(activities, stored, strict=True)}
            for each in watched:
                if each.store:
                    await each.store(tx, event_ids)
            return True

        is_stored = await self.webhooks.todos.transaction(commit)
        for arrival in arrivals if is_stored else ():
            self.webhooks.announce(source, arrival.id)
        return is_stored


def _interval_s(source: Source, quota: Quota | None) -> float:
    is_low = quota and quota.remaining < LOW_QUOTA * quota.limit
    return source.poll_interval_s * (SLOWDOWN if is_low else 1)


async def _check_repository(source: Source, forge: Forge) -> ForgeError | None:
    """Return what needs a person although polling works. An old name redirects only until somebody reuses it."""
    found = await forge.repository()
    if found.name.lower() != forge.location.repository.lower():
        return Moved(f"the repository was renamed to {found.name}", hint="Update the settings and the git remote.")
    if not found.can_push and source.trusted_authors is None:
        message = "the token's account has only read access, so the forge may not reveal who can write"
        return Denied(message, hint="Give the account write access, or set trusted_authors.")
    return None
