"""Reviews and comments on our pull requests."""

from feedback.followed import sqlite, text
from postroom.publishing.origin import facts_of
from standins.forges.driver import git


@sqlite
async def test_a_review_is_one_follow_up_on_the_same_branch_and_a_merge_cleans_up(followed, hosted):
    hosted.review(
        followed.ref, verdict="commented", lines=[("cart", 1, "Too empty<!-- hidden -->"), ("cart", 1, "And misspelt")]
    )
    [todo] = await followed.look()
    assert (todo.state, todo.subject, facts_of(todo)["branch"]) == ("done", followed.subject, followed.branch)
    assert all(part in text(todo) for part in ("owner commented", "cart:1", "Too empty", "And misspelt"))
    assert "hidden" not in text(todo)
    assert facts_of(todo)["url"].startswith(f"{(await followed.stored()).url}#")
    assert (len(hosted.pulls()), len(hosted.read(followed.branch, "cart").split())) == (1, 2)

    hosted.merge(followed.ref)
    assert len(await followed.look()) == 1
    assert "merged" in followed.status()
    assert list(hosted.branches()) == ["main"]
    assert "postroom" not in git(followed.folder, "branch", "--all")
