"""What a check workspace knows about its last setup, and for which other commits that setup will do."""

import json
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.git.listings import Listings
from postroom.verify.inventory import Inventory
from postroom.verify.recipe import Recipe
from postroom.verify.setups import differs_in_unread_tests, only_installs, setup_holds


@dataclass(kw_only=True)
class SetupRecord:
    """What a setup has made and read. It is on the disk only while it describes a finished setup."""

    commit: str
    setup: str
    """A digest of the setup's commands and conditions."""
    objects: list[str]
    """The object directories that submodules borrow from."""
    files: Inventory = field(default_factory=dict)
    home: Inventory = field(default_factory=dict)
    moved: list[str] = field(default_factory=list)
    """The virtual environments that are links in the checkout."""
    environments: Inventory = field(default_factory=dict)
    """What those links lead to."""
    read: list[str] | None = None
    """The tracked files and folders that setup has read, if that is known."""
    read_directly: list[str] | None = None
    """The same, without what it may have got from git."""
    written: list[str] = field(default_factory=list)
    """Those that it has changed."""
    cached: dict[str, Inventory] = field(default_factory=dict)
    """What the setup of a change has added to each of the base's caches."""
    quarantine: str = ""
    """If setup has run a stranger's code, the quarantine of that change. No other may use what it has left."""
    is_of_base: bool = False
    """Whether setup has run on the base. It is then kept while a change has a setup of its own."""
    holds_for: str = ""
    """The last commit for which setup would have had the same result. `commit` may have other test files."""

    @classmethod
    def load(cls, file: Path) -> "SetupRecord | None":
        with suppress(OSError, ValueError):
            return cls(**json.loads(file.read_text()))
        return None

    def save(self, file: Path) -> None:
        write_atomically(file, json.dumps(vars(self)))

    def holds(self, commit: str, recipe: Recipe, listings: Listings, *, is_narrowed: bool) -> bool:
        """Return whether setup would have had the same result on a commit."""
        read = self.read
        if is_narrowed and only_installs(recipe.setup_script):  # package managers ask git for the version
            read = self.read_directly
        with suppress(OSError, ValueError):  # git may have pruned its commit
            old = self.holds_for or self.commit
            if is_narrowed and differs_in_unread_tests(recipe, listings, old=old, new=commit, read=read):
                return True
            return setup_holds(recipe, listings, old=old, new=commit, read=read)
        return False
