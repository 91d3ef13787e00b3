"""Deliveries that share a transaction have the same effect as deliveries one after another."""

import asyncio
import gzip
import json
from dataclasses import replace

import pytest

from postroom.core.ids import new_id
from postroom.sources.arrival import Arrival
from postroom.sources.bodies import is_quick
from postroom.sources.signatures import Signed, WebhookRequest
from unattended.issues.webhooks import configure


@pytest.fixture
async def webhooks(post):
    await configure(post, "github")
    await post.app.state.services.todos.add_queues(["inbox"])
    return post.app.state.services.webhooks


def issue(number, action="opened", *, author="ann", sender=None, text="Empty", **more):
    about = {"id": number, "number": number, "title": "Cart", "body": text, "user": {"login": author}}
    place = {"repository": {"full_name": "acme/shop"}, "sender": {"login": sender or author}}
    return json.dumps({"action": action, "issue": about, **place, **more}, ensure_ascii=False).encode()


def arrive(webhooks, body, key=None):
    source = webhooks.source("github")
    headers = {"x-github-event": "issues", "x-github-delivery": key or new_id("key")}
    request = WebhookRequest(headers | source.contract.sign("secret", Signed(body)), body)
    return Arrival(id=new_id("ev"), source=source, request=request, genuine=source.receive(request, 0))


@pytest.mark.parametrize("size", [1, 5, 100])
async def test_order_and_trust_do_not_depend_on_batching(webhooks, anna, size):
    bodies = [
        issue(1, author="eve"),
        issue(2),
        issue(3),
        issue(4, author="eve"),
        issue(5),
        issue(6),
        issue(3, "closed"),
        issue(4, "labeled", author="eve", sender="ann", label={"name": "postroom"}),
        issue(5, "edited", text="Better"),
        issue(2, "edited", sender="eve", text="Worse"),
        issue(7),
    ]
    for first in range(0, len(bodies), size):
        await asyncio.gather(*(webhooks.record(arrive(webhooks, body)) for body in bodies[first : first + size]))
    todos = await anna.claim_next(limit=20)
    assert [(todo.payload["number"], todo.payload["text"], todo.trusted) for todo in todos] == [
        ("#1", "Empty", False),
        ("#2", "Empty", True),
        ("#4", "Empty", True),
        ("#5", "Better", True),
        ("#6", "Empty", True),
        ("#7", "Empty", True),
    ]


async def test_one_transaction_keeps_bodies_redeliveries_and_copies_apart(webhooks):
    first = issue(1, text="Größe 🎉")
    sent = [("a", first), ("b", b""), ("c", bytes(range(256))), ("copy", first), ("d", issue(2)), ("d", issue(3))]
    arrivals = [arrive(webhooks, body, key) for key, body in sent]
    stored = await webhooks.todos.transaction(lambda tx: webhooks.issues.record(tx, arrivals))
    assert stored[-1][0] == arrivals[-2].id
    for arrival in arrivals[:-1]:
        assert await webhooks.store.request(arrival.id) == arrival.request
    events = {event.key: (event.deliveries, event.copy_of) for event in await webhooks.store.find(None, None, 10)}
    assert events == {"a": (1, None), "b": (1, None), "c": (1, None), "copy": (1, arrivals[0].id), "d": (2, None)}


async def test_a_delivery_that_cannot_be_stored_fails_alone(webhooks, anna):
    one, two, three = (arrive(webhooks, issue(number)) for number in (1, 2, 3))
    results = await asyncio.gather(*map(webhooks.record, (one, replace(two, id=one.id), three)), return_exceptions=True)
    assert [isinstance(result, Exception) for result in results] == [False, True, False]
    assert [todo.payload["number"] for todo in await anna.claim_next(limit=5)] == ["#1", "#3"]


def test_long_text_is_not_read_on_the_event_loop():
    assert is_quick(issue(1))
    long = issue(1, text='a "quote" ' * 500)
    assert not any(map(is_quick, [long, gzip.compress(long), issue(1, items=["x"] * 10_000)]))
