"""The sandbox for commands that use what the user has installed, such as the check of an agent in a terminal."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from postroom.core.hosts import FIRST_UNPRIVILEGED_PORT, Host
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox import bubblewrap, mounts, own_code, package_caches
from postroom.sandbox.allowances import Allowances
from postroom.sandbox.bubblewrap import Mount
from postroom.sandbox.isolation import Area, Isolation, Launch, activate
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.network import Network
from postroom.sandbox.profile import CREDENTIALS, SandboxProfile
from postroom.sandbox.proxy import Forwards, Proxy, Target
from postroom.sandbox.variables import proxy_variables
from postroom.sandbox.version_managers import home_of
from postroom.sandbox.wrapper import list_own_installation

_WITHHELD = re.compile(
    r"POSTROOM_.*|(GH|GITHUB|GH_ENTERPRISE|GITLAB|GITEA|FORGEJO)_TOKEN|SSH_AUTH_SOCK|TMUX(_PANE)?|(WAYLAND_)?DISPLAY"
    r"|DBUS_.*|XDG_(RUNTIME_DIR|CONFIG_HOME)|TMP(DIR)?|TEMP|(?i:(.*_)?(HTTPS?|ALL)_PROXY)"
)
"""The logins of Postroom and the forges, and variables that name something outside."""
_HOSTS = Path("/etc/hosts")
_GRADLE_CACHE = Path("/run/postroom/gradle")


@dataclass(kw_only=True)
class LocalSandbox(Isolation):
    """Bubblewrap, with the user's variables, and with their tools and package caches in the usual places.

    Those places matter, since many builds start again if the path of a dependency changes.
    """

    toolchains: mounts.Toolchains
    """With all that is to be shown of the user's."""
    scratch: Path
    """Has the folders that stand in for the home and for /tmp."""
    checkouts: Sequence[Path]
    """The user's clone and the agent's worktree. Inside, their paths lead to the workspace."""
    allowances: Allowances
    services: Forwards = field(default_factory=dict)
    """Further ways out, such as the relay to a database."""

    git_settings = "hidden"
    daemon_socket = ""
    contains_processes = True

    @property
    def private(self) -> list[Path]:
        return [*super().private, *self.checkouts]

    def reset(self) -> None:
        UntrustedFolder(self.scratch).delete("tmp")
        super().reset()

    @contextmanager
    def enter(
        self,
        area: Area,
        folder: Path,
        profile: SandboxProfile | None = None,
        needs: Needs = NO_NEEDS,
        prepare_limit_s: float = 0,
    ) -> Iterator[Launch]:
        variables = {name: value for name, value in self.variables.items() if self._may_pass(name)}
        variables = own_code.redirect(variables, clone=self.checkouts[0], workspace=area.root)
        others = []
        if gradle_modules := package_caches.find_gradle_modules(variables):
            others.append(Mount(_GRADLE_CACHE / gradle_modules.name, ["--ro-bind", str(gradle_modules)]))
            variables["GRADLE_RO_DEP_CACHE"] = str(_GRADLE_CACHE)
        prefix = self._build_prefix(area, folder, others)

        by_name = [host for host in self.allowances.hosts if (host.port or 0) >= FIRST_UNPRIVILEGED_PORT]
        local = [Host("localhost", port) for port in self.allowances.ports]
        forwards: dict[int | str, Target] = {host.port: host for host in [*by_name, *local] if host.port}
        forwards.update(self.services)
        if self.allowances.hosts or self.is_learning:  # otherwise they would only mislead the tests' mocks
            variables |= proxy_variables(variables, home_of(variables), hosts=()) | {"NODE_USE_ENV_PROXY": "1"}
        allowed = [*self.allowances.hosts, *local]
        network = Network(allowed, self.variables, is_open=self.is_learning, spare_proxy=self.toolchains.proxy)
        proxy = Proxy(network, {}, self.contacts)

        with proxy.open(forwards, files=self.toolchains.settings, links={}) as (entry, control), ExitStack() as stack:
            if by_name:  # a database's driver knows no proxy
                names = " ".join(host.name for host in by_name)
                content = f"127.0.0.1 localhost {names}\n".encode() + _HOSTS.read_bytes()
                prefix += stack.enter_context(bubblewrap.showing({str(_HOSTS.resolve()): content}))
            yield Launch([*prefix, *entry], activate(variables, area, folder), [control])
            self._note_attempts(proxy.read_counters())

    def _may_pass(self, name: str) -> bool:
        return name in self.configured or not (name in CREDENTIALS or _WITHHELD.fullmatch(name))

    def _note_attempts(self, counters: Mapping[str, int]) -> None:
        self.contacts.all_refused.update(self.contacts.pop_refused())  # the shell's advice would be for a runner
        if counters.get("Ip:OutNoRoutes") or counters.get("Udp:NoPorts"):  # the name server may be on loopback
            self.contacts.has_left_network = True
        if counters.get("Tcp:AttemptFails"):
            self.contacts.has_closed_port = True

    def _build_prefix(self, area: Area, folder: Path, others: list[Mount]) -> list[str]:
        shared = self.allowances.paths
        read_only = [*self.toolchains.folders, *list_own_installation(Path(self.config.data))]
        read_only = [path for path in read_only if not self.allowances.has_path(path)] + list(area.read_only)
        writable = [area.root, *area.writable, *shared]
        places = [*read_only, *writable]
        stand_ins = {Path("/tmp"): self.scratch / "tmp"}
        home = home_of(self.variables)
        if not any(path.is_relative_to(home) for path in (*mounts.SYSTEM, *stand_ins)):  # a container's may be /
            stand_ins[home] = self.scratch / "home"
        aliases = [path for path in dict.fromkeys(self.checkouts) if not any(map(path.is_relative_to, writable))]
        for place, source in stand_ins.items():
            _clear_mount_points(source, place, [*places, *stand_ins, *aliases])
            others.append(Mount(place, ["--bind", str(source)]))
        for checkout in aliases:
            others += _redirect(checkout, area.root, places=[*places, *stand_ins, *aliases])
        return bubblewrap.command(
            folder=folder,
            read_only=read_only,
            writable=writable,
            hidden=[path for path in self.private if path not in (*writable, *aliases)],
            others=others,
            may_be_root=True,
        )


def _clear_mount_points(source: Path, place: Path, mount_points: Sequence[Path]) -> None:
    """Prepare the folder that stands in for a place. Bubblewrap would follow a link that a command has left there."""
    source.mkdir(0o700, parents=True, exist_ok=True)
    files = UntrustedFolder(source)
    for point in mount_points:
        if not point.is_relative_to(place):
            continue
        relative = point.relative_to(place)
        for path in [*reversed(relative.parents), relative][1:]:
            if not files.is_dir(str(path)):
                files.delete(str(path))
                break


def _redirect(checkout: Path, workspace: Path, *, places: Sequence[Path]) -> list[Mount]:
    """Let paths in a checkout, as in an editable install, lead to the workspace. What is mounted there stays."""
    taken = {path.relative_to(checkout).parts[0] for path in places if checkout in path.parents}
    names = [name for name in os.listdir(workspace) if name not in taken and name != ".git"]
    links = [Mount(checkout / name, ["--symlink", str(workspace / name)]) for name in names]
    return [Mount(checkout, ["--tmpfs"]), *links]
