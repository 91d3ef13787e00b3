"""Say what a registry's login has to do with a failed command."""

import os
import re
import shlex
from collections.abc import Iterable

from postroom.core.hosts import Host
from postroom.core.text import some_of
from postroom.sandbox.model import LoginAdvice
from postroom.sandbox.registries.access import RegistryAccess
from postroom.sandbox.registries.gateway import Gateway

PLACES = "~/.npmrc, pnpm's settings, ~/.netrc, or the index's URL in your own pip.conf or uv.toml"
_NEEDS_LOGIN = re.compile(r"\bE401\b|_FETCH_401|401 Unauthorized|^User for \S+:", re.MULTILINE)
_MAY_NEED_LOGIN = re.compile(
    r"(\bE|_FETCH_|HTTP (error )?)40[134]\b|40[134] (Forbidden|Not Found|Client Error)|authorization required"
    r"|No matching distribution|not found in the package\s+registry|Couldn't find package|\A\s*\Z"
)
"""Without consent, the proxy cannot see a status inside TLS. Contact alone says little: `npm test` seeks updates."""


def command_to_agree(runner: str, hosts: Iterable[str]) -> str:
    command = ["postroom", "init", "--update"] if runner else ["postroom", "verify"]
    return shlex.join([*command, *(f"--registry-login={host}" for host in hosts)])


def _describe_missing(host: str) -> str:
    return f"Postroom has found no login for {host}. Put it in {PLACES}, and export any variable that it refers to."


def diagnose(access: RegistryAccess, gateway: Gateway, asked: set[Host], output: str) -> LoginAdvice:
    """Explain the failure of a command that has `asked` for these hosts."""
    asked_names = {str(host) for host in asked.copy()}
    if closed := [host for host in access.unreachable if host in asked_names or host in output]:  # loopback is not seen
        return LoginAdvice(_describe_withheld(access, closed), closed, is_for_fork=True)
    lines = _describe_observed(gateway)
    if not (asked and (_NEEDS_LOGIN.search(output) or _MAY_NEED_LOGIN.search(output))):
        return LoginAdvice("\n".join(lines))
    withheld = []
    without_login = sorted(host for host in asked.copy() if not gateway.serves(host))
    for host in without_login:
        logins = [
            login
            for login in access.logins
            if login.host == host or (login.host.name == host.name and not login.is_known_registry)
        ]
        if access.is_agreed(host):
            lines.append(_describe_missing(str(host)))
        elif logins and all(map(access.is_withheld, logins)):
            withheld.append(str(host))
    if withheld:
        lines.append(_describe_withheld(access, withheld))
    if not lines and without_login and _NEEDS_LOGIN.search(output):
        command = command_to_agree("" if access.is_fork else access.runner, ["HOST"])
        lines.append(f"The sandbox withholds your logins. If a registry needs one, put it in {PLACES}. Then: {command}")
    return LoginAdvice("\n".join(lines), withheld, access.is_fork)


def _describe_observed(gateway: Gateway) -> list[str]:
    lines = set()
    for login in gateway.rejected.copy():  # a connection's thread may still be running
        source = os.path.basename(login.source)
        lines.add(f"{login.host} has refused a download with your login from {source}. Renew it, or check its rights.")
    for host, reason in gateway.unverified.copy().items():
        lines.add(
            f"Postroom sent no login to {host}, whose certificate it cannot verify ({reason}). "
            "Name its authority as `cafile` in ~/.npmrc, as `cert` in pip.conf, or in SSL_CERT_FILE."
        )
    if gateway.uncovered:
        addresses = some_of(sorted(gateway.uncovered.copy()))
        lines.add(f"Postroom adds your login only to package downloads from your registry, and not to {addresses}")
    return sorted(lines)


def _describe_withheld(access: RegistryAccess, hosts: list[str]) -> str:
    cause = f"The sandbox withholds your login for {', '.join(hosts)}"
    if access.is_fork:
        return f"{cause} from a fork's code. To check that with the login: {command_to_agree('', hosts)} NUMBER"
    return f"{cause}. To have it added to downloads, outside the sandbox: {command_to_agree(access.runner, hosts)}"
