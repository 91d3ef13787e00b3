"""Create, configure and remove queues."""

from collections.abc import Collection

from postroom.core.auth.model import Caller
from postroom.core.db import Change, Database, Transaction
from postroom.errors import Conflict, NotFound
from postroom.queue.queues.model import OUTBOX, Queue, QueueChanges
from postroom.queue.queues.store import QueueStore


class Queues:
    """All queues. A caller sees those that its token allows."""

    def __init__(self, db: Database) -> None:
        self.db = db
        self.store = QueueStore(db)
        self.known: dict[str, Queue] = {}
        """A cache that each tick refreshes, since other daemons add and change queues too."""

    async def refresh(self) -> None:
        """Read all queues again."""
        self.known = await self.store.read()

    async def get(self, name: str) -> Queue:
        """Return the queue of a stored todo, which another daemon may have just added."""
        if name not in self.known:
            await self.refresh()
        return self.known[name]

    def list_queues(self, caller: Caller) -> list[Queue]:
        """Return the queues that the caller may use."""
        return [queue for queue in self.known.values() if caller.may_use(queue.name) and not queue.removed]

    def allowed_names(self, caller: Caller) -> frozenset[str] | None:
        """Return the names of the caller's queues, as far as they are known, or None if it may use all."""
        return None if caller.queues is None else frozenset(filter(caller.may_use, self.known))

    def has_limit(self, name: str) -> bool:
        """Return whether the queue has a concurrency limit."""
        return name in self.known and self.known[name].max_running is not None

    async def add(self, names: Collection[str]) -> None:
        """Make sure that these queues exist."""
        if missing := {name for name in names if name not in self.known or self.known[name].removed}:
            await self.store.add(missing)
            await self.refresh()

    async def update(self, caller: Caller, name: str, changes: QueueChanges) -> Queue:
        """Update the settings of a queue, and create it if necessary."""
        caller.check_admin()

        async def update(tx: Transaction) -> None:
            await QueueStore(tx).add([name])
            await QueueStore(tx).update(name, changes)

        await self.db.transaction(update)
        await self.refresh()
        self.db.signals.publish([Change(f"queue:{name}")])
        return self.known[name]

    async def remove(self, caller: Caller, name: str) -> None:
        """Remove a queue that has no unfinished todo or dead letter. Its finished todos stay."""
        caller.check_admin()

        async def remove(tx: Transaction) -> None:
            store = QueueStore(tx)
            if name == OUTBOX or not await store.remove(name):
                raise NotFound(f"there is no queue {name}", hint="postroom queue list")
            if not (await store.read())[name].removed:
                hint = f"cancel or dismiss them first: postroom todo list --queue {name}"
                raise Conflict(f"the queue {name} has unfinished todos or dead letters", hint=hint)

        await self.db.transaction(remove)
        await self.refresh()
        self.db.signals.publish([Change(f"queue:{name}")])
