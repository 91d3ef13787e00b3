"""Turn the uncommitted work in a user's clone into a commit. The clone gains only objects."""

import os
import posixpath
import shutil
from collections.abc import Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from postroom.core.untrusted import UntrustedFolder
from postroom.git.generated import is_environment
from postroom.git.repository import GitError, Repository


class UnresolvedConflicts(GitError):
    """A merge or rebase has left conflicts in the working tree."""


class Uncommitted(NamedTuple):
    """The working tree as a commit."""

    commit: str
    """HEAD itself, if nothing differs."""
    untracked: Sequence[str] = ()
    """The untracked files that the commit has."""
    left_out: Sequence[str] = ()
    """What `git status` shows, and the commit lacks."""


def commit_work(git: Repository, *, head: str, base: str, private: Sequence[str]) -> Uncommitted:
    """Commit what `git add --all` would stage. The same work always gives the same commit.

    Untracked files stay out if they are `private` or if `base` ignores them: a stranger's branch may have taken `.env`
    out of `.gitignore`.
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

    with TemporaryDirectory(prefix="postroom-index-") as scratch:
        excluded = _find_excluded(git, untracked, private)
        candidates = [path for path in untracked if path not in excluded]
        ignored = _ignored_by(git, base, candidates, Path(scratch))
        added = [path for path in candidates if path not in ignored]

        index = Path(scratch, "index")
        with suppress(FileNotFoundError):
            shutil.copy2(git.folder / git("rev-parse", "--git-path", "index"), index)
        staging = git.using(GIT_INDEX_FILE=str(index))
        staging("add", "--update")
        staging("update-index", "--add", "--replace", "-z", "--stdin", stdin="".join(f"{path}\0" for path in added))
        tree = staging("write-tree")

    left_out = sorted({*excluded.values(), *ignored, *edited_submodules})
    if tree == git.tree_of(head):
        return Uncommitted(head, left_out=left_out)
    date = f"@{git('rev-list', '--timestamp', '-1', head, '--').split()[0]} +0000"
    author = git.by("postroom").using(GIT_AUTHOR_DATE=date, GIT_COMMITTER_DATE=date)
    return Uncommitted(author.commit(tree, [head, git.resolve("MERGE_HEAD")], "Uncommitted work"), added, left_out)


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
