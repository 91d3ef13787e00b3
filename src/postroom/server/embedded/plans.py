"""The embedded counterparts of the plan routes."""

from postroom.core.fields import Id
from postroom.queue.plans.model import NewPlan, Plan, PlanFilter, PlanPage
from postroom.server.embedded.operations import Call, route


@route("POST /v1/plans")
async def create(call: Call, new: NewPlan) -> Plan:
    return await call.services.plans.create(call.caller, new)


@route("GET /v1/plans")
async def find(call: Call, wanted: PlanFilter) -> PlanPage:
    return await call.services.plans.find(call.caller, wanted)


@route("GET /v1/plans/{id}")
async def get(call: Call, id: Id) -> Plan:
    return await call.services.plans.get(call.caller, id)


@route("POST /v1/plans/{id}/cancel")
async def cancel(call: Call, id: Id) -> Plan:
    return await call.services.plans.cancel(call.caller, id)
