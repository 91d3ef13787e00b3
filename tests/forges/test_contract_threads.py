"""What every forge client must do with threads, reviews, branches and accounts."""

from datetime import UTC, datetime, timedelta

import pytest

from postroom.forges import errors
from postroom.forges.accounts import spellings
from postroom.forges.model import Action


def open_pull(hosted, head="work/1", **fields):
    hosted.commit(head, {"cart.py": f"one\ntwo\n{head}\n"})
    return hosted.open_pull(head, by="bot", **fields)


def before_history(forge, monkeypatch, change):
    """Make a change after an issue has been read, and before its history is."""
    timeline, pending = forge._timeline, [change]

    async def changed(*arguments):
        while pending:
            pending.pop()()
        return await timeline(*arguments)

    monkeypatch.setattr(forge, "_timeline", changed)


@pytest.mark.parametrize("method", ["changes", "thread"])
async def test_an_issue_is_as_new_as_its_activities(hosted, forge, monkeypatch, method):
    cursor = (await forge.changes(None)).cursor
    ref = hosted.open_issue()
    for act, expected in [
        (hosted.label, (("postroom",), (), True)),
        (hosted.assign, (("postroom",), ("bot",), True)),
        (hosted.unlabel, ((), ("bot",), True)),
        (hosted.unassign, ((), (), True)),
        (hosted.close, ((), (), False)),
        (hosted.reopen, ((), (), True)),
    ]:
        before_history(forge, monkeypatch, lambda act=act: act(ref))
        if method == "thread":
            issue, activities = await forge.thread(ref)
        else:
            activities = (await forge.changes(cursor)).activities
            issue = activities[0].issue
        assert (issue.labels, issue.assignees, issue.open) == expected
        assert {each.issue for each in activities} == {issue}
    assert len(activities) == 7


async def test_the_first_poll_leaves_out_a_label_that_is_removed_meanwhile(hosted, forge, monkeypatch):
    hosted.label(ref := hosted.open_issue())
    before_history(forge, monkeypatch, lambda: hosted.unlabel(ref))
    assert await forge.labelled("postroom") == []


async def test_open_issues_have_the_label_in_any_letter_case(hosted, forge):
    first, closed, other, last = (hosted.open_issue() for _ in range(4))
    assert await forge.open_issues("postroom") == []
    for ref in (last, first, closed, open_pull(hosted)):
        hosted.label(ref, "PostRoom")
    hosted.label(other, "bug")
    hosted.close(closed)
    assert [each.ref for each in await forge.open_issues("postroom")] == [first, last]


async def test_a_line_comment_has_its_range_and_the_earlier_comments_of_its_thread(hosted, forge):
    ref = open_pull(hosted)
    hosted.review(ref, verdict="commented", lines=[("cart.py", (1, 2), "A bug"), ("cart.py", 3, "Odd")], by="stranger")
    hosted.reply(ref, "cart.py", 2, "Is it?", by="bot")
    hosted.reply(ref, "cart.py", 2, "Yes, fix it")
    reviews = {each.actor: each.line_comments for each in await forge.activities(ref) if each.action == "review"}
    start = None if hosted.kind == "gitea" else 1
    assert [(each.start_line, each.line, each.parents) for each in reviews["stranger"]] == [
        (start, 2, ()),
        (None, 3, ()),
    ]
    [reply] = reviews["owner"]
    assert reply.body == "Yes, fix it"
    assert [(each.author, each.body) for each in reply.parents] == [("stranger", "A bug"), ("bot", "Is it?")]


async def test_comments_and_reviews_get_one_reaction(hosted, forge):
    issue, pull = hosted.open_issue(), open_pull(hosted)
    hosted.comment(issue, "Go on")
    deleted = hosted.comment(issue, "Never mind")
    hosted.delete_comment(issue, deleted)
    hosted.comment(pull, "And this")
    hosted.review(pull, "Two things")
    hosted.review(pull, verdict="commented", lines=[("cart.py", 1, "Rename")])
    for ref, count in ((issue, 1), (pull, 3)):
        for each in await forge.activities(ref) * 2:
            await forge.react(ref, each.action, each.key)
        assert hosted.reactions(ref) == [("bot", "eyes")] * count
    await forge.react(issue, Action.COMMENT, str(deleted))


async def test_a_stacked_pull_request_is_found_and_retargeted(hosted, forge):
    lower = open_pull(hosted)
    upper, closed = (open_pull(hosted, head, base="work/1") for head in ("work/2", "work/3"))
    hosted.close(closed)
    assert [each.ref for each in await forge.pulls_based_on("work/1")] == [upper]
    hosted.merge(lower)
    for _ in range(2):
        await forge.retarget(upper.number, "main")
    assert await forge.pulls_based_on("work/1") == await forge.pulls_based_on("nowhere") == []
    await forge.delete_branch("work/1")
    assert [(each.state, each.base) for each in hosted.pulls()][:2] == [("merged", "main"), ("open", "main")]
    assert [each.closed_at for each in await forge.pulls_based_on("main")] == [None]
    for ref in (lower, closed):
        assert abs((await forge.pull_request(ref.number)).closed_at - datetime.now(UTC)) < timedelta(minutes=5)


async def test_the_head_of_a_branch(hosted, forge):
    sha = hosted.commit("work/größe#1", {"cart.py": ""})
    heads = [await forge.branch_head(name) for name in ("work/größe#1", "main", "work", "mai", "")]
    assert heads == [sha, hosted.branches()["main"], "", "", ""]
    hosted.name += "-gone"
    async with hosted.connect() as lost:
        hosted.name = hosted.name.removesuffix("-gone")
        with pytest.raises(errors.Missing):
            await lost.branch_head("main")


async def test_bots_are_told_from_people(hosted, forge):
    bots = {"github": ["x[bot]", "Copilot"], "gitlab": ["reviewer", "project_1_bot_ab"], "gitea": ["gitea-actions"]}
    accounts = ["owner", "bot", "nobody", "", *bots[hosted.kind]]
    assert [each for each in accounts if await forge.is_bot(each)] == bots[hosted.kind]
    requests = forge.usage.requests
    assert [each for each in accounts if await forge.is_bot(each)] == bots[hosted.kind]
    assert forge.usage.requests == requests


def test_only_copilot_has_two_logins():
    assert set(spellings("Copilot")) == set(spellings("copilot-pull-request-reviewer[bot]"))
    assert (len(spellings("copilot")), spellings("ann")) == (2, ["ann"])
