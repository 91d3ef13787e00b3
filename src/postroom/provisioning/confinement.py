"""What keeps an agent's checks and its `--prepare` from the user's files, services and databases."""

import json
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Self
from urllib.parse import unquote, urlsplit

from postroom.core.fingerprint import digest
from postroom.git.repository import Repository
from postroom.provisioning.databases.copies import CheckDatabases, Database
from postroom.provisioning.databases.relay import Relay
from postroom.provisioning.installed import list_installed
from postroom.provisioning.links import UsersData
from postroom.provisioning.sharing import list_tracked_links
from postroom.provisioning.variables import find_environment
from postroom.sandbox import mounts, toolchain
from postroom.sandbox.allowances import Allowances
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.isolation import Isolation
from postroom.sandbox.package_caches import list_caches
from postroom.sandbox.proxy import Target
from postroom.sandbox.unconfined import Unconfined
from postroom.sandbox.version_managers import home_of

_GIT_SETTINGS = ("user.name", "user.email", "init.defaultbranch")
"""Tests that make a repository of their own need these."""


@dataclass(frozen=True, kw_only=True)
class Confinement:
    """What a launch has decided. The default has no sandbox, and no copy of a database."""

    is_sandboxed: bool = False
    allow: list[str] = field(default_factory=list)
    """The entries of `--allow`."""
    databases: list[Database] = field(default_factory=list)
    originals: list[Database] = field(default_factory=list)
    """The user's own, if the sources of `databases` are an agent's copies of these."""
    ports: list[int] = field(default_factory=list)
    """Those of the other servers on which each check has a database of its own."""
    clone: str = ""
    """The user's checkout. An agent can write to its own, so no link or setting there may decide what is shown."""
    search_path: str = ""
    """The user's PATH, which does not lead into a worktree."""

    @classmethod
    def from_json(cls, values: dict[str, Any]) -> Self:
        databases = {name: list(map(Database.from_json, values[name])) for name in ("databases", "originals")}
        return cls(**values | databases)

    @property
    def conditions(self) -> str:
        """A digest of what may change the result of a test."""
        return digest(sorted(self.allow)) if self.is_sandboxed else ""

    @property
    def shares_nothing(self) -> bool:
        """Whether two checks cannot meet on a port or in a file."""
        allowances = Allowances.parse(self.allow)
        return self.is_sandboxed and not (allowances.ports or allowances.paths)


class Surroundings:
    """What the user's clone uses outside of itself. It is read once, so that an agent in the clone cannot add to it."""

    def __init__(self, confinement: Confinement, config: SandboxConfig, root: Path) -> None:
        """`root` is the agent's checkout."""
        self.confinement = confinement
        self._allowances = Allowances.parse(confinement.allow)
        self._clone = Repository(confinement.clone or root)
        self._checkouts = list(dict.fromkeys([self._clone.folder, self._clone.main_folder, root]))
        self._config = config
        self.follows = UsersData(self._allowances.has_path).is_behind
        self.environment: str | None = None
        """In a sandbox, the user's Python environment. Asking Poetry in the agent's folder could run its code."""
        if confinement.is_sandboxed:
            self._survey()

    def _survey(self) -> None:
        clone = self._clone
        installed = list_installed(clone, clone, clone.resolve("HEAD"), follows=self.follows)
        followed = set(installed.followed.values())
        self.follows = lambda link, target: target in followed
        environment = os.environ.get("VIRTUAL_ENV", "") or find_environment(clone.folder, os.listdir(clone.folder))
        self.environment = environment

        environments = [Path(environment), *(installed.origin / top for top in installed.tops)]
        environments = [folder for folder in environments if folder.is_absolute() and self._is_users(folder)]
        programs = [folder / "bin" for folder in environments if os.path.exists(folder / "pyvenv.cfg")]
        variables = os.environ | {"PATH": ":".join([*map(str, programs), self.confinement.search_path])}
        private = [Path(path).resolve() for path in (self._config.data, *self._config.private)] + self._checkouts
        self._toolchains = mounts.find(variables, private=private)

        links = installed.outside_links | list_tracked_links(clone)
        wanted = [*list_caches(variables), *links.values()]
        for folder in filter(self._is_users, toolchain.list_package_folders(variables)):
            wanted += [folder, *_list_editable_installs(folder)]
        wanted = [path for path in wanted if mounts.may_show(path, home=home_of(variables), private=private)]
        wanted += mounts.around(programs, variables, private=private)
        self._toolchains.folders = mounts.outermost([*self._toolchains.folders, *wanted], beside=mounts.SYSTEM)
        self._toolchains.settings[".gitconfig"] = _write_git_settings(clone)

    def _is_users(self, path: Path) -> bool:
        worktree = self._checkouts[-1]
        return worktree in (self._clone.folder, self._clone.main_folder) or not path.is_relative_to(worktree)

    def isolate(
        self,
        config: SandboxConfig,
        variables: dict[str, str],
        *,
        configured: Mapping[str, str],
        scratch: Path,
        databases: CheckDatabases,
        hosts: Sequence[str] = (),
        is_learning: bool = False,
    ) -> Isolation:
        """Return what runs the commands. `configured` has the values of `--env`, and `hosts` are allowed too."""
        confinement = self.confinement
        config = replace(config, sandbox=confinement.is_sandboxed, wrapper=[])
        if not confinement.is_sandboxed:
            return Unconfined(config=config, variables=variables)
        from postroom.sandbox.local import LocalSandbox  # other commands need not load TLS

        services: dict[int | str, Target] = {}
        for server in {database.server for database in confinement.databases}:
            services |= Relay(server, databases).list_forwards()
        return LocalSandbox(
            config=replace(config, private=[*config.private, self._config.data]),
            variables=variables,
            configured=configured,
            is_learning=is_learning,
            toolchains=self._toolchains,
            scratch=scratch,
            checkouts=self._checkouts,
            allowances=Allowances.parse([*confinement.allow, *map(str, confinement.ports), *hosts]),
            services=services,
        )


def _list_editable_installs(packages: Path) -> Iterator[Path]:
    """Yield the folders from which a Python environment imports besides its own."""
    for file in packages.glob("*.pth"):
        with suppress(OSError):  # Python cannot read it either
            yield from (Path(line) for line in os.fsdecode(file.read_bytes()).splitlines() if os.path.isabs(line))
    for file in packages.glob("*.dist-info/direct_url.json"):
        with suppress(OSError, ValueError, KeyError):  # such a package is not editable
            origin = json.loads(file.read_bytes())
            if origin["dir_info"]["editable"]:
                yield Path(unquote(urlsplit(origin["url"]).path))


def _write_git_settings(clone: Repository) -> bytes:
    lines = []
    for key in _GIT_SETTINGS:
        if value := clone.query("config", "--global", "--includes", "--get", key):
            section, _, name = key.partition(".")
            lines.append(f"[{section}]\n\t{name} = {json.dumps(value, ensure_ascii=False)}\n")
    return os.fsencode("".join(lines))
