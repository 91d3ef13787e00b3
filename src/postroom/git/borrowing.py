"""A repository that stands in for a user's clone, so that the clone gains nothing, not even objects."""

import shutil
from pathlib import Path

from postroom.core.folders import delete
from postroom.git.clone import SHARED_REFS, Clone
from postroom.git.gitdir import GitDirectory
from postroom.git.repository import Repository

_WORK_TREE_STATE = ("index", "sharedindex.*", "MERGE_HEAD")


def borrow(clone: Repository, folder: Path) -> Repository:
    """Write a repository into `folder` with the objects, refs, settings and index that the clone has now.

    Return it as seen from the clone's files. `Repository(folder)` is the same one without files.
    """
    delete(folder)
    git_dir = folder / ".git"
    branch = clone.query("symbolic-ref", "--quiet", "HEAD")
    head = f"ref: {branch}" if branch else clone.resolve("HEAD")
    Clone(source=clone, folder=folder, git_dir=git_dir).create(head=head, refs=clone.refs(*SHARED_REFS))
    for pattern in _WORK_TREE_STATE:
        for file in clone.own_git_dir.glob(pattern):
            shutil.copy2(file, git_dir)
    for line in clone("for-each-ref", "--format=%(refname) %(symref)", "refs/remotes/*/HEAD").splitlines():
        name, _, default_branch = line.partition(" ")
        if default_branch:
            GitDirectory(git_dir).write(name, f"ref: {default_branch}\n")
    if keys := find_keys(clone):
        (git_dir / "git-crypt").symlink_to(keys)
    return Repository(clone.folder, GIT_DIR=str(git_dir), GIT_WORK_TREE=str(clone.folder))


def find_keys(clone: Repository) -> Path | None:
    """Return the folder with the keys of git-crypt, which looks for it in the git directory of each worktree."""
    folders = (clone.own_git_dir / "git-crypt", clone.git_dir / "git-crypt")
    return next((folder.resolve() for folder in folders if folder.exists()), None)
