"""The reasons to cancel or postpone a run just before its start."""

from collections.abc import Sequence
from dataclasses import dataclass

from pydantic_core import to_json

from postroom.core.settings import Runner
from postroom.queue.todos.changes import TodoChanges
from postroom.queue.todos.model import Todo
from postroom.queue.todos.service import Todos
from postroom.unattended.issues import decide
from postroom.unattended.issues.briefing.rereading import reread
from postroom.unattended.issues.continuation import redoing
from postroom.unattended.issues.decisions import Decline
from postroom.unattended.issues.external_pulls import starting as external_pulls
from postroom.unattended.issues.model import CATCH_UP, Work
from postroom.unattended.issues.notices.replies import Replies
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.record import Record
from postroom.unattended.issues.start.admission import Admission
from postroom.unattended.issues.start.sides import Side, is_for_agent
from postroom.unattended.issues.trackers import synced
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.start_decision import StartDecision

RETRY_WAITING_S = 600


@dataclass(frozen=True, kw_only=True)
class Vetoes:
    """Checks that a claimed todo is still wanted as it is, and that nothing has to come first."""

    todos: Todos
    replies: Replies
    admission: Admission
    daemon: str

    async def find(self, runner: Runner, sides: Sequence[Side], work: Work) -> StartDecision | None:
        """Return the decision that cancels or postpones a run, if there is a reason to."""
        poll, record = sides[-1]
        todo = work.todo
        if reason := decide.withdrawal(record, work):
            return StartDecision(veto=reason)
        if is_for_agent(todo):
            if reason := decide.outdated(record, work) or await self._redo_missing_work(record, todo):
                return StartDecision(veto=reason)
            reason = await self.admission.check_blockers(sides[0].poll.tracker, record.at_issue, todo)
            if not reason and record.source.is_forge:
                reason = await self.admission.check_competing_pull_requests(poll.forge, record, todo)
            if reason:
                return wait_for(reason)
        reason = external_pulls.find_obstacle(runner, record, work)
        if not reason and is_for_agent(todo):
            reason = await synced.claim(self.todos.db, record, todo)
        if reason:
            return await self.refuse(record.origin, reason)
        return await self._veto_changed_request(sides, work) if is_for_agent(todo) else None

    async def refuse(self, origin: Origin, reason: str) -> StartDecision:
        """Return a veto, and post its reason, which must be our own text."""
        text = f"Postroom has not started, because {reason}."
        await self.todos.transaction(lambda tx: self.replies.say(tx, origin, text))
        return StartDecision(veto=reason)

    async def _redo_missing_work(self, record: Record, todo: Todo) -> str:
        """Replace a catch-up whose work this machine lacks with copies of the original todos, and return why."""
        originals = [work.todo for work in reversed(record.overtaken_by(todo)) if work.todo.kind != CATCH_UP]
        copies = []
        for original in originals:
            rows = await self.todos.db.run("takeover.last_run", todo_id=original.id, lease_id=original.lease_id)
            if rows and Run(*rows[0]).is_missing_at(self.daemon):
                copies.append(await redoing.redo(self.todos, original.id))
        return f"the work to merge is on another machine, and is done again by {', '.join(copies)}" if copies else ""

    async def _veto_changed_request(self, sides: Sequence[Side], work: Work) -> StartDecision | None:
        """Veto a run whose comments were deleted or edited. After an edit, the next claim has the new payload."""
        asking = next((side for side in sides if side.record.source.name == work.todo.source), sides[-1])
        change = await reread(asking.poll, asking.record, work)
        if change is None:
            return None
        if isinstance(change, Decline):
            return StartDecision(veto=change.reason)
        payload = to_json(change).decode()
        await self.todos.transaction(lambda tx: TodoChanges(self.todos, tx).rewrite(work.todo, payload))
        return StartDecision(veto="its request was edited, and is read again", retry_in_s=0)


def wait_for(reason: str) -> StartDecision:
    return StartDecision(veto=f"it waits for {reason}", retry_in_s=RETRY_WAITING_S)
