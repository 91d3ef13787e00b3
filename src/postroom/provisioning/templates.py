"""The options `--env` and `--prepare`, whose placeholders give each agent and each check a database and ports."""

import os
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal

from postroom.core.fingerprint import digest
from postroom.core.redaction import find_in_command, find_in_setting
from postroom.errors import Invalid
from postroom.provisioning.ports import reserve_ports

PLACEHOLDER = re.compile(r"(?<!\$)\{(?:name|port(?:\+(\d))?)\}")
NAME = re.compile(r"(?<!\$)\{name\}")
_WORD_IN_BRACES = re.compile(r"(?<![$%@^{])\{[A-Za-z]\w*(?: *[+-] *\w*)?\}")
"""Braces after these characters belong to the shell, curl, git or a template."""
_MAX_AGENT_CHARACTERS = 12
"""PostgreSQL cuts names after 63 characters, and test runners add some of their own."""


@dataclass(frozen=True, kw_only=True)
class Templates:
    """Variables and a command, in which `{name}` and `{port}` may still have to be filled in."""

    environment: dict[str, str] = field(default_factory=dict)
    prepare: str = ""
    in_files: dict[str, dict[str, str]] = field(default_factory=dict)
    """Further values for the copies of single `.env` files, by their paths."""

    @property
    def has_name(self) -> bool:
        return any(map(NAME.search, self._values))

    @property
    def _values(self) -> list[str]:
        return [value for values in [self.environment, *self.in_files.values()] for value in values.values()]

    def for_file(self, path: str) -> dict[str, str]:
        """Return the values that the copy of a `.env` file gets."""
        return self.environment | self.in_files.get(path, {})

    @property
    def personal(self) -> list[str]:
        """The names of the variables that have a placeholder."""
        return [name for name, value in self.environment.items() if PLACEHOLDER.search(value)]

    @property
    def secrets(self) -> dict[str, str]:
        """Each with its source."""
        secrets = find_in_command(self.prepare)
        for name, value in self.environment.items():
            secrets |= dict.fromkeys(find_in_setting(name, value), f"the value of {name} from --env")
        return secrets

    def map(self, change: Callable[[str], str]) -> "Templates":
        """Return the templates with a change to each text."""
        environment = {name: change(value) for name, value in self.environment.items()}
        in_files = {}
        for path, values in self.in_files.items():
            in_files[path] = {name: change(value) for name, value in values.items()}
        return Templates(environment=environment, prepare=change(self.prepare), in_files=in_files)

    def fill(self, values: dict[str, str]) -> "Templates":
        return self.map(lambda text: PLACEHOLDER.sub(lambda match: values[match[0]], text))

    def choose_values(self, data: Path, folder: Path, *, agent: str, role: Literal["", "check"]) -> dict[str, str]:
        """Return the value of each placeholder that is used, for an agent in a folder or for its check there."""
        name = choose_name(folder, agent=agent, role=role)
        values = {}
        first_port = 0
        for match in PLACEHOLDER.finditer("\n".join([self.prepare, *self._values])):
            if NAME.match(match[0]):
                values[match[0]] = name
                continue
            first_port = first_port or reserve_ports(data, name)
            values[match[0]] = str(first_port + int(match[1] or 0))
        return values


def choose_name(folder: Path, *, agent: str, role: Literal["", "check"]) -> str:
    """Return the value of `{name}`, which also owns the ports."""
    word = re.sub(r"^[^a-z]+|[^a-z0-9]", "", agent.lower())[:_MAX_AGENT_CHARACTERS] or "agent"
    return "_".join(filter(None, [word, role, digest(str(folder), agent, role)[:8]]))


def parse_templates(assignments: Sequence[str], prepare: str | None) -> Templates:
    """Return the options as they were typed, with the variables that an `--env` value refers to. Raise Invalid."""
    environment = {}
    for assignment in assignments:
        name, equals, value = assignment.partition("=")
        if not (equals and name.isascii() and name.isidentifier()):
            raise Invalid("--env needs NAME=VALUE, with the name of a variable", hint="--env 'PORT={port}'")
        _refuse_unknown_placeholder(value, f"--env {name}")
        for variable in re.findall(r"\$\{(\w+)\}", value):
            if variable not in os.environ:
                raise Invalid(f"--env {name} has ${{{variable}}}, which your shell has not exported")
        environment[name] = os.path.expandvars(value)
    if prepare is None:
        return Templates(environment=environment)
    if not prepare.strip():
        raise Invalid("--prepare needs the command that makes a database", hint="--prepare 'createdb shop_{name}'")
    _refuse_unknown_placeholder(prepare, "--prepare")
    return Templates(environment=environment, prepare=prepare.strip())


def _refuse_unknown_placeholder(text: str, option: str) -> None:
    for word in _WORD_IN_BRACES.findall(text):
        if not PLACEHOLDER.fullmatch(word):
            hint = "use {name}, {port}, or {port+1} to {port+9}. Other braces need a space, as in awk '{ print }'"
            raise Invalid(f"{option} has the unknown placeholder {word}", hint=hint)
