"""What the owner of a claimed todo does: renew its lease, and end the attempt with an outcome."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import asdict, replace
from functools import partial
from typing import TypeVar

from postroom.core.auth.model import Caller
from postroom.core.db.batch import split_at_locks
from postroom.core.ids import new_id
from postroom.core.inline import Turns
from postroom.core.requirement_results import RequirementResult
from postroom.core.streams import Stream
from postroom.core.work import Checkout, Work
from postroom.errors import Conflict, NotFound, PostroomError
from postroom.queue.queues.service import Queues
from postroom.queue.todos.access import choose, describe_state
from postroom.queue.todos.chunks import Chunks
from postroom.queue.todos.claims import Claims
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Todo
from postroom.queue.todos.reader import Reading, TodoReader
from postroom.queue.todos.requests import Completion, Lease, Outcome
from postroom.queue.todos.requirements import read_claims
from postroom.queue.todos.store import Allowed, TodoStore

HeldT = TypeVar("HeldT", Lease, Outcome)
Refusals = list[PostroomError | None]
"""For each item of a request None, or why it was refused."""
Propose = Callable[[Caller, Outcome], Awaitable[PostroomError | None]]
"""Stores an outcome as a proposal, so that the todo stays claimed until its work is checked. Returns why not.

It gets each outcome of a run's agent, and each completion by an agent with a checker.
"""

WHOLE_ID_LENGTH = len(new_id("td"))


class Leases:
    """Applies heartbeats and outcomes, and explains each one that is refused."""

    def __init__(
        self,
        store: TodoStore,
        reader: TodoReader,
        claims: Claims,
        chunks: Chunks,
        queues: Queues,
        propose: Propose | None,
    ) -> None:
        self._queues = queues
        self._store = store
        self._reader = reader
        self._claims = claims
        self._chunks = chunks
        self._checking = Turns(50)
        """Held while a whole todo is read only to check an outcome or a heartbeat."""
        self._propose = propose

    async def heartbeat(self, caller: Caller, leases: Sequence[Lease]) -> Refusals:
        """Prolong leases, and answer for each one: None, or why it is over."""
        return await self._apply(caller, leases, self._claims.renew)

    async def heartbeat_one(self, caller: Caller, lease: Lease) -> Todo:
        """Prolong one lease; raise Conflict if it is over."""
        lease = await self._with_whole_id(caller, lease)
        _check(await self.heartbeat(caller, [lease]))
        return await self._get(caller, lease.id)

    async def finish(
        self, caller: Caller, outcomes: Sequence[Outcome], claims: Sequence[RequirementResult] = ()
    ) -> Refusals:
        """End attempts, and answer for each one: None, or why it was refused. `claims` are those of a single one."""
        if self._propose and caller.run:  # only its supervisor ends the attempt
            return [await self._propose(caller, outcome) for outcome in outcomes]
        if caller.checkout:
            work = replace(_describe_unchecked(caller, caller.checkout), requirements=list(claims))
            outcomes = [Completion.of(outcome, work) if outcome.outcome == "done" else outcome for outcome in outcomes]
        return await self._apply(caller, outcomes, partial(self._end_or_propose, caller))

    async def finish_one(self, caller: Caller, outcome: Outcome) -> Todo:
        """End one attempt; raise Conflict if the todo is no longer the caller's."""
        return await self._get(caller, await self._finish_single(caller, outcome))

    async def finish_each(self, caller: Caller, outcomes: Sequence[Outcome]) -> Stream[Todo | PostroomError]:
        """End attempts as concurrent calls of `finish_one` would, and return a stream of each todo or error."""
        answers = await asyncio.gather(*(self._finish_and_read(caller, outcome) for outcome in outcomes))
        to_read = [each.id if isinstance(each, Reading) else None for each in answers]
        return self._chunks.stream(answers, to_read, lambda chunk: self._read_all(caller, chunk))

    async def _finish_single(self, caller: Caller, outcome: Outcome) -> str:
        """End one attempt, and return the whole id of its todo."""
        outcome = await self._with_whole_id(caller, outcome)
        claims = []
        if outcome.tests:
            async with self._checking.take():
                claims = read_claims(await self._get(caller, outcome.id), outcome.tests, agent=caller.name)
        _check(await self.finish(caller, [outcome], claims))
        return outcome.id

    async def _end_or_propose(self, caller: Caller, outcomes: Sequence[Outcome], allowed: Allowed) -> set[str]:
        """Return the ids of the todos whose outcomes were applied or proposed.

        The statement itself skips a completion by an agent with a checker. So an ordinary one needs no read before it.
        """
        taken = await self._claims.end(outcomes, allowed)
        if self._propose and len(taken) < len(outcomes):
            held_back = [outcome for outcome in outcomes if outcome.id not in taken and outcome.outcome == "done"]
            if held_back and allowed is not None:
                queues = await Dependencies(self._store.db).queues_of([outcome.id for outcome in held_back])
                held_back = [outcome for outcome in held_back if queues.get(outcome.id) in allowed]
            for outcome in held_back:
                if await self._propose(caller, outcome) is None:
                    taken.add(outcome.id)
        return taken

    async def _finish_and_read(self, caller: Caller, outcome: Outcome) -> Todo | Reading | PostroomError:
        try:
            reading = await self._reader.begin_read(await self._finish_single(caller, outcome))
            return choose(caller, reading.id, [reading.todo]) if reading.todo and reading.is_whole else reading
        except PostroomError as error:
            return error

    async def _read_all(
        self, caller: Caller, chunk: list[Todo | Reading | PostroomError]
    ) -> list[Todo | PostroomError]:
        reads = [self._read(caller, each) for each in chunk if isinstance(each, Reading)]
        loaded = iter(await asyncio.gather(*reads) if reads else ())
        return [next(loaded) if isinstance(each, Reading) else each for each in chunk]

    async def _read(self, caller: Caller, reading: Reading) -> Todo | PostroomError:
        try:
            return choose(caller, reading.id, await self._reader.finish_read(reading, caller.name))
        except PostroomError as error:
            return error

    async def _apply(
        self,
        caller: Caller,
        items: Sequence[HeldT],
        change: Callable[[list[HeldT], Allowed], Awaitable[Collection[str]]],
    ) -> Refusals:
        """Apply one item to each todo: the first with its current lease. A worker may also send an expired one."""
        chosen: dict[str, HeldT] = {}
        contested = {item.id for item in items if chosen.setdefault(item.id, item).lease_id != item.lease_id}
        if contested:
            current = await self._store.leases(contested)
            chosen |= {item.id: item for item in reversed(items) if current.get(item.id) == item.lease_id}

        allowed = self._queues.allowed_names(caller)

        async def send(some: Sequence[HeldT]) -> list[str]:
            return list(await change(list(some), allowed))

        changed = set(await split_at_locks(send, list(chosen.values())))
        if allowed is not None and len(changed) < len(chosen):
            await self._queues.refresh()  # another daemon may have just added one of the caller's queues
            if self._queues.allowed_names(caller) != allowed:
                allowed = self._queues.allowed_names(caller)
                changed.update(await split_at_locks(send, [item for item in chosen.values() if item.id not in changed]))
        return [
            None if item.id in changed and _repeats(item, chosen[item.id]) else await self._refusal(caller, item)
            for item in items
        ]

    async def _with_whole_id(self, caller: Caller, held: HeldT) -> HeldT:
        """Replace a part of a todo's id by the whole id. An id that Postroom has made and that is whole is not read."""
        if len(held.id) == WHOLE_ID_LENGTH:
            return held
        async with self._checking.take():
            return held.model_copy(update={"id": (await self._get(caller, held.id)).id})

    async def _refusal(self, caller: Caller, held: Lease | Outcome) -> PostroomError | None:
        """Say why a lease is over, or return None if this very outcome is stored already."""
        async with self._checking.take():
            try:
                todo = await self._get(caller, held.id)
            except NotFound as error:
                return error
            if isinstance(held, Outcome) and await self._store.recorded(held):
                return None
        if todo.state == "claimed" and todo.owner == caller.name:
            return Conflict(f"todo {held.id} is yours under another lease_id", hint="get_todo shows it")
        hint = "take it back on its page: postroom open" if caller.is_person else "stop, and claim the next todo"
        if caller.is_person and todo.state == "pending":
            hint = f"claim it first: postroom todo claim {todo.id}"
        if caller.is_person and todo.work and not todo.is_finished:
            hint = f"to complete it by hand with the work of {todo.work.agent}: postroom todo accept {todo.id}"
        return Conflict(f"todo {held.id} is not yours: {describe_state(todo)}", hint=hint)

    async def _get(self, caller: Caller, id: str) -> Todo:
        return choose(caller, id, await self._reader.get(id, caller.name))


def _describe_unchecked(caller: Caller, checkout: Checkout) -> Work:
    """A person's branch may have nothing to do with the todo, so later steps are not told to merge it."""
    if caller.is_person:
        return Work(agent=caller.name, verdict="by_hand")
    return Work(**asdict(checkout), agent=caller.name, verdict="unchecked")


def _repeats(item: HeldT, applied: HeldT) -> bool:
    return item is applied or (isinstance(item, Lease) and item.lease_id == applied.lease_id)


def _check(refusals: Sequence[PostroomError | None]) -> None:
    for refusal in refusals:
        if refusal:
            raise refusal
