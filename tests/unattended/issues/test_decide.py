"""The rules about an issue, as tables. No forge and no database takes part."""

import json
from dataclasses import fields, replace
from datetime import UTC, datetime

import pytest

from postroom.forges.model import Activity, Check, Issue, LineComment, PullRequest, Ref
from postroom.queue.todos.model import Todo
from postroom.sources.model import Facts, IssueState, Provenance
from postroom.sources.settings import Source
from postroom.unattended.issues import decide
from postroom.unattended.issues.decide import turns
from postroom.unattended.issues.decisions import Answer, Decline, FollowUp, Join, Mail, Skip, Stop, Wait
from postroom.unattended.issues.events.event_state import record_of, remark_of
from postroom.unattended.issues.forge_view import Checks, Remark, View
from postroom.unattended.issues.model import Work, WorkRequest
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.pulls.model import Line, OwnPull
from postroom.unattended.issues.record import Record

SUBJECT = "github:acme/shop#7"


def at(second):
    return datetime.fromtimestamp(second, UTC)


ISSUE = Issue(
    ref=Ref(number=7), title="Cart", body="", author="ann", url="", open=True, locked=False, labels=("postroom",),
    assignees=(), created_at=at(0), updated_at=at(0),
)  # fmt: skip
PULL = PullRequest(
    number=8, title="", body="", author="bot", url="", open=True, merged=False, draft=False, head="work",
    head_sha="a1", base="main", fork=False, conflict=False,
)  # fmt: skip
OWN = OwnPull(
    "forge", "acme/shop", 8, SUBJECT, "td_1", "inbox", "", "", "work", "main", "a1", "", "", created_at=20_000
)
CLOSED = {"open": False, "closed_at": at(50)}


def work(kind="issue", state="done", *, payload=None, reason=None, trusted=True, created_at=10_000, **more):
    values = dict.fromkeys(each.name for each in fields(Todo))
    values |= {"id": f"td_{kind}", "kind": kind, "state": state, "payload": json.dumps(payload), "reason": reason}
    values |= {"trusted": trusted, "created_at": created_at, "lease_id": "ls" if state == "claimed" else None}
    return Work(todo=Todo(**values | {"source": "forge"}), **more)


def activity(action, second=100, *, actor="ann", **more):
    return Activity(key="1", action=action, issue=ISSUE, actor=actor, at=at(second), **more)


def record(*todos, issue=(), pull=None, own=(), history=(), checks=(), settings=(), **more):
    """`pull` has what differs from an open pull request; None means that there is none."""
    access = {"token": "env:T", "secrets": ["s"], "replies": True, "respond_to": "comments", "accounts": ["bot"]}
    source = Source(name="forge", provider="github", **access | dict(settings))
    stored = None if pull is None else replace(OWN, **dict(own))
    view = View(
        issue=None if issue is None else ISSUE.model_copy(update=dict(issue)),
        history=history,
        stored_pull=stored,
        pull=None if pull is None else PULL.model_copy(update=pull),
        checks=Checks(**dict(checks)),
        account="bot",
    )
    origin = Origin(source="forge", subject=SUBJECT, repository="acme/shop", item="#7")
    return Record(source=source, origin=origin, forge=view, work=todos, pull=stored, **more)


def said(text="Use cents", *, on_pull=False, is_trusted=True, is_bot=False, second=100, **more):
    action = "review" if "verdict" in more else "comment"
    spoken = activity(action, second, text=text, **more)
    return Remark(key="k", activity=spoken, on_pull=on_pull, is_trusted=is_trusted, is_bot=is_bot)


def check(name="unit", state="failed", **more):
    return Check(id=name, name=name, state=state, description="no minutes left", url="", **more)


DONE, WAITING, RUNNING = work(), work(state="pending"), work(state="claimed")
ASKING = work(state="pending", asked_at=90_000)
UNLABELLED = {"issue": {"labels": ()}}
REMOVAL, ASSIGNMENT = activity("unlabelled", 30, target="Postroom"), activity("assigned", 30, target="bot")
LINES = (LineComment(path="cart", line=1, body="Why?"),)
JOINED = {
    "k": WorkRequest(
        source="forge", key="k", subject=SUBJECT, kind="comment", actor="ann", made_at=0, url="",
        disposition="joined", todo_id="td_issue", is_pending=True,
    )
}  # fmt: skip
UNSET, MENTIONS = {"respond_to": "none"}, {"respond_to": "mentions"}
TWO_TODAY = [work("feedback", counts_today=True), work(counts_today=True)]

ASSIGNED, UNASSIGNMENT = work(was_assigned=True), activity("unassigned", 40, target="bot")
LABELLED = work(payload={"labels": ["postroom"]})


def after(action, todo=WAITING, **state):
    """Return the record that one event shows."""
    event = Facts(number="#7", issue=IssueState(actions=[action], **state))
    return record_of(record().source, event, [todo])


WITHDRAWALS = {
    "labelled": (record(WAITING), ""),
    "closed": (record(WAITING, issue={"open": False}), "#7 was closed"),
    "deleted": (record(WAITING, issue=None), "#7 was deleted or transferred"),
    "never labelled": (record(WAITING, **UNLABELLED), ""),
    "label removed": (record(WAITING, history=[REMOVAL], **UNLABELLED), "the label postroom was removed"),
    "label deleted": (record(work(payload={"labels": ["postroom"]}), **UNLABELLED), "the label postroom was removed"),
    "assigned since": (record(WAITING, history=[REMOVAL, ASSIGNMENT], **UNLABELLED), ""),
    "assigned before": (record(WAITING, history=[ASSIGNMENT, REMOVAL], **UNLABELLED), "the label postroom was removed"),
    "mentioned since": (record(work("mention", created_at=40_000), history=[REMOVAL], **UNLABELLED), ""),
    "a follow-up asks for nothing anew": (
        record(work("feedback", created_at=40_000), DONE, history=[REMOVAL], pull={}, **UNLABELLED),
        "the label postroom was removed",
    ),
    "unassigned": (record(ASSIGNED, history=[UNASSIGNMENT], **UNLABELLED), "#7 was unassigned"),
    "unassigned, but labelled": (record(ASSIGNED, history=[UNASSIGNMENT]), ""),
    "assigned again": (record(ASSIGNED, history=[UNASSIGNMENT], issue={"labels": (), "assignees": ["bot"]}), ""),
    "no assignment asked for it": (record(WAITING, history=[UNASSIGNMENT], **UNLABELLED), ""),
    "unassigned before a catch-up": (
        record(work("catch-up"), ASSIGNED, history=[UNASSIGNMENT], **UNLABELLED),
        "#7 was unassigned",
    ),
    "event: closed": (after("closed"), "#7 was closed"),
    "event: deleted": (after("edited", is_deleted=True), "#7 was deleted or transferred"),
    "event: label removed": (after("unlabelled", removed=["postroom"]), "the label postroom was removed"),
    "event: label removed, and back": (
        after("unlabelled", removed=["postroom"], labels=["postroom"]),
        "the label postroom was removed",
    ),
    "event: late, from before the label": (after("unlabelled", LABELLED, removed=["bug"]), ""),
    "event: unassigned": (after("unassigned", ASSIGNED, assignees=["ann"]), "#7 was unassigned"),
    "event: another unassigned": (after("unassigned", ASSIGNED, assignees=["bot"]), ""),
    "pull request merged": (record(WAITING, pull=CLOSED | {"merged": True}), "the pull request was merged"),
    "asked for before the close": (record(work(requested_at=49_000), pull=CLOSED), "the pull request was closed"),
    "asked for after the close": (record(work(requested_at=50_000), pull=CLOSED), ""),
    "created after the close": (record(work(created_at=70_000), pull=CLOSED, own={"closed_at": 60_000}), ""),
    "a late repair": (
        record(work("repair", created_at=70_000, payload={"branch": "work"}), pull=CLOSED, own={"closed_at": 60_000}),
        "the pull request was closed",
    ),
}


@pytest.mark.parametrize("case", WITHDRAWALS)
def test_is_it_still_wanted(case):
    given, reason = WITHDRAWALS[case]
    assert decide.withdrawal(given, given.work[0]) == reason


REMARKS = {
    "before the run": (record(WAITING), said(), Join(WAITING)),
    "during the run": (record(RUNNING), said(), Mail(RUNNING)),
    "an image during the run": (record(RUNNING), replace(said(), has_attachment=True), FollowUp()),
    "after the run": (record(DONE, pull={}), said(), FollowUp()),
    "after a final failure": (record(work(state="failed", reason="exhausted")), said("Try again"), FollowUp()),
    "beside a waiting repair": (record(work("repair", "pending"), pull={}), said(), FollowUp()),
    "beside unapproved work": (record(work(state="pending", trusted=False), DONE, pull={}), said(), FollowUp()),
    "an answer": (record(ASKING), said(), Answer(ASKING)),
    "before the question": (record(ASKING), said(second=80), Join(ASKING)),
    "to a colleague": (record(ASKING), said("@bob what do you think?"), "addressed to somebody else"),
    "to a colleague and us": (record(DONE), said("@bob I agree. @bot do that"), FollowUp()),
    "a command": (record(DONE, pull={}), said("/retest", on_pull=True), "only commands"),
    "commands": (record(RUNNING, pull={}), said("/lgtm cancel\r\n\r\n/assign @x @bot", on_pull=True), "only commands"),
    "a command, unset": (record(DONE, pull={}, settings=UNSET), said("/lgtm", on_pull=True), "only commands"),
    "a command during a question": (record(ASKING), said("/assign @x"), "only commands"),
    "a command and words": (record(DONE), said("/hold\nUse cents"), FollowUp()),
    "a command for us": (record(DONE), said("/postroom retry"), FollowUp()),
    "a command in a request for changes": (
        record(DONE, pull={}),
        said("/hold", on_pull=True, verdict="changes_requested", line_comments=LINES),
        FollowUp(),
    ),
    "a path in a sentence": (record(DONE), said("/login fails for guests"), FollowUp()),
    "a path as an answer": (record(ASKING), said("/login"), Answer(ASKING)),
    "a stranger": (record(ASKING), said(is_trusted=False), "no write access"),
    "an ignored author": (record(DONE, settings={"ignore_authors": ["ann"]}), said(), "ignore_authors"),
    "the token's owner": (record(DONE), said(actor="bot"), FollowUp()),
    "another agent": (record(DONE, settings={"accounts": ["ann"]}), said(), "in accounts"),
    "an approval with text": (record(DONE, pull={}), said(on_pull=True, verdict="approved"), FollowUp()),
    "a bare approval": (record(DONE, pull={}), said("", on_pull=True, verdict="approved"), "no text"),
    "a closed issue": (record(DONE, issue={"open": False}), said(), "#7 was closed"),
    "a closed pull request": (record(DONE, pull=CLOSED), said(on_pull=True), "the pull request was closed"),
    "the issue before that": (record(DONE, pull=CLOSED), said(second=40), "the pull request was closed"),
    "the issue after that": (record(DONE, pull=CLOSED), said(), FollowUp()),
    "an unlabelled, finished issue": (record(DONE, **UNLABELLED), said(), "neither the label"),
    "unapproved work": (record(work(trusted=False, reason="cancelled")), said(), "not approved"),
    "it did not arrive": (record(DONE, requests=JOINED), said(), FollowUp()),
    "its todo was cancelled": (record(work(state="failed", reason="cancelled"), requests=JOINED), said(), "cancelled"),
    "the daily limit": (record(*TWO_TODAY, settings={"todos_per_issue": 2}), said(), FollowUp(needs_approval=True)),
    "a bot on the issue": (record(ASKING), said(is_bot=True), "only on the pull request"),
    "a bot": (record(RUNNING, pull={}), said(on_pull=True, is_bot=True), FollowUp(takes_round=True)),
    "a bot, again": (record(DONE, pull={}, own={"rounds": 3}), said(on_pull=True, is_bot=True), Stop()),
    "mentions: none": (record(DONE, settings=MENTIONS), said(), "does not mention"),
    "mentions: in code": (record(DONE, settings=MENTIONS), said("Run `@bot`"), "does not mention"),
    "mentions: one": (record(DONE, settings=MENTIONS), said("Please, @Bot"), FollowUp()),
    "mentions: an answer": (record(ASKING, settings=MENTIONS), said(), Answer(ASKING)),
    "mentions: a review": (
        record(DONE, pull={}, settings=MENTIONS),
        said("", on_pull=True, verdict="commented", line_comments=LINES),
        FollowUp(),
    ),
    "unset: the issue": (record(RUNNING, settings=UNSET), said(), "respond_to"),
    "unset: an approval": (record(DONE, pull={}, settings=UNSET), said(on_pull=True, verdict="approved"), "respond_to"),
    "unset: the pull request": (record(RUNNING, pull={}, settings=UNSET), said(on_pull=True), FollowUp()),
}


@pytest.mark.parametrize("case", REMARKS)
def test_what_becomes_of_a_remark(case):
    given, remark, expected = REMARKS[case]
    decision = decide.remark(given, remark)
    assert expected in decision.reason if isinstance(expected, str) else decision == expected


@pytest.mark.parametrize(
    ("author", "text", "at", "answers"),
    [
        ("ann", "Blue", None, True),
        ("bot", "Blue", None, True),  # the token may be a person's own
        ("ann", "Blue", 80_000, False),
        ("ann", "@bob blue?", None, False),
        ("eve", "Blue", None, False),
        ("ci[bot]", "Coverage fell", None, False),
    ],
)
def test_does_an_events_comment_answer(author, text, at, answers):
    source = record(settings={"trusted_authors": ["ann", "bot", "ci[bot]"]}).source
    state, who = IssueState(actions=["comment"], at=at), Provenance(is_public=True, actor=author)
    event = Facts(number="#7", author=author, text=text, issue=state, provenance=who)
    found = decide.answer(record_of(source, event, [ASKING]), remark_of(source, event))
    assert found == (Answer(ASKING) if answers else None)


@pytest.mark.parametrize(
    ("action", "target", "expected"),
    [
        ("comment", "", True),
        ("review", "", True),
        ("review_requested", "ann", True),
        ("review_requested", "bot", False),
        ("labelled", "bug", False),
    ],
)
def test_is_it_feedback(action, target, expected):
    assert decide.is_feedback(record().source, [action], [target]) == expected


YIELDING = {"settings": {"yield_to_pull_requests": True}}
LABEL = {"l": replace(JOINED["k"], kind="label", decided_at=20)}


@pytest.mark.parametrize(
    ("given", "yielded_at", "expected"),
    [
        (record(WAITING, **YIELDING), None, True),
        (record(WAITING, requests=LABEL, **YIELDING), 30, True),
        (record(WAITING, requests=LABEL, **YIELDING), 10, False),
        (record(WAITING, pull={}, **YIELDING), None, False),
        (record(work("feedback"), **YIELDING), None, False),
        (record(WAITING, settings={"yield_to_pull_requests": False}), None, False),
    ],
)
def test_does_it_yield_to_another_pull_request(given, yielded_at, expected):
    assert decide.yields_to_pull_requests(given, given.work[0], yielded_at=yielded_at) == expected


@pytest.mark.parametrize(
    ("limit", "pulls", "others", "expected"),
    [(2, [], 1, False), (2, [], 2, True), (2, [OWN], 2, False), (None, [], 9, False)],
)
def test_are_too_many_pull_requests_open(limit, pulls, others, expected):
    source = record(settings={"max_open_pull_requests": limit}).source
    assert decide.exceeds_open_pull_request_limit(source, pulls, others) == expected


RED = {"results": [check()]}
REPAIRS = {
    "green": (record(DONE, pull={}, checks={"results": [check(state="passed")]}), Decline(Skip.NO_DEFECTS)),
    "red": (record(DONE, pull={}, checks=RED), FollowUp(takes_round=True)),
    "a conflict": (
        record(DONE, pull={"conflict": True}),
        Decline(
            Skip.AWAITS_TURN, "the repair of its conflict waits for another pull request that changes the same files"
        ),
    ),
    "a conflict in its turn needs no round": (
        record(DONE, pull={"conflict": True}, own={"turn": "repairing", "rounds": 3}),
        FollowUp(takes_conflict_repair=True),
    ),
    "a conflict and a failure": (
        record(DONE, pull={"conflict": True}, own={"turn": "repairing"}, checks=RED),
        FollowUp(takes_round=True, takes_conflict_repair=True),
    ),
    "a conflict after a stop": (record(DONE, pull={"conflict": True}, own={"rounds": 3, "stopped_at": 1}), Stop()),
    "no conflict repair is left": (record(DONE, pull={"conflict": True}, own={"conflict_repairs": 5}), Stop()),
    "repaired before": (record(DONE, pull={}, checks=RED, handled={"check:unit@a1"}), Decline(Skip.ALREADY_REPAIRED)),
    "ignored": (record(DONE, pull={}, checks=RED, settings={"ignore_checks": ["Uni*"]}), Decline(Skip.NO_DEFECTS)),
    "a billing stop": (record(DONE, pull={}, checks={"results": [check(ran=False)]}), Decline(Skip.NO_DEFECTS)),
    "red on the base": (
        record(DONE, pull={}, checks=RED | {"red_on_base": ["unit"]}),
        Decline(Skip.FAILS_ON_BASE, "no repair for unit, which main fails too"),
    ),
    "withdrawn": (
        record(DONE, pull={}, checks=RED, issue={"open": False}),
        Decline(Skip.ISSUE_WITHDRAWN, "no repair, because #7 was closed"),
    ),
    "other work": (record(RUNNING, pull={}, checks=RED), Wait()),
    "a push under way": (record(DONE, pull={}, checks=RED, is_publishing=True), Wait()),
    "a repair waits": (record(work("repair", "pending"), pull={}, checks=RED, own={"rounds": 3}), FollowUp()),
    "no round is left": (record(DONE, pull={}, checks=RED, own={"rounds": 3}), Stop()),
}


@pytest.mark.parametrize("case", REPAIRS)
def test_is_a_repair_due(case):
    given, expected = REPAIRS[case]
    assert decide.repair(given) == expected


@pytest.mark.parametrize(
    ("ref", "results", "reason"),
    [
        ("a1", [check()], ""),
        ("a1", [check(state="pending")], ""),
        ("a1", [check(state="passed")], "nothing is left to repair"),
        ("a0", [check()], "the pull request has a newer commit"),
    ],
)
def test_is_a_repair_outdated(ref, results, reason):
    repair = work("repair", "pending", payload={"ref": ref})
    assert decide.outdated(record(repair, pull={}, checks={"results": results}), repair) == reason


@pytest.mark.parametrize(
    ("before", "conflict", "todo", "after"),
    [
        ("", None, DONE, "unknown"),
        ("unknown", False, DONE, ""),
        ("unknown", True, DONE, "waiting"),
        ("waiting", None, DONE, "waiting"),
        ("waiting", False, DONE, ""),
        ("waiting", True, work("feedback", "pending"), "repairing"),
        ("waiting", True, work("review", "pending"), "waiting"),
        ("repairing", None, work("repair", "claimed"), "repairing"),
        ("repairing", True, Work(todo=replace(work("feedback", "pending").todo, blocked="answer")), ""),
        ("repairing", False, DONE, "repaired"),
        ("repaired", None, DONE, "repaired"),
        ("repaired", True, DONE, "waiting"),
    ],
)
def test_how_a_turn_changes(before, conflict, todo, after):
    given = record(todo, pull={"conflict": conflict}, own={"turn": before})
    assert turns.next_turn(given, decide.repair(given)) == after


LINES = {
    "the oldest goes first": ([{}, {}, {}], {1: None, 2: 1, 3: 2}),
    "other files": ([{}, {"paths": '["tax"]'}], {1: None, 2: None}),
    "another base": ([{}, {"base": "stable"}], {1: None, 2: None}),
    "unknown files": ([{}, {"paths": "[]"}], {1: None, 2: 1}),
    "an older one without a conflict": ([{"turn": ""}, {}], {2: None}),
    "the forge is still checking": ([{"turn": "unknown"}, {}], {2: 1}),
    "the forge never finds out": ([{"turn": "unknown", "turn_at": -120_000}, {}], {2: None}),
    "a newer one is repaired": ([{}, {"turn": "repaired"}], {1: 2}),
    "approved, beside a repaired one": ([{"turn": "repaired"}, {"precedence": 1}], {2: None}),
    "approved, beside a repair": ([{"turn": "repairing"}, {"precedence": 1}], {2: 1}),
    "both approved": ([{"precedence": 1}, {"turn": "repaired", "precedence": 1}], {1: 2}),
    "a repair that never ends": ([{"turn": "repairing", "turn_at": -86_400_000}, {}], {2: None}),
    "an expired turn": ([{"precedence": -1}, {}], {1: 2, 2: None}),
}


@pytest.mark.parametrize("case", LINES)
def test_who_waits_behind_whom(case):
    differences, expected = LINES[case]
    waiting = replace(OWN, turn="waiting", paths='["cart"]')
    pulls = [replace(waiting, number=number, **values) for number, values in enumerate(differences, 1)]
    places = turns.places(Line(pulls=pulls, now=0))
    assert {pull.number: behind and behind.number for pull, behind in places} == expected
