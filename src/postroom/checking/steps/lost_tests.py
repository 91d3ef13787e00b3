"""The tests that passed when a step began, and that it has removed, skipped or changed so that they would fail."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace

from postroom.checking.findings import LOST_TESTS, Finding, title_of
from postroom.checking.reporting.advice import IS_DATA

MAX_OUTPUT = 1500
_ASK_FOR_REASON = (
    "If that is a mistake, restore those tests, and fix the code so that they pass. "
    "If the task requires it, complete the todo again, and say why in the result."
)


def list_topics(finding: Finding) -> list[str]:
    """Return a topic for each test of a finding or, without the names of tests, for each file."""
    if finding.kind not in LOST_TESTS:
        return []
    return [f"{finding.kind}:{name}" for name in finding.tests or finding.paths]


def find_unexplained(findings: Iterable[Finding], *, result: str, settled: Collection[str]) -> list[Finding]:
    """Return the findings that their author has to answer for. `settled` has the topics that were answered."""
    unexplained = []
    for finding in findings:
        names = [topic.partition(":")[2] for topic in list_topics(finding) if topic not in settled]
        if finding.kind == "old_tests_fail" and finding.tests:  # a changed expectation needs only its reason
            names = [name for name in names if not is_named(name, result)]
        if names:
            unexplained.append(finding)
    return unexplained


def is_named(test: str, text: str) -> bool:
    """Return whether a text names a test. An author has no other reason than to say what became of it."""
    word = title_of(test.partition("[")[0])
    return bool(word and re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text))


def ask_to_restore_tests(findings: Sequence[Finding]) -> str:
    lines = [f"❌ {finding.describe()}." for finding in findings]
    if output := "\n".join(finding.output for finding in findings).strip():
        lines += [IS_DATA, output if len(output) <= MAX_OUTPUT else f"{output[:MAX_OUTPUT]}…"]
    return "\n".join([*lines, _ASK_FOR_REASON])


def add_reason(finding: Finding, *, result: str, earlier: Mapping[str, str]) -> Finding:
    """Return a finding with what its authors have said. `earlier` has the reasons of earlier work, by topic."""
    reasons = dict.fromkeys(earlier.get(topic, result).strip() for topic in list_topics(finding))
    return replace(finding, reply=" ".join(filter(None, reasons)))


def list_reasons(findings: Iterable[Finding]) -> dict[str, str]:
    """Return the reasons in the findings of finished work, so that later work is not asked for them again."""
    reasons: dict[str, str] = {}
    for finding in findings:
        topics = [finding.remark] if finding.kind == "lost_work" else list_topics(finding)
        reasons |= dict.fromkeys(topics, finding.reply)
    return reasons
