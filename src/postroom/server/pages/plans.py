"""The pages of plans: the list with an import form, and the review of one."""

import asyncio
from typing import Annotated, NamedTuple

from fastapi import Query
from fastapi.responses import RedirectResponse, Response
from pydantic import ValidationError

from postroom.core.fields import Id
from postroom.core.text import explain
from postroom.core.work import Work
from postroom.errors import Invalid, PostroomError
from postroom.queue.plans import plan_file
from postroom.queue.plans.model import NewPlan, Plan, PlanFilter
from postroom.queue.plans.result import PlanResult
from postroom.server.pages import graph
from postroom.server.pages.diff import Changes, read_stored_report
from postroom.server.pages.view import HEADERS, Form, View, Visit, router

Count = Annotated[int, Query(ge=0)]
PAGE = 100
URGENCY = ("dead", "held", "failed", "running", "waiting", "blocked", "cancelled", "done")


class ResultDiff(NamedTuple):
    """The changes of a result, as the check of its last step has stored them."""

    result: PlanResult
    work: Work
    changes: Changes


@router.get("/plans")
async def list_plans(view: Visit, wanted: Annotated[PlanFilter, Query()]) -> Response:
    """Show plans with their progress."""
    return await view.show("plans.html", "Plans", page=await view.services.plans.find(view.caller, wanted))


@router.get("/plans/new")
async def show_form(view: Visit) -> Response:
    """Show the form for pasting a plan."""
    return await _show_form(view, {"queue": "inbox"})


@router.post("/plans/new")
async def create(view: Visit, form: Form) -> Response:
    """Import the plan, or show the form again with the reason why nothing was created."""
    try:
        new = await asyncio.to_thread(_read, form)
        plan = await view.services.plans.create(view.caller, new)
    except PostroomError as error:
        return await _show_form(view, form, f"{error}; {error.hint}" if error.hint else str(error))
    if not plan.added:
        found = f"the plan with the key “{new.key}”" if new.key else f"the plan “{plan.title}”"
        advice = f"To create them again, enter {'another' if new.key else 'a'} key."
        return await _show_form(view, form, f"{found} has all these steps, and is {plan.shown}. {advice}", plan)
    is_new = plan.added == sum(plan.counts.values())
    return RedirectResponse(f"/plans/{plan.id}" if is_new else f"/plans/{plan.id}?added={plan.added}", 303, HEADERS)


@router.get("/plans/{id}")
async def show_plan(view: Visit, id: Id, start: Count = 0, added: Count = 0) -> Response:
    """Show a plan or the graph of a todo for review. A plan of several pages begins with what needs attention."""
    plan = await view.services.plans.get(view.caller, id)
    steps = plan.steps if len(plan.steps) <= PAGE else sorted(plan.steps, key=lambda step: URGENCY.index(step.status))
    shown = steps[start : start + PAGE]
    return await view.show(
        "plan.html",
        plan.title,
        plan=plan,
        graph=graph,
        drawing=graph.draw(plan.steps),
        steps=shown,
        titles={step.id: step.title for step in steps},
        start=start,
        added=added,
        rejections=await view.services.plans.list_rejections(view.caller, shown),
        diffs=await _read_diffs(view, plan),
    )


@router.post("/plans/{id}")
async def act(view: Visit, id: Id, form: Form) -> Response:
    """Do what a button says."""
    match form:
        case {"retry": todo}:
            await view.services.todos.retry(view.caller, todo)
        case {"unblock": todo}:
            await view.services.blocking.unblock(view.caller, todo)
        case {"cancel": _}:
            await view.services.plans.cancel(view.caller, id)
    return view.reload()


async def _read_diffs(view: View, plan: Plan) -> list[ResultDiff]:
    diffs = []
    for result in plan.results:
        todo = await view.services.todos.get(view.caller, result.step) if result.step else None
        if todo and todo.work:
            _, changes = await read_stored_report(view, todo)
            diffs.append(ResultDiff(result, todo.work, changes))
    return diffs


def _read(form: dict[str, str]) -> NewPlan:
    parsed = plan_file.parse(form["steps"])
    given = {name: value for name in ("title", "queue", "key") if (value := form[name].strip())}
    defaults = {"reuse": True, "queue": given.pop("queue", None)}
    try:
        return NewPlan.model_validate(defaults | parsed.fields | given | {"dry_run": False})
    except ValidationError as error:
        first = error.errors()[0]
        raise Invalid(f"{parsed.locate('.'.join(map(str, first['loc'])))}: {explain(first)}") from None


async def _show_form(view: View, form: dict[str, str], error: str = "", existing: Plan | None = None) -> Response:
    page = await view.show("plan-form.html", "New plan", form=form, error=error, existing=existing, still=True)
    page.status_code = 409 if existing else 400 if error else 200
    return page
