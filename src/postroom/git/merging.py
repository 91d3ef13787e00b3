"""Merge two commits as a forge does for a pull request's CI."""

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from postroom.core.scratch import ScratchFolder
from postroom.core.text import some_of
from postroom.git import partial
from postroom.git.repository import Git, GitError, Repository

SHOWN_PATHS = 20


class MergeConflict(GitError):
    """Two commits cannot be merged without a decision about `paths`."""

    def __init__(self, paths: Sequence[str]) -> None:
        self.paths = list(paths)
        names = some_of(paths, limit=SHOWN_PATHS)
        super().__init__(f"the merge has conflicts in {names or 'renamed folders'}")


def merge_commit(git: Repository, base: str, head: str, *, prefers_base: bool = False) -> str:
    """Return `head` if it contains `base`, and otherwise their merge. Both are given by id. Raise MergeConflict.

    The repository gains only objects, and the same two commits always give the same merge commit. With `prefers_base`,
    conflicting lines are taken from `base`.
    """
    if git.contains(head, base):
        return head
    forks = git.query("merge-base", "--all", base, head).split()
    if not forks:
        raise GitError(f"{head:.7} and {base:.7} have no common ancestor")
    partial.complete(git, base=base, tips=[head])
    with ScratchFolder("merge") as folder:
        scratch = _scratch_repository(git, Path(folder))
        scratch("read-tree", base)
        try:
            options = ["--ours"] if prefers_base else []
            scratch("merge-recursive", *options, *forks, "--", base, head)  # `merge-tree` needs git 2.38
        except GitError as error:
            entries = scratch.records("ls-files", "--unmerged")
            if not entries and error.exit_code != 1:
                raise
            raise MergeConflict(sorted({entry.partition("\t")[2] for entry in entries})) from None
        tree = scratch("write-tree")
    newest = git("rev-list", "--timestamp", "-1", base, head, "--").split()[0]
    date = f"@{newest} +0000"
    author = git.by("postroom").using(GIT_AUTHOR_DATE=date, GIT_COMMITTER_DATE=date)
    return author.commit(tree, [base, head], f"Merge {head} into {base}")


def join_commits(git: Repository, commits: Sequence[str]) -> str:
    """Merge commits as far as that needs no decision. Where two of them conflict, the first one counts."""
    joined, *others = git.independent(commits)
    for commit in others:
        if git.query("merge-base", joined, commit):
            with suppress(MergeConflict):  # one has deleted a file that the other has edited
                joined = merge_commit(git, joined, commit, prefers_base=True)
    return joined


def _scratch_repository(git: Repository, folder: Path) -> Git:
    """Return a repository with the objects of `git` and nobody's settings, so that no filter or merge driver runs."""
    work_tree = folder / "files"
    work_tree.mkdir()
    scratch = Git(
        work_tree,
        {"core.sharedRepository": git.config.get("core.sharedrepository") or "umask"},
        GIT_DIR=str(folder / "git"),
        GIT_WORK_TREE=str(work_tree),
        GIT_CONFIG_COUNT="0",
        GIT_CONFIG_GLOBAL=os.devnull,
        GIT_CONFIG_NOSYSTEM="1",
        HOME=str(folder),
        XDG_CONFIG_HOME=str(folder),
    )
    scratch("init", "--quiet", "--template=", f"--object-format={git.config.get('extensions.objectformat', 'sha1')}")
    objects = git.git_dir / "objects"
    return scratch.using(GIT_OBJECT_DIRECTORY=str(objects), GIT_SHALLOW_FILE=str(git.git_dir / "shallow"))
