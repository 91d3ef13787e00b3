"""When a schedule is due. Times are milliseconds since 1970."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from difflib import get_close_matches
from functools import cache
from importlib.resources import files
from itertools import count, islice, takewhile
from zoneinfo import ZoneInfo

from cronsim import CronSim, CronSimError

from postroom.errors import Invalid

NICKNAMES = {
    "@hourly": "0 * * * *",
    "@daily": "0 0 * * *",
    "@midnight": "0 0 * * *",
    "@weekly": "0 0 * * 0",
    "@monthly": "0 0 1 * *",
    "@yearly": "0 0 1 1 *",
    "@annually": "0 0 1 1 *",
}
MAX_CATCH_UP = 100
SHIFT_MS = 3 * 3_600_000
"""More than any daylight-saving change."""


@dataclass(frozen=True)
class Interval:
    """Runs at fixed distances from the stored next run, so neither a restart nor a late firing shifts them."""

    every_ms: int

    def after(self, time: int) -> Iterator[int]:
        """Yield the runs that follow one at this time."""
        return count(time + self.every_ms, self.every_ms)

    def back(self, now: int, first: int) -> Iterator[int]:
        """Yield the runs from `now` back to the one at `first`."""
        return reversed(range(first, now + 1, self.every_ms))

    def explain(self) -> str:
        """Describe the interval in its largest whole unit."""
        units = (("day", 86_400_000), ("hour", 3_600_000), ("minute", 60_000), ("second", 1000))
        unit, number = next((unit, self.every_ms // size) for unit, size in units if self.every_ms % size == 0)
        return f"Every {unit}" if number == 1 else f"Every {number} {unit}s"


@dataclass(frozen=True)
class Cron:
    """Runs by the wall clock of a time zone. The methods are those of `Interval`."""

    expression: str
    zone: ZoneInfo

    def after(self, time: int) -> Iterator[int]:
        return (run for run in self._runs(time, reverse=False) if run > time)  # a repeated hour yields earlier ones

    def back(self, now: int, first: int) -> Iterator[int]:
        if next(self.after(first)) <= now:
            runs = takewhile(first.__lt__, self._runs(now + SHIFT_MS, reverse=True))
            yield from dict.fromkeys(islice((run for run in runs if run <= now), MAX_CATCH_UP + 1))
        yield first

    def explain(self) -> str:
        return f"{CronSim(self.expression, datetime.now(self.zone)).explain()} ({self.zone.key})"

    def _runs(self, time: int, *, reverse: bool) -> Iterator[int]:
        start = datetime.fromtimestamp(time // 1000, self.zone)
        return (1000 * int(run.timestamp()) for run in CronSim(self.expression, start, reverse=reverse))


def read_timing(*, cron: str | None, timezone: str, every_s: int | None) -> Cron | Interval:
    """Raise Invalid for a malformed expression, one that never matches, or an unknown time zone."""
    zone = _read_zone(timezone)
    if every_s is not None and cron is None:
        return Interval(1000 * every_s)
    if every_s is not None or cron is None:
        raise Invalid("give either a cron expression or an interval", field="cron")
    fields = NICKNAMES.get(cron.strip().lower(), cron).upper().split()
    if len(fields) != 5:
        raise Invalid(f"{cron!r} needs five fields: minute, hour, day of month, month, day of week", field="cron")
    try:
        next(CronSim(" ".join(fields), datetime.now(zone)))
    except (CronSimError, ValueError) as error:
        raise Invalid(f"{cron!r} is not a valid cron expression: {str(error).lower()}", field="cron") from None
    except StopIteration:
        raise Invalid(f"{cron!r} never matches", field="cron") from None
    return Cron(" ".join(fields), zone)


def _read_zone(name: str) -> ZoneInfo:
    zones, typed = _zone_names(), name.strip().replace(" ", "_").lower()
    if typed in zones:
        return ZoneInfo(zones[typed])
    places = [each for each in zones if "/" in each]  # similar abbreviations, such as CEST and EST, are hours apart
    near = [each for each in places if each.endswith(f"/{typed}")] or get_close_matches(typed, places, 1, 0.8)
    advice = f"did you mean {zones[near[0]]!r}?" if near else "use a name such as Europe/Berlin"
    raise Invalid(f"there is no time zone {name!r}; {advice}", field="timezone")


@cache
def _zone_names() -> dict[str, str]:
    """The list of the tzdata package is the same on every machine, unlike the system's."""
    return {name.lower(): name for name in files("tzdata").joinpath("zones").read_text().split()}
