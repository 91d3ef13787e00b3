"""Write the findings about a commit as Markdown, in which all untrusted text is inert."""

from collections.abc import Sequence

from postroom.core.markup import code_block, code_span, inert, quote
from postroom.verify.evidence.model import VERDICTS, Finding
from postroom.verify.summary import MARKS, Detail, Summary

MAX_DETAILS = 30_000


def render(
    findings: Sequence[Finding],
    *,
    commit: str,
    more_lines: Sequence[str] = (),
    section: str = "",
    more_details: Sequence[str] = (),
) -> str:
    """Return a heading, a list of the findings, the caller's `section`, and the outputs under a fold."""
    summary = Summary(findings, code_span, inert)
    lines = [f"{MARKS[line.level]} {line.text}" for line in summary.lines]
    if not any(finding.kind in VERDICTS for finding in findings):
        lines.insert(0, f"{MARKS['warning']} No check was run")
    parts = [f"### {summary.heading(commit)}", "\n".join(f"- {line}" for line in [*lines, *more_lines])]
    if section:
        parts.append(section)
    details = [*_details(summary.details), *more_details]
    if details:
        parts.append(fold("Details", *details))
    return "\n\n".join(parts)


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
