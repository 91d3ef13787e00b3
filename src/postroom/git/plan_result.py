"""Say what a plan has resulted in: one branch on which everything was tested together, or else what is missing."""

import os
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from postroom.core.work import Work
from postroom.git.repository import Git, GitError

TIMEOUT_S = 10


class Step(NamedTuple):
    """A step that is done."""

    name: str
    after: Sequence[str]
    work: Work | None


class PlanResult(NamedTuple):
    """The result in one repository."""

    text: str
    is_tested: bool = False


def describe_results(steps: Mapping[str, Step]) -> list[PlanResult]:
    """Return the result for each repository in which the steps, given by id, have left commits. This runs git."""
    repositories: defaultdict[str | None, dict[str, Work]] = defaultdict(dict)
    for id, step in steps.items():
        if step.work and step.work.commit:
            repositories[step.work.repository][id] = step.work
    results = []
    for works in repositories.values():
        earlier = _find_ancestors(steps, list(works))
        last = {id: work for id, work in works.items() if id not in earlier}
        if len({work.commit for work in last.values()}) > 1:
            names = ", ".join(f"{steps[id].name} ({work.revision})" for id, work in last.items())
            results.append(PlanResult(f"Unmerged: {names}. No step has tested them together."))
        else:
            results.append(_describe_last(max(last.values(), key=lambda work: work.is_tested)))
    return results


def _find_ancestors(steps: Mapping[str, Step], ids: list[str]) -> set[str]:
    ancestors: set[str] = set()
    while ids:
        step = steps.get(ids.pop())
        new = set(step.after if step else ()) - ancestors
        ancestors |= new
        ids += new
    return ancestors


def _describe_last(work: Work) -> PlanResult:
    commit = f"{work.commit:.12}"
    if not work.is_tested:
        return PlanResult(f"Not tested as a whole: {work.revision} ({work.label}).")
    if not work.branch:
        return PlanResult(f"The commit {commit} has passed, and is on no branch. To make one: git branch NAME {commit}")
    has_files = _has_checked_files(work)
    if has_files is None:
        return PlanResult(f"The commit {commit} has passed. Its branch {work.branch} cannot be read here.")
    if has_files:
        return PlanResult(f"Tested: the branch {work.branch} has the work of all steps, and passes.", is_tested=True)
    return PlanResult(
        f"Not tested: the tip of {work.branch} does not have the files that have passed. "
        f"Those are the commit {commit}: git diff {commit} {work.branch}"
    )


def _has_checked_files(work: Work) -> bool | None:
    """Return None if the branch cannot be read, as on another machine."""
    directory = work.clone or work.directory
    if not (directory and os.path.isabs(directory)):
        return None
    git = Git(directory, GIT_ALLOW_PROTOCOL="", GIT_NO_LAZY_FETCH="1")
    with suppress(GitError, ValueError):
        trees = (f"refs/heads/{work.branch}^{{tree}}", f"{work.commit}^{{tree}}")
        tip, checked = git("rev-parse", *trees, timeout_s=TIMEOUT_S).split()
        return tip == checked
    return None
