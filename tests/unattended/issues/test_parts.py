"""An issue in several pull requests, and descriptions that stay true."""

import pytest

from engines import on_sqlite
from postroom.queue.todos.requests import NewTodo
from postroom.unattended.issues.decide import parts
from postroom.unattended.issues.effects import DAEMON
from unattended.issues import agent
from unattended.issues.marks import on
from unattended.issues.publishing.project import FIX


def newest(hosted):
    return max(hosted.pulls(), key=lambda each: each.ref.number)


@on("memory", "gitea")
async def test_each_part_follows_the_merge_of_the_last_and_only_the_final_one_closes(talk, hosted):
    script = FIX + agent.complete(
        commit_message=f"Fixes {talk.issue}",
        summary=f"Fixes {talk.issue}",
        title=f"Fix {talk.issue}",
        remaining="Tax, shipping",
    )
    await talk.opened(script=script, runner={"reuse_workspace": True}, branch="postroom/{number}")
    talk.settings.pop("runner")
    [first] = await talk.todos()
    [dependent] = await talk.state.todos.create(DAEMON, [NewTodo(queue="other", title="Announce", after=[first.id])])
    assert f"Part of {talk.issue}. Still to do after this is merged:\n\n> Tax, shipping" in newest(hosted).body

    for number, result in enumerate([{"remaining": "Shipping"}, {}], 2):
        talk.script(FIX + agent.complete(summary="More", **result))
        hosted.merge(newest(hosted).ref)
        await talk.rest()
        pull = newest(hosted)
        assert pull.head == f"{talk.branch}-part-{number}"
        assert pull.title == f"Fix the cart (part {number})"
        assert len(hosted.read(pull.head, "cart").split()) == number
        assert {*hosted.branches()} == {"main", pull.head}
        assert (await talk.state.todos.get(DAEMON, dependent.todo.id)).blocked == "dependency"
    assert "> Tax, shipping" in talk.tasks()[1]
    assert f"Closes {talk.issue}" in pull.body
    assert "2 runs" not in pull.body
    assert len({run.workspace for run in await talk.state.runners.list_runs()}) == 1

    hosted.merge(pull.ref)
    assert len(await talk.rest()) == 3
    assert talk.status().startswith("Postroom: merged.")
    assert talk.status().count("(merged)") == 3
    assert (await talk.state.todos.get(DAEMON, dependent.todo.id)).blocked is None


@on_sqlite
@pytest.mark.parametrize(
    "reason", ["the label postroom was removed", "it splits the work on one issue into at most 2 parts"]
)
async def test_a_remainder_that_is_not_taken_up_is_named(talk, hosted, reason, monkeypatch):
    monkeypatch.setattr(parts, "MAX_PARTS", 2)
    await talk.opened(script=FIX + agent.complete(summary="Some", remaining="Always more"))
    if "label" in reason:
        hosted.unlabel(talk.issue)
    while (pull := newest(hosted)).state == "open":
        hosted.merge(pull.ref)
        await talk.rest()
    assert len(hosted.pulls()) == 2 - ("label" in reason)
    [notice] = talk.comments()
    assert notice.startswith(f"Postroom will not continue, since {reason}. The agent has left this undone:\n\n> Always")
    assert "the rest is not begun" in talk.status()


@on_sqlite
async def test_a_remainder_without_a_change_is_named(talk):
    await talk.begin(script="true" + agent.complete(summary="It is `total()`.", remaining="All of it"))
    await talk.rest()
    answer, notice = talk.comments()
    assert answer.startswith("It is `total()`.")
    assert "> All of it" in notice


@on_sqlite
async def test_a_follow_up_revises_what_no_person_has_edited(talk, hosted):
    async def follow_up(change=FIX, **result):
        talk.script(change + agent.complete(summary="Changed", **result))
        hosted.review(talk.ref, "Differently, please")
        await talk.rest()
        return newest(hosted)

    await talk.opened(script=FIX + agent.complete(summary=f"Rounds up.\n\nFixes {talk.issue}", title="Round up"))
    assert newest(hosted).body.count(str(talk.issue)) == 1
    assert (await follow_up(title="Address the review")).title == "Round up"

    pull = await follow_up("true", title="Round down", description="Rounds down.", remaining="Taxes")
    assert pull.title == "Round down"
    assert pull.body.startswith("Rounds down.")
    assert "Checked by" in pull.body
    assert f"Part of {talk.issue}" in pull.body
    assert "Rounds up" not in pull.body
    assert f"Part of {talk.issue}" in (await follow_up()).body

    hosted.edit(talk.ref, body=f"Mine. {newest(hosted).body}")
    pull = await follow_up(title="Truncate", description="Truncates.", remaining="")
    assert pull.title == "Truncate"
    assert pull.body.startswith("Mine. Rounds down.")
    assert f"Closes {talk.issue}" in pull.body
    assert "> Truncates." in talk.comments(talk.ref)[-1]


@on_sqlite
async def test_what_a_follow_up_has_said_outlasts_a_push_during_its_run(talk, hosted):
    await talk.opened()
    talk.script(talk.gated(FIX + agent.complete(summary="Left tax out", remaining="Tax")))
    hosted.comment(talk.ref, "Do tax later")
    async with talk.during_run():
        hosted.commit(talk.branch, {"more": ""})
        talk.script("true")
    assert (await talk.rest())[-1].kind == "catch-up"
    assert "> Left tax out" in talk.payloads()[-1]["text"]
    assert f"Part of {talk.issue}. Still to do after this is merged:\n\n> Tax" in newest(hosted).body


@on_sqlite
@pytest.mark.real_push
@pytest.mark.parametrize("remaining", ["", "Tax"])
async def test_only_the_commit_of_the_last_part_may_close_the_issue(talk, hosted, remaining):
    closing = f"Fixes {talk.issue}"
    await talk.opened(script=FIX + agent.complete(summary="Done", commit_message=closing, remaining=remaining))
    commit = hosted.store.read(talk.head()).content.decode()
    assert (closing in commit) == (not remaining)
