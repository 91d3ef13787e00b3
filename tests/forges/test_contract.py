"""What every forge client must do, on a real Gitea, the stand-ins for GitHub and GitLab, and the forge in memory."""

import asyncio
from contextlib import suppress
from datetime import UTC, datetime, timedelta

import pytest

from forges.proposing import create_pull_request
from forges.support import brief, start
from patience import PATIENCE_S
from postroom.core import markup
from postroom.forges import errors, http
from postroom.forges.connect import connect, locate
from standins.forges.driver import git

over_http = pytest.mark.parametrize("hosted", ["gitea", "github", "gitlab"], indirect=True)


async def publish(hosted, forge, *, head="postroom/1", body=""):
    hosted.commit(head, {"cart.py": "one\ntwo\n"}, by="bot")
    return await create_pull_request(forge, head=head, title="Fix the cart", body=body)


async def settled(forge, number):
    async with asyncio.timeout(PATIENCE_S):
        while (pull := await forge.pull_request(number)).conflict is None:
            await asyncio.sleep(0.1)
    return pull


@over_http
async def test_setup_finds_the_forge(hosted):
    assert await locate(hosted.clone_url) == hosted.location


async def test_setup_verifies_the_token_and_creates_the_label_once(hosted, forge):
    access = await forge.access()
    assert access.account == "bot"
    assert access.problems == ()
    assert access.warnings == ()
    assert access.repository.default_branch == "main"
    assert access.repository.clone_url == hosted.clone_url
    assert [await forge.ensure_label(name) for name in ("postroom", "postroom", "Postroom")] == [True, False, False]
    assert hosted.labels() == ["postroom"]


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


async def test_a_pull_request_from_creation_to_merge(hosted, forge):
    issue, bystander = hosted.open_issue(), hosted.open_issue()
    assert await forge.find_pull_request("postroom/1") is None
    summary = f"Fixes #{bystander.number}, closes {(await forge.issue(bystander)).url}"
    body = f"Closes #{issue.number}\n\n{markup.quote(summary)}"
    pull = await publish(hosted, forge, body=body)
    assert pull.head == "postroom/1"
    assert pull.base == "main"
    assert pull.author == "bot"
    assert pull.open
    assert not pull.fork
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
    assert merged.ref == pull.ref
    assert not merged.open
    assert merged.merged


@pytest.mark.parametrize("hosted", ["gitea"], indirect=True)
async def test_gitea_is_not_asked_for_pull_requests_that_are_too_old(hosted, forge, monkeypatch):
    pulls = [await publish(hosted, forge, head=f"postroom/{number}") for number in range(3)]
    monkeypatch.setattr(type(forge), "_page", {"limit": 1})
    pages = []

    async def count(request, send):
        if request.url.path.endswith("/pulls"):
            pages.append(request.url)
        return await send()

    http.tap.set(count)
    now = datetime.now(UTC)
    assert await forge.find_pull_request("postroom/9", since=now + timedelta(days=2)) is None
    assert len(pages) == 1
    assert (await forge.find_pull_request("postroom/0", since=now + timedelta(hours=1))).ref == pulls[0].ref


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
    async with asyncio.timeout(PATIENCE_S):
        while not (current := await forge.pull_request(pull.number)).conflict:
            await asyncio.sleep(0.1)
    assert current.open
    assert current.head_sha == pull.head_sha


async def test_checks_are_the_latest_result_of_each_name(hosted, forge):
    sha = hosted.branches()["main"]
    assert (await forge.check_results(sha)).checks == ()
    hosted.set_status(sha, "failed", name="lint")
    hosted.set_status(sha, "passed", name="lint")
    hosted.set_status(sha, "pending", name="docs")
    hosted.set_status(
        sha, "failed", name="test", description="1 failed", log="x" * 99_000 + "\x1b[31mFAILED\x1b[0m\r\n"
    )
    checks = {each.name: each for each in (await forge.check_results(sha)).checks}
    assert {name: each.state for name, each in checks.items()} == {
        "lint": "passed",
        "docs": "pending",
        "test": "failed",
    }
    assert checks["test"].description == "1 failed"
    assert await forge.failure_report(checks["lint"]) == ""
    report = await forge.failure_report(checks["test"])
    if hosted.kind == "gitea":
        assert report == ""
    else:
        assert report.endswith("xxxFAILED")


async def test_locked_and_archived_are_named(hosted, forge):
    hosted.lock(locked := hosted.open_issue())
    assert (await forge.issue(locked)).locked
    async with hosted.connect("stranger") as outsider:
        with pytest.raises(errors.Locked):
            await outsider.create_comment(locked, "Hello", marker="a")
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


@over_http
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


async def test_a_draft_is_opened_and_a_review_is_requested(hosted, forge):
    hosted.commit("work", {"cart": "new"})
    pull = await create_pull_request(forge, head="work", title="Fix the cart", body="", draft=True)
    await forge.request_review(pull.number, "owner")
    assert (await forge.pull_request(pull.number)).draft
    assert hosted.reviewers(pull.ref) == ["owner"]


async def test_a_draft_is_ended_and_told_from_one_that_a_person_makes(hosted, forge):
    hosted.commit("work", {"cart": "new"})
    draft = await create_pull_request(forge, head="work", title="Fix the cart", body="Why", draft=True)
    assert await forge.was_always_draft(draft)
    await forge.mark_ready(draft)
    pull = await forge.pull_request(draft.number)
    assert not pull.draft
    assert pull.title == "Fix the cart"
    assert pull.body == "Why"
    hosted.make_draft(pull.ref)
    assert not await forge.was_always_draft(await forge.pull_request(pull.number))


async def test_only_an_open_pull_request_with_a_closing_keyword_closes_an_issue(hosted, forge):
    issue = hosted.open_issue()
    await publish(hosted, forge, head="related", body=f"See {issue}")
    rival = await publish(hosted, forge, head="rival", body=f"Fixes {issue}")
    assert await forge.closing_pulls(issue) == [rival.url]
    hosted.close(rival.ref)
    assert await forge.closing_pulls(issue) == []
