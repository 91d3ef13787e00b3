"""Give a new worktree real checkouts of the submodules that its clone has, without the network."""

import os
import shutil
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from postroom.core.folders import delete
from postroom.git.listings import Listings
from postroom.git.remotes import default_remote
from postroom.git.repository import Repository

_COPIED_FILES = ("HEAD", "config", "config.worktree", "packed-refs", "shallow")
_COPIED_FOLDERS = ("git-crypt", "hooks", "info", "refs", "reftable")


def check_out_submodules(clone: Repository, worktree: Repository) -> Iterator[str]:
    """Yield the path of each submodule that has been checked out, also of nested ones."""
    for path, commit in Listings(worktree).submodules(worktree.resolve("HEAD")).items():
        original = Repository(clone.folder / path)
        folder = worktree.folder / path
        if not ((original.folder / ".git").exists() and folder.is_dir()):  # a sparse checkout may lack the folder
            continue
        modules = clone.own_git_dir / "modules"
        name = original.git_dir.relative_to(modules) if original.git_dir.is_relative_to(modules) else path
        git_dir = worktree.own_git_dir / "modules" / name
        _copy_repository(original.git_dir, git_dir)
        (folder / ".git").write_bytes(os.fsencode(f"gitdir: {os.path.relpath(git_dir, folder)}\n"))
        git = Repository(folder, GIT_WORK_TREE=str(folder))  # the settings still name the clone's folder
        git("config", "--worktree", "core.worktree", os.path.relpath(folder, git_dir))
        if remote := default_remote(original):  # to follow tags, git would ask it even for a commit that is here
            git("config", f"remote.{remote}.tagOpt", "--no-tags")
            git("config", "--add", f"remote.{remote}.fetch", "refs/tags/*:refs/tags/*")
        git("update-ref", "--no-deref", "HEAD", git.resolve(commit) or original.resolve("HEAD"))
        git.keeping_sparse()("reset", "--quiet", "--hard")
        yield path
        yield from (f"{path}/{inner}" for inner in check_out_submodules(original, Repository(folder)))


def _copy_repository(original: Path, copy: Path) -> None:
    """A linked worktree would not do: `git submodule update` would point the settings that it shares at its folder."""
    delete(copy)
    objects = copy / "objects"
    (objects / "info").mkdir(parents=True)
    (objects / "info/alternates").write_bytes(os.fsencode(os.path.relpath(original / "objects", objects)))
    with suppress(shutil.Error):  # the links only guard against the original's pruning
        skip_info = shutil.ignore_patterns("info")
        shutil.copytree(original / "objects", objects, ignore=skip_info, copy_function=os.link, dirs_exist_ok=True)
    with suppress(OSError):  # Git LFS downloads what is missing
        shutil.copytree(original / "lfs/objects", copy / "lfs/objects", copy_function=os.link)
    for entry in original.iterdir():
        if entry.name in _COPIED_FOLDERS:
            shutil.copytree(entry, copy / entry.name, symlinks=True)
        elif entry.name in _COPIED_FILES:
            shutil.copy(entry, copy)
