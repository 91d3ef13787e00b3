"""A project's setup and checks as one value, for runs, the trial and the keys of stored results."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from enum import StrEnum
from fnmatch import fnmatchcase
from posixpath import join, normpath
from typing import Any, Self

from postroom.checking.recipes.project import FILE, BrokenProject, Project
from postroom.checking.testing.commands import without_report
from postroom.core.checks import Check, find_typos, port_of
from postroom.core.preview.settings import Preview
from postroom.git.repository import Git
from postroom.sandbox.needs import Needs

_TEST = re.compile(
    r"(.*/)?((tests?|specs?|testdata|e2e|test-d|__(tests?|snapshots|mocks|fixtures)__)/.*"
    r"|(tests?|conftest|tests?[_-][^/]*|[^/]*[_.-](tests?|spec|test-d))\.(?!(ya?ml|toml|md|rst)$)\w+"
    r"|[^/]*[a-z0-9]Tests?\.(java|kt|cs|swift|php|scala)"
    r"|fixtures/.*\.(?!(py|[cm]?[jt]sx?|go|rs|rb)$)\w+|[^/]*\.(snap|golden))"
)


class Origin(StrEnum):
    """Where a setting of a recipe comes from."""

    TRIAL = "trial"
    FLAG = "flag"
    RUNNER = "runner"
    PROVISIONAL = "runner (provisional)"
    FILE = FILE
    DEFAULT = "default"


@dataclass(frozen=True)
class Recipe:
    """How a project is set up, checked and previewed. `resolution.py` finds the one that applies."""

    entries: list[Check]
    """Each check has a unique name. The first entry may have no command, only a setup or the patterns for tests."""
    directory: str = ""
    """Where the agent starts."""
    unchecked: Sequence[str] = ()
    preview: Preview | None = None
    ci: bool = False
    """Whether the checks get `CI=true`. Setup, the preview and an agent's turns do not."""
    left_out: Mapping[str, str] = field(default_factory=dict)
    from_ci: Mapping[str, str] = field(default_factory=dict)
    base: str = field(default="", compare=False)
    """The revision for which it was read, if its CI is to be compared with `from_ci`."""
    measures_lines: bool = True
    """Whether the coverage of changed lines is measured. `coverage = ""` turns that off."""
    instructions: str = ""
    """What the repository tells the agent."""
    written: Project = field(default=Project(), compare=False)
    """The settings that it was made of, for showing and writing them. Later changes to the recipe are not in here."""
    origins: Mapping[str, Origin] = field(default_factory=dict, compare=False)
    """The source of each of those settings."""
    overridden: Sequence[str] = field(default=(), compare=False)
    """The settings in `.postroom.toml` that are not used."""
    omissions: Sequence[str] = field(default=(), compare=False)
    """The checks of the base's CI that it lacks. A step that only runs some test files is named by their paths."""

    @classmethod
    def of(cls, project: Project, *, base: str = "") -> Self:
        """Return the recipe of a project's settings.

        `setup`, `check`, `only`, `coverage`, `directory` and `tests` are one entry, before those of `checks`.
        """
        first = project.first_entry
        entries = list(project.checks or [])
        if first.setup or first.command or first.tests:
            entries.insert(0, first)
        entries = _with_unique_names(entries)
        return cls(
            entries,
            first.directory,
            project.unchecked or (),
            project.preview,
            ci=bool(project.ci),
            left_out=project.left_out or {},
            from_ci=project.from_ci or {},
            base=base,
            measures_lines=project.coverage != "",
            instructions=project.instructions or "",
            written=project,
        )

    @classmethod
    def from_json(cls, values: Mapping[str, Any]) -> Self:
        origins = {name: Origin(origin) for name, origin in values["origins"].items()}
        return replace(cls.of(Project.from_json(values["settings"])), origins=origins)

    def as_json(self) -> dict[str, Any]:
        return {"settings": asdict(self.written), "origins": dict(self.origins)}

    @property
    def checks(self) -> list[Check]:
        return [entry for entry in self.entries if entry.command]

    @property
    def setups(self) -> list[Check]:
        """The distinct setups, each without the rest of its entry."""
        setups = []
        for entry in self.entries:
            setup = setup_of(entry)
            if entry.setup and setup not in setups:
                setups.append(setup)
        return setups

    @property
    def setup_script(self) -> str:
        """The commands of all setups."""
        return "\n".join(setup.setup for setup in self.setups)

    @property
    def needs(self) -> Needs:
        """Those of an agent's turn and of the preview: what any check has. Where two differ, the first wins."""
        environment: dict[str, str] = {}
        tools: dict[str, str] = {}
        services = {}
        for entry in reversed(self.entries):
            environment.update(entry.environment)
            tools.update(entry.tools)
            for service in entry.services:
                services[port_of(service)] = service
        prepare = [entry for entry in self.entries if entry.services and entry.prepare]
        return Needs(environment=environment, tools=tools, services=list(services.values()), prepare=prepare)

    @property
    def summary(self) -> str:
        """The commands, as a person would type them."""
        return "; ".join(without_report(check.command) for check in self.checks)

    @property
    def typos(self) -> list[str]:
        return list(dict.fromkeys(typo for entry in self.entries for typo in find_typos(entry)))

    @property
    def warnings(self) -> list[str]:
        """Sentences about mistyped placeholders, and about the settings in `.postroom.toml` that are not used."""
        warnings = self.typos
        for name in self.overridden:
            if name in self.origins:
                warnings.append(f"The `{name}` of the runner or command line is used instead of the one in {FILE}.")
            else:
                warnings.append(f"`{name}` in {FILE} is not used, since the runner or --check names another check.")
        return warnings

    def as_run(self, check: Check) -> Check:
        """Return a check with the variables that its command gets."""
        return replace(check, environment={"CI": "true"} | check.environment) if self.ci else check

    def with_check(self, check: Check) -> Self:
        """Return the recipe with this check in place of the one that has its name."""
        return replace(self, entries=[check if entry.name == check.name else entry for entry in self.entries])

    def without_service(self, port: int) -> Self:
        entries = [
            replace(entry, services=[service for service in entry.services if port_of(service) != port])
            for entry in self.entries
        ]
        return replace(self, entries=entries)

    def require_directories(self, git: Git, commit: str) -> None:
        """Raise BrokenProject unless a commit has each directory that the recipe names."""
        for directory in sorted({self.directory, *(entry.directory for entry in self.entries)} - {""}):
            if not git("ls-tree", "--full-tree", "-d", commit, "--", directory):
                raise BrokenProject(f"the base has no directory {directory}")


def _with_unique_names(entries: list[Check]) -> list[Check]:
    """Name each check. Results are stored by name, so equal names get their directory, and then a number."""
    names = [entry.name or without_report(entry.command) for entry in entries]
    counts = Counter(names)
    named: dict[str, Check] = {}
    for entry, name in zip(entries, names, strict=True):
        if counts[name] > 1:
            name = f"{name} in {entry.directory or 'the root'}"
        unique_name = name
        number = 1
        while unique_name in named:
            number += 1
            unique_name = f"{name} ({number})"
        named[unique_name] = replace(entry, name=unique_name)
    return list(named.values())


def setup_of(check: Check) -> Check:
    """Return an entry without all that its setup does not depend on."""
    return Check(directory=check.directory, setup=check.setup, environment=check.environment, tools=check.tools)


def needs_of(check: Check) -> Needs:
    prepare = [check] if check.prepare else []
    return Needs(environment=check.environment, tools=check.tools, services=check.services, prepare=prepare)


def relies_on(check: Check, setup: Check) -> bool:
    """Return whether a check needs a setup.

    A check without a setup of its own, such as a linter, needs those of its folder.
    """
    return setup == setup_of(check) if check.setup else setup.directory == check.directory


def covers(check: Check, path: str) -> bool:
    return not check.directory or path.startswith(f"{check.directory}/")


def is_test(path: str, recipe: Recipe) -> bool:
    """Return whether a file's name says that it belongs to the tests. `evidence/roles.py` knows the exceptions."""
    globs = patterns_for_tests(path, recipe)
    return any(fnmatchcase(path, glob) for glob in globs) if globs else bool(_TEST.fullmatch(path))


def patterns_for_tests(path: str, recipe: Recipe) -> list[str]:
    """Return the patterns of `tests` that decide about a file.

    An entry's patterns replace the usual names in its directory, and outside of all entries' directories.
    """
    entries = [entry for entry in recipe.entries if covers(entry, path)] or recipe.entries
    return [join(entry.directory, pattern) for entry in entries for pattern in entry.tests]


def scripts_of(recipe: Recipe) -> set[str]:
    """Return the paths that the words of the checks' commands may stand for."""
    commands = " ".join(f"{check.prepare} {check.command}" for check in recipe.checks)
    words = set(re.findall(r"[\w./@+-]+", commands))
    return {normpath(join(check.directory, word)) for check in recipe.checks for word in words}


def is_checked(recipe: Recipe, path: str) -> bool:
    is_listed = any(_matches(path, pattern) for pattern in recipe.unchecked)
    return not is_listed and any(covers(check, path) for check in recipe.checks)


def reason_to_leave_out(recipe: Recipe, name: str) -> str:
    """Return the recipe's reason for not running a test file or a step of CI, or ""."""
    for pattern, reason in recipe.left_out.items():
        if _matches(name, pattern):
            return reason.strip()
    return ""


def _matches(name: str, pattern: str) -> bool:
    name = name.removeprefix("./").rstrip("/")
    pattern = pattern.strip().removeprefix("./").rstrip("/")
    return name == pattern or name.startswith(f"{pattern}/") or fnmatchcase(name, pattern)


def essence_of(check: Check) -> Check:
    """Return a check without what the result of its command does not depend on."""
    return replace(check, name="", only="", coverage="", tests=[])
