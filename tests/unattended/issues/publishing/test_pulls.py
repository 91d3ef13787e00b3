"""The record of our pull requests."""

from dataclasses import replace

from postroom.unattended.issues.pulls.model import OwnPull
from postroom.unattended.issues.pulls.store import OwnPulls

PULL = OwnPull(
    source="github",
    repository="Acme/Shop",
    number=8,
    subject="github:Acme/Shop#7",
    todo_id="td_1",
    queue="inbox",
    title="Fix the cart",
    url="https://github.test/Acme/Shop/pull/8",
    branch="postroom/7",
    base="main",
    head="a1",
    daemon="daemon:1",
    folder="/src/shop",
)


async def test_a_later_push_keeps_the_rounds_and_a_merge_is_final(post):
    pulls = OwnPulls(post.app.state.services.database)
    await pulls.record(PULL)
    assert [await pulls.count_round(PULL), await pulls.count_round(PULL)] == [1, 2]
    pull = await pulls.record(replace(PULL, repository="acme/shop", head="b2"))
    assert pull.head == "b2"
    assert pull.rounds == 2
    assert await pulls.list_open() == [pull]
    assert await pulls.by_head("github", "acme/shop", commit="b2") == pull
    assert await pulls.by_head("github", "acme/shop", commit="a1") is None

    await pulls.reset_rounds(pull)
    await pulls.set_head(pull, "c3")
    states = ["closed", "closed", "open", "merged", "closed"]
    assert [await pulls.set_state(pull, state) for state in states] == [True, False, True, True, False]
    [pull] = await pulls.of_subject(PULL.subject)
    assert pull.state == "merged"
    assert pull.rounds == 0
    assert pull.head == "c3"
    assert await pulls.by_number("github", "acme/shop", 8) == pull
    assert await pulls.list_open() == []
