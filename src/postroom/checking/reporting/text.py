"""Write the findings about a commit as plain text, for a terminal or an agent."""

import textwrap
from collections.abc import Sequence

from postroom.checking.findings import Finding
from postroom.checking.reporting.summary import MARKS, Summary, fold_notes
from postroom.core.text import printable


def render_text(findings: Sequence[Finding], *, commit: str, verbose: bool = False, all_notes: bool = False) -> str:
    """Return a heading, the summary, and the output of what has failed. `verbose` adds all other details."""
    heading = Summary(findings, _on_one_line).heading(commit)
    return render_section(heading, findings, verbose=verbose, all_notes=all_notes)


def render_section(heading: str, findings: Sequence[Finding], *, verbose: bool, all_notes: bool = False) -> str:
    shown = Summary(findings, _on_one_line).lines
    if not (verbose or all_notes):
        shown, _ = fold_notes(shown, "with --verbose")
    lines = [heading, *(f"{MARKS[line.level]} {line.text}" for line in shown)]
    detailed = [finding for finding in findings if verbose or finding.level == "failure"]
    for detail in Summary(detailed, _on_one_line).details:
        ending = f":\n{textwrap.indent(detail.text.rstrip(), '    ')}" if detail.text else "."
        lines.append(f"\n{detail.caption}{ending}")
    return printable("\n".join(lines))


def _on_one_line(name: str) -> str:
    return " ".join(name.split())
