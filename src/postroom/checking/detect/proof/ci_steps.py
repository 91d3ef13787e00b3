"""Account for each step of CI's checking jobs: it is used, or left out with a reason. Nothing is executed."""

import re
import textwrap
from collections.abc import Iterator, Sequence
from posixpath import join, normpath

from postroom.checking.detect import ci
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.commands import Command, ResolvedJob
from postroom.checking.detect.ci.model import CiStep, Notes
from postroom.checking.detect.ci.roles import examine, has_browser_tests, without_calls
from postroom.checking.detect.ci.steps import is_side_check, is_threshold, provisions, runs_in_container
from postroom.checking.detect.commit_folder import open_commit
from postroom.checking.detect.parts import folder_of, is_within, overlap
from postroom.checking.detect.proof import arguments
from postroom.checking.detect.proof.account import Account
from postroom.checking.recipes.recipe import Recipe, is_test, reason_to_leave_out
from postroom.checking.testing import scripts
from postroom.core.shell_syntax import find_programs
from postroom.git.listings import Listings
from postroom.git.repository import Git

MAX_NAME = 80
UNEXPLAINED = "Steps of CI that no check runs, and that have no reason in `left_out`"
REPLACED = "the checks start the tests in another way"
TASK_RUNNER = re.compile(r"(tox|nox|hatch)\b")
_SHARD = re.compile(r"--(test-)?shard[= ]\S+")
_MAY_TEST = re.compile(r"(?i)(?<!la)tests?\b(?! +[-!\"$])")
_MAY_CHECK = re.compile(r"(?i)(?<!health)(?<!health[_-])check(?!out)|lint|verif|validat|--exit-code|git (diff|status)")
_UTILITY = re.compile(
    r"rm|cp|mv|ln|mkdir|touch|chmod|chown|sed|awk|cut|tr|tee|head|tail|cat|echo|printf|ls|curl|wget|tar|unzip|git|sleep"
    r"|date|uname|id|whoami|nproc|free|ulimit|unset|export|source|\.|cd|exit|true|test|\[+|if|then|else|fi"
)


def account_for_steps(jobs: Sequence[ResolvedJob], recipe: Recipe, root: Folder, *, directory: str) -> Account:
    """A step that starts a known test runner is judged by the test files, and one that installs by the tests' pass."""
    account = Account()
    for job in filter(checks_changes, jobs):
        for name, excuse in _find_unused_steps(job, recipe, root, directory):
            if reason := reason_to_leave_out(recipe, name) or excuse:
                account.excused[reason].append(f"`{name}`")
            else:
                account.gaps[UNEXPLAINED].append(f"`{name}`")
        for name in job.definition.omitted:
            account.excused[reason_to_leave_out(recipe, name) or "Postroom cannot run it outside CI"].append(name)
    return account


def list_omitted_checks(git: Git, recipe: Recipe) -> list[str]:
    """Return the commands, actions and unread jobs of the base's CI that may check a change, and that do not run."""
    entries = Listings(git).entries(recipe.base)
    root = open_commit(git, entries)
    unread = Notes()
    names: list[str] = []
    jobs = ci.read_all(root, entries, unread)
    checks_before_merge = any(not job.definition.is_after_merge for job in jobs)
    for job in jobs:
        if job.deploys and not checks_changes(job):
            continue
        has_known_check = any(command.purpose.role in ("test", "lint", "browser") for command in job.commands)
        if has_known_check or not (checks_before_merge and job.definition.is_after_merge):
            files = {name_of(command.text): _list_test_files(command, recipe, root) for command in job.commands}
            for name, _ in _find_unused_steps(job, recipe, root, recipe.directory):
                names += files.get(name) or [name]
            names += job.definition.actions
    return list(dict.fromkeys([*names, *unread.names]))


def _list_test_files(command: Command, recipe: Recipe, root: Folder) -> list[str]:
    """Return the files of a command that only runs those, so that a test report can show whether they have run."""
    words = arguments.words_of(without_calls(command.purpose.text)) - arguments.RUNNER_NAMES
    paths = sorted(normpath(join(command.directory, word)) for word in words)
    return paths if all(is_test(path, recipe) and root.text(path) for path in paths) else []


def _find_unused_steps(job: ResolvedJob, recipe: Recipe, root: Folder, directory: str) -> Iterator[tuple[str, str]]:
    """Yield the name of each step that may check something and that the recipe lacks, with an excuse or ""."""
    for command in job.commands:
        is_check = command.purpose.role != "deploy" and not (provisions(command) or is_housekeeping(command))
        if not (is_check and overlap(command.directory, directory)):
            continue
        has_tests = bool(unit_test_calls(command))
        if is_used(command, recipe, root) and not (has_tests and runs_in_container(command)):
            continue
        if _has_its_tests(recipe, command, root):
            for linter in find_unused_linters(command, recipe, root):
                yield linter, "it is part of CI's test script, of which the checks run only the tests"
        else:
            yield name_of(command.text), _find_reason(command, job)
    for step in job.definition.foreign_steps:
        if overlap(step.directory, directory):
            yield name_of(step.script), _excuse_foreign_step(step, job)


def _has_its_tests(recipe: Recipe, command: Command, root: Folder) -> bool:
    """Return whether a check calls a step's test runners in other words, or for all of its shards or paths at once."""
    calls = "\n".join(unit_test_calls(command))
    if not calls or runs_in_container(command):
        return False
    wanted = arguments.words_of(calls)
    unsharded = arguments.words_of(_SHARD.sub("", calls))
    whole = {word for word in unsharded if not root.exists(join(command.directory, word))}
    for check in recipe.checks:
        script = examine(check.command, folder_of(root, check.directory)).text
        words = arguments.words_of("\n".join(arguments.runner_calls(script)))
        if is_within(command.directory, check.directory) and words in (wanted, unsharded, whole):
            return True
    return False


def name_of(command: str) -> str:
    """Return what `left_out` calls a step. A long one ends with the wildcard."""
    return textwrap.shorten(command, MAX_NAME, placeholder=" *", break_on_hyphens=False)


def find_test_steps(jobs: Sequence[ResolvedJob]) -> Iterator[Command]:
    """Yield the commands that may run unit tests, and whose failure counts."""
    for job in jobs:
        for command in job.commands:
            if command.may_fail or provisions(command):
                continue
            has_no_role = command.purpose.role in ("other", "skip") and not scripts.only_lints(command.text)
            if (
                command.purpose.role == "test"
                or unit_test_calls(command)
                or (has_no_role and _MAY_TEST.search(command.text))
            ):
                yield command


def find_opaque_steps(jobs: Sequence[ResolvedJob], recipe: Recipe, root: Folder) -> Iterator[Command]:
    """Yield the commands that may run any tests, since only running them would show which, and the recipe does not."""
    for job in filter(checks_changes, jobs):
        for command in job.commands:
            if command.may_fail or provisions(command) or is_side_check(command):
                continue
            hides_tests = is_unknown(command) or any(map(TASK_RUNNER.match, unit_test_calls(command)))
            if runs_in_container(command) or (hides_tests and not is_used(command, recipe, root)):
                yield command


def unit_test_calls(command: Command) -> list[str]:
    if command.purpose.role in ("lint", "install", "file"):
        return []
    return [call for call in arguments.runner_calls(command.purpose.text) if not has_browser_tests(call)]


def checks_changes(job: ResolvedJob) -> bool:
    """Return whether a job may check a change. One with a command that nobody knows may, unless it deploys."""
    if _MAY_TEST.search(job.definition.name) or "lint" in job.definition.name:
        return True
    commands = [command for command in job.commands if not provisions(command)]
    if any(_may_check(command) or command.purpose.role == "browser" for command in commands):
        return True
    return not job.deploys and (bool(job.definition.foreign_steps) or any(map(is_unknown, commands)))


def is_unknown(command: Command) -> bool:
    """Return whether a command's text does not tell what it runs."""
    if command.purpose.role == "skip":
        return runs_in_container(command)
    return command.purpose.role == "other" and not is_housekeeping(command)


def is_housekeeping(command: Command) -> bool:
    """Return whether a command starts only the shell's usual utilities, and checks nothing with them."""
    programs = find_programs(without_calls(command.purpose.text))
    return bool(programs) and all(map(_UTILITY.fullmatch, programs)) and not _may_check(command)


def _may_check(command: Command) -> bool:
    text = command.text
    if command.purpose.role in ("test", "lint") or scripts.only_lints(text) or unit_test_calls(command):
        return True
    return bool(_MAY_TEST.search(text) or _MAY_CHECK.search(text))


def is_used(command: Command, recipe: Recipe, root: Folder) -> bool:
    words = arguments.words_of(command.text)
    for entry in recipe.entries:
        expanded = examine(entry.command, folder_of(root, entry.directory)).text
        used = arguments.words_of(f"{entry.setup}\n{entry.prepare}\n{entry.command}\n{expanded}")
        is_same_place = entry.directory == command.directory or command.directory in used or not command.directory
        if words <= used and is_same_place:
            return True
        if entry.command and runs_in_container(command) and entry.command in command.text:
            return True
    return False


def find_unused_linters(command: Command, recipe: Recipe, root: Folder) -> list[str]:
    used = "\n".join(examine(check.command, folder_of(root, check.directory)).text for check in recipe.checks)
    return sorted(linter for linter in scripts.find_linters(command.purpose.text) if linter not in used)


def _excuse_foreign_step(step: CiStep, job: ResolvedJob) -> str:
    if step.may_fail:
        return "CI lets it fail"
    return "its job deploys or publishes" if job.definition.deploys else ""


def _find_reason(command: Command, job: ResolvedJob) -> str:
    role = command.purpose.role
    if command.may_fail:
        return "CI lets it fail"
    if role == "browser":
        return "it runs end-to-end tests"
    if job.definition.deploys or (job.deploys and not _may_check(command)):
        return "its job deploys or publishes"
    if is_threshold(command):
        return "a coverage threshold"
    if is_side_check(command):
        return "it only warns, or checks packages or documentation"
    if role == "build":
        return "it only builds"
    if unit_test_calls(command):
        return REPLACED
    return ""
