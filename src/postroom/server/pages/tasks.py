"""The text boxes that start a task and steer a run."""

from fastapi.responses import RedirectResponse, Response

from postroom.core.fields import MAX_NOTE, Id
from postroom.errors import NotFound
from postroom.queue.todos.requests import NewTodo
from postroom.server.pages.view import HEADERS, Form, Visit, read_text, router
from postroom.unattended.task_text import MAX_CHARACTERS, todo_for


@router.post("/tasks")
async def start_task(view: Visit, form: Form) -> Response:
    """Give a runner a task, and show its todo."""
    text = read_text(form, MAX_CHARACTERS)
    queues = {runner.name: runner.queues for runner in view.task_runners(await view.status())}
    if form["runner"] not in queues:
        raise NotFound("this runner is offline or no longer in the settings, so nothing was started")
    new = NewTodo(**todo_for(text, form["runner"], queues), idempotency_key=view.submission_key)
    [created] = await view.services.todos.create(view.caller, [new])
    return RedirectResponse(f"/todos/{created.todo.id}", 303, HEADERS)


@router.post("/runs/{id}/messages")
async def steer_run(view: Visit, id: Id, form: Form) -> Response:
    """Send a message about a run, whose page then shows what became of it."""
    runners = view.services.runners
    run = await runners.get(id)
    text = read_text(form, MAX_NOTE)
    run_id = await runners.steering.send(
        view.caller,
        run,
        text,
        key=view.submission_key,
        question=form.get("question", ""),
        saw_working=form.get("seen") == "working",
    )
    return RedirectResponse(f"/runs/{run_id}#steering", 303, HEADERS)
