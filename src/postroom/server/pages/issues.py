"""The Issues page, and the story of one issue."""

from contextlib import suppress
from typing import NamedTuple

from fastapi.responses import Response

from postroom.checking.findings import describe_outcome
from postroom.core.fields import Note
from postroom.errors import NotFound
from postroom.programs import Usage
from postroom.queue.todos.model import Todo
from postroom.server.pages.view import Form, Visit, router
from postroom.unattended.issues.model import WorkRequest
from postroom.unattended.issues.origin import facts_of
from postroom.unattended.issues.results import opinions_of, summary_of
from postroom.unattended.issues.store import IssueStore
from postroom.unattended.runners.model import Run

MAX_REQUESTS = 100
MAX_TASKS = 25


class LocalTask(NamedTuple):
    """Work of a runner that goes to no forge."""

    todo: Todo
    """That of the last run."""
    runs: list[Run]

    @property
    def rounds(self) -> int:
        return len({run.todo_id for run in self.runs})

    @property
    def usage(self) -> Usage:
        return Usage.total(
            Usage(
                input_tokens=run.input_tokens,
                output_tokens=run.output_tokens,
                cost_usd=run.cost_usd,
                unreported_usd=run.unreported_usd,
            )
            for run in self.runs
        )


@router.get("/issues")
async def list_issues(view: Visit, repository: Note | None = None, cursor: Note | None = None) -> Response:
    """Show the totals, and a page of issues. The first page also has the tasks without a forge."""
    services = view.services
    page = await services.board.find(view.caller, repository=repository, cursor=cursor)
    subjects = [] if repository or cursor else await services.board.list_local_subjects(view.caller, MAX_TASKS + 1)
    tasks = []
    for subject in subjects[:MAX_TASKS]:
        runs = await services.runners.list_runs_of(subject)
        for todo in await services.todos.store.get_all([run.todo_id for run in runs[-1:]]):
            tasks.append(LocalTask(todo, runs))
    return await view.show(
        "issues.html",
        "Issues",
        page=page,
        repository=repository,
        cursor=cursor,
        tasks=tasks,
        has_older_tasks=len(subjects) > MAX_TASKS,
        describe_outcome=describe_outcome,
    )


@router.get("/issues/{name:path}")
async def show_issue(view: Visit, name: Note) -> Response:
    """Show what was asked, what each round did, and what became of it."""
    services = view.services
    issue = await services.board.get(view.caller, name)
    todos = {}
    for round in issue.rounds:
        with suppress(NotFound):  # a round outlives its todo
            todos[round.todo_id] = await services.todos.get(view.todo_access, round.todo_id)
    requests = _without_repeats(await IssueStore(services.database, "").requests(issue.subject))
    runs = await services.runners.list_runs_of(issue.subject)
    done = [run for run in runs if run.outcome == "done" and run.todo_id in todos]
    opinions = {run.todo_id: opinions_of(todos[run.todo_id], run) for run in done}

    def has_screenshot(picture: str) -> bool:
        if view.caller.is_reader and not any(picture.startswith(f"{run.id}/") for run in runs):
            return False
        return services.runners.find_screenshot(picture) is not None

    return await view.show(
        "issue.html",
        issue.title,
        issue=issue,
        hold=await services.board.read_hold(view.caller, name) if issue.is_held else "",
        todos=todos,
        runs=runs,
        find_screenshot=has_screenshot,
        summaries={id: summary_of(each) for id, each in todos.items()},
        texts={id: _read_task(todo) for id, todo in todos.items()},
        opinions=opinions,
        requests=requests[-MAX_REQUESTS:],
        older=len(requests[:-MAX_REQUESTS]),
    )


@router.post("/issues/{name:path}")
async def release(view: Visit, name: Note, form: Form) -> Response:
    """Publish work that is held."""
    await view.services.board.release(view.caller, name, hold=form["release"])
    return view.reload()


def _read_task(todo: Todo) -> str:
    """Return the text of a task that was given in words. An issue's text is on its forge."""
    text = facts_of(todo).get("text")
    return text if isinstance(text, str) and todo.trusted and not todo.source else ""


def _without_repeats(requests: list[WorkRequest]) -> list[WorkRequest]:
    """A webhook and a poll can both bring one label. Of what a person did for one todo, keep the first."""
    first: dict[object, WorkRequest] = {}
    for each in requests:
        first.setdefault(
            (each.actor, each.action_phrase, each.todo_id) if each.kind == "label" and each.todo_id else each.key, each
        )
    return list(first.values())
