"""The branch with which a change is compared: the one that its pull request targets."""

from collections.abc import Callable, Sequence
from functools import cached_property

from postroom.checking.change.api import ChangeToCheck, try_merge
from postroom.checking.findings import Base, Finding
from postroom.git import remotes
from postroom.git.repository import GitError, Repository
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.workspaces.workspace import Prepared


class Target:
    """Finds the commit with which a run's change is compared."""

    def __init__(self, job: Job, git: Repository, prepared: Prepared, *, warn: Callable[[Sequence[str]], None]) -> None:
        self._job = job
        self._git = git
        self._prepared = prepared
        self._warn = warn
        self.revision = ""
        """With `check_merge`, the branch into which the change is merged."""
        self.last_tip: Base | None = None
        """Its commit at the last fetch."""
        if job.policy.check_merge and self._tip:
            self.revision = job.start.target
            self.last_tip = Base(self._tip, job.start.target_name)
        elif job.policy.check_merge:
            self.revision = self._pin_base()
            self.last_tip = Base(prepared.base, self._base_name)

    def merge(self, commit: str, shell: Shell) -> ChangeToCheck | Finding | None:
        """Merge a commit into the target as it is now, or say why that fails. Return None if no merge is wanted."""
        if not self.last_tip:
            return None
        warnings: list[str] = []
        try:
            tip = remotes.current_commit(self._git, self.revision, online=self._job.config.fetch, warnings=warnings)
            self.last_tip = self.last_tip._replace(commit=tip)
        except GitError as error:
            warnings.append(f"{self.revision} may have moved since {self.last_tip.commit:.7}. {error}")
        self._warn(warnings)
        if self._git.contains(self.last_tip.commit, commit):
            return None
        return try_merge(self._git, shell, commit, self.last_tip, revision=self.revision)

    @property
    def name(self) -> str:
        return self._job.start.target_name or self._base_name

    def fork_of(self, commit: str, base_commit: str) -> Base:
        """Return where `commit` forks from the target. `base_commit` is where it forks from the runner's base."""
        if self._tip:
            fork = self._git.query("merge-base", self.last_tip.commit if self.last_tip else self._tip, commit)
            if fork and fork != base_commit:
                return Base(fork, self._job.start.target_name)
        return Base(base_commit, self._base_name)

    def _pin_base(self) -> str:
        """Return a name for the runner's base that keeps its meaning while the user commits or switches branches."""
        config = self._job.config
        if config.fetch and (upstream := remotes.find_upstream(self._git, config.base)):
            tracking = f"{upstream.remote}/{upstream.branch}"
            tip = self._git.resolve(tracking)
            if tip and self._git.contains(tip, self._prepared.base):
                return tracking
        if config.base == "HEAD":
            return self._git.query("symbolic-ref", "--quiet", "--short", "HEAD") or self._prepared.base
        return config.base

    @cached_property
    def _tip(self) -> str:
        """The commit of a target other than the runner's base. As in a push, a new one must have the run's start."""
        start = self._job.start
        warnings: list[str] = []
        if not start.target or start.target_name == self._base_name:
            return ""
        try:
            tip = remotes.current_commit(self._git, start.target, online=self._job.config.fetch, warnings=warnings)
        except GitError as error:
            self._warn([f"The change is not compared with {start.target_name}: {error}"])
            return ""
        self._warn(warnings)
        if tip and (start.published or self._git.contains(tip, self._prepared.base_commit)):
            return tip
        return ""

    @cached_property
    def _base_name(self) -> str:
        return remotes.branch_name(self._git, self._job.config.base)
