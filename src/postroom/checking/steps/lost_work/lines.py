"""Find the places where a step's change is undone. Lines that a later step has moved or rewritten are not lost."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple

from postroom.checking.manifests import is_lock_file
from postroom.checking.steps.lost_work.contents import Contents
from postroom.checking.steps.lost_work.steps import Step, Steps, find_contained
from postroom.git.inclusion import list_other_sides
from postroom.git.line_changes import Edit, FileEdits, LineChanges, read_line_changes
from postroom.git.listings import TreeEntry
from postroom.git.repository import Git


class Place(NamedTuple):
    """A part of a step's change."""

    path: str
    edit: Edit | None
    """None for a file whose lines say nothing, such as a picture, a link or a lock file."""
    size: int = 1
    """Its weight in the step's change: the lines that it adds, or else removes, without those that it only moves."""


def list_places(changes: LineChanges) -> list[Place]:
    places = []
    for path, file in changes.items():
        has_lines = file.edits and (file.old.is_file or file.new.is_file) and not is_lock_file(path)
        if has_lines:
            places += _list_edited_places(path, file)
        else:
            places.append(Place(path, None))
    return places


def _list_edited_places(path: str, file: FileEdits) -> list[Place]:
    """Leave out the lines that only move within the file, unless a place has no others.

    When a block is indented, git often shows its lines as removed in one place and added in the next. They are in the
    file with and without the change, so they would hide that the few new lines around them are gone.
    """
    new_lines = file.added - file.removed
    deleted_lines = file.removed - file.added
    places = []
    for edit in file.edits:
        added = edit.added & new_lines
        removed = edit.removed & deleted_lines
        size = added.total() if edit.added else removed.total()
        own_edit = Edit(edit.hunk, removed=removed or edit.removed, added=added or edit.added)
        places.append(Place(path, own_edit, size=size))
    return places


class LineSearch:
    """Looks for the changes of some steps in the commit `head`."""

    def __init__(self, git: Git, contents: Contents, steps: Steps, *, head: str) -> None:
        self.git = git
        self.contents = contents
        self.steps = steps
        self.head = head
        self._history: dict[Step, set[str]] = {}

    def find_missing(self) -> dict[Step, list[Place]]:
        """Return the places that are no longer as their step has left them, unless an earlier check has seen that."""
        differing = {}
        needed: list[TreeEntry | None] = []
        for step in self.steps.all:
            files = {path: file for path, file in step.changes.items() if not self._has(self.head, path, file.new)}
            differing[step] = files
            commits = [self.head, *(carrier.commit for carrier in self.steps.carriers_of(step) if carrier is not step)]
            for path, file in files.items():
                if file.edits:
                    needed += [file.new, *(self.contents.find(commit, path) for commit in commits)]
        self.contents.load(needed)

        missing: dict[Step, list[Place]] = {}
        for step, files in differing.items():
            for place in list_places(files):
                if self.is_present(step, place, self.head):
                    continue
                if all(self.is_present(step, place, carrier.commit) for carrier in self.steps.carriers_of(step)):
                    missing.setdefault(step, []).append(place)
        return missing

    def is_present(self, step: Step, place: Place, commit: str) -> bool:
        path = place.path
        edit = place.edit
        file = step.changes[path]
        if commit == step.commit or self._has(commit, path, file.new):
            return True
        if edit is None:
            return False
        then = self.contents.lines_of(file.new)
        now = self.contents.lines_of(self.contents.find(commit, path))
        if edit.added:
            lines = self.list_own_lines(path, edit)
            undone = [line for line in lines if now[line] < then[line]]
        else:
            lines = list(edit.removed.elements())
            undone = [line for line in lines if now[line] > then[line]]
        return not _is_most(len(undone), len(lines))

    def list_own_lines(self, path: str, edit: Edit) -> list[str]:
        """Two features in one file often have the same frame, which does not show that both are there."""
        lines = list(edit.added.elements())
        return [line for line in lines if self._authors[path, line] == 1] or lines

    def contains(self, later: Step, step: Step) -> bool:
        """Return whether a step's commit is in the history of another one's."""
        if later not in self._history:
            self._history[later] = find_contained(self.git, later.commit, [other.commit for other in self.steps.all])
        return step.commit in self._history[later]

    def _has(self, commit: str, path: str, entry: TreeEntry) -> bool:
        found = self.contents.find(commit, path)
        return found == entry if found else not int(entry.mode)

    @cached_property
    def _authors(self) -> Counter[tuple[str, str]]:
        """How many steps have added each line to each file."""
        authors = Counter[tuple[str, str]]()
        for step in self.steps.all:
            for path, file in step.changes.items():
                authors.update((path, line) for line in file.added)
        return authors


class MissingPlaces:
    """Tells which of one step's missing places are lost, as opposed to moved or rewritten.

    Below, "the step" is that one. What concerns all of its places is read once.
    """

    def __init__(self, search: LineSearch, step: Step, places: list[Place]) -> None:
        self._search = search
        self._contents = search.contents
        self._steps = search.steps
        self._step = step
        self._places = places
        self._not_later = set(self._steps.all).difference(self._steps.list_from([step]))
        self._parallel = [other for other in self._not_later if step not in self._steps.list_from([other])]
        """The steps that come neither before nor after the step in the plan."""
        [self._since] = read_line_changes(search.git, [(step.commit, search.head)])
        """The changes from the step's commit to the one that is checked."""
        self._new_entries = {file.new for file in self._since.values()}
        self._net_counts: dict[frozenset[Step], Counter[str]] = {}
        self._unrelated_lines: dict[tuple[str, frozenset[Step]], set[str]] = {}

    def is_lost(self, place: Place, *, may_be_rewritten: bool) -> bool:
        """Return whether a place is lost. Only a commit that has once had the step's change `may_be_rewritten`."""
        if place.edit is None:
            return self._is_file_lost(place.path, may_be_rewritten=may_be_rewritten)
        if not place.edit.added:
            return self._are_back(place.path, list(place.edit.removed.elements()))
        own = self._search.list_own_lines(place.path, place.edit)
        gone = self._list_gone(place.path, own)
        if not _is_most(len(gone), len(own)):
            return False
        return not (may_be_rewritten and self._is_rewritten(place, gone))

    def _list_gone(self, path: str, lines: list[str]) -> list[str]:
        """Return those lines of a file that were removed more often than added, in all files together.

        A line that has moved is removed once and added once. But the same line in another step's file is no move,
        unless that step has also removed these lines from this file.
        """
        editing_steps = [step for step in self._steps.all if path in step.changes]
        moving_steps = frozenset(step for step in editing_steps if _removes_any(step.changes[path], lines))
        net_counts = self._count_net_changes(moving_steps)
        parallel_edits = self._list_parallel_edits(path)
        gone = []
        for line in lines:
            # The net count leaves out all that the other steps have added. In this file, their lines do count.
            added_since = self._since[path].added[line] if path in self._since else 0
            added_by_steps = sum(step.changes[path].added[line] for step in editing_steps if step not in moving_steps)
            added_here = min(added_since, added_by_steps)
            # A parallel step never had the step's line, so it has removed an equal one elsewhere in the file.
            removed_elsewhere = sum(file.removed[line] for file in parallel_edits)
            if net_counts[line] + added_here + removed_elsewhere < 0:
                gone.append(line)
        return gone

    def _count_net_changes(self, moving_steps: frozenset[Step]) -> Counter[str]:
        """Return each line's additions minus its removals since the step, in all files together.

        What steps other than the `moving_steps` have added is left out.
        """
        if moving_steps not in self._net_counts:
            counts = Counter[str]()
            for path, file in self._since.items():
                added = file.added.copy()
                for step in self._steps.all:
                    if path in step.changes and step not in moving_steps:
                        added.subtract(step.changes[path].added)
                counts.update(+added)  # the unary plus drops negative counts
                counts.subtract(file.removed)
            self._net_counts[moving_steps] = counts
        return self._net_counts[moving_steps]

    def _are_back(self, path: str, removed: list[str]) -> bool:
        """Return whether most of the lines that the step has removed are there again, and not from a parallel step."""
        expected = [self._contents.lines_of(self._step.changes[path].new)]
        expected += [file.added for file in self._list_parallel_edits(path)]
        now = self._contents.lines_of(self._contents.find(self._search.head, path))
        back = [line for line in removed if now[line] > sum(counts[line] for counts in expected)]
        return _is_most(len(back), len(removed))

    def _list_parallel_edits(self, path: str) -> list[FileEdits]:
        """Return what other steps have done to a file, if they are parallel both in the plan and in git's history."""
        contains = self._search.contains
        edits = []
        for other in self._parallel:
            if path in other.changes and not (contains(self._step, other) or contains(other, self._step)):
                edits.append(other.changes[path])
        return edits

    def _is_file_lost(self, path: str, *, may_be_rewritten: bool) -> bool:
        """Return whether a file without lines is gone, as it was before, or as the other side of a merge has it."""
        file = self._step.changes[path]
        if int(file.new.mode) and file.new in self._new_entries:
            return False  # it has moved
        now = self._contents.find(self._search.head, path)
        return not may_be_rewritten or now is None or now in [file.old, *self._list_other_sides(path)]

    def _is_rewritten(self, place: Place, gone: list[str]) -> bool:
        """Return whether new text stands in the place of these lines, and not only what has been there beside them."""
        if self._contents.find(self._search.head, place.path) is None:  # the file may have been renamed too
            words = _list_words(gone)
            return any(_has_half_of(words, file_words) for file_words in self._words_of_new_files)
        since = self._since.get(place.path)
        replacement: list[str] = []
        for edit in since.edits if since else ():
            if _removes_any(edit, gone):
                replacement += edit.added.elements()
        unrelated = self._list_unrelated_lines(place)
        new = [line for line in replacement if line not in unrelated]
        if len(new) == len(replacement) and 2 * len(new) >= len(gone):
            return True
        # The new text is short, or stands beside the side that a merge has kept. So it has to resemble the lines.
        words = _list_words(gone) - _list_words(unrelated.intersection(replacement))
        return bool(words) and _has_half_of(words, _list_words(new))

    def _list_unrelated_lines(self, place: Place) -> set[str]:
        """Return the lines of a file that cannot be a new version of a place.

        Those are the lines that stood beside it in another step, those of the other sides, and those that it replaced.
        """
        path = place.path
        editing_steps = [other for other in self._steps.all if other is not self._step and path in other.changes]
        steps_with_place = frozenset(
            other for other in editing_steps if self._search.is_present(self._step, place, other.commit)
        )
        key = (path, steps_with_place)
        if key not in self._unrelated_lines:
            lines = {line for other in steps_with_place for line in other.changes[path].added}
            for entry in self._list_other_sides(path):
                lines.update(self._contents.lines_of(entry))
            own = self._step.changes[path]
            lines.difference_update(self._contents.lines_of(own.new))
            lines.update(own.removed)
            self._unrelated_lines[key] = lines
        return self._unrelated_lines[key]

    def _list_other_sides(self, path: str) -> list[TreeEntry | None]:
        """Return the versions of a file that were made without the step's change."""
        return [self._contents.find(commit, path) for commit in self._commits_without_step]

    @cached_property
    def _commits_without_step(self) -> list[str]:
        step = self._step
        commits = list_other_sides(self._search.git, self._search.head, step.commit, since=step.base)
        commits += [other.commit for other in self._not_later if not self._search.contains(other, step)]
        self._contents.load_files(commits, {place.path for place in self._places if place.edit})
        return commits

    @cached_property
    def _words_of_new_files(self) -> list[set[str]]:
        """The words of each new file that may be one of the step's after a rename, since no other side has had it."""
        others = {path for other in self._steps.all if _keeps_files_of(other, self._step) for path in other.changes}
        new = [path for path, file in self._since.items() if not (file.old.is_file or path in others)]
        return [_list_words(self._since[path].added) for path in new if not any(self._list_other_sides(path))]


def _keeps_files_of(later: Step, step: Step) -> bool:
    """Return whether a step has deleted none of another one's files."""
    return all(file.new.is_file for path, file in later.changes.items() if path in step.changes)


def _removes_any(change: Edit | FileEdits, lines: Iterable[str]) -> bool:
    return not change.removed.keys().isdisjoint(lines)


def _has_half_of(words: set[str], others: set[str]) -> bool:
    """Return whether at least half of the `words` are among the `others`."""
    return not _is_most(len(words - others), len(words))


def find_unexplained(whole: LineChanges, parts: Iterable[LineChanges]) -> list[str]:
    """Return the files in which a change adds or removes something that none of its parts does."""
    added: set[str] = set()
    removed: set[str] = set()
    paths: set[str] = set()
    for changes in parts:
        paths.update(changes)
        for file in changes.values():
            added.update(file.added)
            removed.update(file.removed, file.added)  # a conflict's resolution removes lines that a branch has added
    unexplained = []
    for path, file in whole.items():
        has_other_lines = (file.added - file.removed).keys() - added or (file.removed - file.added).keys() - removed
        if path not in paths or has_other_lines:
            unexplained.append(path)
    return unexplained


def _is_most(count: int, total: int) -> bool:
    return 2 * count > total


def _list_words(lines: Iterable[str]) -> set[str]:
    return set(re.findall(r"\w+", " ".join(lines)))
