"""Ask the daemon what a plan has left in this clone."""

import os
import re
import shlex
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from postroom.core.request import call
from postroom.core.version import require_same_daemon
from postroom.core.work import Work, command_to_approve
from postroom.errors import Conflict, NotFound
from postroom.git.repository import GitError, Repository
from postroom.programs.markdown import describe_result

MAX_SEARCHED_PLANS = 100


class Step(NamedTuple):
    title: str
    work: Work | None


@dataclass(frozen=True, kw_only=True)
class FinishedPlan:
    """A plan that is done, with its result in one repository. Its texts are untrusted."""

    id: str
    title: str
    summary: str
    """The last step's result."""
    steps: list[Step]
    commit: str
    work: Work
    """That of the step whose check is the plan's report. Its commit has the same files as `commit`."""
    findings: list[dict[str, Any]]
    warnings: list[str]
    obstacle: str
    """Why the commit does not count as tested. Empty if it does."""

    @property
    def works(self) -> list[Work]:
        """What its steps have left in this repository."""
        works = [step.work for step in self.steps if step.work]
        return [work for work in works if work.commit and work.repository == self.work.repository]


def read_plan(git: Repository, id: str | None) -> FinishedPlan:
    """Return a plan, by default the clone's newest. Raise PostroomError if it has nothing to publish here."""
    require_same_daemon()
    plan = _find_newest(git) if id is None else _get_plan(id)
    result = _choose_result(git, plan)
    steps = {step["id"]: Step(step["title"], step["work"] and Work.from_json(step["work"])) for step in plan["steps"]}
    work = steps[result["step"]].work
    assert work
    if work.run_id:
        findings = call("GET", f"/v1/runs/{work.run_id}")["evidence"]
    else:
        findings = call("GET", f"/v1/todos/{result['step']}/report")["findings"]
    finished = FinishedPlan(
        id=plan["id"],
        title=plan["title"],
        summary=_read_summary(plan["steps"], result["step"]),
        steps=list(steps.values()),
        commit=result["commit"],
        work=work,
        findings=findings,
        warnings=result["warnings"],
        obstacle="" if result["is_commit_tested"] else result["text"],
    )
    _refuse_foreign_code(git, finished.works, finished.commit)
    return finished


def name_branch(title: str, id: str) -> str:
    """Return the name of a plan's own branch."""
    words = re.findall(r"[a-z0-9]+", f"{title[:40]} {id[-6:]}".lower())
    return "postroom/plan-" + "-".join(words)


def _get_plan(id: str) -> Any:
    return call("GET", f"/v1/plans/{id}")


def _find_newest(git: Repository) -> Any:
    for listed in call("GET", "/v1/plans", limit=MAX_SEARCHED_PLANS)["plans"]:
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


def _read_summary(steps: list[dict[str, Any]], checked_id: str) -> str:
    """The step that sums the plan up may have left no commit."""
    earlier = {id for step in steps for id in step["after"]}
    last_id = checked_id
    if checked_id in earlier:
        last_id = [step["id"] for step in steps if step["id"] not in earlier][-1]
    return describe_result(call("GET", f"/v1/todos/{last_id}")["result"])


def _refuse_foreign_code(git: Repository, works: list[Work], commit: str) -> None:
    """On a branch of the repository itself, CI would run a fork's code with the repository's secrets."""
    for work in works:
        if work.unapproved and git.resolve(str(work.commit)) and git.contains(commit, str(work.commit)):
            hint = f"read it, and then: {command_to_approve(work.unapproved)}"
            raise Conflict(f"{work.revision} may have code of a fork, and nobody has approved it", hint=hint)
