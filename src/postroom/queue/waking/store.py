"""Reads the snapshot for a decision. Its cost depends on the number of agents, not on that of todos."""

import json
from collections import Counter

from postroom.core.db import Database
from postroom.queue.waking.decide import is_backing_off
from postroom.queue.waking.model import Candidate, Listener, Misses, Snapshot, Wake

LOOKAHEAD = 20
"""How many more todos of a queue are read than it has listeners, since they may have passed over the first ones."""
OVERLAP_MS = 1000
"""A change becomes visible a moment after the time that it records."""
FIRST_LOOKBACK_MS = 600_000


class WakeStore:
    """Loads agents, their notices and the todos that they could claim."""

    def __init__(self, db: Database) -> None:
        self._db = db
        self._credited_at: int | None = None

    async def load(self) -> Snapshot:
        wakes = [Wake(*row) for row in await self._db.run("wakes.current")]
        snapshot = Snapshot(now=0, agents={}, wakes=wakes, room={})
        unproductive = []
        for *columns, allowed_queues, is_unproductive, now in await self._db.run("wakes.agents"):
            agent = Listener(*columns)
            agent.allowed_queues = json.loads(allowed_queues or "null")
            snapshot.agents[agent.name] = agent
            snapshot.now = now
            if is_unproductive:
                unproductive.append(agent.launch)
        if not snapshot.agents:
            return snapshot

        await self._credit_work(unproductive, snapshot.now)
        available = [agent.name for agent in snapshot.agents.values() if agent.is_available]
        if available:
            snapshot.room = dict(await self._db.run("wakes.room"))
        if not snapshot.room:
            return snapshot

        for name, queue in await self._db.run("wakes.subscriptions", agents=available):
            snapshot.agents[name].queues.add(queue)
        for name, is_assigned, count, last_at in await self._db.run("wakes.misses_of_agents", agents=available):
            snapshot.agents[name].misses[bool(is_assigned)] = Misses(count, last_at)
        ids = await self._find_next(snapshot)
        ids.update(wake.todo_id for wake in wakes)
        if ids:
            snapshot.todos = {row[0]: Candidate(*row) for row in await self._db.run("wakes.candidates", ids=ids)}
            for id, name, count, last_at in await self._db.run("wakes.misses_of_todos", ids=list(snapshot.todos)):
                snapshot.todos[id].misses[name] = Misses(count, last_at)
        return snapshot

    async def _credit_work(self, launches: list[str], now: int) -> None:
        since = min(self._credited_at or now - FIRST_LOOKBACK_MS, now) - OVERLAP_MS
        if launches:
            await self._db.run("wakes.credit_work", since=since, launches=launches)
        self._credited_at = now

    async def _find_next(self, snapshot: Snapshot) -> set[str]:
        """Return the ids of the first todos for the agents that could get a notice."""
        told = {wake.agent for wake in snapshot.wakes}
        lines: set[tuple[str, str | None, bool]] = set()
        listeners: Counter[str] = Counter()
        for agent in snapshot.agents.values():
            listeners.update(agent.queues)
            if not agent.is_available or agent.name in told:
                continue
            trusted_only = bool(agent.has_checker)
            queues = set(filter(agent.may_use, snapshot.room))
            if not is_backing_off(agent.misses.get(True), snapshot.now):
                lines.update((queue, agent.name, trusted_only) for queue in queues)
            if not is_backing_off(agent.misses.get(False), snapshot.now):
                lines.update((queue, None, trusted_only) for queue in queues & agent.queues)
        if not lines:
            return set()
        rows = [{"queue": queue, "agent": agent, "trusted_only": is_set} for queue, agent, is_set in lines]
        limit = max(listeners.values(), default=0) + LOOKAHEAD
        return {id for (id,) in await self._db.run("wakes.next", rows=rows, limit=limit)}
