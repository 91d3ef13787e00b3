"""Before and after, in Postroom's part of a pull request's description.

The description first says that the pictures are on Postroom's page. They are uploaded once the pull request exists,
so that no upload comes before a hold, and no failure of one costs the pull request.
"""

from collections.abc import Mapping, Sequence

from postroom.checking.findings import Finding
from postroom.core.markup import code_span

ELSEWHERE = "The screenshots are on Postroom's page of this issue"


def section(findings: Sequence[Finding], links: Mapping[str, str] | None = None, problem: str = "") -> str:
    """Return the pictures as Markdown, if any. `links` has the address of each one, if all are uploaded."""
    pages = [finding for finding in findings if finding.pictures]
    if not pages:
        return ""
    if links:
        parts = [f"{page.describe(code_span)}:\n\n{_table(page, links)}" for page in pages]
    else:
        failure = f". They could not be uploaded: {problem}" if problem else ""
        parts = ["\n".join(f"- {page.describe(code_span)}" for page in pages), f"{ELSEWHERE}{failure}."]
    return "\n\n".join(["#### Screenshots", *parts])


def _table(page: Finding, links: Mapping[str, str]) -> str:
    missing = "No such page" if page.kind == "page_new" else "No screenshot"

    def cell(side: str) -> str:
        name = page.pictures.get(side.lower())
        return f"![{side}]({links[name]})" if name else missing

    return f"| Before | After |\n| --- | --- |\n| {cell('Before')} | {cell('After')} |"
