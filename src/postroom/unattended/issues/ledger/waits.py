"""Why a queued issue waits, if that is due to the queue or its runners and not to the issue itself."""

from dataclasses import dataclass, replace

from postroom.queue.todos.model import Todo
from postroom.queue.todos.rows import read_todo
from postroom.queue.todos.service import Todos
from postroom.sources.registry import Sources
from postroom.unattended.issues.ledger.model import LedgerEntry, WaitCause
from postroom.unattended.issues.ledger.store import Ledger
from postroom.unattended.issues.ledger.subject_status import SubjectStatus
from postroom.unattended.issues.origin import facts_of, subject_origin
from postroom.unattended.runners.gates.service import Gates
from postroom.unattended.runners.machines.service import Machines
from postroom.unattended.runners.model import PauseCause
from postroom.unattended.runners.status.obstacles import Obstacles

FRONT = 10
"""How many status comments of a repository name a cause that holds up all its issues."""
_OWN_CAUSES = (WaitCause.BLOCKERS, WaitCause.COMPETING_PULL_REQUEST, WaitCause.WRITE_ACCESS, WaitCause.TURN)
_PAUSES: dict[PauseCause, WaitCause] = {
    "budget": WaitCause.BUDGET,
    "rate_limit": WaitCause.HOURLY_LIMIT,
    "usage_limit": WaitCause.USAGE_LIMIT,
    "disk_full": WaitCause.DISK_FULL,
    "broken_base": WaitCause.BROKEN_BASE,
}
_PHRASES = {
    WaitCause.BACKLOG: "the work ahead of it in the queue",
    WaitCause.SLOT: "a free slot on the runner's machine, which is busy with other work",
    WaitCause.BUDGET: "a new daily budget, which begins at midnight UTC",
    WaitCause.HOURLY_LIMIT: "its runner, which has reached its hourly limit on runs",
    WaitCause.USAGE_LIMIT: "the agent's usage limit to reset",
    WaitCause.DISK_FULL: "free disk space on the runner's machine",
    WaitCause.BROKEN_BASE: "a repair of the base branch, on which the checks are broken",
    WaitCause.RUNNER_PAUSED: "its runner, which is paused because of a problem (`postroom status` names it)",
    WaitCause.QUEUE_PAUSED: "its queue to be resumed",
    WaitCause.MACHINE: "the machine that has its unpushed work. If that machine stays offline, another one starts over",
}
"""Each completes "It waits for …" in public. A position or a time in them would cost an edit at each change."""


@dataclass(frozen=True, kw_only=True)
class Waits:
    """Completes the status of a queued subject."""

    todos: Todos
    obstacles: Obstacles
    machines: Machines
    sources: Sources

    async def explain(self, status: SubjectStatus, entry: LedgerEntry | None) -> SubjectStatus:
        """Add what holds up a subject's todo now."""
        todo = status.todo
        if not todo:
            return status
        if todo.blocked == "answer" and (gate := await Gates(self.todos.db).find_open(todo)):
            return replace(status, state=f"waiting for approval of {gate.topic}", approval=gate.approval)
        if entry and status.wait_cause is WaitCause.OPEN_PULL_REQUESTS:
            if await self._is_at_limit(entry):
                return status
            status = _with_cause(status, WaitCause.BACKLOG)
        elif status.waits_for or todo.shown != "waiting" or todo.blocked or todo.available_at:
            return status
        if (await self.todos.queues.get(todo.queue)).paused:
            return _with_cause(status, WaitCause.QUEUE_PAUSED)
        if machine := await self.machines.find_awaited(todo.thread):
            return replace(_with_cause(status, WaitCause.MACHINE), wait_detail=f"{machine.name} is away")
        if obstacle := await self.obstacles.find(todo, str(facts_of(todo).get("repository", ""))):
            cause = _PAUSES.get(obstacle.cause, WaitCause.RUNNER_PAUSED)
            failed_check = obstacle.reason if cause is WaitCause.BROKEN_BASE else ""
            return replace(_with_cause(status, cause), wait_detail=obstacle.description, summary=failed_check)
        if await self.todos.db.run("ledger.has_work_ahead", queue=todo.queue, id=todo.id):
            return _with_cause(status, WaitCause.BACKLOG)
        if self.obstacles.lacks_slot(todo.queue):
            return _with_cause(status, WaitCause.SLOT)
        return status

    async def explain_in_comment(self, status: SubjectStatus, entry: LedgerEntry | None) -> SubjectStatus:
        """Do the same for a status comment. Far back in the queue, that names the backlog, which stays true."""
        status = await self.explain(status, entry)
        todo = status.todo
        if todo and is_shared(status.wait_cause):
            front = await self.front(todo.queue)
            if all(other.id != todo.id for other in front):
                return _with_cause(status, WaitCause.BACKLOG)
        return status

    async def front(self, queue: str) -> list[Todo]:
        """Return the todos of each repository that are next in a queue."""
        return [read_todo(row) for row in await self.todos.db.run("ledger.front", queue=queue, limit=FRONT)]

    async def _is_at_limit(self, entry: LedgerEntry) -> bool:
        """Return whether the limit on open pull requests, which has postponed a start, is still reached."""
        source = self.sources.all.get(entry.source)
        if not source:  # only another daemon knows the limit
            return True
        others = await Ledger(self.todos.db).count_open(subject_origin(source, entry.subject, entry.repository))
        return source.max_open_pull_requests is not None and others >= source.max_open_pull_requests


def is_shared(cause: WaitCause | None) -> bool:
    """Return whether a cause begins and ends for many issues at once."""
    return cause not in (None, WaitCause.BACKLOG, *_OWN_CAUSES)


def _with_cause(status: SubjectStatus, cause: WaitCause) -> SubjectStatus:
    return replace(status, wait_cause=cause, waits_for=_PHRASES[cause], wait_detail="", summary="")
