"""How other parts learn that todos changed: observers inside the transaction, signals after the commit."""

from collections.abc import Awaitable, Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Literal, TypeVar

from postroom.core.db import MOST_CHANGES, Change, Database, Row, Transaction, UniqueViolation
from postroom.core.db.engine import LIMIT_S
from postroom.errors import Unavailable
from postroom.queue.queues.model import OUTBOX
from postroom.queue.queues.service import Queues
from postroom.queue.todos import metrics
from postroom.queue.todos.dependencies import Dependencies
from postroom.queue.todos.model import Todo
from postroom.queue.todos.store import TodoStore

T = TypeVar("T")
Kind = Literal["created", "claimed", "blocked", "asked", "requeued", "done", "failed", "dead", "cancelled"]
"""`blocked` means for approval, and `failed` that another attempt follows. `requeued` means released, expired with
attempts left, retried, approved or answered. The end of a delay and the renewal of a lease are not transitions."""


@dataclass(frozen=True)
class Transition:
    """What happened to a todo, and the todo afterwards."""

    kind: Kind
    todo: Todo


@dataclass
class TodoTransaction:
    """A transaction that remembers the todos that it creates or replaces, to announce them after the commit."""

    inner: Transaction
    created: list[Todo] = field(default_factory=list)
    replaced: list[Todo] = field(default_factory=list)
    settled: list[Row] = field(default_factory=list)
    """The dependents that it has unblocked or cancelled."""
    changes: list[Change] = field(default_factory=list)
    """Further signals to publish after the commit."""

    async def run(self, name: str, /, **values: Any) -> list[Row]:
        """Run a named statement."""
        return await self.inner.run(name, **values)

    async def execute(self, sql: str) -> list[Row]:
        """Run SQL that is in no file."""
        return await self.inner.execute(sql)


@dataclass(kw_only=True)
class Observer:
    """A subscription to transitions. Its owner may change `kinds` and `queues` at any time."""

    handle: Callable[[TodoTransaction, Sequence[Transition]], Awaitable[None]]
    """Runs in the transaction, and again after a deadlock, so it only runs statements. An error undoes the change."""
    kinds: Collection[Kind]
    queues: Collection[str] | None = None
    """None means all queues except the outbox."""

    def covers(self, queue: str) -> bool:
        """Return whether the subscription includes this queue."""
        return queue != OUTBOX if self.queues is None else queue in self.queues


class Transitions:
    """Calls observers and publishes signals. A create, claim or completion that nobody observes stays one statement."""

    def __init__(self, db: Database, queues: Queues) -> None:
        self.db = db
        self.queues = queues
        self.observers: list[Observer] = []
        self.on_linked: list[Callable[[TodoTransaction, Sequence[str]], Awaitable[None]]] = []
        """Called in the transaction with the linked todos that changed, and their dependents. Not for claims."""

    def is_observed(self, kind: Kind, queues: Collection[str]) -> bool:
        """Return whether this transition has an observer in any of these queues."""
        return any(kind in each.kinds and any(map(each.covers, queues)) for each in self.observers)

    def observed_queues(self, kind: Kind) -> set[str] | None:
        """Return the queues in which this transition has an observer, or None for all."""
        scopes = [each.queues for each in self.observers if kind in each.kinds]
        return None if None in scopes else {queue for scope in scopes for queue in scope or ()}

    async def transaction(self, work: Callable[[TodoTransaction], Awaitable[T]], limit_s: float = LIMIT_S) -> T:
        """Run a transaction, then announce the todos that it or its observers created."""

        async def attempt(inner: Transaction) -> tuple[TodoTransaction, T]:
            tx = TodoTransaction(inner)
            return tx, await work(tx)

        tx, result = await self.db.transaction(attempt, limit_s)
        if tx.changes:
            self.db.signals.publish(tx.changes)
        await self.announce(tx.created, tx.replaced)
        self.publish([row[:4] for row in tx.settled])
        await self.advance(row[4] for row in tx.settled)
        return result

    async def apply(self, change: Callable[[Transaction], Awaitable[list[Row]]]) -> list[Row]:
        """Make a change and call its observers, in one transaction. The change's rows begin with id and queue."""

        async def work(tx: TodoTransaction) -> list[Row]:
            changed = await change(tx)
            await self.report_rows(tx, changed)
            return changed

        return await self.transaction(work)

    async def report_rows(self, tx: TodoTransaction, changed: Sequence[Row]) -> None:
        """Call the observers of changed todos and settle their dependents. Each row begins with id and queue."""
        await self._observe_rows(tx, changed)
        await self.settle(tx, [id for id, queue, *_ in changed if queue != OUTBOX])

    async def settle(self, tx: TodoTransaction, ids: Collection[str], *, is_new: bool = False) -> None:
        """Unblock or cancel what waits for these todos, and in turn what waits for the cancelled ones."""
        affected: set[str] = set()
        while ids:
            settled = await Dependencies(tx).settle(ids, is_new=is_new)
            affected.update(settled.affected)
            tx.settled += settled.unblocked + settled.cancelled
            await self._observe_rows(tx, settled.cancelled)
            ids = [row[0] for row in settled.cancelled]
        for handle in self.on_linked if affected else ():
            await handle(tx, sorted(affected))

    async def _observe_rows(self, tx: TodoTransaction, changed: Sequence[Row]) -> None:
        if ids := [id for id, queue, *_ in changed if any(o.kinds and o.covers(queue) for o in self.observers)]:
            async for todos in TodoStore(tx).load_batches(ids):
                await self.report(tx, [Transition(_kind_of(todo), todo) for todo in todos])

    async def report(self, tx: TodoTransaction, transitions: Sequence[Transition]) -> None:
        """Call each observer with the transitions that it subscribes to."""
        for observer in self.observers:
            if seen := [t for t in transitions if t.kind in observer.kinds and observer.covers(t.todo.queue)]:
                await observer.handle(tx, seen)

    async def announce(self, created: Sequence[Todo], replaced: Sequence[Todo] = ()) -> None:
        """Count and publish committed todos, and activate those whose subject is idle, also in the given objects."""
        if todos := [*created, *replaced]:
            metrics.created(todo.queue for todo in created)
            self.publish_todos(todo for todo in todos if not todo.subject)
            # A signal before the activation would wake claimers and notices for nothing.
            active = await self.advance(todo.subject for todo in todos)
            self.publish_todos(todo for todo in todos if todo.subject and todo.id not in active)
            for todo in todos:
                if todo.id in active:
                    todo.blocked = None

    async def advance(self, subjects: Iterable[str | None]) -> set[str]:
        """Activate the next todo of each idle subject, and return their ids. The tick repeats what fails here."""
        active: list[Row] = []
        if names := {subject for subject in subjects if subject}:
            with suppress(UniqueViolation, Unavailable):
                active = await TodoStore(self.db).advance(names)
            self.publish(active)
        return {id for id, *_ in active}

    def publish_todos(self, todos: Iterable[Todo]) -> None:
        """Signal that these todos have changed."""
        self.publish([(todo.id, todo.queue, todo.state, todo.owner) for todo in todos])

    def publish(self, changed: Collection[Row]) -> None:
        """Signal changes, given as id, queue, state and owner. For a large batch only the queues are named."""
        if len(changed) > MOST_CHANGES:
            changed = {("", queue, state, None) for _, queue, state, _ in changed}
        changes = []
        for id, queue, state, owner in changed:
            makes_room = state != "claimed" and self.queues.has_limit(queue)
            topic = "queue" if state == "pending" or makes_room else "todos"
            changes.append(Change(OUTBOX) if queue == OUTBOX else Change(f"{topic}:{queue}", id, state, owner))
        self.db.signals.publish(changes)


def _kind_of(todo: Todo) -> Kind:
    if todo.reason:
        return "cancelled" if todo.reason == "cancelled" else "dead"
    if todo.state != "pending":
        return todo.state
    return "asked" if todo.blocked == "answer" else "blocked" if todo.blocked == "approval" else "requeued"
