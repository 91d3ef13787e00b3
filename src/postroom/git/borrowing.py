"""A repository that stands in for a user's clone, so that the clone gains nothing, not even objects."""

import shutil
from contextlib import suppress
from pathlib import Path

from postroom.git.clone import SHARED_REFS, Clone
from postroom.git.files import delete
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
    own_dir = Path(clone("rev-parse", "--absolute-git-dir"))
    for pattern in _WORK_TREE_STATE:
        for file in own_dir.glob(pattern):
            shutil.copy2(file, git_dir)
    for link in clone.git_dir.glob("refs/remotes/*/HEAD"):  # it names the default branch
        copy = git_dir / link.relative_to(clone.git_dir)
        copy.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(link, copy)
    with suppress(FileNotFoundError):
        (git_dir / "git-crypt").symlink_to((clone.git_dir / "git-crypt").resolve(strict=True))
    return Repository(clone.folder, GIT_DIR=str(git_dir), GIT_WORK_TREE=str(clone.folder))
