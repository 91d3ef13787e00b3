"""The milestones of a subject, across its todos and pull requests: from the issue to the merge."""

import re
from contextlib import suppress
from dataclasses import dataclass

from pydantic_core import from_json

from postroom.checking.findings import describe_outcome
from postroom.core.auth.model import Caller
from postroom.errors import Conflict, NotFound
from postroom.queue.todos.model import Todo
from postroom.queue.todos.requests import TodoFilter
from postroom.queue.todos.service import Todos
from postroom.server.monitoring.excerpts import excerpt_error
from postroom.server.monitoring.model import Step
from postroom.unattended.issues.model import WorkRequest
from postroom.unattended.issues.pulls.store import OwnPulls
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.service import Runners

MAX_TODOS = 50
MAX_REQUESTS = 100


@dataclass
class Story:
    """Reads only the todos and pull requests of the queues that the caller may use."""

    todos: Todos
    runners: Runners

    async def of(self, caller: Caller, todo: Todo) -> list[Step]:
        """Return the milestones in the order of time, or nothing if the todo's own trace says it all."""
        page = await self.todos.find(caller, TodoFilter(subject=todo.thread, limit=MAX_TODOS))
        pulls = [pull for pull in await OwnPulls(self.todos.db).of_subject(todo.thread) if caller.may_use(pull.queue)]
        ids = {todo.id, *(each.id for each in page.todos)}
        if todo.thread.startswith("todo:"):
            ids.add(todo.thread.removeprefix("todo:"))
        store = IssueStore(self.todos.db, todo.source or "")
        requests = await store.requests(todo.thread)
        if len(ids) == 1 and not pulls and not requests[1:]:
            return []
        steps = [_disposition(each, todo) for each in requests[-MAX_REQUESTS:]]
        if older := requests[:-MAX_REQUESTS]:
            text = f"{len(older):,} older comments and labels are not shown"
            steps.append(Step(at=older[-1].decided_at, what="earlier", id=todo.id, who=None, text=text))
        if pulls and (verdict := await store.verdict(todo.thread)):
            [(now,)] = await self.todos.db.run("trace.now")
            steps.append(Step(at=now, what="waiting", id=pulls[-1].todo_id, who=None, text=verdict))
        if page.next_cursor:
            text = f"only the newest {MAX_TODOS} todos are shown; `todo list --subject` has all"
            steps.append(Step(at=page.todos[-1].created_at, what="earlier", id=page.next_cursor, who=None, text=text))
        for id in sorted(ids):
            with suppress(NotFound, Conflict):  # past its retention, or a subject that only looks like a todo's
                steps += await self._milestones(await self.todos.get(caller, id))
        for pull in pulls:
            text, url = f"pull request {pull.number}", _link(pull.url)
            done_before = [step for step in steps if step.what == "done" and step.at <= pull.created_at]
            opener = max(done_before, key=lambda step: step.at).id if done_before else pull.todo_id
            steps.append(Step(at=pull.created_at, what="opened", id=opener, who=None, text=text, url=url))
            if pull.closed_at:
                steps.append(Step(at=pull.closed_at, what=pull.state, id=pull.todo_id, who=None, text=text, url=url))
        return sorted(steps, key=lambda step: step.at)

    async def _milestones(self, todo: Todo) -> list[Step]:
        payload = from_json(todo.payload or "null")
        url = _link(payload.get("url")) if isinstance(payload, dict) else None
        steps = [Step(at=todo.created_at, what="created", id=todo.id, who=todo.created_by, text=todo.title, url=url)]
        if todo.shown != "waiting":
            text = excerpt_error(todo.note or "") if todo.state == "failed" else ""
            for run in await self.runners.list_runs(todo.id, limit=1):
                if run.outcome == "done" and run.commit:
                    text = f"commit {run.commit[:7]}, {describe_outcome(run.check_exit_code, run.evidence)}"
            at = (todo.claimed_at if todo.state == "claimed" else todo.completed_at) or todo.updated_at
            steps.append(Step(at=at, what=todo.shown, id=todo.id, who=todo.owner, text=text))
        return steps


def _disposition(request: WorkRequest, todo: Todo) -> Step:
    noun = "request" if request.kind == "label" else "review" if request.action == "approved" else request.kind
    why = "not yet seen by the agent" if request.is_pending else "" if request.asks_nothing else request.reason
    return Step(
        at=request.decided_at,
        what="approved" if request.asks_nothing else request.disposition,
        id=request.todo_id or todo.id,
        who=request.actor,
        text=f"the {noun} by {request.actor or 'a deleted account'}" + (f" ({why})" if why else ""),
        url=_link(request.url),
    )


def _link(url: object) -> str | None:
    return url if isinstance(url, str) and re.fullmatch(r"https?://\S+", url) else None
