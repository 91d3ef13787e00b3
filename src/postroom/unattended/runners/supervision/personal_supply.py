"""Give a run's agent the user's own files and MCP servers. Reviews and runs with a fork's code get neither."""

import copy
import os
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from postroom.core.folders import delete
from postroom.programs import Program
from postroom.programs.delivery import BridgedServer, Delivery
from postroom.programs.personal.bridge import CLIENT, Bridge
from postroom.programs.personal.server_secrets import find_secrets
from postroom.sandbox.config import Environment
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.process_markers import marker_of
from postroom.unattended.runners.supervision.home_edits import setting_edits_aside
from postroom.unattended.runners.supervision.journal import Journal

if TYPE_CHECKING:
    from postroom.programs.personal.inventory import Inventory

MOUNT_POINT = "/run/postroom/personal"


class PersonalSupply:
    """Reads the user's set-up anew for each turn, and warns of what does not arrive."""

    def __init__(self, job: Job, program: Program, environment: Environment, *, folder: Path, journal: Journal) -> None:
        """`folder` exists during a turn. No sandbox may show it."""
        self._job = job
        self._program = program
        self._environment = environment
        self._folder = folder
        self._journal = journal
        is_trusted = not (job.start.is_review or job.start.has_foreign_code)
        self._brings_files = is_trusted and job.policy.personal_files
        self._server_names = list(dict.fromkeys(job.policy.mcp_servers)) if is_trusted else []

    def list_clone_paths(self) -> list[str]:
        """Return the untracked paths of the user's clone that the agent's workspace gets."""
        if not self._brings_files:
            return []
        inventory = self._take_inventory()
        self._journal.warn(inventory.describe_refused(inventory.in_clone))
        return [path for item in inventory.in_clone for path in item.files]

    def describe_servers(self) -> str:
        """Return what the task says about the user's servers."""
        if not (self._program.is_sandboxed and self._server_names):
            return ""
        return (
            f"Your user's MCP servers ({', '.join(self._server_names)}) run outside your workspace. If one reads the "
            "project's files, it sees your user's own checkout, without your changes. Do not edit files through them."
        )

    @contextmanager
    def equip(self, directory: str) -> Iterator[Program]:
        """Yield the program for one turn in a `directory`. Outside the sandbox, it finds the user's home by itself."""
        with self._deliver(directory) as program, ExitStack() as stack:
            state = program.state_folder()
            if state and program.is_sandboxed and not self._job.is_quarantined:  # a fork's home is disposable
                folders = self._job.config.sandbox_config.folders
                stack.enter_context(setting_edits_aside(folders, state, program.delivery.links, self._journal.warn))
            yield program

    @contextmanager
    def _deliver(self, directory: str) -> Iterator[Program]:
        if not (self._program.is_sandboxed and (self._brings_files or self._server_names)):
            yield self._program
            return
        inventory = self._take_inventory(directory)
        delete(self._folder)  # that of a supervisor that was killed
        self._folder.mkdir(0o700)
        with ExitStack() as stack:
            stack.callback(delete, self._folder)
            program = copy.copy(self._program)
            program.delivery = Delivery(
                mounts={MOUNT_POINT: self._folder},
                links=self._copy_files(inventory) if self._brings_files else {},
                servers=self._open_bridges(inventory, stack),
            )
            yield program

    def _take_inventory(self, directory: str = "") -> "Inventory":
        from postroom.programs.personal.inventory import Inventory  # it loads three adapters

        return Inventory(self._program, os.environ | self._environment.variables, directory)

    def _copy_files(self, inventory: "Inventory") -> dict[str, str]:
        """Copy the files of the user's home, and return the links that lead to them."""
        self._journal.warn(inventory.describe_refused(inventory.in_home))
        if inventory.problem:
            self._journal.warn([f"The agent does not get your instructions and skills: {inventory.problem}"])
        links = {}
        for item in inventory.in_home:
            if not item.problem:
                item.copy_to(self._folder / "home")
                links[item.location.path] = f"{MOUNT_POINT}/home/{item.location.path}"
        return links

    def _open_bridges(self, inventory: "Inventory", stack: ExitStack) -> list[BridgedServer]:
        marker = marker_of(self._job.id)
        variables = self._environment.variables | {marker.name: marker.value}
        bridged = []
        for number, name in enumerate(self._server_names):
            if problem := inventory.find_server_problem(name):
                self._journal.warn([problem])
                continue
            server = inventory.setup.servers[name]
            self._journal.redactor.learn(find_secrets(server))  # the agent may get them in an error
            socket_name = f"{number}.sock"
            stack.callback(self._close, Bridge(server, self._folder / socket_name, variables))
            bridged.append(BridgedServer(name, [*CLIENT, f"{MOUNT_POINT}/{socket_name}"], server.options))
        return bridged

    def _close(self, bridge: Bridge) -> None:
        """Only the log gets the server's output, since warnings may be published."""
        bridge.close()
        name = bridge.server.name
        for tool, source in bridge.listed_tools.items():
            if source:
                self._journal.announce(f"the tool {tool} of the MCP server {name} is withheld because of {source}")
        advice = ""
        if bridge.problems and bridge.output:
            self._journal.announce(f"the last output of the MCP server {name}:\n{bridge.output}")
            advice = " The run's log has its last output."
        self._journal.warn([f"The MCP server {name} {problem}.{advice}" for problem in bridge.problems])
