"""All that a user has set up for one program and clone, for runs, `init` and `doctor`."""

from collections.abc import Mapping
from functools import cached_property
from pathlib import Path

from postroom.programs.base import Program
from postroom.programs.personal.clone import UserClone
from postroom.programs.personal.files import Item, find_items
from postroom.programs.personal.model import OWN_NAME, PersonalSetup
from postroom.programs.personal.setups import read_setup
from postroom.programs.profile_builder import HostEnvironment


class Inventory:
    """The user's files and servers as they are now."""

    def __init__(self, program: Program, variables: Mapping[str, str], directory: str = "") -> None:
        """`directory` is where the agent starts."""
        assert program.repository
        self.program_name = Path(program.executable).name
        self._is_sandboxed = program.is_sandboxed
        self._host = HostEnvironment(variables)
        self._clone = UserClone(Path(program.repository), directory)
        self.problem = ""
        """Why the program's settings cannot be read."""
        try:
            setup = read_setup(program, self._host, self._clone)
        except (OSError, ValueError) as error:
            setup = PersonalSetup()
            self.problem = str(error)
        self.is_supported = setup is not None
        self.setup = setup or PersonalSetup()

    @cached_property
    def in_home(self) -> list[Item]:
        return find_items(self.setup.in_home, home=self._host.home)

    @cached_property
    def in_clone(self) -> list[Item]:
        """The items that git does not bring into a workspace."""
        items = find_items(self.setup.in_clone, home=None)
        if not self._is_sandboxed:  # the program can read imports from the home
            items = [item for item in items if not Path(item.location.path).is_absolute()]
        return [item for item in items if self._clone.is_untracked(item.location.path)]

    def name(self, item: Item) -> str:
        """Return an item's path as the user would write it."""
        source = item.location.source
        if source.is_relative_to(self._clone.folder):
            return str(source.relative_to(self._clone.folder))
        if source.is_relative_to(self._host.home):
            return f"~/{source.relative_to(self._host.home)}"
        return str(source)

    def describe_refused(self, items: list[Item]) -> list[str]:
        return [f"The agent does not get {self.name(item)}: {item.problem}." for item in items if item.problem]

    def find_server_problem(self, name: str) -> str | None:
        """Return a sentence that says why a server cannot be bridged."""
        if name == OWN_NAME:
            reason = "each run has Postroom's tools already, with a token of its own"
        elif not self.is_supported:
            reason = f"Postroom cannot read the settings of {self.program_name}"
        elif name not in self.setup.servers:
            reason = self.problem or f"your settings for {self.program_name} have no such server"
        else:
            reason = self.setup.servers[name].problem
        return f"The agent does not get the MCP server {name}: {reason}." if reason else None
