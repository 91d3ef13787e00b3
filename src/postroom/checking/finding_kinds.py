"""The kinds of findings, each with its level and the template of its sentence."""

from collections.abc import Sequence
from typing import Literal

Kind = Literal[
    "merged", "clean_checkout", "check_passes", "check_fails", "check_excused", "base_passes", "base_fails", "flaky",
    "new_failures", "old_failures", "ignored_failures", "mended_tests", "gone_tests", "skipped_tests",
    "fails_without_fix", "unloaded_without_fix", "passes_without_fix",
    "old_tests_pass", "old_tests_fail", "old_tests_still_fail",
    "no_test_ran", "not_run", "uncovered", "no_tests", "only_tests", "ignored_files", "clean_checkout_fails",
    "report_unread", "base_unobserved", "new_tests_unobserved", "old_tests_unobserved",
    "deleted_tests", "removed_lines", "ci", "check_configuration", "dependencies", "new_files", "lost_expectations",
    "different_failures", "dropped_failures", "passes_either_way", "new_tests_pass", "new_tests_skipped",
    "lines_run", "single_lines_not_run", "lines_not_run", "lines_not_measured", "other_files_not_run",
    "inline_tests_changed", "suppressions", "new_dependencies", "setup_reused", "not_examined",
    "review_clean", "review_remarks", "review_unobserved", "review_skipped", "review_outdated",
    "review_untested",
    "review_reproduced", "review_example", "review_opinion", "review_unconfirmed", "review_fixed", "review_lapsed",
    "lines_partly_measured", "lines_on_import", "submodule_unpushed", "ended_early", "run_unexplained",
    "submodule_differs", "submodule_edited", "submodule_plain", "submodule_moved_back",
    "page_changed", "page_same", "page_new", "page_unobserved", "page_base_unobserved", "page_cut",
    "preview_failed", "preview_refused", "pages_pending", "merge_conflict", "merge_unobserved",
    "recipe_unproved", "recipe_outdated", "check_killed", "ci_checks_not_run",
    "no_test_seen", "rest_unobserved", "later_linters_unobserved", "linter_unclear", "linter_cut",
    "old_tests_not_compared", "installed_environment", "installed_may_be_old", "build_may_be_old", "uncommitted_work",
    "no_verdict", "still_skipped", "lost_work", "unplanned_changes", "requirement",
    "other_server", "migration_not_run", "migration_unobserved", "unstable_failures",
]  # fmt: skip
Level = Literal["good", "failure", "warning", "note"]
Omission = Literal["bottom", "side", "overflow", "frame", "loading"]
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
NOT_CHECKED = "Not checked: {check} needs packages from {registries}, and a fork's code does not get that login"
WORDS: dict[Kind, tuple[Level, str]] = {
    "merged": ("note", "The change was checked as merged into {base} at {commit}"),
    "clean_checkout": ("note", "The checks ran in a clean checkout"),
    "installed_environment": ("note", "The checks ran with the installed environment"),
    "installed_may_be_old": ("note", "Nothing was installed for the changed {paths}"),
    "build_may_be_old": (
        "warning",
        "Some tests may have run an old build or an installed copy of {paths}; to rule that out, build or install it "
        "in the test command",
    ),
    "other_server": ("warning", "The tests talked to a server that runs the code in {names}, not this change"),
    "uncommitted_work": ("note", "The checks ran on {commit} with its uncommitted work"),
    "setup_reused": ("note", "Setup was not run again, since the change does not seem to affect what it installs"),
    "check_passes": ("good", "{check} passes"),
    "check_fails": ("failure", "{check} fails"),
    "no_verdict": ("failure", "{check} gives no verdict"),
    "check_killed": ("failure", "{check} did not finish: {reason}"),
    "check_excused": ("note", "{check}: {number} {tests_pass}{skipped}, and every failing test also fails on {base}"),
    "base_passes": ("good", "{check} passes on {base}"),
    "base_fails": ("note", "{check} fails on {base}"),
    "flaky": ("warning", "{check} failed and then passed on the same files"),
    "new_failures": ("failure", "{tests} {fails} here, and not on {base}"),
    "different_failures": ("failure", "{tests} {fails} differently here than on {base}"),
    "dropped_failures": ("warning", "{tests} failed on {base}, and {is} now gone or skipped"),
    "unstable_failures": ("warning", "{tests} {fails} with other values in each run, which could hide a new failure"),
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
    "still_skipped": ("note", "Changed: {tests} {was} already skipped on {base}, or expected to fail"),
    "lines_run": ("good", "Tests cover {number} of {total} changed {lines}"),
    "lines_partly_measured": ("note", "Tests cover {number} of {total} changed {lines}; the rest is not measured"),
    "lines_on_import": ("note", "The changed code in {paths} runs on import, so its coverage shows nothing"),
    "single_lines_not_run": ("note", "Tests cover {number} of {total} changed {lines}. Not run: {names}"),
    "lines_not_run": ("warning", "Tests cover {number} of {total} changed {lines}. Not run: {names}"),
    "migration_not_run": ("warning", "No test ran the new migration{s} {paths}"),
    "migration_unobserved": ("warning", "It is not known whether a test ran the new migration{s} {paths}"),
    "not_examined": ("note", "Since a check fails, there is no coverage, and no test was tried without the fix"),
    "lines_not_measured": ("note", "Not measured: {paths}"),
    "old_tests_not_compared": (
        "note",
        "{check}: since {it} {passes} here, {count} of the unchanged test functions {was} not also run on {base}",
    ),
    "old_tests_pass": ("note", "{check} also passes with the previous version of {paths}"),
    "old_tests_fail": ("warning", "{check} fails on this change with the previous version of {paths}"),
    "old_tests_still_fail": ("warning", "With the previous version of {paths}, {check} fails here and on {base}"),
    "no_test_ran": ("warning", "{check} ran no test"),
    "no_test_seen": ("note", "No test was seen in {check}, so only its exit code counts"),
    "rest_unobserved": (
        "note",
        "Besides the old failures of {check} on {base}, something else fails too, or later steps may not have run",
    ),
    "later_linters_unobserved": (
        "warning",
        "If {check} stops at its first failure, its later steps have not run. "
        "To be sure, make each linter's own command a check",
    ),
    "linter_unclear": (
        "failure",
        "{check} reports problems in {paths} on {base} too, but its output does not tell old mistakes from new ones. "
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
    "ci_checks_not_run": ("note", "In CI, but not run here: {names}"),
    "no_tests": ("note", "No test file has changed"),
    "only_tests": ("note", "Only tests have changed ({paths})"),
    "ignored_files": (
        "warning",
        "The check ran with ignored files of the agent, which a fresh clone would not have ({paths})",
    ),
    "clean_checkout_fails": (  # only in the stored runs of earlier releases
        "warning",
        "{check} fails in a clean checkout, and passes only with the agent's own files",
    ),
    "ended_early": ("warning", "{check} exits with 0, but has ended before all its tests had run"),
    "run_unexplained": ("warning", "{check} has a result that no other run explains: {reason}"),
    "report_unread": ("warning", "{check} has no usable test report, and may have ended early: {reason}"),
    "base_unobserved": ("note", "{check} has no result on {base}: {reason}"),
    "new_tests_unobserved": ("note", "It is not known whether the new tests fail without the fix: {reason}"),
    "old_tests_unobserved": ("warning", "It is not known whether the previous version of {paths} passes: {reason}"),
    "requirement": ("note", "{why}"),
    "lost_work": ("warning", "{why}"),
    "unplanned_changes": ("warning", "Some changes since {base} come from no step of the plan: {paths}"),
    "deleted_tests": ("warning", "Deletes {paths}"),
    "removed_lines": ("warning", "Removes or changes {number} {lines} of existing tests ({paths})"),
    "lost_expectations": ("warning", "An expectation is gone from {tests}: {reason}"),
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
    "submodule_differs": ("warning", "The submodule {paths} was not tested at its commit {commit}; run {reason}"),
    "submodule_edited": ("warning", "The submodule {paths} was tested with edits; commit them there, or run {reason}"),
    "submodule_plain": ("warning", "The submodule {paths} is a plain folder, which may be outdated; run {reason}"),
    "submodule_moved_back": ("warning", "Moves the submodule {paths} back to an old commit; to undo it, run {reason}"),
    "new_files": ("note", "Adds {paths}"),
    "review_reproduced": ("warning", "Reproduced by a test{place}: {remark}"),
    "review_example": ("note", "An opinion with an example{place}: {remark}"),
    "review_opinion": ("note", "An opinion without a test{place}: {remark}"),
    "review_fixed": ("good", "Fixed after a review, and {test_file} now passes: {remark}"),
    "review_lapsed": ("note", "{test_file} does not confirm its finding any more, since {reason}. It was: {remark}"),
    "review_unconfirmed": ("note", "{count} of the reviewer's tests {was} not confirmed, and {is} left out"),
    "review_clean": ("note", "The reviewing agent found nothing to report"),
    "review_remarks": ("note", "The reviewing agent has untested remarks{place}"),
    "review_untested": ("warning", "Reproduced by {test_file} before a person's push, and not tested since: {remark}"),
    "review_skipped": ("warning", "The latest changes were not reviewed, since {why}"),
    "review_outdated": ("note", "The changes after the review were not reviewed, since {why}"),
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
WORDS_WITH_REPORT: dict[Kind, tuple[Level, str]] = {
    "check_passes": ("good", "{check}: {number} {tests_pass}{skipped}"),
    "check_fails": ("failure", "{check}: {tests} {fails}"),
    "ended_early": ("warning", "{check} exits with 0, but has no result for {tests}"),
    "flaky": ("warning", "{tests} {is} flaky: {it} both failed and passed on the same files"),
    "passes_either_way": ("note", "New or changed: {tests} {passes} with and without the fix"),
    "new_tests_unobserved": ("note", "It is not known whether {tests} {fails} without the fix: {reason}"),
    "fails_without_fix": ("good", "{tests} {fails} without the fix"),
    "passes_without_fix": ("warning", "{tests} also {passes} without the fix"),
    "old_tests_fail": ("warning", "The previous version of {tests} fails on this change"),
    "old_tests_still_fail": ("warning", "The previous version of {tests} fails here and on {base}"),
}
"""A test report shows more than an exit code."""
SINGULAR = {"fails": "fails", "passes": "passes", "is": "is", "was": "was", "it": "it", "s": ""}
PLURAL = {"fails": "fail", "passes": "pass", "is": "are", "was": "were", "it": "they", "s": "s"}


def describe_omissions(left_out: Sequence[Omission]) -> str:
    return f"Not shown: {'; '.join(OMISSIONS[omission] for omission in left_out)}"


def on_one_line(remark: str) -> str:
    line = " ".join(remark.split()).removesuffix(".")
    return line if len(line) <= SHOWN_REMARK else f"{line[:SHOWN_REMARK]}…"
