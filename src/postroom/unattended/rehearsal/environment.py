"""The folder of a rehearsal, with its clone and its daemon."""

import fcntl
import json
import os
import select
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import tomlkit

from postroom.core.address import ADMIN_TOKEN, SOCKET, Daemon, short_temporary_root
from postroom.core.conversion.settings import FORMAT
from postroom.core.request import Request, send
from postroom.errors import PostroomError
from postroom.forges.forge import Forge
from postroom.git.repository import Git, GitError
from postroom.sandbox.cleanup import Marker, end_processes
from postroom.unattended.rehearsal.names import Name

MARK = "REHEARSAL_OF_POSTROOM"
"""The variable that marks the daemon and all that it starts."""
TOKEN = "POSTROOM_REHEARSAL_TOKEN"
"""The variable for a token that no setting refers to. No file gets it."""
PYTHON = [sys.executable, "-P", "-m"]
START_S = 60


class RehearsalEnvironment:
    """A temporary folder with a clone and a daemon, apart from the user's own."""

    def __init__(self, name: Name) -> None:
        self.name = name
        self.folder = name.folder
        self.git = Git(self.folder / "clone")
        self._daemon: subprocess.Popen[bytes] | None = None

    def remote(self, forge: Forge, *arguments: str) -> str:
        """Run git with the token; raise ForgeError."""
        try:
            return self.git.using(**forge.git_environment())(*arguments)
        except GitError as error:
            raise forge.git_error(str(error)) from None

    def start_daemon(self, settings: Mapping[str, Any], *, token: str) -> None:
        (self.folder / "postroom.toml").write_text(tomlkit.dumps({"format": FORMAT, **settings}))
        variables = {name: value for name, value in os.environ.items() if not name.startswith("POSTROOM_")}
        with (self.folder / "log").open("w") as log:
            self._daemon = daemon = subprocess.Popen(
                [*PYTHON, "postroom.server.rehearsal_daemon", self.name.id],
                cwd=self.folder,
                env=variables | {MARK: str(self.name), TOKEN: token, "POSTROOM_DATA": str(self.folder)},
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
                start_new_session=True,
            )
        if not (daemon.stdout and select.select([daemon.stdout], [], [], START_S)[0] and daemon.stdout.readline()):
            raise self._no_answer_error()

    def call(self, method: str, path: str, body: Any = None) -> Any:
        """Ask the rehearsal's daemon."""
        daemon = Daemon(f"unix:{self.folder / SOCKET}", (self.folder / ADMIN_TOKEN).read_text())
        try:
            status, data = send(daemon, Request(method, path, {}, "" if body is None else json.dumps(body)))
        except (OSError, LookupError):
            raise self._no_answer_error() from None
        if status >= 400:
            raise PostroomError(f"the daemon refused {method} {path}: {data.decode()}")
        return json.loads(data or "null")

    def stop_daemon(self) -> None:
        if self._daemon:
            with self._daemon:
                self._daemon.kill()
        self._daemon = None
        _end_processes(self.name)

    def _no_answer_error(self) -> PostroomError:
        last = (self.folder / "log").read_text(errors="replace").strip().rpartition("\n")[2]
        return PostroomError(f"the daemon does not answer. {last}".strip())


@contextmanager
def open_environment() -> Iterator[RehearsalEnvironment]:
    """Remove what killed rehearsals have left, and yield a new environment, which is removed afterwards.

    A folder has a rehearsal's name only while that holds its lock, or after it was killed.
    """
    for folder in short_temporary_root().glob("postroom-rehearsal-*"):
        with suppress(OSError):  # it is in use, or gone
            if (old := Name.of(folder.name)) and old.folder == folder and folder.lstat().st_uid == os.getuid():
                with _locked(folder):
                    _end_processes(old)
                    shutil.rmtree(folder)
    environment = RehearsalEnvironment(Name.new())
    folder = Path(tempfile.mkdtemp(prefix="postroom-", dir=short_temporary_root()))
    with _locked(folder):
        folder.rename(environment.folder)
        try:
            Git(environment.folder)("init", "--quiet", "--template=", str(environment.git.folder))
            yield environment
        finally:
            environment.stop_daemon()
            shutil.rmtree(environment.folder, ignore_errors=True)


@contextmanager
def _locked(folder: Path) -> Iterator[None]:
    descriptor = os.open(folder / "rehearsal.lock", os.O_RDONLY | os.O_CREAT)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        yield
    finally:
        os.close(descriptor)


def _end_processes(name: Name) -> None:
    """A run outlives its daemon."""
    end_processes(Marker(MARK, str(name)), grace_s=0)
