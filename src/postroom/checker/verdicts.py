"""A pure function from a submission and its result to the verdict, and to what the agent is told."""

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from postroom.checker.running import Result
from postroom.checker.submission import Submission
from postroom.core.check_requests import Handover
from postroom.core.work import Verdict, Work, command_to_merge
from postroom.verify.evidence.model import Finding
from postroom.verify.evidence.wording import Level
from postroom.verify.reporting.advice import IS_DATA, advise
from postroom.verify.reporting.summary import Summary
from postroom.verify.reporting.text import render

MAX_FAILURE_LINES = 30
MAX_FAILURE_CHARACTERS = 3000
_NO_OWN_WORK = "all of its files are earlier work; "
_CANNOT_COMPARE = "the check fails on the starting commit too, and the failures cannot be compared"


class Judgement(NamedTuple):
    """A verdict, and its text for the agent."""

    work: Work
    text: str
    is_refused: bool = False
    findings: Sequence[Finding] = ()
    question: str = ""
    """What the todo asks the person, if the agent cannot help."""


def send_back_for_merge(submission: Submission, work: Work) -> Judgement | None:
    """Return a refusal if the agent should first merge some predecessors."""
    lacking = [handover for handover in submission.lacking if handover.is_trusted]
    if not lacking:
        return None
    summary = _describe_lacking(lacking)
    lines = [f"No test has run, since {summary}. To merge that:"]
    lines.append(f"    {command_to_merge([str(handover.work.commit) for handover in lacking])}")
    if submission.patch_command:
        lines += ["If your sandbox keeps git from writing, run this instead:", f"    {submission.patch_command}"]
    lines.append("If you have left it out on purpose, say why in the result. The todo is then marked.")
    return Judgement(replace(work, verdict="incomplete", summary=summary), "\n".join(lines), is_refused=True)


def judge(submission: Submission, result: Result, work: Work) -> Judgement:
    """Fill in the verdict of `work`."""
    findings = list(result.report.findings) if result.report else []
    if work.is_uncommitted and findings:
        findings.append(Finding("uncommitted_work", commit=submission.head))
    if result.needs_ignored:
        findings.append(Finding.about("ignored_files", submission.new_ignored))
    verdict, summary = _choose_verdict(submission, result, findings)
    reported = _list_lines(findings, "warning")
    warnings = [*reported, *submission.warnings, *result.warnings, *work.warnings]
    if submission.lacking and verdict != "failed":
        warnings.insert(0, f"Incomplete, since {_describe_lacking(submission.lacking)}")
        verdict = "incomplete"
        summary = summary.removeprefix(_NO_OWN_WORK)
    is_tested = result.passes and not (result.needs_ignored or submission.lacking)
    work = replace(work, verdict=verdict, summary=summary, warnings=warnings, is_tested=is_tested)
    if result.has_new_failure:
        failure = describe_failure(result, f"{work.revision}, in {work.directory}")
        return Judgement(work, "\n".join([*submission.warnings, failure]), True, findings)

    unreported = [warning for warning in warnings if warning not in reported]
    parts = [replace(work, warnings=unreported).describe()]
    if findings:
        parts.append(render(findings, commit=submission.commit[:7], all_notes=True))
        parts += [*filter(None, map(advise, findings)), IS_DATA]
    return Judgement(work, "\n\n".join(parts), findings=findings)


def describe_failure(result: Result, place: str) -> str:
    """Return a new failure in a few lines."""
    assert result.report
    findings = result.report.findings
    lines = [f"❌ {line}" for line in _list_failures(findings)]
    ignored = "\n".join(finding.output for finding in findings if finding.kind == "ignored_failures")
    explanation = (result.report.explanation or ignored).strip().splitlines()
    if len(explanation) > MAX_FAILURE_LINES:
        half = MAX_FAILURE_LINES // 2
        explanation[half:-half] = ["[…] Run the check yourself for its whole output."]
    details = "\n".join(explanation)
    if len(details) > MAX_FAILURE_CHARACTERS:
        details = f"{details[:MAX_FAILURE_CHARACTERS]}\n[…] Run the check yourself for its whole output."
    return "\n".join([*lines, f"Checked: {place}. {IS_DATA}", details])


def _choose_verdict(submission: Submission, result: Result, findings: Sequence[Finding]) -> tuple[Verdict, str]:
    if result.has_new_failure:
        return "failed", "; ".join(_list_failures(findings))
    if result.obstacle:
        return "unchecked", result.obstacle
    if result.report is None:
        return "unchanged", "the files are as they were when the work began, so no test has run"

    by_kind = {finding.kind: finding for finding in findings}
    verdict: Verdict = "passed"
    summary = "; ".join(_list_lines(findings, "good"))
    if not result.passes:
        old = by_kind.get("old_failures") or by_kind.get("check_excused")
        if old is None or "rest_unobserved" in by_kind:
            return "unchecked", _CANNOT_COMPARE
        verdict = "old_failures"
        summary = old.describe()
        if old.kind == "old_failures":
            summary = f"{old.count:,} in all: {summary}"
    if submission.has_own_work:
        return verdict, summary
    if submission.joins_work:
        return verdict, f"{summary}; the change only merges earlier work"
    return "unchanged", _NO_OWN_WORK + summary


def _list_failures(findings: Sequence[Finding]) -> list[str]:
    if any(finding.kind == "new_failures" for finding in findings):  # `check_fails` names the old ones too
        findings = [finding for finding in findings if finding.kind != "check_fails"]
    ignored = [finding for finding in findings if finding.kind == "ignored_failures"]
    return _list_lines(findings, "failure") or _list_lines(ignored, "warning")


def _list_lines(findings: Sequence[Finding], level: Level) -> list[str]:
    return [line.on_one_line for line in Summary(findings).lines if line.level == level]


def _describe_lacking(lacking: Sequence[Handover]) -> str:
    names = []
    for handover in lacking:
        approval = "" if handover.is_trusted else ", which is not approved"
        names.append(f"{handover.todo_id} by {handover.work.agent} ({str(handover.work.commit)[:12]}{approval})")
    return f"the files lack the work of {', '.join(names)}"
