"""What a run needs from the forge before it starts: a confirmation, its task, and access to the commits."""

import asyncio
import re
from contextlib import suppress
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from postroom.core.settings import Runner
from postroom.forges.errors import ForgeError, Temporary
from postroom.forges.forge import Forge
from postroom.forges.model import Attachment, Ref
from postroom.issues import decide, state, task
from postroom.issues.conversation import Conversation
from postroom.issues.model import FEEDBACK, Record, Work
from postroom.issues.publishing.effects import describe
from postroom.issues.publishing.model import REPAIR
from postroom.issues.publishing.origin import Origin, facts_of, open_forge, origin_of
from postroom.issues.store import IssueStore
from postroom.issues.thread import Thread, read_thread
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.checkout import Checkout
from postroom.runners.model import StartDecision
from postroom.sources.polling.model import Poll
from postroom.sources.registry import Sources
from postroom.sources.settings import Source
from postroom.sources.trust import has_name

RETRY_START_S = 60
MAX_IMAGES = 10
ON_THEIR_COMMIT = ("reviewed", "mention", "checks")
"""The presets' kinds of todo that can ask for changes to a pull request which Postroom did not open."""


@dataclass(frozen=True, kw_only=True)
class Starter:
    todos: Todos
    sources: Sources
    conversation: Conversation

    async def before_start(self, runner: Runner, todo: Todo) -> StartDecision:
        """Veto a run that is no longer wanted, and postpone it while the forge cannot be asked."""
        source = self.sources.all.get(todo.source or "")
        origin = origin_of(source, todo) if source and source.is_forge else None
        decision = StartDecision()
        if source and source.token and origin:
            try:
                decision = await self._confirm(runner, source, origin, todo)
            except ForgeError as error:
                wait_s = max(RETRY_START_S, error.retry_after_s if isinstance(error, Temporary) else 0)
                return StartDecision(veto=f"cannot confirm the work: {describe(error)}", retry_in_s=wait_s)
            if decision.veto is not None:
                return decision
        credentials = await self._credentials(runner, origin) if runner.fetch else {}
        if origin and origin.item and todo.kind in ON_THEIR_COMMIT:
            commit, checkout = str(facts_of(todo).get("ref")), Checkout(runner.repository, credentials)
            if await asyncio.to_thread(checkout.obtain, commit, online=runner.fetch):
                decision = replace(decision, merge=[commit])
        return replace(decision, fetch_variables=credentials)

    async def _confirm(self, runner: Runner, source: Source, origin: Origin, todo: Todo) -> StartDecision:
        db, checkout = self.todos.db, Checkout(runner.repository)
        await IssueStore(db, source.name).track(origin)
        forge, _ = await open_forge(self.sources.forges, origin)
        view = await state.read_view(db, forge, origin)
        view = await state.with_checks(view, forge, source) if todo.kind == REPAIR else view
        record = await state.load(db, source, origin, view)
        work = record.work_of(todo)
        if reason := decide.withdrawal(record, work) or decide.outdated(record, work):
            return StartDecision(veto=reason)
        poll = Poll(source=source, repository=origin.repository, forge=forge, activities=[])
        thread = await read_thread(poll, record, work)
        opens_pull = source.publish and view.pull_state != "open"
        template = await asyncio.to_thread(checkout.pull_request_template, runner.base) if opens_pull else ""
        decision = StartDecision(
            merge=await asyncio.to_thread(_base_to_merge, checkout, record, work),
            task=task.write_task(record, work, thread, template=template),
            guidance=task.guidance(record, work),
            images=await _read_images(forge, record, thread),
            may_decline=todo.kind == FEEDBACK,
            published=await state.published_commits(db, source.name, origin.subject),
            is_merged=view.pull_state == "merged",
        )
        await self._include(poll, record, thread, todo)
        return decision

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

    async def _credentials(self, runner: Runner, origin: Origin | None) -> dict[str, str]:
        """Return git's variables for the source that covers the default remote. An SSH remote is read over HTTP."""
        sources = [each for each in self.sources.all.values() if each.is_forge and each.token]
        found = await asyncio.to_thread(Checkout(runner.repository).hosted_remote) if sources else None
        if not found:
            return {}
        remote, url = found
        for source in sources:
            address = urlsplit(source.base_url)
            name = remote.repository.removeprefix(f"{address.path.strip('/')}/")
            covered = [*source.repositories, *([origin.repository] if origin and origin.source == source.name else [])]
            is_alias = source.queue in runner.queues and has_name(runner.serves, name) and not re.match("https?:", url)
            if has_name(covered, name) and (remote.host == address.hostname or is_alias):
                with suppress(ForgeError):  # the user's own credentials may still work
                    if origin and origin.source == source.name and has_name([origin.repository], name):
                        forge, _ = await open_forge(self.sources.forges, origin)  # git follows no rename
                    else:
                        forge = await self.sources.forges.get(source.name, name)
                    return forge.git_environment(instead_of=url)
        return {}


def _base_to_merge(checkout: Checkout, record: Record, work: Work) -> list[str]:
    """A follow-up gets a conflicting base merged, since the agent may not be allowed to do that."""
    pull, kind = record.forge.pull, work.todo.kind
    if not (pull and pull.open and kind in (REPAIR, FEEDBACK)):
        return []
    remote = checkout.default_remote()
    return [f"{remote}/{pull.base}"] if remote and (kind == REPAIR if pull.conflict is None else pull.conflict) else []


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
