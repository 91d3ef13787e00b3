"""The steps before a commit, each with its own change."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from postroom.core.check_requests import Handover
from postroom.core.graph import find_reachable
from postroom.git.line_changes import LineChanges, read_line_changes
from postroom.git.merging import join_commits
from postroom.git.repository import Git, Repository

Graph = Mapping[str, Sequence[str]]
"""By the id of a step, the ids of those that it comes directly after. It may have steps without a commit."""


@dataclass(frozen=True, kw_only=True, eq=False)
class Step:
    """A step that has handed over a commit."""

    handover: Handover
    commit: str
    base: str
    """The files without the step's own change."""
    changes: LineChanges

    @property
    def id(self) -> str:
        return self.handover.todo_id


class Steps:
    """Knows in which commits the work of each step was last seen."""

    def __init__(self, steps: Sequence[Step], after: Graph) -> None:
        self.all = list(steps)
        self._before: dict[str, list[str]] = defaultdict(list)
        for id, predecessors in after.items():
            for predecessor in predecessors:
                self._before[predecessor].append(id)

        observers = [step for step in steps if step.handover.is_trusted and step.handover.work.has_seen_predecessors]
        observed = find_reachable(after, [step.id for step in observers])
        self._carriers: dict[str, list[Step]] = defaultdict(list)
        for step in observers:
            if step.id not in observed:
                for id in find_reachable(after, [step.id]):
                    self._carriers[id].append(step)

    @classmethod
    def read(cls, git: Repository, handovers: Sequence[Handover], after: Graph, *, start: str) -> "Steps":
        """The commits must be present. A step that has recorded no base has begun at `start` and its predecessors."""
        present = find_present(git, [handover.work.base for handover in handovers if handover.work.base])
        commits = {handover.todo_id: str(handover.work.commit) for handover in handovers}
        pairs = []
        for handover in handovers:
            commit = commits[handover.todo_id]
            base = handover.work.base
            if base is None or base not in present:
                earlier = [commits[id] for id in sorted(find_reachable(after, [handover.todo_id])) if id in commits]
                base = _estimate_base(git, commit, start=start, earlier=earlier)
            pairs.append((base, commit))
        steps = []
        for handover, (base, commit), changes in zip(handovers, pairs, read_line_changes(git, pairs), strict=True):
            steps.append(Step(handover=handover, commit=commit, base=base, changes=changes))
        return cls(steps, _add_other_plans(git, steps, after))

    def carriers_of(self, step: Step) -> list[Step]:
        """Return the latest steps whose checks have looked for this one's work, or else the step itself.

        What those have changed or dropped is settled, and is not asked about again.
        """
        return self._carriers.get(step.id) or [step]

    @property
    def carriers(self) -> list[Step]:
        return [step for step in self.all if step.id not in self._carriers]

    def list_from(self, steps: Collection[Step]) -> list[Step]:
        """Return these steps, and those that come after any of them."""
        later = find_reachable(self._before, [step.id for step in steps])
        return [step for step in self.all if step in steps or step.id in later]


def find_present(git: Repository, commits: Collection[str]) -> set[str]:
    """Return those of the commits, given by id, that the repository has."""
    if not commits:
        return set()
    stdin = "".join(f"{commit}\n" for commit in commits)
    lines = git("cat-file", "--batch-check=%(objectname) %(objecttype)", stdin=stdin).splitlines()
    return {line.split()[0] for line in lines if line.endswith(" commit")}


def find_contained(git: Git, commit: str, others: Collection[str]) -> set[str]:
    """Return those of the `others` that are in the history of `commit`."""
    if not others:
        return set()
    stdin = "".join(f"{revision}\n" for revision in [*others, f"^{commit}"])
    return set(others).difference(git("rev-list", "--stdin", stdin=stdin).split())


def _add_other_plans(git: Repository, steps: Sequence[Step], after: Graph) -> Graph:
    """A step also comes after those of another plan on which it has built. What it has changed of them is settled."""
    graph = dict(after)
    for step in steps:
        plan_id = step.handover.plan_id
        others = [other for other in steps if plan_id and other.handover.plan_id not in (None, plan_id)]
        below = find_contained(git, step.base, [other.commit for other in others if other.commit != step.commit])
        graph[step.id] = [*graph.get(step.id, ()), *(other.id for other in others if other.commit in below)]
    return graph


def _estimate_base(git: Repository, commit: str, *, start: str, earlier: Sequence[str]) -> str:
    contained = find_contained(git, commit, earlier)
    parts = [other for other in earlier if other in contained]
    if fork := git.query("merge-base", commit, start):
        parts.append(fork)
    return join_commits(git, parts or [start])
