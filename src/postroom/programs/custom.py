"""The user's own program: it reads the task from stdin and exits with 0 on success."""

from collections.abc import Mapping

from postroom.programs.base import Program
from postroom.programs.parser import COLOR, Parser
from postroom.sandbox.model import Invocation

MAX_MESSAGE = 100_000


class CustomParser(Parser):
    """Goes by the exit code, and takes the end of the output as the note. Its message is a longer end."""

    def feed(self, line: str) -> None:
        super().feed(line)
        self._message = (self._message + COLOR.sub("", line))[-MAX_MESSAGE:]

    def _has_succeeded(self, exit_code: int) -> bool:
        return exit_code == 0

    def _success_note(self) -> str:
        return self._tail

    def _failure_note(self) -> str:
        return self._tail.strip()


class CustomProgram(Program):
    """Any executable that Postroom has no adapter for."""

    is_known = False
    has_mail_hook = False
    protocol = "stdin"
    parser_class = CustomParser

    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Run the executable with the runner's arguments, and with what its record adds if it has one."""
        return Invocation(command=self._command(), environment={**self.headless.environment, **environment})

    def permissions(self) -> str:
        """Report that nothing restricts the program."""
        return "everything that your user account may do"
