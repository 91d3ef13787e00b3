"""What `init` has observed of a repository so far, so that the next call goes on from there."""

import json
import time
from contextlib import suppress
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Self, TypedDict

from postroom.core.files import write_atomically
from postroom.core.fingerprint import digest
from postroom.git.repository import Repository
from postroom.sandbox.config import SandboxConfig

KEEP_S = 86_400
"""After that long, the machine or the packages that setup installs may have changed."""


class Circumstances(TypedDict):
    """What a proof has to know about a check's run on the base, besides its stored result."""

    after: list[str]
    """The keys of the earlier checks whose files it may have used."""
    modified: list[str]
    """The tracked files whose content differed afterwards."""
    hosts: list[str]
    """All that the trial had reached by then, since a cache may have saved this check a download."""


@dataclass(kw_only=True)
class Journal:
    """Is saved after each step. One without a file lasts for one trial."""

    file: Path | None = None
    scope: str = ""
    """A digest of the base and the conditions, for which `checks` and `probes` hold."""
    begun_at: float = 0
    checks: dict[str, Circumstances] = field(default_factory=dict)
    """By the key of the stored result."""
    probes: dict[str, list[str]] = field(default_factory=dict)
    """For each check that was seen to fail, the source files that were broken."""
    agent_recipes: list[str] = field(default_factory=list)
    """The agent's best and latest recipes, until the user has decided about them."""
    caveats: list[str] = field(default_factory=list)
    """What the agent has said about those."""

    @classmethod
    def open(cls, config: SandboxConfig) -> Self:
        file = recipes_folder(config) / "journal"
        with suppress(OSError, ValueError, TypeError):  # missing, or of another release
            values = json.loads(file.read_text())
            return cls(file=file, **{known.name: values[known.name] for known in fields(cls) if known.name in values})
        return cls(file=file)

    def begin(self, scope: str) -> None:
        """Drop the observations that do not hold for a new trial."""
        if scope != self.scope or time.time() - self.begun_at > KEEP_S:
            self.scope = scope
            self.begun_at = time.time()
            self.checks = {}
            self.probes = {}

    def forget_observations(self) -> None:
        if self.scope:
            self.begin("")
            self.save()

    def keep_agent_recipes(self, recipes: list[str]) -> None:
        if recipes != self.agent_recipes:
            self.agent_recipes = recipes
            self.save()

    def save(self) -> None:
        if not self.file:
            return
        values = {name: value for name, value in vars(self).items() if name != "file"}
        with suppress(OSError):  # a full disk only costs a repetition
            self.file.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(self.file, json.dumps(values))


def recipes_folder(config: SandboxConfig) -> Path:
    """Return where `init` and `postroom verify` keep what they have found out about a clone and its worktrees."""
    return Path(config.data, "recipes", digest(str(Repository(config.repository).main_folder))[:8])
