"""Where `postroom verify --local` keeps its copy of a clone. That may hold secrets, so only the user can read it."""

import os
import stat
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from postroom.git import places
from postroom.git.files import delete, locked, take_turn
from postroom.standalone.model import CannotCheck
from postroom.verify.execution.executor import FULL_DISK
from postroom.verify.results import digest

KEEP_S = 7 * 86_400


@contextmanager
def lock_local_folder(data: Path, clone: Path, *, on_wait: Callable[[], None]) -> Iterator[Path]:
    """Yield the folder of a clone or worktree, as soon as no other call uses it."""
    root = _choose_root(data, clone)
    folder = root / digest(str(clone))[:8]
    folder.mkdir(0o700, exist_ok=True)
    with take_turn(folder, on_wait=on_wait):
        folder.touch()
        try:
            yield folder
        except OSError as error:
            if not any(message in str(error) for message in FULL_DISK):
                raise
            _empty(folder)
            hint = "free some space there, or move large ignored files out of the clone"
            raise CannotCheck(f"the disk is full, so the copy in {folder} was removed", hint=hint) from None
    _empty_unused(root)


def _choose_root(data: Path, clone: Path) -> Path:
    """An agent's sandbox lets it write only to its workspace and to the temporary folder."""
    with suppress(OSError):
        root = places.choose(data, "checks").resolve() / "_local"
        if not root.is_relative_to(clone):
            data.mkdir(0o700, parents=True, exist_ok=True)
            root.mkdir(0o700, parents=True, exist_ok=True)
            tempfile.TemporaryFile(dir=root).close()
            return root
    root = Path(tempfile.gettempdir()).resolve() / f"postroom-local-{os.getuid()}"
    if root.is_relative_to(clone):
        raise CannotCheck(f"there is no writable folder outside {clone}", hint="set TMPDIR to one")
    root.mkdir(0o700, exist_ok=True)
    status = root.lstat()
    if status.st_uid != os.getuid() or status.st_mode != stat.S_IFDIR | 0o700:
        raise CannotCheck(f"{root} is not your own private folder", hint="remove it, or set TMPDIR")
    return root


def _empty_unused(root: Path) -> None:
    """The folders themselves stay, since a call may be waiting for the lock on one."""
    for folder in root.iterdir():
        with suppress(OSError), locked(folder, timeout_s=0):
            if folder.stat().st_mtime < time.time() - KEEP_S:
                _empty(folder)


def _empty(folder: Path) -> None:
    for entry in folder.iterdir():
        delete(entry)
