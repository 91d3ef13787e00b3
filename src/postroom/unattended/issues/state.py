"""Load the record of a subject: first what the forge says, then what is stored. Nothing is written here."""

import asyncio
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from postroom.core.db import Database, Transaction
from postroom.core.markup import marker_of
from postroom.forges.accounts import has_name
from postroom.forges.code_host import CodeHost
from postroom.forges.errors import Missing, Moved
from postroom.forges.feedback import UNTRUSTED, failed_on_branch, is_own, read_reports, remarks_in, without_hidden
from postroom.forges.forge import Forge
from postroom.forges.hidden import remove_comments
from postroom.forges.model import Action, Activity, Issue, PullRequest, Quoted, Ref
from postroom.forges.tracker import Tracker
from postroom.sources.polling.model import Poll
from postroom.sources.settings import Source
from postroom.unattended.issues import decide
from postroom.unattended.issues.effects import PULL_MARKER
from postroom.unattended.issues.forge_view import Checks, Remark, View
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore

_COMMIT = re.compile(r"[0-9a-f]{40,64}")


async def read_view(db: Database, forge: Forge, origin: Origin, *, with_remarks: bool = True) -> View:
    """Ask the forge, except about checks. Remarks are read before the states that they are judged by."""
    pulls = await OwnPulls(db).of_subject(origin.subject)
    view = View(stored_pull=await current_pull(forge, pulls), account=await forge.account() if with_remarks else "")
    if stored := view.stored_pull:
        if with_remarks:
            with suppress(Missing):
                view = replace(view, pull_history=await forge.activities(Ref(number=stored.number, pull=True)))
        view = replace(view, pull=await read_pull(forge, stored))
    full_view = await with_issue(view, forge, origin) if origin.item else view
    issue = full_view.issue
    if not (issue and issue.ref.pull):
        return full_view
    try:
        external_pull = await forge.pull_request(issue.ref.number)
        if external_pull.fork:  # read after the head, its time shows whether that is newer than a request
            issue = await forge.issue(issue.ref)
        else:
            external_pull = await forge.at_tip(external_pull)
    except (Missing, Moved):
        await forge.require_visible()
        return view
    is_ours = await is_our_pull(db, forge, origin.source, origin.repository, issue)
    return replace(full_view, issue=issue, external_pull=external_pull, is_about_our_pull=is_ours)


async def with_issue(view: View, tracker: Tracker, origin: Origin) -> View:
    """Add the issue and its history, unless it is deleted or transferred."""
    try:
        issue, history = await tracker.thread(origin.ref)
    except (Missing, Moved):
        await tracker.require_visible()
        return view
    return replace(view, issue=issue, history=history)


async def is_our_pull(db: Database, forge: Forge, source: str, repository: str, pull: Issue) -> bool:
    """Return whether Postroom has opened a pull request.

    A pull request that we are just opening is not stored yet, but its marker names the effect.
    """
    if await OwnPulls(db).by_number(source, repository, pull.ref.number):
        return True
    marker = marker_of(pull.body) or ""
    is_opening = marker.startswith(PULL_MARKER) and pull.author == await forge.account()
    return is_opening and bool(await db.run("issues.is_effect", id=marker.removeprefix(PULL_MARKER)))


async def read_pull(host: CodeHost, stored: OwnPull) -> PullRequest | None:
    """Return our pull request as it is now, or None if it is deleted."""
    try:
        pull = await host.pull_request(stored.number)
    except Missing:
        await host.repository()
        return None
    return pull if pull.head_sha == stored.head else await host.at_tip(pull)


async def with_checks(view: View, host: CodeHost, source: Source) -> View:
    """Add the results of an open pull request's head and, if any has failed, those of its base."""
    if not (view.pull and view.pull.open):
        return view
    results = await host.check_results(view.head, pull=view.pull.number)
    failed = {check.name for check in decide.failed_checks(source, results.checks)}
    failed_on_base = await failed_on_branch(host, view.pull.base) if failed else set()
    checks = Checks(results=results.checks, refused=results.refused, red_on_base=sorted(failed & failed_on_base))
    return replace(view, checks=checks)


async def read_failure_reports(host: CodeHost, record: Record) -> dict[str, str]:
    """Return the logs of the first checks that need a repair, by check id."""
    return await read_reports(host, decide.failures(record))


async def load(db: Database | Transaction, source: Source, origin: Origin, view: View) -> Record:
    """Combine a view with what is stored now. The subject is tracked."""
    store = IssueStore(db, source.name)
    subject = origin.subject
    since, _, now = await store.get(subject)
    pull = (
        await OwnPulls(db).by_number(view.stored_pull.source, view.stored_pull.repository, view.stored_pull.number)
        if view.stored_pull
        else None
    )
    tracked = view.tracked
    return Record(
        source=source,
        origin=origin,
        forge=view,
        work=[work for work in await store.work(subject) if work.todo.thread == subject],
        is_publishing=await store.is_publishing(subject),
        pull=pull,
        handled=await IssueStore(db, pull.source).handled(pull) if pull else (),
        requests={request.key: request for request in await store.requests(subject)},
        since=since,
        now=now,
        tracked=await load(db, tracked.source, tracked.origin, tracked.view) if tracked else None,
    )


async def published_commits(db: Database, source: str, subject: str) -> list[str]:
    """Return the commits that have been the head of a subject's branch on the forge."""
    store = IssueStore(db, source)
    commits = await store.pushes(subject)
    for pull in await OwnPulls(db).of_subject(subject):
        commits |= {pull.head, *await store.handled(pull)}
    return sorted(filter(_COMMIT.fullmatch, commits))


def item_of(source: Source, ref: Ref) -> str:
    """Return an issue's or pull request's number as subjects and webhooks spell it."""
    if source.provider == "gitlab":
        return str(ref)
    mark = "#" if source.is_forge or ref.pull else "-"
    return f"{mark}{ref.number}"


def comment_key(repository: str, item: str, id: str) -> str:
    """Name a comment in the same way whether a poll or a webhook has brought it."""
    return f"{repository.lower()}{item}:comment:{id}"


def request_key(record: Record, activity: Activity) -> str:
    repository = record.origin.repository
    if activity.action == Action.COMMENT:
        return comment_key(repository, item_of(record.source, activity.issue.ref), activity.key)
    return repository.lower() + activity.id


def is_on_pull(record: Record, activity: Activity) -> bool:
    """Return whether an activity is on our pull request. The subject itself may be somebody else's."""
    return bool(record.pull and activity.issue.ref == Ref(number=record.pull.number, pull=True))


def all_remarks(view: View) -> list[Activity]:
    """Return the remarks on the issue and on our pull request, oldest first."""
    return sorted(remarks_in([*view.history, *view.pull_history]), key=lambda remark: remark.at)


async def open_remarks(db: Database | Transaction, record: Record) -> list[Activity]:
    """Return the remarks that have no disposition or have not reached an agent, oldest first.

    The record's own requests cannot tell: a reconciliation may have added some since it was loaded.
    """
    requests = decide.possible_requests(record)
    remarks = {request_key(record, remark): remark for remark in requests if not is_own(remark.action, remark.text)}
    settled = await IssueStore(db, record.source.name).settled(record.origin.subject, remarks)
    unsettled = [remark for key, remark in remarks.items() if key not in settled]
    return sorted(unsettled, key=lambda remark: remark.at)


async def superseded_remarks(db: Database, forge: Forge, record: Record) -> list[tuple[Activity, OwnPull]]:
    """Return the remarks without a disposition on the subject's other pull requests, which have ended."""
    store = IssueStore(db, record.source.name)
    current = record.forge.stored_pull
    superseded = []
    for pull in await OwnPulls(db).of_subject(record.origin.subject):
        if not current or pull.number == current.number or pull.state == "open":
            continue
        with suppress(Missing):
            remarks = remarks_in(await forge.activities(Ref(number=pull.number, pull=True)))
            handled = await store.handled(pull)
            by_key = {request_key(record, remark): remark for remark in remarks if remark.id not in handled}
            new = by_key.keys() - await store.known(by_key)
            if new and not (await forge.pull_request(pull.number)).open:
                superseded += [(by_key[key], pull) for key in sorted(new)]
    return superseded


async def read_remark(poll: Poll, record: Record, activity: Activity) -> Remark:
    """Add what is known of a remark's author. A stranger's text is left out, so that nothing can pass it on."""
    is_trusted = await poll.trusts(activity.actor)
    without_text = activity.model_copy(update={"text": "", "line_comments": (), "passage": None})
    return Remark(
        key=request_key(record, activity),
        activity=await visible(poll, activity) if is_trusted else without_text,
        on_pull=is_on_pull(record, activity),
        is_trusted=is_trusted,
        is_bot=is_trusted and (has_name(poll.source.bots, activity.actor) or await poll.tracker.is_bot(activity.actor)),
        is_linkback=activity.is_linkback,
        has_attachment=is_trusted and poll.tracker.links_attachment(activity.full_text),
    )


async def visible(poll: Poll, activity: Activity) -> Activity:
    """Return a remark as an agent may read it."""
    remark = await without_hidden(activity, poll.trusts)
    return remark.model_copy(update={"passage": await _visible_passage(poll, activity)})


async def _visible_passage(poll: Poll, activity: Activity) -> Quoted | None:
    """Return what an inline comment is about. A stranger's passage is marked, and left out if it may have changed."""
    passage = activity.passage
    if not passage:
        return None
    body = await asyncio.to_thread(remove_comments, passage.body)
    if await poll.trusts_text(activity.issue):
        return Quoted(author=passage.author, body=body)
    is_edited = await poll.tracker.edited_since(activity.issue.ref, activity.at)
    return Quoted(author=f"{passage.author}, {UNTRUSTED}", body="" if is_edited else body)


async def current_pull(host: CodeHost, pulls: Sequence[OwnPull]) -> OwnPull | None:
    """Return the subject's open pull request, which may be an older one that was reopened, or else its latest."""
    if open_pulls := [stored for stored in pulls if stored.state == "open"]:
        return open_pulls[-1]
    for stored in pulls[:-1]:
        if stored.state == "closed":
            pull = await read_pull(host, stored)
            if pull and pull.open:
                return stored
    return pulls[-1] if pulls else None
