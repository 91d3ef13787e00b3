"""Open our pull request for a pushed branch, and keep its description and evidence true."""

import asyncio
import json
import re
from collections.abc import Sequence
from contextlib import suppress
from pathlib import PurePath
from typing import NamedTuple

from postroom.checking.findings import PAGES
from postroom.core.markup import inert, inert_line, with_marker
from postroom.forges import description
from postroom.forges.accounts import has_bot_name, has_name
from postroom.forges.errors import Denied, Missing, Rejected
from postroom.forges.model import PullRequest
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.connections import Connections
from postroom.unattended.issues import results
from postroom.unattended.issues.continuation.follow_ups import pull_notification
from postroom.unattended.issues.effects import Link, NewComment, Publication, refresh_effect
from postroom.unattended.issues.publishing import evidence, wording
from postroom.unattended.issues.publishing.evidence_store import EvidenceStore
from postroom.unattended.issues.publishing.work import DoneWork, default_title
from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.checkout import Checkout
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.workspaces.push import Pushed, remote_branch

MAX_PATHS = 1000
"""A pull request with more files counts as overlapping with all others."""


class Update(NamedTuple):
    """The result of a push to our open pull request."""

    publication: Publication | None
    """None if the branch is as it was."""
    notices: tuple[NewComment, ...]


class PullRequestWriter:
    """Opens and updates our pull requests, and stores them."""

    def __init__(self, *, outbox: Outbox, connections: Connections, notifications: Notifications) -> None:
        self._notifications = notifications
        self._todos = outbox.todos
        self._daemon = outbox.daemon
        self._outbox = outbox
        self._connections = connections

    async def open(self, work: DoneWork, record: Record, pushed: Pushed) -> Publication:
        title = results.text_field(work.todo, "title")
        title = _title(work, title or default_title(work, record))
        words = results.text_field(work.todo, "description") or results.summary_of(work.todo) or work.run.summary
        words = evidence.without_replies(words, work.run.evidence)
        block = await self._store_evidence(work, pushed, base=pushed.base)
        pull = await work.forge.create_pull_request(
            head=remote_branch(work.run),
            base=pushed.base,
            title=title,
            body=with_marker(f"{description.write(words, title=title, ending=work.ending)}\n\n{block}", work.marker),
            draft=work.fails_check,
        )
        return await self.announce(work, pull, pushed.head)

    async def announce(self, work: DoneWork, pull: PullRequest, head: str) -> Publication:
        """Store a new pull request, and ask whoever set the label for a review."""
        await self._record(work, pull, head)
        await self._attach_evidence(work, pull, needs_refresh=False)
        requests = await IssueStore(self._todos.db, work.origin.source).requests(work.origin.subject)
        labels = [request for request in requests if request.kind == "label" and request.todo_id]
        labellers = [label.actor for label in labels if label.source == work.origin.source]
        await self._request_reviews(work, pull, labellers[-1:])
        return Publication(outcome="opened", url=pull.url, link=_link(work, pull), fails_check=work.fails_check)

    async def update(self, work: DoneWork, record: Record, pull: PullRequest, pushed: Pushed) -> Update:
        pull, notices = await self._revise(work, record, pull)
        await self._record(work, pull, pushed.head)
        publication = await self._report(work, record, pull, pushed)
        asking_sources = {request.source for request in record.requests_of(work.todo.id)}
        if publication and publication.comment and work.tracked and work.tracked.source in asking_sources:
            # The people in the tracker may not see the forge.
            notices.append(NewComment(origin=work.tracked, message=publication.comment.message))
        return Update(publication, tuple(notices))

    async def _revise(self, work: DoneWork, record: Record, pull: PullRequest) -> tuple[PullRequest, list[NewComment]]:
        """Bring the description up to date. A title alone is that of the commit."""
        words = evidence.without_replies(results.text_field(work.todo, "description"), work.run.evidence)
        has_new_ending = bool(record.pull and record.pull.remaining != work.ending.remaining)
        if not (words or has_new_ending):
            return pull, []
        present = await work.forge.pull_request(pull.number)
        title = _title(work, results.text_field(work.todo, "title")) if words else ""
        new = description.revise(present, words=words, title=title, ending=work.ending, has_new_ending=has_new_ending)
        if (new.title, new.body) != (present.title, present.body):
            changed_title = new.title if new.title != present.title else ""
            await work.forge.describe_pull_request(pull.number, new.body, title=changed_title)
        notices = []
        if new.unused:
            notices.append(NewComment(origin=record.destination.reply_to, message=wording.unrevised(new.unused)))
        return pull.model_copy(update={"title": new.title}), notices

    async def _report(self, work: DoneWork, record: Record, pull: PullRequest, pushed: Pushed) -> Publication | None:
        """Bring the evidence up to date, and ask the reviewers again. Return None if the branch is as it was."""
        is_unchanged = pushed.head == pull.head_sha and not any(run.changed for run in work.runs)
        if is_unchanged and not _has_pages([work.run]):  # a reviewer may have asked just for screenshots
            return None
        runs = work.all_runs
        block = await self._store_evidence(work, pushed, base=pull.base)
        body = (await work.forge.pull_request(pull.number)).body  # as late as possible, since people edit it too
        new = description.replace_evidence(body, block)
        if new is None:
            message = wording.report(
                "Pushed an update.", todo=work.todo, runs=runs, commit=pushed.commit, pages_url=work.pages_url
            )
        else:
            message = wording.update(work.todo, work.run, commit=pushed.commit)
            await work.forge.describe_pull_request(pull.number, new)
        await self._attach_evidence(work, pull, needs_refresh=pull.draft or _has_pages(runs))
        if is_unchanged:
            return None
        reviewers = [request.actor for request in record.requests_of(work.todo.id) if request.kind == "review"]
        await self._request_reviews(work, pull, reviewers)
        comment = NewComment(origin=record.destination.reply_to, message=message)
        return Publication(
            outcome="updated", url=pull.url, link=_link(work, pull), comment=comment, fails_check=work.fails_check
        )

    async def _store_evidence(self, work: DoneWork, pushed: Pushed, *, base: str) -> str:
        """Store the evidence before the forge gets it, so that no older one can replace it. Return its Markdown."""
        block = evidence.collect(
            work.all_runs, commit=pushed.commit, base=base, notes=pushed.notes, pages_url=work.pages_url
        )
        await EvidenceStore(self._todos.db).put(work.origin.subject, block, run=work.run, daemon=self._daemon)
        return block.to_markdown()

    async def _attach_evidence(self, work: DoneWork, pull: PullRequest, *, needs_refresh: bool) -> None:
        """Note that a stored pull request has the evidence, and ask for what is to follow, such as its pictures."""
        origin = work.origin

        async def attach(tx: TodoTransaction) -> None:
            store = EvidenceStore(tx)
            own = await OwnPulls(tx).by_number(origin.source, origin.repository, pull.number)
            stored = await store.get(origin.subject)
            if not (own and stored) or stored.number:  # an earlier attempt or release has got this far
                return
            await OwnPulls(tx).set_verdict(own, stored.block.verdict)
            await store.attach(own)
            if stored.block.pending_pages:
                await store.schedule(origin.subject, 0)
            if needs_refresh or stored.block.pictures:
                await self._outbox.add(tx, refresh_effect(origin, daemon=self._daemon))

        await self._todos.transaction(attach)

    async def _request_reviews(self, work: DoneWork, pull: PullRequest, accounts: Sequence[str]) -> None:
        """Ask people for their review. A forge refuses that for the author, and for outsiders."""
        source = self._connections.source(work.origin.source)
        if not pull.open:
            return
        for account in dict.fromkeys(filter(None, accounts)):
            if (
                has_name([pull.author, *source.bots], account)
                or has_bot_name(account)
                or source.issues.is_agent(account)
            ):
                continue
            with suppress(Rejected, Denied, Missing):
                await work.forge.request_review(pull.number, account)

    async def _record(self, work: DoneWork, pull: PullRequest, head: str) -> None:
        paths = await asyncio.to_thread(Checkout(work.run.repository or "").changed_files, work.run)
        row = OwnPull(
            source=work.origin.source,
            repository=work.origin.repository,
            number=pull.number,
            subject=work.origin.subject,
            todo_id=work.todo.id,
            queue=work.todo.queue,
            title=pull.title,
            url=pull.url,
            branch=pull.head,
            base=pull.base,
            head=head,
            daemon=self._daemon,
            folder=work.run.repository or "",
            remaining=work.ending.remaining,
            program=PurePath(work.run.program or "").name,
            paths=json.dumps(paths if len(paths) <= MAX_PATHS else []),
        )

        async def record(tx: TodoTransaction) -> None:
            if not await OwnPulls(tx).by_number(row.source, row.repository, row.number):
                await self._notifications.add(tx, [pull_notification(row, f"Pull request for {work.origin.name}")])
            await OwnPulls(tx).record(row)
            await IssueStore(tx, row.source).mark_handled(row, [head])

        await self._todos.transaction(record)


def _has_pages(runs: Sequence[Run]) -> bool:
    return any(finding.kind in PAGES for run in runs for finding in run.evidence)


def _link(work: DoneWork, pull: PullRequest) -> Link | None:
    """Return the link to show in the tracker. A part gets none, since its merge would then end the request."""
    if not work.tracked or work.ending.remaining:
        return None
    return Link(origin=work.tracked, url=pull.url, title=pull.title)


def _title(work: DoneWork, text: str) -> str:
    """Return the pull request's title, with the issue's key in its tracker.

    A tracker's key in the title has its integration end the request at the merge, which is too early for a part.
    """
    if work.ending.remaining:
        return inert_line(inert(text))
    title = inert_line(text)
    key = work.ending.key
    if key and title and not re.search(rf"\b{key}\b", title):
        return f"{title} ({key})"
    return title
