"""Name the work that is in the wrong place: what a failed todo has left, a stash, or work in another repository."""

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from itertools import pairwise

from postroom.core.check_requests import CheckRequest, Leftover, Start
from postroom.core.text import some_of
from postroom.git.inclusion import has_changes_of, list_kept_files
from postroom.git.listings import Listings
from postroom.git.merging import join_commits
from postroom.git.repository import DOMAIN, Repository
from postroom.terminal.checker.git_state.bases import DefaultBranch, find_forks
from postroom.terminal.checker.git_state.claim_log import Claim

_STASHED_ON = re.compile(r"(?:WIP on|On) ([^:]*):")


def inspect_start(
    git: Repository, request: CheckRequest, start: Start, claims: Sequence[Claim], is_done_here: Callable[[str], bool]
) -> Start:
    """Add what the agent should know at its claim, which is the last of the `claims`."""
    leftovers = _find_leftovers(git, claims, start.branch, is_done_here)
    warnings = _warn_of_repository(request, start)
    for warning in _warn_of_leftovers(git, leftovers, start.commit):
        warnings.append(f"{warning}. Remove them, or they are handed over with your work")
    return replace(start, stash=_read_last_stash(git), leftovers=leftovers, warnings=warnings)


def warn_at_completion(git: Repository, request: CheckRequest, files: Start, start: Start) -> list[str]:
    """`start` is the todo's first one in this folder."""
    attempts = [attempt for attempt in request.starts if attempt.directory == files.directory]
    leftovers = [leftover for attempt in attempts for leftover in attempt.leftovers]
    return [
        *_warn_of_repository(request, files),
        *_warn_of_leftovers(git, leftovers, files.commit),
        *_warn_of_stashes(git, start, files),
    ]


def _warn_of_repository(request: CheckRequest, files: Start) -> list[str]:
    if not request.repository or request.repository == files.repository:
        return []
    return [f"The todo was created in the repository {request.repository}, but this is {files.repository}"]


def _find_leftovers(
    git: Repository, claims: Sequence[Claim], branch: str | None, is_done_here: Callable[[str], bool]
) -> list[Leftover]:
    """Return what other todos have changed since the last one that was done."""
    leftovers = []
    for claim, following in reversed(list(pairwise(claims))):
        if claim.todo_id is None or claim.todo_id == claims[-1].todo_id:
            continue
        if is_done_here(claim.todo_id) or not (git.resolve(claim.commit) and git.resolve(following.commit)):
            break
        commit = following.commit
        default = DefaultBranch.read(git)
        others = [claim.commit, default.remote_tip, "" if branch == default.name else default.local_tip]
        others = list(filter(None, others))
        parts = find_forks(git, _list_real_commits(git, commit), todo_id=claim.todo_id, since=claim.time, others=others)
        if has_changes_of(git, commit, claim.commit):
            parts.append(claim.commit)
        base = join_commits(git, parts)
        if git.tree_of(base) != git.tree_of(commit):
            leftovers.append(Leftover(todo_id=claim.todo_id, base=base, commit=commit))
    return leftovers


def _list_real_commits(git: Repository, commit: str) -> list[str]:
    """A commit of uncommitted files has the date of HEAD, which says nothing about who has made them."""
    committer, *parents = git("rev-list", "-1", "--format=%ce %P", commit, "--").splitlines()[1].split(" ")
    return parents if committer.endswith(DOMAIN) else [commit]


def _warn_of_leftovers(git: Repository, leftovers: Collection[Leftover], commit: str) -> list[str]:
    """Return a warning for each todo whose leftovers `commit` still has."""
    paths: dict[str, set[str]] = {}
    for leftover in leftovers:
        if git.resolve(leftover.base) and git.resolve(leftover.commit):
            kept = list_kept_files(git, commit, old=leftover.base, new=leftover.commit)
            paths.setdefault(leftover.todo_id, set()).update(kept)
    return [
        f"The files have changes from the unfinished todo {todo_id}: {some_of(sorted(kept))}"
        for todo_id, kept in paths.items()
        if kept
    ]


def _read_last_stash(git: Repository) -> str | None:
    return git.resolve("refs/stash") or None


def _warn_of_stashes(git: Repository, start: Start, files: Start) -> list[str]:
    """Name the stashes since a claim that have work which the files neither had then, nor have now."""
    if not _read_last_stash(git):
        return []
    branches = {name or "(no branch)" for name in (start.branch, files.branch)}  # worktrees share the stash
    warnings = []
    for line in git("log", "--walk-reflogs", "--no-show-signature", "--format=%H %ct %gs", "refs/stash").splitlines():
        stash, made_at, subject = line.split(" ", 2)
        if stash == start.stash or int(made_at) < start.time:
            break
        stashed_on = _STASHED_ON.match(subject)
        if not (stashed_on and stashed_on[1] in branches):
            continue
        if paths := _list_only_in(git, stash, [start.commit, files.commit]):
            warning = f"The stash {stash[:12]} was made since the claim. It is neither checked nor handed over"
            warnings.append(f"{warning}: {some_of(paths)}")
    return warnings


def _list_only_in(git: Repository, stash: str, commits: Sequence[str]) -> list[str]:
    """Return the files that a stash changes, and that none of the commits has in that state."""
    listings = Listings(git)
    head, _, *untracked = git("rev-parse", f"{stash}^@").split()
    stashed = {path: listings.entries(stash).get(path) for path in listings.changed(head, stash)}
    for parent in untracked:
        stashed.update(listings.entries(parent))
    paths = []
    for path, entry in stashed.items():
        if all(listings.entries(commit).get(path) != entry for commit in commits):
            paths.append(path)
    return sorted(paths)
