"""MCP tools for the work queue. `service.py` decides what a tool does."""

from dataclasses import dataclass
from typing import Annotated, Any, Literal, Protocol, runtime_checkable

from mcp_types import CallToolResult
from pydantic import Field

from postroom.core.fields import Id
from postroom.core.http.mcp import answer, provide
from postroom.core.http.short_answers import OLD_FAILURES
from postroom.mail.identity.tools import Caller
from postroom.queue.todos import scope
from postroom.queue.todos.model import Claimed, State, Todo
from postroom.queue.todos.requests import TESTS, Claim, Lease, LeaseId, Outcome, Screenshots, Text, TodoFilter
from postroom.queue.todos.service import Todos

STILL_CHECKING = (
    "Your work is still being checked, so the todo is not done yet. End your turn, and do not ask again. "
    "Postroom completes the todo if the check passes, and writes to you if it fails."
)
KNOWN_AT_CLAIM = {"assignee", "Todo.owner", "created_at", OLD_FAILURES}
"""What a claim need not tell an agent program. Its `check` names the old failures."""
KNOWN_FROM_CLAIM = {
    "queue", "title", "payload", "result", "note", "lease_id", "created_by", "repository", "attempts", "questions",
    "rejections", "after", "merge_command", "agent", "directory", "assignee", "owner", "created_at",
    "requirements",
}  # fmt: skip
Service = Annotated[Todos, provide(Todos)]


@runtime_checkable
class Verdicts(Protocol):
    """What `complete` needs of `Checks`, which is in a higher package."""

    async def await_verdict(self, caller: Caller, id: str) -> Todo: ...


@dataclass
class Proposed:
    """The reply to an outcome that has not taken effect yet: that of a run, or a completion during its check."""

    id: str
    state: State
    proposed: str
    notice: str


async def _finish(todos: Todos, caller: Caller, outcome: Outcome, verdicts: Verdicts | None = None) -> CallToolResult:
    todo = await todos.leases.finish_one(caller, outcome)
    if verdicts and todo.state != "done" and not caller.run:
        todo = await verdicts.await_verdict(caller, todo.id)
        if todo.work and todo.is_checking:
            notice = f"{STILL_CHECKING} {todo.work.summary}".strip()
            return answer(Proposed(id=todo.id, state=todo.state, proposed="done", notice=notice))
    if not caller.run:
        return answer(todo, known=KNOWN_FROM_CLAIM)
    notice = "Recorded. End your turn now with a short summary. The todo stays claimed until your work is saved"
    notice += " and all checks have passed. You will be told if one fails." if outcome.outcome == "done" else "."
    if outcome.screenshots:
        notice += f" Screenshots of {', '.join(outcome.screenshots)} are taken then, if the project has a preview."
    return answer(Proposed(id=todo.id, state=todo.state, proposed=outcome.outcome, notice=notice))


async def claim_next(
    todos: Service,
    caller: Caller,
    queues: Annotated[list[str] | None, Field(description="All by default.")] = None,
    wait_s: Annotated[float, Field(ge=0, le=50)] = 20,
    claim_key: Annotated[str | None, Field(description="Repeat a call with its key to get the same todo.")] = None,
) -> CallToolResult:
    """Claim the next todo. Keep its lease_id: it proves that the todo is yours. If none came, end your turn."""
    caller.check_not_run()
    wanted = Claim(queues=tuple(queues or ()), wait_s=wait_s, claim_key=claim_key)
    held = await todos.held(caller)
    return answer(Claimed(await todos.claim_next(caller, wanted), held), known=KNOWN_AT_CLAIM)


async def claim(todos: Service, caller: Caller, id: Id) -> CallToolResult:
    """Claim a todo by id."""
    caller.check_not_run()
    return answer(await todos.claim(caller, id), known=KNOWN_AT_CLAIM)


async def heartbeat(todos: Service, caller: Caller, id: Id, lease_id: LeaseId) -> CallToolResult:
    """Renew your lease. Any other call does that too."""
    return answer(await todos.leases.heartbeat_one(caller, Lease(id=id, lease_id=lease_id)), known=KNOWN_FROM_CLAIM)


async def complete(
    todos: Service,
    verdicts: Annotated[Verdicts, provide(Verdicts)],
    caller: Caller,
    id: Id,
    lease_id: LeaseId,
    result: Any = None,
    tests: Annotated[dict[str, Any] | None, Field(description=TESTS)] = None,
    title: Annotated[str, Field(description="The title of the commit or pull request.")] = "",
    commit_message: Annotated[str, Field(description="The whole message; by default the title.")] = "",
    screenshots: Screenshots = None,
    description: Annotated[str, Field(description="A new description for your open pull request.")] = "",
    remaining: Annotated[str | None, Field(description="What is left for a further pull request.")] = None,
) -> CallToolResult:
    """Complete a todo. This runs your check, if you have one. The result is Markdown or any JSON."""
    given = {"title": title, "commit_message": commit_message, "description": description}
    texts = {name: text for name, text in given.items() if text} | (
        {} if remaining is None else {"remaining": remaining}
    )
    if texts:
        result = (result if isinstance(result, dict) else {"summary": result}) | texts
    outcome = Outcome(id=id, lease_id=lease_id, outcome="done", result=result, screenshots=screenshots, tests=tests)
    return await _finish(todos, caller, outcome, verdicts)


async def fail(
    todos: Service,
    caller: Caller,
    id: Id,
    lease_id: LeaseId,
    note: Annotated[str, Field(description="Why, for the next attempt.")],
    retry: bool = True,
) -> CallToolResult:
    """Fail this attempt. The todo is retried later, unless retry is false."""
    outcome = Outcome(id=id, lease_id=lease_id, outcome="failed", note=note, retry=retry)
    return await _finish(todos, caller, outcome)


async def release(todos: Service, caller: Caller, id: Id, lease_id: LeaseId, note: str = "") -> CallToolResult:
    """Return a todo to its queue, with a note on your progress."""
    return await _finish(todos, caller, Outcome(id=id, lease_id=lease_id, outcome="released", note=note))


async def ask(todos: Service, caller: Caller, id: Id, lease_id: LeaseId, question: Text) -> CallToolResult:
    """Ask a person what you cannot find out yourself, then stop work on the todo. It comes back with the answer."""
    return await _finish(todos, caller, Outcome(id=id, lease_id=lease_id, outcome="asked", note=question))


async def list_todos(
    todos: Service,
    caller: Caller,
    queue: str | None = None,
    state: Literal[State, "dead", "blocked"] | None = None,
    cursor: str | None = None,
) -> CallToolResult:
    """List todos, newest first. `dead` are permanent failures."""
    return answer(await scope.find(todos, caller, TodoFilter(queue=queue, state=state, cursor=cursor, limit=20)))


TOOLS: list[Any] = [claim_next, claim, heartbeat, complete, fail, release, ask, list_todos]
