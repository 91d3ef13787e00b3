"""Say what a plan has resulted in: one commit on which everything was tested together, or else what is missing."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Literal, NamedTuple

from postroom.core.graph import find_reachable
from postroom.core.text import printable, some_of
from postroom.core.work import SuiteCounts, Tip, Work


class Step(NamedTuple):
    """A step that is done."""

    name: str
    after: Sequence[str]
    work: Work | None
    is_merged: bool = False
    """Its pull request is merged. People may have changed it, so later steps do not look for its lines."""


FindTip = Callable[[Work], Tip | None]
"""Returns None if the branch cannot be read, as on another machine."""


@dataclass(frozen=True, kw_only=True)
class PlanResult:
    """What a plan that is done has left in one repository."""

    status: Literal["tested", "not_tested", "unmerged"]
    """`tested` means that the check has shown no new failure on `commit`, and at most a few old ones."""
    text: str = ""
    """All of this in a few sentences, without the warnings."""
    is_green: bool = False
    """The result is tested, and has no warning or failure."""
    repository: str | None = None
    branch: str | None = None
    commit: str | None = None
    step: str | None = None
    """The id of the step whose check is the plan's report."""
    is_commit_tested: bool = False
    """Unlike `status`, this also holds if `branch` has other files than `commit`."""
    subfolder: str = ""
    """Where the check has run, if not in the repository's root."""
    tests: SuiteCounts | None = None
    warnings: list[str] = field(default_factory=list)
    """Each begins with the name of its step."""
    steps_without_commit: list[str] = field(default_factory=list)


def describe_results(steps: Mapping[str, Step], find_tip: FindTip, *, is_fixed: bool = False) -> list[PlanResult]:
    """Return the result for each repository in which the steps, given by id, have left commits.

    The result of a team's plan, or a published one, `is_fixed`: it is about its commit, whatever becomes of branches.
    """
    repositories: defaultdict[str | None, dict[str, Work]] = defaultdict(dict)
    without_commit = []
    for id, step in steps.items():
        if step.work and step.work.commit:
            repositories[step.work.repository][id] = step.work
        if not (step.work and step.work.commit) or _is_untouched(step.work):
            without_commit.append(step.name)

    results = []
    for repository, works in repositories.items():
        place = f" in {repository}" if len(repositories) > 1 else ""
        result = _judge(steps, works, find_tip, place=place, is_fixed=is_fixed)
        text = result.text
        if without_commit:
            text += f" No commit came from {some_of(without_commit)}."
        results.append(
            replace(result, text=printable(text), repository=repository, steps_without_commit=without_commit)
        )
    return results


def _judge(
    steps: Mapping[str, Step], works: Mapping[str, Work], find_tip: FindTip, *, place: str, is_fixed: bool
) -> PlanResult:
    earlier = find_reachable({id: step.after for id, step in steps.items()}, works)
    last = {id: work for id, work in works.items() if id not in earlier}
    last_id = max(last, key=lambda id: (last[id].is_tested, last[id].tests is not None))
    work = last[last_id]
    warnings = []
    for id, other in works.items():
        warnings += [f"{steps[id].name}: {line}" for line in other.list_warnings_beside(work)]
    if len({other.commit for other in last.values()}) > 1 and all(steps[id].is_merged for id in last):
        names = some_of([steps[id].name for id in last])
        text = f"Not tested as a whole{place}: the pull requests of {names} were merged one by one."
        return PlanResult(status="not_tested", text=text, warnings=warnings)
    if len({other.commit for other in last.values()}) > 1:
        names = some_of([f"{steps[id].name} ({other.revision})" for id, other in last.items()])
        text = f"Unmerged{place}: {names}. No step has tested them together."
        return PlanResult(status="unmerged", text=text, warnings=warnings)

    commit = str(work.commit)
    result = PlanResult(
        status="not_tested",
        branch=work.branch,
        commit=commit,
        step=last_id,
        subfolder=work.subfolder,
        tests=work.tests,
        warnings=warnings,
    )
    if not (work.is_tested or work.tests):
        reason = work.label if work.verdict == "passed" else work.headline
        return replace(result, text=f"Not tested as a whole{place}: {work.revision} ({reason}).")
    if work.tests and work.tests.has_many_failures:
        text = f"Not tested{place}: too many tests fail on {work.revision}. {work.tests.describe()}"
        return replace(result, text=text)
    result = replace(result, is_commit_tested=True)
    tip = find_tip(work) if work.branch else None
    if is_fixed and not (tip and tip.has_checked_files):
        tip = Tip(commit, has_checked_files=True)
        result = replace(result, branch=None)
    if tip and not tip.has_checked_files:
        command = f"git diff {tip.commit[:12]} {commit[:12]}"
        text = f"the tip of {work.branch} does not have the files that have passed"
        if work.is_uncommitted:
            text += f", which {work.agent} has left uncommitted in {work.directory}"
        return replace(result, text=f"Not tested{place}: {text}. They are in {commit[:12]}. To compare: {command}")
    merged = [id for id in works if steps[id].is_merged and id not in last]
    observed = [other for id, other in works.items() if id not in merged and not _is_untouched(other)]
    is_exact = not any(other.lasting_warnings for other in works.values())
    if len(observed) > 1 and not work.has_seen_predecessors:  # as in the work that release 0.8 has stored
        is_exact = False
        names = some_of([steps[id].name for id in last])
        result = replace(result, warnings=[*warnings, f"{names}: Its check has not looked for the earlier steps' work"])
    covered = _count_steps(len(observed), is_all=len(observed) == len(steps)) if is_exact else ""
    result = _describe_tested(result, tip, place=place, covered=covered)
    if merged:
        names = some_of([steps[id].name for id in merged])
        return replace(result, text=f"{result.text} The work of {names} was merged before, by pull request.")
    return result


def _describe_tested(result: PlanResult, tip: Tip | None, *, place: str, covered: str) -> PlanResult:
    """`covered` counts the steps whose work the commit has. It is empty if a warning casts doubt on that."""
    commit = tip.commit if tip else str(result.commit)
    heading = f"Tested{place}"
    if result.subfolder:
        heading += f", only in {result.subfolder}/"
    if count := len(result.warnings):
        heading += ", with 1 warning" if count == 1 else f", with {count:,} warnings"
    subject = f"{result.branch} at {commit[:7]}" if tip and result.branch else f"the commit {commit[:7]}"
    sentences = [f"{heading}: {subject} has the work of {covered}." if covered else f"{heading}: {subject}."]
    sentences.append(result.tests.describe() if result.tests else "The check passes.")
    if not (tip or result.branch):
        sentences.append(f"It is on no branch (to make one: git branch NAME {commit[:12]}).")
    elif not tip:
        sentences.append(f"Its branch {result.branch} cannot be read here.")
    is_green = bool(tip) and not (result.warnings or (result.tests and result.tests.has_old_failures))
    return replace(result, status="tested", text=" ".join(sentences), commit=commit, is_green=is_green)


def _is_untouched(work: Work) -> bool:
    """A step that has only merged another one's commit has changed nothing either, but its tests have run."""
    return work.verdict == "unchanged" and not (work.is_tested or work.tests)


def _count_steps(count: int, *, is_all: bool) -> str:
    if count == 1:
        return "the only step" if is_all else "1 step"
    if count == 2 and is_all:
        return "both steps"
    return f"all {count:,} steps" if is_all else f"{count:,} steps"
