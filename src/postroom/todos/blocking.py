"""What people add to a todo: approval, answers and follow-ups."""

from pydantic_core import from_json

from postroom.auth.model import Caller
from postroom.db import Transaction
from postroom.errors import Conflict
from postroom.text import printable
from postroom.todos.model import NewTodo, Todo
from postroom.todos.service import Todos

INHERITED = ("repository", "number", "url")
"""The payload fields that say what a todo is about, and so what its follow-ups are about."""


class Blocking:
    """Blocks todos for approval, and unblocks them."""

    def __init__(self, todos: Todos) -> None:
        self.db = todos.db
        self.todos = todos

    async def require_approval(self, queues: set[str]) -> None:
        """Block the untrusted todos in queues that are served unattended."""
        if queues:
            self.todos.publish(await self.db.run("blocking.require_approval", queues=queues))

    async def approve(self, caller: Caller, id: str, event_id: str | None = None) -> Todo:
        """Trust a todo's text. With `event_id`, refuse if a later event has replaced the text that the caller read."""
        caller.check_admin()
        id = (await self.todos.get(caller, id)).id
        changed = bool(await self.db.run("blocking.approve", id=id, name=caller.name, event_id=event_id))
        todo = await self.todos.after_change(caller, id, changed, "be approved", lambda _: True)
        if not todo.trusted:
            raise Conflict(f"the text of todo {id} has changed since you read it", hint=f"postroom todo show {id}")
        return todo

    async def answer(self, caller: Caller, id: str, answer: str) -> Todo:
        """Answer the question that blocks a todo, and make the todo claimable."""
        id = await self.todos.check_creator(caller, id)

        async def resume(tx: Transaction) -> bool:
            if changed := bool(await tx.run("blocking.resume", id=id)):
                await tx.run("blocking.answer", id=id, name=caller.name, answer=answer)
            return changed

        def is_repeated(todo: Todo) -> bool:
            return bool(todo.questions) and todo.questions[-1].answer == answer

        return await self.todos.after_change(caller, id, await self.db.transaction(resume), "be answered", is_repeated)

    async def follow_up(self, caller: Caller, id: str, text: str, idempotency_key: str | None = None) -> Todo:
        """Create a todo that continues another one: same queue, subject and trust."""
        todo = await self.todos.get(caller, id)
        payload = from_json(todo.payload or "null")
        about = {key: payload[key] for key in INHERITED if key in payload} if isinstance(payload, dict) else {}
        new = NewTodo(
            queue=todo.queue,
            title=printable(" ".join(text.splitlines()[0].split()))[:200] or todo.title,
            kind="follow-up",
            payload={**about, "text": text, "follow_up_of": todo.id},
            priority=todo.priority,
            assignee=todo.assignee,
            subject=todo.thread,
            follows=None if todo.subject else todo.id,
            trusted=todo.trusted,
            idempotency_key=idempotency_key,
        )
        [created] = await self.todos.create(caller, [new], source=todo.source)
        return created.todo
