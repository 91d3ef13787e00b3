"""The timeline on a todo's page, drawn from its trace."""

from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from pydantic_core import from_json

from postroom.queue.todos.model import Todo
from postroom.server.monitoring.model import Step
from postroom.server.pages.view import clock, duration, sentence

LONG_MS = (60_000, 180_000, 480_000)
"""From these lengths on, the line between two steps is drawn longer."""
WORDS = {
    "received": ("event", "", ""),
    "created": ("waiting", "Todo", ""),
    "notified": ("event", "", "was notified"),
    "claimed": ("running", "", "claimed it"),
    "rejected": ("running", "", "had the work sent back"),
    "failed": ("failed", "", "failed"),
    "expired": ("failed", "", "lost it"),
    "released": ("event", "", "gave it back"),
    "done": ("done", "", "finished it"),
    "cancelled": ("cancelled", "Todo", "cancelled"),
    "asked": ("blocked", "", "asked"),
    "answered": ("event", "", "answered"),
    "approved": ("event", "", "approved it"),
    "dismissed": ("cancelled", "Todo", "dismissed"),
    "retried": ("waiting", "", "retried it"),
    "earlier": ("event", "Earlier attempts", "are left out"),
    "waiting": ("waiting", "Now", "it waits"),
    "checking": ("running", "", "awaits a check"),
    "due": ("waiting", "Then", "it can be claimed"),
}
"""For each kind of step its mark, who did it if nobody is named, and what that was."""


@dataclass
class Moment:
    """A step of a todo's story, in the words of the page."""

    kind: str
    """The `what` of its step."""
    at: int
    icon: str
    who: str
    what: str
    text: str = ""
    log: str = ""
    """The other lines of a long text."""
    tag: str = ""
    title: str = ""
    more: list[str] = field(default_factory=list)
    """What can be unfolded below that title."""
    line: str = ""
    """How the line to the next moment is drawn: good, lost or run while somebody works, wait while nobody does."""
    gap: int = 0
    """The time until then."""

    @property
    def note(self) -> str:
        """Its whole text."""
        return f"{self.text}\n{self.log}"

    @property
    def length(self) -> int:
        """Return how long that line is, from 0 to 3."""
        return sum(self.gap >= limit for limit in LONG_MS)


class Part(NamedTuple):
    """A part of a todo's time, in percent, with the one who worked then."""

    line: str
    x: float
    width: float
    who: str
    text: str


def describe(steps: list[Step], todo: Todo, now: int) -> list[Moment]:
    """Return the story of a todo for people. Its last moment may be now, or yet to come."""
    moments: list[Moment] = []
    for step in steps:
        if step.what == "dead":
            _mark_last_failure(moments, step.text)
        if step.what in ("dead", "ran"):  # the same moments as those of the last failure and of the claim
            continue
        text, _, log = step.text.partition("\n")
        moment = Moment(step.what, step.at, *WORDS[step.what], text, log)
        moment.who = step.who or moment.who
        match step.what:
            case "received":
                moment.what = f"sent the event {text.partition(': ')[0]}"
                moment.text = ""
            case "created":
                moment.who, moment.what = "Todo", f"created in {todo.queue}"
                moment.text = "" if todo.event_id else f"By {todo.created_by.replace('source:', 'the webhooks of ')}"
            case "asked" | "answered":
                moment.text, moment.log = step.text, ""
                if step.is_plan:
                    moment.what = "proposed a plan" if step.what == "asked" else "replied to the plan"
            case "waiting" | "earlier":
                moment.text = sentence(text)
            case "due" if todo.state != "claimed":
                moment.text = ""
            case "done":
                result = from_json(todo.result or "null")
                summary = result.get("summary") if isinstance(result, dict) else result
                moment.text, moment.log = summary if isinstance(summary, str) else "", ""
            case "due":
                text = f"The lease ends at {clock(step.at)}, unless {moment.who} renews it."
                moment = Moment(step.what, now, "running", moment.who, "works on it", text)
        moments.append(moment)
    _number_attempts(moments, todo)
    return _connect(moments)


def _mark_last_failure(moments: list[Moment], why: str) -> None:
    for moment in reversed(moments):
        if moment.icon == "failed":
            moment.icon = "dead"
            moment.what += f", and {why}"
            return


def _number_attempts(moments: list[Moment], todo: Todo) -> None:
    """Number the claims as the todo counts them, anew after each retry.

    They get no numbers if that would contradict the todo, as after a retry that an earlier release has not recorded.
    """
    claims = []
    failures = 0
    for moment in moments:
        if moment.kind == "earlier":
            return
        if moment.kind == "retried":
            failures = 0
        elif moment.kind in ("failed", "expired"):
            failures += 1
        elif moment.kind == "claimed":
            claims.append((moment, failures + 1))
    if len(claims) > 1 and failures <= todo.attempt:
        for moment, number in claims:
            moment.tag = f"attempt {number}"


def _connect(moments: list[Moment]) -> list[Moment]:
    """Set what is drawn between each moment and the next."""
    is_created = False
    for moment, following in pairwise(moments):
        is_created = is_created or moment.who == "Todo"
        moment.gap = following.at - moment.at
        moment.line = "wait" if is_created else ""
        if moment.icon == "running":
            moment.line = {"done": "good", "blocked": "good", "running": "run"}.get(following.icon, "lost")
    return moments


def fold(moments: list[Moment]) -> list[Moment]:
    """Put attempts that ended like the one before and the one after below the first of these.

    An attempt stays if anything else has happened during or before it, such as a refusal or a retry.
    """
    ends = [place for place, moment in enumerate(moments) if moment.kind in ("failed", "expired", "released")]
    first, hidden = ends[0] if ends else 0, set()
    for before, place, after in zip(ends, ends[1:], ends[2:], strict=False):
        previous, current, following = moments[before], moments[place], moments[after]
        is_alike = (previous.kind, previous.note) == (current.kind, current.note) == (following.kind, following.note)
        is_uneventful = all(moment.kind in ("notified", "claimed") for moment in moments[before + 1 : place])
        if is_alike and is_uneventful and current.icon != "dead":
            hidden |= set(range(before + 1, place + 1))
            moments[first].title = "Other attempts ended in the same way"
            moments[first].more.append(f"{clock(current.at, '%H:%M:%S')} {current.who}")
        else:
            first = place
    return _connect([moment for place, moment in enumerate(moments) if place not in hidden])


def draw_strip(moments: list[Moment], todo: Todo, now: int) -> list[Part]:
    """Return the parts of a todo's time from its creation on."""
    end = min(moments[-1].at, now)
    whole, parts = max(end - todo.created_at, 1), []
    for moment, following in pairwise(moments):
        if moment.line and moment.at < end:
            x, width = 100 * (moment.at - todo.created_at) / whole, 100 * (min(following.at, end) - moment.at) / whole
            works = moment.icon == "running"
            endings = {"running": "still running", "event": "given back", "blocked": following.what}
            ending = endings.get(following.icon, following.icon)
            parts.append(
                Part(
                    moment.line, x, width, moment.who if works else "", f"{duration(moment.gap, exact=True)}, {ending}"
                )
            )
    return parts
