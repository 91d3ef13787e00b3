"""Read a subject whose issue is in a tracker such as Linear, and whose pull request is on a forge.

Both sources follow such a subject. Each handles the remarks made there, and asks the other only for its state.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import replace

from postroom.core.db import Database
from postroom.errors import NotFound
from postroom.forges.errors import BadToken, RateLimited, Temporary
from postroom.forges.model import Action
from postroom.forges.tracker import Tracker
from postroom.sources.connections import Connections
from postroom.sources.polling.model import Poll
from postroom.unattended.issues import state
from postroom.unattended.issues.forge_view import Tracked, View
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.origin import Origin, parse_origin
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.store import IssueStore


async def read_view(db: Database, connections: Connections, tracker: Tracker, origin: Origin) -> View:
    """Return the tracker's view: the issue, and the state of our pull request."""
    view = await state.with_issue(View(account=await tracker.account()), tracker, origin)
    pulls = await OwnPulls(db).of_subject(origin.subject)
    if not pulls:
        return view
    async with _other_source_errors(pulls[-1].source):
        host = await connections.get(pulls[-1].source, pulls[-1].repository)
        stored = await state.current_pull(host, pulls)
        pull = await state.read_pull(host, stored) if stored else None
        return replace(view, stored_pull=stored, pull=pull)


async def with_tracker(view: View, db: Database, connections: Connections, host: Origin) -> View:
    """Add the issue to a code host's view, if a tracker has it."""
    origin = await _find_issue(db, connections, host)
    if not origin:
        return view
    await IssueStore(db, origin.source).track(origin)
    async with _other_source_errors(origin.source):
        tracker = await connections.tracker(origin.source, origin.repository)
        issue_view = View(stored_pull=view.stored_pull, pull=view.pull, account=await tracker.account())
        issue_view = await state.with_issue(issue_view, tracker, origin)
        source = connections.source(origin.source)
        if view.pull_state == "merged" and view.stored_pull and view.stored_pull.remaining:
            poll = Poll(source=source, repository=origin.repository, tracker=tracker, activities=[])
            view = replace(view, reopening=await _trusted_reopening(poll, issue_view))
    return replace(view, tracked=Tracked(source=source, origin=origin, view=issue_view))


async def _trusted_reopening(poll: Poll, view: View) -> str:
    latest = next((activity for activity in reversed(view.history) if activity.action == Action.REOPENED), None)
    return latest.id if latest and await poll.trusts(latest.actor) else ""


async def _find_issue(db: Database, connections: Connections, host: Origin) -> Origin | None:
    if host.item:
        return None
    entry = await Ledger(db).get(host.subject)
    if entry and entry.tracker:
        with suppress(NotFound):  # the pull request outlives the source
            source = connections.source(entry.tracker)
            return parse_origin(source, host.subject) if source.is_tracker and not source.is_forge else None
    return None


@asynccontextmanager
async def _other_source_errors(source: str) -> AsyncIterator[None]:
    """Turn the errors of another source into temporary ones.

    The other source's quota or token is this subject's problem, and no reason to pause the poll.
    """
    try:
        yield
    except (RateLimited, BadToken) as error:
        wait_s = error.retry_after_s if isinstance(error, RateLimited) else 0
        raise Temporary(f"{source}: {error}", hint=error.hint, retry_after_s=wait_s) from None
    except NotFound:
        raise Temporary(f"the source {source} has the pull request, and is not in the settings") from None
