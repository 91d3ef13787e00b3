"""A todo's history leaves nothing out."""

import re

import pytest

from cli.in_process import run_command
from engines import on_sqlite
from postroom.queue.todos.changes import TodoChanges
from postroom.server.monitoring import trace
from postroom.server.monitoring.excerpts import excerpt_error, excerpt_markdown
from server.pages.support import press, read, read_text

TRACEBACK = 'Traceback (most recent call last):\n  File "cart.py", line 3\n'


async def end_attempt(post, client, verb="fail", *, refusal="", **fields):
    await post.let_pass(1000)
    [todo] = await client.claim_next()
    await post.let_pass(1)
    if refusal:
        store = post.app.state.services.todos.store
        await store.add_rejection(todo["id"], todo["lease_id"], agent="anna", reason=refusal)
    await client.request("POST", f"/v1/todos/{todo['id']}/{verb}", {"lease_id": todo["lease_id"], **fields})


async def read_timeline(browser, path):
    headings = re.findall("<h2><b>(.*?)</h2>", await read(browser, path))
    return [re.sub("<[^>]*>", "", heading) for heading in headings]


async def test_a_retry_keeps_the_ending_before_it_and_counts_anew(post, anna, browser):
    todo = await anna.create("builds", "x", max_attempts=2)
    path = f"/todos/{todo['id']}"
    for note in ("no disk", "no network"):
        await end_attempt(post, anna, note=note)
    await press(browser, path, retry=todo["id"])
    await anna.claim_next()
    await post.let_pass(1)
    await press(browser, path, cancel=todo["id"])
    await anna.request("POST", f"/v1{path}/retry")
    await anna.request("POST", f"/v1{path}/retry")
    await anna.claim_next()
    assert await read_timeline(browser, path) == [
        "Todo created in builds",
        "anna claimed it attempt 1",
        "anna failed",
        "anna claimed it attempt 2",
        "anna failed, and no attempt is left",
        "admin retried it",
        "anna claimed it attempt 1",
        "Todo cancelled",
        "anna retried it",
        "anna claimed it attempt 1",
        "anna works on it",
    ]
    assert "1 of 2 since the last retry" in await read_text(browser, path)


async def test_taking_a_dead_todo_over_is_a_retry(post, anna, browser):
    todo = await anna.create("builds", "x", max_attempts=1)
    await end_attempt(post, anna, note="no disk")
    todos = post.app.state.services.todos
    lease = {"owner": "bob", "claim_key": "take", "lease_s": 60, "note": "taken"}
    await todos.transaction(lambda tx: TodoChanges(todos, tx).take_over(todo["id"], **lease))
    timeline = await read_timeline(browser, f"/todos/{todo['id']}")
    assert timeline[2:5] == ["anna failed, and no attempt is left", "bob retried it", "bob claimed it attempt 1"]


@on_sqlite
async def test_attempts_have_no_numbers_after_a_retry_that_was_not_recorded(post, anna, browser):
    todo = await anna.create("builds", "x", max_attempts=2)
    for _ in range(2):
        await end_attempt(post, anna, note="no disk")
    await anna.request("POST", f"/v1/todos/{todo['id']}/retry")
    await post.app.state.services.database.transaction(lambda tx: tx.execute("delete from retries"))
    await anna.claim_next()
    assert (await read_timeline(browser, f"/todos/{todo['id']}")).count("anna claimed it") == 3


@on_sqlite
async def test_errors_that_begin_alike_are_each_shown(post, anna, browser):
    todo = await anna.create("builds", "x", max_attempts=3)
    errors = ["KeyError: 'tax'", "OSError: no disk", "ValueError: no price"]
    for error in errors:
        await end_attempt(post, anna, note=TRACEBACK + error)
    page = await read_text(browser, f"/todos/{todo['id']}")
    _, printed, *_ = await run_command(post, "trace", todo["id"])
    for error in errors:
        assert error in page
        assert error in printed
    assert "ended in the same way" not in page
    for path in ("/", "/todos"):
        assert errors[-1] in await read_text(browser, path)


@on_sqlite
async def test_equal_errors_hide_no_refusal(post, anna, browser):
    todo = await anna.create("builds", "x")
    for refusal in ("", "", "test_tax fails", "", ""):
        await end_attempt(post, anna, note="I give up", refusal=refusal)
    page = await read_text(browser, f"/todos/{todo['id']}")
    assert "test_tax fails" in page
    assert page.count("ended in the same way") == 2


@on_sqlite
async def test_a_history_says_when_it_is_cut(post, anna, browser, monkeypatch):
    monkeypatch.setattr(trace, "MAX_ATTEMPTS", 2)
    todo = await anna.create("builds", "x")
    for _ in range(3):
        await end_attempt(post, anna, "release", note="not now")
    assert "Only the newest 2 attempts are shown" in await read_text(browser, f"/todos/{todo['id']}")


async def test_a_cancelled_todo_is_not_called_dead_and_has_a_filter(post, anna, browser):
    todo = await anna.create("builds", "Build the shop")
    await anna.claim_next()
    await post.let_pass(1)
    await anna.request("POST", f"/v1/todos/{todo['id']}/cancel", {})
    assert "dead" not in await read_text(browser, f"/todos/{todo['id']}")
    assert "Build the shop" not in await read_text(browser, "/todos?state=dead")
    for query in ("state=cancelled", "state=cancelled&queue=builds"):
        page = await read_text(browser, f"/todos?{query}")
        assert "Build the shop" in page
        assert "Cancelled 1" in page


@pytest.mark.parametrize(
    ("note", "line"),
    [
        ("", ""),
        ("no `__init__`\nand more", "no `__init__`"),
        (TRACEBACK + "KeyError: 1\n", "Traceback (most recent call last): … KeyError: 1"),
        ("x" * 300, "x" * 199 + "…"),
    ],
)
def test_an_error_in_one_line(note, line):
    assert excerpt_error(note) == line


@pytest.mark.parametrize(
    ("text", "line"),
    [
        ("", ""),
        ("## Plan\n\n- Fix **the** `cart`\n- See [this](https://example.com)", "Plan · Fix the `cart` · See this"),
        ("One\ntwo <b>", "One two <b>"),
        ("```sh\nmake test\n```", "make test"),
    ],
)
def test_markdown_in_one_line(text, line):
    assert excerpt_markdown(text) == line
