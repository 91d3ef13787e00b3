"""Find the two commits that the user means."""

import shlex
from collections.abc import Sequence
from pathlib import Path

from postroom.checking.configuration import Configuration
from postroom.checking.findings import Base
from postroom.checking.outcome import CannotCheck
from postroom.checking.standalone import pulls
from postroom.checking.standalone.model import Revisions, VerifyOptions
from postroom.core.dialog import Dialog
from postroom.core.text import some_of
from postroom.git.merge_command import USUAL_BASES
from postroom.git.merging import MergeConflict, merge_commit
from postroom.git.repository import Git, GitError, Repository
from postroom.git.uncommitted import commit_work

_NAME_A_BASE = "name the branch or commit to compare with: --base REF"


def find_repository(folder: Path) -> Repository:
    try:
        return Repository(Git(folder)("rev-parse", "--show-toplevel"))
    except GitError as error:
        reason = str(error).removeprefix("git rev-parse: fatal: ")
        raise CannotCheck(f"{folder}: {reason}", hint="cd YOUR-REPOSITORY && postroom verify") from None


def find_revisions(git: Repository, options: VerifyOptions, configuration: Configuration, dialog: Dialog) -> Revisions:
    """Return a change that can be merged, or raise CannotCheck. Untracked files that are withheld stay out of it."""
    runner_base = configuration.base
    base = None if options.base is None else Base(_resolve(git, options.base), options.base)
    if options.ref and pulls.names_pull(git, options.ref):
        with dialog.waiting("fetching the pull request"):
            revisions = pulls.fetch_pull(git, options.ref, base=base, sources=configuration.sources)
    elif options.ref is not None:
        head = _resolve(git, options.ref)
        base = base or find_default_base(git, runner_base)
        revisions = Revisions(head, options.ref, base, subject=_full_name(git, options.ref) or head)
    else:
        revisions = _working_tree(git, base or find_default_base(git, runner_base), configuration.withheld, dialog)
    if options.local:  # what is installed may not fit the base's newer commits
        fork = git.query("merge-base", revisions.base.commit, revisions.head) or revisions.base.commit
        revisions = revisions._replace(base=revisions.base._replace(commit=fork))
    _require_change(git, revisions, is_local=options.local)
    return revisions


def _resolve(git: Repository, ref: str) -> str:
    """Return a commit. As with `git switch`, a branch may exist on the remote only."""
    commit = git.resolve(ref) or git.resolve(f"refs/remotes/{pulls.main_remote(git)}/{ref}")
    if not commit:
        _refuse_shallow(git, repr(ref))
        raise CannotCheck(f"this clone has no branch or commit {ref!r}", hint="git fetch --all && git branch --all")
    return commit


def _full_name(git: Repository, ref: str) -> str:
    """Return the branch or tag that a revision names, or ""."""
    name = git.query("rev-parse", "--quiet", "--verify", "--symbolic-full-name", "--end-of-options", ref)
    return name if name.startswith("refs/") else ""


def find_default_base(git: Repository, runner_base: str | None) -> Base:
    if runner_base:
        return Base(_resolve(git, runner_base), runner_base)
    tracking = f"refs/remotes/{pulls.main_remote(git)}"
    refs = [git.query("symbolic-ref", "--quiet", f"{tracking}/HEAD")]
    refs += [f"{prefix}/{name}" for prefix in (tracking, "refs/heads") for name in USUAL_BASES]
    present = git.refs(*filter(None, refs))
    for ref in refs:
        if ref in present:
            return Base(present[ref], ref.split("/", 2)[2])
    _refuse_shallow(git, "the base branch")
    raise CannotCheck("this clone has no default branch, such as main", hint=_NAME_A_BASE)


def _working_tree(git: Repository, base: Base, private: Sequence[str], dialog: Dialog) -> Revisions:
    head = _resolve(git, "HEAD")
    branch = _full_name(git, "HEAD")
    name = branch.removeprefix("refs/heads/") or "HEAD"
    work = commit_work(git, head=head, base=base.commit, private=private)
    if work.untracked:
        dialog.say(f"These untracked files are checked too: {some_of([*work.untracked])}")
    if work.left_out:
        dialog.warn(f"not committed, and left out of the change: {some_of([*work.left_out])}")
    if work.commit != head:
        name += " with its uncommitted work"
    return Revisions(work.commit, name, base, subject=branch or head)


def _require_change(git: Repository, revisions: Revisions, *, is_local: bool) -> None:
    """Refuse what cannot be checked, before any time is spent on the recipe."""
    head, name, base, *_ = revisions
    if not git.query("merge-base", base.commit, head):
        _refuse_shallow(git, f"the commit where {name} forks from {base.name}")
        raise CannotCheck(f"{name} and {base.name} have no common ancestor", hint=_NAME_A_BASE)
    try:
        merged = merge_commit(git, base.commit, head)
    except MergeConflict as conflict:
        hint = f"merge {base.name} into it, and resolve them"
        raise CannotCheck(f"{name} cannot be merged into {base.name}: {conflict}", hint=hint) from None
    if git.tree_of(merged) == git.tree_of(base.commit):
        hint = f"name a branch or pull request, or check the last commit: postroom verify {head:.10} --base {head:.10}~"
        if is_local:
            hint = "to check the last commit: postroom verify --local --base HEAD~"
        raise CannotCheck(f"{name} has no changes that {base.name} lacks", hint=hint)


def _refuse_shallow(git: Repository, missing: str) -> None:
    if (git.git_dir / "shallow").exists():
        remote = pulls.main_remote(git) or "origin"
        hint = shlex.join(["git", "fetch", "--unshallow", remote, f"+refs/heads/*:refs/remotes/{remote}/*"])
        raise CannotCheck(f"this clone is shallow, and lacks {missing}", hint=hint)
