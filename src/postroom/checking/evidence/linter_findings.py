"""Compare what a failed linter has found on the change with what it finds on the base. No I/O."""

import re
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from postroom.checking.model import CheckResult
from postroom.checking.testing.linters import Diagnostic

_GIVES_UP = re.compile(r"prevented further checking|\[syntax\]$|error TS1(002|003|005|109|128):")
"""After a syntax error, mypy and tsc check no types at all."""


class LinterComparison(NamedTuple):
    """A linter's findings on the change."""

    new: list[Diagnostic]
    old_count: int
    """How many the base has too."""
    unclear_files: list[str]
    """The edited files in which an old finding may hide a new mistake."""
    gap: str = ""
    """Why it may have further findings, as a clause."""


def compare_linter(
    head: CheckResult, base: CheckResult, *, renamed: Mapping[str, str], edited: Collection[str] = ()
) -> LinterComparison | None:
    """Return None if the outputs cannot be compared. `renamed` has the new paths of files by their old ones."""
    if not (head.diagnostics and base.diagnostics):
        return None
    before = _count(base.diagnostics, renamed)
    now = _count(head.diagnostics, {})
    added = list((now - before).elements())
    new = [diagnostic for diagnostic in added if diagnostic.file]
    is_cut = _has_unlisted(base.diagnostics) or _has_unlisted(head.diagnostics)
    if _has_unlisted(base.diagnostics):
        new = []  # the base may have them too: Biome lists other ones in each run
    old_total = sum(diagnostic.total for diagnostic in base.diagnostics)
    total = sum(diagnostic.total for diagnostic in head.diagnostics)
    if is_cut and total > old_total and not new:
        new = [Diagnostic("", f"{total:,} in total, instead of {old_total:,}")]
    may_have_other_reason = (added and not is_cut) or head.command.code != base.command.code
    if not new and may_have_other_reason:
        return None
    old = [diagnostic for diagnostic in (now & before).elements() if diagnostic.file]
    unclear_files = {diagnostic.file for diagnostic in old if diagnostic.is_vague and diagnostic.file in edited}
    gap = "it counts more than it lists" if is_cut else ""
    if any(_GIVES_UP.search(diagnostic.message) for diagnostic in now):
        gap = "it gave up at a syntax error"
    return LinterComparison(new, len(old), sorted(unclear_files), gap)


def _count(diagnostics: Sequence[Diagnostic], renamed: Mapping[str, str]) -> Counter[Diagnostic]:
    return Counter(
        diagnostic._replace(file=renamed.get(diagnostic.file, diagnostic.file), total=0) for diagnostic in diagnostics
    )


def _has_unlisted(diagnostics: Sequence[Diagnostic]) -> bool:
    """Return whether a linter counts more findings than were read. Any of the others may be new."""
    listed = sum(bool(diagnostic.file) for diagnostic in diagnostics)
    return any(diagnostic.total > listed or diagnostic.message == "Diagnostic not shown" for diagnostic in diagnostics)
