"""Event bodies enter memory in turns."""

import asyncio

from sources.support import configure

SETTINGS = """
[[source]]
name = "ci"
provider = "generic"
secrets = ["t0ken"]
signature = { header = "?token", algorithm = "none" }
"""


def watch(monkeypatch, owner, name):
    """Return a list of how many calls of a method were under way together, as each one ended."""
    method, running, seen = getattr(owner, name), [], []

    async def watched(*arguments):
        running.append(name)
        await asyncio.sleep(0.05)  # lets the others catch up
        result = await method(*arguments)
        seen.append(len(running))
        running.pop()
        return result

    monkeypatch.setattr(owner, name, watched)
    return seen


async def test_stored_bodies_are_loaded_one_at_a_time(post, anna, monkeypatch):
    await configure(post, SETTINGS)
    body = b'{"title": "x", "log": "%b"}' % (b"x" * 1_100_000)
    id = (await anna.http.post("/hooks/ci?token=t0ken", content=body)).json()["event_id"]
    seen = watch(monkeypatch, post.app.state.services.webhooks.store, "request")
    paths = [f"/v1/events/{id}/body"] * 3
    answers = await asyncio.gather(*map(anna.http.get, paths))
    assert [answer.content == body for answer in answers] == [True] * 3
    assert seen == [1] * 3


async def test_medium_webhooks_take_turns(post, anna, monkeypatch):
    await configure(post, SETTINGS)
    post.app.state.services.webhooks.medium_bodies = asyncio.Semaphore(2)
    seen = watch(monkeypatch, post.app.state.services.webhooks, "receive")
    bodies = [{"title": f"{number}", "log": "x" * 70_000} for number in range(4)]
    answers = await asyncio.gather(*(anna.http.post("/hooks/ci?token=t0ken", json=body) for body in bodies))
    assert [answer.status_code for answer in answers] == [202] * 4
    assert max(seen) <= 2
