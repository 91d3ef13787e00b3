"""Spare a plan's last step its runs, if an earlier step's report is about the same files and the same base."""

from postroom.checking.verify.evidence.model import Finding
from postroom.checking.verify.outcome import Outcome
from postroom.core.check_requests import CheckRequest
from postroom.core.work import Work, select_fields
from postroom.git.repository import Repository
from postroom.terminal.checker.connection import Connection
from postroom.terminal.checker.running import Result
from postroom.terminal.checker.submission import Submission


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
            if _has_tree(git, report["base"], git.tree_of(submission.reference.commit)):
                findings = [Finding(**select_fields(Finding, values)) for values in report["findings"]]
                findings = [finding for finding in findings if finding.kind != "uncommitted_work"]
                return Result(outcome=Outcome.PASSED, findings=findings, counts=earlier.tests)
    return None


def _has_tree(git: Repository, commit: str | None, tree: str) -> bool:
    return bool(commit and git.resolve(commit) and git.tree_of(commit) == tree)
