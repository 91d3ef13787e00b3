"""Turn the uncommitted work in a user's clone into a commit. The clone gains only objects."""

import os
import posixpath
import shutil
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import NamedTuple

from postroom.core.scratch import ScratchFolder
from postroom.core.untrusted import UntrustedFolder
from postroom.git import limits
from postroom.git.filters import Filters
from postroom.git.generated import is_environment
from postroom.git.repository import Git, GitError, Repository
from postroom.git.submodules import was_recorded

_PATHS_ON_STDIN = ("--pathspec-from-file=-", "--pathspec-file-nul")


class UnresolvedConflicts(GitError):
    """A merge or rebase has left conflicts in the working tree."""


class Uncommitted(NamedTuple):
    """The working tree as a commit."""

    commit: str
    """HEAD itself, if nothing differs."""
    untracked: Sequence[str] = ()
    """The untracked files that the commit has."""
    left_out: Sequence[str] = ()
    """What `git status` shows, and the commit lacks. Some paths are followed by the reason."""


def commit_work(
    git: Repository,
    *,
    head: str,
    base: str,
    private: Sequence[str],
    find_secret_blobs: Callable[[str, list[str]], Collection[str]] | None = None,
) -> Uncommitted:
    """Commit what `git add --all` would stage. The same work always gives the same commit.

    Untracked files stay out if they are `private` or if `base` ignores them: a stranger's branch may have taken `.env`
    out of `.gitignore`. A file stays as in `head` if it is too large for a runner to save, or if it has a secret.
    A submodule stays as staged if its checkout is an earlier one, as after a merge without `git submodule update`.
    `find_secret_blobs` gets a commit and its parents, and returns the ids of the new objects that have one.
    """
    options = ("--porcelain=v2", "--untracked-files=all", "--no-renames", "--ignore-submodules=untracked")
    entries = git.using(GIT_OPTIONAL_LOCKS="0").records("status", *options)
    if not entries:
        return Uncommitted(head)
    if any(entry.startswith("u ") for entry in entries):
        raise UnresolvedConflicts(
            "the working tree has unresolved conflicts; resolve them, and run `git add` on those files"
        )
    untracked = [entry[2:] for entry in entries if entry.startswith("? ")]
    # Claude Code's sandbox mounts /dev/null at names such as `.bashrc`, which git takes for files and cannot add.
    untracked = [path for path in untracked if not (git.folder / path).is_char_device()]
    changed = [entry.split(" ", 8) for entry in entries if entry.startswith("1 ")]
    edited_submodules = [path for _, _, submodule_state, *_, path in changed if "M" in submodule_state]
    moved = [path for _, _, submodule_state, *_, path in changed if "C" in submodule_state]
    outdated = {path for path in moved if was_recorded(git, head, path, Git(git.folder / path).resolve("HEAD"))}
    merged = git.resolve("MERGE_HEAD")
    parents = [head, merged] if merged else [head]
    edited = {path for *_, path in changed}
    if merged:  # what that commit has is in the history already
        edited.intersection_update(git.records("diff-index", "--name-only", merged, "--"))

    with ScratchFolder("index") as scratch:
        excluded = _find_excluded(git, untracked, private)
        candidates = [path for path in untracked if path not in excluded]
        ignored = _ignored_by(git, base, candidates, Path(scratch))
        added = [path for path in candidates if path not in ignored]
        too_large = _find_too_large(git, added) | _find_too_large(git, edited)
        withheld = dict.fromkeys(too_large, "too large") | dict.fromkeys(outdated, "needs `git submodule update`")

        index = Path(scratch, "index")
        with suppress(FileNotFoundError):
            shutil.copy2(git.folder / git("rev-parse", "--git-path", "index"), index)
        staging = git.using(GIT_INDEX_FILE=str(index))
        _stage(staging, [path for path in added if path not in too_large], without=(too_large & edited) | outdated)
        commit = _commit_index(staging, parents, resetting=too_large & edited)
        while find_secret_blobs and commit != head:  # one search ends at a limit
            paths = _list_new_paths(git, commit, head, blobs=find_secret_blobs(commit, parents))
            if not paths:
                break
            withheld |= dict.fromkeys(paths, "has a secret")
            commit = _commit_index(staging, parents, resetting=paths)

    reasons = [f"{path} ({reason})" for path, reason in withheld.items()]
    left_out = sorted({*excluded.values(), *ignored, *edited_submodules, *reasons})
    return Uncommitted(commit, [path for path in added if path not in withheld], left_out)


def _find_too_large(git: Repository, paths: Collection[str]) -> set[str]:
    """Return the files that are beyond the limits of a runner's save. Git LFS stores only a pointer."""
    sizes = {path: status.st_size for path, status in UntrustedFolder(git.folder).stat_all(paths).items()}
    refused, _ = limits.excess(sizes)
    if refused:
        filters = Filters(git)
        pointers = {path for path, name in filters.of(git, sizes, cached=False).items() if name in filters.lfs}
        refused, _ = limits.excess(sizes | dict.fromkeys(pointers, 0))
    return refused


def _stage(staging: Git, untracked: Sequence[str], *, without: Collection[str]) -> None:
    """Stage the untracked files, and the tracked ones that are not in `without`."""
    exclusions = "".join(f":(exclude,literal){path}\0" for path in without)
    staging.using(GIT_LITERAL_PATHSPECS="0")("add", "--update", *_PATHS_ON_STDIN, stdin=exclusions)
    staging("update-index", "--add", "--replace", "-z", "--stdin", stdin="".join(f"{path}\0" for path in untracked))


def _commit_index(staging: Git, parents: list[str], *, resetting: Collection[str]) -> str:
    """Commit the index, with some paths as in the first parent. Return that parent if nothing differs from it."""
    head = parents[0]
    if resetting:
        staging("reset", "--quiet", *_PATHS_ON_STDIN, head, stdin="".join(f"{path}\0" for path in resetting))
    tree = staging("write-tree")
    if tree == staging.tree_of(head):
        return head
    date = f"@{staging('rev-list', '--timestamp', '-1', head, '--').split()[0]} +0000"
    author = staging.by("postroom").using(GIT_AUTHOR_DATE=date, GIT_COMMITTER_DATE=date)
    return author.commit(tree, parents, "Uncommitted work")


def _list_new_paths(git: Repository, commit: str, head: str, *, blobs: Collection[str]) -> list[str]:
    """Return the paths at which `commit` has one of these blobs, and `head` has not."""
    if not blobs:
        return []
    records = git.records("diff-tree", "-r", head, commit, "--")
    return [path for change, path in zip(records[::2], records[1::2], strict=True) if change.split()[3] in blobs]


def _find_excluded(git: Repository, paths: Sequence[str], private: Sequence[str]) -> dict[str, str]:
    """Map the paths that are private, generated or other repositories to the file or folder to name for them."""
    private_paths = set(map(posixpath.normpath, private))

    @cache
    def excluded_part(path: str) -> str:
        if not path:
            return ""
        if parent := excluded_part(posixpath.dirname(path)):
            return parent
        is_generated = path.endswith("__pycache__") or is_environment(git.folder / path)
        return path if is_generated or path in private_paths or path.endswith("/") else ""

    return {path: excluded_part(path) for path in paths if excluded_part(path)}


def _ignored_by(git: Repository, commit: str, paths: Sequence[str], scratch: Path) -> set[str]:
    """Return the paths that git would ignore in a checkout of the commit."""
    if not paths:
        return set()
    rules = UntrustedFolder(scratch / "rules")
    rules.root.mkdir()
    for path in git.records("ls-tree", "-r", "--name-only", commit):
        if posixpath.basename(path) == ".gitignore":
            rules.write(path, git.read("cat-file", "blob", f"{commit}:{path}"))
    checkout = git.working_on(rules.root).using(GIT_LITERAL_PATHSPECS="0")
    stdin = "".join(f"./{path}\0" for path in paths)
    output = checkout.read("check-ignore", "--no-index", "-z", "--stdin", stdin=stdin, ok=(0, 1))
    return {path.removeprefix("./") for path in os.fsdecode(output).split("\0")[:-1]}
