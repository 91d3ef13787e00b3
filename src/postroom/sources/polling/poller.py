"""One poll of one repository: store its events and cursor in one transaction, then reconcile the issues."""

import logging
import time
from dataclasses import dataclass, field

from postroom.core.db.engine import LIMIT_S
from postroom.errors import Unavailable
from postroom.forges.errors import BadToken, Denied, ForgeError, Moved, Permanent, RateLimited, Temporary
from postroom.forges.feedback import is_own
from postroom.forges.forge import Forge
from postroom.forges.model import Changes, Quota
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.owner import IssueOwner
from postroom.sources.polling.events import read_events
from postroom.sources.polling.model import Poll, Position
from postroom.sources.polling.store import PollStore
from postroom.sources.registry import Sources
from postroom.sources.settings import Source

FIRST_BACKOFF_S = 15
MAX_BACKOFF_S = 300
LOW_QUOTA = 0.2
"""Below this share of the rate limit, polling slows down: the person's other tools use the same quota."""
SLOWDOWN = 5
MANY_REPOSITORIES = 10
PACE_S = 0.8
"""With more repositories on one forge, the interval grows to this much for each."""
EVENT_LIMIT_S = 0.2
"""What each event adds to the time limit of a poll's transaction. The first poll stores the whole backlog."""
RECHECK_S = 3600
"""How often the settings of a quiet repository are read. With its issues turned off, it stays quiet."""

logger = logging.getLogger(__name__)


@dataclass(kw_only=True)
class Poller:
    """Polls repositories of sources whose lease the caller holds."""

    store: PollStore
    todos: Todos
    sources: Sources
    issues: IssueOwner
    _recheck_at: dict[tuple[str, str], float] = field(default_factory=dict)

    async def poll(self, source: Source, repository: str, *, round_started: float) -> bool:
        """Poll once and record the outcome. Return whether the source's other repositories may follow.

        The interval counts from the start of the round, which keeps the repositories together under one lease.
        """
        start = await self.store.position(source.name, repository)
        tracker = None
        try:
            tracker = await self.sources.forges.tracker(source.name, repository)
            poll = Poll(source=source, repository=repository, tracker=tracker, activities=[])
            return await self._poll(poll, start, round_started)
        except Unavailable:
            raise
        except ForgeError as error:
            failure = error
            if type(error) is BadToken and source.token.startswith(("file:", "env:")):
                error.hint = f"{error.hint} It is read from {source.token.partition(':')[2]}.".strip()
        except Exception:
            logger.exception("polling %s of %s failed", repository, source.name)
            failure = ForgeError("an internal error occurred", hint="The daemon's log has the traceback.")
        if not start.failures:  # an outage may last for hours
            logger.warning("cannot poll %s of %s: %s", repository, source.name, failure)
        backoff_s = min(min(source.poll_interval_s, FIRST_BACKOFF_S) * 2 ** min(start.failures, 16), MAX_BACKOFF_S)
        wait_s = max(backoff_s, failure.retry_after_s if isinstance(failure, Temporary) else 0)

        async def record(tx: TodoTransaction) -> None:
            store = PollStore(tx, self.store.holder)
            await store.fail(start, failure, wait_s=wait_s, quota=tracker.usage.quota if tracker else None)
            if isinstance(failure, RateLimited):
                await store.pause(source.name, wait_s)

        await self.todos.transaction(record)
        return not isinstance(failure, RateLimited)

    async def _poll(self, poll: Poll, start: Position, round_started: float) -> bool:
        """Of a repository that only sends webhooks, no changes are read."""
        source, tracker = poll.source, poll.tracker
        changes, warning = Changes(activities=(), cursor=start.cursor), None
        if is_polled := source.polls(poll.repository):
            changes = await tracker.changes(start.cursor, label=source.trust.label)
            poll.activities = [each for each in changes.activities if not is_own(each.action, each.text)]
            await self.issues.note_other_installations(poll, changes.activities)
            poll.priorities = changes.priorities
            if poll.activities and (source.takes_pulls or source.reviews_pulls):
                poll.account = await tracker.account()
            key, now = (source.name, poll.repository), time.monotonic()
            if poll.activities or start.has_error or not start.cursor or now >= self._recheck_at.get(key, now):
                warning = await (
                    _check_repository(source, poll.forge) if source.is_forge else tracker.require_visible()
                )
                self._recheck_at[key] = now + RECHECK_S
        else:
            await self.issues.reconcile(poll)
        arrivals = await read_events(poll, handled=await self.issues.find_feedback(poll))
        quota = tracker.usage.quota
        interval_s = self._interval_s(source, quota)
        wait_s = 0 if changes.more else max(interval_s - (time.monotonic() - round_started), interval_s / 2)
        await self.todos.add_queues([queue for each in arrivals for queue in each.queues])

        async def advance(store: PollStore) -> bool:
            return await store.advance(start, changes, wait_s=wait_s, quota=quota, warning=warning)

        async def commit(tx: TodoTransaction) -> bool:
            if not await advance(PollStore(tx, self.store.holder)):
                return False
            await self.issues.record(tx, arrivals)
            await self.issues.wake(tx, poll)
            return True

        limit_s = LIMIT_S + EVENT_LIMIT_S * len(arrivals)
        is_stored = await (self.todos.transaction(commit, limit_s) if arrivals else advance(self.store))
        if is_stored and is_polled and not changes.more:  # the backlog's events would be taken for missed ones
            await self.issues.reconcile(poll)
        return is_stored

    def _interval_s(self, source: Source, quota: Quota | None) -> float:
        neighbours = [each for each in self.sources.all.values() if each.poll and each.base_url == source.base_url]
        count = sum(len(each.polled) for each in neighbours)
        is_low = quota and quota.remaining < LOW_QUOTA * quota.limit
        return max(source.poll_interval_s, count * PACE_S * (count > MANY_REPOSITORIES)) * (SLOWDOWN if is_low else 1)


async def _check_repository(source: Source, forge: Forge) -> ForgeError | None:
    """Return what needs a person although polling works. An old name redirects only until somebody reuses it."""
    found = await forge.repository()
    hint = "Update the settings and the git remote."
    if found.name.lower() != forge.location.repository.lower():
        return Moved(f"the repository was renamed to {found.name}", hint=hint)
    if source.require_label and not found.has_issues:
        return forge.issues_are_off(found)
    try:
        target = await forge.push_target(found)
    except Permanent as error:
        return error
    if source.fork and target.name.lower() != source.fork.lower():
        return Moved(f"the fork was renamed to {target.name}", hint=hint)
    if not found.can_push and source.trusted_authors is None:
        message = "the token's account has only read access, so the forge may not reveal who can write"
        return Denied(message, hint="Give the account write access, or set trusted_authors.")
    return None
