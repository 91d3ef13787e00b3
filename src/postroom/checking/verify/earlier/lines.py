"""Find the places where a step's change is undone. Lines that a later step has moved or rewritten are not lost."""

import re
from collections import Counter
from collections.abc import Iterable
from functools import cached_property
from typing import NamedTuple

from postroom.checking.verify.earlier.contents import Contents
from postroom.checking.verify.earlier.steps import Step, Steps
from postroom.checking.verify.evidence.manifests import is_lock_file
from postroom.git.inclusion import list_other_sides
from postroom.git.line_changes import Edit, FileEdits, LineChanges, read_line_changes
from postroom.git.listings import TreeEntry
from postroom.git.repository import Git


class Place(NamedTuple):
    """A part of a step's change."""

    path: str
    edit: Edit | None
    """None for a file whose lines say nothing, such as a picture, a link or a lock file."""

    @property
    def size(self) -> int:
        return (self.edit.added or self.edit.removed).total() if self.edit else 1


def list_places(changes: LineChanges) -> list[Place]:
    places = []
    for path, file in changes.items():
        has_lines = file.edits and (file.old.is_file or file.new.is_file) and not is_lock_file(path)
        if has_lines:
            places += [Place(path, edit) for edit in file.edits]
        else:
            places.append(Place(path, None))
    return places


class LineSearch:
    """Looks for the changes of some steps in the commit `head`."""

    def __init__(self, git: Git, contents: Contents, steps: Steps, *, head: str) -> None:
        self._git = git
        self._contents = contents
        self._steps = steps
        self._head = head
        self._sides: dict[Step, list[str]] = {}
        self._since: dict[Step, LineChanges] = {}

    def find_missing(self) -> dict[Step, list[Place]]:
        """Return the places that are no longer as their step has left them, unless an earlier check has seen that."""
        contents = self._contents
        differing = {}
        needed: list[TreeEntry | None] = []
        for step in self._steps.all:
            files = {path: file for path, file in step.changes.items() if not self._has(self._head, path, file.new)}
            differing[step] = files
            for path, file in files.items():
                if file.edits:
                    needed += [file.new, contents.find(self._head, path)]
        contents.load(needed)

        missing: dict[Step, list[Place]] = {}
        for step, files in differing.items():
            for place in list_places(files):
                if self._is_present(step, place, self._head):
                    continue
                if all(self._is_present(step, place, carrier.commit) for carrier in self._steps.carriers_of(step)):
                    missing.setdefault(step, []).append(place)
        return missing

    def is_lost(self, step: Step, place: Place, *, may_be_rewritten: bool) -> bool:
        """For a missing place. Only a commit that has once had the step's change can have rewritten it."""
        if place.edit is None:
            return self._is_file_lost(step, place.path, may_be_rewritten=may_be_rewritten)
        if not place.edit.added:
            return self._are_back(step, place.path, list(place.edit.removed.elements()))
        own = self._list_own_lines(place.path, place.edit)
        balance = Counter[str]()
        for file in self._list_parallel(step, place.path):
            balance.update(file.removed)
        for path, file in self._read_since(step).items():
            balance.update(file.added - self._count_lookalikes(path, place, own))
            balance.subtract(file.removed)
        gone = [line for line in own if balance[line] < 0]
        if not _is_most(len(gone), len(own)):
            return False
        return not (may_be_rewritten and self._is_rewritten(step, place, gone))

    def _has(self, commit: str, path: str, entry: TreeEntry) -> bool:
        found = self._contents.find(commit, path)
        return found == entry if found else not int(entry.mode)

    def _is_present(self, step: Step, place: Place, commit: str) -> bool:
        path, edit = place
        file = step.changes[path]
        if commit == step.commit or self._has(commit, path, file.new):
            return True
        if edit is None:
            return False
        then = self._contents.lines_of(file.new)
        now = self._contents.lines_of(self._contents.find(commit, path))
        if edit.added:
            lines = self._list_own_lines(path, edit)
            undone = [line for line in lines if now[line] < then[line]]
        else:
            lines = list(edit.removed.elements())
            undone = [line for line in lines if now[line] > then[line]]
        return not _is_most(len(undone), len(lines))

    def _are_back(self, step: Step, path: str, removed: list[str]) -> bool:
        expected = self._contents.lines_of(step.changes[path].new).copy()
        for file in self._list_parallel(step, path):
            expected += file.added
        now = self._contents.lines_of(self._contents.find(self._head, path))
        return _is_most(sum(now[line] > expected[line] for line in removed), len(removed))

    def _list_parallel(self, step: Step, path: str) -> list[FileEdits]:
        """Return what the steps beside this one have done to a file, where the same lines may stand elsewhere."""
        files = []
        for other in set(self._steps.all).difference(self._steps.list_from([step])):
            is_beside = path in other.changes and step not in self._steps.list_from([other])
            if is_beside and len(self._git.independent([step.commit, other.commit])) == 2:
                files.append(other.changes[path])
        return files

    def _count_lookalikes(self, path: str, place: Place, lines: list[str]) -> Counter[str]:
        """Count what steps have added to another file, without having taken these lines from their place."""
        added = Counter[str]()
        for step in self._steps.all:
            origin = step.changes.get(place.path)
            has_moved_them = origin and not origin.removed.keys().isdisjoint(lines)
            if path != place.path and path in step.changes and not has_moved_them:
                added += step.changes[path].added
        return added

    def _list_own_lines(self, path: str, edit: Edit) -> list[str]:
        """Two features in one file often have the same frame, which does not show that both are there."""
        lines = list(edit.added.elements())
        return [line for line in lines if self._authors[path, line] == 1] or lines

    @cached_property
    def _authors(self) -> Counter[tuple[str, str]]:
        """How many steps have added each line to each file."""
        authors = Counter[tuple[str, str]]()
        for step in self._steps.all:
            for path, file in step.changes.items():
                authors.update((path, line) for line in file.added)
        return authors

    def _is_file_lost(self, step: Step, path: str, *, may_be_rewritten: bool) -> bool:
        """A file that was made again counts. One that is gone, as before, or as another side has it, does not."""
        file = step.changes[path]
        if int(file.new.mode) and any(other.new == file.new for other in self._read_since(step).values()):
            return False  # it has moved
        now = self._contents.find(self._head, path)
        return not may_be_rewritten or now is None or now in [file.old, *self._list_other_sides(step, path)]

    def _is_rewritten(self, step: Step, place: Place, gone: list[str]) -> bool:
        """Return whether new text stands in the place of these lines, and not only what has been there beside them."""
        if self._contents.find(self._head, place.path) is None:
            return self._is_in_new_file(step, gone)
        since = self._read_since(step).get(place.path)
        replacement: list[str] = []
        for edit in since.edits if since else ():
            if not edit.removed.keys().isdisjoint(gone):
                replacement += edit.added.elements()
        known = self._list_known_lines(step, place)
        new = [line for line in replacement if line not in known]
        if len(new) == len(replacement) and 2 * len(new) >= len(gone):
            return True
        words = _list_words(gone) - _list_words(known.intersection(replacement))
        return bool(words) and not _is_most(len(words - _list_words(new)), len(words))

    def _is_in_new_file(self, step: Step, gone: list[str]) -> bool:
        """Return whether a file that no other side has had takes up most words of these lines, as after a rename."""
        words = _list_words(gone)
        for path, file in self._read_since(step).items():
            if file.old.is_file or _is_most(len(words - _list_words(file.added)), len(words)):
                continue
            is_of_other_step = any(path in other.changes and self._keeps(other, step) for other in self._steps.all)
            if not (is_of_other_step or any(self._list_other_sides(step, path))):
                return True
        return False

    def _keeps(self, later: Step, step: Step) -> bool:
        """Return whether a step has deleted none of another one's files."""
        return all(file.new.is_file for path, file in later.changes.items() if path in step.changes)

    def _list_known_lines(self, step: Step, place: Place) -> set[str]:
        """Return the lines of a file that cannot be a new version of a place, since they have existed without one."""
        path = place.path
        known: set[str] = set()
        for entry in self._list_other_sides(step, path):
            known.update(self._contents.lines_of(entry))
        for other in self._steps.all:
            if other is not step and path in other.changes and self._is_present(step, place, other.commit):
                known.update(other.changes[path].added)
        own = step.changes[path]
        return known.difference(self._contents.lines_of(own.new)).union(own.removed)

    def _list_other_sides(self, step: Step, path: str) -> list[TreeEntry | None]:
        """Return the versions of a file that were made without the step's change."""
        if step not in self._sides:
            self._sides[step] = list_other_sides(self._git, self._head, step.commit, since=step.base)
            others = {other.commit for other in set(self._steps.all).difference(self._steps.list_from([step]))}
            self._sides[step] += [commit for commit in others if not self._git.contains(commit, step.commit)]
        return [self._contents.find(commit, path) for commit in self._sides[step]]

    def _read_since(self, step: Step) -> LineChanges:
        if step not in self._since:
            [self._since[step]] = read_line_changes(self._git, [(step.commit, self._head)])
        return self._since[step]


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
