"""The operations on plans."""

from postroom.core.auth.model import Caller
from postroom.core.fields import Id
from postroom.core.operations import Operations
from postroom.queue.plans.model import NewPlan, NewSteps, Plan, PlanFilter, PlanPage
from postroom.queue.plans.service import Plans

operation = Operations("todos")


@operation("POST /v1/plans", status=201, is_new=lambda plan, given: plan.added and not given["new"].dry_run)
async def create_plan(new: NewPlan, service: Plans, caller: Caller) -> Plan:
    """Create up to 10,000 steps in one transaction. The status is 200 if nothing was added."""
    return await service.create(caller, new)


@operation("GET /v1/plans")
async def list_plans(wanted: PlanFilter, service: Plans, caller: Caller) -> PlanPage:
    """List plans with their progress, newest first."""
    return await service.find(caller, wanted)


@operation("GET /v1/plans/{id}")
async def get_plan(id: Id, service: Plans, caller: Caller) -> Plan:
    """Get the graph of a plan, or the one that a todo belongs to."""
    return await service.get(caller, id)


@operation("POST /v1/plans/{id}/steps")
async def add_steps(id: Id, new: NewSteps, service: Plans, caller: Caller) -> Plan:
    """Add steps that the plan's last one waits for. For admins, the plan's creator and the agents of its steps."""
    return await service.add_steps(caller, id, new)


@operation("POST /v1/plans/{id}/cancel")
async def cancel_plan(id: Id, service: Plans, caller: Caller) -> Plan:
    """Cancel all unfinished steps. For the plan's creator and admins."""
    return await service.cancel(caller, id)
