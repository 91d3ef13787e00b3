"""What every forge client must do, against a real Gitea and the stand-ins for GitHub and GitLab."""

import asyncio
from contextlib import suppress
from datetime import timedelta

import pytest

from postroom.forges import errors, markup
from postroom.forges.connect import connect, locate
from standins.forges.driver import git


def brief(activities):
    return [(each.action, each.actor, each.target or each.text) for each in activities]


async def start(forge):
    return (await forge.changes(None)).cursor


async def publish(hosted, forge, *, head="postroom/1", body=""):
    hosted.commit(head, {"cart.py": "one\ntwo\n"}, by="bot")
    return await forge.create_pull_request(head=head, base="main", title="Fix the cart", body=body)


async def settled(forge, number):
    async with asyncio.timeout(60):
        while (pull := await forge.pull_request(number)).conflict is None:
            await asyncio.sleep(0.1)
    return pull


async def test_setup_finds_the_forge_verifies_the_token_and_creates_the_label_once(hosted, forge):
    assert await locate(hosted.clone_url) == hosted.location
    access = await forge.access()
    assert (access.account, access.problems, access.warnings) == ("bot", (), ())
    assert (access.repository.default_branch, access.repository.clone_url) == ("main", hosted.clone_url)
    assert [await forge.ensure_label(name) for name in ("postroom", "postroom", "Postroom")] == [True, False, False]
    assert hosted.labels() == ["postroom"]


async def test_only_writers_have_write_access(hosted):
    for asking in ("bot", "owner"):
        async with hosted.connect(asking) as forge:
            accounts = ["owner", "Owner", "bot", "stranger", "own", "x[bot]", ""]
            assert [each for each in accounts if await forge.can_write(each)] == ["owner", "Owner", "bot"]


async def test_insufficient_tokens_are_named_with_their_fix(hosted):
    issue = hosted.open_issue()
    async with hosted.connect("read-only") as forge:
        [problem] = (await forge.access()).problems
        assert forge.scopes in problem
        with pytest.raises(errors.Denied) as denied:
            await forge.create_comment(issue, "Hello", marker="a")
        assert forge.scopes in denied.value.hint
    async with hosted.connect("stranger") as forge:
        assert "stranger cannot push" in (await forge.access()).problems[0]
    async with connect(hosted.location, "expired-token") as forge:
        with pytest.raises(errors.BadToken) as expired:
            await forge.changes(None)
        assert "expired-token" not in str(expired.value)


async def test_the_first_poll_takes_only_open_issues_with_the_label(hosted, forge):
    wanted, closed, other = (hosted.open_issue(by="stranger") for _ in range(3))
    assert await forge.labelled("postroom") == []
    hosted.label(wanted, by="bot")
    hosted.unlabel(wanted)
    hosted.label(wanted)
    hosted.label(closed)
    hosted.close(closed)
    hosted.comment(other, "History")
    first = await forge.changes(None, label="Postroom")
    assert brief(first.activities) == [("labelled", "owner", "postroom")]
    assert first.activities[0].id == (await forge.activities(wanted))[-1].id
    assert (await forge.changes(first.cursor)).activities == ()


async def test_an_issues_activities_are_reported_once_in_order_with_stable_ids(hosted, forge):
    cursor = await start(forge)
    ref = hosted.open_issue("Größe 🛒", "It is empty", by="stranger")
    for act in (
        hosted.label,
        hosted.assign,
        hosted.unassign,
        hosted.unlabel,
        hosted.label,
        hosted.close,
        hosted.reopen,
    ):
        act(ref)
    comment_id = hosted.comment(ref, "Thanks", by="stranger")
    changes = await forge.changes(cursor)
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
    assert (await forge.changes(cursor)).activities == changes.activities == tuple(await forge.activities(ref))
    assert (await forge.changes(changes.cursor)).activities == ()
    issue = await forge.issue(ref)
    assert (issue.title, issue.labels, issue.assignees, issue.open) == ("Größe 🛒", ("postroom",), (), True)


async def test_edits_are_attributed_to_the_author(hosted, forge):
    cursor = await start(forge)
    ref = hosted.open_issue(body="Old", by="stranger")
    comment_id = hosted.comment(ref, "Old")
    cursor = (await forge.changes(cursor)).cursor
    hosted.edit_comment(ref, comment_id, "New comment")
    hosted.edit(ref, body="New body", by="stranger")
    changes = await forge.changes(cursor)
    assert brief(changes.activities) == [("comment_edited", "owner", "New comment"), ("edited", "stranger", "New body")]
    assert (await forge.changes(changes.cursor)).activities == ()


async def test_an_edit_between_a_label_and_the_poll_is_detected(hosted, forge):
    edits = {hosted.open_issue(by="stranger"): fields for fields in ({}, {"body": "Other"}, {"title": "Other"})}
    for ref, fields in edits.items():
        hosted.label(ref)
        if fields:
            hosted.edit(ref, by="stranger", **fields)
        hosted.comment(ref, "I changed the description", by="stranger")
    labels = await forge.labelled("postroom")
    assert [await forge.edited_since(each.issue.ref, each.at) for each in labels] == [False, True, True]
    assert not any([await forge.edited_since(each.issue.ref, each.at + timedelta(hours=1)) for each in labels])


async def test_a_backlog_is_read_in_batches_across_pages(hosted, forge):
    cursor = await start(forge)
    refs = [hosted.open_issue() for _ in range(53)]
    changes = await forge.changes(cursor)
    assert changes.more
    hosted.comment(refs[0], "Written during the catch-up")
    found = list(changes.activities)
    while changes.more:
        changes = await forge.changes(changes.cursor)
        found += changes.activities
    assert [each.issue.ref for each in found] == refs
    assert brief((await forge.changes(changes.cursor)).activities) == [
        ("comment", "owner", "Written during the catch-up")
    ]


async def test_a_pull_request_from_creation_to_merge(hosted, forge):
    issue, bystander = hosted.open_issue(), hosted.open_issue()
    assert await forge.find_pull_request("postroom/1") is None
    summary = f"Fixes #{bystander.number}, closes {(await forge.issue(bystander)).url}"
    body = f"Closes #{issue.number}\n\n{markup.quote(summary)}"
    pull = await publish(hosted, forge, body=body)
    assert (pull.head, pull.base, pull.author, pull.open, pull.fork) == ("postroom/1", "main", "bot", True, False)
    assert pull.head_sha == hosted.branches()["postroom/1"]
    assert (await forge.create_pull_request(head="postroom/1", base="main", title="Again", body="")).ref == pull.ref
    assert [(each.title, each.body) for each in hosted.pulls()] == [("Fix the cart", body)]
    assert (await settled(forge, pull.number)).conflict is False

    cursor = await start(forge)
    hosted.merge(pull.ref)
    activities = (await forge.changes(cursor)).activities
    assert {(each.issue.ref, each.action) for each in activities} == {(pull.ref, "merged"), (issue, "closed")}
    await forge.delete_branch("postroom/1")
    await forge.delete_branch("postroom/1")
    assert list(hosted.branches()) == ["main"]
    assert await forge.find_pull_request("postroom/1") is None
    merged = await forge.find_pull_request("postroom/1", include_closed=True)
    assert (merged.ref, merged.open, merged.merged) == (pull.ref, False, True)


async def test_each_review_is_one_activity_with_its_line_comments(hosted, forge):
    pull = await publish(hosted, forge)
    cursor = await start(forge)
    hosted.request_review(pull.ref, "owner", by="bot")
    hosted.review(pull.ref, "Two things", lines=[("cart.py", 1, "Rename"), ("cart.py", 2, "Remove")])
    hosted.review(pull.ref, verdict="commented", lines=[("cart.py", 2, "Why?")], by="stranger")
    hosted.review(pull.ref, "Good", verdict="approved")
    hosted.comment(pull.ref, "Thanks")
    hosted.close(pull.ref)
    activities = (await forge.changes(cursor)).activities
    assert brief(activities) == [
        ("review_requested", "bot", "owner"),
        ("review", "owner", "Two things"),
        ("review", "stranger", ""),
        ("review", "owner", "Good"),
        ("comment", "owner", "Thanks"),
        ("closed", "owner", ""),
    ]
    assert [(each.verdict, [(c.path, c.line, c.body) for c in each.line_comments]) for each in activities[1:4]] == [
        ("changes_requested", [("cart.py", 1, "Rename"), ("cart.py", 2, "Remove")]),
        ("commented", [("cart.py", 2, "Why?")]),
        ("approved", []),
    ]


async def test_a_forks_branch_of_the_same_name_is_not_ours(hosted, forge):
    ref = hosted.open_fork_pull("postroom/1")
    assert (await forge.pull_request(ref.number)).fork
    assert await forge.find_pull_request("postroom/1", include_closed=True) is None


async def test_a_new_conflict_is_seen(hosted, forge):
    pull = await publish(hosted, forge)
    hosted.commit("main", {"cart.py": "other\n"})
    async with asyncio.timeout(60):
        while not (current := await forge.pull_request(pull.number)).conflict:
            await asyncio.sleep(0.1)
    assert (current.open, current.head_sha) == (True, pull.head_sha)


async def test_checks_are_the_latest_result_of_each_name(hosted, forge):
    sha = hosted.branches()["main"]
    assert await forge.checks(sha) == []
    hosted.set_status(sha, "failed", name="lint")
    hosted.set_status(sha, "passed", name="lint")
    hosted.set_status(sha, "pending", name="docs")
    hosted.set_status(
        sha, "failed", name="test", description="1 failed", log="x" * 99_000 + "\x1b[31mFAILED\x1b[0m\r\n"
    )
    checks = {each.name: each for each in await forge.checks(sha)}
    assert {name: each.state for name, each in checks.items()} == {
        "lint": "passed",
        "docs": "pending",
        "test": "failed",
    }
    assert checks["test"].description == "1 failed"
    assert await forge.log_tail(checks["lint"]) == ""
    tail = "" if hosted.kind == "gitea" else "[earlier output omitted]\nxxxFAILED\n"
    assert await forge.log_tail(checks["test"], size=20) == tail


async def test_own_comments_are_found_by_marker_and_account(hosted, forge):
    ref = hosted.open_issue()
    hosted.comment(ref, markup.with_marker("Copied", "status"), by="stranger")
    await forge.create_comment(ref, "A question", marker="question")
    assert await forge.find_comment(ref, "status") is None
    created = await forge.create_comment(ref, "Working", marker="status")
    await forge.edit_comment(ref, created.id, "Done" + "." * 70_000, marker="status")
    found = await forge.find_comment(ref, "status")
    assert (found.id, found.body[:4], len(hosted.comments(ref))) == (created.id, "Done", 3)
    hosted.delete_comment(ref, created.id)
    with pytest.raises(errors.Missing):
        await forge.edit_comment(ref, created.id, "Again", marker="status")


async def test_locked_deleted_and_archived_are_named(hosted, forge):
    locked, deleted = hosted.open_issue(), hosted.open_issue()
    hosted.lock(locked)
    hosted.delete_issue(deleted)
    assert (await forge.issue(locked)).locked
    async with hosted.connect("stranger") as outsider:
        with pytest.raises(errors.Locked):
            await outsider.create_comment(locked, "Hello", marker="a")
    with pytest.raises(errors.Missing):
        await forge.issue(deleted)
    with pytest.raises(errors.Missing):
        await forge.find_comment(deleted, "a")
    with pytest.raises(errors.Missing):
        await forge.create_comment(deleted, "Hello", marker="a")
    hosted.archive()
    assert "archived" in (await forge.access()).problems[0]
    with pytest.raises(errors.Locked):
        await forge.create_comment(locked, "Hello", marker="a")


async def test_a_renamed_repository_is_followed_and_reported(hosted, forge):
    cursor = await start(forge)
    hosted.rename()
    ref = hosted.open_issue()
    assert brief((await forge.changes(cursor)).activities) == [("opened", "owner", "")]
    access = await forge.access()
    assert hosted.name in access.warnings[0]
    assert access.repository.clone_url == hosted.clone_url
    with suppress(errors.Moved):
        await forge.create_comment(ref, "Hello", marker="a")
    assert len(hosted.comments(ref)) == (0 if hosted.kind == "gitlab" else 1)


async def test_git_pushes_with_the_token_and_failures_are_classified(hosted, tmp_path):
    clone = hosted.clone(tmp_path / "clone")
    git(clone, "commit", "--allow-empty", "-m", "Work")

    async def push(token, refspec):
        async with connect(hosted.location, token) as forge:
            try:
                git(clone, "push", hosted.clone_url, refspec, env=forge.git_environment())
            except ChildProcessError as error:
                return type(forge.git_error(str(error)))

    assert await push("expired-token", "HEAD:refs/heads/work") is errors.BadToken
    assert await push(hosted.tokens["read-only"], "HEAD:refs/heads/work") is errors.Denied
    assert await push(hosted.tokens["bot"], "HEAD:refs/heads/work") is None
    assert hosted.branches()["work"] == git(clone, "rev-parse", "HEAD").strip()
    assert await push(hosted.tokens["bot"], "HEAD~:refs/heads/work") is errors.Rejected
    hosted.protect("main")
    assert await push(hosted.tokens["bot"], "HEAD:main") is errors.Rejected


async def test_a_description_is_replaced_with_or_without_the_title(hosted, forge):
    hosted.commit("work", {"cart": "new"})
    number = hosted.open_pull("work", "Old", by="bot").number
    await forge.describe_pull_request(number, "First")
    assert [(each.title, each.body) for each in hosted.pulls()] == [("Old", "First")]
    await forge.describe_pull_request(number, "Second", title="New")
    assert [(each.title, each.body) for each in hosted.pulls()] == [("New", "Second")]


async def test_open_pull_requests_protection_and_auto_merge(hosted, forge):
    pull = await publish(hosted, forge, head="renovate/left-pad")
    hosted.set_status(pull.head_sha, "pending")
    assert [each.head for each in await forge.open_pulls()] == [pull.head]
    seen = [await forge.merges_by_itself(pull.number)]
    for is_on in (True, False):
        hosted.set_auto_merge(pull.ref, is_on)
        seen.append(await forge.merges_by_itself(pull.number))
    assert seen == [False, True, False]
    hosted.protect("renovate/*")
    hosted.commit("other", {"other": ""})
    assert [await forge.is_protected(each) for each in (pull.head, "other", "gone")] == [True, False, False]
    hosted.close(pull.ref)
    assert await forge.open_pulls() == []
