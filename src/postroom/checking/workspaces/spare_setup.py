"""Keep one earlier setup beside a check workspace, so that the base and a change can alternate."""

from collections.abc import Collection
from contextlib import suppress
from pathlib import Path

from postroom.checking.workspaces.base_cache import BaseCache, move
from postroom.checking.workspaces.setup_record import SetupRecord
from postroom.core.folders import move_to_trash
from postroom.core.untrusted import UntrustedFolder

SPARE_FOLDER = "shelf"
"""The folder in the workspace. No command can reach it."""
RECORD = "state.json"
_SETUP_FOLDERS = ("checkout", "environments", "indexes", "downloads", "home")


def swap_setups(
    folder: Path, present: SetupRecord | None, spare: SetupRecord | None, cache: BaseCache, cache_paths: Collection[str]
) -> None:
    """Exchange a workspace's setup with its spare one. The caches stay, but each setup takes its downloads."""
    workspace = UntrustedFolder(folder)
    spare_files = UntrustedFolder(folder / SPARE_FOLDER)
    downloads = UntrustedFolder(folder / "downloads")
    is_intact = cache.restore(present.cached if present else {})
    if present and present.cached:
        cache.restore({}, aside=downloads)
    taken = folder / "old"
    move_to_trash(taken)
    with suppress(FileNotFoundError):
        spare_files.root.rename(taken)
    for path in _SETUP_FOLDERS:
        move(workspace, spare_files, path)
        move(UntrustedFolder(taken), workspace, path)
    for path in cache_paths:
        move(spare_files, workspace, path)
    if present and is_intact:
        present.save(spare_files.root / RECORD)
    if spare and spare.cached:
        cache.bring_back(spare.cached, downloads)
        spare.cached = cache.differences()
