"""Measure the daemon's peak memory while clients read large stored data, under a cap of 1 GB."""

import asyncio
import resource
from collections.abc import Awaitable, Callable, Iterable
from contextlib import closing
from typing import Any

import apsw
import httpx2

from postgres import serve_postgres
from postroom.core.address import ADMIN_TOKEN, SOCKET
from testbed import Engine, Testbed, execute, memory_mb

MEMORY_CAP = 1_000_000_000
ABOUT = """\
Each case has a new daemon with its data segment (`RLIMIT_DATA`) capped at 1 GB. Clients read no response before all
have begun. The figures are peak RSS in MB. On SQLite that includes the pages of the database file, once for each
connection that has mapped them; those do not count towards the cap.
"""
SETTINGS = """
[[source]]
name = "ci"
provider = "generic"
secrets = ["secret"]
signature = { header = "?token", algorithm = "none" }
"""
MB = "x" * 1_000_000


class Daemon(httpx2.AsyncClient):
    """A client that also knows the daemon's database."""

    database: str


async def post(http: Daemon, path: str, **body: Any) -> Any:
    """Return the answer to one request."""
    return (await http.post(path, json=body)).raise_for_status().json()


async def at_once(http: Daemon, path: str, bodies: Iterable[Any]) -> None:
    """Send a request for each body, or a GET for None, and read the responses only when all have begun."""
    requests = [http.build_request("GET" if body is None else "POST", path, json=body) for body in bodies]
    responses = await asyncio.gather(*(http.send(request, stream=True) for request in requests))
    await asyncio.gather(*map(discard, responses))  # together, since the daemon drops a client that lets it wait


async def discard(response: httpx2.Response) -> None:
    """Read a successful response to its end."""
    async for _ in response.raise_for_status().aiter_raw():
        pass


async def create(http: Daemon, count: int) -> list[dict[str, str]]:
    """Create todos of 1 MB, and return their requests. The payloads are written by SQL, which takes far less time."""
    todos = [{"queue": "q", "title": "x", "idempotency_key": f"{number}"} for number in range(count)]
    await post(http, "/v1/todos/batch", todos=todos)
    write(http, f"update todos set payload = '\"' || {long_text(http, 1_000_000)} || '\"'")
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
    """Claim all todos, and return their leases."""
    leases = []
    while todos := (await post(http, "/v1/todos/claim", limit=500))["todos"]:
        leases += [{"id": todo["id"], "lease_id": todo["lease_id"]} for todo in todos]
    return leases


async def one_claim(http: Daemon) -> None:
    """1 claim of 100 todos of 1 MB"""
    await create(http, 100)
    await at_once(http, "/v1/todos/claim", [{"limit": 100}])


async def claims(http: Daemon) -> None:
    """16 such claims at once"""
    await create(http, 16 * 17)
    await at_once(http, "/v1/todos/claim", [{"limit": 100}] * 16)


async def repeats(http: Daemon) -> None:
    """1 such claim, repeated 32 times at once"""
    await create(http, 17)
    await post(http, "/v1/todos/claim", limit=100, claim_key="k")
    await at_once(http, "/v1/todos/claim", [{"limit": 100, "claim_key": "k"}] * 32)


async def history(http: Daemon) -> None:
    """4 claims of 500 todos, each after a result of 250 kB"""
    await create(http, 1)
    [first] = await claim_all(http)
    await post(http, "/v1/todos/outcomes", outcomes=[first | {"result": MB[:250_000]}])
    for _ in range(4):
        await post(http, "/v1/todos/batch", todos=[{"queue": "q", "title": "x", "after": [first["id"]]}] * 500)
    await at_once(http, "/v1/todos/claim", [{"limit": 500}] * 4)


async def attempts(http: Daemon) -> None:
    """1 claim of 500 todos, each with 750 kB of attempts and questions"""
    await post(http, "/v1/todos/batch", todos=[{"queue": "q", "title": "x"}] * 500)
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
    await at_once(http, "/v1/todos/claim", [{"limit": 500}])


async def existing(http: Daemon) -> None:
    """4 batch creates that each return 100 existing todos of 1 MB"""
    await at_once(http, "/v1/todos/batch", [{"todos": await create(http, 100)}] * 4)


async def same_key(http: Daemon) -> None:
    """1 batch create that returns one such todo 1,000 times"""
    await at_once(http, "/v1/todos/batch", [{"todos": await create(http, 1) * 1000}])


async def outcomes(http: Daemon) -> None:
    """8 times 100 outcomes that return todos of 1 MB"""
    await create(http, 100)
    await at_once(http, "/v1/todos/outcomes", [{"outcomes": await claim_all(http), "return_todos": True}] * 8)


async def singles(http: Daemon) -> None:
    """400 claims of one such todo at once"""
    await create(http, 400)
    await at_once(http, "/v1/todos/claim", [{}] * 400)


async def bodies(http: Daemon) -> None:
    """24 reads of an event body of 25 MB"""
    event = await post(http, "/hooks/ci?token=secret", title="x", log=25 * MB)
    await at_once(http, f"/v1/events/{event['event_id']}/body", [None] * 24)


async def webhooks(http: Daemon) -> None:
    """800 webhooks of 250 kB at once"""
    await at_once(http, "/hooks/ci?token=secret", ({"title": f"{n}", "log": MB[:250_000]} for n in range(800)))


Case = Callable[[Daemon], Awaitable[None]]
CASES: list[Case] = [
    one_claim,
    claims,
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
        async with Daemon(transport=transport, base_url="http://localhost", headers=headers) as http:
            http.database, http.timeout = url, httpx2.Timeout(300)
            try:
                await case(http)
            except httpx2.HTTPError as error:
                print(f"{case.__name__} on {engine}: {error!r}", flush=True)
                return "failed"
        return f"{memory_mb(daemon.pid, 'VmHWM'):.0f}"


async def measure(cases: Iterable[Case] = CASES) -> str:
    """Return the results as a Markdown table."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    rows = ["| case | SQLite | PostgreSQL |", "| --- | --: | --: |"]
    with serve_postgres("-c fsync=off") as server:
        testbed = Testbed(server=server, rounds=1, jobs=0, seconds=0)
        for case in cases:
            peaks = [await peak(testbed, "sqlite", case), await peak(testbed, "postgresql", case)]
            rows.append(f"| {case.__doc__} | {' | '.join(peaks)} |")
            print(rows[-1], flush=True)
    return "\n".join(rows)
