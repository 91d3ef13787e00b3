"""The embedded counterparts of the schedule routes."""

from postroom.queue.schedules.model import Definition, Schedule, ScheduleFilter, ScheduleName, SchedulePage
from postroom.queue.todos.model import Todo
from postroom.server.embedded.operations import Call, route


@route("GET /v1/schedules")
async def find(call: Call, wanted: ScheduleFilter) -> SchedulePage:
    return await call.services.schedules.find(call.caller, wanted)


@route("PUT /v1/schedules/{name}")
async def set_schedule(call: Call, name: ScheduleName, definition: Definition) -> Schedule:
    return await call.services.schedules.set(call.caller, name, definition)


@route("GET /v1/schedules/{name}")
async def get(call: Call, name: ScheduleName) -> Schedule:
    return await call.services.schedules.get(call.caller, name)


@route("POST /v1/schedules/{name}/pause")
async def pause(call: Call, name: ScheduleName) -> Schedule:
    return await call.services.schedules.pause(call.caller, name)


@route("POST /v1/schedules/{name}/resume")
async def resume(call: Call, name: ScheduleName) -> Schedule:
    return await call.services.schedules.resume(call.caller, name)


@route("POST /v1/schedules/{name}/run-now")
async def run_now(call: Call, name: ScheduleName) -> Todo:
    return await call.services.schedules.run_now(call.caller, name)


@route("DELETE /v1/schedules/{name}")
async def remove(call: Call, name: ScheduleName) -> Schedule:
    return await call.services.schedules.remove(call.caller, name)
