"""The commit that a todo hands over, and the commits with which it is compared."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from postroom.checking.findings import Base
from postroom.checking.steps.lost_work.steps import find_contained, find_present
from postroom.checking.steps.lost_work.work import EarlierWork, Loss
from postroom.core.check_requests import Lineage
from postroom.git.inclusion import has_changes_of
from postroom.git.merging import join_commits
from postroom.git.repository import Repository

START = "the starting commit"
BEFORE_STEP = "the code before this step"
"""The name of a base that has the work of earlier steps, whose tests may do otherwise than on the starting commit."""


@dataclass(frozen=True, kw_only=True)
class Step:
    """The work of one todo. A todo outside a plan is a step without earlier work."""

    commit: str
    base: Base
    """The files without the step's own change: where it began, joined with what it has merged or rebased onto."""
    reference: Base
    """A failure is old only if both this commit and `base` have it."""
    is_whole_plan: bool = False
    """The step is its plan's last, so the report is about all changes since `reference`."""
    has_own_work: bool = True
    earlier: EarlierWork | None = None
    merged: Sequence[str] = ()
    """The commits of the earlier steps that it has taken in."""
    unplanned: Sequence[str] = ()
    """The files with changes since the plan's start that no step has made."""
    test_reasons: dict[str, str] = field(default_factory=dict)
    """Why the earlier steps have removed or changed tests."""

    @property
    def losses(self) -> list[Loss]:
        """What the files lack of earlier steps, as far as that shows without a test."""
        return self.earlier.losses if self.earlier else []


def read_step(
    git: Repository,
    lineage: Lineage,
    *,
    repository: str,
    commit: str,
    plan_base: Base,
    beginnings: Sequence[str],
    attempts: Sequence[tuple[str, str]] = (),
    drafts: Sequence[str] = (),
) -> Step:
    """Find the bases of a commit.

    `beginnings` are the commits in it that were not made for this todo, such as where its branch forks. `attempts`
    are the first and last commits of the todo's earlier attempts, and `drafts` are earlier states of its files.
    """
    earlier = EarlierWork(git, lineage, repository=repository, head=commit, start=plan_base.commit, drafts=drafts)
    merged = earlier.list_merged()
    base_commit = _leave_out(git, join_commits(git, [*beginnings, *merged]), attempts)
    base = Base(base_commit, BEFORE_STEP if merged else START)
    test_reasons: dict[str, str] = {}
    for handover in [*lineage.predecessors, *lineage.follow_ups]:
        test_reasons |= handover.work.test_reasons
    return Step(
        commit=commit,
        base=base,
        reference=plan_base if lineage.is_last_step else base,
        is_whole_plan=lineage.is_last_step,
        has_own_work=git.tree_of(commit) != git.tree_of(base.commit),
        earlier=earlier,
        merged=merged,
        unplanned=earlier.find_foreign(base.commit) if lineage.is_last_step else [],
        test_reasons=test_reasons,
    )


def find_plan_base(git: Repository, lineage: Lineage, commit: str, *, start: Base, forks: Sequence[str]) -> Base:
    """Return as much of a plan's `start` as a commit has, with what it has of other branches up to their `forks`."""
    if not has_changes_of(git, commit, start.commit):
        start = start._replace(commit=git.query("merge-base", commit, start.commit) or start.commit)
    steps = find_present(git, [step.work.commit for step in lineage.predecessors if step.work.commit])
    steps -= find_contained(git, start.commit, steps)
    without_steps = [fork for fork in forks if not find_contained(git, fork, steps)]  # agents may work on those too
    return start._replace(commit=join_commits(git, [start.commit, *without_steps]))


def _leave_out(git: Repository, base: str, attempts: Sequence[tuple[str, str]]) -> str:
    """Revert the todo's earlier attempts in its base, which has them if another todo was built on them."""
    for first, last in reversed(attempts):
        if first != last and git.resolve(first) and git.resolve(last) and git.contains(base, last):
            reverted = git.by("postroom").commit(git.tree_of(first), [last], "Revert an earlier attempt")
            base = join_commits(git, [reverted, base])
    return base
