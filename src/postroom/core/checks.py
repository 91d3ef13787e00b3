"""A project's checks and their services. The settings file and `.postroom.toml` both have them."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from difflib import get_close_matches
from typing import Any, get_origin

from postroom.core.repository import check_directory

REPORT, FILES, TESTS, COVERAGE = (
    re.compile(rf"(?<!\$)\{{{name}\}}") for name in ("report", "files", "tests", "coverage")
)
"""The placeholders in commands. After a dollar sign, they are the shell's variables."""
_BRACED = re.compile(r"(?<![$%@^{])\{ *(\w{4,7}) *\}")
"""Braces after these characters belong to the shell, curl, git or a template."""
MAX_CHECKS = 50
MAX_SERVICES = 10
SERVICE_PORTS = {"postgresql": 5432, "redis": 6379, "mysql": 3306}
"""The services that Postroom knows how to start, with their usual ports."""
TOOLS = ("python", "node")
"""The tools whose versions are read from a project's files, and looked for in version managers."""
_PACKAGE = re.compile(r"[a-z0-9][a-z0-9_.-]{0,63}")
_VERSION = re.compile(r"\*|\d{1,8}(\.\d{1,8}){0,3}[a-z]?", re.ASCII)
_HOST = re.compile(r"(\w[\w.-]{0,99})?", re.ASCII)


@dataclass(frozen=True, kw_only=True)
class Service:
    name: str = ""
    """`postgresql`, `redis` or `mysql`. With a `command`, any name."""
    command: str = ""
    """Shell command that runs any other server in the foreground."""
    port: int = 0
    """Port on the sandbox's own loopback. By default, the usual one."""
    host: str = ""
    """An additional host name for the service, such as `db`."""
    user: str = ""
    """Account with all rights to create, besides the server's default account."""
    password: str = ""
    """Password of that account."""
    database: str = ""
    """Empty database to create."""


@dataclass(kw_only=True)
class Check:
    name: str = ""
    """What the pull request calls it. By default, its command."""
    directory: str = ""
    """Subfolder of the repository in which its commands start, and whose files it covers."""
    setup: str = ""
    """Shell command that installs dependencies, such as `npm ci`."""
    prepare: str = ""
    """Shell command that runs before each `command`, for steps that depend on the sources, such as a build."""
    command: str = ""
    """Shell command that must pass. A test runner that Postroom does not support can write a report to `{report}`."""
    only: str = ""
    """Shell command that runs just the test files `{files}`, for a test runner that Postroom does not support."""
    coverage: str = ""
    """Your own shell command for measuring coverage. It runs `{tests}`, and writes a report to `{coverage}`."""
    tests: list[str] = field(default_factory=list)
    """Patterns for its test files, relative to `directory`. By default, the usual names."""
    environment: dict[str, str] = field(default_factory=dict)
    """Extra environment variables for its commands."""
    tools: dict[str, str] = field(default_factory=dict)
    """Versions of `python`, `node` or any conda-forge package, such as `{ python = "3.12", gettext = "*" }`."""
    services: list[Service] = field(default_factory=list)
    """Servers that start empty in the sandbox, before `prepare`. Each is a name or a table."""


def parse_checks(tables: Any) -> list[Check]:
    """Raise ValueError with the mistake."""
    if not (isinstance(tables, list) and all(isinstance(each, dict) for each in tables)):
        raise ValueError("checks must be a list of tables: [[runner.checks]], or [[checks]] in .postroom.toml")
    if len(tables) > MAX_CHECKS:
        raise ValueError(f"there are more than {MAX_CHECKS} checks")
    checks = [_parse_check(each) for each in tables]
    if not all(each.command.strip() for each in checks):
        raise ValueError("each check needs a command")
    _refuse_repeats([each.name or each.command for each in checks])
    return checks


def _parse_check(table: Mapping[str, Any]) -> Check:
    values = parse_table(table, _types(Check) | {"services": None})
    for name, version in values.get("tools", {}).items():
        if not _PACKAGE.fullmatch(name):
            raise ValueError(
                f"tools names conda-forge packages in lower case, without channel or URL, not {name[:100]!r}"
            )
        if not _VERSION.fullmatch(version):
            raise ValueError(f'tools needs a version of {name} such as "3", "3.12.1" or "*", not {version[:100]!r}')
    return Check(**values | {"services": _parse_services(values.get("services", []))})


def _parse_services(entries: Any) -> list[Service]:
    if not (isinstance(entries, list) and all(isinstance(each, str | dict) for each in entries)):
        raise ValueError('services must be a list, such as ["postgresql", { command = "memcached", port = 11211 }]')
    if len(entries) > MAX_SERVICES:
        raise ValueError(f"a check has more than {MAX_SERVICES} services")
    tables = ({"name": each} if isinstance(each, str) else each for each in entries)
    services = [Service(**parse_table(each, _types(Service))) for each in tables]
    for each in services:
        if not (each.port if each.command.strip() else each.name in SERVICE_PORTS):
            rule = f"a service is one of {', '.join(SERVICE_PORTS)}, or has a command and a port"
            raise ValueError(f"{(each.name or each.command)[:100]!r} cannot be started: {rule}")
        if not _HOST.fullmatch(each.host):
            raise ValueError(f"{each.host[:100]!r} is not a host name")
    ports = [port_of(each) for each in services]
    if repeated := [each for each in ports if ports.count(each) > 1]:
        raise ValueError(f"two services of a check have the port {repeated[0]}")
    return services


def port_of(service: Service) -> int:
    return service.port or SERVICE_PORTS[service.name]


def as_table(value: object) -> dict[str, Any]:
    """Return a dataclass of settings as a person would write them, without the defaults."""
    table = {name: each for name, each in vars(value).items() if each}
    if services := [as_table(each) for each in table.get("services", ())]:
        table["services"] = [each["name"] if each.keys() == {"name"} else each for each in services]
    return table


def _types(kind: type) -> dict[str, Any]:
    return {each.name: each.type for each in fields(kind)}


def parse_table(table: Mapping[str, Any], types: Mapping[str, Any]) -> dict[str, Any]:
    """Return settings for commands, if they have these names and types; raise ValueError."""
    for name, value in table.items():
        if name not in types:
            raise ValueError(f"{name[:100]} cannot be set here; the settings are {', '.join(types)}")
        kind = get_origin(types[name])
        if kind is list and not (isinstance(value, list) and all(map(_is_text, value))):
            raise ValueError(f"{name} must be a list of strings")
        if kind is dict and not (isinstance(value, dict) and all(map(_is_text, value.values()))):
            raise ValueError(f"{name} must be a table of strings")
        if types[name] is str and not _is_text(value):
            raise ValueError(f"{name} must be a string")
        if types[name] is bool and not isinstance(value, bool):
            raise ValueError(f"{name} must be true or false")
        if types[name] is int and not (type(value) is int and (value == 0 or 1024 <= value <= 65535)):
            raise ValueError(f"{name} must be a number from 1024 to 65535")
    for name in table.get("environment", ()):
        if not (name.isascii() and name.isidentifier()):
            raise ValueError(f"{name[:100]!r} is not the name of a variable")
    check_from_ci(table.get("from_ci", {}))
    check_only(table.get("only", ""))
    check_coverage(table.get("coverage", ""))
    check_command(table.get("check") or table.get("command", ""))
    return {name: check_directory(value) if name == "directory" else value for name, value in table.items()}


def check_from_ci(ids: dict[str, str]) -> dict[str, str]:
    for path, object_id in ids.items():
        is_inside = {"", ".", ".."}.isdisjoint(path.split("/")) and _is_text(path)
        if not (is_inside and re.fullmatch("[0-9a-f]{12}", object_id)):
            raise ValueError("from_ci needs paths with their ids in git; remove it, and run postroom init --update")
    return ids


def check_only(command: str) -> str:
    if command and not FILES.search(command):
        raise ValueError("the `only` setting needs the placeholder {files}")
    return command


def check_coverage(command: str) -> str:
    if command and not COVERAGE.search(command):
        raise ValueError("coverage needs the placeholder {coverage}, the path to which it writes its report")
    if TESTS.search(command) and (FILES.search(command) or REPORT.search(command)):
        raise ValueError("coverage cannot have {files} or {report} beside {tests}, which includes both")
    return command


def check_command(command: str) -> str:
    if FILES.search(command):
        raise ValueError("{files} can be used in the `only` setting, but not in a check, which runs all tests")
    return command


def find_typos(check: Check) -> list[str]:
    """Return a warning for each near miss of a placeholder. Other braces are the shell's or a program's own."""
    found = []
    for braced in _BRACED.finditer(f"{check.command}\n{check.only}"):
        names = [each for each in ("report", "files") if abs(len(each) - len(braced[1])) <= 1]
        for name in get_close_matches(braced[1].lower(), names, 1, 0.8):
            if braced[0] != f"{{{name}}}":
                found.append(
                    f"{braced[0]} in a check is not a placeholder, and is passed as it is. Did you mean {{{name}}}?"
                )
    return found


def _is_text(value: object) -> bool:
    return isinstance(value, str) and "\0" not in value


def _refuse_repeats(names: Sequence[str]) -> None:
    if repeated := sorted({name for name in names if names.count(name) > 1}):
        raise ValueError(f"two checks have the same name: {', '.join(repeated)}")
