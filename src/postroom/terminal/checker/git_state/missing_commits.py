"""Tell an agent at its claim what its folder lacks: the default branch's new commits, and new dependencies."""

from dataclasses import replace

from postroom.checking.steps.api import find_present
from postroom.core.check_requests import CheckRequest, Start
from postroom.core.work import command_to_merge
from postroom.git.inclusion import has_changes_of
from postroom.git.repository import Repository
from postroom.terminal.checker.git_state.bases import DefaultBranch
from postroom.terminal.checker.git_state.dependencies import describe_installs
from postroom.terminal.worktrees.worktree import BRANCH_PREFIX


def add_what_is_missing(git: Repository, request: CheckRequest, start: Start) -> Start:
    warnings = []
    steps = [step.work.commit for step in request.predecessors if step.is_trusted and step.work.commit]
    merges = sorted(find_present(git, steps))
    default = DefaultBranch.read(git)
    tip = _find_newer_tip(git, default, start)
    if tip:
        merges.append(tip)
        count = int(git("rev-list", "--count", tip, "--not", start.commit, "--"))
        commits = "1 commit" if count == 1 else f"{count:,} commits"
        warnings.append(f"Your files lack {commits} of {default.name}. Before you begin: {command_to_merge([tip])}")
    for commit in git.independent(merges) if merges else ():
        fork = git.query("merge-base", start.commit, commit)
        if fork and (installs := describe_installs(git, fork, commit)):
            warnings.append(f"After the merge, {installs}")
    return replace(start, newer_base=tip or None, warnings=[*start.warnings, *dict.fromkeys(warnings)])


def _find_newer_tip(git: Repository, default: DefaultBranch, start: Start) -> str:
    """Return "" unless the folder is meant to follow the default branch. A person's own branch may stay behind it."""
    tips = [tip for tip in (default.local_tip, default.remote_tip) if tip]
    if not tips or start.branch == default.name:
        return ""
    tip = tips[-1] if git.contains(tips[-1], tips[0]) else tips[0]
    fork = git.query("merge-base", start.commit, tip)
    if not fork or git.tree_of(tip) in (git.tree_of(fork), git.tree_of(start.commit)):
        return ""
    is_agents_branch = (start.branch or "").startswith(BRANCH_PREFIX)
    clones_branch = Repository(git.main_folder).query("branch", "--show-current")
    if is_agents_branch and clones_branch == default.name:
        return tip
    is_merged = has_changes_of(git, tip, start.commit)
    return tip if is_merged else ""
