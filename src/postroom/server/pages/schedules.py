"""The pages of schedules: the list, and the form that creates or edits one."""

import asyncio
from typing import Annotated

from fastapi import Query
from fastapi.responses import RedirectResponse, Response
from pydantic import TypeAdapter, ValidationError

from postroom.errors import Conflict, PostroomError
from postroom.queue.schedules.model import Definition, ScheduleFilter, ScheduleName
from postroom.queue.schedules.service import ABSENT
from postroom.server.pages.payload_field import read_payload, write_payload
from postroom.server.pages.time_zone import zone_name
from postroom.server.pages.view import HEADERS, Form, View, Visit, explain_refusal, router

NAME = TypeAdapter(ScheduleName)


@router.get("/schedules")
async def list_schedules(view: Visit, wanted: Annotated[ScheduleFilter, Query()]) -> Response:
    """Show schedules with their next and last runs."""
    return await view.show("schedules.html", "Schedules", page=await view.services.schedules.find(view.caller, wanted))


@router.post("/schedules")
async def act(view: Visit, form: Form) -> Response:
    """Do what a button says."""
    if "remove" in form:
        name = NAME.validate_python(form["remove"])
        await view.services.schedules.remove(view.caller, name, summary=form.get("seen"))
    for verb in form.keys() & {"pause", "resume", "run_now"}:
        await getattr(view.services.schedules, verb)(view.caller, NAME.validate_python(form[verb]))
    return view.reload()


@router.get("/schedules/new")
async def show_new(view: Visit) -> Response:
    """Show an empty form."""
    return await _show_form(view, {"queue": "inbox", "timezone": zone_name()})


@router.post("/schedules/new")
async def create(view: Visit, form: Form) -> Response:
    """Create the schedule, unless its name is taken."""
    return await _save(view, form, replaces=ABSENT)


@router.get("/schedules/edit")
async def show_edit(view: Visit, name: ScheduleName) -> Response:
    """Show the form with a schedule's definition. Its button names the version that is shown."""
    definition = await view.services.schedules.get_definition(view.caller, name)
    fields = definition.model_dump(exclude={"payload"}, exclude_none=True)
    form = {field: str(value) for field, value in fields.items()} | write_payload(definition.payload)
    return await _show_form(view, form | {"name": name, "save": definition.version})


@router.post("/schedules/edit")
async def update(view: Visit, form: Form) -> Response:
    """Save the schedule, unless somebody has changed or removed it meanwhile."""
    return await _save(view, form, replaces=form["save"])


async def _save(view: View, form: dict[str, str], *, replaces: str) -> Response:
    """Set the schedule, or show the form again with the error."""
    try:
        name = NAME.validate_python(form["name"].strip())
        definition = await asyncio.to_thread(_read, form)
        await view.services.schedules.set(view.caller, name, definition, replaces=replaces)
    except (ValidationError, PostroomError) as error:
        return await _show_form(view, form, error)
    return RedirectResponse("/schedules", 303, HEADERS)


def _read(form: dict[str, str]) -> Definition:
    fields = {name: value for name in Definition.model_fields if (value := form.get(name, "").strip())}
    return Definition.model_validate(fields | {"payload": read_payload(form)})


async def _show_form(view: View, form: dict[str, str], error: Exception | None = None) -> Response:
    title = "Edit schedule" if "save" in form else "New schedule"
    is_conflict = isinstance(error, Conflict)
    reason = explain_refusal(error)
    page = await view.show("schedule-form.html", title, form=form, error=reason, is_conflict=is_conflict, still=True)
    page.status_code = 409 if is_conflict else 400 if error else 200
    return page
