"""What a supervisor writes down: the run's log, and the observations for the daemon."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import AbstractContextManager
from typing import BinaryIO

from postroom.core.redaction import Redactor
from postroom.sandbox.model import CommandResult, Log
from postroom.sandbox.shell import describe_refusal
from postroom.unattended.runners.progress import Observations
from postroom.unattended.runners.timeline import Timeline


class Journal(Log):
    """Writes the run's log and timeline, and collects the observations that heartbeats send."""

    def __init__(
        self,
        runner: str,
        redactor: Redactor,
        log: BinaryIO,
        timeline: Timeline,
        echo: Callable[[str], None] | None = None,
    ) -> None:
        """`log` is unbuffered. `echo` also gets each announcement."""
        self._log = log
        self.timeline = timeline
        self._echo = echo
        self.observations = Observations()
        self.redactor = redactor
        self._runner = runner
        self._ends_line = True

    def announce(self, step: str) -> None:
        line = self.redactor.text(f"[postroom] {step}\n")
        self.write(line if self._ends_line else f"\n{line}")
        if self._echo:
            self._echo(self.redactor.text(step))

    def warn(self, warnings: Sequence[str]) -> None:
        self.observations.warnings = self._extended(self.observations.warnings, warnings)

    def note_refusals(self, refusals: Iterable[str]) -> None:
        self.observations.refusals = self._extended(self.observations.refusals, refusals)

    def begin(self, step: str, script: str) -> None:
        self.timeline.begin(step, script)
        self.announce(f"{step}: {script}")

    def write(self, text: str) -> None:
        self._log.write(text.encode(errors="replace"))
        self._ends_line = text.endswith("\n")

    def end(self, step: str, result: CommandResult) -> None:
        self.timeline.end(step, result)
        if result.failure:
            self.announce(f"{step} failed: {result.failure}")
        elif step.startswith("check"):
            self.announce(f"{step} passed")

    def refuse(self, hosts: Sequence[str]) -> None:
        self.warn(describe_refusal(self._runner, hosts).splitlines())
        self.note_refusals(hosts)

    def in_background(self) -> AbstractContextManager[Log]:
        return self.timeline.in_background()

    def _extended(self, texts: list[str], additions: Iterable[str]) -> list[str]:
        """Return the texts with the additions, redacted and without duplicates."""
        redacted = [self.redactor.text(text) for text in additions]
        return list(dict.fromkeys(texts + redacted))
