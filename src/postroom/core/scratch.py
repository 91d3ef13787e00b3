"""Temporary folders that can be found and deleted after their process was killed."""

import os
import tempfile
import time
import weakref
from contextlib import suppress
from pathlib import Path

from postroom.core.address import short_temporary_root
from postroom.core.file_locks import acquire_lock
from postroom.core.untrusted import UntrustedFolder

_SUFFIX = "_scratch"
_LOCKED_WITHIN_S = 60


class ScratchFolder(tempfile.TemporaryDirectory[str]):
    """A temporary folder that is locked for as long as it is in use."""

    def __init__(self, purpose: str, *, root: Path | None = None) -> None:
        super().__init__(prefix=f"postroom-{purpose}-", suffix=_SUFFIX, dir=root, ignore_cleanup_errors=True)
        descriptor = os.open(self.name, os.O_RDONLY)
        self._unlock = weakref.finalize(self, os.close, descriptor)
        acquire_lock(descriptor, timeout_s=_LOCKED_WITHIN_S)

    def cleanup(self) -> None:
        super().cleanup()
        self._unlock()


def delete_abandoned() -> None:
    """Delete this user's scratch folders whose processes have ended."""
    try:
        roots = {Path(tempfile.gettempdir()), short_temporary_root()}
    except FileNotFoundError:  # Python accepts no folder on a full disk
        roots = {Path(os.environ.get("TMPDIR") or "/tmp")}
    for root in roots:
        for folder in root.resolve().glob(f"postroom-*{_SUFFIX}"):
            with suppress(OSError):  # it is in use, or another user's
                _delete_if_abandoned(folder)


def _delete_if_abandoned(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        status = os.fstat(descriptor)
        is_being_made = not os.listdir(descriptor) and status.st_mtime > time.time() - _LOCKED_WITHIN_S
        if status.st_uid == os.getuid() and not is_being_made:
            acquire_lock(descriptor, timeout_s=-1)
            UntrustedFolder(folder, trusts_parents=False).delete("")
    finally:
        os.close(descriptor)
