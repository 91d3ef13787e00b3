"""The ignored files that the `copy` setting brings into a workspace."""

import hashlib
import os
import shutil
from collections.abc import Sequence
from pathlib import Path

from postroom.runners.workspaces.generated import stamp
from postroom.runners.workspaces.git import GitError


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
    """Return the paths that were copied."""
    copied = []
    for path in paths:
        source, target = repository / path, folder / path
        if not source.exists():
            warnings.append(f"copy: {path} does not exist in {repository}.")
        elif target.exists() or os.path.realpath(target) != str(target):
            warnings.append(f"copy: {path} is skipped, because the branch tracks it or a link on its path.")
        else:
            target.parent.mkdir(parents=True, exist_ok=True)
            if source.is_dir():
                shutil.copytree(source, target, symlinks=True)
            else:
                shutil.copy2(source, target)
            copied.append(path)
    return copied


def digest(path: Path) -> str:
    """Return a text that a file or folder shares with its copy until one of them is written."""
    root = Path(os.path.realpath(path))
    files = [Path(parent, name) for parent, _, names in os.walk(root) for name in names] if root.is_dir() else [root]
    stamps = sorted((str(file.relative_to(root)), stamp(file)) for file in files)
    return hashlib.sha256(ascii(stamps).encode()).hexdigest()
