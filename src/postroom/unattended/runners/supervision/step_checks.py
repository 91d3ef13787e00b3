"""Give `checking/steps/` a run's commit, its checks and what its agent has said, as a checker does for a terminal."""

from dataclasses import replace
from pathlib import Path
from typing import Any

from postroom.checking.findings import Base, Finding
from postroom.checking.outcome import Outcome
from postroom.checking.steps.api import (
    Completion,
    Judgement,
    Step,
    StepResult,
    check_step,
    find_contained,
    find_failure,
    find_plan_base,
    find_present,
    judge_step,
    list_claims,
    read_step,
)
from postroom.checking.steps.lost_tests import list_reasons
from postroom.core.check_requests import Handover, Lineage
from postroom.core.repository import repository_name
from postroom.core.requirement_results import Answers, RequirementResult
from postroom.core.requirements import Requirement
from postroom.core.work import Checkout, Work
from postroom.git import remotes
from postroom.git.repository import Repository
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.preparation import PreparedRun


class StepChecks:
    """Judges the commit that a run has last saved. These methods may check other commits out."""

    def __init__(self, job: Job, git: Repository, journal: Journal) -> None:
        self._job = job
        self._git = git
        self._journal = journal
        self._observations = journal.observations
        self._repository = repository_name(git.folder)
        self._lineage = _read_lineage(job.start.lineage) if job.start.step_id else Lineage()
        self._steps: dict[str, Step] = {}
        self._told = set[str]()
        """The topics for which this run's agent was sent back."""
        self.tests: Answers = {}
        """What that agent has named for the requirements."""

    def find_failure(self, run: PreparedRun) -> StepResult | None:
        """Return a failure that the target branch has too, but that an earlier step had repaired."""
        if not self._job.start.step_id:
            return None
        step = self._read_step(run)
        failure = find_failure(step, run.checks.checked(step.commit))
        return failure if failure and failure.outcome is Outcome.FAILED else None

    def inspect(self, run: PreparedRun, result: str) -> list[str]:
        """Return a remark about the lost work, lost tests and requirements that the agent has not answered for."""
        judgement = self._judge(run, result, is_final=False)
        self._told.update(judgement.topics)
        return [judgement.text] if judgement.topics else []

    def conclude(self, run: PreparedRun, result: str) -> Judgement:
        """Return the verdict on a run whose agent is done, and add that agent's reasons to the evidence."""
        judgement = self._judge(run, result, is_final=True)
        self._observations.evidence = [*judgement.findings, *map(Finding.of_requirement, judgement.work.requirements)]
        return judgement

    def _judge(self, run: PreparedRun, result: str, *, is_final: bool) -> Judgement:
        start = self._job.start
        observations = self._observations
        step = self._read_step(run)
        has_predecessors = step.earlier is not None and not step.earlier.is_empty
        has_work = bool(observations.branch) or has_predecessors
        step_result = StepResult()
        if has_work and run.checks.has_results(step.commit):
            step_result = check_step(step, run.checks.checked(step.commit))
        elif has_work:
            step_result = StepResult(outcome=Outcome.NO_VERDICT)
        findings = observations.evidence  # these have the review too

        # Tests that a person's own commits have removed are not the agent's to answer for.
        of_agent = list_reasons(run.checks.caused_by_agent(step.commit, findings))
        of_others = {topic: "" for topic in list_reasons(findings) if topic not in of_agent}
        folder = self._job.config.repository
        work = Work(
            agent=self._job.agent,
            run_id=self._job.id,
            verdict="checking",
            check=observations.check_command if run.checks.has_results(step.commit) else None,
            is_sandboxed=self._job.config.sandbox_config.sandbox,
            directory=folder,
            clone=folder,
            repository=self._repository,
            branch=observations.branch,
            commit=step.commit if has_work else None,
            has_foreign_code=start.has_foreign_code,
            unapproved=[start.step_id] if start.has_foreign_code and has_work and start.step_id else [],
        )
        requirements = [Requirement(**values) for values in start.requirements]
        earlier = [RequirementResult.from_json(values) for values in start.earlier_results]
        claims = list_claims(requirements, self.tests, agent=self._job.agent, lineage=self._lineage, earlier=earlier)
        if self._job.take and not is_final:  # a person has no way to name tests
            claims = []
        completion = Completion(
            work=work,
            name=self._lineage.name or start.step_id,
            result=self._journal.redactor.text(result),
            told=self._told,
            reasons=of_others | start.reasons,
            claims=claims,
            is_final=is_final,
        )
        return judge_step(step, replace(step_result, findings=findings), completion)

    def _read_step(self, run: PreparedRun) -> Step:
        head = str(self._observations.commit)
        if head not in self._steps:
            self._steps[head] = self._find_bases(head, run.target.fork_of(head, str(self._observations.base_commit)))
        return self._steps[head]

    def _find_bases(self, head: str, fork: Base) -> Step:
        """A run's report is always about all changes since its `fork` from the target branch."""
        start = self._job.start
        if not start.step_id:
            return Step(commit=head, base=fork, reference=fork)
        git = self._git
        handovers = self._fetch_predecessors()
        commits = find_present(git, [str(handover.work.commit) for handover in handovers])
        has_steps_in_fork = bool(find_contained(git, fork.commit, commits))  # an agent has committed on that branch
        has_merged_step = any(handover.is_merged for handover in self._lineage.predecessors)
        is_whole_plan = self._lineage.is_last_step and not (has_steps_in_fork or has_merged_step)
        lineage = replace(self._lineage, predecessors=handovers, is_last_step=is_whole_plan)

        origin = self._find_origin(head)
        plan_start = fork._replace(commit=origin[0]) if origin else fork
        others = [work["commit"] for work in start.inherited] + [start.before_step]
        taken_in = find_contained(git, head, find_present(git, list(filter(None, others))))
        step = read_step(
            git,
            lineage,
            repository=self._repository,
            commit=head,
            plan_base=find_plan_base(git, lineage, head, start=plan_start, forks=[fork.commit]),
            beginnings=[*sorted(taken_in), fork.commit, *origin],
        )
        return replace(step, reference=fork)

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
