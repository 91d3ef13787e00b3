"""What to try for a part, best first: what CI does, then what its files suggest."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from postroom.checking.detect import candidates, versions
from postroom.checking.detect.candidates import find_candidates, node
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci import checks, services
from postroom.checking.detect.ci.commands import Command, ResolvedJob
from postroom.checking.detect.ci.model import Notes, Unusable
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.parts import Location, ProjectPart, find_enclosing, folder_of, is_within
from postroom.checking.detect.toolbox import Toolbox
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.checking.testing import scripts
from postroom.core.checks import TOOLS, Check

_SECONDARY_JOB = re.compile(
    r"(?i)cover|integration|nightly|canary|minim|lowest|oldest|pypy|smoke|bench|docs|[_-](main|dev)\b"
)
"""Such a job is hardly the project's main test."""
_WATCHED_WRAPPER = re.compile(r"\b(tox|nox)\b")
_ALL_ENVIRONMENTS = re.compile(r"\b(tox|nox)\s*$")
"""These would also build the documentation and run the linters, in each run of a few test files."""
_BROWSER_SETTINGS = re.compile(r"(playwright|cypress|wdio|nightwatch)\.conf")
_DOTENV_EXAMPLES = (".env.test.example", ".env.example", ".env.sample", ".env.template", ".env.dist")


class Proposal(NamedTuple):
    """A check to try."""

    check: Check
    origin: str = ""
    """The CI file whose commands or variables it has."""


class JobCommand(NamedTuple):
    """A test or a linter in a CI job."""

    job: ResolvedJob
    command: Command


@dataclass(kw_only=True)
class Options:
    """All that is proposed for one part, and what may explain a failure."""

    part: ProjectPart
    tests: list[Proposal] = field(default_factory=list)
    job: ResolvedJob | None = None
    """The one from which the tests with an `origin` come."""
    further: list[JobCommand] = field(default_factory=list)
    """The linters, and the other tests of the same job."""
    needs_sandbox: list[str] = field(default_factory=list)
    """The services for whose sake nothing is tried."""
    missing: list[str] = field(default_factory=list)
    """Which versions to install."""
    packages: list[str] = field(default_factory=list)
    """The system packages that CI installs."""
    has_browser_tests: bool = False


@dataclass(frozen=True, kw_only=True)
class CheckProposer:
    """Proposes tests and linters for the parts of a project, from its CI jobs and its files."""

    root: Folder
    parts: Sequence[ProjectPart]
    jobs: Sequence[ResolvedJob]
    toolbox: Toolbox | None
    """None in a wrapper, which has tools of its own."""
    has_services: bool
    notes: Notes

    def options(self, part: ProjectPart, *, uses_ci: bool) -> Options:
        """Return what to try for a part. Without `uses_ci`, only CI's versions are taken."""
        tests = self._commands_for(part, "test")
        if not self.has_services and tests and all(test.job.services for test in tests):
            return Options(part=part, needs_sandbox=[service.name for service in tests[0].job.services])
        options = Options(part=part)
        main = tests[:1]
        tests = self._usable(tests)
        tools = self._tools(options, tests[0].job if tests else None)
        guesses = [replace(guess, tools=tools) for guess in self._guesses(part)]
        options.tests = [Proposal(check) for check in self._with_local_settings(guesses)]
        options.has_browser_tests = any(_BROWSER_SETTINGS.match(file.name) for file in self._folder(part).files)
        if uses_ci:
            if tests:
                self._add_ci_tests(options, tests, guesses, is_main=tests[0] in main)
            linters = [linter for linter in self._commands_for(part, "lint") if not linter.command.may_fail]
            options.further += self._usable(linters)
        return options

    def linters(self, options: Options, test: Check | None) -> list[tuple[str, Check]]:
        """Return CI's further commands with their checks. Those in the folder of the part's `test` share its setup."""
        linters: list[Check] = []
        steps = []
        root = node.after_setup(self.root, test.setup) if test else self.root
        for job, command in options.further:
            check = checks.check_of(job, command, root, is_whole=False)
            if check.services and command.purpose.role == "lint" and "makemigrations" not in command.purpose.text:
                check = replace(check, prepare="", services=[])
            if test and test.directory == check.directory:
                setups = " && ".join(earlier.setup for earlier in (test, *linters))
                check = replace(check, setup=checks.linter_setup(job, command, self.root, existing=setups))
            else:  # unlike CI's jobs, the checks may share an environment
                check = replace(check, setup=re.sub(r"\buv sync(?![^&]*exact)", "uv sync --inexact", check.setup))
            check = replace(check, tools=test.tools if test else self._tools(options, job))
            if not any(other.command == check.command and other.directory == check.directory for other in linters):
                linters.append(check)
                steps.append(command.text)
        return list(zip(steps, linters, strict=True))

    def _add_ci_tests(self, options: Options, tests: list[JobCommand], guesses: list[Check], *, is_main: bool) -> None:
        """Put CI's main test before the guesses. If that cannot run here, the next job may check something else."""
        job, command = tests[0]
        as_in_ci = []
        for is_whole in (False, True):
            check = checks.check_of(job, command, self.root, is_whole=is_whole)
            if options.part.language == "node" and not check.setup:  # an action or a cache provides the packages
                setups = [guess.setup for guess in guesses if guess.directory == check.directory]
                check = replace(check, setup=setups[0] if setups else "")
            as_in_ci.append(replace(check, tools=self._tools(options, job, is_whole)))
        if options.part.language == "node" and node.list_members(self._folder(options.part)):
            as_in_ci.reverse()  # the packages of a workspace import each other's builds
        mixed = [checks.with_job_context(guess, job, command, self.root) for guess in guesses[:3]]
        text = command.purpose.text
        if not options.missing:  # tox and nox insist on CI's version of Python
            text = _WATCHED_WRAPPER.sub("", text)
        ordered = [*mixed, *as_in_ci] if scripts.is_unfit(text) or not is_main else [*as_in_ci, *mixed]
        if _ALL_ENVIRONMENTS.search(command.text):
            ordered.sort(key=lambda check: check in as_in_ci or not scripts.runs_tests(check.command))
        if not (ordered[0].prepare or ordered[0].services):
            ordered[:1] = self._with_local_settings(ordered[:1])
        proposals = [Proposal(check, origin="" if check in guesses else job.definition.file) for check in ordered]
        options.tests = proposals + options.tests
        options.job = job
        options.packages = job.packages
        options.further += [test for test in tests[1:] if test.job is job]

    def _commands_for(self, part: ProjectPart, role: str) -> list[JobCommand]:
        """Return a part's commands of this role, each job in its most fitting combination."""
        matches = []
        for job in self.jobs:
            for command in job.commands:
                if command.purpose.role != role:
                    continue
                owners = self._owners(command)
                if role != "test":  # a linter of several parts runs only once
                    owners = owners[:1]
                if part in owners:
                    matches.append(JobCommand(job, command))
        matches.sort(key=lambda match: self._rank(match.job, match.command, part))
        best: dict[str, ResolvedJob] = {}
        for job, _ in matches:
            best.setdefault(job.definition.title, job)
        return [match for match in matches if match.job is best[match.job.definition.title]]

    def _rank(self, job: ResolvedJob, command: Command, part: ProjectPart) -> tuple[int, ...]:
        """Return a sort key that puts first what is likeliest to be the main test, and to work here."""
        definition = job.definition
        return (
            command.may_fail,
            scripts.is_unfit(command.purpose.text),
            bool(_SECONDARY_JOB.search(f"{definition.title} {definition.tools}")),
            self.toolbox.rank(definition.tools, part.directory) if self.toolbox else 0,
            not self.has_services and bool(job.services),
        )

    def _owners(self, command: Command) -> list[ProjectPart]:
        """Return the parts that a command is about: those it names, the one it starts in, or else those below it."""
        by_location = {Location(part.directory, part.language): part for part in self.parts}
        owners: list[ProjectPart] = []
        for language in sorted(command.purpose.languages or {part.language for part in self.parts}):
            enclosing = find_enclosing(Location(command.directory, language), by_location)
            below = [
                part
                for part in self.parts
                if part.language == language and is_within(part.directory, command.directory)
            ]
            named = [part for part in below if part.directory and part.directory in command.purpose.text]
            if named:
                owners += named
            elif enclosing:
                owners.append(by_location[enclosing])
            else:
                owners += below
        return owners

    def _usable(self, commands: list[JobCommand]) -> list[JobCommand]:
        """Return the commands that can run here."""
        usable = []
        for job, command in commands:
            if job.services and not self.has_services:
                continue
            try:
                checks.check_of(job, command, self.root, is_whole=True)
            except Unusable as error:
                self.notes.leave_out(job.definition.title, str(error))
            else:
                usable.append(JobCommand(job, command))
        return usable

    def _tools(self, options: Options, job: ResolvedJob | None, is_whole: bool = False) -> dict[str, str]:
        """Return a check's `tools`, and add the versions that are not installed to `options.missing`.

        CI's version comes before the one in the project's files, unless those require one exact release.
        """
        if not self.toolbox:
            return {}
        part = options.part
        in_ci = job.definition.tools if job else {}
        wanted = {}
        for tool in TOOLS:
            if tool == part.language or (is_whole and tool in in_ci):
                is_known = tool in in_ci and "${{" not in in_ci[tool]
                named = versions.named(self._folder(part), tool)
                wanted[tool] = in_ci[tool] if is_known and not versions.is_exact(named) else named
        pinned = []
        if job and "python" in in_ci and any(re.search(r"\buv ", command.purpose.text) for command in job.commands):
            pinned.append("python")  # or uv may prefer another one to `python3`
        tools, missing = self.toolbox.choose(wanted, part.directory, pinned=pinned)
        options.missing += [problem for problem in missing if problem not in options.missing]
        return tools

    def _folder(self, part: ProjectPart) -> Folder:
        return folder_of(self.root, part.directory)

    def _guesses(self, part: ProjectPart) -> list[Check]:
        """Return the checks that a part's files suggest.

        Beside other parts, only a command that may test this one's language is worth the time.
        """
        folder = self._folder(part)
        is_alone = len(self.parts) == 1
        has_tests = any(_has_tests(folder, str(file), part.language) for file in folder.files)
        if not (is_alone or has_tests or part.language in ("compiled", "")):
            return []
        if part.language:
            languages = [part.language]
        else:
            taken = {other.language for other in self.parts if other.directory == part.directory}
            languages = [language for language in candidates.ECOSYSTEMS if language not in taken]

        def may_test_part(command: str) -> bool:
            purpose = examine(command, folder)
            if purpose.role in ("lint", "browser", "build"):
                return False
            return not purpose.languages or not purpose.languages.isdisjoint(languages)

        guesses = find_candidates(
            folder.path, root=self.root.path, is_installed=folder.is_installed, languages=languages
        )
        if not is_alone:
            guesses = [guess for guess in guesses if may_test_part(guess.check)]
        return [Check(directory=part.directory, setup=guess.setup, command=guess.check) for guess in guesses]

    def _with_local_settings(self, guesses: list[Check]) -> list[Check]:
        """Add variants of the first guesses with the services of a Compose file, and the variables of `.env.example`.

        If the first guess fails by itself, it may need the databases that the project's developers start.
        """
        if not (guesses and self.has_services):
            return guesses
        first, *others = guesses
        needed = services.distinct(services.from_compose(self.root, first.directory).values())
        folder = folder_of(self.root, first.directory)
        example = folder.first(*_DOTENV_EXAMPLES)
        if not (needed or example):
            return guesses
        prepare = f"test -e .env || cp {example} .env" if example else ""
        examples = services.read_variables(folder, example)
        # A value with a comment or a reference is left to the project's own reader of `.env`.
        variables = {name: value for name, value in examples.items() if value and not re.search("[#$]", value)}
        variables |= services.read_variables(folder, ".env")
        variants = [
            replace(guess, services=needed, prepare=prepare, environment=variables | guess.environment)
            for guess in guesses[:2]
        ]
        return [first, *variants, *others]


def _has_tests(folder: Folder, path: str, language: str) -> bool:
    return is_test(path, Recipe([])) and candidates.language_of(path) == language and bool(folder.text(path).strip())
