"""Tell whether a commit has taken in a change, also by a rebase, a cherry-pick, a squash or a patch."""

from collections import Counter
from collections.abc import Sequence

from postroom.git.line_changes import LineChanges, read_line_changes
from postroom.git.listings import Listings
from postroom.git.repository import Git

MAX_EARLIER_COMMITS = 30


def has_changes_of(git: Git, commit: str, other: str, drafts: Sequence[str] = (), *, since: str = "") -> bool:
    """Return whether `commit` has taken in most of what `other` has changed `since` a commit, or since they forked.

    As after a merge, it may have edited or dropped those lines afterwards. Then one of its earlier commits has them,
    or one of the `drafts`, which are earlier states of the same files.
    """
    if git.contains(commit, other):
        return True
    since = since or git.query("merge-base", commit, other)
    if not since:
        return False
    history = git("rev-list", f"--max-count={MAX_EARLIER_COMMITS}", commit, "--not", other, "--").split()
    pairs = [(since, state) for state in [other, *history, *drafts]]
    wanted, *states = map(_count_changes, read_line_changes(git, pairs))
    return not wanted or any((wanted & state).total() > wanted.total() / 2 for state in states)


def keeps_files(git: Git, commit: str, *, old: str, new: str) -> bool:
    """Return whether each file that differs between `old` and `new` still differs from `old` in `commit`."""
    listings = Listings(git)
    return listings.changed(old, new) <= listings.changed(old, commit)


def list_kept_files(git: Git, commit: str, *, old: str, new: str) -> set[str]:
    """Return the files in which `commit` still has some of the changes from `old` to `new`."""
    made, present = map(_count_changes, read_line_changes(git, [(old, new), (old, commit)]))
    return {path for path, _ in made & present}


def _count_changes(changes: LineChanges) -> Counter[tuple[str, str]]:
    counts = Counter[tuple[str, str]]()
    for path, file in changes.items():
        counts.update((path, f"-{line}") for line in file.removed.elements())
        counts.update((path, f"+{line}") for line in file.added.elements())
        if not file.edits:
            counts[path, str(file.new)] += 1
    return counts
