"""Give the agent the report on its present files, or screenshots of them, while its turn goes on."""

import base64
import io
import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import replace
from functools import cached_property

from postroom.checking.findings import Finding
from postroom.checking.reporting.api import IS_DATA, advise, render_text
from postroom.sandbox.cleanup import beside_command, end_processes
from postroom.sandbox.model import CommandResult, Log
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.process_markers import side_marker_of
from postroom.unattended.runners.report_requests import POLL_S, ReportRequests, WorkReport
from postroom.unattended.runners.supervision.checking import RunChecks
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.preparation import PreparedRun
from postroom.unattended.runners.timeline import Timeline
from postroom.unattended.runners.workspaces.workspace import Workspace

MAX_REPORT = 20_000
"""Agent programs cut a longer result themselves, or put it into a file."""
_FAILED_BEFORE = "The check also fails without your work. Fix only what you have caused, or what the task asks for."
_EXCUSED = "Your work passes. Failures that the base has too do not count, so fix them only if the task asks for that."
_TARGET_FOLLOWS = "After `complete`, Postroom merges that branch into yours, and gives you another turn."


class _StepLog(Log):
    """Lets a waiting agent see which step is running, and records its duration."""

    def __init__(self, requests: ReportRequests, timeline: Timeline) -> None:
        self._timeline = timeline
        self._requests = requests

    def announce(self, step: str) -> None:
        self._requests.note_step(step)

    def begin(self, step: str, script: str) -> None:
        self._requests.note_step(step)
        self._timeline.begin(f"{step}, at the agent's request", script)

    def end(self, step: str, result: CommandResult) -> None:
        self._timeline.end(step, result)

    def in_background(self) -> AbstractContextManager[Log]:
        return self._timeline.in_background()


class InterimReports:
    """Answers the agent's requests from a thread."""

    def __init__(self, job: Job, run: PreparedRun, workspace: Workspace, journal: Journal) -> None:
        self._job = job
        self._run = run
        self._workspace = workspace
        self._observations = journal.observations
        self._timeline = Timeline(job.files.timeline, journal.redactor, lane="requests")
        self._side_journal = Journal(job.config.runner, journal.redactor, io.BytesIO(), self._timeline)
        """Keeps these checks out of the run's verdict, and out of the agent's transcript."""
        self._requests = ReportRequests(job.files.requests)
        self._turn_ended = threading.Event()
        self._reports: dict[str, WorkReport] = {}
        self._screenshots: dict[tuple[str, ...], WorkReport] = {}
        """By tree and pages."""
        self._findings: dict[str, list[Finding]] = {}
        self._seen_trees: set[str] = set()

    @property
    def seen_findings(self) -> list[Finding]:
        return [finding for tree in self._seen_trees for finding in self._findings[tree]]

    def has_seen_failure(self, commit: str) -> bool:
        """Whether the agent has read that exactly these files fail."""
        failed = {tree for tree in self._seen_trees if self._reports[tree].state == "failed"}
        return bool(failed) and self._workspace.source.tree_of(commit) in failed

    @contextmanager
    def serving(self) -> Iterator[None]:
        """Answer requests until the block ends, which cancels an unfinished check."""
        recipe = self._run.recipe
        if not (recipe.checks or recipe.preview):
            yield
            return
        self._turn_ended.clear()
        with self._requests.accepting():
            thread = threading.Thread(target=self._serve)
            thread.start()
            try:
                yield
            finally:
                self._turn_ended.set()
                thread.join()
                self._seen_trees.update(self._requests.pop_seen_trees())
                if self._requests.last_request():
                    end_processes(side_marker_of(self._job.id))  # also those that had no known owner until now

    def _serve(self) -> None:
        answered = 0
        while not self._turn_ended.wait(POLL_S):
            if self._requests.last_request() > answered:
                answered += 1
                self._observations.phase = "verify"
                with suppress(OSError), beside_command():  # with a full disk, the agent asks again
                    self._requests.answer(answered, self._report(self._requests.pages_of(answered)))
                self._timeline.close()
                self._observations.phase = "agent"

    def _report(self, pages: list[str]) -> WorkReport:
        recipe = self._run.recipe
        if not (recipe.preview if pages else recipe.checks):
            return WorkReport(state="unchecked", text=f"This project has no {'preview' if pages else 'checks'}.")
        try:
            if self._run.lookahead:
                self._requests.note_step("setup on the base")
                self._run.lookahead.give_way(self._side_journal)
            self._requests.note_step("looking for new edits")
            commit = self._workspace.commit_current_files()
            tree = self._workspace.source.tree_of(commit)
            if pages:
                key = (tree, *pages)
                if key not in self._screenshots:
                    self._screenshots[key] = self._photograph(commit, pages)
                return self._screenshots[key]
            if tree not in self._reports:
                self._reports[tree] = self._check(commit, tree)
            return self._reports[tree]
        except Exception as error:  # the agent must not wait forever; the check after its turn reports the error
            reason = self._run.shell.sanitize(str(error))
            return WorkReport(state="unchecked", text=f"Your files could not be checked: {reason}")

    def _photograph(self, commit: str, pages: list[str]) -> WorkReport:
        from postroom.checking.preview.api import photograph  # few runs need it

        verifier = replace(self._run.verifier, shell=self._shell)
        session = photograph(verifier, commit, list(dict.fromkeys(pages)))
        return WorkReport(
            state="failed" if session.first_problem else "passed",
            text=f"{IS_DATA}\n\n{session.describe()}",
            pictures={shot.path: base64.b64encode(shot.png).decode() for shot in session.shots if shot.png},
        )

    def _check(self, commit: str, tree: str) -> WorkReport:
        observations = self._side_journal.observations
        base = self._run.prepared.base
        observations.base_commit = self._workspace.source.query("merge-base", base, commit) or base
        observations.changed = commit != self._run.prepared.commit
        self._checks.merge(commit)
        self._checks.run(commit, keep_edits=False)
        verified = self._checks.judge(commit)
        findings = []
        if verified.objection:
            advice = [verified.objection]
            evidence = [replace(finding, output="") for finding in observations.evidence]  # the objection has it
            if verified.is_inherited or (verified.base_failure is not None and not verified.blames_change):
                advice.append(_FAILED_BEFORE)
        else:
            evidence = self._checks.gather_evidence(commit)
            findings = self._checks.caused_by_agent(commit, evidence)
            advice = [f"{advise(finding)}\n{finding.output}".strip() for finding in findings if advise(finding)]
            if verified.obstacle:
                advice.insert(0, f"There is no verdict: {verified.obstacle}.")
            elif any(finding.kind == "check_excused" for finding in evidence):
                advice.append(_EXCUSED)
        if verified.needs_target:
            advice.append(f"{verified.needs_target} {_TARGET_FOLLOWS}")
        report = render_text(evidence, commit=commit[:7], verbose=bool(verified.objection), all_notes=True)
        text = "\n\n".join(filter(None, [IS_DATA, *advice, report]))
        if len(text) > MAX_REPORT:
            text = f"{text[:MAX_REPORT]}\n[cut: run the checks yourself for their whole output]"
        self._findings[tree] = findings
        if verified.objection:
            return WorkReport(state="failed", text=text, tree=tree)
        return WorkReport(state="unchecked" if verified.obstacle else "passed", text=text, tree=tree)

    @cached_property
    def _shell(self) -> Shell:
        clean_shell = self._run.verifier.shell
        return replace(
            clean_shell,
            log=_StepLog(self._requests, self._timeline),
            marker=side_marker_of(self._job.id),
            interruption=lambda: "the turn has ended" if self._turn_ended.is_set() else clean_shell.interruption(),
        )

    @cached_property
    def _checks(self) -> RunChecks:
        run = self._run
        shell = self._shell
        return RunChecks(
            self._job,
            replace(run.verifier, shell=shell),
            self._side_journal,
            base_of=lambda commit: run.target.fork_of(commit, str(self._side_journal.observations.base_commit)),
            merge_of=lambda commit: run.target.merge(commit, shell),
            list_ignored=run.workspace.list_ignored,
            ahead_of=run.checks,
        )
