"""The demo's temporary folder, with its own daemon, home folder and processes."""

import os
import signal
import site
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TypeVar

from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon, short_temporary_root
from postroom.core.caller import SESSIONS
from postroom.core.request import call_anonymously
from postroom.errors import PostroomError, TooSlow, Unavailable
from postroom.sandbox.cleanup import Marker, end_processes

T = TypeVar("T")
TIMEOUT_S = 60
POSTROOM = [sys.executable, "-m", "postroom"]
MARK = "DEMO_OF_POSTROOM"
"""The variable that marks all that the demo starts. Runs inherit no name that begins with POSTROOM_."""
NOT_INHERITED = ("POSTROOM_", "GIT_", "XDG_", "TMUX", "PYTHONOPTIMIZE", "PYTHONSAFEPATH", *SESSIONS)


class Stage:
    """Starts the demo's processes, apart from the user's daemon, settings and repositories."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.data = folder / "data"
        self.shop = folder / "shop"
        self.variables = _environment_without(*NOT_INHERITED) | {
            MARK: str(folder),
            "HOME": str(folder),
            "TMPDIR": str(folder),
            "PYTHONUSERBASE": site.getuserbase(),  # where `pip install --user` has put Postroom
            "PATH": f"{Path(sys.executable).parent}:{os.environ.get('PATH', '')}",
            "POSTROOM_DATA": str(self.data),
            "POSTROOM_PORT": "0",
            "POSTROOM_HOOKS_PORT": "0",
            "GIT_CONFIG_NOSYSTEM": "1",
        }
        self._daemon: subprocess.Popen[bytes] | None = None

    def start(self, *command: str, **streams: Any) -> subprocess.Popen[bytes]:
        return subprocess.Popen(command, cwd=self.shop, env=self.variables, **streams)

    def run(self, *command: str, folder: Path | None = None) -> str:
        """Run a command that has to succeed, by default in the shop. Return its output and errors."""
        try:
            process = subprocess.run(
                command, cwd=folder or self.shop, env=self.variables, capture_output=True, text=True, timeout=TIMEOUT_S
            )
        except subprocess.TimeoutExpired as error:
            raise TooSlow(f"the demo has stopped: {error}") from None
        output = process.stdout + process.stderr
        expect(process.returncode == 0, f"`{' '.join(command)}` to succeed", output)
        return output

    def get(self, path: str, **query: Any) -> Any:
        """Read from the demo's daemon."""
        daemon = Daemon(url=f"unix:{self.data / SOCKET}", token=(self.data / ADMIN_TOKEN).read_text())
        return call_anonymously(daemon, "GET", path, **query)

    def start_daemon(self) -> None:
        """Run `postroom serve` on free ports, and return when it listens."""
        log = self.folder / "daemon.log"
        with log.open("w") as file:
            daemon = self.start(*POSTROOM, "serve", stdout=file)
        self._daemon = daemon
        wait_for("its daemon to start", lambda: log.read_text() or daemon.poll() is not None)
        if daemon.returncode is not None:
            raise Unavailable("the daemon of the demo has ended")

    def kill_daemon(self) -> None:
        assert self._daemon
        self._daemon.kill()
        self._daemon.wait(TIMEOUT_S)

    def open_pages(self) -> None:
        """Run `postroom open`. It starts the user's browser, which needs the real home folder and outlives the demo."""
        variables = _environment_without("POSTROOM_") | {"POSTROOM_DATA": str(self.data)}
        subprocess.run([*POSTROOM, "open"], env=variables, check=True, timeout=TIMEOUT_S)


@contextmanager
def open_stage() -> Iterator[Stage]:
    """Give the demo a folder for everything. Whatever ends it, no file and no process stays."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory(
        prefix="postroom-demo-", dir=short_temporary_root(), ignore_cleanup_errors=True
    ) as folder:
        try:
            yield Stage(Path(folder))
        finally:
            for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
                signal.signal(number, signal.SIG_IGN)
            end_processes(Marker(MARK, folder), grace_s=0)


def expect(condition: object, event: str, observed: object) -> None:
    """End the demo if the story does not happen as it is told."""
    if not condition:
        raise PostroomError(f"the demo expected {event}, but got: {observed}")


def wait_for(event: str, observe: Callable[[], T | None]) -> T:
    """Return the first observation that is not empty."""
    deadline = time.monotonic() + TIMEOUT_S
    while time.monotonic() < deadline:
        if observation := observe():
            return observation
        time.sleep(0.05)
    raise TooSlow(f"the demo has waited {TIMEOUT_S} s for {event}")


def _environment_without(*prefixes: str) -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if not name.startswith(prefixes)}
