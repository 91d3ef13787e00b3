"""Ask the daemon what a plan has left in this clone."""

import os
import shlex
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from graphlib import TopologicalSorter
from typing import Any, NamedTuple

from postroom.core.markdown import describe_result
from postroom.core.plans import PlanPull, PlanStart
from postroom.core.request import call, read_pages
from postroom.core.version import require_same_daemon
from postroom.core.work import Work, command_to_approve
from postroom.errors import Conflict, NotFound
from postroom.git.repository import GitError, Repository


class Step(NamedTuple):
    title: str
    work: Work | None


@dataclass(frozen=True, kw_only=True)
class FinishedPlan:
    """A plan that is done, with its result in one repository. Its texts are untrusted."""

    id: str
    title: str
    summary: str
    """The lead's latest description or first result, and the results of the later revisions."""
    heading: str = ""
    """The title that the lead has given the pull request, if any."""
    changes: str = ""
    """The results since the pull request was last published."""
    task: str = ""
    created_at: datetime | None = None
    start: PlanStart | None = None
    pull_request: PlanPull | None = None
    step: str = ""
    """The id of the step whose check is the plan's report."""
    steps: list[Step]
    commit: str
    work: Work
    """That of the step whose check is the plan's report. Its commit has the same files as `commit`."""
    findings: list[dict[str, Any]]
    requirements: list[dict[str, Any]] = field(default_factory=list)
    warnings: list[str]
    obstacle: str
    """Why the commit does not count as tested. Empty if it does."""

    @property
    def works(self) -> list[Work]:
        """What its steps have left in this repository."""
        works = [step.work for step in self.steps if step.work]
        return [work for work in works if work.commit and work.repository == self.work.repository]


def find_plan(git: Repository, id: str | None) -> dict[str, Any]:
    """Return a plan, by default the clone's newest."""
    require_same_daemon()
    return dict(_find_newest(git) if id is None else _get_plan(id))


def read_plan(git: Repository, plan: dict[str, Any]) -> FinishedPlan:
    """Raise PostroomError if a plan has nothing to publish here."""
    result = _choose_result(git, plan)
    steps = {step["id"]: Step(step["title"], step["work"] and Work.from_json(step["work"])) for step in plan["steps"]}
    work = steps[result["step"]].work
    assert work
    if work.run_id:
        findings = call("GET", f"/v1/runs/{work.run_id}")["evidence"]
    else:
        findings = call("GET", f"/v1/todos/{result['step']}/report")["findings"]
    pull = PlanPull(**plan["pull_request"]) if plan["pull_request"] else None
    results = _read_results(plan["steps"], result["step"])
    published = list(results).index(pull.step) + 1 if pull and pull.step in results else 0
    first_result = next(iter(results.values()))
    order = TopologicalSorter({step["id"]: step["after"] for step in plan["steps"]}).static_order()
    finished = FinishedPlan(
        id=plan["id"],
        title=plan["title"],
        summary=summarize(list(results.values())),
        heading=_read_field(first_result, "title"),
        changes="\n\n".join(map(describe_result, list(results.values())[published:])).strip(),
        task=plan["task"] or "",
        created_at=datetime.fromisoformat(plan["created_at"]),
        start=PlanStart(**plan["start"]) if plan["start"] else None,
        pull_request=pull,
        step=result["step"],
        steps=[steps[id] for id in order if id in steps],
        commit=result["commit"],
        work=work,
        findings=findings,
        requirements=plan["requirements"],
        warnings=result["warnings"],
        obstacle="" if result["is_commit_tested"] else result["text"],
    )
    _refuse_foreign_code(git, finished.works, finished.commit)
    return finished


def _get_plan(id: str) -> Any:
    return call("GET", f"/v1/plans/{id}")


def _find_newest(git: Repository) -> Any:
    for listed in read_pages(partial(call, "GET", "/v1/plans"), "plans"):
        plan = _get_plan(listed["id"])
        works = [step["work"] for step in plan["steps"] if step["work"] and step["work"]["commit"]]
        folders = {plan["directory"], *(work["clone"] or work["directory"] for work in works)}
        if any(_is_in_clone(git, folder) for folder in folders):
            return plan
    raise NotFound(f"{git.main_folder} has no plan", hint="postroom plan list")


def _is_in_clone(git: Repository, folder: str | None) -> bool:
    with suppress(GitError):  # the folder is no longer in git
        return bool(folder and os.path.isdir(folder) and Repository(folder).git_dir.resolve() == git.git_dir.resolve())
    return False


def _choose_result(git: Repository, plan: dict[str, Any]) -> Any:
    name = f'the plan "{plan["title"]}"'
    hint = f"postroom plan show {plan['id']}"
    if plan["state"] != "done":
        raise Conflict(f"{name} is not done", hint=hint)
    if not plan["results"]:
        raise Conflict(f"no step of {name} has left a commit", hint=hint)
    results = [result for result in plan["results"] if result["commit"]]
    if not results:
        raise Conflict(f"no commit has all the work of {name}. {plan['results'][0]['text']}", hint=hint)
    for result in results:
        if git.resolve(result["commit"]):
            return result
    work = next(step["work"] for step in plan["steps"] if step["id"] == results[0]["step"])
    folder = work["clone"] or work["directory"]
    if not _is_in_clone(git, folder):
        hint = f"cd {shlex.quote(folder or '')} && postroom plan publish {plan['id']}"
    raise NotFound(f"this clone lacks the commit {results[0]['commit'][:12]} of {name}", hint=hint)


def find_last_step(steps: list[dict[str, Any]]) -> dict[str, Any]:
    wanted = [step for step in steps if step["status"] != "cancelled"] or steps
    earlier = {id for step in wanted for id in step["after"]}
    return [step for step in wanted if step["id"] not in earlier][-1]


def summarize(results: list[object]) -> str:
    """A result's `description` replaces all that came before it."""
    parts: list[str] = []
    for result in results:
        if description := _read_field(result, "description"):
            parts = [description]
        elif text := describe_result(result):
            parts.append(f"Revised: {text}" if parts else text)
    return "\n\n".join(parts)


def _read_field(result: object, name: str) -> str:
    text = result.get(name) if isinstance(result, dict) else None
    return text.strip() if isinstance(text, str) else ""


def _read_results(steps: list[dict[str, Any]], checked_id: str) -> dict[str, object]:
    """Return the result of each step that was once the last, oldest first. It may have left no commit."""
    last_id = checked_id
    if any(checked_id in step["after"] for step in steps):
        last_id = find_last_step(steps)["id"]
    ids = [step["id"] for step in steps if step["work"] and step["work"]["is_whole_plan"] and step["id"] != last_id]
    return {id: call("GET", f"/v1/todos/{id}")["result"] for id in [*ids, last_id]}


def _refuse_foreign_code(git: Repository, works: list[Work], commit: str) -> None:
    """On a branch of the repository itself, CI would run a fork's code with the repository's secrets."""
    for work in works:
        if work.unapproved and git.resolve(str(work.commit)) and git.contains(commit, str(work.commit)):
            hint = f"read it, and then: {command_to_approve(work.unapproved)}"
            raise Conflict(f"{work.revision} may have code of a fork, and nobody has approved it", hint=hint)
