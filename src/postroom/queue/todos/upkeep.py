"""What the tick does to todos: it ends delays and leases, and unblocks todos whose turn has come."""

import time

from postroom.core.db import Change, Row, Transaction
from postroom.core.db.engine import LIMIT_S
from postroom.mail.identity.service import Agents
from postroom.mail.messages.model import NewMessage
from postroom.mail.messages.store import MessageStore
from postroom.queue.todos import metrics
from postroom.queue.todos.store import TodoStore
from postroom.queue.todos.transitions import TodoTransaction, Transitions

BUDGET_S = 2.0
"""The rest of a backlog is left to the next tick."""
LEASES_LIMIT_S = {"sqlite": 120.0, "postgresql": LIMIT_S}
"""All leases are moved or renewed before any expires. SQLite needs about 2 s for each GB of claimed payloads.

PostgreSQL does not rewrite payloads, and there the limit also bounds the tick's wait for another client's lock.
"""


class Upkeep:
    """Every step is safe to run on several daemons at once."""

    def __init__(self, store: TodoStore, transitions: Transitions, agents: Agents) -> None:
        self.store = store
        self.transitions = transitions
        self.agents = agents

    async def end_delays(self) -> None:
        """Make todos claimable whose delay or backoff is over."""
        deadline = time.monotonic() + BUDGET_S
        while time.monotonic() < deadline and (available := await self.store.make_available()):
            self.transitions.publish(available)

    async def end_leases(self, longest_gap_ms: float, *, embedded: bool) -> None:
        """End the leases that have expired, or whose agents have gone."""
        gone = set(self.agents.gone)
        while await self._end_some_leases(gone, longest_gap_ms, embedded):
            pass
        self.agents.gone -= gone

    async def _end_some_leases(self, gone: set[str], longest_gap_ms: float, embedded: bool) -> bool:
        """Return whether agents that have gone may hold more."""
        stopped = await self.agents.teams.list_stopped() if gone else set()

        async def end(tx: TodoTransaction) -> tuple[list[Row], list[Row], list[Change]]:
            store = TodoStore(tx)
            if not embedded:
                await store.move_leases(longest_gap_ms)
            await store.renew()
            released = await store.give_back(gone, stopped)
            reminders = [] if embedded else await _remind(tx)
            expired = await store.expire(embedded)
            await self.transitions.report_rows(tx, released + expired)
            return released, expired, reminders

        limit_s = LEASES_LIMIT_S[self.transitions.db.dialect]
        released, expired, reminders = await self.transitions.transaction(end, limit_s)
        metrics.ended((queue, "released") for _, queue, _, _ in released)
        metrics.ended((queue, "expired") for _, queue, _, _ in expired)
        self.transitions.publish(released + expired)
        self.transitions.db.signals.publish(reminders)
        return bool(released)

    async def unblock(self) -> None:
        """Unblock the todos whose dependency has ended or whose subject is idle."""
        self.transitions.publish(await self.store.release_followers())
        await self.transitions.advance(await self.store.idle_subjects())


async def _remind(tx: Transaction) -> list[Change]:
    reminders = []
    for id, owner in await TodoStore(tx).remind():
        text = (
            f"You hold todo {id}. Go on with it, complete it, or release it: in ten minutes it goes back to its queue."
        )
        reminders += await MessageStore(tx).send(NewMessage(recipient=owner, kind="reminder", body=text, ttl_s=600))
    return reminders
