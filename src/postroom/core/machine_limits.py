"""The size of this machine, and the limits that all its runners share."""

import math
import os
import sys
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, Self

if TYPE_CHECKING:
    from postroom.core.settings import Runner, Settings

DEFAULT_TOKENS = 100_000_000
"""A day's tokens for which no cost is reported. Most are cached, so at list prices they cost about $50."""


class MachineLimits(NamedTuple):
    """The top-level settings of these names. None stands for no limit."""

    at_once: int | None = None
    daily_budget_usd: float | None = None
    issue_budget_usd: float | None = None
    is_at_once_default: bool = False
    """Whether the user has not set `at_once`, so that it lets no runner run more often than its own setting says."""

    @classmethod
    def of(cls, settings: "Settings") -> Self:
        """Return the limits in effect. A default rises to what the user has allowed the runners themselves."""
        runners = settings.runner
        of_runners = {
            "at_once": sum(runner.at_once for runner in runners if "at_once" in runner.model_fields_set),
            "daily_budget_usd": sum(runner.daily_budget_usd or 0 for runner in runners),
            "issue_budget_usd": max((runner.review_budget_usd or 0 for runner in runners), default=0),
        }
        limits = {name: getattr(settings, name) for name in of_runners}
        for name in limits.keys() - settings.model_fields_set:
            limits[name] = max(limits[name], of_runners[name])
        return cls(**limits, is_at_once_default="at_once" not in settings.model_fields_set)

    def apply_to(self, runner: "Runner") -> "Runner":
        """Return a runner with the defaults that follow from `at_once` and from the size of the machine."""
        written = runner.model_fields_set
        at_once = runner.at_once
        if self.at_once and not self.is_at_once_default:
            at_once = min(self.at_once, runner.at_once) if "at_once" in written else self.at_once
        values: dict[str, float] = {"at_once": at_once}
        if not runner.wrapper:  # a container engine's processes cannot be seen
            capacity = Capacity.read()
            if "memory_limit_gb" not in written:
                values["memory_limit_gb"] = capacity.share_memory_gb(self.at_once or at_once)
            if "process_limit" not in written:
                values["process_limit"] = capacity.process_limit
        return runner.model_copy(update=values)


NO_LIMITS = MachineLimits()


def limit_unpriced_tokens(runner: "Runner", *, has_shared_budget: bool) -> int | None:
    """Return how many tokens a runner may use in a day that its budgets in dollars do not count."""
    has_budget = has_shared_budget or runner.daily_budget_usd
    return DEFAULT_TOKENS if has_budget and "daily_budget_tokens" not in runner.model_fields_set else None


class Capacity(NamedTuple):
    """The size of this machine, or of the container."""

    memory_gb: float
    cores: int
    tasks: float = math.inf
    """How many processes and threads a container allows."""

    @classmethod
    def read(cls, cgroup: Path = Path("/sys/fs/cgroup")) -> Self:
        import psutil  # only few commands need it

        memory_bytes = min(
            psutil.virtual_memory().total,
            _read_maximum(cgroup / "memory.max"),
            _read_maximum(cgroup / "memory/memory.limit_in_bytes"),
        )
        tasks = min(_read_maximum(cgroup / "pids.max"), _read_maximum(cgroup / "pids/pids.max"))
        return cls(memory_bytes / 10**9, count_usable_cores(cgroup), tasks)

    @property
    def process_limit(self) -> int:
        """How many processes one command may have."""
        return int(min(max(512, 64 * self.cores), self.tasks / 2))

    def share_memory_gb(self, at_once: int) -> float:
        """Let runs share half of the memory. Each gets 2 GB if the machine can spare that."""
        return round(max(self.memory_gb / 2 / at_once, min(2, self.memory_gb * 0.75)), 1)


def count_usable_cores(cgroup: Path = Path("/sys/fs/cgroup")) -> int:
    """Return how many cores this process may keep busy. A container sees all of the machine's."""
    cores = len(os.sched_getaffinity(0)) if sys.platform == "linux" else os.cpu_count() or 1
    with suppress(OSError, ValueError):  # "max" stands for no quota
        quota, period = map(int, (cgroup / "cpu.max").read_text().split())
        cores = min(cores, max(1, quota // period))
    return cores


def _read_maximum(file: Path) -> float:
    with suppress(OSError, ValueError):  # "max" stands for none
        return int(file.read_text())
    return math.inf
