"""The form that creates or edits a todo."""

import asyncio
import json
from typing import Any

from fastapi.responses import RedirectResponse, Response
from pydantic import TypeAdapter, ValidationError

from postroom.core.checklist import read_requirements
from postroom.core.fields import Id
from postroom.errors import Conflict, Invalid, NotFound, TooLarge
from postroom.queue.todos.requests import MAX_PREDECESSORS, Changes, NewTodo
from postroom.server.pages.payload_field import read_payload, write_payload
from postroom.server.pages.view import HEADERS, Form, View, Visit, explain_refusal, router

ID = TypeAdapter(Id)


@router.get("/new-todo")
async def show_new(view: Visit, queue: str = "", after: str = "") -> Response:
    """Show an empty form."""
    if not queue:
        runners = view.task_runners(await view.status())
        queue = runners[0].queues[0] if runners else "inbox"
    return await _show(view, "New todo", {"queue": queue, "after": after})


@router.post("/new-todo")
async def create(view: Visit, form: Form) -> Response:
    """Create the todo, or show the form again with the error."""
    try:
        ids = form.get("after", "").replace(",", " ").split()[: MAX_PREDECESSORS + 1]
        after = [(await view.services.todos.get(view.caller, ID.validate_python(id))).id for id in ids]
        waiting = {"after": after, "on_failure": form.get("on_failure", "hold")}
        place = {"queue": form["queue"].strip(), "assignee": form["assignee"] or None}
        content = await asyncio.to_thread(_read, form)
        content["requirements"] = await asyncio.to_thread(read_requirements, content["payload"])
        [created] = await view.services.todos.create(view.caller, [NewTodo.model_validate(content | place | waiting)])
    except (ValidationError, Invalid, Conflict, NotFound, TooLarge) as error:
        return await _show(view, "New todo", form, error)
    return RedirectResponse(f"/todos/{created.todo.id}", 303, HEADERS)


@router.get("/todos/{id}/edit")
async def show_edit(view: Visit, id: Id) -> Response:
    """Show the form with a todo's content."""
    todo = await view.services.todos.get(view.caller, id)
    form = {"title": todo.title, "priority": str(todo.priority), "assignee": todo.assignee or ""}
    form["updated_at"] = str(todo.updated_at)
    form |= write_payload(json.loads(todo.payload or "null"))
    return await _show(view, "Edit todo", form)


@router.post("/todos/{id}/edit")
async def update(view: Visit, id: Id, form: Form) -> Response:
    """Update the todo, or show the form again with the error."""
    todo = await view.services.todos.get(view.caller, id)
    try:
        changes = Changes.model_validate((await asyncio.to_thread(_read, form)) | {"assignee": form["assignee"]})
        if changes.payload is None and todo.payload not in (None, "null"):
            changes.payload = ""  # None would keep the old payload
        await view.services.todos.update(view.caller, todo.id, changes, updated_at=int(form["updated_at"]))
    except Conflict as error:
        return await _show(view, "Edit todo", form | {"updated_at": str(todo.updated_at)}, error)
    except (ValidationError, Invalid, TooLarge) as error:
        return await _show(view, "Edit todo", form, error)
    return RedirectResponse(f"/todos/{todo.id}", 303, HEADERS)


def _read(form: dict[str, str]) -> dict[str, Any]:
    """Return the fields that both forms have."""
    return {"title": form["title"].strip(), "payload": read_payload(form), "priority": form["priority"] or 0}


async def _show(view: View, title: str, form: dict[str, str], error: Exception | None = None) -> Response:
    reason = explain_refusal(error)
    agents = {agent.name for agent in await view.services.agents.list_agents(view.caller)} | {form.get("assignee", "")}
    page = await view.show("todo-form.html", title, form=form, error=reason, agents=sorted(agents - {""}), still=True)
    page.status_code = 409 if isinstance(error, Conflict) else 400 if error else 200
    return page
