"""HTTP for plans."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response

from postroom.agents.identity.routes import Caller
from postroom.core.fields import Id
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.queue.plans.model import NewPlan, Plan, PlanFilter, PlanPage
from postroom.queue.plans.service import Plans

router = APIRouter(prefix="/v1/plans", route_class=StrictRoute, tags=["todos"])


async def _plans(request: Request) -> Plans:
    return services_of(request).find(Plans)


Service = Annotated[Plans, Depends(_plans)]


@router.post("", status_code=201)
async def create_plan(new: NewPlan, plans: Service, caller: Caller, response: Response) -> Plan:
    """Create up to 10,000 steps in one transaction. The status is 200 if nothing was added."""
    plan = await plans.create(caller, new)
    response.status_code = 201 if plan.added and not new.dry_run else 200
    return plan


@router.get("")
async def list_plans(wanted: Annotated[PlanFilter, Query()], plans: Service, caller: Caller) -> PlanPage:
    """List plans with their progress, newest first."""
    return await plans.find(caller, wanted)


@router.get("/{id}")
async def get_plan(id: Id, plans: Service, caller: Caller) -> Plan:
    """Get the graph of a plan, or the one that a todo belongs to."""
    return await plans.get(caller, id)


@router.post("/{id}/cancel")
async def cancel_plan(id: Id, plans: Service, caller: Caller) -> Plan:
    """Cancel all unfinished steps. For the plan's creator and admins."""
    return await plans.cancel(caller, id)
