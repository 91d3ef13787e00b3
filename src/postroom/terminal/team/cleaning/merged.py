"""Find the commits whose work is on a branch of the user's or of a remote, also after a squash or a rebase."""

from collections.abc import Collection, Iterable
from contextlib import suppress

from postroom.core.console import waiting_for
from postroom.git.merging import merge_commit
from postroom.git.raw_diff import read_raw_diffs
from postroom.git.remotes import BranchListing, fetch
from postroom.git.repository import GitError, Repository

MAX_CANDIDATES = 500
"""How many commits are compared with one that may have been squashed, oldest first."""
MAX_MERGES = 20
"""With how many of those a merge is tried."""


def read_remote_tips(git: Repository, warnings: list[str]) -> list[str]:
    """Return the commits that the remotes' branches have now. Fetching them moves no remote-tracking branch."""
    tips: list[str] = []
    for remote in git("remote").splitlines():
        with waiting_for(f"{remote} to answer `git ls-remote`"):
            listing = BranchListing(git, remote)
        tracking = f"refs/remotes/{remote}"
        if listing.on_remote is None:  # any other branch may have been deleted there without a merge
            warnings.append(f"{remote} cannot be reached, so only its default branch counts, as you last fetched it.")
            tips += git.refs(*(f"{tracking}/{name}" for name in ("HEAD", "main", "master"))).values()
            continue
        follows_all = "*" in git.config.get(f"remote.{remote}.fetch", "*")
        wanted = [
            tip for name, tip in listing.on_remote.items() if follows_all or f"{tracking}/{name}" in listing.local
        ]
        if missing := set(wanted) - _find_present(git, wanted):
            with waiting_for(f"{remote} to answer `git fetch`"):
                warnings += fetch(git, remote, "--stdin", stdin=_lines(missing))
        tips += _find_present(git, listing.on_remote.values())
    return tips


class MergedWork:
    """Compares commits with the `targets`, which are the tips of the branches that stay.

    A wrong answer would lose work, so a change counts only if some commit of a target has all of it.
    """

    def __init__(self, git: Repository, targets: Collection[str]) -> None:
        self._git = git
        self._exclusions = _lines(f"^{target}" for target in targets)
        self._targets = _lines(targets)

    def select(self, commits: Collection[str]) -> set[str]:
        """Return the merged ones. A commit is also merged if a later one was squashed, such as the lead's merge."""
        commits = _find_present(self._git, commits)
        unmerged = set(self._list_missing(commits))
        tips = commits | self._list_fetched_descendants(commits & unmerged)
        for commit in self._list_missing(tips):
            if commit in tips and (commit in unmerged or commit not in commits) and self._is_squashed(commit):
                unmerged.difference_update(self._list_missing([commit]))
        return commits - unmerged

    def _list_missing(self, commits: Iterable[str], *options: str) -> list[str]:
        """Return as much of their history as no target has, each commit before its parents."""
        return self._git(
            "rev-list", "--topo-order", *options, "--stdin", stdin=_lines(commits) + self._exclusions
        ).split()

    def _list_fetched_descendants(self, commits: Collection[str]) -> set[str]:
        """A pull request may have gained commits before it was squashed, and its branch was deleted."""
        if not commits:
            return set()
        filters = [f"--contains={commit}" for commit in commits]
        return set(self._git.refs(*filters, "refs/remotes").values())

    def _is_squashed(self, commit: str) -> bool:
        git = self._git
        history = self._list_missing([commit], "--boundary")
        if not history:
            return True
        forks = git.independent(line[1:] for line in history if line.startswith("-"))
        if not forks:
            return False
        changed = self._list_changed(commit, [forks[0]])[forks[0]]
        if not changed:  # it may have reverted work, or dropped it in a merge
            return all(map(self._is_squashed, git("rev-parse", f"{commit}^@").split()))

        since = git("rev-list", "--timestamp", "-1", forks[0], "--").split()[0]
        options = ("--full-history", "--topo-order", "--reverse", f"--max-age={since}", "--stdin")
        paths = _lines(path for path in changed if "\n" not in path)
        candidates = git("rev-list", *options, stdin=f"{self._targets}^{commit}\n--\n{paths}").split()[:MAX_CANDIDATES]
        if any(changed.isdisjoint(paths) for paths in self._list_changed(commit, candidates).values()):
            return True
        candidates = [other for other, paths in self._list_changed(forks[0], candidates).items() if changed <= paths]
        return any(self._adds_nothing(commit, to=other) for other in candidates[:MAX_MERGES])

    def _list_changed(self, commit: str, others: list[str]) -> dict[str, set[str]]:
        """Return the paths in which each of the others differs from a commit."""
        diffs = read_raw_diffs(self._git, [(commit, other) for other in others], "--ignore-submodules=none")
        return {other: set(diff) for other, diff in zip(others, diffs, strict=True)}

    def _adds_nothing(self, commit: str, *, to: str) -> bool:
        with suppress(GitError):  # they conflict, or are unrelated
            return self._git.tree_of(merge_commit(self._git, to, commit)) == self._git.tree_of(to)
        return False


def _find_present(git: Repository, commits: Iterable[str]) -> set[str]:
    offline = git.using(GIT_ALLOW_PROTOCOL="", GIT_NO_LAZY_FETCH="1")
    return set(offline("rev-list", "--no-walk", "--ignore-missing", "--stdin", stdin=_lines(commits)).split())


def _lines(texts: Iterable[str]) -> str:
    return "".join(f"{text}\n" for text in texts)
