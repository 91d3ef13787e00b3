"""Answers the daemon's requests: records the files at a claim, and judges them at a completion."""

import logging
from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from functools import partial
from pathlib import Path
from typing import Any

from postroom.checking.findings import Finding
from postroom.checking.steps.api import Completion, Judgement, judge_step, list_claims
from postroom.core.check_requests import CheckProgress, CheckRequest, Start
from postroom.core.files import warn_on_error
from postroom.core.redaction import Redactor
from postroom.core.repository import repository_name
from postroom.core.work import Work
from postroom.git.patches import MAX_SHOWN_BYTES, compare
from postroom.git.repository import Repository
from postroom.git.uncommitted import UnresolvedConflicts
from postroom.provisioning.installed import list_ignored
from postroom.provisioning.settings import read_secret_files
from postroom.terminal.checker.connection import Connection, is_daemon_away
from postroom.terminal.checker.execution.background import Jobs, describe_error
from postroom.terminal.checker.execution.past_verdicts import describe_check
from postroom.terminal.checker.git_state.agent_folder import AgentFolder
from postroom.terminal.checker.git_state.claim_log import Claim, ClaimLog
from postroom.terminal.checker.git_state.leftovers import inspect_start
from postroom.terminal.checker.git_state.missing_commits import add_what_is_missing
from postroom.terminal.checker.git_state.submission import Submission
from postroom.terminal.checker.handlers.earlier_pass import find_earlier_pass, keep_catalog
from postroom.terminal.checker.handlers.membership import Membership
from postroom.terminal.checker.handlers.replies import add_reply, send_back_for_merge
from postroom.terminal.checker.launch.start import Launch
from postroom.terminal.checker.neighbours import warn_of_neighbours

_EDITED = "The files were edited during the check. Those edits are neither checked nor handed over"
_OUT_OF_DATE = "This report is out of date: it is about {revision}, and your files have changed since.\n"

logger = logging.getLogger(__name__)


class Answers:
    """The files of a request are read once, when it is first seen. Its check may run much later."""

    def __init__(
        self, launch: Launch, connection: Connection, jobs: Jobs, *, find_folder: Callable[[str | None], AgentFolder]
    ) -> None:
        self._launch = launch
        self._connection = connection
        self._jobs = jobs
        self._find_folder = find_folder
        self._membership = Membership(launch, connection)
        self._answered: set[str] = set()
        self._shown: dict[str, CheckProgress | None] = {}
        self.submissions: dict[str, Submission] = {}
        """By the id of each request that has no answer yet."""

    def follow(self, requests: Sequence[CheckRequest]) -> None:
        """Answer what can be answered now, and forget the requests that are gone."""
        ids = {request.id for request in requests}
        self._answered &= ids
        self.submissions = {id: submission for id, submission in self.submissions.items() if id in ids}
        self._shown = {id: progress for id, progress in self._shown.items() if id in ids}
        for request in requests:
            if request.id not in self._answered and self._try_to_answer(request):
                self._answered.add(request.id)
                self.submissions.pop(request.id, None)

    def _try_to_answer(self, request: CheckRequest) -> bool:
        if request.kind == "start":
            self._record_start(request)
            return True
        work = Work(agent=request.agent, verdict="unchecked", check=self._launch.shown_command)
        try:
            answer = self._judge(request, work)
        except UnresolvedConflicts as error:
            work = replace(work, verdict="failed", summary=str(error))
            answer = _as_json(Judgement(work, is_refused=True, text=str(error)))
        except Exception as error:  # the daemon asks the person about an answer without findings
            if is_daemon_away(error):
                raise
            logger.exception("a request could not be answered")
            work = replace(work, summary=Redactor(self._launch.secrets).text(describe_error(error)))
            answer = _as_json(Judgement(work, is_refused=True, text=work.describe()))
        if answer:
            self._connection.answer(request.id, answer)
        return bool(answer)

    def _record_start(self, request: CheckRequest) -> None:
        try:
            folder = self._find_folder(request.directory)
            request = self._membership.add_start(request, folder)
            if refusal := self._membership.find_refusal(request, folder):
                self._connection.record_start(request.id, replace(folder.read_files(), refusal=refusal))
                return
            log = self._open_log(folder)
            folder.fetch_predecessors(request)  # so that they can be merged
            arrival = self._membership.enter(request, folder, log.read())
            start = replace(folder.read_files(), warnings=arrival.warnings if arrival else [])
        except OSError:
            logger.exception("%s has no recorded start, so it is measured from the agent's launch", request.todo_id)
            return
        try:
            claim = Claim(todo_id=request.todo_id, commit=start.commit, ignored=list_ignored(folder.git))
            if arrival:
                is_clean = arrival.is_clean and start.commit == start.head
                log.add(replace(claim, plan_id=request.plan_id, is_clean=is_clean))
            else:
                log.add(claim)
                is_done_here = partial(self._connection.is_done_in, str(folder.root))
                start = inspect_start(folder.git, request, start, log.read(), is_done_here)
                start = add_what_is_missing(folder.git, request, start)
            start = replace(start, check=describe_check(self._launch, folder.git, start.commit))
        except OSError:
            logger.exception("the start of %s is recorded, but its warnings may be incomplete", request.todo_id)
        self._connection.record_start(request.id, start)

    def _submit(self, request: CheckRequest, folder: AgentFolder, *, is_moved: bool) -> Submission:
        commit = request.plan_start.commit if is_moved and request.plan_start else self._launch.head
        at_launch = Start(commit=commit, head=commit, time=self._launch.time)
        return folder.submit(request, at_launch, self._open_log(folder).read(), is_moved=is_moved)

    def _open_log(self, folder: AgentFolder) -> ClaimLog:
        return ClaimLog(Path(self._launch.sandbox.data), folder.root)

    def _judge(self, request: CheckRequest, work: Work) -> dict[str, Any] | None:
        """Return None while the check runs."""
        launch = self._launch
        if request.id not in self.submissions:
            folder = self._find_folder(request.directory)
            worktree = self._membership.find_worktree(request, folder)
            if conflict := worktree.conclude_merge() if worktree else "":
                work = replace(work, verdict="incomplete", summary="a further merge has conflicts")
                topic = f"conflict:{folder.git.resolve('MERGE_HEAD')}"
                return _as_json(Judgement(work, is_refused=True, text=f"{conflict}.", topics=[topic]))
            self.submissions[request.id] = self._submit(request, folder, is_moved=bool(worktree))
        submission = self.submissions[request.id]
        work = replace(
            work,
            directory=str(submission.root),
            clone=str(Repository(submission.root).main_folder),
            repository=repository_name(submission.root),
            branch=submission.branch,
            commit=submission.commit,
            is_uncommitted=submission.commit != submission.head,
            subfolder=launch.subfolder,
            is_sandboxed=launch.confinement.is_sandboxed,
            base=submission.base.commit,
            is_whole_plan=submission.is_whole_plan,
        )
        name = request.name or str(request.todo_id)
        claims = list_claims(request.requirements, request.tests, agent=request.agent, lineage=request)
        completion = Completion(work=work, name=name, result=request.result, told=request.told, claims=claims)
        if refusal := send_back_for_merge(submission, completion):
            return _as_json(refusal)
        is_new = request.id not in self._shown
        result = find_earlier_pass(self._connection, request, submission, work) if is_new else None
        result = result or self._jobs.result_of(submission)
        if result is None:
            progress = self._jobs.progress_of(submission)
            if (request.id, progress) not in self._shown.items():  # a person may accept these files before the verdict
                answer = _as_json(Judgement(replace(work, verdict="checking"), text="Checking"))
                self._connection.answer(request.id, answer | {"progress": asdict(progress) if progress else None})
                self._shown[request.id] = progress
            return None

        warnings = [*submission.warnings, *result.warnings, *result.refusals]
        if warning := warn_of_neighbours(self._connection.list_agents(), name=request.agent, root=submission.root):
            warnings.append(warning)
        is_outdated = bool(result.outcome) and not self._find_folder(str(submission.root)).has_tree(submission.tree)
        if is_outdated and request.kind == "completion":
            warnings.append(_EDITED)
        if work.is_uncommitted and result.findings:
            result = replace(result, findings=[*result.findings, Finding("uncommitted_work", commit=submission.head)])
        work = replace(work, warnings=warnings, check=None if result.lacks_tests else work.check)
        completion = replace(completion, work=work)
        judgement = add_reply(judge_step(submission, result, completion), submission, result, completion)
        if is_outdated:
            judgement = judgement._replace(text=_OUT_OF_DATE.format(revision=work.revision) + judgement.text)
        if request.kind == "completion" and not judgement.is_refused:
            judgement = judgement._replace(work=self._hand_over(request, submission, judgement.work))
        git = Repository(submission.root)
        findings = [asdict(finding) for finding in judgement.findings]
        report: dict[str, Any] = {"findings": findings, "base": submission.reported_base.commit}
        report["catalog"] = keep_catalog(request, submission, result)
        redactor = Redactor(launch.secrets | read_secret_files(git))
        with warn_on_error(__name__, "the report has no diff"):  # a huge one may take too long
            diff = compare(git, submission.reported_base.commit, submission.commit, MAX_SHOWN_BYTES)
            report |= {"diff": redactor.text(diff.patch), "is_diff_cut": diff.truncated}
        return _as_json(judgement) | {"report": report, "is_outdated": is_outdated}

    def _hand_over(self, request: CheckRequest, submission: Submission, work: Work) -> Work:
        """Return accepted work with the branch that has it from now on."""
        with warn_on_error(__name__, "the work is handed over, but on no branch"):
            worktree = self._membership.find_worktree(request, self._find_folder(str(submission.root)))
            if worktree and (branch := worktree.hand_over(submission.commit, head=submission.head)):
                return replace(work, branch=branch, is_uncommitted=False)
        return work


def _as_json(judgement: Judgement) -> dict[str, Any]:
    return {
        "work": asdict(judgement.work),
        "text": judgement.text,
        "is_refused": judgement.is_refused,
        "question": judgement.question,
        "topics": list(judgement.topics),
    }
