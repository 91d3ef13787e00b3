"""No isolation: commands have the user's rights."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from postroom.core.address import SOCKET
from postroom.sandbox import own_code
from postroom.sandbox.isolation import Area, Isolation, Launch, activate
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.profile import SandboxProfile


class Unconfined(Isolation):
    """Starts commands directly."""

    git_settings = "copied"
    daemon_socket = SOCKET

    @contextmanager
    def enter(
        self,
        area: Area,
        folder: Path,
        profile: SandboxProfile | None = None,
        needs: Needs = NO_NEEDS,
        prepare_limit_s: float = 0,
    ) -> Iterator[Launch]:
        variables = own_code.redirect(self.variables, clone=Path(self.config.repository), workspace=area.root)
        variables, _ = self.with_tools(variables, needs)
        yield Launch([], activate(variables, area, folder))
