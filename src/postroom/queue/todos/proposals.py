"""Stores the outcomes that agents have proposed. A proposal belongs to a lease, which the agent keeps meanwhile."""

import json

from postroom.core.db import Database, Transaction
from postroom.queue.todos.requests import Completion, Outcome


class Proposals:
    """The table `proposals`. Where no lease is given, a method applies to all leases of the todo."""

    def __init__(self, db: Database | Transaction) -> None:
        self._db = db

    async def add(self, outcome: Outcome) -> bool:
        """Store an outcome if it names the todo's current lease. It keeps the tests for which it names no others."""
        _, earlier = await self.latest(outcome.id, outcome.lease_id)
        if earlier and earlier.tests:
            outcome = outcome.model_copy(update={"tests": earlier.tests | (outcome.tests or {})})
        stored = outcome.model_dump_json(include=set(Completion.model_fields))
        return bool(await self._db.run("proposals.add", todo_id=outcome.id, lease_id=outcome.lease_id, outcome=stored))

    async def latest(self, todo_id: str, lease_id: str | None = None) -> tuple[int, Outcome | None]:
        """Return how many outcomes were proposed under a lease, and the last one."""
        for number, outcome in await self._db.run("proposals.latest", todo_id=todo_id, lease_id=lease_id):
            kind = Completion if "work" in json.loads(outcome) else Outcome
            return number, kind.model_validate_json(outcome)
        return 0, None

    async def discard(self, todo_id: str, lease_id: str | None = None) -> None:
        await self._db.run("proposals.discard", todo_id=todo_id, lease_id=lease_id)
