"""Compare what a failed linter has found on the change with what it finds on the base. No I/O."""

from collections import Counter
from collections.abc import Mapping
from typing import NamedTuple

from postroom.verify.model import CheckResult
from postroom.verify.testing.linters import Diagnostic


class LinterComparison(NamedTuple):
    """A linter's findings on the change."""

    new: list[Diagnostic]
    old_count: int
    """How many the base has too."""


def compare_linter(head: CheckResult, base: CheckResult, *, renamed: Mapping[str, str]) -> LinterComparison | None:
    """Return None if the outputs cannot be compared. `renamed` has the new paths of files by their old ones."""
    if not (head.diagnostics and base.diagnostics):
        return None
    before = Counter(Diagnostic(renamed.get(file, file), message) for file, message in base.diagnostics)
    now = Counter(head.diagnostics)
    added = list((now - before).elements())
    new = [diagnostic for diagnostic in added if diagnostic.file]
    if not new and (added or head.command.code != base.command.code):  # it may have failed for another reason
        return None
    return LinterComparison(new, sum(count for diagnostic, count in (now & before).items() if diagnostic.file))
