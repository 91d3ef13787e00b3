"""Which events are trusted, what their subjects are, and which of their text is hidden."""

import json

import pytest

from postroom.forges.hidden import MAX_PARSED, remove_comments
from postroom.sources.settings import Source
from postroom.sources.signatures import WebhookRequest
from sources.events import FORK, LABELED, SHOP, by, event
from sources.support import sample

PERSONAL = {"id": 1, "full_name": "olga/shop", "owner": {"login": "olga", "type": "User"}}


def todo_for(provider, body, kind="", **settings):
    source = Source(name="test", provider=provider, secrets=["c2VjcmV0"], preset=False, **settings)
    _, facts = source.read(WebhookRequest({f"x-{provider}-event": kind}, json.dumps(body).encode()))
    [(_, todo)] = source.decide(facts, "key").todos
    return todo


def check_run(head_sha):
    return {"head_sha": head_sha, "pull_requests": [{"head": {"sha": "a1", "repo": SHOP}}]}


@pytest.mark.parametrize(
    ("trusted", "kind", "body"),
    [
        (True, "issues", event("ann", issue=by("ann"))),
        (False, "issues", event("eve", issue=by("eve"))),
        (False, "issues", event("ann[bot]", issue=by("ann[bot]"))),
        (False, "issues", event("ann", issue=by(None))),
        (False, "issues", {}),
        (False, "issues", event("eve", issue=by("eve", "MEMBER"))),
        (False, "issues", event("eve", issue=by("eve", "COLLABORATOR"))),
        (True, "issues", event("bob", issue=by("bob", "COLLABORATOR"), repository=PERSONAL)),
        (False, "issues", event("ann", issue=by("eve"), action="assigned")),
        (False, "issues", event("eve", issue=by("olga", "OWNER"), action="edited")),
        (True, "issues", event("ann", issue=by("eve"), **LABELED)),
        (True, "issues", event("olga", issue=by("eve"), repository=PERSONAL, **LABELED)),
        (False, "issues", event("eve", issue=by("eve"), **LABELED)),
        (False, "issues", event("ann", issue=by("eve"), action="unlabeled", label={"name": "postroom"})),
        (False, "issue_comment", event("eve", issue=by("ann"), comment=by("eve"))),
        (False, "issue_comment", event("ann", issue=by("eve"), comment=by("ann"))),
        (False, "issue_comment", event("ann", issue=by("ann", pull_request={"url": "u"}), comment=by("ann"))),
        (True, "pull_request_review", event("ann", pull_request=by("bot", head={"repo": SHOP}), review=by("ann"))),
        (False, "issues", event("bot", issue=by("eve"), **LABELED)),
        (False, "pull_request", event("ann", pull_request=by("ann", head={"repo": FORK}))),
        (False, "pull_request", event("ann", pull_request=by("ann", head={"repo": None}))),
        (True, "pull_request", event("ann", pull_request=by("eve", head={"repo": FORK}), **LABELED)),
        (True, "push", event("bob", pusher={})),
        (True, "workflow_run", event("bob", workflow_run={"event": "push", "head_repository": SHOP})),
        (False, "workflow_run", event("eve", workflow_run={"event": "issues", "head_repository": SHOP})),
        (False, "workflow_run", event("ann", workflow_run={"event": "pull_request", "head_repository": FORK})),
        (True, "check_run", event("bob", check_run=check_run("a1"))),
        (False, "check_run", event("ann", check_run=check_run("b2"))),
        (True, "status", event("ci", branches=[{"name": "main"}])),
        (False, "status", event("ann", branches=[])),
    ],
)
def test_github(trusted, kind, body):
    assert todo_for("github", body, kind, trusted_authors=[" @Ann"], accounts=["bot"]).trusted is trusted


@pytest.mark.parametrize(("sender", "trusted"), [("olga", True), ("eve", False)])
def test_a_gitea_review_is_by_its_sender(sender, trusted):
    pull = by("olga", head={"repo": PERSONAL})
    body = event(sender, action="reviewed", repository=PERSONAL, pull_request=pull, review={"content": "No"})
    assert todo_for("gitea", body, "pull_request_rejected").trusted is trusted


def relabelled(before, after):
    return {"changes": {"labels": {"previous": [{"title": before}], "current": [{"title": before}, {"title": after}]}}}


@pytest.mark.parametrize(
    ("trusted", "kind", "attributes", "more"),
    [
        (True, "issue", {"author_id": 1}, {}),
        (False, "issue", {"author_id": 1}, {"project": {"path_with_namespace": "acme/ann/shop"}}),
        (True, "issue", {"author_id": 2}, {}),
        (False, "issue", {"author_id": 3}, {}),
        (True, "issue", {"author_id": 3, "action": "update"}, relabelled("bug", "postroom")),
        (False, "issue", {"author_id": 3, "action": "update"}, relabelled("postroom", "bug")),
        (False, "note", {"author_id": 1}, {"issue": {"author_id": 3}}),
        (True, "merge_request", {"author_id": 1, "source_project_id": 5, "target_project_id": 5}, {}),
        (False, "merge_request", {"author_id": 1, "source_project_id": 6, "target_project_id": 5}, {}),
        (True, "pipeline", {"source": "push"}, {"merge_request": None}),
        (False, "pipeline", {"source": "external_pull_request_event"}, {}),
        (False, "pipeline", {}, {"merge_request": {"source_project_id": 6, "target_project_id": 5}}),
    ],
)
def test_gitlab(trusted, kind, attributes, more):
    body = {"user": {"id": 1, "username": "ann"}, "project": {"path_with_namespace": "ann/shop"}}
    body |= {"object_kind": kind, "object_attributes": attributes, **more}
    assert todo_for("gitlab", body, trusted_authors=["id:2"]).trusted is trusted


@pytest.mark.parametrize("provider", ["generic", "pagerduty", "sentry", "slack", "standard", "stripe"])
def test_a_text_that_an_outsider_may_have_written_needs_approval_unless_its_author_is_listed(provider):
    body = sample(provider)["body"]
    assert not todo_for(provider, body).trusted
    assert todo_for(provider, body, trusted_authors=["*"]).trusted


def test_only_listed_people_in_slack_and_members_in_linear_are_trusted():
    assert todo_for("slack", sample("slack")["body"], trusted_authors=["U1"]).trusted
    assert not todo_for("slack", sample("slack")["body"], trusted_authors=["U2"]).trusted
    assert todo_for("linear", sample("linear")["body"]).trusted
    assert not todo_for("linear", sample("linear")["body"], trusted_authors=[]).trusted
    assert not todo_for("linear", {"type": "Issue", "data": {"externalUserCreatorId": "x"}}).trusted


def test_trusting_everyone_does_not_include_forks():
    assert todo_for("github", event("eve", issue=by("eve")), trusted_authors=["*"]).trusted
    fork = event("eve", pull_request=by("eve", head={"repo": FORK}))
    assert not todo_for("github", fork, trusted_authors=["*"]).trusted


def test_a_pattern_is_not_an_author():
    with pytest.raises(ValueError, match="whole account names"):
        todo_for("github", {}, trusted_authors=["acme-*"])


@pytest.mark.parametrize(
    ("provider", "rule", "subject"),
    [
        ("github", {}, "github:acme/shop#7"),
        ("gitlab", {}, "gitlab:acme/shop!7"),
        ("linear", {}, "linear:SHOP-7"),
        ("slack", {}, "slack:C1/1700000000.000100"),
        ("generic", {"queue": "log"}, None),
        ("github", {"queue": "log"}, "github:acme/shop#7@log"),
        ("github", {"assignee": "ann"}, "github:acme/shop#7@ann"),
        ("github", {"queue": "log", "subject": "{subject}"}, "github:acme/shop#7"),
        ("github", {"subject": "deploy:{repository}"}, "deploy:acme/shop"),
        ("github", {"subject": "deploy:{branch}"}, None),
        ("github", {"subject": ""}, None),
    ],
)
def test_subjects(provider, rule, subject):
    assert todo_for(provider, sample(provider)["body"], rule=[rule]).subject == subject


@pytest.mark.parametrize(
    ("text", "visible"),
    [
        ("a <!-- x --> b <!--\r\nx\r\n--> c", "a  b  c"),
        ("a\n\n<!-- x\n\nx", "a\n\n"),
        ("a <!--> b", "a  b"),
        ("\\`<!-- x -->`", "\\``"),
        ("<div>\n`<!-- x -->`", "<div>\n``"),
        ("<div><!--\n\n```\nx\n```\n-->a", "<div>a"),
        ("``` <!-- x -->\na\n```", "``` \na\n```"),
        ("a|b\n-|-\n`|<!-- x -->`", "a|b\n-|-\n`|`"),
        ("`<!--` a <!-- x -->", "`<!--` a "),
        pytest.param("a" * MAX_PARSED + "<!-- x -->", "a" * MAX_PARSED, id="long"),
    ],
)
def test_hidden_comments_are_removed(text, visible):
    assert remove_comments(text) == visible


@pytest.mark.parametrize("text", ["`<!-- a -->`", "```html\n<!-- a -->\n```", "    <!-- a -->", "type <!-- first"])
def test_visible_comments_stay(text):
    assert remove_comments(text) == text


def test_rules_match_hidden_comments_but_todos_lack_them():
    rule = {"when": {"text": "*<!-- form -->*"}, "title": "{text}"}
    todo = todo_for("github", event("eve", issue=by("eve", body="<!-- form -->Empty")), rule=[rule])
    assert todo.title == todo.payload["text"] == "Empty"
