"""Describe what a trial has found and what `init` has set up."""

from collections.abc import Sequence
from pathlib import Path

from postroom.checking.detect.api import list_names
from postroom.checking.detect.model import PartResult, TrialOutcome, TrialVerdict
from postroom.checking.recipes.api import Recipe, one_line
from postroom.core.dialog import Rows
from postroom.core.preview.settings import Preview
from postroom.core.settings import Runner
from postroom.core.text import some_of, truncate
from postroom.programs import accounts
from postroom.unattended.runners.configuration.permissions import describe_permissions

MAX_COMMAND = 120
VERDICTS: dict[TrialVerdict, str] = {
    "proved": "✓ passes, and fails on broken code",
    "unproved": "! passes, but is not proved",
    "red": "✗ fails on the base",
    "blind": "✗ passes even on broken code",
    "unsound": "✗ its result cannot be trusted",
    "no_setup": "✗ setup fails",
    "no_check": "✗ no check",
}


def describe_checks(outcome: TrialOutcome | None, recipe: Recipe) -> Rows:
    """Return the rows about the trial's results or, without any, about the recipe's checks."""
    rows: list[tuple[str, str]] = []
    if outcome and outcome.results:
        for result in outcome.results:
            rows += _describe_result(result)
    elif recipe.checks:
        rows += [("check", _shorten(check.command)) for check in recipe.checks]
    else:
        rows.append(("check", "✗ not known" if outcome else "✗ none"))
    if outcome and outcome.is_complete and outcome.replaced_steps:
        steps = list_names(outcome.replaced_steps)
        rows.append(("trial", f"! partly proved: no check runs these test steps of CI: {steps}"))
    elif outcome and outcome.is_complete:
        rows.append(("trial", "✓ proved: all test files and CI's other checks run, unless a note below names them"))
    elif outcome and outcome.gaps:
        rows.append(("trial", "! partly proved: the checks leave out what is listed below"))
    if recipe.unchecked:
        rows.append(("unchecked", f"{', '.join(recipe.unchecked)} (a pull request will say if it changes these files)"))
    if recipe.preview:
        rows += _describe_preview(recipe.preview)
    if outcome and outcome.preview_gap:
        rows.append(("" if recipe.preview else "preview", f"! {outcome.preview_gap.splitlines()[0]}"))
    return rows


def describe_runner(runner: Runner, data: Path) -> Rows:
    """Return the rows about a runner's isolation, permissions and accounts."""
    if runner.sandbox:
        hosts = ", ".join(["the agent's model", *runner.allow_hosts])
        isolation = f"on; it reaches only {hosts}"
    elif runner.wrapper:
        isolation = f"{runner.wrapper[0]}, your wrapper"
    else:
        isolation = "off: the agent's code has all your rights"
    rows = [("sandbox", isolation)]
    if not runner.sandbox:
        rows.append(("allowed", describe_permissions(runner)))
    rows.append(("who pays", " ".join(accounts.describe(runner, data))))
    return rows


def describe_notes(notes: Sequence[str]) -> Rows:
    """Return a row for each note, without repeats and empty ones."""
    return [("note", note) for note in dict.fromkeys(notes) if note]


def advise(outcome: TrialOutcome) -> str:
    """Return the command that follows the remedy."""
    may_ask_agent = not (outcome.is_from_agent or outcome.caveats or outcome.is_check_fixed)
    if may_ask_agent and outcome.verdict != "impossible":
        return "postroom init --update --ask-agent  # asks your agent, which uses its model; or use --setup and --check"
    if outcome.verdict == "no_check":
        return "postroom init --update --check COMMAND"
    if outcome.has_passed:
        return "postroom init --update  # once that is fixed"
    return "postroom init --update  # once that is fixed, or with --setup and --check"


def is_proved(outcome: TrialOutcome) -> bool:
    """Return whether the project and each of its parts are proved."""
    return outcome.verdict == "proved" and all(result.verdict == "proved" for result in outcome.results)


def _describe_preview(preview: Preview) -> Rows:
    command = _shorten(preview.command)
    if preview.directory:
        command += f" in {preview.directory}"
    rows = [("preview", f"{command}, on port {preview.port}, for screenshots")]
    if preview.prepare:
        rows.append(("", f"after {_shorten(preview.prepare)}"))
    if preview.login:
        rows.append(("", f"with a login at {preview.login[0]}"))
    return rows


def _describe_result(result: PartResult) -> Rows:
    headline = VERDICTS.get(result.verdict, f"✗ {result.verdict}")
    if result.old_failures:
        headline = headline.replace("passes", "passes apart from old failures")
    command = _shorten(result.command)
    if command:
        headline += f": {command}"
    rows = [(result.name or "check", headline)]
    facts = _list_facts(result)
    if facts:
        rows.append(("", "; ".join(facts)))
    if result.broken:
        rows.append(("", f"it failed when Postroom broke {', '.join(result.broken)}"))
    if result.linters:
        linters = "; ".join(_shorten(linter) for linter in result.linters)
        rows.append(("", f"also passing: {linters}"))
    if result.old_failures:
        rows.append(("", f"already failing on the base, as pull requests will say: {some_of(result.old_failures)}"))
    return rows


def _list_facts(result: PartResult) -> list[str]:
    facts = []
    if result.tests:
        noun = "test" if result.tests == 1 else "tests"
        facts.append(f"{result.tests:,} {noun}")
    if result.skipped:
        facts.append(f"{result.skipped:,} skipped")
    if result.uses:
        facts.append(f"with {', '.join(result.uses)}")
    if result.origin:
        facts.append(f"from {result.origin}")
    return facts


def _shorten(command: str) -> str:
    """Return a command in one line of limited length. The settings have all of it."""
    return truncate(one_line(command), MAX_COMMAND)
