"""Observe whether a run's commit still has the work of the steps before it, as a checker does for a terminal."""

from pathlib import Path
from typing import Any, NamedTuple

from postroom.checking.verify.change_check import CheckedChange
from postroom.checking.verify.earlier.steps import find_contained, find_present
from postroom.checking.verify.earlier.wording import ask_to_restore, summarize, warn
from postroom.checking.verify.earlier.work import EarlierWork, Loss, list_dropped
from postroom.checking.verify.evidence.model import Finding
from postroom.core.check_requests import Handover, Lineage
from postroom.core.repository import repository_name
from postroom.core.work import Checkout, Work
from postroom.git import remotes
from postroom.git.merging import join_commits
from postroom.git.repository import Repository
from postroom.unattended.runners.job import Job, StepReport
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.preparation import PreparedRun


class _Examination(NamedTuple):
    """What one commit has of the earlier steps."""

    losses: list[Loss]
    base: str
    """The files without the step's own change."""
    has_predecessors: bool
    is_whole_plan: bool
    unplanned: list[str]
    """The files with changes that no step has made."""


class EarlierSteps:
    """Does nothing unless the run's todo has predecessors or dependents."""

    def __init__(self, job: Job, git: Repository, journal: Journal) -> None:
        self._job = job
        self._git = git
        self._journal = journal
        self._observations = journal.observations
        self._repository = repository_name(git.folder)
        self._lineage = _read_lineage(job.start.lineage) if job.start.step_id else Lineage()
        self._examinations: dict[str, _Examination] = {}
        self._told = set[str]()
        """The ids of the steps whose loss the agent has been told about in this run."""

    def inspect(self, run: PreparedRun) -> list[str]:
        """Return a remark about the losses that are new to the agent. This may check other commits out."""
        if not self._lineage.predecessors:
            return []
        losses = [loss for loss in self._examine(run).losses if loss.handover.is_trusted and not self._recall(loss)]
        untold = [loss for loss in losses if not (loss.is_settled or loss.handover.todo_id in self._told)]
        self._told.update(loss.handover.todo_id for loss in untold)
        return [ask_to_restore(untold)] if untold else []

    def conclude(self, run: PreparedRun, reason: str) -> StepReport | None:
        """Add the losses to the evidence of a done run, with the `reason` that its agent has given."""
        start = self._job.start
        if start.is_planning or not (start.step_id and self._observations.commit):
            return None
        examination = self._examine(run)
        redact = self._journal.redactor.text
        step = f"{self._lineage.name or start.step_id} by {self._job.agent}"
        findings = []
        for loss in examination.losses:
            warning = self._recall(loss) or redact(warn(loss, step=step, reason=reason))
            findings.append(Finding("lost_work", reason=warning))
        if examination.unplanned:
            findings.append(Finding.about("unplanned_changes", examination.unplanned, base=run.target.name))
        checked = self._find_accepted(run)
        tests = checked.examine().counts() if checked else None
        self._observations.evidence = [*self._observations.evidence, *findings]
        gone = [loss for loss in examination.losses if loss.is_whole]
        return StepReport(
            todo_id=start.step_id,
            base=examination.base,
            tests=tests,
            is_whole_plan=examination.is_whole_plan,
            has_predecessors=examination.has_predecessors,
            lack=summarize(gone) if gone else "",
            dropped=list_dropped(gone),
        )

    def _recall(self, loss: Loss) -> str:
        """Return the warning with the reason that an earlier run has given for the same loss, if there is one."""
        return next((warning for warning in self._job.start.known_losses if loss.describe() in warning), "")

    def _find_accepted(self, run: PreparedRun) -> CheckedChange | None:
        """Return the results of the checks on the saved commit, if they show no new failure."""
        commit = str(self._observations.commit)
        if not run.checks.has_results(commit):
            return None
        checked = run.checks.checked(commit)
        return checked if checked.judge().outcome.is_accepted else None

    def _examine(self, run: PreparedRun) -> _Examination:
        head = str(self._observations.commit)
        if head in self._examinations:
            return self._examinations[head]
        git = self._git
        handovers = self._fetch_predecessors()
        fork = run.target.fork_of(head, str(self._observations.base_commit)).commit
        origin = self._find_origin(head)
        commits = find_present(git, [str(handover.work.commit) for handover in handovers])
        has_steps_in_fork = bool(find_contained(git, fork, commits))  # an agent has committed on the runner's base
        start = origin[0] if origin and has_steps_in_fork else join_commits(git, [fork, *origin])
        lineage = Lineage(predecessors=handovers, after=self._lineage.after)
        earlier = EarlierWork(git, lineage, repository=self._repository, head=head, start=start)

        others = [work["commit"] for work in self._job.start.inherited] + [self._job.start.before_step]
        taken_in = find_contained(git, head, find_present(git, list(filter(None, others))))
        base = join_commits(git, [*earlier.list_merged(), *sorted(taken_in), fork, *origin])
        checked = self._find_accepted(run)
        has_merged_step = any(handover.is_merged for handover in self._lineage.predecessors)
        is_whole_plan = self._lineage.is_last_step and not (has_steps_in_fork or has_merged_step)
        self._examinations[head] = _Examination(
            losses=earlier.examine(checked) if checked else earlier.losses,
            base=base,
            has_predecessors=not earlier.is_empty,
            is_whole_plan=is_whole_plan,
            unplanned=earlier.find_foreign(base) if is_whole_plan else [],
        )
        return self._examinations[head]

    def _fetch_predecessors(self) -> list[Handover]:
        """Return those to look for. What has become of a merged pull request is up to the people who own the base."""
        handovers = []
        for handover in self._lineage.predecessors:
            work = handover.work
            if handover.is_merged or not work.commit or work.repository != self._repository:
                continue
            folder = work.clone or work.directory
            for commit in filter(None, (work.commit, work.base)):
                if not self._git.resolve(commit) and folder and Path(folder).is_dir():
                    remotes.fetch(self._git, folder, commit)
            # Another machine may have published a run's commit in a form that the later runs were not built on.
            if not work.run_id or self._git.resolve(work.commit):
                handovers.append(handover)
        return handovers

    def _find_origin(self, head: str) -> list[str]:
        """Return as much of the plan's starting commit as `head` has, if that is known here."""
        origin = self._lineage.origin
        if not (origin and origin.repository == self._repository):
            return []
        return self._git.query("merge-base", head, str(origin.commit)).split()


def _read_lineage(values: dict[str, Any]) -> Lineage:
    return Lineage(
        name=values["name"],
        predecessors=[Handover(**each | {"work": Work.from_json(each["work"])}) for each in values["predecessors"]],
        after=values["after"],
        origin=Checkout(**values["origin"]) if values["origin"] else None,
        is_last_step=values["is_last_step"],
    )
