"""What every forge client must do to post a review."""

import re

import pytest

from postroom.core.markup import with_marker
from postroom.forges.feedback import is_own
from postroom.forges.model import NewLineComment, NewReview

UNCHANGED = NewLineComment(path="cart.py", line=2, old_path="cart.py", old_line=1, body="Unchanged")
ADDED = NewLineComment(path="cart.py", line=1, old_path="cart.py", old_line=None, body="Added")
BOTH = [("cart.py", 1, "Added"), ("cart.py", 2, "Unchanged")]


@pytest.fixture
def review(hosted):
    hosted.commit("main", {"cart.py": "old\n"})
    commit = hosted.commit("feature", {"cart.py": "new\nold\n"})
    return NewReview(commit=commit, body="Summary", comments=(ADDED, UNCHANGED), marker="review:1")


@pytest.fixture
def pull(hosted, review):
    return hosted.open_pull("feature")


async def push(hosted, forge, pull):
    head = hosted.commit("feature", {"cart.py": "newer\nnew\nold\n"})
    while (await forge.pull_request(pull.number)).head_sha != head:
        pass


def count_summaries(hosted, pull):
    texts = hosted.review_texts(pull) + [comment.body for comment in hosted.comments(pull)]
    return sum(text.startswith("Summary") for text in texts)


async def test_a_review_is_posted_once_and_recognized_as_our_own(hosted, forge, pull, review):
    assert await forge.post_review(pull.number, review) == []
    await push(hosted, forge, pull)
    assert await forge.post_review(pull.number, review) == []
    assert hosted.line_comments(pull) == BOTH
    assert count_summaries(hosted, pull) == 1
    ours = [activity for activity in await forge.activities(pull) if activity.actor == "bot"]
    assert {is_own(activity.action, activity.text) for activity in ours} == {True}


async def test_no_comment_is_put_on_the_lines_of_a_newer_commit(hosted, forge, pull, review):
    await push(hosted, forge, pull)
    for _ in range(2):
        assert await forge.post_review(pull.number, review) == [ADDED, UNCHANGED]
    assert hosted.line_comments(pull) == []
    assert count_summaries(hosted, pull) == 1


@pytest.mark.parametrize("hosted", ["github", "gitlab"], indirect=True)
async def test_each_comment_is_either_posted_or_returned(hosted, forge, pull, review):
    outside = ADDED.model_copy(update={"line": 99, "body": "Outside"})
    review = review.model_copy(update={"comments": (outside, ADDED)})
    for _ in range(2):
        returned = [comment.body for comment in await forge.post_review(pull.number, review)]
        posted = [text for _, _, text in hosted.line_comments(pull)]
        assert sorted(text.split()[0] for text in returned + posted) == ["Added", "Outside"]
        texts = returned + [comment.body for comment in hosted.comments(pull)]
        assert re.search("The forge refused .* returned 4..: .*line", "".join(texts), re.IGNORECASE)
    assert count_summaries(hosted, pull) == 1


@pytest.mark.parametrize("hosted", ["gitea"], indirect=True)
@pytest.mark.parametrize(("draft", "expected"), [("A person's draft", []), (with_marker("Added", "review:1"), BOTH)])
async def test_a_pending_review_is_not_submitted_along(hosted, forge, pull, review, draft, expected):
    comments = [{"path": "cart.py", "new_position": 1, "body": draft}]
    hosted.api("POST", f"pulls/{pull.number}/reviews", by="bot", event="PENDING", body="Draft", comments=comments)
    await forge.post_review(pull.number, review)
    assert hosted.line_comments(pull) == expected
    if not expected:
        assert "bot has a pending review" in hosted.comments(pull)[0].body
    assert count_summaries(hosted, pull) == 1
