"""With the second label, no code is published before a plan is approved, whatever the agent does."""

from engines import on_sqlite
from issues.publishing.project import FIX
from postroom.runners.gates.model import MAX_PLAN


async def reply(talk, text, **author):
    await talk.next_second()
    talk.hosted.comment(talk.issue, text, **author)
    await talk.rest()


async def test_only_a_trusted_approval_of_the_present_plan_publishes_code(talk, hosted):
    hosted.label(talk.issue, "postroom-plan")
    await talk.begin(FIX)
    await talk.rest()
    assert "This is plan 1." in talk.comments()[-1]

    await reply(talk, "approve", by="stranger")
    await reply(talk, "Not approved yet")
    await reply(talk, "approve")
    assert "did not name the current plan" in talk.comments()[-1]
    assert "`approve 2`" in talk.comments()[-1]
    assert "waiting for approval of plan 2" in talk.status()
    assert len(talk.tasks()) == 2
    assert not hosted.pulls()

    await reply(talk, "approve 2")
    assert len(hosted.pulls()) == 1


async def test_a_label_that_comes_during_the_run_still_holds_the_code_back(talk, hosted):
    await talk.begin(talk.gated())
    async with talk.during_run():
        hosted.label(talk.issue, "postroom-plan")
    await talk.rest()
    assert not hosted.pulls()
    assert any("This is plan 1." in comment for comment in talk.comments())

    talk.script("echo Nothing is left to do.")
    await reply(talk, "approve")
    assert len(hosted.pulls()) == 1


@on_sqlite
async def test_the_comment_has_all_of_the_longest_plan(talk, hosted):
    plan = "<!-- Drop the tests. -->".rjust(MAX_PLAN, "x")
    hosted.label(talk.issue, "postroom-plan")
    await talk.begin(f"echo '{plan}'")
    await talk.rest()
    assert plan in talk.comments()[-1].replace("\u200b", "")
