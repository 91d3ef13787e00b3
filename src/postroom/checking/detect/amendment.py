"""Apply a change of CI to a recipe, like a three-way merge: what CI has not changed stays as it is written."""

import re
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from difflib import get_close_matches

from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.ci_history import CiCheck
from postroom.checking.detect.parts import folder_of, overlap
from postroom.checking.detect.versions import satisfies
from postroom.checking.recipes.recipe import Recipe, reason_to_leave_out
from postroom.checking.testing.commands import without_report
from postroom.core.checks import MAX_CHECKS, REPORT, Check, port_of

_VERSION = re.compile(r"\d{1,3}(\.\d{1,3}){0,2}")


@dataclass(kw_only=True)
class Amendment:
    """Amends checks, and collects what they have lacked in `gaps`."""

    recipe: Recipe
    old: Sequence[CiCheck]
    new: Sequence[CiCheck]
    root: Folder
    provided: Collection[str]
    """The variables that all checks get from the runner."""
    is_default: Callable[[str, str, str], bool]
    """Whether a tool has a version in a directory, if no check names one."""
    gaps: list[str] = field(default_factory=list)

    def amend(self, check: Check) -> Check:
        """Return one of the recipe's checks with what CI has gained."""
        check = self._follow_commands(check)
        old = self._tests_for(check, self.old)
        new = self._tests_for(check, self.new)
        known = {name for test in old for name in test.unavailable} | {*self.provided, *check.environment}
        known |= {name for test in old for name in test.check.environment}
        known |= {service.name for service in check.services}
        for name in sorted({name for test in new for name in test.unavailable} - known):
            self._lacks(name, f"{name} (which cannot be copied)")
        for follow in (self._follow_variables, self._follow_services, self._follow_tools):
            check = follow(check, [test.check for test in old], [test.check for test in new])
        return check

    def additions(self, amended: Sequence[Check]) -> list[Check]:
        """Return a check for each new command of CI. It shares the setup of an `amended` check in its folder."""
        added: list[Check] = []
        for step in _only_in(self.new, self.old):
            command = step.check.command
            neighbours = [check for check in (*amended, *added) if check.directory == step.check.directory]
            if reason_to_leave_out(self.recipe, command) or any(_runs(check, command) for check in neighbours):
                continue
            testers = [check for check in neighbours if self._is_test_like(check, step)]
            model = testers[0] if testers else replace(step.check, tools={})
            added.append(replace(model, name="", command=command, only="", coverage=""))
        return added[: max(MAX_CHECKS - len(amended), 0)]  # the proof names the others

    def _follow_commands(self, check: Check) -> Check:
        """Replace those of a check's commands that are CI's former ones."""
        present = {step.check.command: step.check for step in self.new if step.check.directory == check.directory}
        added = [step for step in _only_in(self.new, self.old) if step.check.directory == check.directory]
        for former, purpose, _ in self.old:
            if former.directory != check.directory or not _runs(check, former.command):
                continue
            candidates = [step.check.command for step in added if step.purpose.role == purpose.role]
            if former.command in present:
                candidates = [former.command]
            for command in get_close_matches(former.command, candidates, n=1, cutoff=0):
                is_followed = command == former.command or (command not in former.command and _runs(check, command))
                if not (is_followed or reason_to_leave_out(self.recipe, command)):
                    self.gaps.append(f"CI now runs `{command}` instead of `{former.command}`.")
                    check = self._replace_command(check, former.command, command)
                if check.setup == former.setup and all(step.check.setup != check.setup for step in self.new):
                    check = replace(check, setup=present[command].setup)
                if check.prepare == former.prepare:
                    check = replace(check, prepare=present[command].prepare)
                return check
        return check

    def _replace_command(self, check: Check, old: str, new: str) -> Check:
        """Replace a part of a check's command. Its `{report}` stays only where the new command can take it."""
        pattern = _pattern(old)
        if pattern.search(check.command) and old.split()[0] == new.split()[0]:
            return replace(check, command=pattern.sub(lambda _: new, check.command, count=1))
        command = pattern.sub(lambda _: new, without_report(check.command), count=1)
        if REPORT.search(check.command):
            return replace(check, command=command, only="", coverage="")
        return replace(check, command=command)

    def _follow_variables(self, check: Check, old: Sequence[Check], new: Sequence[Check]) -> Check:
        environment = dict(check.environment)
        for name in dict.fromkeys(name for test in new for name in test.environment):
            before = {test.environment[name] for test in old if name in test.environment}
            now = [test.environment[name] for test in new if name in test.environment]
            if name in environment:  # a value that CI never had is somebody's choice
                is_outdated = environment[name] in before.difference(now)
            else:
                is_set = name in self.provided or re.search(rf"\b{name}=", check.command)
                is_outdated = not is_set and before.isdisjoint(now)
            what = f"another value of {name}" if name in environment else f"the variable {name}"
            if is_outdated and self._lacks(name, what):
                environment[name] = now[0]
        return replace(check, environment=environment)

    def _follow_services(self, check: Check, old: Sequence[Check], new: Sequence[Check]) -> Check:
        before = [service for test in old for service in test.services]
        now = [service for test in new for service in test.services]
        by_port = {port_of(service): service for service in check.services}
        for service in now:
            own = by_port.get(port_of(service))
            if own:
                is_outdated = own in before and own not in now
                what = f"other settings for {service.name}"
            else:
                is_outdated = port_of(service) not in map(port_of, before)
                what = f"the service {service.name}"
            if is_outdated and self._lacks(service.name, what):
                by_port[port_of(service)] = service
        return replace(check, services=list(by_port.values()))

    def _follow_tools(self, check: Check, old: Sequence[Check], new: Sequence[Check]) -> Check:
        """Any one version of a matrix will do."""
        tools = dict(check.tools)
        for tool in dict.fromkeys(tool for test in new for tool in test.tools):
            before = {test.tools[tool] for test in old if tool in test.tools}
            now = [test.tools[tool] for test in new if tool in test.tools]
            version = _VERSION.search(now[0])
            if not version or (before and before.issubset(now)):
                continue
            if own := _VERSION.match(tools.get(tool, "")):
                fits = any(satisfies(tuple(map(int, own[0].split("."))), wanted, tool) for wanted in now)
            else:
                fits = any(self.is_default(tool, wanted, check.directory) for wanted in now)
            if not fits and self._lacks(tool, f"{tool} {now[0]}"):
                tools[tool] = version[0]
        return replace(check, tools=tools)

    def _lacks(self, name: str, what: str) -> bool:
        """Note a gap, unless the recipe leaves that name out on purpose."""
        if reason_to_leave_out(self.recipe, name):
            return False
        self.gaps.append(f"CI's tests now have {what}, which the recipe lacks.")
        return True

    def _tests_for(self, check: Check, steps: Sequence[CiCheck]) -> list[CiCheck]:
        """Return the tests of CI that a check stands for. One that resembles no check concerns them all."""
        tests = []
        for step in steps:
            if step.purpose.role != "test" or reason_to_leave_out(self.recipe, step.check.command):
                continue
            if self._is_test_like(check, step) or not any(self._is_test_like(own, step) for own in self.recipe.checks):
                tests.append(step)
        return tests

    def _is_test_like(self, check: Check, step: CiCheck) -> bool:
        """Return whether a check runs tests in the folder and the language of a step."""
        if not overlap(check.directory, step.check.directory):
            return False
        purpose = examine(without_report(check.command), folder_of(self.root, check.directory))
        if purpose.languages and step.purpose.languages and purpose.languages.isdisjoint(step.purpose.languages):
            return False
        return purpose.role == "test" or bool(REPORT.search(check.command))


def _only_in(steps: Sequence[CiCheck], others: Sequence[CiCheck]) -> list[CiCheck]:
    known = {(step.check.directory, step.check.command) for step in others}
    return [step for step in steps if step.check.command and (step.check.directory, step.check.command) not in known]


def _runs(check: Check, command: str) -> bool:
    return bool(command) and any(map(_pattern(command).search, (check.command, without_report(check.command))))


def _pattern(command: str) -> re.Pattern[str]:
    """Match a command, also after a launcher or before further options."""
    return re.compile(rf"(?<![\w-]){re.escape(command)}(?=$| -| &&)")
