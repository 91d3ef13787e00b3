"""What is special about Jira Cloud."""

import base64
from collections import Counter

import pytest
from jira import JIRA, JIRAError

from forges.support import brief, start
from patience import PATIENCE_S
from postroom.core import markup
from postroom.forges import errors
from postroom.forges.accounts import handle, jira_account
from postroom.forges.feedback import is_own
from postroom.forges.jira.client import Jira
from postroom.forges.model import Blocker
from postroom.sources.mentions import NAME
from postroom.sources.model import Provenance
from postroom.sources.trust import TrustPolicy
from standins.forges.web import Reply
from standins.trackers.driver import PNG
from standins.trackers.jira import GATEWAY, PER_SECOND, POINTS_PER_HOUR, WRITES_PER_ISSUE, refuse
from standins.trackers.jira_project import User

ID = "5b10a2844c20165700ede000"


@pytest.fixture
async def tracker(jira):
    async with jira.connect() as tracker:
        yield tracker


async def test_an_expired_token_never_looks_like_no_issues_or_a_deleted_one(jira, tracker):
    cursor, ref = await start(tracker), jira.open_issue(labels=("postroom",))
    jira.tokens["bot"] += "new"
    jira.server.requests.clear()
    for call in (
        tracker.changes(cursor),
        tracker.open_issues("postroom"),
        tracker.issue(ref),
        tracker.blockers(ref),
        tracker.can_write(jira.account("owner")),
        tracker.account(),
    ):
        with pytest.raises(errors.BadToken, match="expired"):
            await call
    assert [status for _, _, status in jira.server.requests] == [200, 200, 404, 404, 403, 401]


async def test_no_form_of_the_token_is_quoted_or_posted(jira, tracker):
    token, ref = jira.tokens["bot"], jira.open_issue()
    text = " ".join([token, token.partition(":")[2], base64.b64encode(token.encode()).decode()])
    await tracker.create_comment(ref, text, marker="a")
    await tracker.link(ref, "https://example.test/1", title=text)
    jira.server.intercept = lambda request: refuse(400, text)
    with pytest.raises(errors.Rejected) as refused:
        await tracker.issue(ref)
    for shown in (jira.comments(ref)[0].body, jira.links(ref)[0][1], str(refused.value)):
        assert "bot@example.test:[redacted] [redacted] [redacted]" in shown
    with pytest.raises(errors.BadToken, match="EMAIL:API_TOKEN"):
        jira.client(token.partition(":")[2])


async def test_a_token_with_scopes_works_at_the_gateway_and_links_lead_to_the_site(jira, tracker):
    ref = jira.open_issue()
    jira.server.scopes = ["read:jira-work"]
    with pytest.raises(errors.BadToken) as refused:
        await tracker.access()
    assert "api.atlassian.com/ex/jira/CLOUD_ID" in refused.value.hint
    async with Jira(url=jira.url + GATEWAY, project="shop", token=jira.tokens["bot"]) as scoped:
        assert "write:jira-work" in (await scoped.access()).problems[0]
        with pytest.raises(errors.Denied):
            await scoped.create_comment(ref, "Hello", marker="a")
        jira.server.scopes.append("write:jira-work")
        assert (await scoped.access()).problems == ()
        comment = await scoped.create_comment(ref, "Hello", marker="a")
        assert comment.url == f"{jira.url}/browse/SHOP-1?focusedCommentId={comment.id}"
        assert (await scoped.issue(ref)).url == f"{jira.url}/browse/SHOP-1"
        assert (await scoped.images(ref, [f"![]({jira.upload(ref)})"]))[0].content == PNG


async def test_a_hidden_renamed_or_archived_project_is_named(jira, tracker):
    cursor = await start(tracker)
    jira.open_issue()
    jira.is_archived = True
    assert "archived" in (await tracker.access()).problems[0]
    jira.former_names, jira.name = [jira.name], "STORE"
    with pytest.raises(errors.Moved, match="STORE"):
        await tracker.changes(cursor)
    jira.is_visible = False
    with pytest.raises(errors.Missing, match="no project SHOP"):
        await tracker.open_issues("postroom")


async def test_labels_of_a_new_issue_are_its_creators_whoever_is_the_reporter(jira, tracker):
    cursor = await start(tracker)
    ref = jira.open_issue(by="stranger", reporter="owner", labels=("PostRoom", "bug"))
    first = await tracker.changes(cursor)
    created = [("opened", "stranger", ""), ("labelled", "stranger", "PostRoom"), ("labelled", "stranger", "bug")]
    assert brief(first.activities) == created
    jira.change(ref, labels=("PostRoom", "urgent"))
    later = [("unlabelled", "owner", "bug"), ("labelled", "owner", "urgent")]
    assert brief((await tracker.changes(first.cursor)).activities) == later
    assert brief(await tracker.labelled("postroom")) == [created[1]]


async def test_a_lagging_search_delays_activities_but_shows_nothing_outdated(jira, tracker):
    secret, moved = (jira.open_issue(labels=("postroom",)) for _ in range(2))
    jira.server.let_pass(200)
    cursor, jira.server.lag_s = await start(tracker), 60
    jira.label(secret, "bug")
    assert (await tracker.changes(cursor)).activities == ()
    jira.server.let_pass(30)
    late = jira.open_issue(body="Late")
    jira.server.let_pass(40)
    jira.change(secret, security="Staff")
    jira.move(moved)
    first = await tracker.changes(cursor)
    assert [(each.target, each.issue.confidential) for each in first.activities] == [("bug", True)]
    assert [each.ref for each in await tracker.open_issues("postroom")] == [secret]
    jira.server.let_pass(30)
    assert [each.issue.ref for each in (await tracker.changes(first.cursor)).activities] == [late]


@pytest.mark.parametrize("label", ['a" OR labels != "b', "a\\", "order", "größe\n"])
async def test_a_label_stays_text_in_jql(jira, tracker, label):
    ref, _ = jira.open_issue(labels=(label,)), jira.open_issue(labels=("a",))
    assert [each.ref for each in await tracker.open_issues(label)] == [ref]


async def test_setup_names_an_impossible_label_and_missing_permissions(jira, tracker):
    with pytest.raises(errors.Rejected, match="spaces"):
        await tracker.ensure_label("for agents")
    jira.server.users["bot"].lacks = {"USER_PICKER", "EDIT_OWN_COMMENTS"}
    access = await tracker.access()
    assert ["Edit own comments" in each for each in access.problems] == [True]
    assert ["trusted_authors" in each for each in access.warnings] == [True]
    assert not await tracker.can_write(jira.account("owner"))


async def test_only_active_licensed_people_who_can_be_assigned_are_trusted(jira, tracker):
    for fields in (
        {},
        {"kind": "customer"},
        {"kind": "app"},
        {"is_active": False},
        {"licences": ()},
        {"groups": ("jira-guests-acme",)},
        {"is_assignable": False},
    ):
        jira.server.users["ann"] = User(id=ID, name="Ann", **fields)
        assert await tracker.can_write(jira.account("ann")) == (not fields), fields
    jira.server.users["app"] = User(id=ID.replace("0", "1"), name="Automation", kind="app")
    assert [await tracker.is_bot(jira.account(each)) for each in ("app", "ann")] == [True, False]
    assert (await tracker.issue(jira.open_issue(by=None))).author == ""
    jira.server.intercept = lambda request: refuse(503, "Later")
    with pytest.raises(errors.Temporary):
        await tracker.can_write(jira.account("owner"))


async def test_a_display_name_cannot_pass_for_another_account(jira, tracker):
    owner = jira.server.users["owner"]
    policy = TrustPolicy(authors=[owner.id, "owner", jira.account("bot")], accounts=(), label="postroom")
    assert policy.trusts_actor(Provenance(is_public=True, actor=jira.account("owner")))
    for name in ("owner", owner.id, jira.account("bot"), f"x ({owner.id})\n", f"x\uff08{owner.id}\uff09", None):
        jira.server.users["stranger"].name = name
        author = (await tracker.issue(jira.open_issue(by="stranger"))).author
        assert not policy.trusts_actor(Provenance(is_public=True, actor=author))
        assert not await tracker.can_write(author)


async def test_a_guest_who_edits_a_members_issue_is_its_author(jira, tracker):
    cursor, ref = await start(tracker), jira.open_issue(labels=("postroom",))
    jira.edit(ref, title="Clearer", by="bot")
    assert (await tracker.issue(ref)).author == jira.account("owner")
    cursor = (await tracker.changes(cursor)).cursor
    jira.edit(ref, body="Do something else", by="stranger")
    jira.edit(ref, title="Clearer still")
    assert brief((await tracker.changes(cursor)).activities) == [("edited", "stranger", "Do something else")]
    assert [each.issue.author for each in await tracker.labelled("postroom")] == [jira.account("stranger")]


@pytest.mark.parametrize("name", ["Jürgen O'Neil", "自动"])
async def test_a_mention_of_the_tokens_account_is_recognised(jira, tracker, name):
    jira.server.users["bot"].name = name
    mention = {"type": "mention", "attrs": {"id": jira.server.users["bot"].id, "text": f"@{name}"}}
    ref = jira.open_issue(body={"type": "doc", "content": [{"type": "paragraph", "content": [mention]}]})
    assert NAME.findall((await tracker.issue(ref)).body) == [handle(await tracker.account())]
    assert handle(jira_account("Ann", ID)) != handle(await tracker.account())


async def test_restricted_comments_are_not_read_and_ours_are_internal_where_there_are_customers(jira, tracker):
    jira.type, ref = "service_desk", jira.open_issue()
    internal = {"key": "sd.public.comment", "value": {"internal": True}}
    jira.comment(ref, "For administrators", visibility={"type": "role", "value": "Administrators"})
    jira.comment(ref, "Not for the customer", properties=[internal])
    jira.comment(ref, "By hand, with the token's account", by="bot", properties=[internal])
    jira.comment(ref, markup.with_marker("Public", "status"))
    created = await tracker.create_comment(ref, "Working", marker="status")
    await tracker.edit_comment(ref, created.id, "Done", marker="status")
    assert internal in jira.items[ref.number].comments[-1].properties
    comments = [each for each in await tracker.activities(ref) if each.action == "comment"]
    assert [(each.text.split()[0], is_own(each.action, each.text)) for each in comments] == [
        ("Public", False),
        ("Done", True),
    ]


async def test_an_edit_notifies_nobody_unless_jira_refuses_a_quiet_one(jira, tracker):
    ref = jira.open_issue()
    comment = await tracker.create_comment(ref, "Queued", marker="status")
    await tracker.edit_comment(ref, comment.id, "Working", marker="status")
    assert jira.server.notifications == ["commented"]
    jira.server.intercept = lambda request: refuse(403, "Only for admins") if "notifyUsers" in request.query else None
    await tracker.edit_comment(ref, comment.id, "Done", marker="status")
    assert jira.server.notifications == ["commented", "edited"]
    assert jira.comments(ref)[0].body == "Done"


async def test_a_blocker_with_a_security_level_is_confidential_and_an_archived_one_blocks_nothing(jira, tracker):
    ref, secret, archived = jira.open_issue(), jira.open_issue(security="Staff"), jira.open_issue()
    jira.block(ref, secret)
    jira.block(ref, archived)
    jira.archive_issue(archived)
    assert await tracker.blockers(ref) == [Blocker(ref=secret, confidential=True)]


async def test_long_histories_are_read_across_short_pages(jira, tracker):
    ref, jira.server.page_size = jira.open_issue(), 2
    for number in range(5):
        jira.label(ref, f"l{number}")
        jira.comment(ref, f"c{number}")
    found = [each.target or each.text for each in await tracker.activities(ref)]
    assert found[1:] == [f"{kind}{number}" for number in range(5) for kind in "lc"]


async def test_only_the_issues_own_embedded_attachments_are_downloaded(jira, tracker):
    ref, other = jira.open_issue(), jira.open_issue()
    links = [jira.upload(ref, PNG + b"wanted"), jira.upload(other)]
    jira.upload(ref, PNG + b"of the same name")
    jira.edit(ref, body=" ".join(f"![]({each})" for each in links))
    found = await tracker.images(ref, [(await tracker.issue(ref)).body])
    assert [(each.url, each.content) for each in found] == [(links[0], PNG + b"wanted"), (links[1], b"")]


async def test_a_rate_limit_says_how_long_to_wait(jira, tracker, monkeypatch):
    ref = jira.open_issue()
    monkeypatch.setitem(WRITES_PER_ISSUE, 600, 1)
    await tracker.create_comment(ref, "One", marker="a")
    with pytest.raises(errors.RateLimited) as limited:
        await tracker.create_comment(ref, "Two", marker="b")
    assert limited.value.retry_after_s > 60
    jira.server.let_pass(limited.value.retry_after_s)
    await tracker.create_comment(ref, "Two", marker="b")


@pytest.mark.parametrize("reply", [Reply(200, b"<html>"), Reply(200, {"issues": [{"id": "1"}]}), Reply(404, b"<html>")])
async def test_an_answer_that_is_not_jiras_is_no_empty_list(jira, tracker, reply):
    cursor, jira.server.intercept = await start(tracker), lambda request: reply
    with pytest.raises(errors.BadResponse):
        await tracker.changes(cursor)


async def test_quiet_polling_uses_less_than_a_quarter_of_the_limits(jira, tracker):
    for _ in range(10):
        ref = jira.open_issue(labels=("postroom",))
        jira.edit(ref, title="Clearer", by="bot")
    jira.server.let_pass(200)
    cursor, requests = await start(tracker), jira.server.requests
    jira.server.points.clear()
    for _ in range(300 // 20):
        requests.clear()
        jira.server.let_pass(20)
        assert (await tracker.changes(cursor)).cursor == cursor
        assert len(requests) == 1
    assert len(await tracker.open_issues("postroom")) == 10
    routes = Counter(path.translate(dict.fromkeys(b"0123456789")) for _, path, _ in requests)
    assert max(routes.values()) <= PER_SECOND["GET"] / 4
    assert sum(jira.server.points.values()) * 3600 / 300 <= POINTS_PER_HOUR / 4


def test_pypis_client_can_use_the_stand_in(jira):
    refs = [jira.open_issue(f"Issue {number}") for number in range(25)]
    login = tuple(jira.tokens["owner"].split(":"))
    client = JIRA(jira.url, basic_auth=login, options={"rest_api_version": "3"}, max_retries=0, timeout=PATIENCE_S)
    assert client.myself()["displayName"] == "owner"
    found = client.enhanced_search_issues("project = SHOP ORDER BY key", maxResults=False)
    assert [each.fields.summary for each in found] == [f"Issue {number}" for number in range(25)]
    found[0].add_field_value("labels", "postroom")
    assert [each.key for each in client.enhanced_search_issues("labels = postroom")] == ["SHOP-1"]
    paragraph = {"type": "paragraph", "content": [{"type": "text", "text": "Hello"}]}
    client.add_comment("SHOP-1", {"type": "doc", "version": 1, "content": [paragraph]})
    assert [each.author.displayName for each in client.comments("SHOP-1")] == ["owner"]
    assert jira.comments(refs[0])[0].body == "Hello"
    for jql in ("ORDER BY key", 'labels = "a', "labels = and", "project = SHOP labels = a", 'updated >= "1.1.2026"'):
        with pytest.raises(JIRAError) as refused:
            client.enhanced_search_issues(jql)
        assert refused.value.status_code == 400
    client.close()
