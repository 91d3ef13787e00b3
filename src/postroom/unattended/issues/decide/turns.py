"""Whose conflict is repaired next?

Merging a pull request undoes the repairs of all that overlap with it, so those take turns.
"""

import json
from typing import NamedTuple

from postroom.unattended.issues.decisions import Decline, FollowUp, Skip, Stop, Wait
from postroom.unattended.issues.model import FEEDBACK, REPAIR
from postroom.unattended.issues.pulls.model import Line, OwnPull, Turn
from postroom.unattended.issues.record import Record

HOUR_MS = 3_600_000
TURN_HOURS = 4
"""How long a repaired pull request keeps its turn if nobody merges it."""
LONGEST_MS: dict[Turn, int] = {"unknown": 120_000, "repairing": 24 * HOUR_MS, "repaired": TURN_HOURS * HOUR_MS}
"""How long a pull request in each state can hold up others."""


class Place(NamedTuple):
    """A waiting pull request, and the overlapping one just ahead of it. Without one, its turn has come."""

    pull: OwnPull
    behind: OwnPull | None


def next_turn(record: Record, decision: Decline | Wait | FollowUp | Stop) -> Turn:
    """Return the state of our pull request after a decision about its repair."""
    pull = record.forge.pull
    if not (record.pull and pull and pull.open) or isinstance(decision, Stop):
        return ""
    turn = record.pull.turn
    if isinstance(decision, Decline) and decision.cause is Skip.AWAITS_TURN:
        return "waiting"
    if pull.conflict:
        if isinstance(decision, FollowUp):
            return "repairing"
        if not is_under_way(record):  # the repair has failed, needs a person, or is not wanted
            return ""
        merges_base = any(work.todo.kind in (FEEDBACK, REPAIR) for work in record.live)
        return "repairing" if merges_base else turn
    if turn == "repairing" and pull.conflict is None and is_under_way(record):
        return turn
    if turn in ("repairing", "repaired"):
        return "repaired"
    if pull.conflict is None:
        return turn or "unknown"
    return ""


def is_under_way(record: Record) -> bool:
    """Return whether a subject has work that goes on without a person."""
    needs_person = any(work.todo.blocked in ("answer", "approval") for work in record.live)
    return record.is_publishing or (bool(record.live) and not needs_person)


def overlaps(pull: OwnPull, other: OwnPull) -> bool:
    """Return whether two pull requests change the same file of one branch. One with unknown files may change any."""
    if pull.base != other.base:
        return False
    paths = set(json.loads(pull.paths))
    other_paths = set(json.loads(other.paths))
    return not (paths and other_paths and paths.isdisjoint(other_paths))


def has_expired(pull: OwnPull, now: int) -> bool:
    """Return whether a pull request has held up others for as long as it may."""
    return pull.turn in LONGEST_MS and now >= pull.turn_at + LONGEST_MS[pull.turn]


def places(line: Line) -> list[Place]:
    """Return the place of each waiting pull request.

    Each names its neighbour and not the head of the line, so that a merge changes only one status comment.
    """
    ordered = sorted((pull for pull in line.pulls if pull.turn and not has_expired(pull, line.now)), key=_rank)
    result = []
    for index, pull in enumerate(ordered):
        if pull.turn == "waiting":
            ahead = (other for other in reversed(ordered[:index]) if overlaps(pull, other))
            result.append(Place(pull, next(ahead, None)))
    return result


def contenders(line: Line) -> list[OwnPull]:
    """Return the pull requests without a known conflict that would get the next turn if they had one."""
    due = [place.pull for place in places(line) if not place.behind]
    outside = [pull for pull in line.pulls if not pull.turn]
    return [other for other in outside if any(_rank(other) < _rank(pull) and overlaps(pull, other) for pull in due)]


def _rank(pull: OwnPull) -> tuple[int, ...]:
    """Order the line. What a person wants overtakes a repaired pull request, but not a repair that is under way."""
    is_wanted = pull.precedence > 0
    return pull.turn != "repairing", not is_wanted, pull.turn != "repaired", -pull.precedence, pull.number
