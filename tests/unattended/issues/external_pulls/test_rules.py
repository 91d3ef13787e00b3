"""The rules about a person's pull request, as tables."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from postroom.forges.model import Action, Activity, Issue, PullRequest, Ref, Repository
from postroom.sources.settings import Source
from postroom.unattended.issues.decide import external_pulls as rules
from postroom.unattended.issues.decide import reviews
from postroom.unattended.issues.decisions import Decline, FollowUp, Review, Skip, Stop, Wait
from postroom.unattended.issues.forge_view import Remark, View
from postroom.unattended.issues.model import Work
from postroom.unattended.issues.origin import Origin
from postroom.unattended.issues.record import PushMode, Record

NOW = datetime(2026, 1, 1, tzinfo=UTC)


def record(*, source=(), pull=(), issue=(), account="bot", **fields):
    settings = {"token": "env:TOKEN", "repositories": ["acme/shop"], "poll": True, "publish": True, **dict(source)}
    pull = {"number": 8, "author": "ann", "open": True, "head": "feature", "head_sha": "a", "fork": False, **dict(pull)}
    issue = {"ref": Ref(number=8, pull=True), "labels": (), "updated_at": NOW, **dict(issue)}
    return Record(
        source=Source(name="forge", provider="github", push_to_pull_requests=True, **settings),
        origin=Origin(source="forge", subject="github:acme/shop#8", repository="acme/shop", item="#8"),
        forge=View(
            issue=Issue.model_construct(**issue), external_pull=PullRequest.model_construct(**pull), account=account
        ),
        **fields,
    )


def work(kind="feedback", *, trusted=True, ref="a"):
    return Work(todo=SimpleNamespace(kind=kind, trusted=trusted, is_finished=False, payload=f'{{"ref": "{ref}"}}'))


CHANGED_FORK = {"pull": {"fork": True}, "issue": {"updated_at": NOW + timedelta(seconds=1)}}


@pytest.mark.parametrize(
    ("text", "actor", "state", "reason"),
    [
        ("@bot do it", "ben", {}, ""),
        ("do it, `@bot`", "ben", {}, "does not mention"),
        ("@bot do it", "ci[bot]", {}, "comments by bots count only"),
        ("@ann do it", "ben", {"account": "ann"}, "meant for the person"),
        ("@ann do it", "ann", {"account": "ann"}, ""),
        ("@ann do it", "ben", {"account": "ann", "issue": {"labels": ["postroom"]}}, ""),
        ("@cy do it", "ben", {"account": "cy", "source": {"token": "gh"}}, "meant for the person"),
        ("@bot do it", "ben", {"pull": {"fork": True}}, ""),
        ("@bot do it", "ben", CHANGED_FORK, "ask again"),
        ("@bot do it", "ben", CHANGED_FORK | {"work": [work()]}, ""),
        ("@bot do it", "ben", CHANGED_FORK | {"work": [work(ref="b"), work(trusted=False)]}, "ask again"),
    ],
)
def test_which_remarks_ask_for_work(text, actor, state, reason):
    activity = Activity.model_construct(action=Action.COMMENT, actor=actor, at=NOW, text=text)
    found = rules.screen_request(record(**state), Remark(key="1", activity=activity, is_bot=actor.endswith("]")))
    assert reason in found.reason if reason else found is None


@pytest.mark.parametrize(
    ("state", "kind", "is_protected", "reason"),
    [
        ({}, "issue", False, ""),
        ({}, "catch-up", False, ""),
        ({}, "follow-up", False, ""),
        ({}, "take", False, ""),
        ({}, "review", False, "asked for a push"),
        ({}, "issue", True, "protected"),
        ({"pull": {"head": "main"}}, "issue", False, "default"),
        ({"pull": {"fork": True}}, "issue", False, "in a fork"),
        ({"source": {"fork": "bot/shop"}}, "issue", False, "its own fork"),
    ],
)
def test_where_postroom_may_push(state, kind, is_protected, reason):
    repository = Repository.model_construct(default_branch="main")
    found = rules.refusal(record(**state), work(kind), repository, is_protected=is_protected)
    assert reason in found if reason else not found


@pytest.mark.parametrize(
    ("state", "handled", "decision"),
    [
        ({}, [], FollowUp()),
        ({}, ["repaired@a"], Decline(Skip.ALREADY_REPAIRED)),
        ({}, ["repaired@b", "repaired@c"], FollowUp()),
        ({}, ["repaired@b", "repaired@c", "repaired@d"], Stop()),
        ({}, ["repaired@b", "repaired@c", "repaired@d", "stopped"], Decline(Skip.ALREADY_STOPPED)),
        ({"is_publishing": True}, [], Wait()),
        ({"work": [work()]}, [], Wait()),
        ({"work": [work(trusted=False)]}, [], FollowUp()),
    ],
)
def test_when_a_red_head_is_repaired(state, handled, decision):
    assert rules.repair(record(**state), "a", handled) == decision


@pytest.mark.parametrize(
    ("is_fork", "refusal", "ours_is_open", "mode", "branch", "base", "reply_to"),
    [
        (False, "", False, PushMode.APPEND, "feature", "main", "#8"),
        (False, None, False, PushMode.OPEN, "", "feature", "#8"),
        (False, "protected", False, PushMode.OPEN, "", "feature", "#8"),
        (True, "in a fork", False, PushMode.OPEN, "", "main", "#8"),
        (True, "in a fork", True, PushMode.UPDATE, "", "release", "!9"),
    ],
)
def test_the_destination(is_fork, refusal, ours_is_open, mode, branch, base, reply_to):
    given = record(pull={"fork": is_fork, "base": "main"}, push_refusal=refusal)
    ours = PullRequest.model_construct(number=9, open=ours_is_open, base="release")
    destination = replace(given, forge=replace(given.forge, pull=ours)).destination
    assert destination.mode is mode
    assert destination.branch == branch
    assert destination.base == base
    assert destination.reply_to.item == reply_to
    assert destination.has_foreign_code == is_fork


REQUEST = {"action": Action.REVIEW_REQUESTED, "target": "bot"}
OWN_ACCOUNT = {"source": {"accounts": ["bot"]}}


@pytest.mark.parametrize(
    ("activity", "state", "expected"),
    [
        ({"text": "@Bot, Review.\r\n"}, {}, Review),
        ({"text": "@shop[bot] review"}, {"account": "shop[bot]", "source": {"accounts": ["shop"]}}, Review),
        ({"text": "@bot review and fix it"}, {}, None),
        ({"text": "> @bot review"}, {}, None),
        ({"text": "@cy review"}, {}, None),
        ({"text": "@bot review"}, {"source": {"review_pull_requests": False}}, None),
        ({"text": "@bot review"}, {"source": {"token": "gh"}}, Skip.AMBIGUOUS_MENTION),
        ({"text": "@bot review", "actor": "ci[bot]"}, {}, Skip.REVIEW_FOR_BOT),
        ({"text": "@bot review"}, CHANGED_FORK, Skip.FORK_CHANGED),
        (REQUEST, OWN_ACCOUNT, Review),
        (REQUEST, {}, None),
        (REQUEST, {"source": {"accounts": ["bot"], "token": "gh"}}, None),
        (REQUEST | {"target": "cy"}, OWN_ACCOUNT, None),
        (REQUEST | {"target": "project_1_bot_ab"}, {"account": "project_1_bot_ab"}, Review),
        (REQUEST, OWN_ACCOUNT | CHANGED_FORK, Skip.FORK_CHANGED),
    ],
)
def test_what_asks_for_a_review(activity, state, expected):
    source = {"replies": True, "review_pull_requests": True, **state.get("source", {})}
    subject = record(**state | {"source": source})
    fields = {"action": Action.COMMENT, "actor": "ben", "at": NOW, "issue": subject.forge.issue, **activity}
    remark = Remark(key="1", activity=Activity.model_construct(**fields), is_bot=fields["actor"] == "ci[bot]")
    decision = reviews.review(subject, remark)
    if expected is Review:
        assert isinstance(decision, Review)
    else:
        assert (decision and decision.cause) == expected
