"""The header `Idempotency-Key` makes a repeated create or send harmless."""

import pytest

from engines import on_sqlite

pytestmark = on_sqlite
TODO = {"queue": "builds", "title": "Build"}
KEY = {"Idempotency-Key": "nightly"}


@pytest.mark.parametrize(
    ("path", "body", "count"), [("/v1/todos", TODO, 1), ("/v1/todos/batch", {"todos": [TODO, TODO]}, 2)]
)
async def test_a_repeated_create_makes_no_further_todo(anna, path, body, count):
    for _ in range(2):
        assert (await anna.http.post(path, json=body, headers=KEY)).is_success
    assert len((await anna.request("GET", "/v1/todos"))["todos"]) == count


async def test_a_repeated_follow_up_is_the_same_todo(anna):
    todo = await anna.create("builds", "Build")
    await anna.complete(await anna.claim(todo))
    path = f"/v1/todos/{todo.id}/follow-up"
    first, second = [await anna.http.post(path, json={"text": "Again"}, headers=KEY) for _ in range(2)]
    assert first.json()["id"] == second.json()["id"]


async def test_a_repeated_send_makes_no_further_message(anna, bob):
    await bob.request("GET", "/v1/inbox")
    message = {"recipient": "bob", "body": "Hello"}
    first, second = [await anna.http.post("/v1/messages", json=message, headers=KEY) for _ in range(2)]
    assert first.json()["message"]["id"] == second.json()["message"]["id"]


async def test_a_key_in_the_body_wins(anna):
    response = await anna.http.post("/v1/todos", json=TODO | {"idempotency_key": "own"}, headers=KEY)
    assert response.json()["todo"]["idempotency_key"] == "own"


async def test_a_key_that_is_too_long_is_refused(anna):
    response = await anna.http.post("/v1/todos", json=TODO, headers={"Idempotency-Key": "k" * 251})
    assert response.json()["error"]["field"] == "Idempotency-Key"
