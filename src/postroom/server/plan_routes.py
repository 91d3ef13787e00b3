"""HTTP for what a team's checkers and `postroom plan publish` record about a plan."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from postroom.core.auth.routes import Caller
from postroom.core.fields import Id
from postroom.core.http.http import StrictRoute
from postroom.core.http.internal import CallerVersion
from postroom.core.http.services import services_of
from postroom.core.plans import PlanPull, PlanStart
from postroom.core.version import find_mismatch
from postroom.errors import Conflict
from postroom.queue.plans.model import FolderMoves
from postroom.queue.plans.service import Plans

router = APIRouter(prefix="/v1/plans", route_class=StrictRoute)


async def _plans(request: Request, caller: Caller, caller_version: CallerVersion = None) -> Plans:
    if mismatch := find_mismatch(caller_version, they="this process", we="the daemon"):
        raise Conflict(mismatch, hint="restart the older one")
    return services_of(request).find(Plans)


Service = Annotated[Plans, Depends(_plans)]


@router.post("/moves", status_code=204)
async def record_moves(moves: FolderMoves, plans: Service, caller: Caller) -> None:
    """Replace the folders that plans and their work name. Called when a team's clone has moved."""
    await plans.move_folders(caller, moves.folders)


@router.put("/{id}/start")
async def fix_plan_start(id: Id, start: PlanStart, plans: Service, caller: Caller) -> PlanStart | None:
    """Fix where a plan's steps begin, unless that is fixed, and return where they do. Called by a team's checkers."""
    return await plans.set_start(caller, id, start)


@router.put("/{id}/pull-request", status_code=204)
async def record_plan_pull_request(id: Id, pull_request: PlanPull, plans: Service, caller: Caller) -> None:
    """Record a plan's pull request. Called by `postroom plan`."""
    await plans.set_pull_request(caller, id, pull_request)
