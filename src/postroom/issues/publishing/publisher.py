"""The effect that turns a done todo into a push and a pull request. Every step is safe to repeat."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from postroom.errors import NotFound
from postroom.forges.forge import Forge
from postroom.forges.markup import inert_line, marker_of, with_marker
from postroom.forges.model import PullRequest, Repository
from postroom.issues.publishing import wording
from postroom.issues.publishing.effects import DAEMON, Message, NewComment, Publication, Submission
from postroom.issues.publishing.model import OwnPull
from postroom.issues.publishing.origin import Origin, facts_of, open_forge
from postroom.issues.publishing.pulls import OwnPulls
from postroom.issues.publishing.push import Push, Pushed, remote_branch
from postroom.issues.publishing.replies import reply_target
from postroom.issues.publishing.wanted import Wanted, Withdrawn, confirm
from postroom.queue.outbox.model import Attempt, PermanentFailure
from postroom.queue.outbox.service import Outbox
from postroom.queue.todos.model import NewTodo, Todo, TodoFilter
from postroom.runners.model import Run
from postroom.runners.service import Runners
from postroom.sources.connections import Connections

CATCH_UP = "catch-up"
"""The kind of the todo that merges commits which a person pushed during a run."""


@dataclass(frozen=True, kw_only=True)
class _Work:
    effect_id: str
    origin: Origin
    todo: Todo
    runs: Sequence[Run]
    """The todo's runs, newest first."""
    forge: Forge
    repository: Repository

    @property
    def run(self) -> Run:
        return self.runs[0]

    @property
    def marker(self) -> str:
        return f"pull:{self.effect_id}"


class Publisher:
    def __init__(self, *, outbox: Outbox, runners: Runners, connections: Connections) -> None:
        self._todos = outbox.todos
        self._daemon = outbox.daemon
        self._pulls = OwnPulls(outbox.db)
        self._runners = runners
        self._connections = connections

    async def perform(self, attempt: Attempt) -> Any:
        try:
            publication = await self._attempt(attempt, Submission.model_validate(attempt.payload))
        except Withdrawn as reason:
            publication = Publication(outcome="withdrawn", reason=str(reason))
        return publication.model_dump(exclude_defaults=True)

    async def _attempt(self, attempt: Attempt, submission: Submission) -> Publication:
        origin = submission.origin
        source = self._connections.source(origin.source)
        if not source.publish:
            return Publication(outcome="skipped", reason="publishing was turned off")
        try:
            todo = await self._todos.get(DAEMON, submission.todo_id)
        except NotFound:
            raise PermanentFailure("the todo is past its retention. Push its branch yourself.") from None
        runs = await self._runners.list_runs(todo.id)
        if not runs or runs[0].lease_id != submission.lease_id or not runs[0].commit:
            return Publication(outcome="skipped", reason="the todo was not finished by a runner")
        forge, repository = await open_forge(self._connections, origin)
        work = _Work(
            effect_id=attempt.effect_id, origin=origin, todo=todo, runs=runs, forge=forge, repository=repository
        )
        if attempt.is_repeat and work.run.branch:
            pull = await forge.find_pull_request(remote_branch(work.run), include_closed=True)
            if pull and marker_of(pull.body) == work.marker:
                await self._record(work, pull, pull.head_sha)
                return Publication(outcome="opened", url=pull.url)
        pulls = await self._pulls.of_subject(origin.subject)
        return await self._publish(work, await confirm(forge, origin, todo, label=source.trigger_label, pulls=pulls))

    async def _publish(self, work: _Work, wanted: Wanted) -> Publication:
        if not work.run.branch or not (wanted.pull or await self._agent_changed(work)):
            return await self._unchanged(work)
        pushed = await self._push(work, wanted)
        if pushed.state == "empty":
            return await self._unchanged(work)
        if pushed.state == "diverged":
            return await self._catch_up(work)
        if not (pull := wanted.pull):
            return await self._open(work, wanted, pushed)
        await self._record(work, pull, pushed.head)
        if pushed.head == pull.head_sha and not any(run.changed for run in work.runs):
            return await self._unchanged(work)
        report = wording.report("Pushed an update.", todo=work.todo, runs=work.runs, commit=pushed.commit)
        comment = NewComment(origin=work.origin.at_pull(pull.number), message=report)
        return Publication(outcome="updated", url=pull.url, comment=comment)

    async def _agent_changed(self, work: _Work) -> bool:
        """Return whether the branch has an agent's work, and not only merges or the files of `setup`."""
        if any(run.changed for run in work.runs):
            return True
        earlier = await self._todos.find(DAEMON, TodoFilter(subject=work.origin.subject))
        runs = [run for todo in earlier.todos for run in await self._runners.list_runs(todo.id)]
        return any(run.changed for run in runs)

    async def _push(self, work: _Work, wanted: Wanted) -> Pushed:
        push = Push(work.run, work.forge, work.repository.clone_url)
        if wanted.pull:
            bases = [wanted.pull.base]
        else:
            bases = await asyncio.to_thread(push.bases, work.repository.default_branch)
            if wanted.issue and wanted.issue.ref.pull:  # propose the change to that pull request's branch
                theirs = await work.forge.pull_request(wanted.issue.ref.number)
                bases.insert(0, theirs.base if theirs.fork else theirs.head)
        return await asyncio.to_thread(push.send, bases=bases, issue=work.origin.item, is_update=bool(wanted.pull))

    async def _open(self, work: _Work, wanted: Wanted, pushed: Pushed) -> Publication:
        issue = wanted.issue
        opening = f"{'Follows up on' if issue.ref.pull else 'Closes'} {work.origin.item}" if issue else ""
        report = wording.report(opening, todo=work.todo, runs=work.runs, commit=pushed.commit)
        title = await self._approved_title(work) if issue else work.todo.title
        pull = await work.forge.create_pull_request(
            head=remote_branch(work.run),
            base=pushed.base,
            title=inert_line(title),
            body=with_marker(wording.markdown(report), work.marker),
        )
        await self._record(work, pull, pushed.head)
        return Publication(outcome="opened", url=pull.url)

    async def _approved_title(self, work: _Work) -> str:
        """Return the issue's title as a trusted todo has it. An untrusted author may have edited the current one."""
        page = await self._todos.find(DAEMON, TodoFilter(subject=work.origin.subject))
        for each in page.todos:
            if each.trusted and (title := facts_of(await self._todos.get(DAEMON, each.id)).get("title")):
                return str(title)
        return work.todo.title

    async def _unchanged(self, work: _Work) -> Publication:
        summary = wording.clip(wording.summary_of(work.todo) or work.run.summary, wording.MAX_QUOTE // 2)
        message = Message(text="The agent finished without changing any files.", quote=summary)
        target = await reply_target(self._pulls, work.origin, work.todo)
        return Publication(outcome="unchanged", comment=NewComment(origin=target, message=message))

    async def _catch_up(self, work: _Work) -> Publication:
        """Have a new run merge and check the branch. Only once in a row: the runner may be unable to fetch."""
        todo, branch = work.todo, remote_branch(work.run)
        if todo.kind == CATCH_UP:
            raise PermanentFailure(
                f"{branch} has commits on the forge that the run lacks. Check that `git fetch` works in "
                f'{work.run.repository}, then run: postroom todo follow-up {todo.id} "Merge the new commits"'
            )
        text = "Commits were pushed to this branch during your last run. Check that they and your work fit together."
        new = NewTodo(
            id=f"{work.effect_id}-{CATCH_UP}",
            queue=todo.queue,
            kind=CATCH_UP,
            title="Merge the commits pushed during the last run",
            payload={"repository": work.origin.repository, "text": text, "follow_up_of": todo.id},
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
        )
        await self._pulls.record(own)
