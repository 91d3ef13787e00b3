"""What a check workspace knows about its last setup."""

import json
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.checking.inventory import Inventory
from postroom.core.files import write_atomically


@dataclass(kw_only=True)
class SetupRecord:
    """What a setup has made and read. It is on the disk only while it describes a finished setup."""

    commit: str
    """The commit that is checked out."""
    ran_on: str
    setup: str
    """A digest of the setup's commands and conditions."""
    objects: list[str]
    """The object directories that submodules borrow from."""
    has_commands: bool = False
    files: Inventory = field(default_factory=dict)
    home: Inventory = field(default_factory=dict)
    packages: list[str] = field(default_factory=list)
    """Identifies those outside the workspace. Without a sandbox, setup may have installed them."""
    moved: list[str] = field(default_factory=list)
    """The virtual environments that are links in the checkout."""
    environments: Inventory = field(default_factory=dict)
    """What those links lead to."""
    read: list[str] | None = None
    """The tracked files and folders that setup has read, if that is known."""
    written: list[str] = field(default_factory=list)
    """Those that it has changed."""
    cached: Inventory = field(default_factory=dict)
    """What the setup of a change has added to the base's caches."""
    quarantine: str = ""
    """If setup has run a stranger's code, the quarantine of that change. No other may use what it has left."""

    @classmethod
    def load(cls, file: Path) -> "SetupRecord | None":
        with suppress(OSError, ValueError, TypeError):  # missing, or of another release
            return cls(**json.loads(file.read_text()))
        return None

    def save(self, file: Path) -> None:
        write_atomically(file, json.dumps(vars(self)))
