"""Word what a trial has found and what `init` has set up."""

import shlex
from collections.abc import Sequence
from pathlib import Path

from postroom.core.settings import Runner
from postroom.detect.model import PartResult, TrialOutcome, TrialVerdict
from postroom.onboarding import accounts
from postroom.onboarding.dialog import Rows, one_line
from postroom.runners.permissions import describe_permissions
from postroom.verify.recipe import Recipe

SHOWN_TESTS = 5
MAX_COMMAND = 120
VERDICTS: dict[TrialVerdict, str] = {
    "proved": "✓ passes, and fails on broken code",
    "unproved": "! passes, but is not proved",
    "red": "✗ fails on the base",
    "blind": "✗ passes even on broken code",
    "unsound": "✗ its pass cannot be trusted",
    "no_setup": "✗ setup fails",
    "no_check": "✗ no check",
}


def describe_checks(outcome: TrialOutcome | None, recipe: Recipe) -> Rows:
    """Without results, the recipe's checks are listed."""
    rows = [row for each in outcome.results for row in _describe_result(each)] if outcome else []
    if not rows:
        rows = [("check", _shorten(each.command)) for each in recipe.checks]
    rows = rows or [("check", "✗ not known" if outcome else "✗ none")]
    if outcome and outcome.is_complete:
        rows.append(("trial", "✓ proved: the checks run every test file and CI step, except any listed in the notes"))
    elif outcome and outcome.gaps:
        rows.append(("trial", "! partly proved: the checks leave out what is listed below"))
    if recipe.unchecked:
        rows.append(("unchecked", f"{', '.join(recipe.unchecked)} (a pull request will say if it changes these files)"))
    if preview := recipe.preview:
        place = f" in {preview.directory}" * bool(preview.directory)
        rows.append(("preview", f"{_shorten(preview.command)}{place}, on port {preview.port}, for screenshots"))
        if preview.prepare:
            rows.append(("", f"after {_shorten(preview.prepare)}"))
        if preview.login:
            rows.append(("", f"with a login at {preview.login[0]}"))
    if outcome and outcome.preview_gap:
        rows.append(("" if recipe.preview else "preview", f"! {outcome.preview_gap.splitlines()[0]}"))
    return rows


def describe_runner(runner: Runner, data: Path) -> Rows:
    hosts = ", ".join(["the agent's model", *runner.allow_hosts])
    other = f"{runner.wrapper[0]}, your wrapper" if runner.wrapper else "off: the agent's code has all your rights"
    return [
        ("sandbox", f"on; it reaches only {hosts}" if runner.sandbox else other),
        *[("allowed", describe_permissions(runner))] * (not runner.sandbox),
        ("who pays", " ".join(accounts.describe(runner, data))),
    ]


def describe_notes(notes: Sequence[str]) -> Rows:
    return [("note", each) for each in dict.fromkeys(notes) if each]


def describe_problems(outcome: TrialOutcome, runner: Runner, *, with_remedies: bool = True) -> Rows:
    """Say what is wrong with each part that is not proved, and how to fix it."""
    rows = [("missing", _sentence(problem)) for problem in outcome.missing]
    for result in outcome.results:
        if result.verdict != "proved" and outcome.verdict != "proved":
            rows.append((result.name or "problem", _sentence(result.reason)))
            if result.remedy and with_remedies:
                rows.append(("" if result.name else "remedy", result.remedy))
    rows += [("gap", gap) for gap in outcome.gaps]
    if not rows and outcome.verdict != "proved":
        rows.append(("problem", _sentence(outcome.reason)))
    if outcome.refused:
        command = shlex.join(["postroom", "runner", "allow", runner.name, *outcome.refused])
        rows.append(("sandbox", f"It refused {', '.join(outcome.refused)}. To allow that: {command}"))
    return rows


def name_problems(outcome: TrialOutcome) -> str:
    titles = {
        "proved": "The checks work, but note this",
        "unproved": "Not everything is proved",
        "partial": "The checks leave something out",
        "no_check": "There is no check",
        "impossible": "The trial could not be run",
    }
    return titles.get(outcome.verdict, "The trial failed")


def advise(outcome: TrialOutcome) -> str:
    """Return the command that follows the remedy."""
    may_ask_agent = not (outcome.is_from_agent or outcome.caveats or outcome.is_check_fixed)
    if may_ask_agent and outcome.verdict != "impossible":
        return "postroom init --update --ask-agent  # asks your agent, which uses its model; or use --setup and --check"
    if outcome.verdict == "no_check":
        return "postroom init --update --check COMMAND"
    return "postroom init --update  # once that is fixed" + ", or with --setup and --check" * (not outcome.has_passed)


def is_proved(outcome: TrialOutcome) -> bool:
    return {outcome.verdict, *(each.verdict for each in outcome.results)} == {"proved"}


def _describe_result(result: PartResult) -> Rows:
    verdict, command = VERDICTS.get(result.verdict, f"✗ {result.verdict}"), _shorten(result.command)
    facts = [
        result.tests and f"{result.tests:,} {'test' if result.tests == 1 else 'tests'}",
        result.skipped and f"{result.skipped:,} skipped",
        result.uses and f"with {', '.join(result.uses)}",
        result.origin and f"from {result.origin}",
    ]
    shown, rest = result.old_failures[:SHOWN_TESTS], len(result.old_failures[SHOWN_TESTS:])
    more = f" and {rest} more" if rest else ""
    details = [
        "; ".join(str(each) for each in facts if each),
        f"it failed when Postroom broke each of these files: {', '.join(result.broken)}" if result.broken else "",
        f"also passing: {'; '.join(map(_shorten, result.linters))}" * bool(result.linters),
        f"already failing on the base, as pull requests will say: {', '.join(shown)}{more}" if shown else "",
    ]
    first = f"{verdict}: {command}" if command else verdict
    return [(result.name or "check", first), *(("", each) for each in details if each)]


def _shorten(command: str) -> str:
    """The settings have the whole command."""
    line = one_line(command)
    return line if len(line) <= MAX_COMMAND else f"{line[: MAX_COMMAND - 1]}…"


def _sentence(clause: str) -> str:
    """A clause may begin with the name of a file or a command, so its case stays."""
    return clause if clause.endswith(".") else f"{clause}."
