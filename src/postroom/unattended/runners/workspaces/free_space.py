"""Free a disk that is running full, at the cost of what all runners keep between runs."""

import shutil
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.files import MIN_FREE_BYTES
from postroom.core.folders import delete
from postroom.unattended.runners.workspaces import disk

RESERVE_BYTES = 2**30
RESERVE_SHARE = 0.1
"""A small disk keeps only this part free."""
_SAVE_BYTES = 2**20
"""With less room than this, a workspace cannot be saved, and so stays."""


@dataclass
class Freed:
    """What `make_room` has done."""

    workspaces: int = 0
    warnings: list[str] = field(default_factory=list)


def make_room(data: Path, *, has_run_out: bool = False) -> Freed:
    """Remove idle workspaces until their disk has its reserve. If it is still full, clear the caches too.

    After a command `has_run_out` of space, what is free now was not enough, so twice that is added to the reserve.
    """
    freed = Freed()
    for trash in disk.list_trash(data):
        with suppress(OSError):  # the next run's `trim` warns
            if has_run_out or _free_bytes(trash) < _reserve_bytes(trash):
                delete(trash)
    _remove_idle(data, freed, has_run_out=has_run_out)
    for checks in disk.CheckFolder.find(data):
        with suppress(OSError):
            if _free_bytes(checks.folder) < MIN_FREE_BYTES:
                checks.clear()
    for home in data.glob("sandboxes/*/home"):
        with suppress(OSError):
            if _free_bytes(home) < MIN_FREE_BYTES:
                disk.Caches(data, home.parent.name).clear()
    return freed


def _remove_idle(data: Path, freed: Freed, *, has_run_out: bool) -> None:
    wanted_by_device: dict[int, float] = {}
    for idle in disk.list_idle(data):
        parent = Path(idle.folder).parent
        try:
            free = _free_bytes(parent)
            wanted = _reserve_bytes(parent) + (2 * free if has_run_out else 0)
            if free >= wanted_by_device.setdefault(parent.stat().st_dev, wanted):
                continue
            if free < MIN_FREE_BYTES:
                idle.workspace.delete_idle_packages()
            if _free_bytes(parent) < _SAVE_BYTES:
                continue
        except (OSError, ValueError) as error:
            freed.warnings.append(f"{idle.folder} was not removed: {error}")
            continue
        freed.warnings += idle.workspace.remove(if_idle=True)
        if not idle.workspace.exists():
            freed.workspaces += 1


def _free_bytes(folder: Path) -> int:
    return shutil.disk_usage(folder).free


def _reserve_bytes(folder: Path) -> float:
    return max(min(RESERVE_BYTES, RESERVE_SHARE * shutil.disk_usage(folder).total), MIN_FREE_BYTES)
