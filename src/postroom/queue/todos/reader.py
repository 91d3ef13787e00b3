"""The reads that accompany most requests. Concurrent requests share their statements."""

from postroom.core.db import Database, Row
from postroom.core.db.lookup import Lookup
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Held, Todo
from postroom.queue.todos.store import TodoStore


class TodoReader:
    """Reads outside transactions."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.store = TodoStore(db)
        self.by_id = Lookup(db, "todos.get", most=50)
        self.by_owner = Lookup(db, "todos.held")
        self.claim_keys = Lookup(db, "todos.claim_keys")
        self.finished = Lookup(db, "todos.finished")

    async def get(self, id: str, agent: str) -> list[Todo]:
        """Return the todo with this id or else, from six characters on, those whose ids contain it.

        A partial id is searched among the newest todos and those that the agent holds.
        """
        rows = await self.by_id(id)
        if not rows and len(id) >= 6:
            matches = await self.db.run("todos.get_short", id=id, owner=agent)
            rows = [row for (match,) in matches for row in await self.by_id(match)]
        return [await self._with_history(row) for row in rows]

    async def held(self, owner: str) -> list[Held]:
        """Return the oldest 20 todos that an agent has to finish or to release."""
        return [Held(*row[1:]) for row in await self.by_owner(owner)]

    async def has_claim(self, owner: str, claim_key: str) -> bool:
        """Return whether the owner still holds a todo that it claimed with this key."""
        return (owner, claim_key) in await self.claim_keys(owner)

    async def _with_history(self, row: Row) -> Todo:
        todo, has_attempts = Todo(*row[:-1]), row[-1]
        if has_attempts:
            todo.attempts = tuple(await self.store.attempts([todo.id]))
            todo.questions = tuple(await self.store.questions([todo.id]))
        await Dependencies(self.db).add_predecessors([todo])
        return todo
