"""Tell whether a commit has taken in a change, also by a rebase, a cherry-pick, a squash or a patch."""

from collections import Counter
from collections.abc import Sequence
from itertools import takewhile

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
    return any(_compare_states(git, commit, other, drafts, since).values())


def list_other_sides(git: Git, commit: str, other: str, *, since: str) -> list[str]:
    """Return the commits in the history of `commit` that were made before it had the change from `since` to `other`."""
    if not git.contains(commit, other):
        states = _compare_states(git, commit, other, (), since)
        before = list(takewhile(lambda state: not states[state], reversed(states)))
        return before if any(states.values()) else []
    lines = git("rev-list", "--ancestry-path", "--parents", commit, "--not", other, "--").splitlines()
    descendants = {other, *(line.split()[0] for line in lines)}
    return sorted({parent for line in lines for parent in line.split()} - descendants)


def keeps_files(git: Git, commit: str, *, old: str, new: str) -> bool:
    """Return whether each file that differs between `old` and `new` still differs from `old` in `commit`."""
    listings = Listings(git)
    return listings.changed(old, new) <= listings.changed(old, commit)


def list_kept_files(git: Git, commit: str, *, old: str, new: str) -> set[str]:
    """Return the files in which `commit` still has some of the changes from `old` to `new`."""
    made, present = map(_count_changes, read_line_changes(git, [(old, new), (old, commit)]))
    return {path for path, _ in made & present}


def _compare_states(git: Git, commit: str, other: str, drafts: Sequence[str], since: str) -> dict[str, bool]:
    """Tell for `commit`, its recent history, newest first, and its drafts whether each has most of the change."""
    history = git(
        "rev-list", "--topo-order", f"--max-count={MAX_EARLIER_COMMITS}", commit, "--not", other, "--"
    ).split()
    states = [commit, *history, *drafts]
    wanted, *changes = map(_count_changes, read_line_changes(git, [(since, state) for state in [other, *states]]))
    has_most = [not wanted or (wanted & change).total() > wanted.total() / 2 for change in changes]
    return dict(zip(states, has_most, strict=True))


def _count_changes(changes: LineChanges) -> Counter[tuple[str, str]]:
    counts = Counter[tuple[str, str]]()
    for path, file in changes.items():
        counts.update((path, f"-{line}") for line in file.removed.elements())
        counts.update((path, f"+{line}") for line in file.added.elements())
        if not file.edits:
            counts[path, str(file.new)] += 1
    return counts
