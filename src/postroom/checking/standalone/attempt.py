"""Check a change with one recipe, and tell a fault of the change from a fault of that recipe."""

from dataclasses import dataclass, field, replace

from postroom.checking.change.check import CheckedChange
from postroom.checking.change.report import ChangeReport
from postroom.checking.detect.model import PartResult, TrialOutcome
from postroom.checking.detect.remedies import as_sentence, describe_missing, find_error
from postroom.checking.evidence.comparison import TreeResult
from postroom.checking.evidence.declarations import is_source
from postroom.checking.evidence.tally import Tally
from postroom.checking.execution.hidden_failures import reveal
from postroom.checking.findings import Finding
from postroom.checking.model import CheckResult
from postroom.checking.recipes.recipe import is_test
from postroom.checking.testing.commands import without_report
from postroom.checking.workspaces.check_workspace import CheckWorkspace
from postroom.core.dialog import Dialog


@dataclass(frozen=True)
class Attempt:
    """The report that a recipe gives."""

    checked: CheckedChange
    report: ChangeReport
    problems: list[PartResult] = field(default_factory=list)
    """Why the recipe's tests do not work on the base."""
    why_insensitive: str = ""
    """Why the report's pass means nothing, as a clause."""
    is_in_doubt: bool = False
    """Whether a guessed recipe exits with 0 and gives no verdict, so that another guess may do better."""


def show_results(checked: CheckedChange, dialog: Dialog) -> None:
    """Say what the checks have found, before anything is compared with the base."""
    rows = []
    for name, result in reveal(checked.verification.results).items():
        rows.append(("", _describe(name, result)))
        if not result.has_passed:
            causes = [diagnostic.describe() for diagnostic in result.diagnostics or () if diagnostic.file]
            if result.report:
                causes += [case.message for case in (*result.report.unloaded, *result.report.cases) if case.message]
            cause = causes[0].partition("\n")[0] if causes else find_error(result.command.tail)
            rows.append(("", f"  {checked.verifier.sanitize(cause)}"))
    dialog.show(f"The checks on the change, not yet compared with {checked.change.base.name}:", rows)


def has_edited_tests(checked: CheckedChange) -> bool:
    """Return whether a setup or a check was seen to write a tracked file with the tests' code."""
    workspace = checked.verifier.workspace
    assert isinstance(workspace, CheckWorkspace)
    paths = list(checked.verification.edits)
    try:
        paths += workspace.list_modified()
    except OSError:  # a stored result needs no checkout; in any other doubt, the base has to show it
        if workspace.area.root.exists():
            return True
    return any(is_source(path) and is_test(path, checked.verifier.recipe) for path in paths)


def assess(checked: CheckedChange, outcome: TrialOutcome, *, is_guessed: bool, dialog: Dialog) -> Attempt:
    """Write the report. A recipe that `is_guessed`, as a whole or in its setup, has to show that it works."""
    problems: list[PartResult] = []
    if is_guessed and checked.verification.failures:
        checked, problems = _sort_out_failures(checked, outcome, dialog)
    assessment = replace(checked, doubt="guessed" if is_guessed else "written").examine()
    report = assessment.report()
    if not is_guessed or problems:
        return Attempt(checked, report, problems)
    return Attempt(checked, report, why_insensitive=assessment.why_insensitive, is_in_doubt=assessment.shows_nothing)


def _sort_out_failures(
    checked: CheckedChange, outcome: TrialOutcome, dialog: Dialog
) -> tuple[CheckedChange, list[PartResult]]:
    """Leave out the linters that do not work on the base. Also return why the tests do not work there."""
    from postroom.checking.standalone import failures  # slow to load

    tests = {without_report(result.command) for result in outcome.results}
    commands = {check.name: without_report(check.command) for check in checked.verifier.recipe.checks}
    problems: list[PartResult] = []
    for name, problem in failures.find_unusable(checked, tests).items():
        result = checked.verification.results[name]
        cause = as_sentence(f"{problem.reason}: {find_error(problem.messages or problem.output)}")
        is_extra = bool(tests) and commands[name] not in tests and not result.report
        if is_extra and result.step in ("prepare", "check") and len(checked.verification.results) > 1:
            dialog.say(f"{cause} That check is left out.")
            checked = failures.without_check(checked, name)
        else:
            dialog.say(" ".join(filter(None, [cause, problem.remedy, describe_missing(problem, packages=[])])))
            is_further_suite = result.report and commands[name] not in tests
            if not (result.command.was_cut_off or is_further_suite):  # another guess would change neither
                part = name.removesuffix(" tests") if len(outcome.results) > 1 else ""
                problems.append(replace(problem, name=part, command=commands[name]))
    return checked, problems


def _describe(name: str, result: CheckResult) -> str:
    tally = Tally(result.report, {}) if result.report else None
    if TreeResult(result, tally).gap:
        return f"? {name}: its tests were not seen to pass"
    if result.has_passed:
        return f"✓ {name}: {tally.passed:,} passed" if tally else f"✓ {name}"
    if tally and tally.failing:
        return f"✗ {Finding.about('check_fails', tests=tally.names(tally.failing), check=name).describe()}"
    return f"✗ {name}: {result.command.failure if result.step == 'check' else result.reason}"
