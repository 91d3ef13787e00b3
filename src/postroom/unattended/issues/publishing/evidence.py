"""Postroom's own part of a pull request's description. The rest belongs to the agent, and then to people."""

import dataclasses
from collections.abc import Mapping, Sequence
from pathlib import PurePosixPath

from postroom.checking.findings import VERDICTS, Finding, lacks_verdict
from postroom.checking.reporting.api import MARKS, render_markdown
from postroom.core.markup import code_span
from postroom.forges.description import END, START
from postroom.forges.model import Record
from postroom.programs import Usage
from postroom.sandbox import browser_hosts
from postroom.unattended.issues.publishing import screenshots
from postroom.unattended.issues.pulls.model import PullVerdict
from postroom.unattended.runners.model import Run, list_authors

MERGE_CAVEATS = ("merge_conflict", "merge_unobserved")
_PRIVATE_TEXT = "(Its text is in the issue, which is private.)"


class Block(Record):
    """All that is needed to write the evidence, also after its runs are deleted."""

    run_id: str
    todo_id: str
    commit: str
    findings: list[Finding]
    lines: list[str]
    details: list[str]
    """Markdown about the runs, which follows the findings and their details."""

    @property
    def merge(self) -> Finding | None:
        """The newest finding about the merge into the base."""
        return self._last("merged", *MERGE_CAVEATS)

    @property
    def pending_pages(self) -> Finding | None:
        return self._last("pages_pending")

    @property
    def pictures(self) -> set[str]:
        return {name for finding in self.findings for name in finding.pictures.values()}

    @property
    def verdict(self) -> PullVerdict:
        if lacks_verdict(self.findings):
            return "no_verdict"
        if not self.merge:
            return ""
        failed = {finding.check for finding in self.findings if finding.kind == "check_fails"}
        if not failed:
            return "passes"
        failed_on_base = {finding.check for finding in self.findings if finding.kind == "base_fails"}
        has_own_failures = failed - failed_on_base or self._last("new_failures", "different_failures")
        return "fails" if has_own_failures else "fails_with_base"

    def to_markdown(self, links: Mapping[str, str] | None = None, problem: str = "") -> str:
        """Return the evidence between its markers. The arguments are those of `screenshots.section`."""
        section = screenshots.section(self.findings, links, problem)
        report = render_markdown(
            self.findings, commit=self.commit, more_lines=self.lines, section=section, more_details=self.details
        )
        return f"{START}\n\n{report}\n\n{END}"

    def _last(self, *kinds: str) -> Finding | None:
        return next((finding for finding in reversed(self.findings) if finding.kind in kinds), None)


def block(runs: Sequence[Run], *, commit: str, base: str, pages_url: str = "") -> str:
    """Return the evidence of some runs as Markdown."""
    return collect(runs, commit=commit, base=base, pages_url=pages_url).to_markdown()


def collect(runs: Sequence[Run], *, commit: str, base: str, notes: Sequence[str] = (), pages_url: str = "") -> Block:
    """Return the evidence. `runs` are all that went into the pull request, and the first has made the commit."""
    run = runs[0]
    lines = [f"{MARKS['warning']} {note}" for note in notes]
    details = []
    refused, of_browser = browser_hosts.set_apart(run.refusals)
    if refused:
        lines.append(f"{MARKS['note']} The agent was denied access to {', '.join(map(code_span, refused))}")
    if pages_url:
        lines.append(f"[The run, with its log and cost]({pages_url}/runs/{run.id})")
    if of_browser:
        details.append(browser_hosts.describe([code_span(host) for host in of_browser]))
    verb = "Reviewed" if run.is_review else "Written"
    details.append(f"{verb} by {_authors(runs)}. Cost: {_cost(runs)}. History: `postroom trace {run.todo_id}`")
    findings = _with_verdict(run, base)
    return Block(run_id=run.id, todo_id=run.todo_id, commit=commit, findings=findings, lines=lines, details=details)


def without_requirement_texts(run: Run) -> Run:
    """Return a run for a pull request that more people can read than its issue."""
    findings = []
    for finding in run.evidence:
        if finding.requirement:
            finding = Finding.of_requirement(dataclasses.replace(finding.requirement, text=_PRIVATE_TEXT))
        findings.append(finding)
    return dataclasses.replace(run, evidence=findings)


def without_replies(words: str, findings: Sequence[Finding]) -> str:
    """Remove the lines `TEST-FILE: REASON` whose whole reason the evidence shows beside the reviewer's finding."""

    def is_reply(line: str, finding: Finding) -> bool:
        label = line.removesuffix(finding.reply)
        return label != line and PurePosixPath(finding.test_file).name in label

    lines = [line for line in words.splitlines() if not any(is_reply(line, finding) for finding in findings)]
    return "\n".join(lines)


def _with_verdict(run: Run, base: str) -> list[Finding]:
    """Return a run's findings, including the verdict of its check.

    A run of release 0.4 has its verdict only in its own fields, and its findings name neither check nor base.
    """
    if (
        not run.check_command
        or run.check_exit_code is None
        or any(finding.kind in VERDICTS for finding in run.evidence)
    ):
        return list(run.evidence)
    verdict = Finding("check_fails", output=run.check_output or "") if run.check_exit_code else Finding("check_passes")
    return [dataclasses.replace(finding, check=run.check_command, base=base) for finding in (verdict, *run.evidence)]


def _authors(runs: Sequence[Run]) -> str:
    authors = []
    if programs := list_authors(runs):
        authors.append(", ".join(map(code_span, programs)))
    if any(run.taken_by and run.changed for run in runs):
        authors.append("a person with `postroom take`")
    return " and by ".join(authors) or "a person"


def _cost(runs: Sequence[Run]) -> str:
    """Describe what the agents' runs have cost. What a person's session has used is not known."""
    runs = [run for run in runs if not run.taken_by]
    usage = Usage.total(runs)
    parts = []
    if cost := usage.describe_cost():
        parts.append(f"{cost} at list prices")
    if usage.tokens:
        parts.append(f"{usage.tokens:,} tokens")
    text = ", ".join(parts) or "not reported"
    if len(runs) > 1:
        text += f" ({len(runs)} runs)"
    return text
