"""Find what only a worktree has: files, and the commits of repositories inside it."""

import os
from collections.abc import Collection, Iterator
from pathlib import Path

from postroom.core.text import some_of
from postroom.git.listings import Listings
from postroom.git.repository import Repository
from postroom.git.uncommitted import commit_work
from postroom.provisioning.installed import list_ignored
from postroom.terminal.worktrees.provenance import UNFINISHED_FILE, list_own_files, list_submodules, read_times

_OPERATIONS = {
    "rebase-merge": "rebase",
    "rebase-apply": "rebase",
    "MERGE_HEAD": "merge",
    "CHERRY_PICK_HEAD": "cherry-pick",
    "REVERT_HEAD": "revert",
    "sequencer": "cherry-pick",
    "BISECT_LOG": "bisection",
}
"""By the file that git keeps meanwhile."""


def find_unsaved(worktree: Repository, clone: Path, merged_trees: Collection[str]) -> Iterator[str]:
    """Yield each reason why removing the worktree would lose something, apart from its own commits."""
    root = worktree.folder
    for file, operation in _OPERATIONS.items():
        if (worktree.own_git_dir / file).exists():
            yield f"a {operation} is in progress"
            return
    ignored = list_ignored(worktree)
    uncommitted = _list_uncommitted(worktree, ignored)
    is_unfinished = (worktree.own_git_dir / UNFINISHED_FILE).exists()
    if is_unfinished and not (worktree.own_git_dir / "index").exists():  # a launch was killed during the checkout
        uncommitted.difference_update(worktree.records("ls-tree", "-r", "--name-only", "HEAD"))
    if uncommitted and _equals_handover(worktree, uncommitted, merged_trees):
        uncommitted = set()
    uncommitted |= _list_hidden_edits(worktree)

    inner = list(list_submodules(worktree))
    for path in inner:
        submodule = Repository(root / path)
        if not (submodule.folder / ".git").exists():  # git does not look into such a folder
            uncommitted.update(f"{path}/{file.name}" for file in submodule.folder.glob("*"))
            continue
        own_ignored = list_ignored(submodule)
        ignored += [f"{path}/{file}" for file in own_ignored]
        edits = _list_uncommitted(submodule, own_ignored) | _list_hidden_edits(submodule)
        uncommitted.update(f"{path}/{file}" for file in edits)
    if uncommitted:
        yield f"it has uncommitted files: {some_of(sorted(uncommitted))}"

    times = read_times(root, ignored)
    written = list_own_files(worktree, times)
    if is_unfinished:  # the copy has not been recorded
        written = {path for path in written if not os.path.lexists(clone / path)}
    if written:
        yield f"it has ignored files that were made or edited there: {some_of(sorted(written))}"

    folders = {str(folder) for path in times for folder in Path(path).parents[:-1]}
    for path in sorted({*inner, *ignored, *folders}):
        is_repository = (root / path / ".git").exists() and not (root / path).is_symlink()
        if is_repository and _has_own_commits(Repository(root / path), original=Repository(clone / path)):
            yield f"{path} has commits that are not pushed"


def _list_uncommitted(git: Repository, ignored: Collection[str]) -> set[str]:
    """`ignored` has the environments that git does not ignore."""
    options = ("--porcelain", "--untracked-files=all", "--no-renames", "--ignore-submodules=all")
    environments = tuple(f"{path}/" for path in ignored)
    paths = set()
    for entry in git.using(GIT_OPTIONAL_LOCKS="0").records("status", *options):
        path = entry[3:]
        is_generated = path.startswith(environments) or "__pycache__" in path.split("/")
        if not (entry.startswith("??") and is_generated):
            paths.add(path)
    return paths


def _equals_handover(git: Repository, uncommitted: set[str], merged_trees: Collection[str]) -> bool:
    """The commit of a folder's files lacks some, such as large ones, and any staged version that was edited again."""
    head = git.resolve("HEAD")
    commit = commit_work(git, head=head, base=head, private=()).commit
    listings = Listings(git)
    if git.tree_of(commit) not in merged_trees or not uncommitted <= listings.changed(head, commit):
        return False
    staged = ("diff-index", "--cached", "--name-only", "--ignore-submodules=all")
    return set(git.records(*staged, head, "--")).isdisjoint(git.records(*staged, commit, "--"))


def _list_hidden_edits(git: Repository) -> set[str]:
    """Return the edited files that `git status` is told to skip, with `assume-unchanged` or `skip-worktree`."""
    skipped = [entry[2:] for entry in git.records("ls-files", "-v") if entry[0] in "hsS"]
    paths = [path for path in skipped if os.path.isfile(git.folder / path)]
    return {path for path in paths if git("hash-object", "--", path) != git("rev-parse", f":0:{path}")}


def _has_own_commits(git: Repository, *, original: Repository) -> bool:
    """Whether a branch, a stash or HEAD has a commit that neither a remote nor the clone's repository has."""
    known = original("rev-list", "--no-walk", "--all").split() if (original.folder / ".git").exists() else []
    stdin = "".join(f"^{commit}\n" for commit in known)
    return bool(git("rev-list", "-1", "--ignore-missing", "--all", "--stdin", "--not", "--remotes", stdin=stdin))
