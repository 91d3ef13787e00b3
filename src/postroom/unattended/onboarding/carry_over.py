"""Keep what a person or the agent has put into a recipe, when a search has found a better one."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from shutil import which

from postroom.checking.detect.api import Folder, examine
from postroom.checking.detect.model import PartResult
from postroom.checking.recipes.api import Project, without_report
from postroom.core.checks import MAX_CHECKS, REPORT, Check, port_of


def carry_over(old: Project, new: Project, *, results: Sequence[PartResult], clone: Path) -> Project:
    """Return the `new` recipe with the checks, variables, services, tools and reasons that only the `old` one has.

    A new check of a folder's tests replaces the old one. `results` are those of the trials of both recipes.
    """

    def tests_same_folder(first: Check, second: Check) -> bool:
        if first.directory != second.directory:
            return False
        return _runs_tests(first, results, clone) and _runs_tests(second, results, clone)

    checks = new.all_checks
    unmatched = old.all_checks
    open_positions = list(range(len(checks)))
    for is_match in (_is_same, tests_same_folder):
        for position in list(open_positions):
            former = next((check for check in unmatched if is_match(check, checks[position])), None)
            if former:
                checks[position] = _merge(former, checks[position])
                unmatched.remove(former)
                open_positions.remove(position)
    checks += unmatched
    if len(checks) > MAX_CHECKS:
        return new
    left_out = (old.left_out or {}) | (new.left_out or {})
    return replace(new.with_checks(checks), left_out=left_out or None)


def _is_same(old: Check, new: Check) -> bool:
    if old.name and old.name == new.name:
        return True
    return old.directory == new.directory and without_report(old.command) == without_report(new.command)


def _runs_tests(check: Check, results: Sequence[PartResult], clone: Path) -> bool:
    command = without_report(check.command)
    if REPORT.search(check.command) or any(result.tests and result.command == command for result in results):
        return True
    return examine(command, Folder(clone / check.directory, clone, which)).role == "test"  # a failed one shows no tests


def _merge(old: Check, new: Check) -> Check:
    """Return the new check with what only the old one has."""
    services = {port_of(service): service for service in (*old.services, *new.services)}
    return replace(
        new,
        name=new.name or old.name,
        setup=old.setup if new.setup in old.setup else new.setup,
        prepare=old.prepare if new.prepare in old.prepare else new.prepare,
        tests=new.tests or old.tests,
        environment=new.environment | old.environment,
        tools=new.tools | old.tools,
        services=list(services.values()),
    )
