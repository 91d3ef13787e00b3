"""Decide which logins a sandbox's proxy adds, and keep those out of its files and variables."""

import os
import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from urllib.parse import urlsplit

from postroom.core.hosts import Host
from postroom.sandbox import mounts, pnpm, quarantine
from postroom.sandbox.profile import CREDENTIALS
from postroom.sandbox.registries import trust
from postroom.sandbox.registries.gateway import Gateway
from postroom.sandbox.registries.logins import (
    FILE_VARIABLES,
    NPMRC_VARIABLES,
    SYSTEM_FILES,
    URL,
    find_logins,
    read_settings,
)
from postroom.sandbox.registries.model import Login

PLACEHOLDER = "PostroomAddsTheLogin"
"""Yarn and pnpm reject settings that refer to an unset variable. This is also valid Base64."""


@dataclass(kw_only=True)
class RegistryAccess:
    """The user's registries, as one sandbox gets them."""

    outside: Mapping[str, str] = field(repr=False)
    """The user's variables, with their secrets."""
    hosts: Collection[str] = ()
    """The user's consent, as in `registry_logins`."""
    allow_hosts: Collection[str] = ()
    runner: str = ""
    configured: Collection[str] = ()
    is_quarantined: bool = False

    @property
    def is_fork(self) -> bool:
        """Whether a runner works on a fork's code, which could print private packages into its pull request."""
        return self.is_quarantined and bool(self.runner)

    @cached_property
    def agreed(self) -> list[Host]:
        return [] if self.is_fork else [Host.parse(entry) for entry in self.hosts]

    @property
    def unreachable(self) -> list[str]:
        """The user's registries that a fork's code cannot even ask, since only the consent would allow their hosts."""
        if not self.is_fork:
            return []
        allowed = [Host.parse(entry) for entry in self.allow_hosts]
        consent = [Host.parse(entry) for entry in self.hosts]
        hosts = {login.host for login in self.logins if any(entry.covers(login.host) for entry in consent)}
        return sorted(str(host) for host in hosts if not any(entry.covers(host) for entry in allowed))

    @cached_property
    def logins(self) -> list[Login]:
        logins = find_logins(self.outside, [Host.parse(entry) for entry in self.hosts])
        for login in [login for login in logins if not login.is_known_registry]:  # `.netrc` has no ports
            logins += [replace(login, host=host) for host in self.agreed if host.port and host.name == login.host.name]
        return logins

    @cached_property
    def granted(self) -> list[Login]:
        return [login for login in self.logins if self.is_agreed(login.host)]

    def is_agreed(self, host: Host) -> bool:
        return any(entry.covers(host) for entry in self.agreed)

    def is_inside(self, login: Login) -> bool:
        """Return whether commands have the login itself, through the runner's `environment`."""
        if self.is_quarantined:
            return False
        return any(name in self.configured for name in (login.source, *login.variables))

    def is_withheld(self, login: Login) -> bool:
        """Return whether commands lack a login for which there is no consent."""
        return self.is_quarantined or not (login.is_in_copied_url or self.is_inside(login))

    def open_gateway(self) -> Gateway:
        return Gateway(self.granted, self._authorities) if self.granted else Gateway()

    def conceal(self, settings: bytes) -> bytes:
        """Remove the logins from URLs: all in a quarantine, and otherwise those that the proxy adds."""
        if self.is_quarantined:
            return quarantine.without_logins(settings)
        return os.fsencode(URL.sub(self._conceal_url, os.fsdecode(settings)))

    @cached_property
    def variables(self) -> dict[str, str]:
        """What replaces the user's variables inside."""
        variables = {name: os.path.realpath(self.outside[name]) for name in self.moved_files}
        for name in filter(pnpm.AUTH_VARIABLE.fullmatch, self.outside):
            if self.is_quarantined or name not in self.configured:
                variables[name] = pnpm.copy_variable(self.outside[name])
        for login in self._concealed:
            if login.is_in_copied_url and login.source in self.outside:
                variables[login.source] = os.fsdecode(self.conceal(os.fsencode(self.outside[login.source])))
            placeholders = {name: PLACEHOLDER for name in login.variables if name not in CREDENTIALS}
            if not self.is_agreed(login.host):  # only cover those whose name does not keep them out
                placeholders = quarantine.for_project(placeholders, self.configured)
            variables |= placeholders
        if self.granted:
            variables |= dict.fromkeys(trust.VARIABLES, trust.BUNDLE)
        return variables

    @cached_property
    def moved_files(self) -> list[str]:
        """The variables that name a file of which the sandbox gets only a copy."""
        sources = {login.source for login in self._concealed}
        for name in NPMRC_VARIABLES:  # the sandbox mounts the files of pip and uv, but not this one
            file = self.outside.get(name, "")
            if os.path.isabs(file) and os.path.isfile(file) and not any(map(Path(file).is_relative_to, mounts.SYSTEM)):
                sources.add(file)
        return [name for name in FILE_VARIABLES if self.outside.get(name) in sources]

    @cached_property
    def files(self) -> dict[str, bytes]:
        """Copies without logins, to show in place of the settings that lie outside the home."""
        paths = {self.outside[name] for name in self.moved_files}
        paths.update(login.source for login in self._concealed if login.source in SYSTEM_FILES)
        return {
            os.path.realpath(path): mounts.without_proxies_and_credentials(self.conceal(text.encode()))
            for path, text in read_settings(self.outside).items()
            if path in paths
        }

    @property
    def _concealed(self) -> list[Login]:
        """Their addresses stay, since a tool would otherwise look for a private name in the public registry."""
        if self.is_quarantined:
            return self.logins
        return [login for login in self.granted if not self.is_inside(login)]

    @cached_property
    def _authorities(self) -> list[str]:
        return trust.find_authorities(self.outside)

    def _conceal_url(self, url: re.Match[str]) -> str:
        with suppress(ValueError):
            if self.is_agreed(Host.of(urlsplit(url[0]))):
                return os.fsdecode(quarantine.without_logins(os.fsencode(url[0])))
        return url[0]
