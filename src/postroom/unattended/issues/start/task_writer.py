"""Gather the task of a run from the conversation, and record which requests it has."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from postroom.core.checklist import Checklist, read_checklist
from postroom.forges.code_host import CodeHost
from postroom.forges.model import Attachment, PullRequest, Ref
from postroom.queue.todos.model import Question, Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.polling.model import Poll
from postroom.unattended.issues import state
from postroom.unattended.issues.briefing import task
from postroom.unattended.issues.briefing.thread import VisibleThread, read_thread
from postroom.unattended.issues.decide.plan_first import read_plan_request
from postroom.unattended.issues.effects import DAEMON
from postroom.unattended.issues.external_pulls import reading
from postroom.unattended.issues.external_pulls import starting as external_pulls
from postroom.unattended.issues.model import FEEDBACK, REPAIR, SECOND_MS, Work, milliseconds
from postroom.unattended.issues.reconciling.conversation import RemarkHandler
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.start.admission import Admission
from postroom.unattended.issues.start.sides import Side, is_for_agent
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.scheduling.prompt import list_answers
from postroom.unattended.runners.start_decision import Section, StartDecision

MAX_IMAGES = 10


@dataclass(frozen=True, kw_only=True)
class TaskWriter:
    """Writes the task of a run that is confirmed."""

    todos: Todos
    remark_handler: RemarkHandler
    admission: Admission

    async def write(
        self,
        sides: Sequence[Side],
        record: Record,
        work: Work,
        *,
        templates: Mapping[str, str],
        subjects: Sequence[str],
    ) -> StartDecision:
        """Write the task, and note that the work begins."""
        threads = [await read_thread(side.poll, side.record, work) for side in sides]
        checklist = await _read_checklist(record, work, threads[0])
        images = []
        for side, thread in zip(sides, threads, strict=True):
            images += await _read_images(side, thread)
        await self.admission.admit(record.origin)
        is_agents_work = is_for_agent(work.todo) and not record.reviewed_by(work)
        if is_agents_work:
            for side, thread in zip(sides, threads, strict=True):
                await self._include(side.poll, side.record, thread, work.todo)
        replies = []
        for side, thread in zip(sides, threads, strict=True):
            replies += _list_further_replies(side.record, thread, work.todo)
        for thread in threads[1:]:
            threads[0].add(thread)
        context = task.write_context(record, work, threads[0], templates=templates, subjects=subjects)
        return StartDecision(
            task=task.write_request(record, work),
            context=[*context, *await self._list_earlier_answers(record, work.todo)],
            checklist=checklist,
            images=images,
            further_replies=replies,
            plan_request=read_plan_request(record, work.todo) if is_agents_work else None,
            may_decline=work.todo.kind == FEEDBACK,
            may_answer=bool(record.at_issue.origin.item) or work.todo.kind in (FEEDBACK, REPAIR),
        )

    async def _list_earlier_answers(self, record: Record, todo: Todo) -> list[Section]:
        """Quote the questions of the subject's other todos. The conversation has at most their answers."""
        questions: list[Question] = []
        for other in reversed(record.work):
            if other.todo.trusted and other.todo.id != todo.id:
                questions += (await self.todos.get(DAEMON, other.todo.id)).questions
        own = list_answers(todo.questions)
        plans = list_answers([question for question in questions if question.kind == "plan"])
        sections = []
        for answer in list_answers(questions):
            if answer not in own:
                noun = "plan" if answer in plans else "question"
                sections.append(Section(f"## A {noun} from earlier work\n\n{answer.text}", answer.identity))
        return sections

    async def _include(self, poll: Poll, record: Record, thread: VisibleThread, todo: Todo) -> None:
        """Record which open requests the task has."""
        shown = {entry.activity.id for entry in thread.entries}
        activities = await state.open_remarks(self.todos.db, record)
        remarks = [await state.read_remark(poll, record, activity) for activity in activities if activity.id in shown]

        async def include(tx: TodoTransaction) -> None:
            await IssueStore(tx, record.source.name).lock(record.origin.subject)
            current = await state.load(tx, record.source, record.origin, record.forge)
            for remark in remarks:
                await self.remark_handler.include(tx, current, remark, todo_id=todo.id)

        if remarks:
            await self.todos.transaction(include)


async def with_failed_checks(
    decision: StartDecision, host: CodeHost, record: Record, work: Work, pull: PullRequest | None
) -> StartDecision:
    """Add what CI says about the pull request, unless that is the output of a fork's unapproved commit."""
    if not pull or (
        pull == record.forge.external_pull and pull.head_sha != external_pulls.requested_commit(pull, work)
    ):
        return decision
    text = await reading.describe_failed_checks(host, record, pull)
    return replace(decision, context=[*decision.context, Section(text)])


async def _read_checklist(record: Record, work: Work, thread: VisibleThread) -> Checklist | None:
    """Return the checklist of an issue whose text is trusted."""
    issue = record.at_issue.forge.issue
    if not issue or issue.ref.pull or thread.body is None or record.reviewed_by(work):
        return None
    return await asyncio.to_thread(read_checklist, thread.body)


def _list_further_replies(record: Record, thread: VisibleThread, todo: Todo) -> list[str]:
    """Return the comments for the agent that have followed a todo's last question, besides its answer."""
    if not todo.questions:
        return []
    replies = []
    for entry in thread.entries:
        request = record.requests.get(entry.key)
        is_later = milliseconds(entry.activity.at) + SECOND_MS >= todo.questions[-1].asked_at
        if is_later and (not request or request.disposition == "joined"):
            replies.append(entry.activity.full_text)
    return replies


async def _read_images(side: Side, thread: VisibleThread) -> list[Attachment]:
    """Return the attachments of the texts that are shown, and the files that are listed."""
    issue = side.record.forge.issue
    texts: dict[Ref, list[str]] = {}
    if issue and thread.body:
        texts[issue.ref] = [thread.body]
    for entry in thread.entries:
        texts.setdefault(entry.activity.issue.ref, []).append(entry.activity.full_text)
    for file in thread.files:
        texts.setdefault(file.ref, []).append(file.link)
    downloads = [side.poll.tracker.images(ref, bodies, most=MAX_IMAGES) for ref, bodies in texts.items()]
    attachments = []
    for ref, images in zip(texts, await asyncio.gather(*downloads), strict=True):
        prefix = "pull" if ref.pull else "issue"
        attachments += [image.model_copy(update={"name": f"{prefix}-{image.name}"}) for image in images]
    return attachments
