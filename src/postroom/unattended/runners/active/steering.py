"""A person's message about one run. It reaches the agent at work, or else becomes an answer or a follow-up."""

from dataclasses import dataclass
from functools import partial
from typing import Literal

from postroom.core.auth.model import Caller
from postroom.errors import Conflict
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore
from postroom.queue.todos.blocking import follow_up_of, refuse_unseen_question
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import Draft
from postroom.queue.todos.service import Todos
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction
from postroom.unattended.runners.model import Run

SteeringState = Literal["waiting", "delivered", "answered", "followed_up", "dropped"]
"""A message is `dropped` if its todo was cancelled before the agent had read it."""


@dataclass(frozen=True)
class SteeringMessage:
    """A message, and what became of it."""

    author: str
    body: str
    state: SteeringState
    follow_up_id: str | None
    created_at: int


class Steering:
    """Sends messages to runs, and passes on those that a run has ended without."""

    def __init__(self, todos: Todos) -> None:
        self._todos = todos
        self._db = todos.db

    async def send(
        self, caller: Caller, run: Run, body: str, *, key: str, question: str = "", saw_working: bool = False
    ) -> str:
        """Give a message to the work of a run, and return the id of the run that lists it.

        `question` is the `name_question()` of the todo that the author saw asking, if any. Raise Conflict if that is no
        longer so, or if the work that the author `saw_working` has been stopped. The same key again changes nothing.
        """
        caller.check_admin()
        todo = await self._todos.get(caller, run.todo_id)
        asking = await self.find_asking(caller, run)
        id = f"msg_{key}"

        async def send(tx: TodoTransaction) -> str:
            working = await tx.run("steering.lock_working_run", id=run.id, subject=run.subject)
            run_id, agent = working[0] if working else (run.id, None)
            if not await tx.run("steering.add", id=id, run_id=run_id, author=caller.name, body=body):
                return str(run_id)
            if asking and name_question(asking) != question:
                raise refuse_unseen_question(asking)
            if question:
                await self._answer(tx, id, asking, author=caller.name, body=body)
            elif agent:
                message = NewMessage(id=id, sender=caller.name, recipient=agent, body=body)
                tx.changes += await MessageStore(tx).send(message, caller.name)
            elif saw_working and (run.stopped_by or todo.reason == "cancelled"):
                raise Conflict("your text was not used, since the work was stopped meanwhile")
            else:
                await self._follow_up(tx, id, todo, author=caller.name, body=body)
            return str(run_id)

        return await self._todos.transaction(send)

    async def find_asking(self, caller: Caller, run: Run) -> Todo | None:
        """Return the todo whose open question a message about this run would answer."""
        rows = await self._db.run("steering.asking_todo", todo_id=run.todo_id, subject=run.subject)
        todo = await self._todos.get(caller, rows[0][0]) if rows else None
        return todo if todo and todo.blocked == "answer" else None

    async def stop(self, caller: Caller, run: Run) -> None:
        """Mark a run as stopped, unless it has ended, and cancel the follow-ups that would continue its work."""

        async def stop(tx: TodoTransaction) -> None:
            if await tx.run("runners.stop", id=run.id, name=caller.name) and not run.is_review:
                ids = [id for (id,) in await tx.run("steering.waiting_follow_ups", subject=run.subject)]
                note = f"cancelled by {caller.name}: the run before it was stopped"
                await TodoChanges(self._todos, tx).cancel_all(ids, note=note, created_by=None)

        await self._todos.transaction(stop)

    async def list_messages(self, run: Run) -> list[SteeringMessage]:
        """Return the messages about a run, oldest first."""
        return [SteeringMessage(*row) for row in await self._db.run("steering.of_run", run_id=run.id)]

    async def pass_on_unread(self) -> None:
        """Settle the messages of ended runs. Call this before each start, or an agent would read them in other work."""
        for id, todo_id in await self._db.run("steering.left_over"):
            await self._todos.transaction(partial(self._pass_on, id=id, todo_id=todo_id))

    async def _pass_on(self, tx: TodoTransaction, *, id: str, todo_id: str) -> None:
        rows = await tx.run("steering.lock", id=id)
        if not rows:  # another daemon was quicker
            return
        [(author, body)] = rows
        [todo] = await TodoStore(tx).load([todo_id])
        tx.changes += await MessageStore(tx).cancel(id, None)
        if await tx.run("steering.was_delivered", id=id):
            await _settle(tx, id, "delivered")
        elif todo.reason == "cancelled":
            await _settle(tx, id, "dropped")
        else:
            await self._follow_up(tx, id, todo, author=author, body=body)

    async def _answer(self, tx: TodoTransaction, id: str, todo: Todo | None, *, author: str, body: str) -> None:
        changes = TodoChanges(self._todos, tx)
        if todo is None or not await changes.answer(todo.id, body, by=author, question=len(todo.questions)):
            raise Conflict("your text was not used, since the question is no longer open")
        await _settle(tx, id, "answered")

    async def _follow_up(self, tx: TodoTransaction, id: str, todo: Todo, *, author: str, body: str) -> None:
        draft = Draft(todo=follow_up_of(todo, body), created_by=author, source=todo.source)
        [created] = await self._todos.create_in(tx, [draft])
        await _settle(tx, id, "followed_up", created.todo.id)


def name_question(todo: Todo) -> str:
    """Return what tells a todo's open question from all others."""
    return f"{todo.id}:{len(todo.questions)}"


async def _settle(tx: TodoTransaction, id: str, state: SteeringState, follow_up_id: str | None = None) -> None:
    await tx.run("steering.settle", id=id, state=state, follow_up_id=follow_up_id)
