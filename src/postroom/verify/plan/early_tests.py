"""Run the changed test files before a slow suite, so that the agent hears of a new failure in seconds.

This decides nothing, since a test may fail only for lack of the others. The evidence reuses the stored result.
"""

from collections.abc import Collection, Sequence

from postroom.core.checks import Check
from postroom.git.listings import Listings
from postroom.verify.base_health import find_breakage
from postroom.verify.evidence.changes import Changes
from postroom.verify.evidence.declarations import Declarations
from postroom.verify.evidence.facts import ChangeToCheck
from postroom.verify.evidence.tally import Tally, Test
from postroom.verify.execution.executor import Selection
from postroom.verify.execution.verifier import Verifier
from postroom.verify.model import CheckResult
from postroom.verify.recipes.recipe import covers

MIN_CHECK_S = 10.0
MAX_SHARE = 0.5
"""It does not pay for a quicker check, or for files that have a greater share of its tests."""


def explain_early_failures(verifier: Verifier, change: ChangeToCheck, *, start: str, doubts_base: bool) -> str:
    """Return the messages of the new failures, or "" if the whole checks should follow.

    The agent has begun at the commit `start`. With `doubts_base`, what a broken base could cause is left to them too.
    """
    changes = Changes.read(verifier.git, change.base.commit, change.commit, verifier.recipe)
    if not changes.new_texts or verifier.stored(change.commit).results:
        return ""
    if changes.new_texts.keys().isdisjoint(Listings(verifier.git).changed(start, change.commit)):
        return ""
    on_base = verifier.stored(change.base.commit).results
    only = _select(verifier.recipe.checks, changes.new_texts, on_base | verifier.stored(start).results)
    if not only:
        return ""
    verification = verifier.verify_first(change.commit, name="the changed test files", only=only)
    if doubts_base and find_breakage(verification):
        return ""
    messages = []
    for name, result in verification.failures.items():
        if result.report:
            tally = Tally(result.report, changes.new_texts)
            if tests := _leave_out_old(tally.failing, changes, on_base.get(name)):
                messages += [tally.messages(tests), result.command.refusal]
    return "\n\n".join(filter(None, messages))


def _select(checks: Sequence[Check], paths: Collection[str], earlier: dict[str, CheckResult]) -> Selection:
    """Choose the checks and their files, by the `earlier` results of whole runs."""
    only = {}
    for check in checks:
        result = earlier.get(check.name)
        files = sorted(path for path in paths if covers(check, path))
        if files and _pays(check, files, result):
            only[check.name] = files
        if not (check.only or (result and (result.report or result.is_linter))):
            break  # it may build what the later checks need
    return only


def _pays(check: Check, files: Collection[str], whole: CheckResult | None) -> bool:
    if not whole:
        return bool(check.only)
    if not (whole.report and (whole.is_watched or check.only)):
        return False
    cases = whole.report.cases
    selected = sum(case.file in files for case in cases)
    return whole.command.duration_s >= MIN_CHECK_S and selected <= MAX_SHARE * len(cases)


def _leave_out_old(failing: set[Test], changes: Changes, on_base: CheckResult | None) -> set[Test]:
    """Keep the tests that are known to pass on the base, and those that the change has added."""
    passing = Tally(on_base.report, changes.old_texts).passing if on_base and on_base.report else set()
    old = Declarations(changes.old_texts)
    new = Declarations(changes.new_texts)
    return {test for test in failing if test in passing or (new.bodies_of(test) and not old.bodies_of(test))}
