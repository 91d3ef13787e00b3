"""At a completion or a call of `verify`, check the agent's files, and send the daemon the verdict."""

import logging
from collections.abc import Callable, Collection
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from postroom.checking.findings import Finding
from postroom.checking.steps.api import Completion, Judgement, judge_step, list_claims
from postroom.core.check_requests import CheckProgress, CheckRequest, Start
from postroom.core.files import warn_on_error
from postroom.core.redaction import Redactor
from postroom.core.repository import repository_name
from postroom.core.work import Work
from postroom.errors import PostroomError
from postroom.git.patches import MAX_SHOWN_BYTES, compare
from postroom.git.repository import Repository
from postroom.git.uncommitted import UnresolvedConflicts
from postroom.provisioning.settings import read_secret_files
from postroom.terminal.checker.connection import Connection, is_daemon_away
from postroom.terminal.checker.execution.background import BackgroundChecks
from postroom.terminal.checker.execution.runner import Result
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.claim_log import ClaimLog
from postroom.terminal.checker.git_state.submission import Submission
from postroom.terminal.checker.handlers.earlier_pass import find_earlier_pass, keep_catalog
from postroom.terminal.checker.handlers.membership import Membership
from postroom.terminal.checker.handlers.replies import add_reply, send_back_for_merge
from postroom.terminal.checker.launch.preflight import warn_of_neighbours
from postroom.terminal.checker.launch.start import Launch

_EDITED = "The files were edited during the check. Those edits are neither checked nor handed over"
_OUT_OF_DATE = "This report is out of date: it is about {revision}, and your files have changed since.\n"

logger = logging.getLogger(__name__)


class CompletionHandler:
    """Answers the requests of the kinds `completion` and `verify`. `_check` has the steps in their order.

    The main loop passes a request again and again until its check has ended. Its files are read only the first time.
    """

    def __init__(
        self,
        launch: Launch,
        connection: Connection,
        checks: BackgroundChecks,
        *,
        find_folder: Callable[[str | None], AgentFolder],
    ) -> None:
        self._launch = launch
        self._connection = connection
        self._checks = checks
        self._find_folder = find_folder
        self._membership = Membership(launch, connection)
        self.submissions: dict[str, Submission] = {}
        """The files of each request that has no answer yet, by its id."""
        self._sent_progress: dict[str, CheckProgress | None] = {}

    def keep_only(self, ids: Collection[str]) -> None:
        """Forget the requests that the daemon has withdrawn."""
        self.submissions = {id: submission for id, submission in self.submissions.items() if id in ids}
        self._sent_progress = {id: progress for id, progress in self._sent_progress.items() if id in ids}

    def try_to_answer(self, request: CheckRequest) -> bool:
        """Send the verdict, or return False while the check runs. Raise Unavailable while the daemon is away."""
        work = Work(agent=request.agent, verdict="unchecked", check=self._launch.shown_command)
        try:
            answer = self._check(request, work)
        except UnresolvedConflicts as error:
            work = replace(work, verdict="failed", summary=str(error))
            answer = _as_json(Judgement(work, is_refused=True, text=str(error)))
        except Exception as error:  # the daemon asks the person about an answer without findings
            if is_daemon_away(error):
                raise
            logger.exception("a request could not be answered")
            work = replace(work, summary=Redactor(self._launch.secrets).text(_describe_error(error)))
            answer = _as_json(Judgement(work, is_refused=True, text=work.describe()))
        if answer is None:
            return False
        self._connection.answer(request.id, answer)
        self.submissions.pop(request.id, None)
        return True

    def _check(self, request: CheckRequest, work: Work) -> dict[str, Any] | None:
        """Return the answer for the daemon, or None while the check runs."""
        # 1. Conclude a merge that the claim has begun, and commit the files.
        if request.id not in self.submissions:
            folder = self._find_folder(request.directory)
            worktree = self._membership.find_worktree(request, folder)
            if worktree and (conflict := worktree.conclude_merge()):
                work = replace(work, verdict="incomplete", summary="merging the next earlier step has left conflicts")
                topic = f"conflict:{folder.git.resolve('MERGE_HEAD')}"
                return _as_json(Judgement(work, is_refused=True, text=f"{conflict}.", topics=[topic]))
            self.submissions[request.id] = self._submit(request, folder, is_moved=bool(worktree))
        submission = self.submissions[request.id]
        completion = self._describe(request, submission, work)

        # 2. Run no test on files that lack an earlier step.
        if refusal := send_back_for_merge(submission, completion):
            return _as_json(refusal)

        # 3. Start the check, or ask whether it has ended.
        result = self._find_result(request, submission, completion.work)
        if result is None:
            self._send_progress(request, submission, completion.work)
            return None

        # 4. Decide. The agent may have edited its files during the check.
        is_outdated = bool(result.outcome) and not self._find_folder(str(submission.root)).has_tree(submission.tree)
        judgement = self._judge(request, submission, result, completion, is_outdated=is_outdated)

        # 5. Put accepted work on its branch.
        if request.kind == "completion" and not judgement.is_refused:
            judgement = judgement._replace(work=self._hand_over(request, submission, judgement.work))
        report = self._write_report(request, submission, result, judgement)
        return _as_json(judgement) | {"report": report, "is_outdated": is_outdated}

    def _submit(self, request: CheckRequest, folder: AgentFolder, *, is_moved: bool) -> Submission:
        commit = request.plan_start.commit if is_moved and request.plan_start else self._launch.head
        at_launch = Start(commit=commit, head=commit, time=self._launch.time)
        claims = ClaimLog(Path(self._launch.sandbox.data), folder.root).read()
        return folder.submit(request, at_launch, claims, is_moved=is_moved)

    def _describe(self, request: CheckRequest, submission: Submission, work: Work) -> Completion:
        """Return what the agent says of its work, with where that work is."""
        work = replace(
            work,
            directory=str(submission.root),
            clone=str(Repository(submission.root).main_folder),
            repository=repository_name(submission.root),
            branch=submission.branch,
            commit=submission.commit,
            is_uncommitted=submission.commit != submission.head,
            subfolder=self._launch.subfolder,
            is_sandboxed=self._launch.confinement.is_sandboxed,
            base=submission.base.commit,
            is_whole_plan=submission.is_whole_plan,
        )
        name = request.name or str(request.todo_id)
        claims = list_claims(request.requirements, request.tests, agent=request.agent, lineage=request)
        return Completion(work=work, name=name, result=request.result, told=request.told, claims=claims)

    def _find_result(self, request: CheckRequest, submission: Submission, work: Work) -> Result | None:
        is_started = request.id in self._sent_progress
        if not is_started and (earlier := find_earlier_pass(self._connection, request, submission, work)):
            return earlier
        return self._checks.result_of(submission)

    def _send_progress(self, request: CheckRequest, submission: Submission, work: Work) -> None:
        """Say how far the check is, if that is news. The work is sent too, since a person may accept it unchecked."""
        progress = self._checks.progress_of(submission)
        if request.id in self._sent_progress and self._sent_progress[request.id] == progress:
            return
        answer = _as_json(Judgement(replace(work, verdict="checking"), text="Checking"))
        self._connection.answer(request.id, answer | {"progress": asdict(progress) if progress else None})
        self._sent_progress[request.id] = progress

    def _judge(
        self,
        request: CheckRequest,
        submission: Submission,
        result: Result,
        completion: Completion,
        *,
        is_outdated: bool,
    ) -> Judgement:
        """Return the verdict, with the warnings about the agent's folder and the text for the agent."""
        work = completion.work
        warnings = [*submission.warnings, *result.warnings, *result.refusals]
        if warning := warn_of_neighbours(self._connection.list_agents(), name=request.agent, root=submission.root):
            warnings.append(warning)
        if is_outdated and request.kind == "completion":
            warnings.append(_EDITED)
        if work.is_uncommitted and result.findings:
            result = replace(result, findings=[*result.findings, Finding("uncommitted_work", commit=submission.head)])
        work = replace(work, warnings=warnings, check=None if result.lacks_tests else work.check)
        completion = replace(completion, work=work)
        judgement = add_reply(judge_step(submission, result, completion), submission, result, completion)
        if is_outdated:
            return judgement._replace(text=_OUT_OF_DATE.format(revision=work.revision) + judgement.text)
        return judgement

    def _hand_over(self, request: CheckRequest, submission: Submission, work: Work) -> Work:
        """Return accepted work with the branch that has it from now on."""
        with warn_on_error(__name__, "the work is handed over, but on no branch"):
            worktree = self._membership.find_worktree(request, self._find_folder(str(submission.root)))
            if worktree and (branch := worktree.hand_over(submission.commit, head=submission.head)):
                return replace(work, branch=branch, is_uncommitted=False)
        return work

    def _write_report(
        self, request: CheckRequest, submission: Submission, result: Result, judgement: Judgement
    ) -> dict[str, Any]:
        git = Repository(submission.root)
        report: dict[str, Any] = {
            "findings": [asdict(finding) for finding in judgement.findings],
            "base": submission.reported_base.commit,
            "catalog": keep_catalog(request, submission, result),
        }
        redactor = Redactor(self._launch.secrets | read_secret_files(git))
        with warn_on_error(__name__, "the report has no diff"):  # a huge one may take too long
            diff = compare(git, submission.reported_base.commit, submission.commit, MAX_SHOWN_BYTES)
            report |= {"diff": redactor.text(diff.patch), "is_diff_cut": diff.truncated}
        return report


def _describe_error(error: Exception) -> str:
    """Return Postroom's own failure in words. Only an unexpected error needs its type."""
    if isinstance(error, OSError | PostroomError):
        return str(error)
    return f"{type(error).__name__}: {error}"


def _as_json(judgement: Judgement) -> dict[str, Any]:
    return {
        "work": asdict(judgement.work),
        "text": judgement.text,
        "is_refused": judgement.is_refused,
        "question": judgement.question,
        "topics": list(judgement.topics),
    }
