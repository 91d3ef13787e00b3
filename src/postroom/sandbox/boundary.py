"""The built-in sandbox: what a command sees of the machine, its variables and its way out."""

import json
import os
import shlex
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import Any, ClassVar
from urllib.parse import urlsplit

from postroom.core.checks import TOOLS, port_of
from postroom.core.hosts import FIRST_UNPRIVILEGED_PORT, Host
from postroom.sandbox import bubblewrap, mounts, quarantine, services
from postroom.sandbox.conda.libraries import loader_options
from postroom.sandbox.conversations import ConversationFolders
from postroom.sandbox.isolation import MARK, Area, Isolation, Launch, Probe, Unavailable, activate
from postroom.sandbox.model import Log
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.network import Network
from postroom.sandbox.profile import SandboxProfile
from postroom.sandbox.proxy import PYTHON, Proxy, Target
from postroom.sandbox.registries.access import RegistryAccess
from postroom.sandbox.registries.diagnosis import diagnose
from postroom.sandbox.registries.trust import BUNDLE
from postroom.sandbox.tools import offer_download
from postroom.sandbox.variables import filter_variables, proxy_variables
from postroom.sandbox.wrapper import SHARED_SOCKET, own_folders

_HARNESS = [*PYTHON, str(Path(__file__).with_name("harness.py"))]
READY_LIMIT_S = 60
_PLAN = "/run/postroom/plan.json"
_HOSTS = Path("/etc/hosts")


class Sandbox(Isolation):
    """Bubblewrap, with a proxy as the only way out."""

    git_settings = "hidden"
    daemon_socket = SHARED_SOCKET
    contains_processes = True
    has_services = True
    has_own_home = True
    setup_variables: ClassVar[Mapping[str, str]] = {"NODE_USE_ENV_PROXY": "1"}
    """Corepack needs it. It would fail tests that fetch from `[::1]`, or that read Node 22's warning on stderr."""

    def __post_init__(self) -> None:
        self.data = Path(self.config.data)
        home, self.login = self.config.folders
        self._shown_login = self.login
        self._registries = RegistryAccess(
            outside={**os.environ, **self.variables},
            hosts=self.config.registry_logins,
            allow_hosts=self.config.allow_hosts,
            runner=self.config.name,
            configured=self.configured,
            is_quarantined=bool(self.quarantine),
        )
        self._tools = mounts.find(self.variables_for(None) | self._registries.variables, private=self.private)
        self._tools.settings = {name: self._registries.conceal(text) for name, text in self._tools.settings.items()}
        if self.quarantine:
            home = self.quarantine / "home"
            self._shown_login = self.quarantine / "login"
        self._home = self.home or home
        self._tools.copy_from_caches(self._home)

    @property
    def keeps_apart(self) -> bool:
        return self.config.keeps_apart(self._tools.local_mirrors)

    @property
    def provisioned_files(self) -> Collection[str]:
        return self._tools.settings.keys()

    def find_obstacle(self, probe: Probe) -> str | None:
        output = probe(":")
        if output is None:
            return None
        return bubblewrap.find_obstacle() or f"the sandbox does not start: {output}"

    def find_missing(self, program: str, probe: Probe) -> str | None:
        if "/" in program or probe(program) is None:
            return None
        return f"the sandbox lacks {program}, which is in the repository or the data folder. Install it elsewhere"

    def require(self, needs: Needs, log: Log, interruption: Callable[[], str | None]) -> None:
        super().require(needs, log, interruption)
        self._servers(needs)

    @contextmanager
    def enter(
        self,
        area: Area,
        folder: Path,
        profile: SandboxProfile | None = None,
        needs: Needs = NO_NEEDS,
        prepare_limit_s: float = 0,
    ) -> Iterator[Launch]:
        """Serve one command. Only an agent, which has a `profile`, gets a login and a model."""
        servers = self._servers(needs)
        common = self._variables(profile, needs)
        profile = profile or SandboxProfile()
        variables, read_only = self.with_tools(common, needs)
        variables = activate(variables, area, folder) | dict(profile.variables)
        for server in servers:
            read_only += server.read_only
        for check in needs.prepare:
            _, tool_folders = self.with_tools(common, needs.for_prepare(check))
            read_only += tool_folders
        read_only += [*self._files_of(profile.command), *profile.read_only, *area.read_only]

        self._home.mkdir(0o700, parents=True, exist_ok=True)
        links = {}
        conversation = None
        conversation_mounts = []
        if state := profile.state_folder:
            if self.quarantine:
                quarantine.lend_login(state, source=self.login, target=self._shown_login)
            conversation = ConversationFolders(state, self._shown_login)
            conversation_mounts = conversation.prepare()
            links = conversation.links
            if state.variable:
                variables[state.variable] = str(self._home / state.path)

        prefix = bubblewrap.command(
            folder=folder,
            read_only=[*self._tools.folders, *own_folders(self.data), *read_only],
            writable=[self._home, *area.writable],
            hidden=self.private,
        )
        prefix += conversation_mounts
        for inside, outside in profile.mounts.items():
            prefix += ["--ro-bind", str(outside), inside]
        links.update(profile.links)
        tools = [tool for wanted in needs.with_prepare for tool in self.tools.find_all(wanted)]
        prefix += loader_options([tool.prefix for tool in tools if tool.prefix and tool.name not in TOOLS])
        allowed = self._allowed(profile, needs)
        network = Network(allowed, self.variables, is_open=self.is_learning, spare_proxy=self._tools.proxy)
        gateway = self._registries.open_gateway()
        proxy = Proxy(network, profile.relays, self.contacts, gateway)
        files = dict(self._registries.files)
        if gateway.bundle:
            files[BUNDLE] = gateway.bundle.encode()
        forwards: dict[int | str, Target] = {}
        for host in allowed:
            if host.is_loopback and host.port and host.port >= FIRST_UNPRIVILEGED_PORT:
                forwards[host.port] = host
        in_home = self._tools.settings | {name: text.encode() for name, text in profile.files.items()}
        with proxy.open(forwards, files=in_home, links=links) as (command, control), ExitStack() as stack:
            if conversation:
                stack.callback(conversation.return_login)
            if servers:
                files[_PLAN] = json.dumps(self._plan(area, needs, servers, prepare_limit_s)).encode()
                if hosts := " ".join(_hosts(needs)):
                    files[str(_HOSTS.resolve())] = f"127.0.0.1 localhost {hosts}\n".encode() + _HOSTS.read_bytes()
                command += [*_HARNESS, _PLAN]
            if files:
                prefix += stack.enter_context(bubblewrap.showing(files))
            diagnose_logins = partial(diagnose, self._registries, gateway, proxy.asked)
            state_folder = conversation.state_folder if conversation else None
            yield Launch([*prefix, *command], variables, [control], diagnose_logins, state_folder)

    def _allowed(self, profile: SandboxProfile, needs: Needs) -> list[Host]:
        """Return the hosts that a command may reach. A service's port must never lead to the user's own database."""
        allowed = [Host.parse(entry) for entry in self.config.allow_hosts]
        allowed += [Host.of(urlsplit(url)) for url in profile.urls]
        allowed += self._registries.agreed
        if self.is_learning:
            allowed += self._tools.local_mirrors
            self.contacts.reached.update(map(str, self._tools.local_mirrors))
        service_ports = {port_of(service) for service in needs.services}
        return [host for host in allowed if not (host.is_loopback and host.port in service_ports)]

    def _servers(self, needs: Needs) -> list[services.ServerPlan]:
        tools = {tool.name: tool for tool in self.tools.find_all(needs)}
        servers = []
        for service in needs.services:
            name = service.name
            if service.command:
                servers.append(services.ServerPlan(service.command))
            elif name in tools:
                _, folders = self.with_tools({}, needs)
                servers.append(services.Servers(self.data, folders, self.private).plan(service, tools[name].program))
            else:
                advice = f"Install it, as with: {services.install_command(name)}. {offer_download(self.config.name)}"
                raise Unavailable(f"the service {name} is not installed. {advice}")
        return servers

    def _plan(
        self, area: Area, needs: Needs, servers: Sequence[services.ServerPlan], prepare_limit_s: float
    ) -> dict[str, Any]:
        """Return the plan for `harness.py`. A service's own command starts in the root."""
        common = self._variables(None, needs)

        def place(directory: str, wanted: Needs) -> dict[str, Any]:
            folder = area.folder(directory)
            variables = activate(self.with_tools(common, wanted)[0], area, folder)
            return {"folder": str(folder), "variables": {**variables, **wanted.environment}}

        server_steps = []
        for service, server in zip(needs.services, servers, strict=True):
            step = place("", needs)
            if server.programs:
                step.update(folder="/", variables=services.own_variables(server.programs))
            step.update(
                title=services.title_of(service), port=port_of(service), start=server.start, provision=server.provision
            )
            server_steps.append(step)
        prepare_steps = []
        for check in needs.prepare:
            step = place(check.directory, needs.for_prepare(check))
            if area.has_folder(check.directory):
                step["script"] = check.prepare
            else:
                step["script"] = f"echo there is no directory {shlex.quote(check.directory)}; exit 1"
            prepare_steps.append(step)
        return {
            "mark": MARK,
            "ready_limit_s": min(READY_LIMIT_S, self.config.command_limit_s / 2),
            "agent_prepare_limit_s": prepare_limit_s,
            "servers": server_steps,
            "prepare": prepare_steps,
        }

    def _files_of(self, words: Sequence[str]) -> list[Path]:
        """Return the files that an agent's command line names, such as a script."""
        named = [Path(path) for path in words if os.path.isabs(path) and os.path.isfile(path)]
        shown = [*mounts.SYSTEM, *self._tools.folders]
        files = dict.fromkeys([*named, *map(Path.resolve, named)])
        return [path for path in files if path not in self.private and not any(map(path.is_relative_to, shown))]

    def _variables(self, profile: SandboxProfile | None, needs: Needs) -> dict[str, str]:
        """Return the variables of an agent program or of a project's command, without the model's keys."""
        given = self.variables_for(profile)
        keys = profile.model_keys if profile else self.model_keys
        variables = filter_variables(given, configured=self.configured, model_keys=keys)
        variables |= self._tools.variables | proxy_variables(given, self._home, _hosts(needs))
        return variables | self._registries.variables


def _hosts(needs: Needs) -> list[str]:
    return [service.host for service in needs.services if service.host]
