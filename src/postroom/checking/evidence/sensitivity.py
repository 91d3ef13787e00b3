"""Find out whether passing checks are sensitive to the checkout's code. No I/O.

A check that runs an installed copy, or no test at all, passes whatever the change does. Its pass proves nothing.
"""

from collections.abc import Iterable, Iterator

from postroom.checking.evidence import mutation
from postroom.checking.evidence.check_findings import CheckFindings
from postroom.checking.evidence.facts import Facts
from postroom.checking.evidence.judgement import judge
from postroom.checking.evidence.observations import Observations
from postroom.checking.evidence.old_copies import OldCopies, is_worse
from postroom.checking.execution.runs import Run, Tree
from postroom.checking.recipes.recipe import is_checked, is_test
from postroom.core.text import some_of


def list_changed_sources(facts: Facts) -> list[str]:
    return _only_sources(facts.changes.code, facts) if facts.has_fix else []


def list_runs(seen: Observations) -> Iterator[Run]:
    """Break the sources at once, until one check notices."""
    old_copies = suspect_old_copies(seen)
    yield from old_copies.list_runs()
    if old_copies.list_unchecked() or not explain_insensitivity(seen):
        return
    sources = _only_sources(seen.facts.changes.files, seen.facts)  # all, since no test need import the changed ones
    if not sources:
        return
    for name in seen.suites:
        only = seen.head.with_prerequisites([name], list(seen.head.results))
        yield Run(Tree.BROKEN, dict.fromkeys(only, ()), broken=sources)


def explain_insensitivity(seen: Observations) -> str:
    """Return why nothing so far shows that the checks can fail, or else ""."""
    facts = seen.facts
    is_doubted = facts.doubt == "guessed" or (facts.doubt and list_changed_sources(facts))
    if not (is_doubted and (_only_sources(facts.changes.code, facts) or _only_sources(facts.changes.files, facts))):
        return ""
    if not judge(list(seen.comparisons.values())).outcome.is_accepted:
        return ""
    if paths := suspect_old_copies(seen).list_unchecked():
        return f"tests may run an old build or an installed copy: an edit of {some_of(paths)} does not reach them"
    for name in seen.suites:
        result = seen.latest.get((Tree.BROKEN, name))
        if result and is_worse(result, seen.head.results[name]):
            return ""
    has_nothing_to_miss = any(tally.tests for tally in facts.tallies.values()) and not list_changed_sources(facts)
    if has_nothing_to_miss or seen.run_files or _needs_change(seen):
        return ""
    return "the check passes although every source file is broken, and no test was seen to run the changed code"


def suspect_old_copies(seen: Observations) -> OldCopies:
    return OldCopies(seen, list_changed_sources(seen.facts))


def _needs_change(seen: Observations) -> bool:
    """Return whether some test has had another result without the changed code."""
    kinds: set[str] = set()
    for comparison in seen.comparisons.values():
        findings = CheckFindings(comparison)
        kinds.update(finding.kind for finding in [*findings.new_tests(()), *findings.previous_versions(())])
    return not kinds.isdisjoint(["fails_without_fix", "unloaded_without_fix", "old_tests_fail"])


def _only_sources(paths: Iterable[str], facts: Facts) -> list[str]:
    sources = mutation.find_sources(sorted(paths))
    return [path for path in sources if is_checked(facts.recipe, path) and not is_test(path, facts.recipe)]
