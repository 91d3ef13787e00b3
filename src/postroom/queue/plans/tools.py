"""The MCP tools that serve both a single todo and a plan."""

from typing import Annotated, Any

from mcp_types import CallToolResult
from pydantic import Field
from pydantic_core import to_json

from postroom.core.fields import Id
from postroom.core.http import limits
from postroom.core.http.mcp import answer, provide
from postroom.errors import Invalid, TooLarge
from postroom.mail.identity.tools import Caller
from postroom.queue.plans.model import NewPlan, NewSteps
from postroom.queue.plans.service import Plans
from postroom.queue.todos import scope
from postroom.queue.todos.model import OnFailure, WaitFor
from postroom.queue.todos.requests import NewTodo

STEPS = "Create a plan instead: [{ref, title, payload, assignee, after: [refs]}]. Other arguments are defaults."
REQUIREMENTS = "Sentences that each need a test. A step may also give a number."
GIVEN = {
    "queue",
    "title",
    "payload",
    "assignee",
    "after",
    "waits_for",
    "created_by",
    "created_at",
    "repository",
    "task",
    "start",
    "requirements",
}


async def create_for(
    plans: Annotated[Plans, provide(Plans)],
    caller: Caller,
    queue: str,
    title: str,
    payload: Annotated[Any, Field(description="Any JSON that the work needs.")] = None,
    priority: int | None = None,
    assignee: Annotated[str | None, Field(description="The only agent that may claim it.")] = None,
    idempotency_key: Annotated[str | None, Field(description="Makes it safe to repeat the call.")] = None,
    delay_s: float = 0,
    subject: Annotated[str | None, Field(description="Todos of one subject run one at a time.")] = None,
    after: Annotated[list[str] | None, Field(description="Ids of todos that must be done first.")] = None,
    plan: Annotated[str | None, Field(description="Add to this plan, or to this step's.")] = None,
    revises: Annotated[str | None, Field(description="The step whose work it changes.")] = None,
    requirements: Annotated[list[Any] | None, Field(description=REQUIREMENTS)] = None,
    withdraws: Annotated[list[int] | None, Field(description="Requirements to drop.")] = None,
    on_failure: OnFailure = "hold",
    wait_for: Annotated[WaitFor, Field(description="Only for pull requests.")] = "merge",
    steps: Annotated[list[dict[str, Any]] | None, Field(description=STEPS)] = None,
    notify: Annotated[bool, Field(description="Mail me when the plan ends or is stuck.")] = False,
) -> CallToolResult:
    """Create a todo, or a plan of ordered steps, for the agents that work on that queue."""
    shared = {
        "queue": queue,
        "payload": payload,
        "priority": priority,
        "assignee": assignee,
        "delay_s": delay_s,
        "subject": subject,
        "after": after or (),
        "revises": revises,
        "on_failure": on_failure,
        "wait_for": wait_for,
    }
    changes_only_plan = plan and steps == [] and (requirements or withdraws) and not (payload or assignee)
    if withdraws and not (plan and (steps or changes_only_plan)):
        raise Invalid("withdrawing a requirement needs `plan` and `steps`, which may be empty", field="withdraws")
    if not (steps or changes_only_plan):
        if notify:
            raise Invalid("only a plan can notify you, so give `steps` too", field="notify")
        own = {"title": title, "plan": plan, "idempotency_key": idempotency_key, "requirements": requirements or ()}
        new = NewTodo.model_validate(shared | own)
        return answer((await scope.create(plans.todos, caller, [new]))[0], known=GIVEN)
    steps = steps or []
    if len(steps) * len(to_json(shared)) > limits.BULK.bytes:
        raise TooLarge("the shared arguments are too large to copy into every step", field="payload")
    steps = [shared | {key: value for key, value in step.items() if value is not None} for step in steps]
    steps = [step if step["after"] else step | {"after": shared["after"]} for step in steps]
    of_plan: dict[str, Any] = {"steps": steps, "requirements": requirements or ()}
    if plan:
        new_steps = NewSteps.model_validate(of_plan | {"withdraws": withdraws or []})
        return answer(await plans.add_steps(caller, plan, new_steps), known=GIVEN)
    new_plan = NewPlan.model_validate(of_plan | {"title": title, "key": idempotency_key, "notify": notify})
    return answer(await plans.create(caller, new_plan), known=GIVEN)


async def get_todo(
    plans: Annotated[Plans, provide(Plans)],
    caller: Caller,
    id: Id,
    part: Annotated[int | None, Field(ge=1, description="Read it with all fields, in chunks from 1.")] = None,
) -> CallToolResult:
    """Read a todo: payload, result, earlier attempts and predecessors. With a plan's id, read its steps."""
    return answer(await (plans.get(caller, id) if id.startswith("pl_") else scope.get(plans.todos, caller, id)), part)


TOOLS: list[Any] = [create_for, get_todo]
