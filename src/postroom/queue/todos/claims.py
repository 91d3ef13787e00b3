"""The start and the end of attempts. Callers say which queues may be used."""

import asyncio
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial

from postroom.core.db import Batch, Row, Transaction, UniqueViolation
from postroom.core.streams import Stream, current_delivery
from postroom.errors import Unavailable
from postroom.queue.todos import metrics
from postroom.queue.todos.chunks import Chunks
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import Claim, Lease, Outcome
from postroom.queue.todos.store import Allowed, TodoStore
from postroom.queue.todos.transitions import TodoTransaction, Transition, Transitions

UNDO_LIMIT_S = 600
UNDO_PAUSE_S = 1


@dataclass(eq=False, kw_only=True)
class _Single:
    """A claim of one todo."""

    queues: frozenset[str]
    owner: str
    wanted: Claim


class Claims:
    """Gives out leases, renews them and records their outcomes."""

    def __init__(self, store: TodoStore, transitions: Transitions, chunks: Chunks) -> None:
        self.chunks = chunks
        self.store = store
        self.transitions = transitions
        self.claim_single = Batch(self._claim_singles, most=100)
        self._single_completions = lru_cache(lambda allowed: Batch(partial(self._complete_singles, allowed)))
        """Callers with the same queues share a statement."""

    async def take(self, queues: Sequence[str], owner: str, wanted: Claim) -> list[Todo]:
        """Claim without waiting. Todos that wait for approval come last, and only to claimers that accept them."""
        has_limit = any(map(self.transitions.queues.has_limit, queues))

        async def claim(tx: TodoTransaction) -> list[Todo]:
            store = TodoStore(tx)
            names, limit = (await store.queues_with_room(queues), 1) if has_limit else (queues, wanted.limit)
            todos = await store.claim(names, owner, limit, wanted)
            await self.transitions.report(tx, [Transition("claimed", todo) for todo in todos])
            return todos

        if has_limit or self.transitions.is_observed("claimed", queues):
            claimed = await self.transitions.transaction(claim)
        elif wanted.limit == 1:
            claimed = await self.claim_single(_Single(queues=frozenset(queues), owner=owner, wanted=wanted))
            claimed = claimed or await self.store.claim_again(queues, owner, 1, wanted)
        else:
            claimed = await self.store.claim(queues, owner, wanted.limit, wanted)
        if not claimed and not wanted.trusted_only:
            for id, queue in await self.store.next_unapproved(queues, owner):
                if todo := await self.take_one(id, queue, owner, wanted):
                    return [todo]
        return claimed

    async def take_one(self, id: str, queue: str, owner: str, wanted: Claim) -> Todo | None:
        """Claim this todo, if its state, queue and subject allow it."""

        async def claim(tx: TodoTransaction) -> Todo | None:
            store = TodoStore(tx)
            if not await store.queues_with_room([queue]):
                return None
            if todo := await store.claim_one(id, owner, wanted.lease_s, wanted.claim_key):
                await self.transitions.report(tx, [Transition("claimed", todo)])
            return todo

        try:
            return await self.transitions.transaction(claim)
        except UniqueViolation:  # another todo of its subject is active
            return None

    async def undo(self, claimed: list[Todo]) -> None:
        """Give back the todos of a claim whose caller has left."""
        await self._undo([todo.id for todo in claimed], claimed[0].lease_id)

    async def _undo(self, ids: Sequence[str], lease_id: str | None) -> None:
        """Keep trying while the database is unavailable, since an expired lease would cost each todo an attempt."""
        deadline = time.monotonic() + UNDO_LIMIT_S
        while True:
            try:
                returned = await self.transitions.apply(lambda tx: TodoStore(tx).undo_claim(ids, lease_id))
            except Unavailable:
                if self.transitions.db.signals.ending or time.monotonic() > deadline:
                    raise
                await asyncio.sleep(UNDO_PAUSE_S)
            else:
                self.transitions.publish(returned)
                return

    async def stream(
        self, claimed: list[Todo], wanted: Claim, brief: Callable[[Todo], Awaitable[None]]
    ) -> Stream[Todo]:
        """Yield the todos of a claim with their history. If they do not reach the caller, give them all back."""
        if not claimed:
            return
        ids = [todo.id for todo in claimed]
        lease_id = claimed[0].lease_id

        def give_back() -> None:
            self.transitions.db.signals.undo_later(self._undo(ids, lease_id))

        if delivery := current_delivery.get():
            delivery.on_cut_off = give_back
        to_read = [todo.id if todo.linked or todo.note is not None else None for todo in claimed]
        if not any(to_read):
            yield claimed
            return
        try:
            async for chunk in self.chunks.stream(claimed, to_read, lambda todos: self._with_history(todos, wanted)):
                for todo in chunk:
                    await brief(todo)
                yield chunk
        except (asyncio.CancelledError, Unavailable):
            give_back()
            raise

    async def renew(self, leases: Sequence[Lease], allowed: Allowed = None) -> set[str]:
        """Renew leases, and return the ids of the todos that are still held."""
        return await self.store.heartbeat(leases, allowed)

    async def end(self, outcomes: Sequence[Outcome], allowed: Allowed = None) -> set[str]:
        """Record at most one outcome a todo, and return the ids of the todos that were still held."""
        if len(outcomes) == 1 and outcomes[0].outcome == "done":
            return await self._single_completions(allowed)(outcomes[0])
        return await self._end(outcomes, allowed)

    async def _claim_singles(self, singles: Sequence[_Single]) -> list[list[Todo] | Exception]:
        """Serve concurrent claims on the same queues with one statement."""
        groups: defaultdict[tuple[frozenset[str], bool], list[_Single]] = defaultdict(list)
        for single in singles:
            groups[single.queues, single.wanted.trusted_only].append(single)
        answers: dict[_Single, list[Todo] | Exception] = {}

        async def serve(group: list[_Single]) -> None:
            claims = [(each.owner, each.wanted) for each in group]
            try:
                claimed = await self.store.claim_together(group[0].queues, claims, len(group))
                answers.update(zip(group, claimed, strict=True))
            except Exception as error:  # or `Batch` would claim again for the other groups
                answers.update(dict.fromkeys(group, error))

        await asyncio.gather(*map(serve, groups.values()))
        return [answers[single] for single in singles]

    async def _complete_singles(self, allowed: Allowed, outcomes: Sequence[Outcome]) -> list[set[str]]:
        """Record concurrent completions with one statement. Further ones for the same todo follow one by one."""
        first = {outcome.id: outcome for outcome in reversed(outcomes)}
        ended = await self._end(first.values(), allowed)
        return [ended & {each.id} if first[each.id] is each else await self._end([each], allowed) for each in outcomes]

    async def _end(self, outcomes: Collection[Outcome], allowed: Allowed) -> set[str]:
        done, failed, released, asked = (
            [outcome for outcome in outcomes if outcome.outcome == kind]
            for kind in ("done", "failed", "released", "asked")
        )

        async def end(tx: Transaction) -> list[Row]:
            store = TodoStore(tx)
            changed = await store.fail(failed, allowed)
            changed += await store.release(released, allowed)
            return changed + await store.ask(asked, allowed)

        completed = await self._complete(done, allowed) if done else []
        metrics.completed((queue, took_ms) for _, queue, _, _, took_ms, _ in completed)
        changed = [row[:4] for row in completed]
        if failed or released or asked:
            changed += await self.transitions.apply(end)
        self.transitions.publish(changed)
        kinds = {outcome.id: outcome.outcome for outcome in outcomes}
        metrics.ended((queue, kinds[id]) for id, queue, _, _ in changed)
        await self.transitions.advance(row[-1] for row in completed)
        return {row[0] for row in changed}

    async def _with_history(self, todos: list[Todo], wanted: Claim) -> list[Todo]:
        """Add predecessors, earlier attempts and questions."""
        await Dependencies(self.store.db).add_predecessors(todos)
        if wanted.trusted_only:
            todos = [todo.without_untrusted_text() if todo.after else todo for todo in todos]
        tried = [todo.id for todo in todos if todo.note is not None]
        if not tried:
            return todos
        attempts, questions = await self.store.attempts(tried), await self.store.questions(tried)
        return [
            replace(
                todo,
                attempts=tuple(each for each in attempts if each.todo_id == todo.id),
                questions=tuple(each for each in questions if each.todo_id == todo.id),
            )
            for todo in todos
        ]

    async def _complete(self, outcomes: Sequence[Outcome], allowed: Allowed) -> list[Row]:
        """One statement takes the todos that have neither observers nor dependents, and a transaction the rest."""
        observed = self.transitions.observed_queues("done")
        completed = []
        if observed is not None:
            completed = await self.store.complete(outcomes, skip_queues=observed, skip_linked=True, allowed=allowed)
        if len(completed) < len(outcomes):
            completed += await self.transitions.apply(lambda tx: TodoStore(tx).complete(outcomes, allowed=allowed))
        return completed
