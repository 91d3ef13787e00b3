"""The sentence and the level of each kind of finding."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING
from urllib.parse import unquote

from postroom.core.browser_steps import ANONYMOUS, SEPARATOR

if TYPE_CHECKING:
    from postroom.verify.evidence.model import Finding, Kind, Level, Omission

OMISSIONS: dict[Omission, str] = {
    "bottom": "the bottom of a page that is too long",
    "side": "the side of a page that is too wide",
    "overflow": "content that is scrolled or cut off inside an element",
    "frame": "a frame from outside the application",
    "loading": "data that was still loading",
}
"""What a screenshot may leave out."""
SHOWN_PATHS = 5
SHOWN_CHARACTERS = 200
SHOWN_REMARK = 600
_WORDS: dict[Kind, tuple[Level, str]] = {
    "merged": ("note", "The change was checked as merged into {base} at {commit}"),
    "clean_checkout": ("note", "The checks ran in a clean checkout"),
    "setup_reused": (
        "note",
        "Setup was not repeated, because none of the files that it read has changed. Setup may also depend "
        "on files in ways that Postroom cannot observe",
    ),
    "check_passes": ("good", "{check} passes"),
    "check_fails": ("failure", "{check} fails"),
    "check_killed": ("failure", "{check} did not finish: {reason}"),
    "check_excused": ("note", "{check}: {number} {tests_pass}{skipped}, and every failing test also fails on {base}"),
    "base_passes": ("good", "{check} passes on {base}"),
    "base_fails": ("note", "{check} fails on {base}"),
    "flaky": ("warning", "{check} failed and then passed on the same files"),
    "new_failures": ("failure", "{tests} {fails} here, and not on {base}"),
    "different_failures": ("failure", "{tests} {fails} differently here than on {base}"),
    "dropped_failures": ("warning", "{tests} failed on {base}, and {is} now gone or skipped"),
    "old_failures": ("note", "{tests} {fails} here and on {base}"),
    "ignored_failures": ("warning", "{tests} {fails}, although {check} exits with 0"),
    "mended_tests": ("good", "{tests} {fails} on {base}, and {passes} now"),
    "gone_tests": ("warning", "{tests} passed on {base}, and {is} gone or not run"),
    "skipped_tests": ("warning", "{tests} passed on {base}, and {is} now skipped"),
    "fails_without_fix": (
        "note",
        "{check} fails on {base} with the changed test files; its exit code does not show which tests ran, or why",
    ),
    "unloaded_without_fix": (
        "note",
        "Without the fix, {tests} cannot run to the end (for example, for lack of a new import or function)",
    ),
    "passes_without_fix": ("warning", "{check} also passes without the fix, with the changed test files ({paths})"),
    "passes_either_way": ("note", "No test newly fails without the fix, with the changed test files ({paths})"),
    "new_tests_pass": ("note", "New or changed: {tests} {passes}, and {was} not tried on {base}"),
    "new_tests_skipped": ("warning", "New or changed: {tests} {is} skipped, or expected to fail"),
    "lines_run": ("good", "Tests cover {number} of {total} changed {lines}"),
    "lines_partly_measured": ("note", "Tests cover {number} of {total} changed {lines}; the rest is not measured"),
    "lines_on_import": ("note", "The changed code in {paths} runs on import, so its coverage shows nothing"),
    "single_lines_not_run": ("note", "Tests cover {number} of {total} changed {lines}. Not run: {names}"),
    "lines_not_run": ("warning", "Tests cover {number} of {total} changed {lines}. Not run: {names}"),
    "not_examined": ("note", "While a check fails, no lines are measured, and no tests are tried without the fix"),
    "lines_not_measured": ("note", "Not measured: {paths}"),
    "old_tests_not_compared": (
        "note",
        "{check}: {count} of the unchanged test functions {passes}, and {was} not run on {base}",
    ),
    "old_tests_pass": ("note", "{check} also passes with the previous version of {paths}"),
    "old_tests_fail": ("warning", "{check} fails on this change with the previous version of {paths}"),
    "old_tests_still_fail": ("warning", "With the previous version of {paths}, {check} fails here and on {base}"),
    "no_test_ran": ("warning", "{check} ran no test"),
    "no_test_seen": ("note", "No test was seen in {check}, so only its exit code counts"),
    "rest_unobserved": (
        "note",
        "The failures on {base} do not excuse {check}: something else fails too, or later steps may not have run",
    ),
    "later_linters_unobserved": (
        "warning",
        "If {check} stops at its first failure, its later steps have not run. "
        "To be sure, make each linter's own command a check",
    ),
    "linter_unclear": (
        "failure",
        "{check} objects to {paths} on {base} too, but its output does not tell old mistakes from new ones. "
        "Fix all of them in the files that this change edits",
    ),
    "linter_cut": ("note", "{check} counts more findings than it lists. To have them compared, let it list all"),
    "not_run": ("warning", "Not run, as far as the test reports show: {paths}"),
    "other_files_not_run": ("note", "No check has reported results for these unchanged test files: {paths}"),
    "uncovered": ("warning", "No check covers {paths}"),
    "recipe_unproved": (
        "warning",
        "CI has changed ({paths}), and the checks have not been tried against it yet; to do that now, run {update}",
    ),
    "recipe_outdated": (
        "warning",
        "CI has changed ({paths}), and the checks no longer match it; to update them, run {update}",
    ),
    "ci_checks_not_run": ("note", "Not run here: {names}"),
    "no_tests": ("note", "No test file has changed"),
    "only_tests": ("note", "Only tests have changed ({paths})"),
    "ignored_files": (
        "warning",
        "The check ran with ignored files of the agent, which a fresh clone would not have ({paths})",
    ),
    "clean_checkout_fails": (
        "warning",
        "{check} fails in a clean checkout, and passes only with the agent's own files",
    ),
    "report_unread": ("note", "Only the exit code of {check} counts, and not its test report: {reason}"),
    "base_unobserved": ("note", "{check} has no result on {base}: {reason}"),
    "new_tests_unobserved": ("note", "It is not known whether the new tests fail without the fix: {reason}"),
    "old_tests_unobserved": ("note", "It is not known whether the previous version of {paths} passes: {reason}"),
    "deleted_tests": ("warning", "Deletes {paths}"),
    "removed_lines": ("warning", "Removes or changes {number} {lines} of existing tests ({paths})"),
    "ci": ("warning", "Changes CI ({paths})"),
    "check_configuration": ("warning", "Changes files that may configure the check ({paths})"),
    "dependencies": ("warning", "Changes files that may declare dependencies ({paths})"),
    "new_dependencies": ("warning", "Adds a dependency on {names}"),
    "inline_tests_changed": ("warning", "Changes what a test inside a source file expects ({names})"),
    "suppressions": ("warning", "Silences a linter, a type checker or coverage ({names})"),
    "submodule_unpushed": (
        "warning",
        "The commit {commit} of the submodule {paths} is not pushed, as far as can be seen from here, so a recursive "
        "clone would fail; to push it, run {reason}",
    ),
    "new_files": ("note", "Adds {paths}"),
    "review_reproduced": ("warning", "Reproduced by a test{place}: {remark}"),
    "review_example": ("note", "An opinion with an example{place}: {remark}"),
    "review_opinion": ("note", "An opinion without a test{place}: {remark}"),
    "review_fixed": ("good", "Fixed after a review, and {test_file} now passes: {remark}"),
    "review_lapsed": ("note", "{test_file} does not confirm its finding any more, since {reason}. It was: {remark}"),
    "review_unconfirmed": ("note", "{count} of the reviewer's tests {was} not confirmed, and {is} left out"),
    "review_clean": ("note", "The reviewing agent has no new findings"),
    "review_remarks": ("note", "The reviewing agent has untested remarks{place}"),
    "review_unobserved": ("warning", "The review has no result: {reason}"),
    "page_changed": ("note", "Screenshots of {paths} on {base}, and with this change"),
    "page_same": ("note", "Screenshots of {paths}, which are the same on {base} and with this change"),
    "page_new": ("note", "Screenshot of {paths}, which is new: on {base} it answers 404"),
    "page_unobserved": ("note", "No screenshot of {paths} with this change: {reason}"),
    "page_base_unobserved": ("note", "No screenshot of {paths} on {base}: {reason}"),
    "page_cut": ("note", "{paths} is too long for a screenshot, which shows only its top"),
    "preview_failed": ("note", "No screenshots of {paths}: {reason}"),
    "preview_refused": ("note", "The screenshots lack content from {paths}, which the sandbox refused"),
    "pages_pending": ("note", "Screenshots of {paths} are not taken yet"),
    "merge_conflict": ("warning", "The merge into {base} at {commit} has conflicts, and is not checked ({paths})"),
    "merge_unobserved": ("warning", "The merge into {base} at {commit} is not checked: {reason}"),
}
_WORDS_WITH_REPORT: dict[Kind, tuple[Level, str]] = {
    "check_passes": ("good", "{check}: {number} {tests_pass}{skipped}"),
    "check_fails": ("failure", "{check} fails in {tests}"),
    "flaky": ("warning", "{tests} {is} flaky: {it} both failed and passed on the same files"),
    "passes_either_way": ("note", "New or changed: {tests} {passes} with and without the fix"),
    "new_tests_unobserved": ("note", "It is not known whether {tests} {fails} without the fix: {reason}"),
    "fails_without_fix": ("good", "{tests} {fails} without the fix"),
    "passes_without_fix": ("warning", "{tests} also {passes} without the fix"),
    "old_tests_fail": ("warning", "The previous version of {tests} fails on this change"),
    "old_tests_still_fail": ("warning", "The previous version of {tests} fails here and on {base}"),
}
"""A test report shows more than an exit code."""
_SINGULAR = {"fails": "fails", "passes": "passes", "is": "is", "was": "was", "it": "it"}
_PLURAL = {"fails": "fail", "passes": "pass", "is": "are", "was": "were", "it": "they"}


def describe(finding: Finding, literal: Callable[[str], str], prose: Callable[[str], str]) -> str:
    shown = (finding.tests or finding.names or finding.paths)[:SHOWN_PATHS]
    while len(shown) > 1 and sum(map(len, shown)) > SHOWN_CHARACTERS:
        shown.pop()
    if finding.kind == "ci_checks_not_run":  # no other place has the rest
        shown = finding.names
    names = ", ".join(map(literal, shown))
    if finding.count > len(shown):
        names += f" and {finding.count - len(shown):,} more"
    _, template = level_and_template(finding)
    unnamed_check = "The check" if template.startswith("{") else "the check"
    fields = {
        "paths": names,
        "tests": names,
        "names": names,
        "count": f"{finding.count:,}",
        "total": f"{finding.total:,}",
        "reason": literal(finding.reason) if finding.reason else "",
        "check": literal(finding.check) if finding.check else unnamed_check,
        "base": literal(finding.base) if finding.base else "the base",
        "update": literal("postroom init --update"),
        "commit": finding.commit[:7],
        "number": f"{finding.number:,}",
        "skipped": f" ({finding.skipped:,} skipped)" if finding.skipped else "",
        "tests_pass": "test passes" if finding.number == 1 else "tests pass",
        "lines": "line" if (finding.total or finding.number) == 1 else "lines",
    }
    if finding.kind.startswith("review_"):
        fields |= _review_fields(finding, literal, prose)
    verbs = _SINGULAR if finding.count == 1 else _PLURAL
    if finding.addresses:
        return _caption(finding, template, fields, literal)
    return template.format_map(fields | verbs)


def describe_test(finding: Finding, literal: Callable[[str], str]) -> str:
    on_base = "passes" if finding.kind == "review_reproduced" else "cannot run"
    return f"{literal(finding.test_file)} {on_base} on {literal(finding.base)}, and fails on this change"


def _review_fields(finding: Finding, literal: Callable[[str], str], prose: Callable[[str], str]) -> dict[str, str]:
    place = f", at {literal(finding.place)}" if finding.place else ""
    if finding.is_earlier and not finding.reply:
        place += " (still failing)" if finding.test_file else " (before the author's last change)"
    remark = _on_one_line(finding.remark)
    if finding.kind == "review_reproduced" and finding.reason:
        remark += f". {finding.reason}"
    if finding.reply:
        remark += f". The author keeps this, and says: {_on_one_line(finding.reply)}"
    return {"place": place, "remark": prose(remark), "test_file": literal(finding.test_file)}


def _caption(finding: Finding, template: str, fields: dict[str, str], literal: Callable[[str], str]) -> str:
    """Describe a page by the address that was seen, which may not be the one that was asked for."""
    [page] = finding.paths
    steps = page.split(SEPARATOR)
    start = steps[1] if steps[0] == ANONYMOUS else steps[0]
    subject = start
    if "after" in finding.pictures and unquote(finding.addresses.get("after", start)) != unquote(start):
        subject = finding.addresses["after"]
    sentences = [template.format_map(fields | {"paths": literal(subject)})]
    if steps[-1] == start != subject:
        sentences.append(f"{literal(start)} redirects there")
    if finding.has_login or len(steps) > 1:
        login = ["log in"] if finding.has_login else []
        sentences.append(f"Steps: {' → '.join([*login, *map(literal, steps)])}")
    for side, tree in (("before", f"On {fields['base']}"), ("after", "With this change")):
        address = finding.addresses.get(side, subject)
        if unquote(address) != unquote(subject):
            sentences.append(f"{tree}, the browser ended at {literal(address)}")
    if finding.left_out:
        sentences.append(describe_omissions(finding.left_out))
    return ". ".join(sentences)


def level_and_template(finding: Finding) -> tuple[Level, str]:
    if finding.kind == "check_fails" and finding.reason:
        return "failure", "{check} did not start: {reason}"
    if finding.kind == "check_fails" and finding.names:
        return "failure", "{check} has findings that {base} does not have: {names}"
    if finding.kind == "check_excused" and finding.total:
        return "note", "{check} fails here and on {base}, with no new finding ({total} old)"
    if finding.kind == "check_excused" and finding.count:
        return "note", "{check}: {number} {tests_pass}{skipped}, and {count} {fails} as on {base}"
    if finding.kind == "old_failures" and finding.reason:
        return "note", f"{_WORDS[finding.kind][1]}. {{reason}}"
    if finding.kind == "gone_tests" and finding.number:
        return "warning", "{tests} passed on {base} with more cases than now ({number} more)"
    if finding.kind == "lines_not_run" and len(finding.output.splitlines()) > finding.count:  # stored by release 0.6
        return "warning", f"{_WORDS[finding.kind][1]}, and shorter stretches"
    has_report = finding.tests or (finding.kind == "check_passes" and finding.number)
    if has_report and finding.kind in _WORDS_WITH_REPORT:
        return _WORDS_WITH_REPORT[finding.kind]
    return _WORDS[finding.kind]


def describe_omissions(left_out: Sequence[Omission]) -> str:
    return f"Not shown: {'; '.join(OMISSIONS[omission] for omission in left_out)}"


def _on_one_line(remark: str) -> str:
    line = " ".join(remark.split()).removesuffix(".")
    return line if len(line) <= SHOWN_REMARK else f"{line[:SHOWN_REMARK]}…"
