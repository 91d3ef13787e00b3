"""Read the logins in the user's settings for npm, pnpm, pip and uv.

A repository's files are never read: a stranger's branch could send any variable to a host of its choice.
"""

import base64
import netrc
import os
import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from urllib.parse import unquote, urlsplit

from postroom.core.files import read_text
from postroom.core.hosts import Host
from postroom.sandbox import pnpm
from postroom.sandbox.mounts import (
    MIRRORS,
    REFERENCE,
    expand,
    find_pnpm_auth_file,
    locate,
    without_proxies_and_credentials,
)
from postroom.sandbox.registries.model import Login
from postroom.sandbox.version_managers import home_of

NPMRC_VARIABLES = ("NPM_CONFIG_USERCONFIG", "npm_config_userconfig")
FILE_VARIABLES = (*NPMRC_VARIABLES, "PIP_CONFIG_FILE", "UV_CONFIG_FILE")
SYSTEM_FILES = ("/etc/pip.conf", "/etc/uv/uv.toml")
URL = re.compile(r"https?://[^\s\"']+")
_HOME_FILES = (
    ".npmrc",
    pnpm.AUTH_INI,
    pnpm.CONFIG,
    ".config/pnpm/rc",
    ".config/pip/pip.conf",
    ".pip/pip.conf",
    ".config/uv/uv.toml",
)
_NPM_SETTING = re.compile(
    r"""^[ \t"]*(//\S+?)/?:(?:(@[\w.-]+):)?(_authToken|_auth|username|_password)"?[ \t]*=(.*)""", re.MULTILINE
)
_UV_PASSWORD = re.compile(r"UV_INDEX_\w+_PASSWORD")
_UNRELATED_LINE = re.compile(r"^[ \t]*([#;]|[\w-]*(proxy|publish-url)[ \t]*[=:]).*", re.MULTILINE)


def read_settings(variables: Mapping[str, str]) -> dict[str, str]:
    """Return the text of each variable and file that may name a registry. Earlier ones take precedence."""
    texts = {name: value for name, value in variables.items() if MIRRORS.fullmatch(name)}
    texts |= {name: pnpm.variable_as_npmrc(variables[name]) for name in filter(pnpm.AUTH_VARIABLE.fullmatch, variables)}
    files = [variables[name] for name in FILE_VARIABLES if os.path.isabs(variables.get(name, ""))]
    files += [str(locate(name, variables)) for name in _HOME_FILES]
    if auth_file := find_pnpm_auth_file(variables):
        files.append(str(auth_file))
    for file in filter(os.path.isfile, [*files, *SYSTEM_FILES]):
        with suppress(OSError):
            texts[file] = read_text(Path(file), errors="replace")
            if file == str(locate(pnpm.CONFIG, variables)):
                texts[file] = pnpm.config_as_npmrc(texts[file])
    return texts


def find_logins(variables: Mapping[str, str], agreed: Sequence[Host] = ()) -> list[Login]:
    """Return all logins, those with the longest path first. One that is malformed or incomplete is left out.

    `agreed` are the hosts that the user has named in `registry_logins`.
    """
    texts = {source: _UNRELATED_LINE.sub("", text) for source, text in read_settings(variables).items()}
    urls = [url for text in texts.values() for url in URL.findall(text)]
    logins: list[Login] = []
    for source, text in texts.items():
        logins += _read_npmrc(text, source, variables, urls)
        logins += _read_named_indexes(text, variables)
        logins += _read_urls(text, source, variables)
    logins += _read_netrc(variables, urls)
    logins += [login for source, text in texts.items() for login in _read_urls(text, source, variables, bare=True)]
    logins += _pair_with_consent(variables, agreed, logins, texts)
    usable = [login for login in logins if login.authorization.isascii() and login.authorization.isprintable()]
    return sorted(dict.fromkeys(usable), key=lambda login: -len(login.path))


def _read_npmrc(text: str, source: str, variables: Mapping[str, str], urls: list[str]) -> Iterator[Login]:
    registries: dict[tuple[str, str], dict[str, str]] = {}
    for address, scope, name, value in _NPM_SETTING.findall(text):
        registries.setdefault((expand(address, variables), scope), {})[name] = _ini_value(value)
    for (address, scope), settings in registries.items():
        kind = next((name for name in ("_authToken", "_auth", "_password") if settings.get(name)), "")
        secret = expand(settings.get(kind, ""), variables).strip()
        if not secret or REFERENCE.search(secret):
            continue
        with suppress(ValueError):
            if kind == "_password":
                user = expand(settings.get("username", ""), variables)
                authorization = _basic(user, base64.b64decode(f"{secret}==").decode())
            else:
                authorization = f"Bearer {secret}" if kind == "_authToken" else f"Basic {secret}"
            named = [url for url in urls if f"{url}/".partition(":")[2].startswith(f"{address}/")]
            for url in dict.fromkeys([*named, f"https:{address}"]):
                login = _login(url, authorization, source)
                yield replace(login, scope=scope, variables=tuple(REFERENCE.findall(settings[kind])))


def _ini_value(written: str) -> str:
    if quoted := re.fullmatch(r"""(["'])(.*)\1""", written.strip()):
        return quoted[2]
    return re.split("[;#]", written)[0].strip()


def _read_urls(text: str, source: str, variables: Mapping[str, str], *, bare: bool = False) -> Iterator[Login]:
    """Yield the logins in URLs. A `bare` user, without a password, is a token unless `.netrc` completes it."""
    for url in URL.findall(text):
        with suppress(ValueError):
            parts = urlsplit(expand(url, variables))
            if parts.username is not None and bare == (parts.password is None):
                authorization = _basic(unquote(parts.username), unquote(parts.password or ""))
                is_copied = source in variables or without_proxies_and_credentials(url.encode()) == url.encode()
                yield replace(_login(parts.geturl(), authorization, source), is_in_copied_url=is_copied)


def _read_named_indexes(text: str, variables: Mapping[str, str]) -> Iterator[Login]:
    """Yield the logins that uv takes from variables such as UV_INDEX_ACME_PASSWORD."""
    indexes = dict(re.findall(r"(?<!\S)([\w.-]+)=(https?://\S+)", text))
    with suppress(ValueError, TypeError, KeyError):
        indexes = {str(index["name"]): str(index["url"]) for index in tomllib.loads(text)["index"] if "name" in index}
    for name, url in indexes.items():
        variable = "UV_INDEX_" + re.sub(r"\W", "_", name).upper() + "_PASSWORD"
        if variables.get(variable):
            with suppress(ValueError):
                yield _uv_login(url, variable, variables)


def _pair_with_consent(
    variables: Mapping[str, str], agreed: Sequence[Host], logins: list[Login], texts: Mapping[str, str]
) -> list[Login]:
    """Return the login for an index that only a project names, if the user's consent can mean nothing else.

    That needs one agreed host without a login, and one password of uv without a host.
    """
    used = {login.source for login in logins}
    spare = [name for name in filter(_UV_PASSWORD.fullmatch, variables) if variables[name] and name not in used]
    npm_addresses = [address for text in texts.values() for address, *_ in _NPM_SETTING.findall(text)]
    known = {login.host.name for login in logins}
    known.update(re.split("[/:]", address)[2] for address in npm_addresses)  # also if the token's variable is unset
    hosts = {host for host in agreed if host.name not in known and not host.name.startswith("*.")}
    paired = [_uv_login(f"https://{host}", name, variables) for host in hosts for name in spare]
    is_unambiguous = len({(login.host, login.authorization) for login in paired}) == 1
    return paired if is_unambiguous else []


def _uv_login(url: str, variable: str, variables: Mapping[str, str]) -> Login:
    user = variables.get(variable.removesuffix("PASSWORD") + "USERNAME", "")
    return replace(_login(url, _basic(user, variables[variable]), variable), variables=(variable,))


def _read_netrc(variables: Mapping[str, str], urls: list[str]) -> Iterator[Login]:
    """Yield a machine's login for each of its indexes or, if the settings name none, for the whole host."""
    file = variables.get("NETRC") or str(home_of(variables) / ".netrc")
    try:
        machines = netrc.netrc(file).hosts if os.path.isfile(file) else {}
    except (OSError, ValueError, netrc.NetrcParseError):
        return
    for machine, (user, _, password) in machines.items():
        authorization = _basic(user, password or "")
        named = []
        for url in urls:
            with suppress(ValueError):
                if urlsplit(url).hostname == machine.lower():
                    named.append(_login(url, authorization, file))
        yield from named
        if not named and machine != "default":
            with suppress(ValueError):
                yield replace(_login(f"https://{machine}", authorization, file), is_known_registry=False)


def _login(url: str, authorization: str, source: str) -> Login:
    """Return the login for a registry's URL, or raise ValueError. A Python index has its files beside `simple`."""
    parts = urlsplit(url)
    root = re.sub(r"/\+?simple$", "", parts.path.rstrip("/"))
    return Login(
        host=Host.of(parts),
        path=f"{root}/",
        authorization=authorization,
        source=source,
        allows_http=parts.scheme == "http",
    )


def _basic(user: str, password: str) -> str:
    return "Basic " + base64.b64encode(os.fsencode(f"{user}:{password}")).decode()
