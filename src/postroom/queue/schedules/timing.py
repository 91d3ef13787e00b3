"""When a schedule is due. Times are milliseconds since 1970."""

import re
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
FIELDS = (("minutes", 60), ("hours", 24), ("days", 31), ("months", 12), ("days", 7))
WEEKDAYS = ("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")
_WEEKDAY_RANGE = re.compile("^{0}-{0}$".format(f"({'|'.join(WEEKDAYS)}|[0-7])"))
_NAME = re.compile(
    r"\b((SUN|MON|TUES|WEDNES|THURS|FRI|SATUR)DAY"
    r"|JANUARY|FEBRUARY|MARCH|APRIL|JUNE|JULY|AUGUST|SEPTEMBER|OCTOBER|NOVEMBER|DECEMBER)\b"
)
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
    if fields[:1] == ["@EVERY"]:
        raise Invalid(f"{cron!r} is an interval; {_name_interval(''.join(fields[1:]).lower())}", field="cron")
    if len(fields) != 5:
        raise Invalid(f"{cron!r} needs five fields: minute, hour, day of month, month, day of week", field="cron")
    fields = _respell(fields)
    try:
        next(CronSim(" ".join(fields), datetime.now(zone)))
    except (CronSimError, ValueError) as error:
        raise Invalid(f"{cron!r} is not a valid cron expression: {str(error).lower()}", field="cron") from None
    except StopIteration:
        raise Invalid(f"{cron!r} never matches", field="cron") from None
    return Cron(" ".join(fields), zone)


def check_steps(cron: str) -> None:
    """Refuse a step that exceeds its field, and so would fire once in each. Stored schedules keep theirs."""
    for field, (unit, most) in zip(cron.split(), FIELDS, strict=False):
        for step in re.findall(r"/([0-9]+)", field):
            if int(step) > most:
                advice = _name_interval(f"{step}{unit[0]}") if unit != "months" else "list the months"
                raise Invalid(
                    f"{cron!r} cannot count {step} {unit}, since it starts again after {most}; {advice}", field="cron"
                )


def _name_interval(duration: str) -> str:
    return f"use --every {duration or '5m'}, or every_s"


def _respell(fields: list[str]) -> list[str]:
    """Accept `?` for `*`, whole names, and ranges of weekdays that end on Sunday or wrap around."""
    *time, day, month, weekday = (_NAME.sub(lambda name: name[0][:3], each) for each in fields)

    def unwrap(days: re.Match[str]) -> str:
        first, last = (WEEKDAYS.index(each) if each in WEEKDAYS else int(each) for each in days.groups())
        return days[0] if first <= last else f"{first}-7" + f",0-{last}" * bool(last)

    weekday = ",".join(_WEEKDAY_RANGE.sub(unwrap, each) for each in weekday.split(","))
    return [*time, *("*" if each == "?" else each for each in (day, month, weekday))]


def find_zone(name: str) -> ZoneInfo | None:
    """Return the time zone with this IANA name, in any case."""
    key = _zone_names().get(name.lower())
    return ZoneInfo(key) if key else None


def _read_zone(name: str) -> ZoneInfo:
    zones, typed = _zone_names(), name.strip().replace(" ", "_").lower()
    if zone := find_zone(typed):
        return zone
    places = [each for each in zones if "/" in each]  # similar abbreviations, such as CEST and EST, are hours apart
    near = [each for each in places if each.endswith(f"/{typed}")] or get_close_matches(typed, places, 1, 0.8)
    advice = f"did you mean {zones[near[0]]!r}?" if near else "use a name such as Europe/Berlin"
    raise Invalid(f"there is no time zone {name!r}; {advice}", field="timezone")


@cache
def _zone_names() -> dict[str, str]:
    """The list of the tzdata package is the same on every machine, unlike the system's."""
    return {name.lower(): name for name in files("tzdata").joinpath("zones").read_text().split()}
