"""The pages of schedules: the list, and the form for a new one."""

from typing import Annotated, Any

from fastapi import Query
from fastapi.responses import RedirectResponse, Response
from pydantic import TypeAdapter, ValidationError

from postroom.core.machine import local_timezone
from postroom.errors import Invalid
from postroom.queue.schedules.model import Definition, ScheduleFilter, ScheduleName
from postroom.server.pages.view import HEADERS, Form, View, Visit, explain_refusal, router

NAME = TypeAdapter(ScheduleName)


@router.get("/schedules")
async def list_schedules(view: Visit, wanted: Annotated[ScheduleFilter, Query()]) -> Response:
    """Show schedules with their next and last runs."""
    return await view.show("schedules.html", "Schedules", page=await view.services.schedules.find(view.caller, wanted))


@router.post("/schedules")
async def act(view: Visit, form: Form) -> Response:
    """Do what a button says."""
    for verb in form.keys() & {"pause", "resume", "run_now", "remove"}:
        await getattr(view.services.schedules, verb)(view.caller, NAME.validate_python(form[verb]))
    return view.reload()


@router.get("/schedules/new")
async def show_form(view: Visit) -> Response:
    """Show an empty form."""
    return await _show_form(view, {"queue": "inbox", "timezone": local_timezone()})


@router.post("/schedules/new")
async def create(view: Visit, form: Form) -> Response:
    """Set the schedule, or show the form again with the error."""
    fields: dict[str, Any] = {name: value.strip() for name, value in form.items() if value.strip()}
    try:
        name = NAME.validate_python(fields.pop("name", ""))
        await view.services.schedules.set(view.caller, name, Definition.model_validate(fields))
    except (ValidationError, Invalid) as error:
        return await _show_form(view, form, explain_refusal(error))
    return RedirectResponse("/schedules", 303, HEADERS)


async def _show_form(view: View, form: dict[str, str], error: str = "") -> Response:
    page = await view.show("schedule-form.html", "New schedule", form=form, error=error, still=True)
    page.status_code = 400 if error else 200
    return page
