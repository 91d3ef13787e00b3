"""Todos that wait for others. A todo is unblocked from its predecessors' states, so there is no counter to go wrong."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from graphlib import CycleError, TopologicalSorter

from postroom.core.db import Database, Row, Transaction
from postroom.errors import Invalid, NotFound
from postroom.queue.todos.lineage import read_lineage
from postroom.queue.todos.model import Created, Predecessor, Todo
from postroom.queue.todos.requests import NewTodo

MAX_DEPENDENCIES = 50_000
"""In one request."""
MAX_NAMED = 8
RESULTS_BYTES = 256 * 1024
"""How much of its predecessors' results a todo carries."""


@dataclass(kw_only=True)
class Settled:
    """The effect of changes on dependents. Rows are id, queue, state, owner and subject."""

    affected: list[str]
    unblocked: list[Row] = field(default_factory=list)
    cancelled: list[Row] = field(default_factory=list)


def check_graph(after: Mapping[str, Collection[str]]) -> None:
    """Raise Invalid if there are too many dependencies, or a cycle."""
    if sum(map(len, after.values())) > MAX_DEPENDENCIES:
        raise Invalid(f"more than {MAX_DEPENDENCIES:,} dependencies in one request", field="after")
    try:
        TopologicalSorter(after).prepare()
    except CycleError as error:
        cycle = error.args[1][::-1]
        if left_out := len(cycle[MAX_NAMED:-1]):
            cycle[MAX_NAMED:-1] = [f"{left_out:,} more"]
        raise Invalid(f"a cycle: {' after '.join(cycle)}", field="after") from None


class Dependencies:
    """The table `dependencies`. Methods that write need a transaction."""

    def __init__(self, db: Database | Transaction) -> None:
        self.db = db

    async def queues_of(self, ids: Collection[str]) -> dict[str, str]:
        """Return the queue of each of these todos that exists."""
        return dict(await self.db.run("dependencies.queues", ids=ids))

    async def mark(self, ids: Collection[str]) -> None:
        """Make these todos linked; raise NotFound if one does not exist."""
        if missing := set(ids) - {id for (id,) in await self.db.run("dependencies.mark", ids=ids)}:
            raise NotFound(f"there is no todo {min(missing)}", field="after")

    async def link(self, new: Sequence[NewTodo], results: Sequence[Created]) -> list[str]:
        """Store the dependencies of the todos that were just inserted, and return the ids of those that have any."""
        pairs = list(zip(new, results, strict=True))
        stored_id = {todo.id: result.todo.id for todo, result in pairs}  # differs if its idempotency key was taken
        dependents = {result.todo.id: todo for todo, result in pairs if result.is_inserted and todo.after}
        after = {id: {stored_id.get(each, each) for each in todo.after} for id, todo in dependents.items()}
        check_graph(after)
        await self.mark(set().union(*after.values()) - dependents.keys())
        rows = [
            {
                "todo_id": id,
                "after_id": each,
                "on_failure": todo.on_failure,
                "wait_for": todo.wait_for,
                "revises": each == todo.revises,
            }
            for id, todo in dependents.items()
            for each in after[id]
        ]
        await self.db.run("dependencies.add", rows=rows)
        return list(dependents)

    async def settle(self, changed: Collection[str], *, is_new: bool = False) -> Settled:
        """Unblock or cancel these todos and their dependents, as far as their predecessors' states say so."""
        settled = Settled(affected=[id for (id,) in await self.db.run("dependencies.affected", ids=changed)])
        if not settled.affected:
            return settled
        blocked = {id for id, waits in await self.db.run("dependencies.lock", ids=settled.affected) if waits}
        if blocked:
            await self._inherit_predecessors(blocked)
            settled.unblocked = await self.db.run("dependencies.unblock", ids=sorted(blocked))
            blocked -= {row[0] for row in settled.unblocked}
        if blocked and (
            doomed := await self.db.run("dependencies.doomed", ids=blocked, changed=changed, is_new=is_new)
        ):
            rows = [{"id": id, "cause": cause} for id, cause in sorted(doomed)]
            settled.cancelled = await self.db.run("dependencies.cancel", rows=rows)
        return settled

    async def _inherit_predecessors(self, ids: Collection[str]) -> None:
        """Let todos that go on without a cancelled predecessor wait for the unfinished todos before that one.

        The search takes no locks, so a todo that it finds may be cancelled before `mark` locks it. That cancellation
        cannot see the new dependency. The search is therefore repeated until it finds nothing new.
        """
        while bridges := await self.db.run("dependencies.bridges", ids=ids):
            await self.mark({after_id for _, after_id in bridges})
            rows = [
                {"todo_id": todo_id, "after_id": after_id, "on_failure": "run", "wait_for": "done"}
                for todo_id, after_id in bridges
            ]
            await self.db.run("dependencies.add", rows=rows)

    async def add_predecessors(self, todos: Iterable[Todo], *, with_results: bool = True) -> None:
        """Fill in `after`."""
        if not (linked := [todo for todo in todos if todo.linked]):
            return
        found = defaultdict(list)
        budget = RESULTS_BYTES if with_results else 0
        for id, *row in await self.db.run("dependencies.predecessors", ids=[todo.id for todo in linked], budget=budget):
            found[id].append(Predecessor(*row))
        for todo in linked:
            todo.after = tuple(found[todo.id])
        ids = [todo.id for todo in linked if any(each.work and each.work.commit for each in todo.after)]
        for (id,) in await self.db.run("lineage.after_strangers", ids=ids) if ids else ():
            works = {handover.todo_id: handover.work for handover in (await read_lineage(self.db, id)).predecessors}
            for predecessor in found[id]:
                predecessor.work = works.get(predecessor.id, predecessor.work)
