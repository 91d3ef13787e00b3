"""HTTP for schedules."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from postroom.agents.identity.routes import Caller
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.queue.schedules.model import Definition, Schedule, ScheduleFilter, ScheduleName, SchedulePage
from postroom.queue.schedules.service import Schedules
from postroom.queue.todos.model import Todo

router = APIRouter(prefix="/v1/schedules", route_class=StrictRoute, tags=["todos"])


async def _schedules(request: Request) -> Schedules:
    return services_of(request).find(Schedules)


Service = Annotated[Schedules, Depends(_schedules)]


@router.get("")
async def list_schedules(
    wanted: Annotated[ScheduleFilter, Query()], schedules: Service, caller: Caller
) -> SchedulePage:
    """List schedules with their next runs."""
    return await schedules.find(caller, wanted)


@router.put("/{name}")
async def set_schedule(name: ScheduleName, definition: Definition, schedules: Service, caller: Caller) -> Schedule:
    """Create or replace a schedule. Unless its timing changes, the next run stays."""
    return await schedules.set(caller, name, definition)


@router.get("/{name}")
async def get_schedule(name: ScheduleName, schedules: Service, caller: Caller) -> Schedule:
    """Get a schedule with its payload."""
    return await schedules.get(caller, name)


@router.post("/{name}/pause")
async def pause_schedule(name: ScheduleName, schedules: Service, caller: Caller) -> Schedule:
    """Pause a schedule."""
    return await schedules.pause(caller, name)


@router.post("/{name}/resume")
async def resume_schedule(name: ScheduleName, schedules: Service, caller: Caller) -> Schedule:
    """Resume a schedule. Runs that fell into the pause are not caught up."""
    return await schedules.resume(caller, name)


@router.post("/{name}/run-now")
async def run_schedule(name: ScheduleName, schedules: Service, caller: Caller) -> Todo:
    """Create a schedule's todo now. The next planned run stays."""
    return await schedules.run_now(caller, name)


@router.delete("/{name}")
async def remove_schedule(name: ScheduleName, schedules: Service, caller: Caller) -> Schedule:
    """Remove a schedule. Its todos stay."""
    return await schedules.remove(caller, name)
