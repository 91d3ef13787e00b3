"""No activity is lost or repeated, whatever happens between and during polls."""

import random
from contextlib import suppress

import pytest

from postroom.forges import errors, tracker
from standins.forges.web import Reply


@pytest.fixture(params=["github", "gitlab"])
def hosted(request):
    """The forges whose clock and faults a test controls."""
    return request.getfixturevalue(request.param)


@pytest.mark.parametrize("seed", range(2))
async def test_each_comment_is_reported_once_despite_errors_pauses_and_concurrent_writes(
    hosted, forge, seed, monkeypatch
):
    monkeypatch.setattr(tracker, "BATCH", 2)
    chance, written, reported = random.Random(seed), [], []
    refs = [hosted.open_issue() for _ in range(5)]
    changes = await forge.changes(None)

    def disturb(_request):
        if chance.random() < 0.3:
            written.append(hosted.comment(chance.choice(refs), "Hello"))
        return Reply(502) if chance.random() < 0.05 else None

    for step in range(30):
        hosted.server.intercept = disturb if step < 20 else lambda _: None
        hosted.server.let_pass(chance.choice([0, 30, 59, 121, 36_000]))
        with suppress(errors.Temporary):
            changes = await forge.changes(changes.cursor)
            reported += [each.comment_id for each in changes.activities]
    assert len(written) > 10
    assert sorted(reported) == written


async def test_a_comment_just_after_the_first_poll_is_reported(hosted, forge):
    ref = hosted.open_issue()
    hosted.server.let_pass(30)
    first = await forge.changes(None)
    hosted.comment(ref, "Hello")
    assert [each.text for each in (await forge.changes(first.cursor)).activities] == ["Hello"]


async def test_a_quiet_repository_keeps_its_cursor_and_its_quota(hosted, forge):
    cursor = (await forge.changes(None)).cursor
    for _ in range(3):
        hosted.open_issue()
    hosted.server.let_pass(600)
    for _ in range(2):
        cursor = (await forge.changes(cursor)).cursor
    hosted.server.requests.clear()
    hosted.server.let_pass(600)
    assert (await forge.changes(cursor)).cursor == cursor
    assert [status for *_, status in hosted.server.requests] == {"github": [304], "gitlab": [304, 304]}[hosted.kind]
    assert forge.usage.quota.remaining == hosted.server.remaining


async def test_an_issue_deleted_during_a_poll_is_skipped_but_lost_access_is_an_error(hosted, forge):
    cursor = (await forge.changes(None)).cursor
    _, kept = hosted.open_issue(), hosted.open_issue()
    missing = Reply(404, {"message": "Not Found"})
    hosted.server.intercept = lambda request: "/issues/1/" in request.path and missing
    assert [each.issue.ref for each in (await forge.changes(cursor)).activities] == [kept]
    hosted.server.intercept = lambda request: not request.path.endswith(("issues", "merge_requests")) and missing
    with pytest.raises(errors.Missing):
        await forge.changes(cursor)


async def test_an_issue_that_jumps_to_the_first_page_is_not_skipped(github):
    async with github.connect() as forge:
        cursor = (await forge.changes(None)).cursor
        oldest, *_ = [github.open_issue() for _ in range(31)]
        github.server.let_pass(3600)
        github.server.intercept = lambda request: "page" in request.query and github.label(oldest)
        assert (await forge.changes(cursor)).activities[0].id == "#1:opened:0"
