"""Give a review's findings to the author, and keep the tests of those that it fixes."""

import re
from collections.abc import Sequence
from dataclasses import replace

from postroom.checking.execution.verifier import Verifier
from postroom.checking.finding_kinds import SHOWN_REMARK
from postroom.checking.findings import Finding
from postroom.checking.review.execution import FileResult, Side, commit_test, open_side
from postroom.checking.review.findings import test_of
from postroom.checking.review.intake import ReviewTest
from postroom.checking.review.opinions import shorten
from postroom.core.markdown import fenced, quoted
from postroom.git.listings import Listings

HOW_TO_ANSWER = (
    "Postroom adds each of these tests that your work makes pass. To run one yourself, write it to its path. If the "
    "new behavior is intended, leave the test out, and say why in one line of your result: `TEST-FILE: REASON`."
)


def describe_for_author(finding: Finding) -> str:
    if not finding.remark:
        return f"{finding.describe()}:\n{quoted(finding.output)}"
    remark = quoted(f"{finding.place} {finding.remark}".strip())
    if not finding.test_source:
        return f"An opinion that no test confirms:\n{remark}"
    if finding.reply:
        remark += f"\n\nYour earlier reply still stands:\n{quoted(finding.reply)}"
    return f"{remark}\n\n{finding.describe_test()}:\n{fenced(finding.test_source)}\n{fenced(finding.output)}"


def with_reply(finding: Finding, description: str) -> Finding:
    """Add the line of the author's description that names a finding's failing test."""
    if finding.test_source:
        name = re.escape(finding.test_file.rpartition("/")[2])
        for line in reversed(description.splitlines()):
            if re.search(rf"(?<![\w.-]){name}", line):
                reply = re.sub(rf"^[-*\s]*\S*{name}[`*]*:[*\s]*", "", line)
                return replace(finding, reply=shorten(reply, SHOWN_REMARK))
    return finding


def list_forgotten_tests(
    findings: Sequence[Finding], verifier: Verifier, *, old: str | None, new: str
) -> list[ReviewTest]:
    """Return the tests that the commit `new` has made pass, but does not have. Raise OSError.

    `old` is the commit before it, unless all the tests are known to fail there.
    """
    present = Listings(verifier.git).entries(new)
    names = {verifier.sanitize(check.name): check.name for check in verifier.recipe.checks}
    missing = [
        finding
        for finding in findings
        if finding.test_source and finding.test_file not in present and finding.check in names
    ]
    if not missing:
        return []

    def run(side: Side, finding: Finding) -> FileResult:
        return side.run(ReviewTest(finding.test_place or finding.test_file, finding.test_source), names[finding.check])

    with_tests = new  # if all pass, this is the tree that is checked next, which then needs no second setup
    for finding in missing:
        with_tests = commit_test(verifier.git, with_tests, test_of(finding))
    with open_side(verifier, with_tests, "the change") as side:
        fixed = [finding for finding in missing if run(side, finding).passes]
    if fixed and old:
        with open_side(verifier, old, "the change before this turn") as side:
            fixed = [finding for finding in fixed if run(side, finding).fails]
    return [test_of(finding) for finding in fixed]
