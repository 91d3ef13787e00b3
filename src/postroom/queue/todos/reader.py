"""The reads that accompany most requests. Concurrent requests share their statements."""

from dataclasses import dataclass

from postroom.core.auth.model import Caller
from postroom.core.db import Database, Row
from postroom.core.db.lookup import Lookup
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Held, Todo
from postroom.queue.todos.rows import read_todo
from postroom.queue.todos.store import TodoStore


@dataclass(slots=True)
class Reading:
    """A todo of which nothing large has been read yet."""

    id: str
    todo: Todo | None = None
    has_attempts: bool = False

    @property
    def is_whole(self) -> bool:
        """Whether nothing is left to read."""
        return self.todo is not None and not (self.has_attempts or self.todo.linked)


class TodoReader:
    """Reads outside transactions."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.store = TodoStore(db)
        self.by_id = Lookup(db, "todos.get", most=50)
        self.small_by_id = Lookup(db, "todos.get_small", most=100)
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
        return [todo for row in rows for todo in await self.finish_read(_begin(row), agent)]

    async def held(self, caller: Caller) -> list[Held]:
        """Return the oldest 20 todos that an agent has to finish or to release."""
        return [Held(*row) for _, queue, *row in await self.by_owner(caller.name) if caller.may_use(queue)]

    async def has_claim(self, owner: str, claim_key: str) -> bool:
        """Return whether the owner still holds a todo that it claimed with this key."""
        return (owner, claim_key) in await self.claim_keys(owner)

    async def begin_read(self, id: str) -> Reading:
        """Read the row of the todo with this whole id, unless it is large."""
        rows = await self.small_by_id(id)
        return _begin(rows[0]) if rows else Reading(id)

    async def finish_read(self, reading: Reading, agent: str) -> list[Todo]:
        """Read the rest, and return what `get` would."""
        if not (todo := reading.todo):
            return await self.get(reading.id, agent)
        if reading.has_attempts:
            todo.attempts = tuple(await self.store.attempts([todo.id]))
            todo.rejections = tuple(await self.store.rejections(todo.id))
            todo.questions = tuple(await self.store.questions([todo.id]))
        await Dependencies(self.db).add_predecessors([todo])
        return [todo]


def _begin(row: Row) -> Reading:
    todo = read_todo(row)
    todo.followed_by = row[-2]
    return Reading(todo.id, todo, has_attempts=bool(row[-1]))
