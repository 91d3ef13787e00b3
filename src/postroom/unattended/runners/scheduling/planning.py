"""Turn a claimed todo into a job: its branch, workspace, conversation and prompt."""

import hashlib
import re
from collections.abc import Collection, Sequence
from dataclasses import asdict, fields, replace
from itertools import takewhile
from pathlib import Path

from postroom.checking.findings import PAGES, Finding
from postroom.checking.steps.lost_tests import list_reasons
from postroom.core.auth.service import new_token
from postroom.core.ids import new_id
from postroom.core.requirement_results import RequirementResult
from postroom.core.settings import Runner
from postroom.git import places
from postroom.programs import Usage
from postroom.queue.todos.model import Todo
from postroom.unattended.runners.configuration.variants import agents_of, config_of
from postroom.unattended.runners.fleet import RunnerProgram
from postroom.unattended.runners.handover import PlanStep
from postroom.unattended.runners.job import Inherited, Job, Policy, Slot, Start, Take, Task
from postroom.unattended.runners.model import Run
from postroom.unattended.runners.run_files import RunFiles
from postroom.unattended.runners.scheduling.prompt import list_rules, list_sections, summarize, write_prompt
from postroom.unattended.runners.start_decision import StartDecision


def build_job(
    *,
    todo: Todo,
    program: RunnerProgram,
    agent: str,
    data: Path,
    daemon: str,
    earlier: Sequence[Run],
    start: StartDecision,
    inherited: Sequence[Inherited] = (),
    step: PlanStep | None = None,
    earlier_results: Sequence[RequirementResult] = (),
    lost_mail: str = "",
    private: Collection[str] = (),
    take: Take | None = None,
) -> Job:
    """Return the job. `earlier` has the subject's runs, oldest first."""
    runner = program.settings
    if _builds_on_foreign_code(earlier, inherited):
        start = replace(start, has_foreign_code=True)
    unmerged = _since_last_push(earlier) if start.is_merged else earlier
    open_findings = _list_open_findings(unmerged, for_review=start.is_review)
    opinions = _list_new_opinions(unmerged)
    if start.is_review:
        name = _name(f"todo:{todo.id}")
        earlier = [run for run in earlier if run.todo_id == todo.id]
        runner = runner.model_copy(update={"reuse_workspace": False})
    else:
        name = _name(todo.thread)
        earlier = [run for run in earlier if not run.is_review]
    repository = str(runner.repository.resolve())
    workspace = _choose_workspace(data, Path(_digest(repository), name), earlier)
    runs = [run for run in _since_handover(earlier, runner.program, daemon) if run.workspace == str(workspace)]
    session = _last_session(runs) if take else _choose_session(runs)
    session_runs = [run for run in runs if session and run.session == session]
    known_sections = _read_known_sections(data, session_runs)
    assert todo.lease_s
    id = new_id("run")
    branch = start.branch or f"postroom/{name}"
    images = RunFiles(data, id).images
    config = config_of(runner, data, private=private)
    if start.has_foreign_code and config.is_isolated:
        config = replace(config, sandbox_config=replace(config.sandbox_config, copy=[]))
    news = ""
    if known_sections:
        news = write_prompt(todo, runner, start, branch=branch, images=images, known_sections=known_sections)
    reviewed = next((run for run in reversed(unmerged) if run.review and run.work_state != "abandoned"), None)
    request, progress = list_sections(todo, start, images=images)
    task = Task(
        prompt=write_prompt(todo, runner, start, branch=branch, images=images),
        news=news,
        sections=[section.key for section in list_rules(runner, start) + request + progress],
        known_sections=known_sections,
        history=summarize(earlier, daemon) + lost_mail,
        attachments=str(images) if any(image.content for image in start.images) else "",
        session=session,
        spent=vars(Usage.total(session_runs)),
        told=_list_reported_topics(earlier),
        screenshots=_last_screenshots(earlier),
        review_tests=[asdict(finding) for finding in open_findings],
        review_opinions=[asdict(finding) for finding in opinions],
        review=asdict(reviewed.review) if reviewed and reviewed.review else {},
        owes_answers=bool(reviewed and reviewed.outcome != "done"),
        pull_description=start.pull_description,
    )
    return Job(
        id=id,
        title=todo.title,
        agent=agent,
        lease_s=todo.lease_s,
        token=new_token(),
        workspace=str(workspace),
        branch=branch,
        config=config,
        policy=Policy(**{field.name: getattr(runner, field.name) for field in fields(Policy)}),
        start=_as_step(_build_start(todo, start, earlier, inherited, earlier_results), step, earlier),
        task=task,
        take=take,
        slot=Slot(
            position=program.position,
            has_fallback=bool(runner.fallback),
            account_holder=program.account_holder,
            own_holder=program.own_holder,
        ),
    )


def without_postponements(todo: Todo, runner: Runner, runs: Sequence[Run]) -> Todo:
    """Drop the attempts that the runner released without a run, since the reasons to wait are no longer true."""
    attempts = []
    for attempt in todo.attempts:
        was_released = attempt.outcome == "released" and attempt.owner in agents_of(runner)
        if not was_released or any(attempt.claimed_at <= run.started_at <= attempt.ended_at for run in runs):
            attempts.append(attempt)
    return replace(todo, attempts=tuple(attempts))


def _build_start(
    todo: Todo,
    decision: StartDecision,
    earlier: Sequence[Run],
    inherited: Sequence[Inherited],
    earlier_results: Sequence[RequirementResult],
) -> Start:
    decided = {field.name: getattr(decision, field.name) for field in fields(Start) if hasattr(decision, field.name)}
    own_runs = [run for run in earlier if run.todo_id == todo.id]
    return Start(
        inherited=list(inherited),
        requirements=[asdict(requirement) for requirement in todo.requirements],
        earlier_results=[asdict(result) for result in earlier_results],
        has_unpublished_work=bool(inherited) or _has_unpublished_work(earlier, decision.published),
        has_earlier_changes=any(run.changed and run.work_state != "abandoned" for run in own_runs),
        superseded_runs=_find_superseded(earlier),
        expired_runs=[run.id for run in earlier if run.outcome == "expired"],
        **decided,
    )


def _as_step(start: Start, step: PlanStep | None, earlier: Sequence[Run]) -> Start:
    evidence = next((run.evidence for run in reversed(earlier) if run.outcome == "done"), ())
    start = replace(start, reasons=list_reasons(evidence))
    if not step:
        return start
    before = takewhile(lambda run: run.todo_id != step.id, earlier)
    commits = [run.commit for run in before if run.commit]
    return replace(start, step_id=step.id, lineage=asdict(step.lineage), before_step=commits[-1] if commits else "")


def _has_unpublished_work(earlier: Sequence[Run], published: Collection[str]) -> bool:
    for run in reversed(earlier):
        if run.commit in published:
            return False
        if run.changed:
            return True
    return False


def _list_reported_topics(earlier: Sequence[Run]) -> list[list[str]]:
    """Return the topics of the findings about the subject's finished work."""
    topics = []
    for run in earlier:
        if run.outcome == "done":
            topics += [finding.topic for finding in run.evidence if finding.count]
    return topics


def _list_open_findings(earlier: Sequence[Run], *, for_review: bool) -> list[Finding]:
    """Return the findings whose tests still failed. A review of a pull request also follows up on its last ones."""
    latest: dict[str, Finding] = {}
    posted: dict[str, Finding] = {}
    for run in earlier:
        if run.outcome == "done":
            latest |= {finding.test_file: finding for finding in run.evidence}
        elif run.review:
            latest |= {finding.test_file: finding for finding in run.review.findings}
        if for_review and run.is_review and run.outcome == "done":
            posted |= {finding.test_file: finding for finding in run.evidence}
    still_open = {finding.test_file: finding for finding in [*posted.values(), *latest.values()] if finding.test_source}
    return list(still_open.values())


def _list_new_opinions(earlier: Sequence[Run]) -> list[Finding]:
    """Return the remarks whose tests showed nothing, if the last finished run has reviewed the pull request."""
    done = [run for run in earlier if run.outcome == "done"]
    if not (done and done[-1].is_review):
        return []
    return [finding for finding in done[-1].evidence if finding.kind == "review_opinion"]


def _since_last_push(earlier: Sequence[Run]) -> list[Run]:
    """Return the runs on work that has not been published yet."""
    runs: list[Run] = []
    for run in earlier:
        if run.work_state == "pushed":
            runs = []
        elif not run.is_review:
            runs.append(run)
    return runs


def _builds_on_foreign_code(earlier: Sequence[Run], inherited: Sequence[Inherited]) -> bool:
    """Whether a fork's code comes in through the subject's branch, or through an unmerged predecessor."""
    if any(run.has_foreign_code for run in earlier):
        return True
    return any(work["has_foreign_code"] and not work["is_merged"] for work in inherited)


def _find_superseded(earlier: Sequence[Run]) -> list[str]:
    """Return the ids of the abandoned runs, and of those that did not finish before another run did."""
    superseded = []
    unfinished: list[str] = []
    for run in sorted(earlier, key=lambda run: run.started_at):  # ids follow the clocks of different machines
        if run.work_state == "abandoned":
            superseded.append(run.id)
        elif run.outcome == "done":
            superseded += unfinished
            unfinished = []
        else:
            unfinished.append(run.id)
    return superseded


def _choose_workspace(data: Path, name: Path, earlier: Sequence[Run]) -> Path:
    """Return the workspace's path. A subject keeps it, since agent programs find their conversations by it."""
    flat = data / "worktrees" / name.name
    if flat.exists():  # release 0.2 may have left unsaved work there
        return flat
    used = {run.workspace for run in earlier}
    for folder in places.search(data, "worktrees"):
        workspace = folder / name
        if str(workspace) in used or workspace.exists():
            return workspace
    return places.choose(data, "worktrees") / name


def _name(subject: str) -> str:
    """Return a name that is valid for a branch and a folder, and that no other subject has."""
    if subject.startswith("todo:td_"):
        return re.sub(r"[^\w-]", "-", subject.removeprefix("todo:"), flags=re.ASCII)[:128]
    readable = re.sub(r"[^a-z0-9]+", "-", subject.lower())[-60:].strip("-")
    return f"{readable or 'subject'}-{_digest(subject)}"


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def _last_screenshots(earlier: Sequence[Run]) -> list[str]:
    """Return the paths of the last finished work. A run that has only answered a question does not count."""
    for run in reversed(earlier):
        paths: list[str] = []
        for finding in run.evidence:
            if finding.kind in PAGES:
                paths += finding.paths
        if run.outcome == "done" and (paths or run.changed):
            return paths
    return []


def _since_handover(earlier: Sequence[Run], program: str, daemon: str) -> list[Run]:
    """Return a program's runs since another program or machine has worked, of which its conversation does not know."""
    runs: list[Run] = []
    for run in earlier:
        if run.program == program and run.is_available_to(daemon):
            runs.append(run)
        elif run.changed or run.work_state == "abandoned" or run.outcome in ("done", "asked"):
            runs = []
    return runs


def _read_known_sections(data: Path, session_runs: Sequence[Run]) -> list[str]:
    """Return the keys of the sections that a conversation has had. A run that broke off may not have read its task."""
    completed = [run for run in session_runs if not run.taken_by and run.outcome in ("done", "asked")]
    if not completed:
        return []
    try:
        return RunFiles(data, completed[-1].id).sections.read_text().split()
    except FileNotFoundError:
        return []


def _last_session(runs: Sequence[Run]) -> str | None:
    return next((run.session for run in reversed(runs) if run.session), None)


def _choose_session(runs: Sequence[Run]) -> str | None:
    """Resume the last conversation, unless it has failed twice in a row: it may be the cause."""
    session = _last_session(runs)
    outcomes = [run.outcome for run in runs if run.session in (session, None)]
    return None if outcomes[-2:] == ["failed", "failed"] else session
