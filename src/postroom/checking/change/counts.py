"""Sum up the checks of a change without a new failure, for the sentence of a plan's result."""

from collections.abc import Callable, Sequence

from postroom.checking.evidence.comparison import Comparison, has_many_failures
from postroom.checking.findings import MAX_NAME, MAX_PATHS
from postroom.core.work import SuiteCounts


def count_suite(
    comparisons: Sequence[Comparison], *, base: str, has_old_failures: bool, sanitize: Callable[[str], str]
) -> SuiteCounts:
    passed = 0
    new = 0
    failing: list[str] = []
    has_many = False
    for comparison in comparisons:
        on_head = comparison.head.tally
        if not on_head:
            continue
        passed += on_head.passed
        failing += on_head.names(on_head.failing)
        has_many |= has_many_failures(on_head)
        if on_base := comparison.base_tally:
            added = on_head.tests.keys() - on_base.tests.keys() - set(comparison.renamed.values())
            new += sum(on_head[test].passed for test in added)
    new = min(new, passed)  # only a test's own count has its subtests
    if not has_old_failures:  # a command may repeat its failed tests, and pass
        return SuiteCounts(passed=passed, new=new, base=base)
    return SuiteCounts(
        passed=passed,
        new=new,
        base=base,
        has_old_failures=True,
        failing=len(failing),
        failing_names=[sanitize(name)[:MAX_NAME] for name in sorted(failing)[:MAX_PATHS]],
        has_many_failures=has_many,
    )
