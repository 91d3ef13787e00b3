"""Choose a runner's limits on memory and processes for this machine, and prove that they are enforced."""

import math
import os
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple, Self

import psutil

from postroom.core.settings import Runner
from postroom.onboarding.accounts import variables_of
from postroom.runners.variants import config_of
from postroom.sandbox.isolation import Area
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.redaction import Redactor
from postroom.sandbox.shell import Shell
from postroom.sandbox.wrapper import SHARED_SOCKET

PROOF_TIMEOUT_S = 15
_HOLD_67_MB = 'x=x; while test ${#x} -lt 60000000; do x="$x$x"; done; sleep 60; :'
_START_30_PROCESSES = "sleep 60 & " * 30 + "wait"


class Capacity(NamedTuple):
    """The size of this machine, or of the container."""

    memory_gb: float
    cores: int
    tasks: float = math.inf
    """How many processes and threads a container allows."""

    @classmethod
    def read(cls, cgroup: Path = Path("/sys/fs/cgroup")) -> Self:
        memory_bytes = min(
            psutil.virtual_memory().total,
            _read_maximum(cgroup / "memory.max"),
            _read_maximum(cgroup / "memory/memory.limit_in_bytes"),
        )
        tasks = min(_read_maximum(cgroup / "pids.max"), _read_maximum(cgroup / "pids/pids.max"))
        return cls(memory_bytes / 10**9, os.cpu_count() or 1, tasks)


def _read_maximum(file: Path) -> float:
    with suppress(OSError, ValueError):  # "max" stands for none
        return int(file.read_text())
    return math.inf


def suggest_limits(capacity: Capacity, *, at_once: int = 1) -> dict[str, float]:
    """Return the settings that let the runs share half of the memory. Each gets 2 GB if the machine can spare that."""
    memory_gb = max(capacity.memory_gb / 2 / at_once, min(2, capacity.memory_gb * 0.75))
    processes = min(max(512, 64 * capacity.cores), capacity.tasks / 2)
    return {"memory_limit_gb": round(memory_gb, 1), "process_limit": int(processes)}


def find_unenforced(runner: Runner, data: Path) -> list[str]:
    """Return a sentence for each of the runner's limits that does not stop a command, tried with a small value."""
    config = config_of(runner, data.resolve(), private=[]).sandbox_config
    config = replace(config, command_limit_s=PROOF_TIMEOUT_S, memory_limit_gb=None, process_limit=None)
    trials = []
    if runner.memory_limit_gb:
        trials.append(("memory_limit_gb", replace(config, memory_limit_gb=0.05), _HOLD_67_MB))
    if runner.process_limit:
        trials.append(("process_limit", replace(config, process_limit=20), _START_30_PROCESSES))
    if data.exists():
        (data / SHARED_SOCKET).parent.mkdir(exist_ok=True)  # a wrapper mounts it
    problems = []
    for setting, limited, script in trials:
        with TemporaryDirectory() as scratch:
            home = Path(scratch).resolve()
            isolation = isolation_for(limited)(config=limited, variables=variables_of(runner), home=home)
            result = Shell(isolation=isolation, area=Area(home, [home]), redactor=Redactor({})).run(script)
        if result.is_over_limit:
            continue
        if result.failure and not result.was_cut_off:
            problems.append(f"{setting} could not be tried ({result.tail[-200:] or result.failure})")
        else:
            problems.append(f"{setting} did not stop a command that exceeded it")
    return problems
