"""A trial is a process of its own, which cleans up however its caller ends. It reports in lines of JSON."""

import json
import os
import select
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from postroom.runners.job import Environment, RunnerConfig
from postroom.runners.sandbox import SHARED_SOCKET
from postroom.runners.supervision.shell import Interrupted
from postroom.runners.trial.model import Outcome, Request
from postroom.runners.trial.search import search
from postroom.runners.trial.steps import Progress, TrialSteps
from postroom.runners.verification.results import Results

CLEANUP_TIMEOUT_S = 120


def run_trial(
    request: Request,
    environment: Environment,
    *,
    tell: Callable[[str, str], None],
    ask: Callable[[str], bool] = lambda _: False,
    failed: Outcome | None = None,
) -> Outcome:
    """`tell` gets the progress: `part`, `step`, `output`, `result` or `warning`, with a line of text.

    `ask` gets the commands from CI that would run outside a sandbox, and returns whether the user allows that.
    """
    command, pipe = [sys.executable, "-P", "-m", __name__], subprocess.PIPE
    process = subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True, start_new_session=True)
    assert process.stdin
    assert process.stdout
    try:
        print(
            json.dumps([asdict(request), asdict(environment), failed and asdict(failed)]),
            file=process.stdin,
            flush=True,
        )
        for kind, content in map(json.loads, process.stdout):
            if kind == "outcome":
                return Outcome.from_json(content)
            if kind == "question":
                print(json.dumps(ask(content)), file=process.stdin, flush=True)
            else:
                tell(kind, content)
        return Outcome(verdict="impossible", reason="the trial's process was ended")
    finally:
        process.communicate(timeout=CLEANUP_TIMEOUT_S)  # this closes its input, which ends a running command


def main() -> None:
    values, environment, failed = json.loads(sys.stdin.readline())
    request = Request(**values | {"config": RunnerConfig(**values["config"])})
    data = Path(request.config.data)
    trials, shared = data / "trials", (data / SHARED_SOCKET).parent  # a wrapper mounts the second
    made = [each for each in (shared, trials, *trials.parents) if not each.exists()]
    data.mkdir(0o700, parents=True, exist_ok=True)
    for each in (trials, shared):
        each.mkdir(exist_ok=True)
    with suppress(Interrupted), TemporaryDirectory(prefix="trial-", dir=trials, ignore_cleanup_errors=True) as scratch:
        try:
            steps = TrialSteps(
                request,
                Environment(**environment),
                scratch=Path(scratch),
                progress=Progress(_tell, _ask),
                interruption=_find_interruption,
            )
            outcome = search(steps, failed=failed and Outcome.from_json(failed))
            if outcome.has_passed:
                steps.results.copy_to(Results(data))
        except (OSError, ValueError) as error:
            outcome = Outcome(verdict="impossible", reason=str(error))
        _tell("outcome", asdict(outcome))
    with suppress(OSError):
        for each in made:
            each.rmdir()


def _tell(kind: str, content: Any) -> None:
    with suppress(BrokenPipeError):
        line = f"{json.dumps([kind, content])}\n".encode()
        while line:
            line = line[os.write(1, line) :]


def _ask(commands: str) -> bool:
    _tell("question", commands)
    return sys.stdin.readline().strip() == "true"


def _find_interruption() -> str | None:
    return "nobody waits for the trial" if select.select([sys.stdin], [], [], 0)[0] else None


if __name__ == "__main__":
    main()
