"""What a step has to merge: the earlier steps and, in a plan's last one, other people's commits."""

from postroom.checking.steps.api import find_present
from postroom.core.check_requests import CheckRequest, Handover
from postroom.core.work import Work
from postroom.git.repository import Repository


def list_merges(git: Repository, request: CheckRequest) -> list[Handover]:
    """Return the branches of a revision as if they were steps, so that the check looks for their work too."""
    start = request.plan_start
    if not (start and start.merges and request.is_last_step):
        return []
    planned = find_present(git, [start.commit, *(step.work.commit or "" for step in request.predecessors)])
    handovers = []
    for branch in start.merges:
        commit = git.resolve(start.merges[branch])
        base = git.query("merge-base", commit, *planned) if commit and planned else ""
        if base and base != commit:
            work = Work(agent="others", verdict="unchecked", repository=start.repository, commit=commit, base=base)
            handovers.append(Handover(todo_id=branch, name=branch, is_trusted=True, work=work))
    return handovers


def list_missing(git: Repository, request: CheckRequest) -> dict[str, str]:
    """Return the commits that HEAD has yet to merge, each with its name. Unapproved work is left out."""
    handovers = [*request.predecessors, *list_merges(git, request)]
    names = {step.work.commit: step.name or step.todo_id for step in handovers if step.is_trusted and step.work.commit}
    present = find_present(git, names)
    head = git.resolve("HEAD")
    commits = git.independent([head, *(commit for commit in names if commit in present)])
    return {commit: names[commit] for commit in commits if commit != head}
