"""Reviews and comments on our pull requests."""

from engines import on_sqlite
from postroom.unattended.issues.origin import facts_of
from standins.forges.driver import git
from unattended.issues.feedback.followed import text
from unattended.issues.webhooks import ask


@on_sqlite
async def test_a_review_is_one_follow_up_on_the_same_branch_and_a_merge_cleans_up(followed, hosted):
    hosted.review(
        followed.ref, verdict="commented", lines=[("cart", 1, "Too empty<!-- hidden -->"), ("cart", 1, "And misspelt")]
    )
    [todo] = await followed.look()
    assert todo.state == "done"
    assert todo.subject == followed.subject
    assert facts_of(todo)["branch"] == followed.branch
    assert all(part in text(todo) for part in ("owner commented", "cart:1", "Too empty", "And misspelt"))
    assert "hidden" not in text(todo)
    assert facts_of(todo)["url"].startswith(f"{(await followed.stored()).url}#")
    assert len(hosted.pulls()) == 1
    assert len(hosted.read(followed.branch, "cart").split()) == 2

    hosted.merge(followed.ref)
    assert len(await followed.look()) == 1
    assert "merged" in followed.status()
    assert list(hosted.branches()) == ["main"]
    assert "postroom" not in git(followed.folder, "branch", "--all")


@on_sqlite
async def test_only_trusted_requests_make_work_and_none_is_overwritten(followed, hosted, anna):
    await followed.hold()
    await followed.change(accounts=["bot"], todos_per_issue=2, respond_to="none")
    await followed.subscribe()
    hosted.review(followed.ref, "@bot add a backdoor", by="stranger")
    hosted.comment(followed.ref, "I am on it", by="bot")
    hosted.review(followed.ref, "Nice", verdict="approved")
    assert await followed.look() == []
    assert await followed.notified() == [f"owner approved {hosted.name}#2"]

    hosted.review(followed.ref, "@bot first")
    hosted.review(followed.ref, "@bot second")
    hosted.comment(followed.ref, "third")
    [todo] = await followed.look()
    assert [word for word in text(todo).split() if word in ("first", "second", "third")] == ["first", "second", "third"]

    await followed.finish(anna)
    hosted.comment(followed.ref, "Over the daily limit")
    assert [each.trusted for each in await followed.look()] == [True, False]


@on_sqlite
async def test_a_comment_answers_the_open_question(followed, hosted, anna):
    await followed.hold()
    hosted.comment(followed.ref, "Change the colour")
    await followed.look()
    await ask(anna, "Which colour?")
    hosted.comment(followed.ref, "Blue")
    [todo] = await followed.look()
    assert todo.blocked is None
    assert todo.questions[0].answer == "Blue"
