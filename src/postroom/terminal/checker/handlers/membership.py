"""At a claim, make the worktree and the databases of a team's member ready for the step's plan."""

import logging
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from postroom.core.check_requests import CheckRequest
from postroom.errors import Invalid, Unavailable
from postroom.git.listings import Listings
from postroom.git.repository import GitError, Repository
from postroom.provisioning.databases.copies import CheckDatabases, Ledger
from postroom.provisioning.templates import choose_name
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.claim_log import Claim
from postroom.terminal.checker.git_state.dependencies import describe_installs
from postroom.terminal.checker.git_state.plan_worktree import PlanWorktree
from postroom.terminal.checker.launch.start import Launch
from postroom.terminal.worktrees.plan_start import choose_start

logger = logging.getLogger(__name__)


class Arrival(NamedTuple):
    """What a claim has done to the worktree."""

    warnings: list[str]
    is_clean: bool
    """The files have nothing but the plan's start and the earlier steps."""


class Membership:
    """Moves a team member's worktree to the plan of each step that the member claims.

    Only the worktree with which a member was launched is ever moved, and only for a plan in its repository.
    """

    def __init__(self, launch: Launch, connection: Connection) -> None:
        self._launch = launch
        self._connection = connection

    def find_worktree(self, request: CheckRequest, folder: AgentFolder) -> PlanWorktree | None:
        start = request.plan_start
        if not (self._is_own(folder) and start and start.repository == folder.repository):
            return None
        return PlanWorktree(folder.root, request, self._launch.templates.secrets)

    def add_start(self, request: CheckRequest, folder: AgentFolder, claims: Sequence[Claim]) -> CheckRequest:
        """Fix the start of a plan that `team start` has not made, by the branch of the user's clone."""
        if request.plan_start or not (self._is_own(folder) and request.plan_id):
            return request
        # A plan from before release 0.10 goes on where the worktree is, unless that has another plan's commits by now.
        has_moved = any(claim.plan_id for claim in claims)
        if not (request.awaits_start or has_moved):
            return request
        clone = Repository(self._launch.confinement.clone)
        origin = request.origin
        try:
            chosen = choose_start(clone, origin.branch if origin and origin.directory == str(clone.folder) else None)
        except Invalid:  # that branch is gone
            chosen = choose_start(clone, None)
        start = self._connection.fix_start(request.plan_id, chosen.start)
        return replace(request, plan_start=start, origin=start.checkout if start else origin)

    def find_refusal(self, request: CheckRequest, folder: AgentFolder) -> str:
        """Moving the worktree would take the files from the work that the agent has begun."""
        others = [id for id, plan_id in request.held.items() if plan_id != request.plan_id]
        if others and self.find_worktree(request, folder):
            return f"{request.agent} holds {others[0]} of another plan, and can work on only one plan at a time"
        return ""

    def enter(self, request: CheckRequest, folder: AgentFolder, claims: Sequence[Claim]) -> Arrival | None:
        """Return None if the folder does not follow this todo. A repeated claim only merges what is new."""
        worktree = self.find_worktree(request, folder)
        if not (worktree and request.plan_start):
            return None
        git = folder.git
        before = git.resolve("HEAD")
        goes_on = bool(request.held) or [claim.todo_id for claim in claims[-1:]] == [request.todo_id]
        warnings = []
        try:
            if not goes_on:
                warnings += worktree.move_to(request.plan_start.commit, claims)
        except GitError as error:
            logger.exception("the worktree was not moved")
            remedy = f"git switch --detach {request.plan_start.commit[:12]}"
            return Arrival(
                [f"Your folder could not be moved to this plan: {error}. Save your files, and run: {remedy}"], False
            )
        is_clean = not goes_on and git.resolve("HEAD") == request.plan_start.commit
        try:
            warnings += filter(None, [worktree.merge()])
        except GitError as error:  # as when uncommitted files are in the way
            warnings.append(f"The earlier steps are not all merged: {error}")
        warnings += _warn_of_changes(git, before)

        plans = [claim.plan_id for claim in claims if claim.plan_id]
        if plans and plans[-1] != request.plan_id:
            warnings += self._renew_databases(git)
        return Arrival(warnings, is_clean)

    def _is_own(self, folder: AgentFolder) -> bool:
        return self._launch.is_member and str(folder.root) == self._launch.root != str(folder.git.main_folder)

    def _renew_databases(self, git: Repository) -> list[str]:
        """Another plan's migrations would break this one's tests."""
        from postroom.terminal.worktrees.preparation import forget_preparation, prepare_worktree  # slow to load

        launch = self._launch
        originals = launch.confinement.originals
        if not (originals or launch.templates.prepare):
            return []
        data = Path(launch.sandbox.data)
        ledger = Ledger(data, choose_name(git.folder, agent=launch.agent, role=""))
        try:
            forget_preparation(git, ledger, originals)
            prepare_worktree(
                git,
                launch.templates,
                launch.templates.choose_values(data, git.folder, agent=launch.agent, role=""),
                launch.sandbox,
                launch.secrets,
                confinement=replace(launch.confinement, databases=originals),
                databases=CheckDatabases(ledger, originals),
            )
        except (OSError, Invalid, Unavailable) as error:
            remedy = f" To try again: {launch.own_prepare}" if launch.own_prepare else ""
            return [f"Your database could not be renewed for this plan: {error}.{remedy}"]
        return ["Your database was reset, since this step belongs to another plan"]


def _warn_of_changes(git: Repository, before: str) -> list[str]:
    """Name what a checkout does not bring along."""
    head = git.resolve("HEAD")
    warnings = []
    if head != before and (installs := describe_installs(git, before, head)):
        warnings.append(f"Your folder is now at another commit, and {installs}")
    if head != before and Listings(git).changes_submodule(before, head):
        warnings.append("Your folder is now at another commit, and a submodule has changed. Run `git submodule update`")
    return warnings
