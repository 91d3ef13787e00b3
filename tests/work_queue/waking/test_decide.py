"""Whom to wake, and which notices to end."""

import pytest

from postroom.queue.waking.decide import decide
from postroom.queue.waking.model import Candidate, Listener, Misses, Snapshot, Wake

NOW = 10_000_000
MINUTE = 60_000


def agent(name, queues=("inbox",), **facts):
    return Listener(name, f"ep_{name}", queues=set(queues), **facts)


def todo(id, queue="inbox", **facts):
    return Candidate(id, queue, **facts)


def wake(name, todo_id, sent_at=NOW, **facts):
    return Wake(f"msg_{name}", name, f"ep_{name}", todo_id, sent_at=sent_at, **facts)


def outcome(agents, todos, wakes=(), room=None):
    """Return each agent's new todo, and the new state of each notice that changes."""
    snapshot = Snapshot(
        now=NOW,
        agents={listener.name: listener for listener in agents},
        wakes=list(wakes),
        room={"inbox": room, "docs": None},
        todos={candidate.id: candidate for candidate in todos},
    )
    decision = decide(snapshot)
    woken = {listener.name: candidate.id for listener, candidate in decision.new}
    return woken, {notice.agent: state for notice, state in decision.changes}


ANN = agent("ann")
BOB = agent("bob")
IN_BLOG = agent("ann", repository="blog")
FROM_SHOP = todo("1", repository="shop")
CHOICES = {
    "one todo wakes one agent": ([ANN, BOB], [todo("1")], {"ann": "1"}),
    "two wake two": ([ANN, BOB], [todo("1"), todo("2")], {"ann": "1", "bob": "2"}),
    "in the order of claims": ([ANN], [todo("1"), todo("2", assignee="ann")], {"ann": "1"}),
    "as many as possible": ([ANN, BOB], [todo("1"), todo("2", assignee="ann")], {"bob": "1", "ann": "2"}),
    "the assignee, in any queue": ([ANN, BOB], [todo("1", "docs", assignee="bob")], {"bob": "1"}),
    "nobody for another queue": ([ANN], [todo("1", "docs")], {}),
    "nobody for a paused queue": ([ANN], [todo("1", "paused", assignee="ann")], {}),
    "nobody whose token forbids it": (
        [agent("ann", allowed_queues=["d*"])],
        [todo("1"), todo("2", assignee="ann")],
        {},
    ),
    "no holder": ([agent("ann", holds_todo=True)], [todo("1")], {}),
    "a holder that awaits steps": ([agent("ann", holds_todo=True, awaits_steps=True)], [todo("1")], {"ann": "1"}),
    "the idle one": ([agent("ann", is_idle=False), BOB], [todo("1", last_owner="ann")], {"bob": "1"}),
    "the last owner": ([ANN, BOB], [todo("1", last_owner="bob")], {"bob": "1"}),
    "not the creator": ([ANN, BOB], [todo("1", created_by="ann")], {"bob": "1"}),
    "the same repository": ([ANN, agent("bob", repository="shop")], [FROM_SHOP], {"bob": "1"}),
    "even after its turn": ([IN_BLOG, agent("bob", repository="shop", is_idle=False)], [FROM_SHOP], {"bob": "1"}),
    "or else another repository": ([IN_BLOG], [FROM_SHOP], {"ann": "1"}),
    "the last owner before that": (
        [IN_BLOG, agent("bob", repository="shop")],
        [todo("1", repository="shop", last_owner="ann")],
        {"ann": "1"},
    ),
    "the next todo after a miss": ([ANN], [todo("1", misses={"ann": Misses(1, NOW)}), todo("2")], {"ann": "2"}),
    "the next agent after a miss": ([ANN, BOB], [todo("1", misses={"ann": Misses(1, 0)})], {"bob": "1"}),
    "its own step despite misses": (
        [agent("ann", misses={False: Misses(1, NOW)})],
        [todo("1"), todo("2", assignee="ann")],
        {"ann": "2"},
    ),
}


@pytest.mark.parametrize("case", CHOICES)
def test_who_is_woken(case):
    agents, todos, woken = CHOICES[case]
    assert outcome(agents, todos) == (woken, {})


ENDINGS = {
    "still true": ([ANN, BOB], [todo("1")], wake("ann", "1"), None),
    "not claimable": ([ANN], [], wake("ann", "1"), "closed"),
    "claimed in between": ([ANN], [todo("1", claimed_at=NOW)], wake("ann", "1"), "closed"),
    "assigned to another": ([ANN], [todo("1", assignee="bob")], wake("ann", "1"), "closed"),
    "agent gone": ([], [todo("1")], wake("ann", "1"), "closed"),
    "agent restarted": ([Listener("ann", "ep_new", queues={"inbox"})], [todo("1")], wake("ann", "1"), "closed"),
    "agent has other work": ([agent("ann", holds_todo=True)], [todo("1")], wake("ann", "1"), "closed"),
    "agent did other work": ([ANN], [todo("1")], wake("ann", "1", is_spent=True), "closed"),
    "has not arrived": ([ANN], [todo("1")], wake("ann", "1", NOW - MINUTE), "overdue"),
    "has just arrived": ([ANN], [todo("1")], wake("ann", "1", 0, delivery="delivered", delivered_at=NOW), None),
    "no claim": ([ANN], [todo("1")], wake("ann", "1", delivery="delivered", delivered_at=NOW - MINUTE), "ignored"),
    "undeliverable": ([ANN], [todo("1")], wake("ann", "1", delivery="failed"), "ignored"),
    "clock set back": ([ANN], [todo("1")], wake("ann", "1", NOW + 60 * MINUTE), "overdue"),
}


@pytest.mark.parametrize("case", ENDINGS)
def test_when_a_notice_ends(case):
    agents, todos, notice, state = ENDINGS[case]
    assert outcome(agents, todos, [notice]) == ({}, {"ann": state} if state else {})


def test_notices_count_against_the_limit_of_their_queue():
    todos = [todo("1"), todo("2")]
    assert outcome([ANN, BOB], todos, room=1) == ({"ann": "1"}, {})
    assert outcome([ANN, BOB], todos, [wake("ann", "1")], room=1) == ({}, {})
    assert outcome([ANN, BOB], todos, [wake("ann", "1"), wake("bob", "2")], room=1) == ({}, {"bob": "closed"})


def test_a_queued_notice_moves_only_to_an_agent_that_is_idle_first():
    busy = agent("bob", is_idle=False)
    assert outcome([agent("ann", is_idle=False), busy], [todo("1")], [wake("bob", "1")]) == ({}, {})
    assert outcome([ANN, busy], [todo("1")], [wake("bob", "1")]) == ({"ann": "1"}, {"bob": "closed"})


def test_an_overdue_notice_holds_up_nobody():
    assert outcome([ANN, BOB], [todo("1")], [wake("ann", "1", 0, state="overdue")]) == ({"bob": "1"}, {})
