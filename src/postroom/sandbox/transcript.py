"""Keep the whole output of one call's commands. Messages and reports have only its end."""

from contextlib import suppress
from pathlib import Path

from postroom.core.text import plain
from postroom.sandbox.model import Log, LoginAdvice


class Transcript(Log):
    """Writes a file, which replaces that of the last call as soon as a command starts."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.has_output = False
        self.login_advice: list[str] = []
        self.withheld: set[str] = set()
        """The registries whose login a failed command has lacked."""

    def begin(self, step: str, script: str) -> None:
        self.write(f"\n=== {step}: {script}\n")

    def write(self, text: str) -> None:
        mode = "a" if self.has_output else "w"
        with suppress(OSError), self.file.open(mode, encoding="utf-8", errors="replace") as file:  # no verdict needs it
            file.write(plain(text))
            self.has_output = True

    def read(self) -> str:
        """Return what this call has written."""
        with suppress(OSError):  # it could not be written either
            return self.file.read_text(encoding="utf-8") if self.has_output else ""
        return ""

    def advise(self, advice: LoginAdvice) -> None:
        self.withheld.update(advice.withheld)
        if advice.text not in self.login_advice:
            self.login_advice.append(advice.text)
