"""The rule of waking: while agents could claim todos, as many of them have a notice as there are such todos.

A notice costs a model turn. So an agent has one at a time, and a todo wakes one agent at a time.
"""

from collections import Counter

from postroom.queue.waking.model import Candidate, Decision, Listener, Misses, Snapshot, Wake, WakeState

TIMEOUT_MS = 60_000
"""How long a notice may take to arrive, and then its agent to claim, before the next agent is told."""
BACKOFF_MS = (60_000, 300_000, 1_200_000, 3_600_000)
"""The pause after each miss. The last one repeats."""


def decide(snapshot: Snapshot) -> Decision:
    """Return what makes the notices agree with the state. Deciding again afterwards changes nothing."""
    decision = Decision()
    agents = {name: agent for name, agent in snapshot.agents.items() if agent.is_available}
    todos = dict(snapshot.todos)
    offered: Counter[str] = Counter()
    movable: dict[str, Wake] = {}
    for wake in snapshot.wakes:
        state = _next_state(wake, snapshot, offered)
        if state != wake.state:
            decision.changes.append((wake, state))
        elif state == "open" and wake.delivery == "pending" and not agents[wake.agent].is_idle:
            movable[wake.agent] = wake  # another agent may have become idle first
        else:
            del agents[wake.agent]
            if state == "open":
                todo = todos.pop(wake.todo_id)
                offered[todo.queue] += 1
    if decision.changes:  # they change the backoffs, so new notices follow from the next snapshot
        return decision

    matching = _Matching(list(agents.values()), movable, snapshot.now)
    for todo in todos.values():
        if _has_room(todo, snapshot, offered) and matching.add(todo):
            offered[todo.queue] += 1
    for name, wake in movable.items():
        if name in matching.todos and matching.todos[name].id == wake.todo_id:
            del matching.todos[name]
        else:
            decision.changes.append((wake, "closed"))
    decision.new = [(agents[name], todo) for name, todo in matching.todos.items()]
    return decision


def is_backing_off(misses: Misses | None, now: int) -> bool:
    """Return whether the pause after the last miss still lasts. Setting the clock back does not prolong it much."""
    if misses is None:
        return False
    pause_ms = BACKOFF_MS[min(misses.count, len(BACKOFF_MS)) - 1]
    return abs(now - misses.last_at) < pause_ms


def is_foreign(agent: Listener, todo: Candidate) -> bool:
    """Return whether the todo is known to come from another repository than the agent's."""
    return bool(agent.repository and todo.repository and agent.repository != todo.repository)


def _next_state(wake: Wake, snapshot: Snapshot, offered: Counter[str]) -> WakeState:
    agent = snapshot.agents.get(wake.agent)
    todo = snapshot.todos.get(wake.todo_id)
    if agent is None or agent.launch != wake.launch or not agent.is_available:
        return "closed"
    if todo is None or todo.claimed_at != wake.todo_claimed_at or not _is_for(agent, todo):
        return "closed"
    if wake.is_spent or not _has_room(todo, snapshot, offered if wake.state == "open" else Counter()):
        return "closed"
    if wake.delivery == "failed":
        return "ignored"
    if abs(snapshot.now - (wake.delivered_at or wake.sent_at)) < TIMEOUT_MS:
        return wake.state
    return "ignored" if wake.delivered_at else "overdue"


def _has_room(todo: Candidate, snapshot: Snapshot, offered: Counter[str]) -> bool:
    room = snapshot.room.get(todo.queue, 0)
    return room is None or offered[todo.queue] < room


def _is_for(agent: Listener, todo: Candidate) -> bool:
    if agent.has_checker and not todo.is_trusted:
        return False
    if todo.assignee:
        return todo.assignee == agent.name and agent.may_use(todo.queue)
    return todo.queue in agent.queues and agent.may_use(todo.queue)


class _Matching:
    """Pairs as many todos as possible with agents. A todo that was added earlier always keeps an agent."""

    def __init__(self, agents: list[Listener], queued: dict[str, Wake], now: int) -> None:
        self._agents = agents
        self._queued = queued
        self._now = now
        self._tried: set[str] = set()
        self.todos: dict[str, Candidate] = {}
        """By agent."""

    def add(self, todo: Candidate) -> bool:
        """Find an agent for the todo, and return whether there is one."""
        if len(self.todos) == len(self._agents) or not self._place(todo):
            return False
        self._tried.clear()
        return True

    def _place(self, todo: Candidate) -> bool:
        """Give the todo to its best free agent, or else to one whose todo another agent can take."""
        suitable = [agent for agent in self._agents if agent.name not in self._tried and self._may_wake(agent, todo)]
        free = [agent for agent in suitable if agent.name not in self.todos]
        if free:
            best = min(free, key=lambda agent: self._rank(agent, todo))
            self.todos[best.name] = todo
            return True
        self._tried.update(agent.name for agent in suitable)
        for agent in suitable:
            if self._place(self.todos[agent.name]):
                self.todos[agent.name] = todo
                return True
        return False

    def _may_wake(self, agent: Listener, todo: Candidate) -> bool:
        if not _is_for(agent, todo) or is_backing_off(todo.misses.get(agent.name), self._now):
            return False
        return not is_backing_off(agent.misses.get(bool(todo.assignee)), self._now)

    def _rank(self, agent: Listener, todo: Candidate) -> tuple[int | str, ...]:
        """Return a key that sorts the preferred agent first."""
        misses = todo.misses.get(agent.name)
        queued = self._queued.get(agent.name)
        is_last_owner = agent.name == todo.last_owner
        return (
            misses.count if misses else 0,
            is_foreign(agent, todo) and not is_last_owner,
            not agent.is_idle,
            not is_last_owner,
            bool(todo.repository) and agent.repository != todo.repository,
            agent.holds_todo,
            agent.name == todo.created_by,
            queued is None or queued.todo_id != todo.id,
            -agent.attached_at,
            agent.name,
        )
