"""Decide where a command's tools and servers come from: the machine if it has them, and else conda-forge."""

import os
import re
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from postroom.core.checks import TOOLS
from postroom.sandbox import machine_tools, toolchain
from postroom.sandbox.conda.prefix import Prefix
from postroom.sandbox.conda.store import PackageStore
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.model import CommandResult, Log
from postroom.sandbox.needs import Needs
from postroom.sandbox.toolchain import MissingTool

RETRY_AFTER_S = 60
"""For so long a failed download is not repeated, since each step of a check asks for its tools."""
_PACKAGES = {"node": "nodejs", "redis": "redis-server"}
"""The tools that have another name on conda-forge."""
_ALIASES = {"nodejs": "node", "redis-server": "redis", "valkey-server": "redis", "mysql-server": "mysql"}
_POSTGRESQL_EXTENSION = re.compile(r"pg.+|postgis|timescaledb|postgresql-.+")


@dataclass(frozen=True)
class ToolRequest:
    """A tool that is installed by itself, so that its dependencies conflict with no other tool's."""

    name: str
    version: str
    package: str
    extensions: tuple[tuple[str, str], ...] = ()
    """The packages, with their versions, that only work inside its installation."""
    is_implied: bool = False
    """Whether only a service asks for it."""

    @property
    def packages(self) -> dict[str, str]:
        return {self.package: self.version, **dict(self.extensions)}

    def __str__(self) -> str:
        name = self.name.title() if self.name in TOOLS else self.name
        titles = [" ".join(pair).removesuffix(" *") for pair in [(name, self.version), *self.extensions]]
        return " with ".join(titles)


@dataclass(frozen=True)
class Tool:
    """An installed tool. Without a prefix, it is the machine's own."""

    name: str
    version: str
    program: Path
    """Its main program. A library has none, so the file need not exist."""
    prefix: Prefix | None = None

    @property
    def identity(self) -> str:
        """What stands for it in the key of a stored result."""
        if self.prefix:
            return f"{self.prefix.path} {self.prefix.digest}"
        return f"{self.version} {self.program}" if self.name in TOOLS else toolchain.identify(self.program)

    def activate(self, variables: dict[str, str], machine: Mapping[str, str], data: Path) -> dict[str, str]:
        """Return a command's variables with this tool on the PATH. `machine` has those outside the isolation."""
        path = variables.get("PATH", os.defpath)
        if self.name in TOOLS:
            launchers, additions = toolchain.expose(self.name, self.version, self.program, machine, data)
            return variables | additions | {"PATH": f"{launchers}:{path}"}
        if self.prefix:
            return self.prefix.activate(variables | {"PATH": path})
        if str(self.program.parent) in path.split(":"):
            return variables
        return variables | {"PATH": f"{self.program.parent}:{path}"}  # Debian's /usr/bin/psql follows its clusters


def requests_of(needs: Needs) -> list[ToolRequest]:
    """Return the tools that are named, and the servers of the services."""
    tools = dict(needs.tools)
    extensions = tuple((name, tools.pop(name)) for name in sorted(tools) if _POSTGRESQL_EXTENSION.fullmatch(name))
    if extensions:
        tools.setdefault("postgresql", "*")
    requests = {}
    for written, version in tools.items():
        name = _ALIASES.get(written, written)
        package = "mysql" if name == "mysql" else _PACKAGES.get(written, written)  # the service needs the client too
        requests[name] = ToolRequest(name, version, package, extensions if name == "postgresql" else ())
    for service in needs.services:
        name = service.name
        if not service.command:
            requests.setdefault(name, ToolRequest(name, "*", _PACKAGES.get(name, name), is_implied=True))
    return list(requests.values())


class ToolProvider:
    """Finds and installs tools. It remembers its answers, so that all commands of a run get the same ones."""

    def __init__(self, data: Path, variables: Mapping[str, str]) -> None:
        self.store = PackageStore(data)
        self._variables = variables
        self._tools: dict[ToolRequest, Tool] = {}
        self._failures: dict[tuple[ToolRequest, bool], tuple[float, str]] = {}

    def find(self, request: ToolRequest) -> Tool | None:
        """Return a tool if it is installed.

        A named tool that had to be downloaded is not looked for on the machine again, which would start many programs.
        """
        tool = self._tools.get(request)
        if request.is_implied:
            tool = tool or self._find_on_machine(request) or self._find_in_store(request)
        else:
            tool = tool or self._find_in_store(request) or self._find_on_machine(request)
        if tool:
            self._tools[request] = tool
        return tool

    def find_all(self, needs: Needs) -> list[Tool]:
        return list(filter(None, map(self.find, requests_of(needs))))

    def provide(
        self, request: ToolRequest, config: SandboxConfig, log: Log, interruption: Callable[[], str | None]
    ) -> None:
        """Install a tool if it is missing, as far as the settings allow; raise MissingTool or Interrupted."""
        if self.find(request):
            return
        key = (request, config.install_tools)
        retry_at, problem = self._failures.get(key, (0.0, ""))
        if time.monotonic() < retry_at:
            raise MissingTool(problem)

        problem = self._download(request, log, interruption) if config.install_tools else ""
        absence = f"{request} is not installed"
        if request.name in TOOLS and not self.find(request):
            try:
                toolchain.provide(request.name, request.version, self._variables)  # uv may have this Python
            except MissingTool as error:
                absence = str(error)
        if not self.find(request):
            problem = problem or f"{absence}. {offer_download(config.name)}"
            self._failures[key] = (time.monotonic() + RETRY_AFTER_S, problem)
            raise MissingTool(problem)

    def _download(self, request: ToolRequest, log: Log, interruption: Callable[[], str | None]) -> str:
        """Install from conda-forge as a step of the log. Return why that has failed, or ""."""
        log.begin("tools", f"download {request} from conda-forge")
        try:
            self.store.install(request.packages, self._variables, interruption)
        except OSError as error:
            log.end("tools", CommandResult(1, str(error), "", stage="tool"))
            return f"{request} cannot be installed: {error}"
        log.end("tools", CommandResult(0, None, ""))
        return ""

    def _find_on_machine(self, request: ToolRequest) -> Tool | None:
        if request.name in TOOLS:
            with suppress(MissingTool):
                return Tool(request.name, *toolchain.find(request.name, request.version, self._variables))
        elif not request.extensions and (program := machine_tools.find(request.name, request.version, self._variables)):
            return Tool(request.name, request.version, program)
        return None

    def _find_in_store(self, request: ToolRequest) -> Tool | None:
        prefix = self.store.find(request.packages)
        if not prefix:
            return None
        programs = [prefix.path / "bin" / name for name in machine_tools.PROGRAMS.get(request.name, [request.name])]
        program = next(filter(Path.exists, programs), programs[0])
        return Tool(request.name, prefix.versions[request.package], program, prefix)


def offer_download(runner: str) -> str:
    """Return the sentence that names the flag. A sandbox without a name belongs to no runner."""
    command = "init --update" if runner else "verify"
    return f"To let Postroom download it from conda-forge: postroom {command} --install-tools"
