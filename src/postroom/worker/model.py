"""The exceptions with which a handler chooses an outcome, and a worker's counters."""

import math
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

Outcome = dict[str, Any]

RELEASE_S = 5.0
"""How long a released todo waits, so that the same worker does not claim it again at once."""
MAX_DELAY_S = 365 * 86_400


class Retry(Exception):
    """Raised by a handler: this attempt failed. The next may start after `delay_s`, in seconds or as a timedelta."""

    delay_s: float | None = None

    def __init__(self, reason: str = "", delay_s: float | timedelta | None = None) -> None:
        super().__init__(reason)
        self.delay_s = None if delay_s is None else _delay(delay_s)


class GiveUp(Exception):
    """Raised by a handler: the todo failed permanently."""


class Release(Exception):
    """Raised by a handler: leave the todo to another worker, after `delay_s`. This does not count as an attempt."""

    delay_s = RELEASE_S

    def __init__(self, *reason: object, delay_s: float | timedelta = RELEASE_S) -> None:
        super().__init__(*reason)
        self.delay_s = _delay(delay_s)


@dataclass(slots=True)
class Stats:
    """What a worker has done. An outcome counts once it is stored."""

    claimed: int = 0
    completed: int = 0
    failed: int = 0
    released: int = 0
    lost: int = 0
    """Todos that were cancelled, or whose lease expired, before their outcome was stored."""


def seconds(duration: float | timedelta, name: str) -> float:
    """Return a duration in seconds; raise ValueError, naming the argument, if it is not a finite number."""
    try:
        value = duration.total_seconds() if isinstance(duration, timedelta) else float(duration)
    except (TypeError, ValueError):
        value = math.nan
    if not math.isfinite(value):
        raise ValueError(f"{name} must be a finite number of seconds or a timedelta, not {duration!r}")
    return value


def _delay(duration: float | timedelta) -> float:
    return min(max(0.0, seconds(duration, "delay_s")), MAX_DELAY_S)
