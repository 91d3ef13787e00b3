"""Write the findings about a commit as Markdown, in which all untrusted text is inert."""

from collections.abc import Sequence

from postroom.checking.findings import VERDICTS, Finding
from postroom.checking.reporting.summary import MARKS, Detail, Line, Summary, fold_notes
from postroom.core.markup import code_block, code_span, escape_line, inert, quote
from postroom.core.requirement_results import RequirementResult

MAX_DETAILS = 30_000


def render_markdown(
    findings: Sequence[Finding],
    *,
    commit: str,
    more_lines: Sequence[str] = (),
    section: str = "",
    more_details: Sequence[str] = (),
) -> str:
    """Return a heading, a list of the findings, the caller's `section`, and the outputs under a fold."""
    summary = Summary(findings, code_span, inert)
    if not any(finding.kind in VERDICTS for finding in findings):
        more_lines = [f"{MARKS['warning']} No check was run", *more_lines]
    lines = []
    for level, mark in MARKS.items():
        lines += [Line(level, line.removeprefix(f"{mark} ")) for line in more_lines if line.startswith(mark)]
        lines += [line for line in summary.lines if line.level == level]
    links = [line for line in more_lines if not line.startswith(tuple(MARKS.values()))]
    shown, hidden = fold_notes(lines, "under Details")
    requirements = _list_requirements(summary.requirements)
    parts = [f"### {summary.heading(commit)}", _as_list(shown), *links, requirements, section]
    details = [_as_list(hidden), *_details(summary.details), *more_details]
    if any(details):
        parts.append(fold("Details", *filter(None, details)))
    return "\n\n".join(filter(None, parts))


def _as_list(lines: Sequence[Line]) -> str:
    return "\n".join(f"- {MARKS[line.level]} {line.text}" for line in lines)


def _list_requirements(results: Sequence[RequirementResult]) -> str:
    if not results:
        return ""
    lines = []
    for result in results:
        lines.append(f"- {MARKS[result.level]} {result.number}. {escape_line(result.text)}")
        lines += [f"  - {detail}" for detail in result.list_details(code_span, escape_line)]
    return f"#### Requirements, from {escape_line(results[0].author)}\n\n" + "\n".join(lines)


def fold(summary: str, *parts: str) -> str:
    """Return a block that shows only its summary until it is opened."""
    return "\n\n".join([f"<details><summary>{summary}</summary>", *parts, "</details>"])


def _details(details: Sequence[Detail]) -> list[str]:
    with_text = [detail for detail in details if detail.text]
    parts = [f"{detail.caption}." for detail in details if not detail.text]
    fits = sum(len(detail.text) for detail in with_text) <= MAX_DETAILS
    for detail in with_text:
        text = detail.text if fits else detail.text[: MAX_DETAILS // len(with_text)]
        if text != detail.text:
            text += "\n[cut]"
        block = quote(text) if detail.is_prose else code_block(text)
        parts.append(f"{detail.caption}:\n\n{block}")
    return parts
