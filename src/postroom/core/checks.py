"""One check of a project. The settings file and a repository's `.postroom.toml` both list them."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Any, get_origin

from postroom.core.repository import check_directory

REPORT, FILES = (re.compile(rf"(?<!\$)\{{{name}\}}") for name in ("report", "files"))
"""The placeholders in commands. After a dollar sign, they are the shell's variables."""
MAX_CHECKS = 50


@dataclass(kw_only=True)
class Check:
    name: str = ""
    """What the pull request calls it. By default, its command."""
    directory: str = ""
    """Subfolder of the repository in which its commands start, and whose files it covers."""
    setup: str = ""
    """Shell command that installs dependencies, such as `npm ci`."""
    prepare: str = ""
    """Shell command that runs before each `command`, for what depends on the sources, such as a build."""
    command: str = ""
    """Shell command that must pass. `{report}` is the path for its test report."""
    only: str = ""
    """Shell command that runs just the test files `{files}`, for the evidence."""
    tests: list[str] = field(default_factory=list)
    """Patterns for its test files, relative to `directory`. By default, the usual names."""
    environment: dict[str, str] = field(default_factory=dict)
    """Extra environment variables for its commands."""


def parse_checks(tables: Any) -> list[Check]:
    """Raise ValueError with the mistake."""
    if not (isinstance(tables, list) and all(isinstance(each, dict) for each in tables)):
        raise ValueError("checks must be a list of tables: [[runner.checks]], or [[checks]] in .postroom.toml")
    if len(tables) > MAX_CHECKS:
        raise ValueError(f"there are more than {MAX_CHECKS} checks")
    checks = [Check(**parse_table(each, {field.name: field.type for field in fields(Check)})) for each in tables]
    if not all(each.command.strip() for each in checks):
        raise ValueError("each check needs a command")
    _refuse_repeats([each.name or each.command for each in checks])
    return checks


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
    for name in table.get("environment", ()):
        if not (name.isascii() and name.isidentifier()):
            raise ValueError(f"{name[:100]!r} is not the name of a variable")
    check_only(table.get("only", ""))
    check_command(table.get("check") or table.get("command", ""))
    return {name: check_directory(value) if name == "directory" else value for name, value in table.items()}


def check_only(command: str) -> str:
    if command and not FILES.search(command):
        raise ValueError("only needs the placeholder {files}")
    return command


def check_command(command: str) -> str:
    if FILES.search(command):
        raise ValueError("{files} is a placeholder of only; a check runs all tests")
    return command


def _is_text(value: object) -> bool:
    return isinstance(value, str) and "\0" not in value


def _refuse_repeats(names: Sequence[str]) -> None:
    if repeated := sorted({name for name in names if names.count(name) > 1}):
        raise ValueError(f"two checks have the same name: {', '.join(repeated)}")
