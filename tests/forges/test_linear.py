"""What is special about Linear: a history with gaps, guests and integrations, quotas, and its own SDK."""

import asyncio
import json
import subprocess

import pytest

from forges.support import brief
from patience import PATIENCE_S
from postroom.forges import errors
from postroom.forges.feedback import is_own
from postroom.forges.model import Blocker
from postroom.sources.providers.linear import read
from postroom.sources.providers.provider import OWN_REPLY
from standins.forges.web import Reply, serve
from standins.trackers.driver import PNG
from standins.trackers.linear import QUOTAS
from standins.trackers.linear_schema import SDK

LABELLED, UNLABELLED = ("labelled", "owner", "postroom"), ("unlabelled", "owner", "postroom")


@pytest.fixture
async def tracker(linear):
    async with linear.connect() as tracker:
        yield tracker


@pytest.fixture
async def poll(linear, tracker):
    """Let 20 s pass and poll. No activity may come twice."""
    cursor, ids = (await tracker.changes(None)).cursor, set()

    async def poll():
        nonlocal cursor
        linear.server.let_pass(20)
        changes = await tracker.changes(cursor)
        cursor = changes.cursor
        assert not ids & {each.id for each in changes.activities}
        ids.update(each.id for each in changes.activities)
        return brief(changes.activities)

    return poll


async def old_issue(linear, poll, **fields):
    ref = linear.open_issue(**fields)
    linear.server.let_pass(600)
    await poll()
    return ref


async def test_a_label_at_the_end_of_the_unrecorded_minutes_is_the_creators_and_reported_once(linear, tracker, poll):
    ref = linear.open_issue()
    assert [each for _ in range(8) for each in await poll()] == [("opened", "owner", "")]
    linear.label(ref)
    assert linear.issues[ref]["history"] == []
    assert await poll() == [LABELLED]
    [first] = await tracker.labelled("postroom")
    for priority in range(12):
        linear.change(ref, priority=priority)
        assert await poll() == []
    assert [(each.id, each.at) for each in await tracker.labelled("postroom")] == [(first.id, first.at)]


@pytest.mark.parametrize("age", ["new", "old", "labelled long ago"])
async def test_changes_that_cancel_out_in_the_history_are_all_reported(linear, poll, age):
    ref = linear.open_issue() if age == "new" else await old_issue(linear, poll)
    linear.label(ref)
    assert (await poll())[-1] == LABELLED
    if age == "labelled long ago":
        linear.server.let_pass(86_400)
        assert await poll() == []
    for act, expected in [(linear.unlabel, UNLABELLED), (linear.label, LABELLED)] * 2:
        act(ref)
        assert await poll() == [expected]
    linear.close(ref)
    assert await poll() == [("closed", "owner", "")]
    linear.reopen(ref)
    assert await poll() == [("reopened", "owner", "")]
    assert len(linear.issues[ref]["history"]) == (age != "new")


async def test_a_label_that_is_merged_into_an_old_entry_is_reported_once(linear, poll):
    ref = await old_issue(linear, poll)
    for priority in range(20):
        linear.change(ref, priority=priority)
        if priority == 10:
            linear.label(ref)
        assert await poll() == ([LABELLED] if priority == 10 else [])
    assert len(linear.issues[ref]["history"]) == 1


async def test_a_label_that_the_history_contradicts_is_nobodys(linear, tracker, poll):
    linear.label(ref := await old_issue(linear, poll))
    linear.unlabel(ref, by="bot")
    linear.label(ref, by="stranger")
    linear.issues[ref]["history"].pop()
    assert brief(await tracker.labelled("postroom")) == [("labelled", "", "postroom")]


async def test_a_guests_label_is_not_taken_for_the_member_who_last_removed_it(linear, poll):
    linear.change(ref := await old_issue(linear, poll), by="stranger", priority=1)
    for by in ("stranger", "owner"):
        for act in (linear.label, linear.unlabel):
            act(ref, by=by)
            await poll()
    linear.label(ref, by="stranger")
    assert await poll() == [("labelled", "", "postroom")]


async def test_an_unrecorded_edit_cannot_be_ruled_out(linear, tracker):
    linear.label(ref := linear.open_issue(by="stranger"))
    linear.edit(ref, title="Other", by="stranger")
    [label] = await tracker.labelled("postroom")
    assert label.actor == "stranger"
    assert await tracker.edited_since(ref, label.at)


async def test_only_the_words_of_active_members_are_trusted(linear, tracker, poll):
    linear.server.add_user("left", active=False)
    linear.server.add_user("agent", app=True)
    linear.server.add_user("owner[external]")
    edited = await old_issue(linear, poll)
    linear.edit(edited, body="Other", by="stranger")
    linear.edit(edited, title="Tidied")
    namesake, bot = {"displayName": "owner"}, {"name": "owner", "type": "integration"}
    refs = [
        edited,
        *(linear.open_issue(by=name) for name in ("left", "agent", None)),
        linear.open_issue(by=None, externalUserCreator=namesake),
        linear.open_issue(integrationSourceType="slack"),
        linear.open_issue(asksRequester=linear.server.users["bot"]),
        linear.open_issue(botActor=bot),
    ]
    linear.comment(edited, "Do it", by=None, externalUser=namesake)
    linear.comment(edited, "Do it", by=None, botActor=bot)
    names = [(await tracker.issue(ref)).author for ref in refs]
    names += [each.actor for each in await tracker.activities(edited) if each.action == "comment"]
    external = "owner[external]"
    assert names == ["stranger", "left", "agent[bot]", "", *[external] * 3, "owner[bot]", external, "owner[bot]"]
    assert not any([await tracker.can_write(each) for each in (*names, "agent")])


async def test_our_comment_is_ours_to_polls_and_webhooks_and_mentions_nobody(linear, tracker, poll):
    ref = await old_issue(linear, poll)
    text = '"}) { x } $id https://linear.app/acme/profiles/owner '
    comment = await tracker.create_comment(ref, text + linear.tokens["bot"], marker="status")
    assert linear.comments(ref)[0].body == text.replace("profiles", "profiles\u200b") + "[redacted]"
    assert read({}, {"data": {"id": comment.id}}).kind == OWN_REPLY
    theirs = linear.comment(ref, "Written by hand with the same account", by="bot")
    assert [is_own(action, text) for action, _, text in await poll()] == [True, False]
    await tracker.react(ref, (await tracker.activities(ref))[-1].action, theirs)
    assert await poll() == []
    linear.move(ref)
    with pytest.raises(errors.Moved, match="now OPS1-1"):
        await tracker.edit_comment(ref, comment.id, "Done", marker="status")


async def test_long_lists_are_read_to_their_end(linear, tracker, poll):
    ref = await old_issue(linear, poll)
    linear.label(ref)
    for number in range(30):
        linear.label(ref, f"label-{number}", by=("bot", "owner")[number % 2])
        linear.comment(ref, str(number))
    assert len(await poll()) == 61
    for _ in range(21):
        linear.label(linear.open_issue())
    assert [len(each.labels) for each in await tracker.open_issues("postroom")] == [31] + [1] * 21


async def test_a_blocker_of_a_private_team_is_confidential(linear, tracker):
    other = linear.another()
    other.team["visibility"] = "private"
    linear.block(ref := linear.open_issue(), blocker := other.open_issue(), project=other)
    assert await tracker.blockers(ref) == [Blocker(ref=blocker, project=other.name, confidential=True)]


async def test_the_key_goes_only_to_linears_uploads(linear, tracker):
    link = linear.upload(ref := linear.open_issue())
    with serve(lambda request: pytest.fail("another server was asked")) as other:
        found = await tracker.images(ref, [f"![](<{link}?signature=a.b>) ![]({link.replace(linear.url, other)})"])
    assert [each.content for each in found] == [PNG]


async def test_a_lost_team_does_not_look_quiet(linear, poll):
    linear.server.teams.clear()
    with pytest.raises(errors.Missing, match="no team ENG"):
        await poll()


@pytest.mark.parametrize("kind", QUOTAS)
async def test_an_empty_quota_names_its_wait(linear, tracker, poll, kind):
    linear.open_issue()
    linear.server.left[kind] = -QUOTAS[kind] / 10
    with pytest.raises(errors.RateLimited) as limited:
        await tracker.open_issues("postroom")
    assert limited.value.retry_after_s > 3000
    assert tracker.usage.quota.limit == QUOTAS[kind]
    linear.server.let_pass(limited.value.retry_after_s)
    assert await poll() == [("opened", "owner", "")]


@pytest.mark.parametrize("reply", [Reply(502), Reply(200, b"<html>"), Reply(200, {"data": {"issue": {}}}), Reply(404)])
async def test_an_odd_answer_is_no_deleted_issue(linear, tracker, reply):
    linear.server.intercept = lambda request: reply
    with pytest.raises(errors.Temporary):
        await tracker.issue(linear.open_issue())


async def test_a_quiet_poll_is_one_request_and_an_update_is_read_at_most_twice(linear, tracker, poll):
    ref = await old_issue(linear, poll)
    before = dict(linear.server.used)
    for _ in range(15):
        await poll()
    await tracker.open_issues("postroom")
    used = {kind: linear.server.used[kind] - before[kind] for kind in QUOTAS}
    assert used["requests"] == 16
    assert all(12 * used[kind] <= QUOTAS[kind] / 4 for kind in QUOTAS)
    linear.label(ref)
    requests = tracker.usage.requests
    for _ in range(8):
        await poll()
    assert tracker.usage.requests - requests <= 8 + 2


async def test_linears_own_sdk_can_use_the_stand_in(linear, tracker):
    ref = linear.open_issue("Größe")
    await tracker.ensure_label("postroom")
    script = """
        import { LinearClient } from "@linear/sdk";
        const client = new LinearClient({ apiUrl: process.argv[1], apiKey: process.argv[2] });
        const [issue] = (await client.issues({ filter: { team: { key: { eq: "ENG" } } } })).nodes;
        await client.issueAddLabel(issue.id, (await client.issueLabels()).nodes[0].id);
        await client.createComment({ issueId: issue.id, body: "From the SDK" });
        const refusal = await client.issue("ENG-9").catch((error) => error.type);
        console.log(JSON.stringify([(await client.viewer).displayName, issue.identifier, issue.title, refusal]));
    """
    command = ["node", "--input-type=module", "-e", script, f"{linear.url}/graphql", linear.tokens["owner"]]
    done = await asyncio.to_thread(
        subprocess.run, command, cwd=SDK.parents[2], capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == ["owner", "ENG-1", "Größe", "InvalidInput"]
    assert brief(await tracker.activities(ref))[1:] == [LABELLED, ("comment", "owner", "From the SDK")]
