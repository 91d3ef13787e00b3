"""Choose and order the lines of a report. Markdown, the terminal and the pages all show these."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from postroom.checking.finding_kinds import SHOWN_REMARK
from postroom.checking.findings import VERDICTS, Finding, Level, is_unchecked, list_requirements
from postroom.core.requirement_results import RequirementResult, list_warnings

Quote = Callable[[str], str]
"""Sets untrusted text apart."""

MARKS: dict[Level, str] = {"failure": "❌", "warning": "⚠️", "good": "✅", "note": "▫️"}
"""By level, in the order in which findings are listed."""
MAX_NOTE_LINES = 2
MAX_NOTE_LENGTH = 140
_IN_HEADING = ("merged", "clean_checkout", "installed_environment", "uncommitted_work")
_IN_OTHER_LINES = (*_IN_HEADING, "base_passes", "base_fails", "requirement")
_FOLDED = ("page_cut", "new_files", "old_tests_pass", "setup_reused", "other_files_not_run", "old_tests_not_compared")
_BY_TEST = ("new_failures", "different_failures", "old_failures", "mended_tests")
_ESSENTIAL = (*VERDICTS, "installed_may_be_old", "single_lines_not_run", "lines_partly_measured", "review_outdated")


class Line(NamedTuple):
    level: Level
    text: str
    is_essential: bool = False
    gist: str = ""
    """What is still shown of a note that is folded."""

    @property
    def on_one_line(self) -> str:
        return " ".join(self.text.split())


class Detail(NamedTuple):
    """A caption, and the untrusted text that it introduces, if any."""

    caption: str
    text: str
    is_prose: bool = False


class Summary:
    """A few lines that everybody should read, and the findings that have more to tell."""

    def __init__(self, findings: Sequence[Finding], quote: Quote = str, prose: Quote = str) -> None:
        self._prose = prose
        self._findings = findings
        self._quote = quote

    def heading(self, commit: str) -> str:
        if is_unchecked(self._findings):
            return f"Not checked by Postroom at {commit}"
        heading = f"Checked by Postroom at {commit}"
        for finding in self._findings:
            if finding.kind == "uncommitted_work":  # the clone lacks the commit that was made of it
                heading = heading.replace(commit, f"{finding.commit[: len(commit)]} plus uncommitted work")
            elif finding.kind == "merged":
                heading += f", as if merged into {self._quote(finding.base)} at {finding.commit[: max(len(commit), 7)]}"
            elif finding.kind == "clean_checkout":
                heading += ", in a clean checkout"
            elif finding.kind == "installed_environment":
                heading += ", with the installed environment"
        return heading

    @property
    def lines(self) -> list[Line]:
        lines: list[Line] = []
        follows_pass = False
        for finding in sorted(self._findings, key=_rank):
            if finding.kind in _IN_OTHER_LINES or finding.pictures or finding.kind in _FOLDED:
                continue
            addition = self._on_base(finding)
            text = finding.describe(self._quote, self._prose) + addition
            is_plain_pass = finding.kind == "check_passes" and not addition
            if is_plain_pass and follows_pass:
                text = f"{lines.pop().text}; {text}"
            lines.append(Line(finding.level, text, finding.kind in _ESSENTIAL, _gist_of(finding)))
            follows_pass = is_plain_pass
        lines += [Line("warning", text) for text in list_warnings(self.requirements)]
        return sorted(lines, key=lambda line: list(MARKS).index(line.level))

    @property
    def requirements(self) -> list[RequirementResult]:
        """These are a list of their own, in the order of their numbers."""
        return list_requirements(self._findings)

    @property
    def folded(self) -> list[Line]:
        """What `lines` leaves to the heading, the details and the pictures."""
        return [
            Line(finding.level, finding.describe(self._quote))
            for finding in self._findings
            if finding.kind in _IN_HEADING or finding.pictures or finding.kind in _FOLDED
        ]

    @property
    def details(self) -> list[Detail]:
        findings = [
            finding for finding in self._findings if finding.output or finding.remark or finding.kind in _FOLDED
        ]
        return [detail for finding in findings for detail in details_of(finding, self._quote)]

    def _on_base(self, finding: Finding) -> str:
        """Return what a check's exit code on the base adds to its verdict, unless the tests say more."""
        kinds = {other.kind for other in self._of_same_check(finding)}
        base = self._quote(finding.base) if finding.base else "the base"
        if finding.kind == "check_fails" and "base_passes" in kinds:
            return f"; the check passes on {base}" if finding.tests else f", and passes on {base}"
        if finding.kind not in VERDICTS or "base_fails" not in kinds or kinds.intersection(_BY_TEST):
            return ""
        if finding.kind == "check_fails":
            outputs = [other.output for other in self._of_same_check(finding) if other.kind == "base_fails"]
            if finding.output and finding.output in outputs:
                return f"; it fails on {base} too, with the same output"
            return f"; {base} fails too, perhaps for another reason: the outputs cannot be compared"
        return f"; it fails on {base}"

    def _of_same_check(self, finding: Finding) -> list[Finding]:
        return [other for other in self._findings if other.check == finding.check]


def list_lines(findings: Sequence[Finding], level: Level) -> list[str]:
    return [line.on_one_line for line in Summary(findings).lines if line.level == level]


def fold_notes(lines: Sequence[Line], where: str) -> tuple[list[Line], list[Line]]:
    """Return the lines to show, and the notes that are only counted there. `where` tells the reader how to see them."""
    notes = [line for line in lines if line.level == "note"]
    essential = "; ".join(note.text for note in notes if note.is_essential)
    texts = [essential] if essential else []
    texts += [note.text for note in notes if not note.is_essential and len(note.text) <= MAX_NOTE_LENGTH]
    del texts[MAX_NOTE_LINES:]
    hidden = [note for note in notes if not note.is_essential and note.text not in texts]
    if hidden:
        count = f"1 note {where}" if len(hidden) == 1 else f"{len(hidden):,} notes {where}"
        last = [texts.pop()] if texts else []
        last += [note.gist for note in hidden if note.gist]
        texts.append(f"{'; '.join(last)} (+{count})" if last else count)
    return [line for line in lines if line.level != "note"] + [Line("note", text) for text in texts], hidden


def details_of(finding: Finding, quote: Quote = str) -> list[Detail]:
    if finding.kind in ("review_remarks", "review_clean"):
        return [Detail("The reviewer says", finding.output, is_prose=True)]
    if not finding.remark:
        return [Detail(finding.describe(quote), finding.output)]
    details = []
    if len(finding.remark) > SHOWN_REMARK:
        details.append(Detail("The reviewer's whole remark", finding.remark, is_prose=True))
    if finding.test_source:
        details.append(Detail(finding.describe_test(quote), finding.test_source))
        details.append(Detail("Its failure", finding.output))
    return details


def _gist_of(finding: Finding) -> str:
    if finding.kind != "ci_checks_not_run":
        return ""
    checks = "check" if finding.count == 1 else "checks"
    return f"{finding.count:,} {checks} of CI did not run here"


def _rank(finding: Finding) -> tuple[int, bool, bool, bool]:
    is_routine = finding.is_minor or finding.kind == "passes_either_way"
    return list(MARKS).index(finding.level), finding.kind != "no_verdict", finding.kind not in VERDICTS, is_routine
