"""Run a trial in a process of its own, which cleans up however its caller ends. It reports in lines of JSON."""

import json
import os
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict
from itertools import count
from pathlib import Path
from tempfile import mkdtemp
from threading import Event, Lock, Thread
from typing import Any

import psutil

from postroom.checking.detect.api import TrialProgress, detect
from postroom.checking.detect.model import Budget, TrialOutcome, TrialRequest
from postroom.checking.setup_agent.api import TrialAgent
from postroom.core.file_locks import locked
from postroom.core.folders import delete
from postroom.git import places
from postroom.sandbox import child_process
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Interrupted
from postroom.sandbox.wrapper import SHARED_SOCKET

GRACE_S = 1.0
"""How long the commands of an abandoned trial may take to exit."""
CLEANUP_WAIT_S = 3.0
"""How long the outcome waits for the removal of the scratch folder, which then goes on in the background."""
ORPHAN_AGE_S = 60
"""A younger scratch folder may be about to be locked."""
_TICK_S = 0.1


def run_trial(
    request: TrialRequest,
    environment: Environment,
    agent: TrialAgent,
    *,
    report: Callable[[str, str], None],
    ask: Callable[[str], bool] = lambda _: False,
    offer_agent: Callable[[TrialOutcome], bool] = lambda _: False,
    failed: TrialOutcome | None = None,
) -> TrialOutcome:
    """Run a trial in a new process, and return its outcome. The functions are those of `TrialProgress`.

    `report` gets the progress: `part`, `step`, `output`, `result` or `warning`, with a line of text.
    """
    process = child_process.start(__name__, output=subprocess.PIPE)
    assert process.stdin
    assert process.stdout
    try:
        arguments = [asdict(request), asdict(environment), asdict(agent), failed.as_json() if failed else None]
        print(json.dumps(arguments), file=process.stdin, flush=True)
        for kind, content in map(json.loads, process.stdout):
            if kind == "outcome":
                return TrialOutcome.from_json(content)
            if kind in ("question", "offer"):
                agrees = ask(content) if kind == "question" else offer_agent(TrialOutcome.from_json(content))
                print("y" if agrees else "n", end="", file=process.stdin, flush=True)
            else:
                report(kind, content)
        return TrialOutcome(verdict="impossible", reason="the trial's process was ended")
    finally:
        process.stdout.close()
        with suppress(BrokenPipeError):
            process.stdin.close()  # this ends a running command
        with suppress(subprocess.TimeoutExpired):
            process.wait(GRACE_S + 5 * _TICK_S)


class _Caller(child_process.Parent):
    """The process that waits for the trial. It gets reports, and answers with one letter."""

    def __init__(self) -> None:
        super().__init__("the trial")
        self._writing = Lock()

    def report(self, kind: str, content: Any) -> None:
        with self._writing, suppress(BrokenPipeError):
            line = f"{json.dumps([kind, content])}\n".encode()
            while line:
                line = line[os.write(1, line) :]

    def ask(self, commands: str) -> bool:
        return self._agrees("question", commands)

    def offer_agent(self, outcome: TrialOutcome) -> bool:
        return self._agrees("offer", outcome.as_json())

    def _agrees(self, kind: str, content: Any) -> bool:
        self.report(kind, content)
        return self.read_answer() == b"y"


def main() -> None:
    """Read the arguments of `run_trial` from the input, run the trial, and clean up."""
    values, environment, agent, failed = child_process.read_request()
    budget = Budget(*values["budget"]) if values["budget"] else None
    request = TrialRequest(**values | {"config": SandboxConfig(**values["config"]), "budget": budget})
    child_process.prepare(request.config)
    caller = _Caller()
    data = Path(request.config.data)
    trials = places.choose(data, "trials")
    shared = (data / SHARED_SOCKET).parent  # a wrapper mounts it
    new_folders = [folder for folder in (shared, data / "trials", data, *data.parents) if not folder.exists()]
    data.mkdir(0o700, parents=True, exist_ok=True)
    for folder in (trials, data / "trials"):
        folder.mkdir(exist_ok=True)
    scratch = Path(mkdtemp(prefix="trial-", dir=trials)).resolve()
    outcome = None
    cleaner = Thread(target=_clean_up, args=[scratch])
    try:
        with suppress(Interrupted), locked(scratch), _ending_processes(caller.has_left):
            outcome = detect(
                request,
                Environment(**environment),
                TrialAgent(**agent),
                scratch=scratch,
                progress=TrialProgress(caller.report, caller.ask, caller.offer_agent),
                failed=TrialOutcome.from_json(failed) if failed else None,
                interruption=caller.find_interruption,
            )
    finally:
        cleaner.start()
    os.dup2(os.open(os.devnull, os.O_WRONLY), 2)  # whoever reads the caller's output must not wait for the cleanup
    if outcome and not caller.has_left.is_set():
        cleaner.join(CLEANUP_WAIT_S)
    else:
        cleaner.join()
    places.prune(data, "trials")
    with suppress(OSError):
        for folder in new_folders:
            folder.rmdir()
    if outcome:
        caller.report("outcome", outcome.as_json())


@contextmanager
def _ending_processes(abandoned: Event) -> Iterator[None]:
    """Once the trial is abandoned, end whatever it waits for: git, a service, or a command that ignores SIGTERM."""
    is_over = Event()

    def watch() -> None:
        while not (abandoned.is_set() or is_over.wait(_TICK_S)):
            pass
        signaled = set[psutil.Process]()
        for tick in count(1):
            if is_over.wait(_TICK_S):
                return
            try:
                children = set(psutil.Process().children(recursive=True))
            except PermissionError:  # as in Codex's sandbox on macOS; each command still ends its own group
                return
            if tick * _TICK_S >= GRACE_S:
                _send_signal(children, signal.SIGKILL)
            else:
                _send_signal(children - signaled, signal.SIGTERM)
            signaled |= children

    watcher = Thread(target=watch)
    watcher.start()
    try:
        yield
    finally:
        is_over.set()
        watcher.join()


def _send_signal(processes: set[psutil.Process], number: signal.Signals) -> None:
    for process in processes:
        with suppress(psutil.Error):
            process.send_signal(number)


def _clean_up(scratch: Path) -> None:
    """Delete the scratch folder, and those of trials that were killed."""
    for folder in (scratch, *scratch.parent.glob("trial-*/")):
        with suppress(OSError), locked(folder, timeout_s=0):
            if folder == scratch or time.time() - folder.stat().st_mtime > ORPHAN_AGE_S:
                delete(folder)


if __name__ == "__main__":
    main()
