"""What a commit has lost of the steps before it: first by their lines, then by their tests."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from postroom.checking.change.check import CheckedChange
from postroom.checking.execution.runs import Tree
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.checking.steps.lost_work.contents import Contents
from postroom.checking.steps.lost_work.contract import Contracts, Declared
from postroom.checking.steps.lost_work.lines import LineSearch, MissingPlaces, Place, find_unexplained, list_places
from postroom.checking.steps.lost_work.steps import Step, Steps, find_contained, find_present
from postroom.core.check_requests import Handover, Lineage
from postroom.core.text import some_of
from postroom.git.edits import commit_edited
from postroom.git.inclusion import has_changes_of
from postroom.git.line_changes import Edit, read_line_changes
from postroom.git.repository import Repository

MAX_TRIED_PLACES = 8
"""Trying whether a step's tests need a lost place costs a run. With more of them, the agent is asked at once."""


@dataclass(frozen=True, kw_only=True)
class Loss:
    """What is gone of one step."""

    handover: Handover
    paths: list[str] = field(default_factory=list)
    """The files in which some of its change is undone."""
    missing_tests: list[str] = field(default_factory=list)
    failing_tests: list[str] = field(default_factory=list)
    is_whole: bool = False
    """Most of its code is gone, and most of its tests."""
    is_unmerged: bool = False
    """A merge of its commit would bring the work in."""
    is_settled: bool = False
    """A step between has dropped it on purpose, and has given its reason."""

    @property
    def topic(self) -> str:
        """A todo is sent back once for each topic."""
        return f"{'unmerged' if self.is_unmerged else 'lost'}:{self.handover.todo_id}"

    def describe(self) -> str:
        """Return a clause about the files and the tests."""
        parts = []
        if self.paths:
            parts.append(f"its changes to {some_of(self.paths)} are {'absent' if self.is_unmerged else 'undone'}")
        if self.missing_tests:
            verb = "is" if len(self.missing_tests) == 1 else "are"
            parts.append(f"{some_of(self.missing_tests)} {verb} gone or not run")
        if self.failing_tests:
            parts.append(f"its version of {some_of(self.failing_tests)} fails")
        return "; ".join(parts) or "its commit cannot be found"


class EarlierWork:
    """The steps before the commit `head`, and what git alone shows of their work there."""

    def __init__(
        self, git: Repository, lineage: Lineage, *, repository: str, head: str, start: str, drafts: Sequence[str] = ()
    ) -> None:
        """`start` has the files without any step. `drafts` are earlier states of `head` that it does not contain."""
        self._git = git
        self._head = head
        self._start = start
        self._drafts = drafts
        self._contents = Contents(git)
        handovers, self._unfound = self._select(lineage, repository)
        self._steps = Steps.read(git, handovers, lineage.after, start=start)
        self._contained = find_contained(git, head, [step.commit for step in self._steps.all])
        self._lost_places: dict[Step, list[Place]] = {}
        self._losses: dict[Step, Loss] = {}
        search = LineSearch(git, self._contents, self._steps, head=head)
        for step, missing in search.find_missing().items():
            self._judge_lines(search, step, missing)

    @property
    def losses(self) -> list[Loss]:
        """What is lost as far as the lines show."""
        return _without_wanted([*self._unfound, *self._losses.values()])

    @property
    def key(self) -> tuple[tuple[str, bool], ...]:
        """Equal if the same steps are looked for in the same way."""
        steps = [(step.id, step in self._losses and self._losses[step].is_unmerged) for step in self._steps.all]
        return *steps, *((loss.handover.todo_id, True) for loss in self._unfound)

    @property
    def is_empty(self) -> bool:
        return not (self._steps.all or self._unfound)

    @property
    def is_tested(self) -> bool:
        """Whether the check has passed on the latest steps."""
        return all(step.handover.work.is_tested for step in self._steps.carriers)

    def list_merged(self) -> list[str]:
        """Return the commits that `head` has taken in. Merged with its start, they give it without its own change."""
        merged = [step.commit for step in self._steps.all if step.commit in self._contained]
        for step in self._steps.carriers:
            is_absent = step in self._losses and self._losses[step].is_unmerged
            if step.commit in self._contained or is_absent:
                continue
            if has_changes_of(self._git, self._head, step.commit, self._drafts):
                merged.append(step.commit)
        return merged

    def list_revised_files(self) -> set[str]:
        """Return the files of the steps whose work `head` is meant to change."""
        return {path for step in self._steps.all if step.handover.is_revised for path in step.changes}

    def describe_steps(self, commits: Sequence[str]) -> list[str]:
        """Return the name and the author of each step that has handed over one of these commits."""
        return [step.handover.describe() for step in self._steps.all if step.commit in commits]

    def list_unmerged(self) -> list[str]:
        """Return the commits that `head` should merge. Unapproved work is left out, since checks would run it."""
        steps = self._steps.list_from([step for step, loss in self._losses.items() if loss.is_unmerged])
        commits = [step.commit for step in steps if step.handover.is_trusted and step.commit not in self._contained]
        unfound = [str(loss.handover.work.commit) for loss in self._unfound if loss.handover.is_trusted]
        return [*self._git.independent(commits), *unfound]

    def find_foreign(self, own_base: str) -> list[str]:
        """Return the files with changes since the start that neither a step nor the change from `own_base` has made."""
        whole, own = read_line_changes(self._git, [(self._start, self._head), (own_base, self._head)])
        return find_unexplained(whole, [own, *(step.changes for step in self._steps.all)])

    def examine(self, checked: CheckedChange) -> list[Loss]:
        """Return what is lost, by the lines and by the tests. `checked` has the results of the checks on `head`."""
        if not self._steps.all:
            return self.losses
        contracts = Contracts(checked, self._contents, self._steps)
        to_run = [step for step in self._steps.all if self._may_run(step)]
        breaches = contracts.find_breaches(to_run)
        losses = list(self._unfound)
        for step in self._steps.all:
            tests = contracts.tests[step]
            missing = tests & breaches.missing
            failing = tests & breaches.failing
            places = self._lost_places.get(step, [])
            if not self._may_run(step):
                missing = contracts.list_undeclared(tests, step.commit)
            elif not (missing or failing) and len(places) <= MAX_TRIED_PLACES:
                places = [place for place in places if not self._is_vouched_for(step, place, contracts)]
            if places or missing or failing:
                loss = self._losses.get(step) or Loss(handover=step.handover)
                paths = sorted({place.path for place in places})
                losses.append(replace(loss, paths=paths, missing_tests=_name(missing), failing_tests=_name(failing)))
        return _without_wanted(losses)

    def _select(self, lineage: Lineage, repository: str) -> tuple[list[Handover], list[Loss]]:
        """Return the steps to look for, and a loss for each predecessor whose commit is not in the repository."""
        handovers = [*lineage.predecessors, *lineage.follow_ups]
        handovers = [
            handover for handover in handovers if handover.work.commit and handover.work.repository == repository
        ]
        present = find_present(self._git, [commit for handover in handovers for commit in _list_commits(handover)])
        follow_ups = {handover.todo_id for handover in lineage.follow_ups}
        selected = []
        unfound = []
        for handover in handovers:
            commit = str(handover.work.commit)
            if handover.todo_id in follow_ups:
                since = handover.work.base if handover.work.base in present else None
                if commit in present and has_changes_of(self._git, self._head, commit, since=since or ""):
                    selected.append(handover)
            elif commit in present:
                selected.append(handover)
            else:
                unfound.append(Loss(handover=handover, is_whole=True, is_unmerged=True))
        return selected, unfound

    def _judge_lines(self, search: LineSearch, step: Step, missing: list[Place]) -> None:
        is_contained = step.commit in self._contained
        was_taken = is_contained or has_changes_of(self._git, self._head, step.commit, self._drafts, since=step.base)
        judge = MissingPlaces(search, step, missing)
        places = [place for place in missing if judge.is_lost(place, may_be_rewritten=was_taken)]
        if not places:
            return
        is_whole = _is_whole(places, list_places(step.changes))
        is_unmerged = not was_taken or (is_whole and not is_contained)
        self._lost_places[step] = places
        self._losses[step] = Loss(
            handover=step.handover,
            paths=sorted({place.path for place in places}),
            is_whole=is_whole,
            is_unmerged=is_unmerged,
            is_settled=not is_unmerged and any(step.id in other.handover.work.dropped for other in self._steps.all),
        )

    def _may_run(self, step: Step) -> bool:
        """No run is needed to show that a whole feature is gone, and a stranger's commit is never checked out."""
        is_gone = step in self._losses and self._losses[step].is_whole
        return step.handover.is_trusted and not is_gone

    def _is_vouched_for(self, step: Step, place: Place, contracts: Contracts) -> bool:
        """Return whether the step's tests needed these lines there. They still pass, so other lines do that job now."""
        tests = contracts.list_passing(step)
        file = step.changes[place.path]
        edit = place.edit
        if not (tests and edit and file.new.is_file) or is_test(place.path, Recipe([])):
            return False
        old = self._git.read("cat-file", "blob", file.old.id) if file.old.is_file else b""
        without = commit_edited(self._git, step.commit, [place.path], lambda _, new: _undo(edit, old=old, new=new))
        results = contracts.run(without, tests, name=Tree.WITHOUT_LINES)
        return not results.has_passed and not all(map(results.passes, tests))


def list_dropped(losses: Sequence[Loss]) -> list[str]:
    """Return the ids of the steps whose whole work was merged, and then taken out."""
    return [loss.handover.todo_id for loss in losses if loss.is_whole and not loss.is_unmerged]


def _without_wanted(losses: Sequence[Loss]) -> list[Loss]:
    """A todo that revises a step may undo any of its work, but has to begin with it."""
    return [loss for loss in losses if loss.is_unmerged or not loss.handover.is_revised]


def _list_commits(handover: Handover) -> list[str]:
    return [commit for commit in (handover.work.commit, handover.work.base) if commit]


def _is_whole(lost: Sequence[Place], places: Sequence[Place]) -> bool:
    """Return whether most of a step's code is lost, and most of its tests."""
    if not any(place.size for place in lost):  # only lines that it has moved
        return False
    for is_of_tests in (True, False):
        total = sum(place.size for place in places if is_test(place.path, Recipe([])) == is_of_tests)
        gone = sum(place.size for place in lost if is_test(place.path, Recipe([])) == is_of_tests)
        if total and 2 * gone <= total:
            return False
    return True


def _undo(edit: Edit, *, old: bytes, new: bytes) -> bytes:
    removed, added = edit.hunk
    lines = new.split(b"\n")
    lines[added.start - 1 : added.stop - 1] = old.split(b"\n")[removed.start - 1 : removed.stop - 1]
    return b"\n".join(lines)


def _name(tests: set[Declared]) -> list[str]:
    return sorted({test.name for test in tests})
