"""Tell whether a commit has the changes of another one, also after a rebase, a cherry-pick or a patch."""

from collections import Counter
from collections.abc import Sequence

from postroom.git.listings import Listings, TreeEntry
from postroom.git.repository import Git

MAX_EARLIER_COMMITS = 30


def has_changes_of(git: Git, commit: str, other: str, drafts: Sequence[str] = ()) -> bool:
    """Return whether `commit` has what `other` has changed since they forked.

    As after a merge, those lines may have been edited since. Then an earlier commit has to have them, or one of the
    `drafts`, which are earlier states of the same files.
    """
    if _has_all_changes(git, commit, other):
        return True
    fork = git.query("merge-base", commit, other)
    if not (fork and keeps_files(git, commit, old=fork, new=other)):
        return False
    history = git("rev-list", f"--max-count={MAX_EARLIER_COMMITS}", f"{commit}^@", "--not", other, "--").split()
    return any(_has_all_changes(git, earlier, other) for earlier in [*drafts, *history])


def keeps_files(git: Git, commit: str, *, old: str, new: str) -> bool:
    """Return whether each file that differs between `old` and `new` still differs from `old` in `commit`."""
    listings = Listings(git)
    return listings.changed(old, new) <= listings.changed(old, commit)


def _has_all_changes(git: Git, commit: str, other: str) -> bool:
    """Return whether `commit` contains `other`, or adds and removes each line that `other` does since they forked."""
    if git.contains(commit, other):
        return True
    fork = git.query("merge-base", commit, other)
    if not fork:
        return False
    listings = Listings(git)
    for path in listings.changed(fork, other):
        old, wanted, found = (listings.entries(revision).get(path) for revision in (fork, other, commit))
        if found != wanted and not _has_lines(git, old=old, wanted=wanted, found=found):
            return False
    return True


def _has_lines(git: Git, *, old: TreeEntry | None, wanted: TreeEntry | None, found: TreeEntry | None) -> bool:
    """For a file that both commits have changed. In doubt, as when lines have only moved, the answer is no."""
    if not (wanted and wanted.is_file and found and found.is_file):
        return False
    old_lines, wanted_lines, found_lines = (_count_lines(git, entry) for entry in (old, wanted, found))
    added = wanted_lines - old_lines
    removed = old_lines - wanted_lines
    return bool(added or removed) and added <= found_lines - old_lines and removed <= old_lines - found_lines


def _count_lines(git: Git, entry: TreeEntry | None) -> Counter[bytes]:
    content = git.read("cat-file", "blob", entry.id) if entry and entry.is_file else b""
    return Counter(line for line in content.splitlines() if line.strip())
