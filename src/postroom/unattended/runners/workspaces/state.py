"""The state file of a workspace."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypedDict

from postroom.core.files import write_atomically
from postroom.core.work import select_fields


class Setup(TypedDict):
    """A setup that succeeded."""

    recipe: list[str]
    commit: str
    files: dict[str, str]
    """The stamps of the unignored files that it wrote, by path."""
    environments: list[str]
    copies: dict[str, str]
    """The copied paths that it changed, with the digests of their originals."""


@dataclass
class WorkspaceState:
    """What a new process needs to save a workspace. It is stored out of the agent's reach."""

    base: str
    start: str
    tip: str
    """The result of the last save."""
    refs: dict[str, str]
    """The user's refs when the clone was made."""
    known: list[str] = field(default_factory=list)
    """Commits that need no rescue: those that the submodules started with, and those that were squashed."""
    merged: list[str] = field(default_factory=list)
    """The commits that `prepare` was to merge."""
    counterpart: str = ""
    """The person's branch that the run continues. Only that person makes a local one of its name."""
    objects: list[str] = field(default_factory=list)
    """Object directories that the submodules borrow from."""
    copied: list[str] = field(default_factory=list)
    copy_stamps: dict[str, str] | None = None
    """The stamps of the copied files while they have no unkept change by the agent. Release 0.6 recorded none."""
    kept_copies: str = ""
    """The folder with the copied files that the agent has changed."""
    generated: dict[str, str] = field(default_factory=dict)
    """The stamps of the files that setup and `prepare` wrote, by path."""
    in_command: bool = False
    """Whether such a command has started, and its files are not in `generated` yet."""
    unsaved: list[str] = field(default_factory=list)
    """The agent's files that no save had taken when that command started."""
    other_branches: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    snapshots: dict[str, str] = field(default_factory=dict)
    """Commits by tree and parents, so that saving the same files twice makes one commit."""
    environments: list[str] = field(default_factory=list)
    """The folders of installed packages that setup and `prepare` made."""
    setup: Setup | None = None
    has_ended: bool = False
    """Whether its run is over, so that no later save may move the branch."""
    own_head: str = ""
    """The content of HEAD before a temporary checkout that has not ended. See `temporary_checkout.py`."""

    @property
    def omitted(self) -> list[str]:
        """The paths that never reach the branch."""
        return [*self.copied, *self.environments]

    @property
    def trusted(self) -> list[str]:
        """The commits whose history has not come unchecked from an agent."""
        fetched = (commit for ref, commit in self.refs.items() if ref.startswith("refs/remotes/"))
        return [self.tip, self.base, *self.merged, *fetched]

    @classmethod
    def read(cls, file: Path) -> "WorkspaceState":
        """Read the state of this or an earlier release."""
        return cls(**select_fields(cls, json.loads(file.read_text())))

    def write(self, file: Path) -> None:
        write_atomically(file, json.dumps(vars(self)))
