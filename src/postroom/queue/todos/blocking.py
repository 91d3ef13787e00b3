"""What people add to a todo: approval, answers and follow-ups."""

from dataclasses import replace

from pydantic_core import from_json

from postroom.core.auth.model import Caller
from postroom.core.db import Row, Transaction
from postroom.core.text import printable
from postroom.errors import Conflict
from postroom.queue.todos.access import refuse_effect
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction

INHERITED = ("repository", "number", "url", "sample")
"""The payload fields that say what a todo is about, and so what its follow-ups are about."""
MAX_QUOTED_QUESTION = 300


class Blocking:
    """Blocks todos for approval, and unblocks them."""

    def __init__(self, todos: Todos) -> None:
        self.db = todos.db
        self.todos = todos
        self.transitions = todos.transitions

    async def require_approval(self, queues: set[str]) -> None:
        """Block the untrusted todos in queues that are served unattended."""
        if queues and await self.db.run("blocking.needs_approval", queues=queues):
            blocked = await self.transitions.apply(lambda tx: tx.run("blocking.require_approval", queues=queues))
            self.transitions.publish(blocked)

    async def approve(
        self, caller: Caller, id: str, event_id: str | None = None, *, text_digest: str | None = None
    ) -> Todo:
        """Trust a todo's text, and the fork's code in its work.

        With `event_id`, refuse if a later event has replaced the text that the caller read. With `text_digest`, refuse
        if anything has.
        """
        caller.check_admin()
        todo = await self.todos.get(caller, id)
        id = todo.id
        outdated = Conflict(f"the text of todo {id} has changed since you read it", hint=f"postroom todo show {id}")
        if text_digest not in (None, todo.text_digest):
            raise outdated
        updated_at = todo.updated_at if text_digest else None
        if todo.work and todo.work.unapproved and not event_id:
            approved = replace(todo.work, unapproved=[])
            await self.db.run("blocking.approve_work", id=id, commit=todo.work.commit, work=approved.dump())

        async def approve(tx: TodoTransaction) -> bool:
            was_blocked = await tx.run("blocking.awaits_approval", id=id)
            changed = await tx.run(
                "blocking.approve", id=id, name=caller.name, event_id=event_id, updated_at=updated_at
            )
            await self.transitions.report_rows(tx, changed if was_blocked else [])
            return bool(changed)

        changed = await self.todos.transaction(approve)
        todo = await self.todos.after_change(caller, id, changed, "be approved", lambda _: True)
        if not todo.trusted:
            raise outdated
        return todo

    async def answer(self, caller: Caller, id: str, answer: str, question: int | None = None) -> Todo:
        """Answer the question that blocks a todo, and make the todo claimable.

        With the number of a `question`, refuse if the todo waits for the answer to another one.
        """
        id = await self.todos.check_creator(caller, id)

        async def resume(tx: Transaction) -> list[Row]:
            if changed := await tx.run("blocking.resume", id=id, question=question):
                await tx.run("blocking.answer", id=id, name=caller.name, answer=answer)
            return changed

        def is_repeated(todo: Todo) -> bool:
            meant = todo.questions[question - 1 : question] if question else todo.questions[-1:]
            return any(asked.answer == answer for asked in meant)

        changed = bool(await self.transitions.apply(resume))
        if question and not changed:
            todo = await self.todos.get(caller, id)
            if todo.blocked == "answer" and not is_repeated(todo):
                raise refuse_unseen_question(todo)
        return await self.todos.after_change(caller, id, changed, "be answered", is_repeated)

    async def unblock(self, caller: Caller, id: str) -> Todo:
        """Stop waiting for the predecessors that have failed or are not merged. Unfinished ones still block."""
        id = await self.todos.check_creator(caller, id)

        async def waive(tx: TodoTransaction) -> bool:
            waived = await tx.run("dependencies.waive", id=id)
            await self.transitions.settle(tx, [id])
            return bool(waived)

        return await self.todos.after_change(caller, id, await self.todos.transaction(waive), "be unblocked")

    async def follow_up(self, caller: Caller, id: str, text: str, idempotency_key: str | None = None) -> Todo:
        """Create a todo that continues another one: same queue, subject, repository and trust."""
        todo = await self.todos.get(caller, id)
        refuse_effect(todo)
        new = follow_up_of(todo, text, idempotency_key=idempotency_key)
        creator = replace(caller, repository=todo.repository)
        [created] = await self.todos.create(creator, [new], source=todo.source)
        return created.todo


def refuse_unseen_question(todo: Todo) -> Conflict:
    """Return the error for a text that was not written as the answer to a todo's open question."""
    question = todo.questions[-1]
    text = printable(" ".join(question.question.split()))
    if len(text) > MAX_QUOTED_QUESTION:
        text = text[:MAX_QUOTED_QUESTION] + " …"
    message = f"your text was not used, since {question.asked_by} now asks question {len(todo.questions)}: {text}"
    return Conflict(message, hint=f"postroom todo show {todo.id}")


def follow_up_of(todo: Todo, text: str, *, kind: str = "follow-up", idempotency_key: str | None = None) -> NewTodo:
    payload = from_json(todo.payload or "null")
    about = {key: payload[key] for key in INHERITED if key in payload} if isinstance(payload, dict) else {}
    return NewTodo(
        queue=todo.queue,
        title=printable(" ".join(text.splitlines()[0].split()))[:200] or todo.title,
        kind=kind,
        payload={**about, "text": text, "follow_up_of": todo.id},
        priority=todo.priority,
        assignee=todo.assignee,
        subject=todo.thread,
        follows=None if todo.subject else todo.id,
        trusted=todo.trusted,
        idempotency_key=idempotency_key,
    )
