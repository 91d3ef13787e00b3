"""The Runs page, and the pages of one run: transcript, diff, check and time."""

import asyncio
from collections.abc import AsyncIterator, Iterable
from typing import Annotated, Any

from fastapi import Query
from fastapi.responses import FileResponse, Response, StreamingResponse

from postroom.core.fields import AgentName, Id, to_datetime
from postroom.core.text import printable
from postroom.errors import NotFound, Unauthenticated, Unavailable
from postroom.git.patches import MAX_SHOWN_BYTES
from postroom.programs import Usage
from postroom.server.pages.diff import read_changes
from postroom.server.pages.view import HEADERS, Form, View, Visit, router
from postroom.unattended.issues.results import opinions_of, summary_of
from postroom.unattended.runners.active.steering import name_question
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.status.logs import LogChunk, readable
from postroom.unattended.runners.status.model import RunnerView

PAGE_SIZE = 25
MAX_ENTRY_LENGTH = 300_000
"""More than a chunk of ordinary lines, so only huge lines are shortened. Escaping multiplies their size."""
Offset = Annotated[int | None, Query(ge=0)]


@router.get("/runs")
async def list_runs(
    view: Visit,
    runner: AgentName | None = None,
    cursor: Id | None = None,
    days: Annotated[int, Query(ge=1, le=366)] = 7,
) -> Response:
    """Show the runners, a page of runs, and the daily costs."""
    runners, status = view.services.runners, await view.status()
    runs = await runners.list_visible_runs(view.caller, runner=runner, cursor=cursor, limit=PAGE_SIZE + 1)
    costs = await runners.list_costs(days=days)
    agents = await runners.list_visible_runners(view.caller)
    return await view.show(
        "runs.html",
        "Runs",
        status,
        agents=agents,
        resumable=find_resumable(agents),
        budgets={agent.runner: agent for agent in agents},
        runner=runner,
        runs=runs[:PAGE_SIZE],
        cursor=cursor,
        next_cursor=runs[PAGE_SIZE - 1].id if len(runs) > PAGE_SIZE else None,
        days=days,
        total=Usage.total,
        costs=[cost for cost in costs if runner in (None, cost.runner)],
        today={cost.runner: cost for cost in costs if cost.day == to_datetime(status.now).date()},
    )


@router.post("/runs")
async def resume(view: Visit, form: Form) -> Response:
    """End a runner's pause."""
    await view.services.runners.resume(form["resume_runner"])
    return view.reload()


@router.get("/runs/{id}.log")
async def show_log(view: Visit, id: Id) -> Response:
    """Stream the whole log as plain text."""
    run = await view.services.runners.get_visible(view.caller, id)
    log = await view.services.runners.open_log(run)

    async def stream(chunk: LogChunk) -> AsyncIterator[bytes]:
        size = chunk.size
        while chunk.text and chunk.offset < size:
            yield printable(chunk.text.replace("\r\n", "\n").replace("\r", "\n")).encode()
            offset = chunk.next_offset
            del chunk  # hold only one chunk at a time
            try:
                await view.check_session()
            except (Unauthenticated, Unavailable) as error:
                yield f"\n[The log is incomplete: {error}]\n".encode()
                return
            chunk = await log.read(offset, raw=True)

    return StreamingResponse(stream(await log.read(0, raw=True)), media_type="text/plain", headers=HEADERS)


@router.get("/runs/{id}")
async def show_transcript(view: Visit, id: Id, offset: Offset = None, before: Offset = None) -> Response:
    """Show the chunk of the transcript that starts at `offset` or ends at `before`, by default the last one."""
    run = await view.services.runners.get_visible(view.caller, id)
    log = await view.services.runners.open_log(run)
    try:
        chunk = await (log.read_before(before) if offset is None else log.read(offset))
    except NotFound as error:
        return await _show(view, run, "transcript", chunk=None, task="", error=str(error))
    is_tail = offset is None and before is None
    task = view.services.runners.read_task(run)
    return await _show(view, run, "transcript", chunk=chunk, is_tail=is_tail, limit=MAX_ENTRY_LENGTH, task=task)


@router.get("/runs/{id}/diff")
async def show_diff(view: Visit, id: Id, keep: str = "") -> Response:
    """Show the changes against the base.

    Each diff scans the whole workspace, so a live update names the one that it will `keep`, and gets a new one only
    when the run has ended.
    """
    run = await view.services.runners.get_visible(view.caller, id)
    stage = "final" if run.ended_at else "interim"
    changes = None
    if keep != stage:
        changes = await asyncio.to_thread(read_changes, run, await view.services.runners.redactor(run))
    live_url = view.link(keep=stage)
    return await _show(view, run, "diff", changes=changes, limit=MAX_SHOWN_BYTES, stage=stage, live_url=live_url)


@router.get("/runs/{id}/check")
async def show_check(view: Visit, id: Id) -> Response:
    """Show the result of the last check."""
    run = await view.services.runners.get_visible(view.caller, id)
    return await _show(view, run, "check", output=readable(run.check_output or ""))


@router.get("/runs/{id}/time")
async def show_time(view: Visit, id: Id) -> Response:
    """Show how long each step has taken."""
    run = await view.services.runners.get_visible(view.caller, id)
    return await _show(view, run, "time", steps=view.services.runners.read_steps(run))


@router.get("/runs/{id}/screenshots/{name}")
async def show_screenshot(view: Visit, id: Id, name: Id) -> Response:
    """Send a picture of the run's evidence."""
    if view.caller.is_reader:  # a picture can outlive its run, and is then only for admins
        await view.services.runners.get_visible(view.caller, id)
    if not (file := view.services.runners.find_screenshot(f"{id}/{name}")):
        raise NotFound("the screenshot is on another machine, or was deleted after 14 days")
    return FileResponse(file, media_type="image/png", headers=HEADERS | {"cache-control": "private, max-age=3600"})


@router.post("/runs/{id}")
async def stop(view: Visit, id: Id, form: Form) -> Response:
    """Stop a run."""
    await view.services.runners.stop(view.caller, id)
    return view.reload()


def find_resumable(agents: Iterable[RunnerView]) -> set[str]:
    """Return the runners that Resume would start. The others need a change of their settings."""
    limits = ("budget", "rate_limit")
    return {
        agent.runner
        for agent in agents
        if not agent.fault
        and (agent.pause.cause not in limits if agent.pause else any(each.pause for each in agent.programs))
    }


async def _show(view: View, run: Run, tab: str, **values: Any) -> Response:
    pull, values["note"] = await view.pull_of(run.subject), run.note
    values["evidence"] = run.evidence
    if run.outcome == "done":  # the agent's last message may be just "Done."
        todo = await view.services.todos.get(view.todo_access, run.todo_id)
        values["note"] = summary_of(todo) or run.note
        values["evidence"] = [*run.evidence, *opinions_of(todo, run)]
    values["is_plan"] = await view.services.runners.gates.has_written_plan(run)
    values["messages"] = await view.services.runners.steering.list_messages(run)
    asking = None if view.caller.is_reader else await view.services.runners.steering.find_asking(view.caller, run)
    values["question"] = asking and asking.questions[-1]
    values["question_name"] = name_question(asking) if asking else ""
    return await view.show(f"run-{tab}.html", f"Run: {run.title}", run=run, tab=tab, pull=pull, **values)
