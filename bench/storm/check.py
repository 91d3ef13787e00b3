"""Proves from the history of a storm, and from what Postroom knows at its end, that nothing went wrong."""

import json
import signal
import sqlite3
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from itertools import chain, combinations, permutations
from pathlib import Path
from typing import Any, NamedTuple

from storm.clients import CRASHES, LEASE_S, POISON, SUBJECT_QUEUES
from storm.history import Call, Facts, find_calls

NEVER = float("inf")


class Wrong(NamedTuple):
    """Something that must not happen, and the ids of whom its story is about."""

    what: str
    ids: tuple[str, ...]


class Span(NamedTuple):
    """A time in which `id` certainly had something that only one may have: a todo, or a key."""

    what: str
    start: float
    end: float
    id: str


class Step(NamedTuple):
    """What the holder of a lease asked for. It was accepted, refused, or nobody knows."""

    at: float
    outcome: str
    accepted: bool | None


@dataclass
class Lease:
    """A claim of a todo, and what its holder did with it."""

    id: str
    todo: str
    asked_at: float
    claimed_at: float
    steps: list[Step] = field(default_factory=list)

    def first(self, *outcomes: str) -> float:
        """Return when its holder first asked for one of these outcomes."""
        return min((step.at for step in self.steps if step.outcome in outcomes), default=NEVER)


class Check:
    """Each method whose name begins with `find_` looks for one kind of fault."""

    def __init__(self, events: list[Facts], end: Path) -> None:
        self.events = events
        self.calls = list(find_calls(events))
        self.end = sqlite3.connect(end)
        self.leases: dict[tuple[str, str], Lease] = {}
        """By todo and lease_id, which is the same for all todos of a claim."""
        self.by_todo: defaultdict[str, list[Lease]] = defaultdict(list)
        self._read_leases()
        self.by_request: defaultdict[str, list[Call]] = defaultdict(list)
        for call in self.calls:
            self.by_request[call.request].append(call)
        self.creates = [call for call in self.by_request["POST /v1/todos"] if call.body["queue"] in SUBJECT_QUEUES]
        """Every request to create a todo with a subject. Its client chose the id."""
        sends = [call for call in reversed(self.calls) if call.request == "POST /v1/messages" and call.answer]
        self.sent = {call.answer["message"]["id"]: call for call in sends}
        """The first request for each message that was answered."""
        self.arrivals: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
        """When an agent got a message."""
        for event in events:
            for id in event.get("messages", ()):
                self.arrivals[event["who"], id].append(event["at"])

    def run(self) -> list[Wrong]:
        """Return all that is wrong."""
        return [wrong for name in dir(self) if name.startswith("find_") for wrong in getattr(self, name)()]

    def _read_leases(self) -> None:
        first_at: dict[object, float] = {}  # a repeated claim may get the lease of the first with its key
        for call in (call for call in self.calls if call.request == "POST /v1/todos/claim"):
            asked_at = first_at.setdefault(call.body.get("claim_key", call.at), call.at)
            for todo in call.answer["todos"] if call.answer else ():
                lease = Lease(todo["lease_id"], todo["id"], asked_at, call.ended_at)
                self.leases[lease.todo, lease.id] = lease
                self.by_todo[lease.todo].append(lease)
        for call in self.calls:
            if call.request in ("POST /v1/todos/outcomes", "POST /v1/todos/heartbeats"):
                [(kind, asked)] = call.body.items()
                answers = [error is None for error in call.answer["results"]] if call.answer else [None] * len(asked)
                for each, accepted in zip(asked, answers, strict=True):
                    outcome = each.get("outcome", "done") if kind == "outcomes" else "heartbeat"
                    if held := self.leases.get((each["id"], each["lease_id"])):
                        held.steps.append(Step(call.at, outcome, accepted))

    def _claimed_at(self, todo: str) -> float:
        return min((lease.claimed_at for lease in self.by_todo[todo]), default=NEVER)

    def _unfinished_until(self, todo: str) -> float:
        return min((lease.first("done") for lease in self.by_todo[todo]), default=NEVER)

    def find_lost_todos(self) -> Iterator[Wrong]:
        """What was accepted is there, and has ended."""
        ends = dict(self.end.execute("select id, case when reason is null then state else 'done' end from todos"))
        for call in self.calls:
            match call.request, call.answer:
                case "POST /v1/todos", {"todo": todo}:
                    accepted = [todo["id"]]
                case "POST /v1/todos/batch", [*created]:
                    accepted = [each["todo"]["id"] for each in created]
                case "POST /v1/plans", {"steps": steps}:
                    accepted = [step["id"] for step in steps]
                    if _lacks_steps(call):
                        yield Wrong("a step of an accepted plan is lost", (call.answer["id"],))
                case "POST /hooks/shop", {"todos": accepted}:
                    pass
                case _:
                    continue
            for id in accepted:
                if ends.get(id) != "done":
                    yield Wrong(f"an accepted todo is {ends.get(id, 'lost')}", (id,))

    def find_innocent_deaths(self) -> Iterator[Wrong]:
        """A handler that kills its worker costs no other todo its last attempt.

        The storm's own kills may, and so may a claim that it has doubled, since the worker reads only one answer.
        """
        ends = [event for event in self.events if event["what"] == POISON or event.get("program") == "crasher-0"]
        claims = [event["body"] for event in self.events if event.get("request") == "POST /v1/todos/claim"]
        times_sent = Counter(claim.get("claim_key") for claim in claims if claim)
        dead = "select id, claim_key from todos where queue = ? and title <> ? and reason is not null"
        for id, claim_key in self.end.execute(dead, [CRASHES, POISON]):
            if times_sent[claim_key] > 1:
                continue
            claimed_at = max((lease.claimed_at for lease in self.by_todo[id]), default=NEVER)
            end = next((event for event in ends if event["at"] > claimed_at), None)
            if end and end["what"] == POISON and end["at"] < claimed_at + LEASE_S:
                yield Wrong("a todo died of another one's crash", (id, end["todo"]))

    def find_two_owners(self) -> Iterator[Wrong]:
        """A todo is claimed by one agent at a time."""
        spans = []
        for lease in self.leases.values():
            end = min(lease.asked_at + LEASE_S, lease.first("done", "failed", "released", "asked"))
            spans.append(Span(lease.todo, lease.claimed_at, end, lease.id))
        for one, other in _find_overlaps(spans):
            yield Wrong(f"a todo has the owners {one.id} and {other.id}", (one.what,))

    def find_old_leases(self) -> Iterator[Wrong]:
        """Nobody does anything with a lease after somebody else has claimed the todo."""
        for leases in self.by_todo.values():
            for old, new in permutations(leases, 2):
                if old.claimed_at < new.asked_at:
                    for step in old.steps:
                        is_first = step.at == old.first(step.outcome)  # the same request again is always welcome
                        if step.accepted and is_first and step.at > new.claimed_at:
                            yield Wrong(f"{step.outcome} is accepted with the old lease {old.id}", (old.todo,))

    def find_other_results(self) -> Iterator[Wrong]:
        """Each todo was finished once, by the lease that is its result."""
        results = dict(self.end.execute("select id, json_extract(result, '$') from todos where state = 'done'"))
        for lease in self.leases.values():
            is_done = any(step.accepted and step.outcome == "done" for step in lease.steps)
            if is_done and results.get(lease.todo) != lease.id:
                yield Wrong(f"a todo that {lease.id} has finished has another result", (lease.todo,))

    def find_shared_keys(self) -> Iterator[Wrong]:
        """Two live todos never have the same idempotency key."""
        spans = []
        for call in self.calls:
            if call.request == "POST /v1/todos" and call.answer and (key := call.body.get("idempotency_key")):
                id = call.answer["todo"]["id"]
                spans.append(Span(f"{call.body['queue']} {key}", call.ended_at, self._unfinished_until(id), id))
        for one, other in _find_overlaps(spans):
            yield Wrong(f"two live todos have the key {one.what}", (one.id, other.id))

    def find_shared_subjects(self) -> Iterator[Wrong]:
        """From its first claim until it is done, a todo has its subject to itself."""
        subjects = {call.body["id"]: call.body["subject"] for call in self.creates}
        spans = [
            Span(subject, self._claimed_at(id), self._unfinished_until(id), id) for id, subject in subjects.items()
        ]
        for one, other in _find_overlaps(spans):
            yield Wrong("two todos of a subject are active", (one.id, other.id))

    def find_subject_disorder(self) -> Iterator[Wrong]:
        """No todo overtakes a trusted todo of its subject that existed before it."""
        groups, sent_at = defaultdict(list), {}
        for call in self.creates:
            sent_at.setdefault(call.body["id"], call.at)
            groups[call.body["subject"]].append(call)
        for first, second in chain(*(combinations(group, 2) for group in groups.values())):
            old, new = first.body["id"], second.body["id"]
            is_ahead = first.body["trusted"] and old < new and first.ended_at < sent_at[new]
            if is_ahead and self._claimed_at(new) < self._unfinished_until(old):
                yield Wrong("a todo overtook an older one of its subject", (old, new))

    def find_unanswered_claims(self) -> Iterator[Wrong]:
        """Between a question and the next claim, somebody has answered."""
        for todo, leases in self.by_todo.items():
            answers = self.by_request[f"POST /v1/todos/{todo}/answer"]
            for old, new in permutations(leases, 2):
                has_asked = any(step.accepted and step.outcome == "asked" for step in old.steps)
                is_answered = any(old.first("asked") <= call.ended_at and call.at <= new.claimed_at for call in answers)
                if has_asked and old.claimed_at < new.asked_at and not is_answered:
                    yield Wrong("a todo was claimed before its answer", (todo,))

    def find_unapproved_work(self) -> Iterator[Wrong]:
        """Neither a runner nor a `trusted_only` claim gets an untrusted todo before its approval."""
        for id in {call.body["id"] for call in self.creates if not call.body["trusted"]}:
            approvals = self.by_request[f"POST /v1/todos/{id}/approve"]
            if self._claimed_at(id) < min((call.at for call in approvals), default=NEVER):
                yield Wrong("a todo was claimed before its approval", (id,))
        for event in self.events:
            if "unapproved" in event:
                yield Wrong("a todo was run before its approval", (event["unapproved"],))

    def find_early_steps(self) -> Iterator[Wrong]:
        """No todo is claimed before the predecessors that its creator named are done."""
        after = {
            call.body["id"]: call.body["after"] for call in self.by_request["POST /v1/todos"] if "after" in call.body
        }
        for call in self.by_request["POST /v1/plans"]:
            if not call.answer or _lacks_steps(call):
                continue
            ids = {int(step["ref"]): step["id"] for step in call.answer["steps"]}
            after |= {ids[step["ref"]]: [ids[ref] for ref in step["after"]] for step in call.body["steps"]}
        for id, predecessors in after.items():
            for each in predecessors:
                if self._claimed_at(id) < self._unfinished_until(each):
                    yield Wrong("a todo was claimed before its predecessor was done", (id, each))

    def find_repeated_firings(self) -> Iterator[Wrong]:
        """A planned time has one todo."""
        fired = "select min(id), max(id) from todos where idempotency_key like 'schedule:%' group by idempotency_key"
        for first, last in self.end.execute(fired):
            if first != last:
                yield Wrong("a schedule fired twice", (first, last))

    def find_blocked_todos(self) -> Iterator[Wrong]:
        """Nothing is left blocked."""
        for id, blocked in self.end.execute("select id, blocked from todos where blocked is not null"):
            yield Wrong(f"a todo is still blocked: {blocked}", (id,))

    def find_repeated_events(self) -> Iterator[Wrong]:
        """A webhook that is posted again becomes no second event."""
        ids: dict[str, str] = {}
        for call in self.calls:
            if call.request == "POST /hooks/shop" and call.answer:
                id = call.answer["event_id"]
                if ids.setdefault(call.body["id"], id) != id:
                    yield Wrong("a webhook became two events", (id, ids[call.body["id"]]))

    def find_lost_messages(self) -> Iterator[Wrong]:
        """What counts as delivered has arrived once, or more often if that is in doubt, and the rest has not."""
        deliveries = self.end.execute("select message_id, agent, state, in_doubt from deliveries").fetchall()
        for id in self.sent.keys() - {id for id, *_ in deliveries}:
            yield Wrong("an accepted message is lost", (id,))
        for id, agent, state, is_in_doubt in deliveries:
            times, wanted = len(self.arrivals[agent, id]), state != "failed"
            if state in ("pending", "sending") or times < wanted or (times > wanted and not is_in_doubt):
                yield Wrong(f"a message is {state}, and has arrived {times} times", (id,))

    def find_crowds(self) -> Iterator[Wrong]:
        """An agent gets one message at a time, and only an urgent one while it works."""
        for event in self.events:
            ids = tuple(event.get("messages", ()))
            if len(ids) > 1:
                yield Wrong(f"{event['who']} got several messages as one", ids)
            if event.get("while_it_works") and 'priority="urgent"' not in event["sent"]:
                yield Wrong(f"{event['who']} got a message while it worked", ids)

    def find_disorder(self) -> Iterator[Wrong]:
        """Messages with the same priority arrive in the order in which they were sent, except after a retry."""
        groups = defaultdict(list)
        first = "select agent, priority, message_id from deliveries where attempts = 1 order by seq"
        for agent, priority, id in self.end.execute(first):
            if id in self.sent and self.arrivals[agent, id]:
                groups[agent, priority].append((id, self.arrivals[agent, id][0]))
        for (old, old_at), (new, new_at) in chain(*(combinations(group, 2) for group in groups.values())):
            if old_at > new_at and self.sent[old].ended_at < self.sent[new].at:
                yield Wrong("a message arrived before an older one", (old, new))

    def find_runs(self) -> Iterator[Wrong]:
        """A todo or subject has one run at a time, and each run ends with all its processes."""
        for event in self.events:
            if "together" in event:
                yield Wrong("two runs work on a todo", (event["together"],))
            for process in event.get("left", {}).values():
                yield Wrong(f"a process was left behind: {process}", ())
        for id, todo in self.end.execute("select id, todo_id from runs where ended_at is null"):
            yield Wrong(f"the run {id} has not ended", (todo,))

    def find_failed_recoveries(self) -> Iterator[Wrong]:
        """Every daemon recovers from an outage of the database in time."""
        for event in self.events:
            if event["what"] == "recovery" and event["failed"]:
                yield Wrong(f"a daemon had not recovered {event['seconds']:.0f} s after {event['outage']}", ())

    def find_crashes(self) -> Iterator[Wrong]:
        """No program ends by itself, and no request meets a fault of the daemon."""
        for event in self.events:
            if event["what"] == "ended" and event["status"] not in (-signal.SIGKILL, -signal.SIGTERM, 0):
                yield Wrong(f"{event['program']} ended by itself with status {event['status']}", ())
            if event["what"] == "refusal" and event["code"] == "internal":
                yield Wrong(event["text"], (event["call"],))


def _lacks_steps(call: Call) -> bool:
    """Whether a plan lost steps between its commit and the response, for which the daemon reads it back."""
    return len(call.answer["steps"]) < len(call.body["steps"])


def _find_overlaps(spans: Iterable[Span]) -> Iterator[tuple[Span, Span]]:
    """Find two that had the same thing at the same time."""
    last: dict[str, Span] = {}
    for span in sorted((span for span in spans if span.start < span.end), key=lambda span: span.start):
        other = last.setdefault(span.what, span)
        if other.end > span.start and other.id != span.id:
            yield other, span
        last[span.what] = max(other, span, key=lambda span: span.end)


def tell(events: list[Facts], wrong: Wrong) -> Iterator[str]:
    """Tell what happened: each event with one of the ids, and the faults between the first and the last."""
    parts = {id(event): list(_find_parts(event, wrong.ids)) for event in events}
    calls = {event.get("call") for event in events if parts[id(event)]} - {None}
    times = [event["at"] for event in events if parts[id(event)]] or [0]
    for event in events:
        is_fault = event["who"] == "storm" and times[0] <= event["at"] <= times[-1]
        if parts[id(event)] or event.get("call") in calls or is_fault:
            facts = {key: value for key, value in event.items() if key not in ("at", "who", "what", "call")}
            shown = json.dumps(parts[id(event)] or facts)[:300]
            yield f"{event['at'] - events[0]['at']:8.3f} {event['who']:12} {event['what']:8} {shown}"


def _find_parts(value: Any, ids: tuple[str, ...]) -> Iterator[Facts]:
    """Find the objects in some JSON that have one of the ids, without what is empty."""
    if isinstance(value, list):
        for each in value:
            yield from _find_parts(each, ids)
    elif isinstance(value, dict):
        if any(each == id or (isinstance(each, list) and id in each) for each in value.values() for id in ids):
            yield {key: each for key, each in value.items() if each not in (None, "", [], 0)}
        else:  # each claim also names what its agent still holds
            yield from _find_parts([each for key, each in value.items() if key != "held"], ids)
