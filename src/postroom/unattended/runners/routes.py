"""HTTP: runners and their runs, for admins and readers. Supervisors report here."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response
from pydantic import Field

from postroom.core.auth.model import Caller
from postroom.core.auth.routes import identify
from postroom.core.fields import AgentName, Id, Input
from postroom.core.http.http import StrictRoute
from postroom.core.http.internal import CallerVersion
from postroom.core.http.services import services_of
from postroom.core.version import find_mismatch
from postroom.errors import Conflict
from postroom.queue.todos.requests import Pages
from postroom.unattended.runners.active.verifying import request_report
from postroom.unattended.runners.model import DailyCost, Run
from postroom.unattended.runners.progress import Directive
from postroom.unattended.runners.report_requests import WorkReport
from postroom.unattended.runners.requests import Progress, Report, TakeRequest
from postroom.unattended.runners.service import PAGE, Runners
from postroom.unattended.runners.status.model import RunnerView

router = APIRouter(prefix="/v1", route_class=StrictRoute, tags=["runners"])


class ScreenshotRequest(Input):
    """The pages that a run's agent wants to see: paths, each with any steps."""

    pages: Annotated[Pages, Field(min_length=1)]


async def _open(request: Request, caller: Annotated[Caller, Depends(identify)]) -> Runners:
    """Return the service to an admin, or to a reader whom `identify` has admitted.

    A supervisor is no agent, so it gets no name.
    """
    caller.check_may_watch()
    return services_of(request).find(Runners)


Service = Annotated[Runners, Depends(_open)]


async def _get_visible(id: Id, runners: Service, caller: Annotated[Caller, Depends(identify)]) -> Run:
    return await runners.get_visible(caller, id)


VisibleRun = Annotated[Run, Depends(_get_visible)]
"""The run that the path names, if the caller may see it."""


@router.get("/runners")
async def list_runners(runners: Service, caller: Annotated[Caller, Depends(identify)]) -> list[RunnerView]:
    """List the agents of all runners, with their status."""
    return await runners.list_visible_runners(caller)


@router.get("/runners/costs")
async def list_costs(runners: Service, days: Annotated[int, Query(ge=1, le=3660)] = 30) -> list[DailyCost]:
    """List tokens and cost by runner and UTC day, newest first."""
    return await runners.list_costs(days)


@router.post("/runners/{name}/resume")
async def resume(name: AgentName, runners: Service) -> list[RunnerView]:
    """End a runner's pause early."""
    return await runners.resume(name)


@router.post("/todos/{id}/start")
async def start_todo(id: Id, runners: Service, caller: Annotated[Caller, Depends(identify)]) -> list[RunnerView]:
    """Let runners start a todo, and its follow-ups, although their base is broken."""
    await runners.base_pauses.exempt(caller, id)
    return runners.list_runners()


@router.get("/todos/{id}/gate")
async def get_gate(id: Id, runners: Service, caller: Annotated[Caller, Depends(identify)]) -> str | None:
    """Get the approval that a todo waits for, such as `plan 2`. Null if the open question is the agent's own."""
    return await runners.find_awaited_approval(caller, id)


@router.post("/runners/verify")
async def verify_work(request: Request, caller: Annotated[Caller, Depends(identify)]) -> WorkReport:
    """For the agent of a run: check its current files, and wait up to 50 seconds for the report."""
    return await request_report(services_of(request).find(Runners).data, caller)


@router.post("/runners/screenshot")
async def photograph_work(
    request: Request, caller: Annotated[Caller, Depends(identify)], wanted: ScreenshotRequest
) -> WorkReport:
    """For the agent of a run: take screenshots with its current files, and wait up to 50 seconds for them."""
    return await request_report(services_of(request).find(Runners).data, caller, wanted.pages)


@router.get("/runs")
async def list_runs(
    runners: Service,
    caller: Annotated[Caller, Depends(identify)],
    request: Request,
    response: Response,
    todo_id: Id | None = None,
    runner: AgentName | None = None,
    cursor: Annotated[Id | None, Query(description="The id of the last run on the previous page.")] = None,
    limit: Annotated[int | None, Query(ge=1, le=1000, description="By default 50, or all runs of a todo.")] = None,
) -> list[Run]:
    """List runs, newest first. A full page has a `Link` header for the next one."""
    runs = await runners.list_visible_runs(caller, todo_id, runner=runner, cursor=cursor, limit=limit)
    if len(runs) == (limit or PAGE):
        following = request.url.include_query_params(cursor=runs[-1].id)
        response.headers["link"] = f'<{following.path}?{following.query}>; rel="next"'
    return runs


@router.get("/runs/{id}")
async def get_run(run: VisibleRun) -> Run:
    """Get a run with its commit, check result and cost."""
    return run


@router.get("/runs/{id}/log")
async def read_log(run: VisibleRun, runners: Service) -> str:
    """Get the last 64 KiB of a run's log."""
    return await runners.read_log(run.id)


@router.post("/runs/{id}/stop")
async def stop(id: Id, runners: Service, caller: Annotated[Caller, Depends(identify)]) -> Run:
    """Stop a run within seconds. Its work is saved and its todo is cancelled."""
    return await runners.stop(caller, id)


@router.post("/runs/{id}/take")
async def take(id: Id, runners: Service, caller: Annotated[Caller, Depends(identify)], request: TakeRequest) -> Run:
    """For `postroom take`: stop the work on a run's subject, and start a run that a person controls."""
    return await runners.takes.start(caller, await runners.get(id), request.socket)


@router.post("/runs/{id}/progress")
async def progress(id: Id, runners: Service, progress: Progress, caller_version: CallerVersion = None) -> Directive:
    """For supervisors: renew a run's lease, record its progress, and fetch the outcome that its agent proposes."""
    run = await runners.get(id)
    if mismatch := _find_mismatch(caller_version):
        raise Conflict(mismatch)  # the supervisor then stops its agent, saves the work, and reports
    return await runners.reports.progress(run, progress)


@router.post("/runs/{id}", status_code=204)
async def report(id: Id, runners: Service, report: Report, caller_version: CallerVersion = None) -> None:
    """For supervisors: report a run's end. With another version, its todo is released for a new run."""
    run = await runners.get(id)
    if mismatch := _find_mismatch(caller_version):
        await runners.reports.release(run, report, note=mismatch)
        raise Conflict(mismatch)
    await runners.reports.finish(run, report)


def _find_mismatch(caller_version: str | None) -> str | None:
    mismatch = find_mismatch(caller_version, they="the run's supervisor", we="the daemon")
    return f"{mismatch}, so a new run continues from the saved work" if mismatch else None
