"""GitHub's three kinds of results: commit statuses, check runs, and the workflow runs of Actions."""

import time
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any
from urllib.parse import quote

from postroom.core.text import clean
from postroom.forges.ci import STATUSES, Ci, noting_refusal
from postroom.forges.errors import Denied, Missing
from postroom.forges.github_queue import MergeQueue
from postroom.forges.github_style import read_status
from postroom.forges.http import Http, Query
from postroom.forges.model import Check, CheckResults, CheckState

ASK_AGAIN_S = 3600
MAX_EXPLAINED = 2000
_PAGE: Query = {"per_page": 100}
_CONCLUSIONS = {
    None: CheckState.PENDING,
    "success": CheckState.PASSED,
    "failure": CheckState.FAILED,
    "timed_out": CheckState.FAILED,
    "startup_failure": CheckState.FAILED,
    "action_required": CheckState.FAILED,
}
_TIME_LIMIT = "exceeded the maximum execution time"
_IN_QUEUE = "It ran in the merge queue, on the branch merged with its base, where it may fail only in combination."
_NEEDS_A_PERSON = "It waits for a person's approval or other action."


@dataclass(frozen=True, kw_only=True)
class _Run:
    """One run of a workflow. Its jobs are the check runs of its suite."""

    id: int
    suite: int | None
    series: str
    """The workflow and the event. A later run of a series supersedes an earlier one."""
    has_file: bool
    """False for the run that GitHub makes up when it refuses to start any workflow, as for a locked account."""
    check: Check
    """What stands for the run if it has no jobs."""
    failure: CheckState
    """What a failed job counts as. Only the run's end tells whether the job has `continue-on-error`."""


@dataclass(frozen=True, kw_only=True)
class _Job:
    """A check run of any app, or a job of Actions, which has the id of its check run."""

    id: int
    suite: int | None
    app: str
    cancelled: bool
    check: Check


class GitHubCi(Ci):
    def __init__(self, http: Http) -> None:
        super().__init__(http)
        self._unavailable: dict[str, float] = {}
        """When to ask again for what can be done without. Unlike a 304, an error uses quota."""
        self._explanations: dict[tuple[_Job, bool, bool], Check] = {}
        """By the job and what the token could read. A large matrix would otherwise take a request for each job."""
        self._queue = MergeQueue(http)

    async def results(self, sha: str, pull: int | None) -> CheckResults:
        found = await self._of_commit(sha)
        if not (pull and (tested := await self._queue.failed_commit(pull, found.checks))):
            return found
        queued = [
            each.model_copy(update={"description": f"{_IN_QUEUE} {each.description}".strip()})
            for each in (await self._of_commit(tested)).checks
            if each.state is CheckState.FAILED
        ]
        return found.model_copy(update={"checks": (*found.checks, *queued)})

    async def _of_commit(self, sha: str) -> CheckResults:
        checks: list[Check] = []
        refused: list[str] = []
        runs: list[_Run] = []
        with noting_refusal(STATUSES, refused):
            checks += await self._http.pages(f"commits/{quote(sha)}/status", read_status, _PAGE, field="statuses")
        with noting_refusal("Actions runs", refused):
            runs = await self._runs(sha)
        runs = [run for run in runs if run.has_file or not any(each.id > run.id for each in runs)]
        jobs = await self._jobs(sha, runs)
        latest = {run.series: run for run in sorted(runs, key=lambda run: run.id)}
        failing = {job.suite for job in jobs if job.check.state is CheckState.FAILED}
        failures = {run.suite: run.failure for run in runs}
        for job in _without_superseded(jobs, runs, latest):
            key = job, bool(runs), self._is_unavailable("check runs")
            check = self._explanations.get(key) or await self._explained(job)
            is_failure = check.state is CheckState.FAILED and check.ran
            state = failures.get(job.suite, check.state) if is_failure else check.state
            checks.append(check.model_copy(update={"state": state}))
            if job.cancelled or check.state is CheckState.FAILED:
                self._explanations[key] = check
                if len(self._explanations) > MAX_EXPLAINED:
                    del self._explanations[next(iter(self._explanations))]
            if job.cancelled and job.suite not in failing and self._is_unavailable("check runs"):
                refused.append("the reasons of cancelled jobs")
        with_jobs = {job.suite for job in jobs}
        jobless = [run.check for run in latest.values() if run.suite not in with_jobs]
        checks += [each for each in jobless if each.state in (CheckState.FAILED, CheckState.PENDING)]
        return CheckResults(checks=tuple(checks), refused=tuple(dict.fromkeys(refused)))

    def _is_unavailable(self, kind: str) -> bool:
        return time.monotonic() < self._unavailable.get(kind, 0)

    async def _runs(self, sha: str) -> list[_Run]:
        if not self._is_unavailable("Actions"):
            query = {"head_sha": sha, "exclude_pull_requests": "true", **_PAGE}
            try:
                return await self._http.pages("actions/runs", _read_run, query, field="workflow_runs")
            except Missing:  # a GitHub Enterprise Server without Actions
                self._unavailable["Actions"] = time.monotonic() + ASK_AGAIN_S
        return []

    async def _jobs(self, sha: str, runs: list[_Run]) -> list[_Job]:
        if not self._is_unavailable("check runs"):
            try:
                return await self._http.pages(f"commits/{quote(sha)}/check-runs", _read_job, _PAGE, field="check_runs")
            except Denied:  # a fine-grained token may be able to read Actions but not checks
                self._unavailable["check runs"] = time.monotonic() + ASK_AGAIN_S
        jobs = []
        for run in runs:
            read = partial(_read_job, run=run)
            jobs += await self._http.pages(f"actions/runs/{run.id}/jobs", read, _PAGE, field="jobs")
        return jobs

    async def _explained(self, job: _Job) -> Check:
        """Recognise a job that hit its time limit or never started. Only its annotations give the reason."""
        check = job.check
        if check.job_id is None:
            return check
        if job.cancelled:
            reasons = [each for each in await self._annotations(check) if _TIME_LIMIT in each]
            if not reasons:
                return check
            check = check.model_copy(update={"state": CheckState.FAILED, "description": reasons[0]})
        elif check.state is not CheckState.FAILED or check.description:  # only a check run made by a step has one
            return check
        with suppress(Denied, Missing):
            if await self._http.get(f"actions/jobs/{job.id}", _never_started):
                reason = "\n".join(await self._annotations(check)) or "GitHub did not start the job."
                return check.model_copy(update={"ran": False, "description": reason})
        return check

    async def _annotations(self, check: Check) -> list[str]:
        """Return failures, then warnings."""
        kind, _, number = check.id.partition(":")
        if kind == "run" and not self._is_unavailable("check runs"):
            with suppress(Denied, Missing):
                found = await self._http.pages(f"check-runs/{number}/annotations", _read_annotation, _PAGE)
                return [text for _, text in sorted(found, key=lambda each: each[0] != "failure")]
        return []


def _without_superseded(jobs: list[_Job], runs: list[_Run], latest: dict[str, _Run]) -> list[_Job]:
    """Keep the newest job of each name, workflow and event, as `gh pr checks` does.

    A run in progress also supersedes the jobs that it has not created yet.
    """
    series = {run.suite: run.series for run in runs}
    newest: dict[tuple[object, str], _Job] = {}
    for job in sorted(jobs, key=lambda job: job.id):
        successor = latest.get(series.get(job.suite, ""))
        if successor and successor.suite != job.suite and successor.check.state is CheckState.PENDING:
            continue
        # Without its run, a job cannot be told from one of the same name in another workflow.
        origin = series.get(job.suite, job.suite) if job.check.job_id else job.app
        newest[origin, job.check.name] = job
    return list(newest.values())


def _read_run(raw: Any) -> _Run:
    state, path = _CONCLUSIONS.get(raw["conclusion"], CheckState.NEUTRAL), str(raw["path"])
    ran, description, has_file = True, "", path != "BuildFailed"
    if raw["conclusion"] == "action_required":
        ran, description = False, _NEEDS_A_PERSON
    elif state is CheckState.FAILED and has_file:
        description = f"The workflow failed before it had any job, so {path} is probably invalid."
    elif state is CheckState.FAILED:
        ran, description = False, "GitHub did not start any workflow. Check the account's billing."
    check = Check(
        id=f"workflow:{raw['id']}:{raw.get('run_attempt', 1)}",
        name=raw.get("name") or (path if has_file else "Actions"),
        state=state,
        description=description,
        url=raw["html_url"],
        ran=ran,
    )
    series = f"{raw['workflow_id']}:{raw['event']}"
    suite = raw.get("check_suite_id", -raw["id"])
    failure = CheckState.PENDING if raw["status"] in ("in_progress", "queued") else CheckState.FAILED
    if state is CheckState.PASSED or raw["event"] == "dynamic":  # GitHub's own workflows, such as Copilot's review
        failure = CheckState.NEUTRAL
    return _Run(id=int(raw["id"]), suite=suite, series=series, has_file=has_file, check=check, failure=failure)


def _read_job(raw: Any, run: _Run | None = None) -> _Job:
    output, waits = raw.get("output", {}), raw["conclusion"] == "action_required"
    app = "github-actions" if run else str((raw["app"] or {}).get("slug"))
    description = "\n".join(filter(None, [output.get("title"), output.get("summary")]))
    check = Check(
        id=f"run:{raw['id']}",
        name=raw["name"],
        state=_CONCLUSIONS.get(raw["conclusion"], CheckState.NEUTRAL),
        description=description or (_NEEDS_A_PERSON if waits else ""),
        url=raw["html_url"],
        job_id=raw["id"] if app == "github-actions" else None,
        ran=not waits,
        ended_at=raw.get("completed_at"),
    )
    suite = run.suite if run else (raw["check_suite"] or {}).get("id")
    cancelled = raw["conclusion"] == "cancelled"
    return _Job(id=int(raw["id"]), suite=suite, app=app, cancelled=cancelled, check=check)


def _never_started(job: Any) -> bool:
    """A check run that a step created has no steps either, but it asks for no runner by labels."""
    return bool(job["labels"]) and not job.get("steps")


def _read_annotation(raw: Any) -> tuple[str, str] | None:
    """Return the level and the text. One that concerns no file has the path `.github`."""
    if raw["annotation_level"] == "notice":
        return None
    place = "" if raw["path"] == ".github" else f"{raw['path']}:{raw['start_line']} "
    return raw["annotation_level"], clean(place + ": ".join(filter(None, [raw["title"], raw["message"]])))
