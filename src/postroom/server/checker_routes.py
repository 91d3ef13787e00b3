"""HTTP for the checkers that `postroom run --check` starts. A checker is no agent, so it calls with a token alone."""

from typing import Annotated, Any

from fastapi import APIRouter, Depends, Query, Request
from pydantic import Field

from postroom.checking.findings import Finding
from postroom.core.auth.routes import Caller
from postroom.core.check_requests import Duties, Start
from postroom.core.fields import Id
from postroom.core.http.http import StrictRoute, while_connected
from postroom.core.http.internal import CallerVersion
from postroom.core.http.services import services_of
from postroom.core.version import find_mismatch
from postroom.errors import Conflict
from postroom.queue.checks.checkers import Checkers
from postroom.queue.checks.model import CheckAnswer, CheckerProblem, CheckReport, NewChecker, TurnFailure

router = APIRouter(prefix="/v1/checkers", route_class=StrictRoute)
_RESTART_AGENT = "quit the agent, and start it again with the daemon's version of Postroom"


class WorkReport(CheckReport):
    """What a todo's page shows of a check."""

    findings: list[Finding] = Field(default_factory=list)
    base: Annotated[str, Field(description="The commit with which the work was compared.")] = ""
    diff: str = ""
    is_diff_cut: bool = False
    catalog: dict[str, Any] | None = None


class Answer(CheckAnswer):
    """A checker's verdict. With `checking`, it only names the files and the progress, and the verdict follows."""

    report: WorkReport | None = None


async def _checkers(id: Id, request: Request, caller: Caller, caller_version: CallerVersion = None) -> Checkers:
    """Return the service to a checker of the daemon's version.

    Another one ends at the refusal, but stays registered. As with any dead checker, no work of its agent gets through.
    """
    checkers = services_of(request).find(Checkers)
    if mismatch := find_mismatch(caller_version, they="the checker", we="the daemon"):
        await checkers.note_refusal(caller, id, mismatch)
        raise Conflict(mismatch, hint=_RESTART_AGENT)
    return checkers


async def _checkers_for_launch(request: Request, caller: Caller, caller_version: CallerVersion = None) -> Checkers:
    """As a dependency, this refuses another version before its body is validated, and after its token."""
    if mismatch := find_mismatch(caller_version, they="this launch", we="the daemon"):
        raise Conflict(mismatch, hint=_RESTART_AGENT)
    return services_of(request).find(Checkers)


Service = Annotated[Checkers, Depends(_checkers)]


@router.post("", status_code=204)
async def register_checker(
    new: NewChecker, checkers: Annotated[Checkers, Depends(_checkers_for_launch)], caller: Caller
) -> None:
    """Hold back an agent's completions until this checker has judged them. Called by `postroom run --check`."""
    await checkers.register(caller, new)


@router.get("/{id}")
async def await_duties(
    id: Id,
    checkers: Service,
    caller: Caller,
    request: Request,
    version: str = "",
    wait_s: Annotated[float, Query(ge=0, le=50)] = 0,
) -> Duties:
    """Long-poll until a checker's duties have changed since `version`."""
    return await while_connected(request.receive, checkers.await_duties(caller, id, version, wait_s))


@router.put("/{id}/problem", status_code=204)
async def record_problem(id: Id, problem: CheckerProblem, checkers: Service, caller: Caller) -> None:
    """Report why a checker's command gives no verdict. Todos wait, and `status` shows this, until it gives one."""
    await checkers.record_problem(caller, id, problem)


@router.put("/{id}/starts/{request_id}", status_code=204)
async def record_start(id: Id, request_id: Id, start: Start, checkers: Service, caller: Caller) -> None:
    """Record the files from which the work on a todo begins."""
    await checkers.record_start(caller, id, request_id, start)


@router.put("/{id}/answers/{request_id}", status_code=204)
async def record_answer(id: Id, request_id: Id, answer: Answer, checkers: Service, caller: Caller) -> None:
    """Give the verdict on a completion, or the report for the `verify` tool."""
    await checkers.record_answer(caller, id, request_id, answer)


@router.post("/{id}/turn-failures", status_code=204)
async def mail_turn_failure(id: Id, failure: TurnFailure, checkers: Service, caller: Caller) -> None:
    """Tell the agent of a new failure after a turn without a todo."""
    await checkers.mail_turn_failure(caller, id, failure)


@router.delete("/{id}", status_code=204)
async def unregister_checker(id: Id, checkers: Service, caller: Caller) -> None:
    """Remove a checker whose agent has ended. The todos that the agent still holds return to their queues."""
    await checkers.unregister(caller, id)
