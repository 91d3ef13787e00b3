"""The verbs and types of schedules."""

from datetime import datetime, timedelta
from typing import Any, Literal

from postroom.client.backend import Verbs
from postroom.client.model import Todo
from postroom.client.record import Record


class Schedule(Record):
    """A schedule, with its next and last runs."""

    name: str
    queue: str
    title: str
    payload: Any
    """None in lists."""
    priority: int | None
    assignee: str | None
    max_attempts: int | None
    subject: str | None
    cron: str | None
    timezone: str
    every_s: int | None
    missed: Literal["one", "skip", "all"]
    overlap: bool
    when: str
    """The timing in words."""
    paused: bool
    next_runs: list[datetime]
    last_time: datetime | None
    last_todo_id: str | None
    skipped_time: datetime | None
    """The planned time of the latest run that created no todo."""
    skip_reason: Literal["overlap", "missed", "revoked", "invalid"] | None
    created_by: str
    replaced: bool
    """Whether `set_schedule` has replaced an earlier schedule of this name."""


class SchedulePage(Record):
    """A page of schedules, by name."""

    schedules: list[Schedule]
    next_cursor: str | None


class ScheduleVerbs(Verbs):
    """Create todos on a [schedule](../queue/schedules.md)."""

    async def set_schedule(
        self,
        name: str,
        queue: str,
        title: str,
        *,
        cron: str | None = None,
        timezone: str = "UTC",
        every_s: int | timedelta | None = None,
        missed: Literal["one", "skip", "all"] = "one",
        overlap: bool = False,
        payload: Any = None,
        priority: int | None = None,
        assignee: str | None = None,
        max_attempts: int | None = None,
        subject: str | None = None,
    ) -> Schedule:
        """Create or replace a schedule. The next run moves only if the timing changes, so repeating this is safe.

        Args:
            cron: Five fields, or a name such as `@daily`.
            timezone: An IANA name such as `Europe/Berlin`.
            every_s: An interval in whole seconds, instead of `cron`.
            missed: Which runs to catch up after downtime.
            overlap: Also fire while the last todo is unfinished.
        """
        response = await self._call(
            "PUT /v1/schedules/{name}",
            name=name,
            queue=queue,
            title=title,
            cron=cron,
            timezone=timezone,
            every_s=every_s,
            missed=missed,
            overlap=overlap,
            payload=payload,
            priority=priority,
            assignee=assignee,
            max_attempts=max_attempts,
            subject=subject,
        )
        return Schedule(response)

    async def list_schedules(self, *, cursor: str | None = None, limit: int = 50) -> SchedulePage:
        """Return up to 200 schedules."""
        return SchedulePage(await self._call("GET /v1/schedules", cursor=cursor, limit=limit))

    async def get_schedule(self, name: str) -> Schedule:
        """Get a schedule with its payload."""
        return Schedule(await self._call("GET /v1/schedules/{name}", name=name))

    async def pause_schedule(self, name: str) -> Schedule:
        """Pause a schedule."""
        return Schedule(await self._call("POST /v1/schedules/{name}/pause", name=name))

    async def resume_schedule(self, name: str) -> Schedule:
        """Resume a schedule. Runs that were due during the pause are skipped."""
        return Schedule(await self._call("POST /v1/schedules/{name}/resume", name=name))

    async def run_schedule(self, name: str) -> Todo:
        """Create a schedule's todo now. The next planned run is not affected."""
        return Todo(await self._call("POST /v1/schedules/{name}/run-now", name=name))

    async def remove_schedule(self, name: str) -> Schedule:
        """Remove a schedule. Its todos stay."""
        return Schedule(await self._call("DELETE /v1/schedules/{name}", name=name))
