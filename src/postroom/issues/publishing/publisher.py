"""The effect that turns a done todo into a push and a pull request. Every step is safe to repeat."""

import asyncio
import re
import shlex
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import PurePath
from typing import Any

from postroom.errors import NotFound
from postroom.forges.accounts import has_bot_name
from postroom.forges.errors import Denied, Missing, Rejected
from postroom.forges.forge import Forge
from postroom.forges.markup import code_span, inert, inert_line, marker_of, prose, with_marker
from postroom.forges.model import PullRequest, Repository
from postroom.issues import decide, parts, routing, state
from postroom.issues.follow_ups import pull_news
from postroom.issues.ledger.model import AUTO_MERGE, CONFIDENTIAL, SECRET
from postroom.issues.ledger.store import Ledger
from postroom.issues.model import CATCH_UP, FEEDBACK, PART, Record
from postroom.issues.publishing import description, evidence, screenshots, wording
from postroom.issues.publishing.description import Ending
from postroom.issues.publishing.effects import DAEMON, PULL_MARKER, Message, NewComment, Publication, Submission
from postroom.issues.publishing.model import REPAIR, OwnPull
from postroom.issues.publishing.origin import Origin, facts_of, open_forge
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.replies import reply_target
from postroom.issues.store import IssueStore
from postroom.issues.theirs import reading
from postroom.queue.notifications.service import Notifications
from postroom.queue.outbox.model import Attempt, PermanentFailure
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import NewTodo
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.checkout import Checkout, Leaked, Pushed, remote_branch
from postroom.runners.evidence.model import PAGES
from postroom.runners.model import Run
from postroom.runners.service import Runners
from postroom.sources.connections import Connections
from postroom.sources.trust import has_name

MAX_LEAKS = 5
MERGES_UNREAD = "auto-merge is on, and would merge the push unread. Turn it off first"


@dataclass(frozen=True, kw_only=True)
class _Work:
    effect_id: str
    origin: Origin
    todo: Todo
    runs: Sequence[Run]
    """The todo's runs, newest first."""
    forge: Forge
    repository: Repository
    ending: Ending = field(default_factory=Ending)

    @property
    def run(self) -> Run:
        return self.runs[0]

    @property
    def fails_check(self) -> bool:
        """Such work is done only if the base fails too."""
        return self.run.fails_check

    @property
    def marker(self) -> str:
        return PULL_MARKER + self.effect_id


class Publisher:
    def __init__(
        self, *, outbox: Outbox, runners: Runners, connections: Connections, notifications: Notifications | None = None
    ) -> None:
        self._notifications = notifications
        self._todos = outbox.todos
        self._daemon = outbox.daemon
        self._pulls = OwnPulls(outbox.db)
        self._runners = runners
        self._connections = connections

    async def perform(self, attempt: Attempt) -> Any:
        publication = await self._attempt(attempt, Submission.model_validate(attempt.payload))
        return publication.model_dump(exclude_defaults=True)

    async def _attempt(self, attempt: Attempt, submission: Submission) -> Publication:
        origin = submission.origin
        try:
            source = self._connections.source(origin.source)
        except NotFound:
            raise PermanentFailure(
                f"the daemon that has the commits lacks the source {origin.source}. Add it to that daemon's settings."
            ) from None
        if not source.publish:
            return Publication(outcome="skipped", reason="publishing was turned off")
        try:
            todo = await self._todos.get(DAEMON, submission.todo_id)
        except NotFound:
            raise PermanentFailure("the todo is past its retention. Push its branch yourself.") from None
        runs = await self._runners.list_runs(todo.id)
        if not runs or runs[0].lease_id != submission.lease_id or not runs[0].commit:
            return Publication(outcome="skipped", reason="the todo was not finished by a runner")
        if todo.source != origin.source and (reason := await self._find_objection(origin, todo, runs[0])):
            return Publication(outcome="skipped", reason=reason)
        forge, repository = await open_forge(self._connections, origin)
        work = _Work(
            effect_id=attempt.effect_id, origin=origin, todo=todo, runs=runs, forge=forge, repository=repository
        )
        db = self._todos.db
        await IssueStore(db, origin.source).track(origin)
        record = await state.load(db, source, origin, await state.read_view(db, forge, origin, with_remarks=False))
        record = await reading.with_destination(forge, record, record.work_of(todo))
        work = replace(work, ending=await self._ending_of(record, todo))
        if attempt.is_repeat and work.run.branch:
            pull = await forge.find_pull_request(remote_branch(work.run), include_closed=True)
            if pull and marker_of(pull.body) == work.marker:
                return await self._announce(work, pull, pull.head_sha)
        if reason := decide.withdrawal(record, record.work_of(todo)):
            return Publication(outcome="withdrawn", reason=reason)
        return await (self._add_to_theirs if record.pushes_to else self._publish)(work, record)

    async def _add_to_theirs(self, work: _Work, record: Record) -> Publication:
        """Push to a person's pull request. It is not stored as ours, so nothing edits it or deletes its branch."""
        pull, runs = record.theirs, await self._all_runs(work, record)
        assert pull
        if not (work.run.branch and any(run.changed for run in runs)):
            return await self._unchanged(work, record)
        pushed = await self._push(work, record, pull)
        if pushed.state == "diverged":
            return await self._catch_up(work, pushed, branch=pull.head, is_update=False)
        if not pushed.is_sent:
            return await self._unchanged(work, record)
        await IssueStore(self._todos.db, work.origin.source).add_push(work.origin.subject, pushed.commit)
        await self._runners.replace_commit(work.run, pushed.commit)
        opening = " ".join([f"Pushed {pushed.commit} to this branch.", *pushed.notes])
        comment = NewComment(
            origin=work.origin, message=wording.report(opening, todo=work.todo, runs=runs, commit=pushed.commit)
        )
        left = wording.written(work.todo, "remaining")
        notices = (NewComment(origin=work.origin, message=wording.unfinished("a request gets one push", left)),) * bool(
            left
        )
        return Publication(
            outcome="pushed", url=pull.url, comment=comment, notices=notices, fails_check=work.fails_check
        )

    async def _find_objection(self, origin: Origin, todo: Todo, run: Run) -> str:
        """Another runner may have made the last attempt, or the settings may have changed since the start."""
        if self._runners.host_of(run) != origin.source:
            return f"the runner {run.runner} does not publish to {origin.source}"
        return (await routing.read_lineage(self._todos.db, todo)).objection(self._connections)

    async def _ending_of(self, record: Record, todo: Todo) -> Ending:
        origin, issue, remaining = record.origin, record.forge.issue, parts.remainder(record, todo)
        if issue and not issue.ref.pull:
            return Ending(issue=origin.item, remaining=remaining)
        if issue:
            why = f". Postroom has not pushed there, since {record.refusal}." * bool(record.refusal)
            return Ending(link=f"Follows up on {origin.item}{why}", remaining=remaining)
        entry = await Ledger(self._todos.db).get(origin.subject)
        is_linked = entry and entry.tracker and re.fullmatch(r"https?://\S+", entry.url)
        return Ending(link=prose(f"Requested in {entry.url}") if entry and is_linked else "", remaining=remaining)

    async def _publish(self, work: _Work, record: Record) -> Publication:
        pull = record.forge.pull if record.forge.pull_state == "open" else None
        if not work.run.branch or not (pull or await self._agent_changed(work, record)):
            return await self._unchanged(work, record)
        pushed = await self._push(work, record, pull)
        if pushed.state == "empty":
            return await self._unchanged(work, record)
        if pushed.state == "diverged":
            return await self._catch_up(work, pushed, branch=remote_branch(work.run), is_update=bool(pull))
        await IssueStore(self._todos.db, work.origin.source).add_push(work.origin.subject, pushed.commit)
        await self._runners.replace_commit(work.run, pushed.commit)
        if not pull:
            return await self._open(work, record, pushed)
        pull, notices = await self._revise(work, record, pull)
        await self._record(work, pull, pushed.head)
        publication = await self._update(work, record, pull, pushed)
        return publication.model_copy(update={"notices": tuple(notices)})

    async def _revise(self, work: _Work, record: Record, pull: PullRequest) -> tuple[PullRequest, list[NewComment]]:
        """Bring the description up to date. A title alone is that of the commit."""
        words = wording.written(work.todo, "description")
        has_new_ending = bool(record.pull and record.pull.remaining != work.ending.remaining)
        if not (words or has_new_ending):
            return pull, []
        present = await work.forge.pull_request(pull.number)
        title = _title(work, wording.written(work.todo, "title")) if words else ""
        new = description.revise(present, words=words, title=title, ending=work.ending, has_new_ending=has_new_ending)
        if (new.title, new.body) != (present.title, present.body):
            await work.forge.describe_pull_request(
                pull.number, new.body, title=new.title * (new.title != present.title)
            )
        notice = NewComment(origin=work.origin.at_pull(pull.number), message=wording.unrevised(new.unused))
        return pull.model_copy(update={"title": new.title}), [notice] * bool(new.unused)

    async def _update(self, work: _Work, record: Record, pull: PullRequest, pushed: Pushed) -> Publication:
        is_unchanged = pushed.head == pull.head_sha and not any(run.changed for run in work.runs)
        if is_unchanged and not _has_pages([work.run]):  # a reviewer may have asked just for screenshots
            return await self._unchanged(work, record)
        runs = await self._all_runs(work, record)
        body = (await work.forge.pull_request(pull.number)).body  # as late as possible, since people edit it too
        new = evidence.replace(body, evidence.block(runs, commit=pushed.commit, base=pull.base, notes=pushed.notes))
        if new is None:
            message = wording.report("Pushed an update.", todo=work.todo, runs=runs, commit=pushed.commit)
        else:
            message = wording.update(work.todo, work.run, commit=pushed.commit)
            await work.forge.describe_pull_request(pull.number, new)
            if _has_pages(runs):
                await screenshots.show(work.forge, pull.number, work.run, self._runners.find_screenshot)
        if is_unchanged:
            return await self._unchanged(work, record)
        reviews = [each for each in record.requests.values() if (each.kind, each.todo_id) == ("review", work.todo.id)]
        await self._ask(work, pull, [each.actor for each in reviews])
        comment = NewComment(origin=work.origin.at_pull(pull.number), message=message)
        return Publication(outcome="updated", url=pull.url, comment=comment, fails_check=work.fails_check)

    async def _all_runs(self, work: _Work, record: Record) -> list[Run]:
        """Return the runs for the present pull request. Each part has its own."""
        end = next((number + 1 for number, each in enumerate(record.work) if each.todo.kind == PART), None)
        others = [each.todo.id for each in record.work[:end] if each.todo.id != work.todo.id]
        return [*work.runs, *[run for id in others for run in await self._runners.list_runs(id)]]

    async def _agent_changed(self, work: _Work, record: Record) -> bool:
        """Return whether the branch has an agent's work, and not only merges or the files of `setup`.

        After a pull request has ended, a comment that leads to no change must not propose the old work again.
        """
        if any(run.changed for run in work.runs):
            return True
        if record.pull and work.todo.kind == FEEDBACK:
            return False
        return any(run.changed for run in await self._all_runs(work, record)) or bool(record.pull)

    async def _push(self, work: _Work, record: Record, pull: PullRequest | None) -> Pushed:
        checkout, issue, origin = Checkout(work.run.repository or ""), record.forge.issue, work.origin
        target = await work.forge.push_target(work.repository)
        if pull and pull.head_repository != target.id:
            raise PermanentFailure(
                f"the branch of {pull.url} is not in {target.name}. Set `fork` as it was before, and retry."
            )
        if pull:
            bases = [pull.base]
        else:
            bases = await asyncio.to_thread(checkout.bases, work.run, work.repository.default_branch)
            if theirs := record.forge.theirs:  # propose the change to that pull request's branch
                bases.insert(0, theirs.base if theirs.fork else theirs.head)
        entry, hold = await Ledger(self._todos.db).get(origin.subject), SECRET + work.todo.id
        released = entry.released.split() if entry else []
        if entry and entry.hold:
            await Ledger(self._todos.db).hold(origin.subject)  # it is decided anew
        if issue and issue.confidential and not pull and CONFIDENTIAL not in released:
            raise await self._hold(work, CONFIDENTIAL, "the issue is confidential, and a merge request is not")
        if CONFIDENTIAL not in released and (work.todo.source != origin.source or not origin.item):
            lineage = await routing.read_lineage(self._todos.db, work.todo)
            if reason := await routing.find_secrecy(self._connections, lineage, origin, target):
                raise await self._hold(work, CONFIDENTIAL, reason)
        title = wording.written(work.todo, "title") or ("" if pull else _default_title(work, record))
        message = wording.written(work.todo, "commit_message") or " ".join(title.split())
        unread = AUTO_MERGE + work.todo.id
        try:
            pushed = await asyncio.to_thread(
                checkout.push,
                work.run,
                work.forge,
                target.clone_url,
                base_url=work.repository.clone_url,
                bases=bases,
                issue="" if work.ending.remaining else origin.item,
                is_update=bool(pull),
                published=await state.published_commits(self._todos.db, origin.source, origin.subject),
                manner=await self._runners.manner_of(work.runs, message=message, searches=hold not in released),
                counterpart=record.pushes_to,
                may_send=not pull or unread in released or not await work.forge.merges_by_itself(pull.number),
            )
        except Leaked as leak:
            rest = f" and {len(leak.found) - MAX_LEAKS} more" if leak.found[MAX_LEAKS:] else ""
            found = ", ".join(code_span(each.replace("`", "")) for each in leak.found[:MAX_LEAKS])
            raise await self._hold(work, hold, f"the search for secrets found {found}{rest}") from None
        if pushed.state == "withheld":
            raise await self._hold(work, unread, MERGES_UNREAD)
        return pushed

    async def _hold(self, work: _Work, key: str, reason: str) -> PermanentFailure:
        await Ledger(self._todos.db).hold(work.origin.subject, key, reason)
        command = shlex.join(["postroom", "issues", "release", work.origin.name])
        return PermanentFailure(f"it is held, since {reason}. To publish it as it is: {command}")

    async def _open(self, work: _Work, record: Record, pushed: Pushed) -> Publication:
        runs, title = await self._all_runs(work, record), wording.written(work.todo, "title")
        title = _title(work, title or _default_title(work, record))
        words = wording.written(work.todo, "description") or wording.summary_of(work.todo) or work.run.summary
        block = evidence.block(runs, commit=pushed.commit, base=pushed.base, notes=pushed.notes)
        pull = await work.forge.create_pull_request(
            head=remote_branch(work.run),
            base=pushed.base,
            title=title,
            body=with_marker(f"{description.write(words, title=title, ending=work.ending)}\n\n{block}", work.marker),
            draft=work.fails_check,
        )
        return await self._announce(work, pull, pushed.head)

    async def _announce(self, work: _Work, pull: PullRequest, head: str) -> Publication:
        await self._record(work, pull, head)
        if _has_pages([work.run]):
            await screenshots.show(work.forge, pull.number, work.run, self._runners.find_screenshot)
        requests = await IssueStore(self._todos.db, work.origin.source).requests(work.origin.subject)
        await self._ask(work, pull, [each.actor for each in requests if each.kind == "label" and each.todo_id][-1:])
        return Publication(outcome="opened", url=pull.url, fails_check=work.fails_check)

    async def _ask(self, work: _Work, pull: PullRequest, accounts: Sequence[str]) -> None:
        """Ask people for their review. A forge refuses that for the author, and for outsiders."""
        source = self._connections.source(work.origin.source)
        for each in dict.fromkeys(filter(None, accounts)) if pull.open else ():
            if not (has_name([pull.author, *source.bots], each) or has_bot_name(each) or source.issues.is_agent(each)):
                with suppress(Rejected, Denied, Missing):
                    await work.forge.request_review(pull.number, each)

    async def _unchanged(self, work: _Work, record: Record) -> Publication:
        """An answer is posted as it is. A comment that needs no change gets one only if the agent has written it."""
        requests = [each for each in record.requests.values() if each.todo_id == work.todo.id]
        answer, limit = wording.reply(work.todo, work.run), wording.MAX_QUOTE // 2
        is_chat = work.todo.kind == FEEDBACK and all(each.kind == "comment" for each in requests)
        if answer and work.todo.kind != REPAIR:
            message = Message(text=prose(wording.clip(answer, limit)))
        else:
            summary = wording.clip(wording.summary_of(work.todo) or work.run.summary, limit)
            message = Message(text="The agent finished without changing any files.", quote=summary)
        target = await reply_target(self._pulls, work.origin, work.todo)
        left = "" if record.forge.pull_state == "open" else wording.written(work.todo, "remaining")
        notice = NewComment(origin=target, message=wording.unfinished("there is no change to merge", left))
        comment = NewComment(origin=target, message=message) if answer or not is_chat else None
        return Publication(outcome="unchanged", comment=comment, notices=(notice,) * bool(left))

    async def _catch_up(self, work: _Work, pushed: Pushed, *, branch: str, is_update: bool) -> Publication:
        """Have a new run take in and check the branch. Only once for a head: the runner may be unable to fetch."""
        todo = work.todo
        if todo.kind == CATCH_UP and facts_of(todo).get("ref", pushed.head) == pushed.head:
            raise PermanentFailure(
                f"{branch} has commits on the forge that the run lacks. Check that `git fetch` works in "
                f'{work.run.repository}, then run: postroom todo follow-up {todo.id} "Merge the new commits"'
            )
        text = "Commits were pushed to this branch during your last run. Check that they and your work fit together."
        about = {"ref": pushed.head, **({"branch": branch} if is_update else {})}
        new = NewTodo(
            id=f"{work.effect_id}-{CATCH_UP}",
            queue=todo.queue,
            kind=CATCH_UP,
            title="Merge the commits pushed during the last run",
            payload={"repository": work.origin.repository, "text": text, "follow_up_of": todo.id, **about},
            priority=todo.priority,
            assignee=todo.assignee,
            subject=work.origin.subject,
        )
        await self._todos.create(DAEMON, [new], source=todo.source)
        return Publication(outcome="diverged", reason=f"{new.id} merges the new commits of {branch}")

    async def _record(self, work: _Work, pull: PullRequest, head: str) -> None:
        own = OwnPull(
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
        )

        async def record(tx: TodoTransaction) -> None:
            if self._notifications and not await OwnPulls(tx).by_number(own.source, own.repository, own.number):
                await self._notifications.add(tx, [pull_news(own, f"Pull request for {work.origin.name}")])
            await OwnPulls(tx).record(own)
            await IssueStore(tx, own.source).see(own, [head])

        await self._todos.transaction(record)


def _has_pages(runs: Sequence[Run]) -> bool:
    return any(each.kind in PAGES for run in runs for each in run.evidence)


def _title(work: _Work, text: str) -> str:
    """A tracker's key in the title would have its integration end the request at the first merge."""
    return inert_line(inert(text) if work.ending.remaining else text)


def _default_title(work: _Work, record: Record) -> str:
    return (record.forge.issue and work.todo.kind != PART and _approved_title(record)) or work.todo.title


def _approved_title(record: Record) -> str:
    """Return the issue's title as a trusted todo has it. An untrusted author may have edited the current one."""
    titles = (each.facts.get("title") for each in record.work if each.todo.trusted)
    return str(next(filter(None, titles), record.pull.title if record.pull else ""))
