"""What every `Tracker` must do: the forges, and the trackers that host no code."""

import re
from datetime import timedelta

import pytest

from forges.support import brief, start
from postroom.core import markup
from postroom.forges import attachments, errors
from postroom.forges.connect import TRACKERS
from postroom.forges.model import Action, Blocker
from standins.trackers.driver import ACCOUNTS, PNG


async def test_only_writers_have_write_access(tracked):
    for asking in ("bot", "owner"):
        async with tracked.connect(asking) as tracker:
            owner, bot, stranger = map(tracked.account, ACCOUNTS)
            writers = [owner, owner.capitalize(), bot]
            assert [
                each for each in [*writers, stranger, "own", "x[bot]", ""] if await tracker.can_write(each)
            ] == writers


async def test_the_first_poll_takes_only_open_issues_with_the_label(tracked, tracker):
    wanted, closed, other = (tracked.open_issue(by="stranger") for _ in range(3))
    assert await tracker.labelled("postroom") == []
    tracked.label(wanted, by="bot")
    tracked.unlabel(wanted)
    tracked.label(wanted)
    tracked.label(closed)
    tracked.close(closed)
    tracked.comment(other, "History")
    assert {issue.ref for issue in await tracker.indexed_issues("Postroom")} == {wanted}
    first = await tracker.changes(None, label="Postroom")
    assert brief(first.activities) == [("labelled", "owner", "postroom")]
    assert first.activities[0].id == (await tracker.activities(wanted))[-1].id
    assert (await tracker.changes(first.cursor)).activities == ()


async def test_an_issues_activities_are_reported_once_in_order_with_stable_ids(tracked, tracker):
    cursor = await start(tracker)
    ref = tracked.open_issue("Größe 🛒", "It is empty", by="stranger")
    for act in (
        tracked.label,
        tracked.assign,
        tracked.unassign,
        tracked.unlabel,
        tracked.label,
        tracked.close,
        tracked.reopen,
    ):
        act(ref)
    comment_id = tracked.comment(ref, "Thanks", by="stranger")
    changes = await tracker.changes(cursor)
    assert brief(changes.activities) == [
        ("opened", "stranger", "It is empty"),
        ("labelled", "owner", "postroom"),
        ("assigned", "owner", "bot"),
        ("unassigned", "owner", "bot"),
        ("unlabelled", "owner", "postroom"),
        ("labelled", "owner", "postroom"),
        ("closed", "owner", ""),
        ("reopened", "owner", ""),
        ("comment", "stranger", "Thanks"),
    ]
    assert changes.activities[-1].comment_id == comment_id
    assert len({each.id for each in changes.activities}) == 9
    assert (await tracker.changes(cursor)).activities == changes.activities == tuple(await tracker.activities(ref))
    assert (await tracker.changes(changes.cursor)).activities == ()
    issue = await tracker.issue(ref)
    assert issue.title == "Größe 🛒"
    assert issue.labels == ("postroom",)
    assert issue.assignees == ()
    assert issue.open


async def test_edits_are_attributed_to_the_author(tracked, tracker):
    cursor = await start(tracker)
    ref = tracked.open_issue(body="Old", by="stranger")
    comment_id = tracked.comment(ref, "Old")
    cursor = (await tracker.changes(cursor)).cursor
    tracked.edit_comment(ref, comment_id, "New comment")
    tracked.edit(ref, body="New body", by="stranger")
    changes = await tracker.changes(cursor)
    assert brief(changes.activities) == [("comment_edited", "owner", "New comment"), ("edited", "stranger", "New body")]
    assert (await tracker.changes(changes.cursor)).activities == ()


async def test_an_edit_between_a_label_and_the_poll_is_detected(tracked, tracker):
    edits = {tracked.open_issue(by="stranger"): fields for fields in ({}, {"body": "Other"}, {"title": "Other"})}
    for ref, fields in edits.items():
        tracked.label(ref)
        if fields:
            tracked.edit(ref, by="stranger", **fields)
        tracked.comment(ref, "I changed the description", by="stranger")
    labels = await tracker.labelled("postroom")
    assert [await tracker.edited_since(each.issue.ref, each.at) for each in labels] == [False, True, True]
    assert not any([await tracker.edited_since(each.issue.ref, each.at + timedelta(hours=1)) for each in labels])


async def test_a_backlog_is_read_in_batches_across_pages(tracked, tracker):
    cursor = await start(tracker)
    refs = [tracked.open_issue() for _ in range(53)]
    changes = await tracker.changes(cursor)
    assert changes.more
    tracked.comment(refs[0], "Written during the catch-up")
    found = list(changes.activities)
    while changes.more:
        changes = await tracker.changes(changes.cursor)
        found += changes.activities
    assert [each.issue.ref for each in found] == refs
    assert brief((await tracker.changes(changes.cursor)).activities) == [
        ("comment", "owner", "Written during the catch-up")
    ]


async def test_own_comments_are_found_by_marker_and_account(tracked, tracker):
    ref = tracked.open_issue()
    tracked.comment(ref, markup.with_marker("Copied", "status"), by="stranger")
    await tracker.create_comment(ref, "A question", marker="question")
    assert await tracker.find_comment(ref, "status") is None
    created = await tracker.create_comment(ref, "Working", marker="status")
    await tracker.edit_comment(ref, created.id, "Done" + "." * 70_000, marker="status")
    found = await tracker.find_comment(ref, "status")
    assert found.id == created.id
    assert found.body[:4] == "Done"
    assert len(tracked.comments(ref)) == 3
    tracked.delete_comment(ref, created.id)
    with pytest.raises(errors.Missing):
        await tracker.edit_comment(ref, created.id, "Again", marker="status")


def before_history(tracker, monkeypatch, change):
    """Make a change after an issue has been read, and before its history is."""
    timeline, pending = tracker._timeline, [change]

    async def changed(*arguments):
        while pending:
            pending.pop()()
        return await timeline(*arguments)

    monkeypatch.setattr(tracker, "_timeline", changed)


@pytest.mark.parametrize("method", ["changes", "thread"])
async def test_an_issue_is_as_new_as_its_activities(tracked, tracker, monkeypatch, method):
    cursor = (await tracker.changes(None)).cursor
    ref = tracked.open_issue()
    for act, expected in [
        (tracked.label, (("postroom",), (), True)),
        (tracked.assign, (("postroom",), (tracked.account("bot"),), True)),
        (tracked.unlabel, ((), (tracked.account("bot"),), True)),
        (tracked.unassign, ((), (), True)),
        (tracked.close, ((), (), False)),
        (tracked.reopen, ((), (), True)),
    ]:
        before_history(tracker, monkeypatch, lambda act=act: act(ref))
        if method == "thread":
            issue, activities = await tracker.thread(ref)
        else:
            activities = (await tracker.changes(cursor)).activities
            issue = activities[0].issue
        assert (issue.labels, issue.assignees, issue.open) == expected
        assert {each.issue for each in activities} == {issue}
    assert len(activities) == 7


async def test_the_first_poll_leaves_out_a_label_that_is_removed_meanwhile(tracked, tracker, monkeypatch):
    tracked.label(ref := tracked.open_issue())
    before_history(tracker, monkeypatch, lambda: tracked.unlabel(ref))
    assert await tracker.labelled("postroom") == []


async def test_only_open_blockers_count_and_only_in_one_direction(tracked, tracker):
    other = tracked.another()
    issue, first, closed, foreign = tracked.open_issue(), tracked.open_issue(), tracked.open_issue(), other.open_issue()
    tracked.block(issue, first)
    tracked.block(issue, closed)
    tracked.block(issue, foreign, project=other)
    other.block(foreign, first, project=tracked)
    tracked.close(closed)
    assert set(await tracker.blockers(issue)) == {Blocker(ref=first), Blocker(ref=foreign, project=other.name)}
    assert await tracker.blockers(first) == []
    assert await tracker.blockers(foreign, project=other.name) == [Blocker(ref=first)]
    tracked.unblock(issue, first)
    assert await tracker.blockers(issue) == [Blocker(ref=foreign, project=other.name)]


async def test_open_issues_have_the_label_in_any_letter_case(tracked, tracker):
    first, closed, other, last = (tracked.open_issue() for _ in range(4))
    assert await tracker.open_issues("postroom") == []
    for ref in (last, first, closed):
        tracked.label(ref, "PostRoom")
    tracked.label(other, "bug")
    tracked.close(closed)
    assert [each.ref for each in await tracker.open_issues("postroom")] == [first, last]


async def test_a_deleted_issue_is_missing(tracked, tracker):
    tracked.delete_issue(deleted := tracked.open_issue())
    with pytest.raises(errors.Missing):
        await tracker.issue(deleted)
    with pytest.raises(errors.Missing):
        await tracker.find_comment(deleted, "a")
    with pytest.raises(errors.Missing):
        await tracker.create_comment(deleted, "Hello", marker="a")


async def test_an_expired_token_is_named_but_not_quoted(tracked):
    token = tracked.tokens["bot"][:-4] + "0000"
    async with tracked.client(token) as tracker:
        with pytest.raises(errors.BadToken) as expired:
            await tracker.changes(None)
    assert token not in str(expired.value)


async def test_a_comment_gets_at_most_one_reaction(tracked, tracker):
    ref = tracked.open_issue()
    tracked.comment(ref, "Go on")
    tracked.delete_comment(ref, deleted := tracked.comment(ref, "Never mind"))
    for each in await tracker.activities(ref) * 2:
        await tracker.react(ref, each.action, each.key)
    await tracker.react(ref, Action.COMMENT, str(deleted))
    assert tracked.reactions(ref) == ([] if tracked.kind == "jira" else [("bot", "eyes")])


async def test_an_image_that_cannot_be_used_has_a_problem(tracked, tracker):
    ref = tracked.open_issue()
    links = [tracked.upload(ref, content) for content in (b"PK\3\4", PNG + bytes(attachments.MAX_BYTES), PNG, PNG)]
    links.insert(0, re.sub("[0-9a-f]{12}", "0" * 12, links[0]))
    tracked.edit(ref, body=(body := " ".join(f"![]({link})" for link in links)))
    assert tracker.links_attachment(f"See {links[-1]}.")
    assert not tracker.links_attachment("![](https://example.test/cart.png)")
    found = await tracker.images(ref, [body], most=4)
    assert [(each.content, each.problem) for each in found] == [
        (b"", "it does not exist, or the token cannot see it"),
        (b"", "it is neither text nor a PNG, JPEG, GIF or WebP image"),
        (b"", "it is larger than 5 MB"),
        (PNG, ""),
        (b"", "only the first 4 attachments are downloaded"),
    ]


async def test_setup_verifies_the_token_and_the_project(standalone):
    async with standalone.connect() as tracker:
        access = await tracker.access()
        assert access.account == standalone.account("bot")
        assert access.problems == ()
        await tracker.ensure_label("postroom")
        assert not await tracker.ensure_label("Postroom")
    async with standalone.connect("read-only") as tracker:
        assert (await tracker.access()).problems
        with pytest.raises(errors.Denied):
            await tracker.create_comment(standalone.open_issue(), "Hello", marker="a")
    async with TRACKERS[standalone.kind](url=standalone.url, project="NONE", token=standalone.tokens["bot"]) as tracker:
        for call in (tracker.access, tracker.require_visible):
            with pytest.raises(errors.Missing):
                await call()


async def test_the_marker_is_read_back_but_not_shown(standalone):
    ref = standalone.open_issue()
    async with standalone.connect() as tracker:
        await tracker.create_comment(ref, "Working", marker="status")
        assert markup.marker_of((await tracker.activities(ref))[-1].text)
        assert markup.marker_of((await tracker.find_comment(ref, "status")).body) == "status"
    assert "<!--" not in standalone.comments(ref)[0].body


async def test_a_pull_request_is_linked_once(standalone):
    ref, url = standalone.open_issue(), "https://forge.example.test/shop/pulls/1"
    async with standalone.connect() as tracker:
        for _ in range(2):
            await tracker.link(ref, url, title="Fix the cart")
    assert standalone.links(ref) == [(url, "Fix the cart")]


async def test_a_moved_issue_is_named_and_an_archived_one_is_not_open(standalone):
    moved, archived = standalone.open_issue(), standalone.open_issue()
    for ref in (moved, archived):
        standalone.label(ref)
    standalone.move(moved)
    standalone.archive_issue(archived)
    async with standalone.connect() as tracker:
        with pytest.raises(errors.Moved):
            await tracker.issue(moved)
        assert not (await tracker.issue(archived)).open
        assert await tracker.open_issues("postroom") == []
