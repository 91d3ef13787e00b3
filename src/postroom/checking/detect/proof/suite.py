"""Account for each test file: it is in a record, or left out with a reason. Nothing is executed.

No reason excuses a unit test that CI runs. CI cannot be asked, so a reason counts only if the checks select their
tests with the same words as CI's commands.
"""

import re
from collections.abc import Mapping, Sequence
from functools import cache
from posixpath import join, normpath
from typing import NamedTuple

from postroom.checking.detect import candidates
from postroom.checking.detect.candidates import find_candidates
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.commands import Command
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.parts import folder_of, is_within
from postroom.checking.detect.proof import arguments, ci_steps
from postroom.checking.detect.proof.account import Account, list_names
from postroom.checking.detect.survey import Survey
from postroom.checking.evidence.declarations import find_tests
from postroom.checking.evidence.files import is_mixin
from postroom.checking.evidence.tally import Tally
from postroom.checking.recipes.recipe import Recipe, reason_to_leave_out
from postroom.core.checks import Check

UNEXPLAINED = "Test files that no check was seen to run, and that have no reason in `left_out`"
UNRECORDED = "Test files that may not have run, since their check does not report which files it runs"
NARROWER = "CI may run more tests of these files than the checks do"
FEW_SKIPPED_SHARE = 0.1
"""More skipped tests need a reason, since a service or a variable may be missing."""
MAX_SKIPPED_SHARE = 0.5
_END_TO_END_PATH = re.compile(r"(^|[/._-])(e2e|cypress|playwright|selenium)[/._-]")
_DRIVES_BROWSER = re.compile(r"\b(import|from|require)\b[ ('\"@]+(playwright|selenium|puppeteer|splinter|webdriverio)")
_NOT_OWN = re.compile(r"(^|/)(examples?|samples?|_*fixtures_*|testdata|_?vendor\w*|third.party|node_modules)/")


class _Selection(NamedTuple):
    """How a check or a step of CI chooses its tests."""

    name: str
    directory: str
    languages: frozenset[str]
    """Empty if they are not known."""
    words: set[str]
    """Those that choose."""
    all_words: set[str]
    """Also those of the scripts that it calls."""

    def reaches(self, path: str) -> bool:
        language = candidates.language_of(path)
        return is_within(path, self.directory) and (not self.languages or language in self.languages)

    def names(self, word: str, path: str) -> bool:
        """Return whether a word is the path of a file, or of a folder that has it."""
        return is_within(path, normpath(join(self.directory, word)))


class SuiteAccountant:
    """Compares the base's test files with the `tallies` of a recipe's checks, by their names."""

    def __init__(self, survey: Survey, root: Folder, recipe: Recipe, tallies: Mapping[str, Tally]) -> None:
        self._survey = survey
        self._root = root
        self._recipe = recipe
        self._tallies = tallies
        ci_script = "\n".join(command.purpose.text for job in survey.jobs for command in job.commands)
        self._project_words = arguments.words_of(f"{ci_script}\n{survey.task_definitions}") | arguments.RUNNER_NAMES
        self._hooks = arguments.hooks_of(recipe.entries) - arguments.hooks_in(ci_script)
        self._steps = [self._of_step(command) for command in ci_steps.find_test_steps(survey.jobs)]
        self._opaque_steps = [
            self._of_step(command) for command in ci_steps.find_opaque_steps(survey.jobs, recipe, root)
        ]
        self._suggested_words = cache(lambda directory: _find_suggested_words(folder_of(root, directory)))
        self._is_test_path = cache(lambda path: any(is_within(file, path) for file in survey.test_files))

    def account(self, test_checks: Sequence[Check]) -> Account:
        account = Account()
        checks = [self._of_check(check) for check in test_checks]
        has_run = self._tests_that_ran()
        for path, text in self._survey.test_files.items():
            reaching = [check for check in checks if check.reaches(path)]
            is_reported = path in has_run
            if is_reported and not _lacks_tests(text, has_run[path]):
                continue
            if not is_reported and is_mixin(path, text, Recipe([]), self._tallies):
                continue
            if _END_TO_END_PATH.search(path) or _DRIVES_BROWSER.search(text):
                account.excused["end-to-end tests"].append(path)
            elif _NOT_OWN.search(path) and not (is_reported or self._may_run_in_ci(path, reaching)):
                account.excused["examples, fixtures or vendored code"].append(path)
            elif reaching and not any(self._recorded_files(check.name) for check in reaching):
                account.gaps[UNRECORDED].append(path)
            elif difference := self._find_difference(path, reaching):
                account.gaps[f"{NARROWER}, because {difference}"].append(path)
            elif not is_reported:
                self._explain(account, path)
        self._account_for_unparsed(account, checks)
        self._account_for_skipped(account)
        return account

    def _account_for_unparsed(self, account: Account, checks: list[_Selection]) -> None:
        """Such a file may have no tests. It is missed only by a check that selects other tests than CI."""
        for path in self._survey.unparsed_test_files:
            reaching = [check for check in checks if check.reaches(path) and self._recorded_files(check.name)]
            if not reaching or self._recipe_reports(path) or _END_TO_END_PATH.search(path) or _NOT_OWN.search(path):
                continue
            if difference := self._find_difference(path, reaching):
                account.gaps[f"{NARROWER}, because {difference}"].append(path)

    def _explain(self, account: Account, path: str) -> None:
        """Account for a file that is in no record, although the checks do not differ from CI."""
        if reason := reason_to_leave_out(self._recipe, path):
            account.excused[reason].append(path)
        elif steps := [step.name for step in self._opaque_steps if self._may_select(step, path)]:
            account.gaps[f"{UNEXPLAINED}, although {list_names(steps)} may run them"].append(path)
        else:
            account.gaps[UNEXPLAINED].append(path)

    def _may_run_in_ci(self, path: str, checks: list[_Selection]) -> bool:
        """Return whether CI may run a file that the checks do not. The name of its folder then proves nothing."""
        if any(self._may_select(step, path) for step in self._opaque_steps):
            return True
        return bool(self._steps and self._find_difference(path, checks))

    def _tests_that_ran(self) -> dict[str, list[str]]:
        """Return the names of the tests that were not skipped, for each reported file."""
        names: dict[str, list[str]] = {}
        for tally in self._tallies.values():
            for test, counts in tally.tests.items():
                in_file = names.setdefault(test.file, [])
                if counts.passed or counts.bad:
                    in_file.append(test.function)
        return names

    def _account_for_skipped(self, account: Account) -> None:
        excused = {path for paths in account.excused.values() for path in paths}
        for name, tally in self._tallies.items():
            totals = tally.count("total", "file")
            skipped = {
                path: count for path, count in tally.count("skipped", "file").items() if count and path not in excused
            }
            for path, count in skipped.items():
                if count == totals[path]:  # a skipped module is reported as one test
                    skipped[path] = max(count, len(find_tests(self._survey.test_files.get(path, ""))))
            count = sum(skipped.values())
            total = count + tally.passed
            if count <= max(1, FEW_SKIPPED_SHARE * total):
                continue
            reasons = {path: reason_to_leave_out(self._recipe, path) for path in skipped}
            unexplained = sum(skipped[path] for path in skipped if not reasons[path])
            is_gap = count > MAX_SKIPPED_SHARE * total or unexplained > FEW_SKIPPED_SHARE * total
            for path, reason in reasons.items():
                if is_gap:
                    account.gaps[
                        f"`{name}` skips {count} of {total} tests. If that is not intended, a service or variable "
                        "may be missing"
                    ].append(path)
                elif reason:
                    account.excused[f"skipped: {reason}"].append(path)

    def _find_difference(self, path: str, checks: list[_Selection]) -> str:
        """Say why CI may run tests of a file that the checks do not run, or return ""."""
        if not self._steps:
            return self._compare(path, self._of_project(checks), checks) if checks else ""
        for step in self._steps:
            if self._may_select(step, path) and (difference := self._compare(path, step, checks)):
                return difference
        return ""

    def _may_select(self, step: _Selection, path: str) -> bool:
        paths = [word for word in step.words if self._is_test_path(normpath(join(step.directory, word)))]
        names_only_others = bool(paths) and not any(step.names(word, path) for word in paths)
        return step.reaches(path) and not names_only_others

    def _compare(self, path: str, step: _Selection, checks: list[_Selection]) -> str:
        differences = []
        for check in checks:
            added = {word for word in check.words - step.all_words if not check.names(word, path)}
            lacking = step.words - check.all_words
            if self._recipe_reports(path):  # then a word less cannot be what has narrowed it
                lacking = set()
            differences.append((sorted(added), sorted(lacking), check.name))
        if not differences:
            return f"no check corresponds to {step.name}"
        extra, missing, name = min(differences, key=lambda difference: len(difference[0] + difference[1]))
        if extra:
            return f"`{name}` has {_quote(extra)}, unlike {step.name}"
        return f"`{name}` lacks {_quote(missing)} of {step.name}" if missing else ""

    def _recorded_files(self, check: str) -> set[str]:
        return self._tallies[check].files - {""} if check in self._tallies else set()

    def _recipe_reports(self, path: str) -> bool:
        return any(path in tally.files for tally in self._tallies.values())

    def _of_check(self, check: Check) -> _Selection:
        purpose = examine(check.command, folder_of(self._root, check.directory))
        reported = frozenset(map(candidates.language_of, self._recorded_files(check.name)))
        words = arguments.words_of(check.command) | arguments.variables_of(purpose.text, check.environment)
        all_words = words | arguments.words_of(purpose.text)
        return _Selection(
            check.name,
            check.directory,
            reported or purpose.languages,
            (words - arguments.RUNNER_NAMES) | self._hooks,
            all_words,
        )

    def _of_step(self, command: Command) -> _Selection:
        """Where a step hides its runner, as tox and a container do, the project's files may have its words."""
        name = f"CI's `{ci_steps.name_of(command.text)}`"
        calls = "\n".join(call for call in ci_steps.unit_test_calls(command) if not ci_steps.TASK_RUNNER.match(call))
        languages = examine(calls, self._root).languages or command.purpose.languages
        if not calls:
            words = arguments.words_of(command.text) if command.purpose.role == "other" else set()
            return _Selection(name, command.directory, languages, words, self._project_words)
        variables = arguments.variables_of(command.purpose.text, command.environment)
        all_words = arguments.words_of(f"{command.text}\n{command.purpose.text}")
        return _Selection(
            name, command.directory, languages, arguments.words_of(calls) | variables, all_words | variables
        )

    def _of_project(self, checks: list[_Selection]) -> _Selection:
        """Without tests in CI, the commands that the project's files suggest are the measure."""
        words = set(self._project_words)
        for check in checks:
            words |= self._suggested_words(check.directory)
        return _Selection("the project's own test command", "", frozenset(), set(), words)


def _find_suggested_words(folder: Folder) -> set[str]:
    guesses = [guess.check for guess in find_candidates(folder.path, root=folder.root)]
    return arguments.words_of("\n".join(f"{guess}\n{examine(guess, folder).text}" for guess in guesses))


def _lacks_tests(text: str, has_run: list[str]) -> bool:
    """Return whether a file declares a test that did not run. A computed title cannot be compared."""
    names = "\n".join(has_run)
    return any(name.strip() not in names for name in find_tests(text) if not re.search("[$%]", name))


def _quote(words: list[str]) -> str:
    return list_names([f"`{word}`" for word in words])
