"""The statements of `todos.sql` as methods: plain values in, models out."""

import asyncio
import random
import time
from collections.abc import AsyncIterator, Collection, Sequence
from typing import Any

from pydantic_core import from_json, to_json

from postroom.core.db import Database, Row, Transaction, UniqueViolation
from postroom.core.ids import new_id
from postroom.core.inline import Turns
from postroom.core.requirements import Requirement, dump_requirements
from postroom.errors import Conflict, Unavailable
from postroom.queue.todos.chunks import CHUNK_BYTES
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Attempt, Created, Question, Rejection, Retry, Todo
from postroom.queue.todos.requests import Changes, Claim, Completion, Draft, Lease, Outcome, TodoFilter
from postroom.queue.todos.rows import read_todo

CONTENTION_S = 1.0
"""How long a claim is repeated while all claimable todos are locked by other transactions."""
Allowed = frozenset[str] | None
"""The only queues in which a statement may change todos, or None for all."""
MAX_REASON = 2000


class TodoStore:
    """The tables `todos` and `attempts`, inside a transaction or outside.

    What ends attempts or leases returns the todos that have changed, each as its id, queue, state and owner.
    """

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db
        self.claiming = Turns(8)
        """Held while a claim loads up to a batch's bytes. SQLite would load those of all waiting claims together."""
        self.repeating = Turns(8)
        """The same for repeated claims, which unlike new ones may wait for a lock."""

    async def create(self, rows: Sequence[dict[str, Any]]) -> list[Created]:
        """Create todos and return them in order, or the live one that has the same queue and key.

        To create the same again changes nothing. Raise Conflict if the id belongs to another todo.
        Large todos that exist already are abridged, until `fill_in` is called.
        """
        abridged: set[str] = set()
        found: dict[str, Todo] = {}
        inserted: dict[str, Todo] = {}
        in_order = sorted(rows, key=lambda row: (row["queue"], row["idempotency_key"] or ""))  # against deadlocks
        while left := [row for row in in_order if row["id"] not in found]:
            inserted |= {row[0]: read_todo(row) for row in await self.db.run("todos.create", rows=_sparse(left))}
            found |= inserted
            if left := [row for row in left if row["id"] not in found]:
                existing = await self.db.run("todos.existing", rows=left, largest=CHUNK_BYTES // len(left))
                for id, is_abridged, *columns in existing:
                    found[id] = read_todo(columns)
                    if is_abridged:
                        abridged.add(id)
        results = []
        for row in rows:
            todo = found[row["id"]]
            is_inserted = inserted.pop(row["id"], None) is not None
            results.append(Created(todo, todo.id == row["id"], is_inserted, row["id"] in abridged))
            if todo.id == row["id"] and not is_inserted and todo.id not in abridged:
                _check_repeated(todo, row)
        async for todos in self.load_batches([id for id in abridged if found[id].id == id]):
            whole = {todo.id: todo for todo in todos}
            for row in rows:
                if row["id"] in whole:
                    _check_repeated(whole[row["id"]], row)
        return results

    async def fill_in(self, results: Sequence[Created]) -> None:
        """Add predecessors to the results of a create, and read the abridged todos again in full."""
        if abridged := [result for result in results if result.is_abridged]:
            whole = {todo.id: todo for todo in await self.load({result.todo.id for result in abridged})}
            for result in abridged:
                if result.todo.id not in whole:
                    raise Unavailable(f"todo {result.todo.id} was deleted while it was read", hint="retry the request")
                result.todo = whole[result.todo.id]
                result.is_abridged = False
        await Dependencies(self.db).add_predecessors((result.todo for result in results), with_results=False)

    async def try_insert(self, drafts: Sequence[Draft]) -> list[Created]:
        """Create todos with one cheap statement, outside a transaction. Store none if any needs `create`."""
        todos, rows = {}, []
        repository = drafts[0].repository if drafts else None
        for draft in drafts:
            new = draft.todo
            if new.idempotency_key or new.subject or new.follows or new.requirements or draft.repository != repository:
                return []
            todo = draft.as_plain_todo()
            todos[todo.id] = todo
            rows.append({
                "id": todo.id, "queue": todo.queue, "title": todo.title, "kind": todo.kind, "source": todo.source,
                "event_id": todo.event_id, "payload": todo.payload, "priority": todo.priority,
                "assignee": todo.assignee, "max_attempts": new.max_attempts, "delay_s": new.delay_s,
                "available_at": new.available_at, "trusted": todo.trusted, "created_by": todo.created_by,
            })  # fmt: skip
        try:
            name, values = ("insert_one", rows[0]) if len(rows) == 1 else ("insert", {"rows": rows})
            decided = await self.db.run(f"todos.{name}", repository=repository, **values)
        except UniqueViolation:
            return []
        for id, max_attempts, available_at, now in decided:
            todo = todos[id]
            todo.max_attempts, todo.available_at, todo.created_at, todo.updated_at = (
                max_attempts,
                available_at,
                now,
                now,
            )
        return [Created(todo, True, True) for todo in todos.values()]

    async def upsert(self, rows: Sequence[dict[str, Any]]) -> list[Created]:
        """Create todos and return them in order, or give their content to the live ones that have their queue and key.

        If somebody works on such a one, the new todo follows it, and has the key from now on.
        """
        todos = []
        for row, found in zip(rows, await self.create(rows), strict=True):
            while not found.created:
                known = {"id": found.todo.id, "payload": _json(row["payload"])}
                if await self.db.run("todos.replace", **{**row, **known}):
                    break
                await self.db.run("todos.free_key", id=found.todo.id)
                [found] = await self.create([{**row, "follows": found.todo.id}])
            todos.append(found)
        return todos

    async def claim(self, queues: Collection[str], owner: str, limit: int, wanted: Claim) -> list[Todo]:
        """Take the next todos: highest priority first, then the oldest."""
        [todos] = await self.claim_together(queues, [(owner, wanted)], limit)
        return todos or await self.claim_again(queues, owner, limit, wanted)

    async def claim_again(self, queues: Collection[str], owner: str, limit: int, wanted: Claim) -> list[Todo]:
        """Repeat a claim that found nothing, for as long as there are todos that it should have found."""
        deadline = time.monotonic() + CONTENTION_S
        while await self.db.run("todos.can_claim", queues=queues, owner=owner, trusted_only=wanted.trusted_only):
            [todos] = await self.claim_together(queues, [(owner, wanted)], limit)
            if todos or time.monotonic() > deadline:
                return todos
            await asyncio.sleep(0.001)
        return []

    async def claim_together(
        self, queues: Collection[str], claims: Sequence[tuple[str, Claim]], limit: int
    ) -> list[list[Todo]]:
        """Try once to take `limit` todos: all for one owner, or one each for several with the same `trusted_only`."""
        rows = [
            {
                "place": place,
                "owner": owner,
                "lease_id": new_id("ls"),
                "lease_s": wanted.lease_s,
                "claim_key": wanted.claim_key,
                "prefetch": wanted.prefetch,
            }
            for place, (owner, wanted) in enumerate(claims, 1)
        ]
        async with self.claiming.take(is_needed=limit > len(claims)):
            claimed = await self.db.run(
                "todos.claim",
                rows=rows,
                owners={owner for owner, _ in claims},
                alone=len(claims) == 1,
                queues=queues,
                trusted_only=claims[0][1].trusted_only,
                limit=limit,
            )
        by_lease: dict[object, list[Todo]] = {row["lease_id"]: [] for row in rows}
        for todo in sorted(map(read_todo, claimed), key=lambda todo: (-todo.priority, todo.id)):
            by_lease[todo.lease_id].append(todo)
        return list(by_lease.values())

    async def claim_one(self, id: str, owner: str, lease_s: int | None, claim_key: str | None) -> Todo | None:
        """Take this todo, if it can be claimed now."""
        rows = await self.db.run(
            "todos.claim_one", id=id, owner=owner, lease_s=lease_s, claim_key=claim_key, lease_id=new_id("ls")
        )
        return read_todo(rows[0]) if rows else None

    async def repeat_claim(self, claim_key: str, owner: str, allowed: Allowed = None) -> list[Todo]:
        """Return what the owner still holds of its claim with this key."""
        async with self.repeating.take():
            rows = await self.db.run("todos.repeat_claim", claim_key=claim_key, owner=owner, **guard(allowed))
            return [read_todo(row) for row in rows]

    async def undo_claim(self, ids: Sequence[str], lease_id: str | None) -> list[Row]:
        """Give back the todos of one claim, unless it has been repeated meanwhile."""
        rows = await self.db.run("todos.undo_claim", ids=ids, lease_id=lease_id)
        return await self._end("released", rows, cause="undone")

    async def queues_with_room(self, queues: Collection[str]) -> list[str]:
        """Return the queues that give out work, and let nobody else pass their limits until the transaction ends."""
        await self.db.run("todos.lock_queues", queues=queues)
        return [name for (name,) in await self.db.run("todos.queues_with_room", queues=queues)]

    async def leases(self, ids: Collection[str]) -> dict[str, str | None]:
        """Return the current lease of each todo."""
        return dict(await self.db.run("todos.leases", ids=ids))

    async def heartbeat(self, leases: Sequence[Lease], allowed: Allowed = None) -> set[str]:
        """Prolong leases, and return the ids of the todos that are still the caller's."""
        rows = [vars(lease) for lease in leases]
        return {id for (id,) in await self.db.run("todos.heartbeat", rows=rows, **guard(allowed))}

    async def complete(
        self,
        outcomes: Sequence[Outcome],
        skip_queues: Collection[str] = (),
        *,
        skip_linked: bool = False,
        has_verdict: bool = False,
        allowed: Allowed = None,
    ) -> list[Row]:
        """Finish todos, and return those that were still the caller's, each with its duration in ms and its subject."""
        rows = [{"id": each.id, "lease_id": each.lease_id, "result": each.result} for each in outcomes]
        for row, outcome in zip(rows, outcomes, strict=True):
            if type(outcome) is Completion:  # isinstance is slow for pydantic's models
                row["work"] = outcome.work.dump()
        return await self.db.run(
            "todos.complete",
            rows=rows,
            skip_queues=skip_queues,
            skip_linked=skip_linked,
            has_verdict=has_verdict,
            **guard(allowed),
        )

    async def fail(self, outcomes: Sequence[Outcome], allowed: Allowed = None) -> list[Row]:
        """Let todos wait for another attempt, or make them dead letters."""
        rows = [{**vars(outcome), "jitter": random.uniform(1, 1.1)} for outcome in outcomes]
        return await self._record("todos.fail", rows, allowed)

    async def release(self, outcomes: Sequence[Outcome], allowed: Allowed = None) -> list[Row]:
        """Give todos back as if they had not been claimed."""
        return await self._record("todos.release", [vars(outcome) for outcome in outcomes], allowed)

    async def ask(self, outcomes: Sequence[Outcome], allowed: Allowed = None) -> list[Row]:
        """Release todos, and block each until the question in its note is answered."""
        rows = [{**vars(each), "outcome": "released"} for each in outcomes]
        changed = await self._record("todos.release", rows, allowed)
        if ids := {id for id, *_ in changed}:
            await self.db.run("blocking.ask", ids=ids)
            await self.db.run("blocking.add_questions", rows=[vars(each) for each in outcomes if each.id in ids])
        return changed

    async def questions(self, ids: Collection[str]) -> list[Question]:
        """Return the questions of these todos, oldest first."""
        return [Question(*row) for row in await self.db.run("blocking.questions", ids=ids)]

    async def idle_subjects(self) -> list[str]:
        """Return the subjects that have blocked todos and no active one."""
        return [subject for (subject,) in await self.db.run("blocking.idle_subjects")]

    async def advance(self, subjects: Collection[str]) -> list[Row]:
        """Activate and return the oldest todo of each of these subjects that has no active one."""
        return await self.db.run("blocking.advance", rows=[{"name": name} for name in subjects])

    async def next_unapproved(self, queues: Collection[str], owner: str) -> list[Row]:
        """Return id and queue of each queue's oldest todo that waits only for approval."""
        return await self.db.run("blocking.next_unapproved", queues=queues, owner=owner)

    async def move_leases(self, longest_gap_ms: float) -> None:
        """Move all that ends or waits, if this was last called longer ago, or if the clock was set."""
        for (gap_ms,) in await self.db.run("todos.measure_gap"):
            if abs(gap_ms) > longest_gap_ms:
                for part in ("leases", "agents", "deliveries", "checkers"):
                    await self.db.run(f"todos.move_{part}", by_ms=gap_ms)

    async def renew(self) -> None:
        """Prolong the leases of agents that have worked, or that wait for something."""
        await self.db.run("todos.renew")
        await self.db.run("holders.keep_waiting")

    async def awaiting_steps_or_check(self, owner: str) -> set[str]:
        """Return the ids of the owner's todos that are being checked, or whose steps are still under way."""
        return {id for (id,) in await self.db.run("holders.awaiting_steps_or_check", owner=owner)}

    async def give_back(self, gone: Collection[str], stopped: Collection[str] = ()) -> list[Row]:
        """Take all todos from agents that have gone, and return them."""
        rows = await self.db.run("todos.give_back", gone=gone, stopped=stopped)
        return await self._end("released", rows, cause="exit")

    async def remind(self) -> list[tuple[str, str]]:
        """Give ten minutes more to agents that hold a todo and do nothing, once; return each todo's id and owner."""
        return [(id, owner) for id, owner in await self.db.run("todos.remind")]

    async def expire(self, embedded: bool) -> list[Row]:
        """End the leases that have run out, and return their todos."""
        return await self._end("expired", await self.db.run("todos.expire", embedded=embedded))

    async def recorded(self, outcome: Outcome) -> bool:
        """Say whether the attempt is known to have ended so."""
        values = {
            "id": outcome.id,
            "lease_id": outcome.lease_id,
            "outcome": outcome.outcome.replace("asked", "released"),
        }
        return bool(await self.db.run("todos.recorded", **values))

    async def make_available(self) -> list[Row]:
        """End the waiting of todos whose time has come, and return them."""
        return await self.db.run("todos.make_available")

    async def release_followers(self) -> list[Row]:
        """End the waiting of todos that follow one that has ended, and return them."""
        return await self.db.run("todos.release_followers")

    async def successor(self, id: str) -> str | None:
        """Return the id of the live todo that has taken this one's idempotency key."""
        rows = await self.db.run("todos.successor", id=id)
        return rows[0][0] if rows else None

    async def change(self, verb: str, id: str, **values: Any) -> bool:
        """Run the statement of a verb such as `retry`, and return whether the todo's state allowed it."""
        return bool(await self.db.run(f"todos.{verb}", id=id, **values))

    async def update(self, id: str, changes: Changes, *, updated_at: int | None = None) -> bool:
        """Update a pending todo; with `updated_at`, only if that is the time of its last change."""
        values = {**vars(changes), "payload": None if changes.payload is None else _json(changes.payload)}
        return bool(await self.db.run("todos.update", id=id, updated_at=updated_at, **values))

    async def set_requirements(self, id: str, *, old: Sequence[Requirement], new: Sequence[Requirement]) -> None:
        """Replace the requirements of a todo that is not done, unless somebody else just has."""
        values = {"old": dump_requirements(old), "new": dump_requirements(new)}
        await self.db.run("todos.set_requirements", id=id, **values)

    async def load(self, ids: Collection[str]) -> list[Todo]:
        """Return whole todos, oldest first."""
        return [read_todo(row) for row in await self.db.run("todos.load", ids=ids)]

    async def load_batches(self, ids: Collection[str]) -> AsyncIterator[list[Todo]]:
        """Yield whole todos, oldest first, as many at a time as fit into a batch."""
        left = set(ids)
        while left and (todos := [read_todo(row) for row in await self.db.run("todos.load_batch", ids=left)]):
            left -= {todo.id for todo in todos}
            yield todos

    async def add_rejection(
        self, id: str, lease_id: str, *, agent: str, reason: str, number: int | None = None
    ) -> None:
        shown = reason if len(reason) <= MAX_REASON else f"{reason[:MAX_REASON]}…"
        await self.db.run("todos.add_rejection", id=id, lease_id=lease_id, number=number, agent=agent, reason=shown)

    async def rejections(self, id: str) -> list[Rejection]:
        return [Rejection(*row) for row in await self.db.run("todos.rejections", id=id)]

    async def attempts(self, ids: Collection[str], limit: int = 50) -> list[Attempt]:
        """Return the last attempts that did not finish each of these todos, oldest first."""
        return [Attempt(*row) for row in await self.db.run("todos.attempts", ids=ids, limit=limit)]

    async def prepare_retries(self, ids: Collection[str], *, by: str) -> list[Retry]:
        """Lock the failed ones among these todos, and return what a retry is about to overwrite."""
        return [Retry(*row) for row in await self.db.run("todos.before_retry", ids=ids, name=by)]

    async def add_retries(self, retries: Sequence[Retry]) -> None:
        if retries:
            await self.db.run("todos.add_retries", rows=[vars(retry) for retry in retries])

    async def retries(self, id: str) -> list[Retry]:
        return [Retry(*row) for row in await self.db.run("todos.retries", id=id)]

    async def find(self, queues: Collection[str], wanted: TodoFilter) -> list[Todo]:
        """Return todos without payload, result and lease, newest first."""
        statement = f"todos.find_{wanted.state}" if wanted.state in ("dead", "blocked") else "todos.find"
        if wanted.subject:
            statement = "todos.find_by_subject"
        ids = [id for (id,) in await self.db.run(statement, queues=queues, **vars(wanted))]
        return await self.get_all(ids)

    async def get_all(self, ids: Sequence[str]) -> list[Todo]:
        """Return todos in this order, without payload, result and lease."""
        todos = {row[0]: read_todo(row) for row in await self.db.run("todos.list", ids=ids)}
        blocked = (todo for todo in todos.values() if todo.blocked == "dependency")
        await Dependencies(self.db).add_predecessors(blocked, with_results=False)
        return [todos[id] for id in ids if id in todos]

    async def _record(self, statement: str, outcomes: Sequence[dict[str, Any]], allowed: Allowed) -> list[Row]:
        """End attempts, and keep what the next ones should know."""
        if not outcomes:
            return []
        changed = await self.db.run(statement, rows=outcomes, **guard(allowed))
        ended = {id for id, *_ in changed}
        await self.db.run("todos.record", rows=[outcome for outcome in outcomes if outcome["id"] in ended])
        return changed

    async def _end(self, outcome: str, rows: Sequence[Row], cause: str | None = None) -> list[Row]:
        """Keep what the next attempts should know about leases that have ended by themselves."""
        ended = [
            {"id": id, "outcome": outcome, "lease_id": lease, "note": note, "cause": cause}
            for id, *_, lease, note in rows
        ]
        if ended:
            await self.db.run("todos.record", rows=ended)
        return [row[:4] for row in rows]


def guard(allowed: Allowed) -> dict[str, Any]:
    """Return the values for the fragment `todos.is_allowed`."""
    return {"allows_all": allowed is None, "allowed": allowed or ()}


def _check_repeated(todo: Todo, row: dict[str, Any]) -> None:
    """Raise Conflict unless a new todo has the content of the stored one with its id."""
    if (todo.queue, todo.title, from_json(todo.payload or "null")) != (row["queue"], row["title"], row["payload"]):
        raise Conflict(f"there is another todo {todo.id}", field="id")


def _sparse(rows: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    """Leave out nulls, which the database would have to parse."""
    return [{key: value for key, value in row.items() if value is not None} for row in rows]


def _json(value: Any) -> str:
    return to_json(value).decode()
