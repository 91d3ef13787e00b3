"""The settings that a repository carries in `.postroom.toml`. They come from the base, which no agent can change."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Self

from postroom.core.checks import Check, Service, as_table, parse_checks, parse_table
from postroom.core.files import decode, normalize_newlines, parse_toml
from postroom.core.preview.settings import Preview, parse_preview
from postroom.git.repository import Git

FILE = ".postroom.toml"
MAX_BYTES = 64 * 1024
_FENCE = re.compile(r"\A\s*?```\w*$|^```\s*\Z", re.MULTILINE)
COMMAND_SETTINGS = {
    "setup": str,
    "check": str,
    "only": str,
    "coverage": str,
    "directory": str,
    "tests": list[str],
    "checks": None,
    "unchecked": list[str],
    "left_out": dict[str, str],
    "preview": None,
    "from_ci": dict[str, str],
    "ci": bool,
}
"""What both a runner and the file can set."""
RECIPE_SETTINGS = [name for name in COMMAND_SETTINGS if name != "ci"]
"""What `init` writes into the file."""
RUNNER_SETTINGS = {*COMMAND_SETTINGS, "provisional"}


class BrokenProject(OSError):
    """A repository's settings cannot be used. The message names the mistake."""


@dataclass(frozen=True, kw_only=True)
class Project:
    """The settings for setup and checks, as they are written. None stands for a setting that is not written."""

    setup: str | None = None
    check: str | None = None
    only: str | None = None
    coverage: str | None = None
    checks: list[Check] | None = None
    unchecked: list[str] | None = None
    left_out: dict[str, str] | None = None
    preview: Preview | None = None
    from_ci: dict[str, str] | None = None
    ci: bool | None = None
    directory: str | None = None
    instructions: str | None = None
    tests: list[str] | None = None
    """Patterns for the test files."""

    @classmethod
    def read(cls, git: Git, commit: str) -> Self:
        """Return the settings of a commit; raise BrokenProject."""
        entry = git("ls-tree", "--full-tree", commit, "--", FILE)
        if not entry:
            return cls()
        try:
            if not entry.startswith("100"):
                raise ValueError("it is not a regular file")
            return cls.parse(git.read("cat-file", "blob", f"{commit}:{FILE}", limit=MAX_BYTES + 1))
        except ValueError as error:
            raise BrokenProject(f"{FILE} on the base: {error}") from None

    @classmethod
    def parse(cls, content: bytes) -> Self:
        if len(content) > MAX_BYTES:
            raise ValueError(f"it is larger than {MAX_BYTES // 1024} KiB")
        text = normalize_newlines(decode(content)).replace("\N{NO-BREAK SPACE}", " ")  # pasted from a page or a chat
        return cls.of(parse_toml(_FENCE.sub("", text)))

    @classmethod
    def of(cls, table: Mapping[str, Any]) -> Self:
        """Return the settings of a TOML table; raise ValueError."""
        values = parse_table(table, COMMAND_SETTINGS | {"instructions": str})
        parsers = {"checks": parse_checks, "preview": parse_preview}
        return cls(**values | {name: parse(values[name]) for name, parse in parsers.items() if name in values})

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> Self:
        """Undo `asdict`. Nothing is validated, since a trial also reports guesses that could not be written."""
        project = cls(**values)
        if values["checks"]:
            checks = []
            for check in values["checks"]:
                services = [Service(**service) for service in check["services"]]
                checks.append(Check(**check | {"services": services}))
            project = replace(project, checks=checks)
        if values["preview"]:
            project = replace(project, preview=Preview(**values["preview"]))
        return project

    @classmethod
    def of_runner(cls, written: Mapping[str, Any]) -> Self:
        return cls.of({name: value for name, value in written.items() if name != "provisional"})

    @property
    def names_check(self) -> bool:
        return self.check is not None or self.checks is not None

    @property
    def recipe_settings(self) -> dict[str, Any]:
        """The recipe as a person would write it."""
        return {name: value for name, value in self.as_table().items() if name in RECIPE_SETTINGS}

    def as_table(self) -> dict[str, Any]:
        """Return all settings as a person would write them."""
        names = (*COMMAND_SETTINGS, "instructions")
        settings = {name: getattr(self, name) for name in names if getattr(self, name) is not None}
        if self.checks:
            settings["checks"] = [as_table(check) for check in self.checks]
        if self.preview:
            settings["preview"] = as_table(self.preview)
        return settings

    @property
    def first_entry(self) -> Check:
        """The settings outside of `checks`, as one entry."""
        return Check(
            directory=self.directory or "",
            setup=self.setup or "",
            command=self.check or "",
            only=self.only or "",
            coverage=self.coverage or "",
            tests=self.tests or [],
        )

    @property
    def all_checks(self) -> list[Check]:
        return [entry for entry in (self.first_entry, *(self.checks or ())) if entry.command]

    def with_checks(self, checks: list[Check]) -> Self:
        """Return the settings with others for `all_checks`. `check` moves into the list only if it has to."""
        if not self.check:
            return replace(self, checks=checks)
        first, *others = checks
        plain = replace(
            self, setup=first.setup or self.setup, check=first.command, only=first.only or None, checks=others or None
        )
        if plain.first_entry == first:
            return plain
        coverage = "" if self.coverage == "" else None  # an empty one turns measuring off
        return replace(self, setup=None, check=None, only=None, coverage=coverage, tests=None, checks=checks)
