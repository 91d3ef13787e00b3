"""Measure the daemon's peak memory while clients read large stored data, under a cap of 1 GB.

After each case, every todo must be accounted for, even if requests have failed.
"""

import asyncio
import resource
import time
import uuid
from collections.abc import Awaitable, Callable, Iterable
from contextlib import closing
from typing import Any

import apsw
import httpx2

import benchmark
from patience import PATIENCE_S
from postgres import serve_postgres
from postroom.core.address import ADMIN_TOKEN, SOCKET
from testbed import Engine, Testbed, count, execute, memory_mb

MEMORY_CAP = 1_000_000_000
ABOUT = """\
Each case has a new daemon with its data segment (`RLIMIT_DATA`) capped at 1 GB. Clients read no response before all
have begun. The figures are peak RSS in MB. On SQLite that includes the pages of the database file, once for each
connection that has mapped them; those do not count towards the cap.

On an overloaded machine, such requests can get a 503 or an incomplete response. Each todo has only one attempt. After
each case, the benchmark checks that it has reached a client, or else can be claimed again with its whole payload.
"""
SETTINGS = """
[[source]]
name = "ci"
provider = "generic"
secrets = ["secret"]
signature = { header = "?token", algorithm = "none" }
"""
MB = "x" * 1_000_000
TODO = {"queue": "q", "title": "x", "max_attempts": 1}
CLAIM = "/v1/todos/claim"
FAILED = "failed"
ENGINES: list[Engine] = ["sqlite", "postgresql"]


class Daemon(httpx2.AsyncClient):
    """A client that also knows the daemon's database, and what the daemon has told it."""

    def __init__(self, database: str, **options: Any) -> None:
        super().__init__(**options)
        self.database = database
        self.created: set[str] = set()
        self.large: set[str] = set()
        """The ids of the todos with a payload of 1 MB."""
        self.received_keys: set[str] = set()
        """The `claim_key` of each claim whose response has arrived whole."""
        self.errors: list[httpx2.HTTPError] = []


def many(number: int) -> int:
    return benchmark.size(number, smoke=2)


def new_claim(limit: int) -> dict[str, Any]:
    return {"queues": ["q"], "limit": limit, "claim_key": uuid.uuid4().hex}


async def post(http: Daemon, path: str, **body: Any) -> Any:
    """Return the answer to one request."""
    answer = (await http.post(path, json=body)).raise_for_status().json()
    if path == CLAIM:
        http.received_keys.add(body["claim_key"])
    return answer


async def at_once(http: Daemon, path: str, bodies: list[Any]) -> None:
    """Send a request for each body, or a GET for None, and read the responses only when all have begun."""
    have_begun = asyncio.Barrier(len(bodies))

    async def exchange(body: Any) -> None:
        request = http.build_request("GET" if body is None else "POST", path, json=body)
        try:
            try:
                response = await http.send(request, stream=True)
            finally:
                await have_begun.wait()
            async for _ in response.raise_for_status().aiter_raw():
                pass
        except httpx2.HTTPError as error:
            http.errors.append(error)
        else:
            if path == CLAIM:
                http.received_keys.add(body["claim_key"])

    await asyncio.gather(*map(exchange, bodies))


async def create_batch(http: Daemon, todos: list[dict[str, Any]]) -> set[str]:
    """Create todos, and return their ids."""
    ids = {result["todo"]["id"] for result in await post(http, "/v1/todos/batch", todos=todos)}
    http.created |= ids
    return ids


async def create(http: Daemon, number: int) -> list[dict[str, Any]]:
    """Create todos of 1 MB, and return their requests. The payloads are written by SQL, which takes far less time."""
    todos = [TODO | {"idempotency_key": f"{key}"} for key in range(number)]
    http.large |= await create_batch(http, todos)
    write(http, f"update todos set payload = '\"' || {long_text(http, len(MB))} || '\"'")
    return todos


def long_text(http: Daemon, length: int) -> str:
    """Return the SQL for a text of this length."""
    return f"printf('%.*c', {length}, 'x')" if http.database.startswith("sqlite:") else f"repeat('x', {length})"


def write(http: Daemon, sql: str) -> None:
    """Run a statement on the daemon's database."""
    if http.database.startswith("sqlite:"):
        with closing(apsw.Connection(http.database.removeprefix("sqlite:///"))) as connection:
            connection.set_busy_timeout(60_000)
            connection.execute(f"pragma synchronous = off; {sql}")
    else:
        execute(http.database, sql)


async def claim_all(http: Daemon) -> list[dict[str, str]]:
    """Claim all todos, check their payloads, and return their leases."""
    leases = []
    while todos := (await post(http, CLAIM, **new_claim(100)))["todos"]:
        for todo in todos:
            is_whole = todo["payload"] == MB
            assert is_whole or todo["id"] not in http.large, f"the payload of {todo['id']} has changed"
            leases.append({"id": todo["id"], "lease_id": todo["lease_id"]})
    return leases


async def account_for_todos(http: Daemon) -> None:
    """Check that each todo has reached a client in its first attempt, or does so now."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        await claim_all(http)
        keys = ", ".join(f"'{key}'" for key in http.received_keys)
        seen = f"todos where queue = 'q' and state in ('claimed', 'done') and attempt = 1 and claim_key in ({keys})"
        missing = len(http.created) - count(http.database, seen)
        if not missing:
            break
        assert time.monotonic() < deadline, f"{missing} of {len(http.created)} todos have reached no client"
        await asyncio.sleep(0.2)
    whole = count(http.database, f"todos where queue = 'q' and length(payload) = {len(MB) + 2}")
    assert whole == len(http.large), f"only {whole} of {len(http.large)} payloads are whole"


async def one_claim(http: Daemon) -> None:
    """1 claim of 100 todos of 1 MB"""
    await create(http, many(100))
    await at_once(http, CLAIM, [new_claim(100)])


async def claims(http: Daemon) -> None:
    """16 such claims at once"""
    await create(http, many(16 * 17))
    await at_once(http, CLAIM, [new_claim(100) for _ in range(many(16))])


async def hang_ups(http: Daemon) -> None:
    """4 such claims whose clients hang up during the response"""
    await create(http, many(4 * 17))

    async def hang_up() -> None:
        async with http.stream("POST", CLAIM, json=new_claim(100)) as response:
            response.raise_for_status()

    await asyncio.gather(*(hang_up() for _ in range(many(4))))


async def repeats(http: Daemon) -> None:
    """1 such claim, repeated 32 times at once"""
    await create(http, many(17))
    claim = new_claim(100)
    await post(http, CLAIM, **claim)
    await at_once(http, CLAIM, [claim] * many(32))


async def history(http: Daemon) -> None:
    """4 claims of 500 todos, each after a result of 250 kB"""
    await create(http, 1)
    [first] = await claim_all(http)
    await post(http, "/v1/todos/outcomes", outcomes=[first | {"result": MB[:250_000]}])
    for _ in range(many(4)):
        await create_batch(http, [TODO | {"after": [first["id"]]}] * many(500))
    await at_once(http, CLAIM, [new_claim(500) for _ in range(many(4))])


async def attempts(http: Daemon) -> None:
    """1 claim of 500 todos, each with 750 kB of attempts and questions"""
    await create_batch(http, [TODO] * many(500))
    text = long_text(http, 10_000)
    rounds = "from todos, (select id as lease_id from todos limit 25) as rounds"
    write(
        http,
        f"""update todos set note = 'x';
        insert into attempts (todo_id, lease_id, owner, claimed_at, ended_at, outcome, note)
        select id, rounds.lease_id, 'worker', 1, 2, 'released', {text} {rounds};
        insert into questions (todo_id, lease_id, question, asked_by, asked_at, answer, answered_by, answered_at)
        select id, rounds.lease_id, {text}, 'worker', 2, {text}, 'admin', 3 {rounds}""",
    )
    await at_once(http, CLAIM, [new_claim(500)])


async def existing(http: Daemon) -> None:
    """4 batch creates that each return 100 existing todos of 1 MB"""
    await at_once(http, "/v1/todos/batch", [{"todos": await create(http, many(100))}] * many(4))


async def same_key(http: Daemon) -> None:
    """1 batch create that returns one such todo 1,000 times"""
    await at_once(http, "/v1/todos/batch", [{"todos": await create(http, 1) * many(1000)}])


async def outcomes(http: Daemon) -> None:
    """8 times 100 outcomes that return todos of 1 MB"""
    await create(http, many(100))
    await at_once(http, "/v1/todos/outcomes", [{"outcomes": await claim_all(http), "return_todos": True}] * many(8))


async def singles(http: Daemon) -> None:
    """400 claims of one such todo at once"""
    await create(http, many(400))
    await at_once(http, CLAIM, [new_claim(1) for _ in range(many(400))])


async def bodies(http: Daemon) -> None:
    """24 reads of an event body of 25 MB"""
    event = await post(http, "/hooks/ci?token=secret", title="x", log=many(25) * MB)
    await at_once(http, f"/v1/events/{event['event_id']}/body", [None] * many(24))


async def webhooks(http: Daemon) -> None:
    """800 webhooks of 250 kB at once"""
    events = [{"title": f"{number}", "log": MB[:250_000]} for number in range(many(800))]
    await at_once(http, "/hooks/ci?token=secret", events)
    assert count(http.database, "events") >= len(events) - len(http.errors), "an accepted webhook was not stored"


Case = Callable[[Daemon], Awaitable[None]]
CASES: list[Case] = [
    one_claim,
    claims,
    hang_ups,
    repeats,
    singles,
    history,
    attempts,
    existing,
    same_key,
    outcomes,
    bodies,
    webhooks,
]


async def peak(testbed: Testbed, engine: Engine, case: Case) -> str:
    """Return a new daemon's peak memory in one case, or that the case failed."""
    with testbed.database(engine) as url, testbed.daemon(url, settings=SETTINGS) as daemon:
        resource.prlimit(daemon.pid, resource.RLIMIT_DATA, (MEMORY_CAP, MEMORY_CAP))
        limits = httpx2.Limits(max_connections=None, max_keepalive_connections=0)
        transport = httpx2.AsyncHTTPTransport(uds=str(daemon.data / SOCKET), limits=limits)
        headers = {"authorization": f"Bearer {(daemon.data / ADMIN_TOKEN).read_text()}", "postroom-agent": "worker"}
        async with Daemon(url, transport=transport, base_url="http://localhost", headers=headers, timeout=300) as http:
            try:
                await case(http)
            except httpx2.HTTPError as error:
                http.errors.append(error)
            peak_mb = memory_mb(daemon.pid, "VmHWM")
            for error in http.errors:
                print(f"{case.__name__} on {engine}: {error!r}", flush=True)
            await account_for_todos(http)
        return FAILED if http.errors else f"{peak_mb:.0f}"


async def measure(cases: Iterable[Case] = CASES) -> str:
    """Return the results as a Markdown table."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    rows = ["| case | SQLite | PostgreSQL |", "| --- | --: | --: |"]
    with serve_postgres("-c fsync=off") as server:
        testbed = Testbed(server=server, rounds=1, jobs=0, seconds=0)
        for number, case in enumerate(cases):
            engines = benchmark.size(ENGINES, smoke=[ENGINES[number % 2]])
            peaks = [await peak(testbed, engine, case) for engine in engines]
            rows.append(f"| {case.__doc__} | {' | '.join(peaks)} |")
            print(rows[-1], flush=True)
    return "\n".join(rows)
