"""Spare a plan's last step its runs, if an earlier step's report is about the same files and the same base."""

from typing import Any

from pydantic import TypeAdapter

from postroom.checking.findings import Finding
from postroom.checking.outcome import Outcome
from postroom.checking.steps.api import Catalog
from postroom.core.check_requests import CheckRequest
from postroom.core.work import Work, select_fields
from postroom.git.repository import Repository
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.execution.runner import Result
from postroom.terminal.checker.git_state.submission import Submission

MAX_KEPT_TESTS = 20_000
"""A larger catalog could exceed the limit of a request."""
_CATALOG = TypeAdapter(Catalog)


def find_earlier_pass(
    connection: Connection, request: CheckRequest, submission: Submission, work: Work
) -> Result | None:
    """`work` says how this step would be checked."""
    if not (request.plan_start and submission.is_whole_plan) or submission.losses:
        return None
    git = Repository(submission.root)
    for step in request.predecessors:
        earlier = step.work
        is_clean_pass = step.is_trusted and earlier.is_tested and not earlier.lasting_warnings and not earlier.run_id
        is_same_check = (earlier.check, earlier.subfolder) == (work.check, work.subfolder)
        if is_clean_pass and is_same_check and _has_tree(git, earlier.commit, submission.tree):
            report = connection.read_report(step.todo_id)
            has_catalog = report["catalog"] or not request.requirements
            if has_catalog and _has_tree(git, report["base"], git.tree_of(submission.reference.commit)):
                findings = [Finding(**select_fields(Finding, values)) for values in report["findings"]]
                findings = [finding for finding in findings if finding.kind != "uncommitted_work"]
                catalog = _CATALOG.validate_python(report["catalog"] or {})
                return Result(outcome=Outcome.PASSED, findings=findings, counts=earlier.tests, catalog=catalog)
    return None


def keep_catalog(request: CheckRequest, submission: Submission, result: Result) -> dict[str, Any] | None:
    """Return what a report needs, so that the last step can confirm its requirements without a run."""
    start = request.plan_start
    if not (start and request.plan_has_requirements and result.outcome is Outcome.PASSED):
        return None
    if sum(1 + len(entry.cases) for entry in result.catalog.entries) > MAX_KEPT_TESTS:
        return None
    git = Repository(submission.root)
    is_about_plan = submission.is_whole_plan or _has_tree(git, start.commit, git.tree_of(submission.base.commit))
    return dict(_CATALOG.dump_python(result.catalog, exclude_defaults=True)) if is_about_plan else None


def _has_tree(git: Repository, commit: str | None, tree: str) -> bool:
    return bool(commit and git.resolve(commit) and git.tree_of(commit) == tree)
