"""Notice what no rule does on people's pull requests: a mention, and the failed checks of `repair_authors`."""

import asyncio
import time
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass, field

from postroom.forges.errors import ForgeError
from postroom.forges.feedback import MAX_AUTOMATIC_REPAIRS, REMARKS
from postroom.forges.model import Action, Activity, CheckState, PullRequest
from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.access import is_repository
from postroom.sources.connections import Connections
from postroom.sources.lookups import PERMISSION_TIMEOUT_S
from postroom.sources.mentions import is_review_command
from postroom.sources.model import Facts
from postroom.sources.polling.model import Poll
from postroom.sources.polling.store import wake_poller
from postroom.sources.rules import fit_key
from postroom.sources.settings import Source
from postroom.unattended.issues import decide, state
from postroom.unattended.issues.decide import external_pulls as rules
from postroom.unattended.issues.decide import reviews
from postroom.unattended.issues.decisions import FollowUp, Stop, Wait
from postroom.unattended.issues.external_pulls import reading
from postroom.unattended.issues.forge_view import View
from postroom.unattended.issues.model import REPAIR, milliseconds
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore, PullKey, request_reconcile

LATE_WEBHOOK_MS = 3_600_000
"""A webhook does not say when its comment was written."""
STOPPED = (
    f"Postroom has stopped after {MAX_AUTOMATIC_REPAIRS} automatic repairs, "
    "and a check of this pull request still fails. It will not try again by itself."
)


@dataclass(frozen=True, kw_only=True)
class Watcher:
    """Finds the pull requests of other people that need work."""

    todos: Todos
    replies: Replies
    connections: Connections
    _settled: defaultdict[tuple[str, str], set[str]] = field(default_factory=lambda: defaultdict(set))
    """By source and repository, the heads whose checks are not read again until a webhook or the next sweep."""

    async def track_mentions(self, tx: TodoTransaction, poll: Poll) -> None:
        """Begin to reconcile the pull requests on which a poll has found a mention or a request for a review."""
        source = poll.source
        for remark in poll.activities:
            ref = remark.issue.ref
            is_request = ref.pull and _is_request(poll, remark)
            if is_request and not await OwnPulls(tx).by_number(source.name, poll.repository, ref.number):
                await _track(tx, source, poll.repository, state.item_of(source, ref), since=milliseconds(remark.at))

    async def take_webhook(self, source: Source, facts: Facts) -> bool:
        """Ask to reconcile a pull request that is not ours. Return whether the event should skip the rules."""
        if not is_repository(facts.repository):
            return False
        may_mention = facts.issue.did(Action.REVIEW) or (facts.issue.did(Action.COMMENT) and "@" in facts.text)
        may_ask_for_review = facts.issue.did(Action.REVIEW_REQUESTED) or is_review_command(facts.text)
        may_be_request = (source.takes_pulls and may_mention) or (source.reviews_pulls and may_ask_for_review)
        if may_be_request and facts.is_on_pull and facts.number[1:].isdecimal():

            async def track(tx: TodoTransaction) -> None:
                since = int(1000 * time.time()) - LATE_WEBHOOK_MS
                origin = await _track(tx, source, facts.repository, facts.number, since=since)
                await request_reconcile(tx, origin.subject)

            await self.todos.transaction(track)
        is_failure = facts.provenance.is_check and facts.outcome not in ("", "pending", "success")
        if not (source.repair_authors and is_failure):
            return False
        self._settled[source.name, facts.repository.lower()].discard(facts.ref)
        await self.todos.transaction(lambda tx: wake_poller(tx, source.name, facts.repository))
        with suppress(ForgeError, TimeoutError):  # the poll reports it
            async with asyncio.timeout(PERMISSION_TIMEOUT_S):
                forge = await self.connections.get(source.name, facts.repository)
                pulls = await forge.open_pulls()
                return any(pull.head_sha == facts.ref and rules.is_watched(source, pull) for pull in pulls)
        return False

    async def find_repairs(self, poll: Poll, *, is_sweep: bool) -> None:
        """Create a repair for each pull request of `repair_authors` whose checks have failed."""
        source = poll.source
        settled = self._settled[poll.source.name, poll.repository.lower()]
        if is_sweep:
            settled.clear()
        if not source.repair_authors:
            return
        for pull in await poll.forge.open_pulls():
            if rules.is_watched(source, pull) and pull.head_sha not in settled and await self._inspect(poll, pull):
                settled.add(pull.head_sha)

    async def _inspect(self, poll: Poll, pull: PullRequest) -> bool:
        """Repair a pull request if it needs that. Return whether nothing more is expected of this head."""
        source = poll.source
        forge = poll.forge
        db = self.todos.db
        item = state.item_of(poll.source, pull.ref)
        origin = await _origin(IssueStore(db, source.name), source, poll.repository, item)
        checked = await reading.as_ours(forge, Record(source=source, origin=origin), pull)
        if not decide.failures(checked):
            states = {check.state for check in checked.forge.checks.results}
            return bool(states) and states <= {CheckState.PASSED, CheckState.NEUTRAL}
        key = PullKey(poll.repository, pull.number)
        await IssueStore(db, source.name).track(origin)
        before = await state.load(db, source, origin, View())
        decision = rules.repair(before, pull.head_sha, await IssueStore(db, source.name).handled(key))
        if not isinstance(decision, FollowUp | Stop):
            return not isinstance(decision, Wait)
        if (await forge.at_tip(pull)).head_sha != pull.head_sha:  # a commit that was pushed over takes no round
            return False
        text = await reading.describe_defects(forge, checked) if isinstance(decision, FollowUp) else ""
        await self.todos.add_queues([source.queue])

        async def act(tx: TodoTransaction) -> None:
            store = IssueStore(tx, source.name)
            await store.lock(origin.subject)
            current = await state.load(tx, source, origin, View())
            if rules.repair(current, pull.head_sha, await store.handled(key)) != decision:
                return
            if isinstance(decision, Stop):
                await store.mark_handled(key, [rules.STOPPED])
                await self.replies.say(tx, origin, STOPPED)
                return
            await store.mark_handled(key, [rules.REPAIRED + pull.head_sha])
            facts = {"repository": origin.repository, "number": item, "text": text, "ref": pull.head_sha}
            title = f"Fix the failed checks of {origin.thread}"
            new = NewTodo(queue=source.queue, kind=REPAIR, title=title, payload=facts, subject=origin.subject)
            await self.todos.create_in(tx, [Draft(todo=new, created_by=f"source:{source.name}", source=source.name)])

        await self.todos.transaction(act)
        return False


def _is_request(poll: Poll, activity: Activity) -> bool:
    source = poll.source
    if source.takes_pulls and activity.action in REMARKS:
        return bool(rules.mentioned(source, activity.full_text, poll.account))
    return bool(reviews.requested_reviewer(source, activity, poll.account))


async def _origin(store: IssueStore, source: Source, repository: str, item: str) -> Origin:
    """Return the origin of a pull request. A known subject keeps its spelling of the repository."""
    known = [subject for _, subject, _ in await store.subjects_of(repository, [item]) if "@" not in subject]
    subject = known[0] if known else fit_key(f"{source.provider}:{repository}{item}")
    return Origin(source=source.name, subject=subject, repository=repository, item=item)


async def _track(tx: TodoTransaction, source: Source, repository: str, item: str, *, since: int) -> Origin:
    store = IssueStore(tx, source.name)
    origin = await _origin(store, source, repository, item)
    await store.track(origin, since=since)
    return origin
