"""What a run needs from the forge before it starts: a confirmation, its task, and access to the commits."""

import asyncio
from dataclasses import dataclass, replace

from pydantic_core import to_json

from postroom.core.settings import Runner
from postroom.forges.errors import ForgeError, Temporary
from postroom.forges.forge import Forge
from postroom.forges.model import Attachment, Ref
from postroom.issues import decide, fetching, guidance, routing, state, task
from postroom.issues.admission import Admission
from postroom.issues.conversation import Conversation
from postroom.issues.ledger.store import Ledger
from postroom.issues.model import FEEDBACK, ISSUE, PART, Decline, Record, Work
from postroom.issues.publishing.effects import describe
from postroom.issues.publishing.model import REPAIR
from postroom.issues.publishing.origin import Origin, facts_of, open_forge, origin_of
from postroom.issues.rereading import reread
from postroom.issues.store import IssueStore
from postroom.issues.theirs import starting as theirs
from postroom.issues.thread import Thread, read_thread
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.checkout import Checkout
from postroom.runners.model import TAKE, StartDecision
from postroom.sources.polling.model import Poll
from postroom.sources.registry import Sources
from postroom.sources.settings import Source

RETRY_START_S = 60
RETRY_WAITING_S = 600
PUSH_WAIT_S = 15
MAX_IMAGES = 10
ON_THEIR_COMMIT = ("reviewed", "mention", "checks", ISSUE, FEEDBACK)
"""The kinds of todo that can ask for changes to a pull request which Postroom did not open."""


@dataclass(frozen=True, kw_only=True)
class Starter:
    todos: Todos
    sources: Sources
    conversation: Conversation
    admission: Admission

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        """Veto a run that is no longer wanted, and postpone it while the forge cannot be asked."""
        source = self.sources.all.get(todo.source or "")
        origin = origin_of(source, todo) if source and source.is_forge else None
        decision = StartDecision()
        host = origin or await routing.find_host(self.todos.db, self.sources, runner, todo)
        if isinstance(host, str):
            decision = StartDecision(guidance=guidance.for_local_work(host))
        elif not origin:
            source, origin = self.sources.all[host.source], host
            await self.todos.transaction(lambda tx: _note_route(tx, host, todo))
        if source and source.token and origin:
            try:
                decision = await self._confirm(runner, source, origin, todo)
            except ForgeError as error:
                wait_s = max(RETRY_START_S, error.retry_after_s if isinstance(error, Temporary) else 0)
                return StartDecision(veto=f"cannot confirm the work: {describe(error)}", retry_in_s=wait_s)
            if decision.veto is not None:
                return decision
        credentials = await fetching.variables(self.sources, runner, origin) if runner.fetch else {}
        is_merged_in = todo.kind in ON_THEIR_COMMIT and facts_of(todo).get("ref") and not decision.counterpart
        if source and origin and origin.item and is_merged_in:
            commit, checkout = str(facts_of(todo).get("ref")), Checkout(runner.repository, credentials)
            remote = await asyncio.to_thread(fetching.remote_of, runner, source, origin)
            if await asyncio.to_thread(checkout.obtain, commit, online=runner.fetch, remote=remote):
                decision = replace(
                    decision, merge=[commit], has_foreign_code=decision.has_foreign_code or not source.token
                )
        return replace(decision, fetch_variables=credentials)

    async def _confirm(self, runner: Runner, source: Source, origin: Origin, todo: Todo) -> StartDecision:
        db, checkout = self.todos.db, Checkout(runner.repository)
        await IssueStore(db, source.name).track(origin)
        await Ledger(db).touch(origin, todo)
        await self._await_push(origin)
        is_for_agent = todo.claim_key != TAKE  # a person waits for nothing, and is shown no task
        if is_for_agent and (reason := await self.admission.find_crowd(source, origin, todo)):
            return StartDecision(veto=f"it waits for {reason}", retry_in_s=RETRY_WAITING_S)
        forge, repository = await open_forge(self.sources.forges, origin)
        view = await state.read_view(db, forge, origin)
        view = await state.with_checks(view, forge, source) if todo.kind == REPAIR else view
        record = await state.load(db, source, origin, view)
        work = replace(record.work_of(todo), todo=todo)  # with its questions
        poll = Poll(source=source, repository=origin.repository, forge=forge, activities=[])
        if veto := await self._find_veto(runner, poll, record, work):
            return veto
        record = await theirs.begin(db, forge, record, work)
        thread = await read_thread(poll, record, work)
        decision = await self._prepare(runner, forge, record, work, thread)
        if is_for_agent:
            await self._include(poll, record, thread, todo)
        decision = await theirs.adapt(await _with_target(decision, runner, record), runner, forge, record, work)
        base = decision.target_name or await asyncio.to_thread(
            checkout.name_base, runner.base, repository.default_branch
        )
        return replace(decision, guidance=guidance.for_subject(record, work, base=base))

    async def _find_veto(self, runner: Runner, poll: Poll, record: Record, work: Work) -> StartDecision | None:
        forge, todo, origin = poll.forge, work.todo, record.origin
        is_for_agent = todo.claim_key != TAKE
        if reason := decide.withdrawal(record, work) or decide.outdated(record, work) * is_for_agent:
            return StartDecision(veto=reason)
        if is_for_agent and (
            reason := await self.admission.find_blockers(forge, record, todo)
            or await self.admission.find_rival(forge, record, todo)
        ):
            return StartDecision(veto=f"it waits for {reason}", retry_in_s=RETRY_WAITING_S)
        if reason := theirs.find_obstacle(runner, record):
            say = self.conversation.replies.say
            await self.todos.transaction(lambda tx: say(tx, origin, f"Postroom has not started, because {reason}."))
            return StartDecision(veto=reason)
        if isinstance(news := await reread(poll, record, work) if is_for_agent else None, Decline):
            return StartDecision(veto=news.reason)
        if news:  # the next claim has the new payload
            await self.todos.transaction(lambda tx: TodoChanges(self.todos, tx).rewrite(todo, to_json(news).decode()))
            return StartDecision(veto="its request was edited, and is read again", retry_in_s=0)
        return None

    async def _prepare(self, runner: Runner, forge: Forge, record: Record, work: Work, thread: Thread) -> StartDecision:
        source, view, checkout = record.source, record.forge, Checkout(runner.repository)
        opens_pull = source.publish and view.pull_state != "open" and not record.pushes_to
        templates = await asyncio.to_thread(checkout.pull_request_templates, runner.base) if opens_pull else {}
        subjects = await asyncio.to_thread(checkout.recent_subjects, runner.base) if source.publish else []
        return StartDecision(
            merge=await asyncio.to_thread(_base_to_merge, runner, record, work),
            task=task.write_request(record, work),
            context=task.write_context(record, work, thread, templates=templates, subjects=subjects),
            images=await _read_images(forge, record, thread),
            may_decline=work.todo.kind == FEEDBACK,
            published=await state.published_commits(self.todos.db, source.name, record.origin.subject),
            is_merged=view.pull_state == "merged",
            publishes=source.publish,
            branch=await self.admission.admit(forge, record, work),
        )

    async def _await_push(self, origin: Origin) -> None:
        """A publication rewrites the local branch, so a run that starts meanwhile would have to save to another."""
        for _ in range(10 * PUSH_WAIT_S):
            if not await self.todos.db.run("issues.is_pushing", subject=origin.subject):
                return
            await asyncio.sleep(0.1)

    async def _include(self, poll: Poll, record: Record, thread: Thread, todo: Todo) -> None:
        """Record which open requests the task has."""
        shown = {each.activity.id for each in thread.entries}
        activities = [each for each in await state.open_remarks(self.todos.db, record) if each.id in shown]
        remarks = [await state.read_remark(poll, record, each) for each in activities]

        async def include(tx: TodoTransaction) -> None:
            await IssueStore(tx, record.source.name).lock(record.origin.subject)
            current = await state.load(tx, record.source, record.origin, record.forge)
            for remark in remarks:
                await self.conversation.include(tx, current, remark, todo_id=todo.id)

        if remarks:
            await self.todos.transaction(include)


async def _note_route(tx: TodoTransaction, host: Origin, todo: Todo) -> None:
    """From now on, the todo's transitions lead to its code host."""
    await Ledger(tx).note_todo(host, todo)
    if todo.source and todo.source != host.source:
        await Ledger(tx).set_tracker(host.subject, todo.source)


async def _with_target(decision: StartDecision, runner: Runner, record: Record) -> StartDecision:
    """Name the branch that our pull request has as its base, or would get if the subject is a person's pull request."""
    pull, other = record.forge.pull, record.forge.theirs
    if pull and pull.open:
        name = pull.base
    elif other:
        name = other.base if other.fork else other.head
    else:
        return decision
    remote = await asyncio.to_thread(fetching.remote_of, runner, record.source, record.origin)
    target = f"{remote}/{name}" if remote else name
    return replace(decision, target=target, target_name=name, has_foreign_code=bool(other and other.fork))


def _base_to_merge(runner: Runner, record: Record, work: Work) -> list[str]:
    """The next part needs the merge of the last. A follow-up gets a conflicting base, which the agent may not fetch."""
    pull, kind = record.forge.pull, work.todo.kind
    if not (pull and (kind in (REPAIR, FEEDBACK) if pull.open else kind == PART)):
        return []
    is_needed = kind == PART or (kind == REPAIR if pull.conflict is None else pull.conflict)
    remote = fetching.remote_of(runner, record.source, record.origin)
    return [f"{remote}/{pull.base}"] if remote and is_needed else []


async def _read_images(forge: Forge, record: Record, thread: Thread) -> list[Attachment]:
    """Return the attachments of the texts that are shown."""
    issue, texts = record.forge.issue, dict[Ref, list[str]]()
    if issue and thread.body:
        texts[issue.ref] = [thread.body]
    for each in thread.entries:
        texts.setdefault(each.activity.issue.ref, []).append(each.activity.full_text)
    found = await asyncio.gather(*(forge.images(ref, each, most=MAX_IMAGES) for ref, each in texts.items()))
    return [
        image.model_copy(update={"name": f"{'pull' if ref.pull else 'issue'}-{image.name}"})
        for ref, images in zip(texts, found, strict=True)
        for image in images
    ]
