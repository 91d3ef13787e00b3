"""Responses with many large todos are loaded and written in chunks."""

import asyncio
from collections import defaultdict

import httpx2
import pytest

from postroom.core.http import spool
from postroom.errors import Unavailable
from postroom.queue.todos import chunks, claims, store
from processes import until

LARGE = "x" * 50_000
NOTE = "n" * 10_000
COUNT = 6


@pytest.fixture(autouse=True)
def small_chunks(monkeypatch):
    """Let a chunk end at its second long note, or at its first large payload."""
    monkeypatch.setattr(chunks, "CHUNK_BYTES", 15_000)
    monkeypatch.setattr(store, "CHUNK_BYTES", 15_000)
    monkeypatch.setattr(chunks, "UNMEASURED", 2)
    monkeypatch.setattr(spool, "SPOOLED_BYTES", 20_000)


@pytest.fixture
async def http(post):
    """A client that repeats no request."""
    transport = httpx2.AsyncHTTPTransport(uds=str(post.settings.socket))
    headers = {"authorization": f"Bearer {post.settings.token_file.read_text()}", "postroom-agent": "anna"}
    async with httpx2.AsyncClient(transport=transport, base_url="http://localhost", headers=headers) as client:
        yield client


@pytest.fixture
def loaded(post, monkeypatch):
    """For each statement outside transactions, how many rows each of its runs returned."""
    run = post.app.state.services.database.run
    counts = defaultdict(list)

    async def counted(name, /, **values):
        rows = await run(name, **values)
        counts[name].append(len(rows))
        return rows

    monkeypatch.setattr(post.app.state.services.database, "run", counted)
    return counts


async def call(http, verb, **body):
    return (await http.post(f"/v1/todos/{verb}", json=body)).raise_for_status().json()


async def stored(http, todos):
    return [(await http.get(f"/v1/todos/{todo['id']}")).json() for todo in todos]


def new(**fields):
    return [{"queue": "q", "title": "x", "idempotency_key": f"{number}", **fields} for number in range(COUNT)]


async def claim_new(http, **fields):
    """Create and claim todos, and return their leases."""
    await call(http, "batch", todos=new(**fields))
    claimed = await call(http, "claim", limit=COUNT)
    return [{"id": todo["id"], "lease_id": todo["lease_id"]} for todo in claimed["todos"]]


async def with_attempts(http):
    leases = await claim_new(http)
    await call(http, "outcomes", outcomes=[lease | {"outcome": "released", "note": NOTE} for lease in leases])


async def with_answers(http):
    for lease in await claim_new(http):
        await call(http, f"{lease['id']}/ask", lease_id=lease["lease_id"], question="Which?")
        await call(http, f"{lease['id']}/answer", answer=NOTE)


async def with_results(http):
    leases = await claim_new(http)
    await call(http, "outcomes", outcomes=[lease | {"result": NOTE} for lease in leases])
    await call(http, "batch", todos=new(after=[leases[0]["id"]]))


def before_second_chunk(post, monkeypatch, interrupt):
    todos = post.app.state.services.todos.store
    attempts = todos.attempts
    calls = []

    async def interrupted(ids):
        calls.append(ids)
        if len(calls) == 2:
            await interrupt()
        return await attempts(ids)

    monkeypatch.setattr(todos, "attempts", interrupted)


@pytest.mark.parametrize(
    ("prepare", "statement"),
    [
        (with_attempts, "todos.attempts"),
        (with_answers, "blocking.questions"),
        (with_results, "dependencies.predecessors"),
    ],
)
async def test_a_claim_loads_its_history_in_chunks(http, loaded, prepare, statement):
    await prepare(http)
    loaded.clear()
    claimed = await call(http, "claim", limit=COUNT)
    assert loaded[statement] == [2, 2, 2]
    assert len(claimed["todos"]) == COUNT
    assert claimed == {"todos": await stored(http, claimed["todos"]), "held": []}


async def test_a_batch_loads_large_existing_todos_in_chunks(http, loaded):
    first = await call(http, "batch", todos=new(payload=LARGE))
    response = await http.post("/v1/todos/batch", json={"todos": [*new(), {"queue": "q", "title": "fresh"}]})
    assert response.status_code == 201
    *existing, fresh = response.json()
    assert existing == [result | {"created": False} for result in first]
    assert fresh["created"]
    assert loaded["todos.load"] == [1] * COUNT


async def test_a_large_todo_with_other_content_undoes_the_whole_batch(http):
    large = {"id": "td_large", "queue": "q", "title": "x", "payload": LARGE}
    first = await call(http, "batch", todos=[large])
    assert await call(http, "batch", todos=[large]) == first
    response = await http.post("/v1/todos/batch", json={"todos": [*new(), large | {"payload": None}]})
    assert response.status_code == 409
    assert len((await http.get("/v1/todos")).json()["todos"]) == 1


async def test_outcomes_load_large_todos_in_chunks(http, loaded):
    leases = await claim_new(http, payload=LARGE)
    leases[2]["lease_id"] = "wrong"
    finished = await call(http, "outcomes", outcomes=leases, return_todos=True)
    assert not any(loaded["todos.get_small"])
    assert loaded["todos.get"] == [1] * COUNT
    expected = await stored(http, leases)
    expected[2] = None
    assert finished["todos"] == expected
    assert [error and error["code"] for error in finished["results"]] == [None, None, "conflict", None, None, None]


async def test_small_todos_are_neither_measured_nor_read_twice(http, loaded):
    leases = await claim_new(http, payload="small")
    await call(http, "batch", todos=new())
    await call(http, "outcomes", outcomes=leases, return_todos=True)
    assert loaded["todos.get_small"] == [COUNT]
    assert not loaded.keys() & {"todos.sizes", "todos.load", "todos.get"}


async def test_a_claim_that_fails_midway_is_an_error_and_can_be_repeated(post, http, monkeypatch):
    async def fail():
        raise Unavailable("the database has gone")

    await with_attempts(http)
    before_second_chunk(post, monkeypatch, fail)
    response = await http.post("/v1/todos/claim", json={"limit": COUNT, "claim_key": "k"})
    assert response.status_code == 503
    repeated = await call(http, "claim", limit=COUNT, claim_key="k")
    assert [todo["attempt"] for todo in repeated["todos"]] == [1] * COUNT


async def test_a_caller_that_leaves_midway_gives_its_whole_claim_back(post, http, bob, monkeypatch):
    async def leave():
        claiming.cancel()
        await asyncio.Event().wait()

    await with_attempts(http)
    before_second_chunk(post, monkeypatch, leave)
    claiming = asyncio.create_task(call(http, "claim", limit=COUNT))
    await until(claiming.cancelled)
    assert [todo.attempt for todo in await bob.claim_next(limit=COUNT, wait_s=50)] == [1] * COUNT


async def assert_all_return_whole(client, payload):
    """The todos have one attempt each, so an expired lease would make them dead letters."""
    todos = await client.claim_next(limit=COUNT, wait_s=50)
    assert [todo.attempt for todo in todos] == [1] * COUNT
    assert all(todo.payload == payload for todo in todos)


async def test_a_claim_that_gets_a_503_is_given_back_once_the_database_answers(post, http, bob, monkeypatch):
    undo_claim = store.TodoStore.undo_claim

    async def fail():
        raise Unavailable("the database is overloaded")

    async def fail_once(*arguments):
        monkeypatch.setattr(store.TodoStore, "undo_claim", undo_claim)
        await fail()

    leases = await claim_new(http, payload=LARGE, max_attempts=1)
    await call(http, "outcomes", outcomes=[lease | {"outcome": "released", "note": NOTE} for lease in leases])
    before_second_chunk(post, monkeypatch, fail)
    monkeypatch.setattr(store.TodoStore, "undo_claim", fail_once)
    monkeypatch.setattr(claims, "UNDO_PAUSE_S", 0)
    response = await http.post("/v1/todos/claim", json={"limit": COUNT})
    assert response.status_code == 503
    await assert_all_return_whole(bob, LARGE)


async def test_a_claim_whose_response_is_cut_off_is_given_back(http, bob):
    payload = "x" * 500_000  # together far more than the socket's buffers hold
    await call(http, "batch", todos=new(payload=payload, max_attempts=1))
    async with http.stream("POST", "/v1/todos/claim", json={"limit": COUNT}) as response:
        assert response.status_code == 200
    await assert_all_return_whole(bob, payload)


async def test_a_caller_that_hangs_up_after_a_large_response_keeps_its_claim(http):
    http.headers["connection"] = "close"
    leases = await claim_new(http, payload="x" * 500_000)
    finished = await call(http, "outcomes", outcomes=leases)
    assert finished["results"] == [None] * COUNT
