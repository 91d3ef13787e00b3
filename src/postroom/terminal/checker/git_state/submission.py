"""What an agent has submitted: its files as a commit, and what its folder adds to that."""

from dataclasses import dataclass, field
from pathlib import Path

from postroom.checking.findings import Base
from postroom.checking.steps.api import Step


@dataclass(frozen=True, kw_only=True)
class Submission(Step):
    """A folder's files at one moment. `commit` is HEAD, or one that Postroom has made of uncommitted files."""

    root: Path
    tree: str
    head: str
    branch: str | None
    is_untouched: bool = False
    """The files are as at the start, and no predecessor's work has to be tested with them."""
    merge_command: str = ""
    """Adds the earlier steps that are not merged."""
    patch_command: str = ""
    """Does the same without writing to the git directory."""
    new_ignored: tuple[str, ...] = ()
    """The ignored files and folders that were made during the work, and which a clone would not have."""
    installs: str = ""
    """Which dependencies have changed since the claim, and how they are installed."""
    warnings: list[str] = field(default_factory=list)
    wants_evidence: bool = True
    is_users: bool = False
    """Whether no agent has had a hand in these files, so that the hosts which they contact may be allowed."""

    @property
    def reported_base(self) -> Base:
        """The commit since which the report accounts for the changes."""
        return self.reference if self.is_whole_plan else self.base

    @property
    def key(self) -> tuple[object, ...]:
        """Equal for submissions on which the same runs are performed."""
        files = (self.root, self.tree, self.new_ignored)
        steps = self.earlier.key if self.earlier else ()
        return *files, self.base, self.reference, self.is_whole_plan, steps, self.wants_evidence
