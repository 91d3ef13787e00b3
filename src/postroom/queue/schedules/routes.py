"""The operations on schedules."""

from postroom.core.auth.model import Caller
from postroom.core.operations import Operations
from postroom.queue.schedules.model import Definition, Schedule, ScheduleFilter, ScheduleName, SchedulePage
from postroom.queue.schedules.service import Schedules
from postroom.queue.todos.model import Todo

operation = Operations("todos")


@operation("GET /v1/schedules")
async def list_schedules(wanted: ScheduleFilter, service: Schedules, caller: Caller) -> SchedulePage:
    """List schedules with their next runs."""
    return await service.find(caller, wanted)


@operation("PUT /v1/schedules/{name}")
async def set_schedule(name: ScheduleName, definition: Definition, service: Schedules, caller: Caller) -> Schedule:
    """Create a schedule, or replace one of the same queue. The next run moves only if the timing changes."""
    return await service.set(caller, name, definition)


@operation("GET /v1/schedules/{name}")
async def get_schedule(name: ScheduleName, service: Schedules, caller: Caller) -> Schedule:
    """Get a schedule with its payload."""
    return await service.get(caller, name)


@operation("POST /v1/schedules/{name}/pause")
async def pause_schedule(name: ScheduleName, service: Schedules, caller: Caller) -> Schedule:
    """Pause a schedule."""
    return await service.pause(caller, name)


@operation("POST /v1/schedules/{name}/resume")
async def resume_schedule(name: ScheduleName, service: Schedules, caller: Caller) -> Schedule:
    """Resume a schedule. Runs that were due during the pause are skipped."""
    return await service.resume(caller, name)


@operation("POST /v1/schedules/{name}/run-now")
async def run_schedule(name: ScheduleName, service: Schedules, caller: Caller) -> Todo:
    """Create a schedule's todo now. The next planned run is not affected."""
    return await service.run_now(caller, name)


@operation("DELETE /v1/schedules/{name}")
async def remove_schedule(name: ScheduleName, service: Schedules, caller: Caller) -> Schedule:
    """Remove a schedule. Its todos stay."""
    return await service.remove(caller, name)
