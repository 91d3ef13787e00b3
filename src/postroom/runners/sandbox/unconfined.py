"""No isolation: commands have the user's rights."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from postroom.core.address import SOCKET
from postroom.runners.programs import Program
from postroom.runners.sandbox.isolation import Area, Isolation, Launch, activate
from postroom.runners.supervision import own_code


class Unconfined(Isolation):
    git_settings = "copied"
    socket = SOCKET

    @contextmanager
    def enter(self, area: Area, folder: Path, program: Program | None = None) -> Iterator[Launch]:
        variables = own_code.redirect(self.variables, clone=Path(self.config.repository), workspace=area.root)
        yield Launch([], activate(variables, area, folder))
