"""What an outcome says is redacted, and what is too large is refused or marked."""

import pytest

from postroom.core.redaction import redact_message
from postroom.errors import Invalid
from postroom.worker import Worker

TOKEN = "shop-7f3a9c1e5b"
LARGE = "x" * 1_100_000


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (f"401 for {TOKEN}", "401 for [redacted]"),
        ("postgresql://shop:secret@db/shop is down", "postgresql://shop:[redacted]@db/shop is down"),
        ("host=db password=secret user=secret", "host=db password=[redacted] user=secret"),
        ("see https://example.com:8080/a@b", "see https://example.com:8080/a@b"),
        ("ghp_" + "a1B2c3" * 6, "[redacted]"),
    ],
    ids=["variable", "URL", "pairs", "port", "token"],
)
def test_a_message_loses_its_secrets(monkeypatch, text, shown):
    monkeypatch.setenv("SHOP_API_TOKEN", TOKEN)
    assert redact_message(text) == shown


async def test_the_daemon_redacts_the_note_of_any_client(anna):
    await anna.create("jobs", "Build")
    [todo] = await anna.claim_next("jobs")
    body = {"lease_id": todo["lease_id"], "note": "redis://:hunter2@cache is down"}
    assert (await anna.request("POST", f"/v1/todos/{todo['id']}/fail", body))[
        "note"
    ] == "redis://:[redacted]@cache is down"


async def test_a_long_note_says_that_it_is_cut_and_a_failure_keeps_its_result(anna):
    await anna.create("jobs", "Build")
    [todo] = await anna.claim_next("jobs")
    failed = await anna.fail(todo, note=LARGE, result={"step": 3})
    assert failed["note"].endswith("x [cut at 10,000 characters]")
    assert failed["result"] == {"step": 3}


async def test_a_large_result_is_refused_and_the_todo_is_still_held(anna):
    await anna.create("jobs", "Build")
    [todo] = await anna.claim_next("jobs")
    with pytest.raises(Invalid, match="1,100,002 bytes"):
        await anna.complete(todo, result=LARGE)
    assert (await anna.complete(todo, result="small"))["result"] == "small"


async def test_a_handler_with_a_large_result_is_not_repeated_and_fails_alone(anna):
    large, small = [await anna.create("jobs", title) for title in ("large", "small")]
    await Worker(anna, "jobs", lambda todo: LARGE if todo.title == "large" else 1).run(until_empty=True)
    dead = await anna.get(large)
    assert dead["reason"] == "refused"
    assert "the limit is 1 MiB" in dead["note"]
    assert await anna.result(small) == 1
