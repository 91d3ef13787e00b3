"""Bring the status comments of waiting issues up to date when a base breaks or is repaired."""

from functools import partial

from postroom.issues.origin import origin_of
from postroom.issues.outlets import Outlets
from postroom.issues.replies import Replies
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.runners.base_pauses import BasePauses

PAGE = 100


class BaseNotices:
    """Refreshes the comments that no transition does. After a restart it does so once more, in case it was cut off."""

    def __init__(self, *, todos: Todos, pauses: BasePauses, outlets: Outlets, replies: Replies) -> None:
        self._todos = todos
        self._pauses = pauses
        self._outlets = outlets
        self._replies = replies
        self._shown: set[tuple[str, str]] = set()

    async def tick(self) -> None:
        reasons = self._pauses.reasons()
        for queue in {queue for queue, _ in reasons ^ self._shown}:
            after = ""
            while rows := await self._todos.db.run("issues.waiting_in", queue=queue, after=after, limit=PAGE):
                todos = [Todo(*row) for row in rows]
                await self._todos.transaction(partial(self._refresh, todos))
                after = todos[-1].id
        self._shown = reasons

    async def _refresh(self, todos: list[Todo], tx: TodoTransaction) -> None:
        for todo in todos:
            outlet = self._outlets.get(todo.source)
            if outlet and (origin := origin_of(outlet, todo)):
                await self._replies.refresh(tx, origin)
