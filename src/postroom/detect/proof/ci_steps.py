"""Account for each step of CI's checking jobs: it is used, or left out with a reason. Nothing is executed."""

import re
import textwrap
from collections.abc import Iterator, Sequence

from postroom.detect.candidates.folder import Folder
from postroom.detect.ci.commands import Command, ResolvedJob
from postroom.detect.ci.roles import examine, has_browser_tests
from postroom.detect.parts import folder_of, is_within
from postroom.detect.proof import arguments
from postroom.detect.proof.account import Account
from postroom.verify.recipe import Recipe, reason_to_leave_out
from postroom.verify.testing import scripts

MAX_NAME = 80
UNEXPLAINED = "Steps of CI that no check runs, and that have no reason in `left_out`"
_IN_CONTAINER = re.compile(r"\bdocker\b.* (run(?! -d| --detach)|exec|--exit-code-from|--abort-on-container-exit)\b")
_INSTALLS_IN_CONTAINER = re.compile(r"docker\b[^;&|\n]* (pip3?|npm|apt-get) install\b[^;&|\n]*")
_MAY_TEST = re.compile(r"(?i)(?<!la)tests?\b(?! +[-!\"$])")
_MAY_CHECK = re.compile(r"(?i)(?<!health)(?<!health[_-])check(?!out)|lint|verif|validat|--exit-code")
_THRESHOLD = re.compile(r"fail.under|check-coverage")
_SIDE_CHECK = re.compile(r"--exit-zero|\btwine check|(?<!no-)\baudit\b|\b(tox|nox)\b.*docs")


def account_for_steps(jobs: Sequence[ResolvedJob], recipe: Recipe, root: Folder, *, directory: str) -> Account:
    """A step that starts a known test runner is judged by the test files, and one that installs by the tests' pass."""
    account = Account()
    for job in filter(_checks_changes, jobs):
        for command in job.commands:
            is_elsewhere = not (is_within(command.directory, directory) or is_within(directory, command.directory))
            if is_elsewhere or _provisions(command) or _is_used(command, recipe, root):
                continue
            if unit_test_calls(command) and not _is_side_check(command):
                for linter in _find_unused_linters(command, recipe, root):
                    reason = reason_to_leave_out(recipe, linter) or "the script that runs the tests also names it"
                    account.excused[reason].append(f"`{linter}`")
                continue
            name = name_of(command.text)
            reason = reason_to_leave_out(recipe, name) or _find_reason(command, job)
            if reason:
                account.excused[reason].append(f"`{name}`")
            else:
                account.gaps[UNEXPLAINED].append(f"`{name}`")
        for name in job.definition.omitted:
            account.excused[reason_to_leave_out(recipe, name) or "it has no counterpart here"].append(name)
    return account


def name_of(command: str) -> str:
    """Return what `left_out` calls a step. A long one ends with the wildcard."""
    return textwrap.shorten(command, MAX_NAME, placeholder=" *", break_on_hyphens=False)


def find_test_steps(jobs: Sequence[ResolvedJob]) -> Iterator[Command]:
    """Yield the commands that may run unit tests, and whose failure counts."""
    for job in jobs:
        for command in job.commands:
            if command.may_fail or _provisions(command):
                continue
            is_unknown = command.purpose.role in ("other", "skip") and not scripts.only_lints(command.text)
            if (
                command.purpose.role == "test"
                or unit_test_calls(command)
                or (is_unknown and _MAY_TEST.search(command.text))
            ):
                yield command


def unit_test_calls(command: Command) -> list[str]:
    if command.purpose.role in ("lint", "install", "file"):
        return []
    return [call for call in arguments.runner_calls(command.purpose.text) if not has_browser_tests(call)]


def _checks_changes(job: ResolvedJob) -> bool:
    if _MAY_TEST.search(job.definition.name) or "lint" in job.definition.name:
        return True
    commands = [command for command in job.commands if not _provisions(command)]
    return any(_may_check(command) or command.purpose.role == "browser" for command in commands)


def _provisions(command: Command) -> bool:
    """Return whether a command only prepares CI's machine, or sends a report."""
    if _INSTALLS_IN_CONTAINER.fullmatch(command.text):
        return True
    if command.purpose.role == "skip":
        return not any(pattern.search(command.text) for pattern in (_IN_CONTAINER, _THRESHOLD, _SIDE_CHECK))
    return command.purpose.role in ("install", "file", "database")


def _is_side_check(command: Command) -> bool:
    return command.purpose.role == "skip" and bool(_SIDE_CHECK.search(command.text))


def _may_check(command: Command) -> bool:
    text = command.text
    if command.purpose.role in ("test", "lint") or scripts.only_lints(text) or unit_test_calls(command):
        return True
    return bool(_MAY_TEST.search(text) or _MAY_CHECK.search(text))


def _is_used(command: Command, recipe: Recipe, root: Folder) -> bool:
    words = arguments.words_of(command.text)
    for entry in recipe.entries:
        expanded = examine(entry.command, folder_of(root, entry.directory)).text
        used = arguments.words_of(f"{entry.setup}\n{entry.prepare}\n{entry.command}\n{expanded}")
        is_same_place = entry.directory == command.directory or command.directory in used or not command.directory
        if words <= used and is_same_place:
            return True
        if entry.command and _IN_CONTAINER.search(command.text) and entry.command in command.text:
            return True
    return False


def _find_unused_linters(command: Command, recipe: Recipe, root: Folder) -> list[str]:
    used = "\n".join(examine(check.command, folder_of(root, check.directory)).text for check in recipe.checks)
    return sorted(linter for linter in scripts.find_linters(command.purpose.text) if linter not in used)


def _find_reason(command: Command, job: ResolvedJob) -> str:
    role = command.purpose.role
    if command.may_fail:
        return "CI lets it fail"
    if role == "browser":
        return "it runs end-to-end tests"
    if role == "deploy" or job.definition.deploys:
        return "its job deploys or publishes"
    if _THRESHOLD.search(command.text):
        return "a coverage threshold"
    if _is_side_check(command):
        return "it only warns, or checks packages or documentation"
    if role == "build" or not _may_check(command):
        return "not a known test or linter"
    return ""
