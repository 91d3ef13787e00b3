"""Show the steps of a check while they run."""

import time
from collections.abc import Callable

from postroom.core.text import plain
from postroom.sandbox.model import CommandResult, Log, LoginAdvice


class Progress(Log):
    """Sends each step, its latest output and its result to `report`, as a kind and a line of text."""

    def __init__(self, report: Callable[[str, str], None], transcript: Log | None = None) -> None:
        self.report = report
        self.transcript = transcript or Log()
        """Gets each command with its whole output."""
        self._started_at = 0.0

    def announce(self, step: str) -> None:
        self.report("step", step)

    def begin(self, step: str, script: str) -> None:
        self._started_at = time.monotonic()
        self.transcript.begin(step, script)
        self.report("step", f"{step}: {script}")

    def write(self, text: str) -> None:
        self.transcript.write(text)
        last_line = text.rstrip().rpartition("\n")[2]
        self.report("output", plain(last_line)[-300:])

    def advise(self, advice: LoginAdvice) -> None:
        self.transcript.advise(advice)

    def end(self, step: str, result: CommandResult) -> None:
        self.report("result", f"{result.failure or 'passed'}, in {time.monotonic() - self._started_at:.0f} s")
