"""Where a local check keeps its copy of a clone. That may hold secrets, so only the user can read it."""

import json
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path

from postroom.checking.local_copy import expiry
from postroom.checking.outcome import CannotCheck
from postroom.core.check_requests import CheckProgress
from postroom.core.file_locks import LockBusy, locked, take_turn
from postroom.core.files import FULL_DISK
from postroom.core.fingerprint import digest
from postroom.core.repository import repository_name
from postroom.git import places

_LOCKS = ".locks"
_NOTE = "note.json"
"""In a repository's lock: what its holder tells those who wait. It counts only while it is locked too."""
OnProgress = Callable[[CheckProgress], None]


@contextmanager
def lock_local_folder(data: Path, clone: Path, *, while_waiting: OnProgress) -> Iterator[Path]:
    """Yield the folder of a clone or worktree, as soon as it is free. `while_waiting` may raise to give up."""
    root = _choose_root(data, clone)
    folder = _folder_of(root, clone)
    folder.mkdir(0o700, exist_ok=True)
    locks = [_own_lock_of(folder), _lock_of(root, clone)]
    with take_turn([folder], while_waiting=lambda: while_waiting(_read_note(*locks))):
        try:
            yield folder
        except OSError as error:
            if not any(message in str(error) for message in FULL_DISK):
                raise
            expiry.empty(folder)
            hint = "free some space there, or move large ignored files out of the clone"
            raise CannotCheck(f"the disk is full, so the copy in {folder} was removed", hint=hint) from None
    expiry.expire(data)


@contextmanager
def take_turn_to_test(
    folder: Path, clone: Path, *, while_waiting: OnProgress, at_once: int = 0, agent: str = "", is_apart: bool = False
) -> Iterator[Callable[[float | None], None]]:
    """Wait until the tests may run in `folder`, which the caller has locked.

    The checks of one repository take turns, unless one `is_apart` from the others' ports and databases. Of those that
    give `at_once`, only that many run on the machine. The yielded function tells those who wait when it should end.
    """
    repository = _lock_of(folder.parent, clone)
    locks = repository.parent
    if is_apart:
        shared = repository
        shared.mkdir(0o700, parents=True, exist_ok=True)
        with take_turn([shared], while_waiting=lambda: while_waiting(_read_note(shared))):
            pass  # the run on the starting commit may be about to allow a host
        repository = _own_lock_of(folder)
    slots = [locks / f"slot-{number}" for number in range(at_once)]
    for path in (repository, *slots):
        path.mkdir(0o700, parents=True, exist_ok=True)

    def wait_for_slot() -> None:
        ends = [_read_note(lock).ends_at for lock in locks.iterdir()]
        while_waiting(CheckProgress(state="behind_limit", ends_at=min(filter(None, ends), default=None)))

    def leave_note(ends_at: float | None) -> None:
        note = {"state": "behind_agent" if agent else "behind_local", "holder": agent, "ends_at": ends_at}
        (repository / _NOTE).write_text(json.dumps(note))

    with take_turn([repository], while_waiting=lambda: while_waiting(_read_note(repository))):
        leave_note(None)
        with locked(repository / _NOTE), take_turn(slots, while_waiting=wait_for_slot) if slots else nullcontext():
            yield leave_note


def list_local_folders(data: Path, clone: Path) -> list[Path]:
    """Return the folders in which the checks of a clone or worktree have left something."""
    folders = [_folder_of(root, clone) for root in expiry.list_roots(data)]
    return [folder for folder in folders if any(folder.glob("*"))]


def _folder_of(root: Path, clone: Path) -> Path:
    return root / digest(str(clone))[:8]


def _lock_of(root: Path, clone: Path) -> Path:
    return root / _LOCKS / digest(repository_name(clone))[:16]


def _own_lock_of(folder: Path) -> Path:
    """A check that need not take turns with the others of its repository leaves its note here."""
    return folder.parent / _LOCKS / folder.name


def _read_note(*locks: Path) -> CheckProgress:
    """Return the note in the first of these locks that has a holder."""
    for lock in locks:
        with suppress(FileNotFoundError, ValueError):  # the note may not exist yet, or be half written
            try:
                with locked(lock / _NOTE, timeout_s=-1, shared=True):
                    pass
            except LockBusy:
                return CheckProgress(**json.loads((lock / _NOTE).read_text()))
    return CheckProgress(state="behind_other")


def _choose_root(data: Path, clone: Path) -> Path:
    """An agent's sandbox lets it write only to its workspace and to the temporary folder."""
    with suppress(OSError):
        root = places.choose(data, "checks").resolve() / expiry.FOLDER
        if not root.is_relative_to(clone):
            data.mkdir(0o700, parents=True, exist_ok=True)
            root.mkdir(0o700, parents=True, exist_ok=True)
            tempfile.TemporaryFile(dir=root).close()
            return root
    root = expiry.temporary_root()
    if root.is_relative_to(clone):
        raise CannotCheck(f"there is no writable folder outside {clone}", hint="set TMPDIR to one")
    root.mkdir(0o700, exist_ok=True)
    if not expiry.is_private(root):
        raise CannotCheck(f"{root} is not your own private folder", hint="remove it, or set TMPDIR")
    return root
