"""Turns the decisions about events into todos, without letting untrusted text into a trusted todo."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from postroom.queue.todos.requests import Draft, NewTodo
from postroom.queue.todos.service import Todos
from postroom.queue.todos.transitions import TodoTransaction
from postroom.sources.model import EventTodo
from postroom.sources.providers.provider import prose, text
from postroom.sources.rules import Decision, append_text
from postroom.sources.store import WebhookStore


@dataclass(frozen=True, kw_only=True)
class RuleTodo:
    """A todo that a rule wants for an event."""

    event_id: str
    source: str
    rule: str
    todo: NewTodo
    appends: bool


def plan(decision: Decision, *, event_id: str, source: str) -> list[RuleTodo]:
    """Return the todos of a decision, with their origin."""
    return [
        RuleTodo(event_id=event_id, source=source, rule=rule, todo=todo, appends=rule in decision.appending)
        for rule, todo in decision.todos
    ]


class Intake:
    """Creates todos and links them to their events, within one transaction."""

    def __init__(self, todos: Todos, tx: TodoTransaction) -> None:
        self.todos = todos
        self.tx = tx
        self.store = WebhookStore(tx)

    async def receive(self, planned: Sequence[RuleTodo]) -> list[EventTodo]:
        """Create the todos of new events, or update the waiting todos that have the same keys."""
        replacing = [each for each in planned if not each.appends]
        links = await self._create([each for each in replacing if each.todo.trusted], update=True)
        links += await self._create_untrusted([each for each in replacing if not each.todo.trusted])
        for each in planned:
            if each.appends:  # one at a time, so that each sees the text of the one before
                links += await self._create([replace(each, todo=await self._append(each.todo))], update=True)
        return links

    async def replay(self, planned: Sequence[RuleTodo]) -> list[EventTodo]:
        """Create the todos of a stored event. Old text replaces nothing."""
        return await self._create(planned, update=False)

    async def _create_untrusted(self, planned: Sequence[RuleTodo]) -> list[EventTodo]:
        """Ask for no second approval when an event, such as another label, only repeats a trusted todo."""
        trusted = await self.store.trusted_payloads([each.todo for each in planned])
        repeats: list[RuleTodo] = []
        news: list[RuleTodo] = []
        for each in planned:
            earlier = trusted.get((each.todo.queue, each.todo.idempotency_key))
            (repeats if earlier and _content(earlier) == _content(each.todo.payload) else news).append(each)
        return await self._create(repeats, update=False) + await self._create(news, update=True)

    async def _append(self, new: NewTodo) -> NewTodo:
        """Put the waiting todo's text before the new one. Joined text is trusted only if all of it is."""
        earlier = await self.store.waiting(new.queue, new.idempotency_key)
        if earlier is None or (earlier.trusted and not new.trusted):  # the queue makes the latter a separate todo
            return new
        return new.model_copy(update={"payload": append_text(earlier.payload, new.payload), "trusted": earlier.trusted})

    async def _create(self, planned: Sequence[RuleTodo], *, update: bool) -> list[EventTodo]:
        if not planned:
            return []
        drafts = [
            Draft(todo=each.todo, created_by=f"source:{each.source}", source=each.source, event_id=each.event_id)
            for each in planned
        ]
        results = await self.todos.create_in(self.tx, drafts, replace=update)
        links = [
            EventTodo(event_id=each.event_id, id=result.todo.id, rule=each.rule, queue=result.todo.queue)
            for each, result in zip(planned, results, strict=True)
        ]
        await self.store.link(links)
        return links


def _content(payload: Any) -> tuple[str, str]:
    return text(payload, "ref item"), prose(payload, "text")
