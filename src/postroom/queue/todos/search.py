"""Search todos by text, agent and displayed state, for the web pages."""

import re
from typing import Any

from postroom.core.auth.model import Caller
from postroom.queue.todos.model import Found, Shown, Todo
from postroom.queue.todos.requests import Search, TodoFilter
from postroom.queue.todos.service import Todos

PAGE = 50
PART_OF_ID = re.compile(r"(?:td_|(?=[\da-f-]{6,}$))([\w.:-]+)")
"""It begins with `td_`, or has at least six hex digits. A word such as `add` or `7` would be found in many ids."""


class TodoSearch:
    """Read-only queries that stay fast with millions of finished todos."""

    def __init__(self, todos: Todos) -> None:
        self.db = todos.db
        self.todos = todos

    async def search(self, caller: Caller, wanted: Search) -> Found:
        """Return 50 todos that a person looks for: any, or with a filter the unfinished and the last 5,000 finished."""
        caller.check_admin()
        counts: dict[str, int] = dict(await self.db.run("search.count_ended"))
        if wanted.queue or wanted.agent or wanted.q:
            places, counts = await self._match(wanted, PAGE + 1)
        elif wanted.state:
            places = [(id, id) for id in await self._find_shown(wanted.state, wanted.cursor, PAGE + 1)]
        else:
            page = await self.todos.find(caller, TodoFilter(cursor=wanted.cursor))
            return Found(page.todos, counts, page.next_cursor)
        todos = await self.todos.store.get_all([id for id, _ in places[:PAGE]])
        return Found(todos, counts, places[PAGE - 1][1] if len(places) > PAGE else None)

    async def _find_shown(self, state: Shown, cursor: str | None, limit: int) -> list[str]:
        """Return the ids of the todos that screens show in this state, newest first."""
        place: dict[str, Any] = {"cursor": cursor, "limit": limit}
        rows = await self.db.run("search.shown_waiting_new", **place) if state == "waiting" else []
        if len(rows) < limit:
            rows = await self.db.run(f"search.shown_{state}", **place)
        return [id for (id,) in rows]

    async def count_alike(self, todo: Todo) -> int:
        """Return how many other dead letters have the same note."""
        [(count,)] = await self.db.run("search.count_alike", id=todo.id, note=todo.note)
        return int(count)

    async def _match(self, wanted: Search, limit: int) -> tuple[list[tuple[str, str]], dict[str, int]]:
        """Return id and place of the todos after the cursor, and how many match in each state."""
        text = wanted.q and "%" + re.sub(r"([%_\\])", r"\\\1", wanted.q.encode().lower().decode()) + "%"
        known = {name: value or None for name, value in vars(wanted).items()}
        part_of_id = PART_OF_ID.fullmatch(wanted.q or "")
        patterns = {"text": text or None, "id": part_of_id and f"%{part_of_id[1]}%"}
        rows = await self.db.run("search.search", limit=limit, **patterns, **known)
        return [(id, place) for id, place, _ in rows if place], {state: count for state, _, count in rows if count}
