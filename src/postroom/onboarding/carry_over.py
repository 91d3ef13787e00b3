"""Keep what a person or the agent has put into a recipe, when a search has found a better one."""

from dataclasses import replace

from postroom.core.checks import MAX_CHECKS, REPORT, Check, port_of
from postroom.verify.project import Project
from postroom.verify.testing.commands import without_report


def carry_over(old: Project, new: Project) -> Project:
    """Return the `new` recipe with the checks, variables, services, tools and reasons that only the `old` one has."""
    checks = new.all_checks
    unmatched = old.all_checks
    open_positions = list(range(len(checks)))
    for is_match in (_is_same, _tests_same_folder):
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


def _tests_same_folder(old: Check, new: Check) -> bool:
    return old.directory == new.directory and all(REPORT.search(check.command) for check in (old, new))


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
