"""Write a plan's pull request. What agents and tests have written stays text, without secrets and local paths."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from postroom.checking.findings import Finding
from postroom.checking.reporting.api import MARKS, list_lines, render_markdown
from postroom.core.markup import clip, code_span, inert, inert_line, prose, quote
from postroom.core.redaction import Redactor
from postroom.core.requirement_results import RequirementResult, list_warnings
from postroom.core.text import some_of
from postroom.core.work import select_fields
from postroom.forges.description import sign_evidence
from postroom.terminal.checker.redaction import redact_fields
from postroom.terminal.publishing.finished_plan import FinishedPlan

MAX_TASK = 8000
MAX_STEPS = 40
MAX_WARNINGS = 15
MAX_WARNING_LENGTH = 600
_OUTDATED = ("uncommitted_work", "requirement")
"""What was uncommitted is part of the commit now, and the plan has the whole list of requirements."""
_IN_TERMINAL = "The tests ran in the user's environment, with the packages installed there, and not in CI."
_IN_RUN = "The tests ran in the user's environment, in the workspace of a runner, and not in CI."


class Scrubber(Redactor):
    """Also replaces the folders of this machine, each by its own text."""

    def __init__(self, secrets: Mapping[str, str], folders: Mapping[str, str]) -> None:
        super().__init__(secrets)
        self._folders = sorted(folders.items(), key=lambda item: -len(item[0]))

    def text(self, text: str) -> str:
        text = super().text(text)
        for folder, replacement in self._folders:
            if folder.strip("/"):
                text = re.sub(rf"(?<![\w.]){re.escape(folder)}(?![\w-])", replacement, text)
        return text


class Proposal(NamedTuple):
    """The texts of a pull request."""

    title: str
    summary: str
    """Still untrusted Markdown, as `forges.description` takes it."""
    evidence: str


def write_proposal(plan: FinishedPlan, scrubber: Scrubber, *, commit: str, warnings: Sequence[str]) -> Proposal:
    """Describe the pushed `commit`. The `warnings` are about its branch."""
    parts = [_list_steps(plan, scrubber), _write_report(plan, scrubber, commit=commit, warnings=warnings)]
    if plan.task:
        parts.insert(0, f"### Task\n\n{quote(clip(scrubber.text(plan.task), MAX_TASK))}")
    title = inert_line(scrubber.text(plan.heading or plan.title))
    return Proposal(title, scrubber.text(plan.summary), sign_evidence("\n\n".join(parts)))


def write_update(plan: FinishedPlan, scrubber: Scrubber, *, commit: str, has_pushed: bool) -> str:
    """Tell the reviewers what has changed."""
    heading = f"Updated to {commit}." if has_pushed else "The revision has changed no file."
    return f"{heading}\n\n{prose(clip(scrubber.text(plan.changes)))}".strip()


def _list_steps(plan: FinishedPlan, scrubber: Scrubber) -> str:
    lines = []
    for title, work in plan.steps[:MAX_STEPS]:
        line = f"- {prose(inert_line(scrubber.text(title)))}"
        if work:
            work = replace(work, warnings=work.list_warnings_beside(plan.work))
            line += f" ({code_span(work.agent)}, {work.short_label})"
        lines.append(line)
    if len(plan.steps) > MAX_STEPS:
        lines.append(f"- and {len(plan.steps) - MAX_STEPS:,} more")
    return "### Steps\n\n" + "\n".join(lines)


def _write_report(plan: FinishedPlan, scrubber: Scrubber, *, commit: str, warnings: Sequence[str]) -> str:
    work = plan.work
    stored = [select_fields(Finding, values) for values in plan.findings if values["kind"] not in _OUTDATED]
    results = [RequirementResult.from_json(redact_fields(values, scrubber)) for values in plan.requirements]
    reported = (*list_lines([Finding(**values) for values in stored], "warning"), *list_warnings(results))
    lines = [plan.obstacle, *warnings, *(warning for warning in plan.warnings if not warning.endswith(reported))]
    if stored and len(plan.works) > 1 and not work.is_whole_plan:
        lines.append("This report compares only the last step with the work before it")
    if work.subfolder:
        lines.append(f"The check ran only in {work.subfolder}/")
    lines = [inert(inert_line(scrubber.text(line), limit=MAX_WARNING_LENGTH)) for line in lines if line]
    if len(lines) > MAX_WARNINGS:
        lines[MAX_WARNINGS:] = [f"{len(lines) - MAX_WARNINGS:,} more warnings are left out"]
    more_lines = [f"{MARKS['warning']} {line}" for line in lines]
    if stored:
        more_lines.append(_IN_RUN if work.run_id else _IN_TERMINAL)
    findings = [Finding(**redact_fields(values, scrubber)) for values in stored]
    findings += map(Finding.of_requirement, results)
    return render_markdown(findings, commit=commit, more_lines=more_lines)


def warn_of_unplanned(commits: Sequence[str]) -> str:
    names = some_of([commit[:10] for commit in commits])
    return f"No checked step has made these commits, so the report may not cover their changes: {names}"
