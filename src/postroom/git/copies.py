"""The ignored files that a runner's `copy` setting brings into a workspace. For worktrees, see `provisioning`."""

import hashlib
import os
import shutil
import stat
from collections.abc import Sequence
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.git.generated import stamp_of
from postroom.git.repository import GitError


def check_copy_paths(repository: str | Path, paths: Sequence[str]) -> list[str]:
    """Return the `copy` paths relative to the repository; refuse any that is not among its files."""
    root = Path(repository).resolve()
    checked = []
    for path in paths:
        named = Path(os.path.normpath(root / os.path.expanduser(path)))
        for place in (named, Path(os.path.realpath(named))):
            if root not in place.parents or ".git" in place.relative_to(root).parts:
                raise GitError(f"copy: {path!r} must be inside the repository {root}, and outside .git.")
        checked.append(str(named.relative_to(root)))
    return sorted(set(checked))


def copy_files(repository: Path, folder: Path, paths: Sequence[str], warnings: list[str]) -> list[str]:
    """Return the paths that were copied. No command may be running in `folder`."""
    work_tree = UntrustedFolder(folder)
    copied = []
    for path in paths:
        source = repository / path
        target = folder / path
        if not source.exists():
            warnings.append(f"copy: {path} does not exist in {repository}.")
        elif work_tree.stat(path) or not _make_parent(work_tree, path):
            warnings.append(f"copy: {path} is skipped, because the branch tracks it or a link on its path.")
        else:
            if source.is_dir():
                shutil.copytree(source, target, symlinks=True)
            else:
                shutil.copy2(source, target)
            copied.append(path)
    return copied


def _make_parent(work_tree: UntrustedFolder, path: str) -> bool:
    """Create the folder for a path. Return False if a link or a file is in the way."""
    for parent in map(str, Path(path).parents):
        if work_tree.stat(parent) and not work_tree.is_dir(parent):
            return False
    work_tree.make_folder(os.path.dirname(path))
    return True


def digest(path: Path) -> str:
    """Return a text that a file or folder of the user shares with its copy until one of them is written."""
    return digest_of_copy(Path(os.path.realpath(path)))


def digest_of_copy(path: Path) -> str:
    """Return the `digest` of a file or folder in a workspace, without following links."""
    copy = UntrustedFolder(path, trusts_parents=False)
    if copy.is_dir(""):
        stamps = sorted((name, stamp_of(status)) for name, status in copy.walk() if not stat.S_ISDIR(status.st_mode))
    else:
        stamps = [(".", stamp_of(copy.stat("")))]
    return hashlib.sha256(ascii(stamps).encode()).hexdigest()
