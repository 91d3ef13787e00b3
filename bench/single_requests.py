"""Single claims and webhooks, sent to a daemon on PostgreSQL."""

import hmac
import itertools
import json
from collections.abc import Collection
from pathlib import Path

import benchmark
from load import Connection, repeat
from rates import Results
from testbed import RunningDaemon, Testbed, count, cpu_s

CALLERS = 16
WARM_UP_S = benchmark.size(0.3, smoke=0.01)
BACKLOG_PER_S = 6000
"""More than a daemon can hand out singly, so that no claim finds the queue empty."""
SECRET = "the secret"
SETTINGS = f'[[source]]\nname = "github"\nprovider = "github"\nsecrets = ["{SECRET}"]\n'
EXAMPLES = Path(__file__).parents[1] / "tests/payloads/node_modules/@octokit/webhooks-examples/api.github.com"
WORKS = {
    "http": f"claim and complete over HTTP, {CALLERS} agents",
    "mcp": f"claim and complete over MCP, {CALLERS} agents",
    "webhooks": f"webhooks stored with their todos, {CALLERS} senders",
}


class Callers:
    """Separate agents or webhook senders, each with its own connection. There is a method for each of `WORKS`."""

    def __init__(self, connections: list[Connection], issue: bytes) -> None:
        self.connections = connections
        self.issue = issue
        self.numbers = itertools.count(1)

    async def http(self, caller: int) -> None:
        connection = self.connections[caller]
        [todo] = (await connection.post("/v1/todos/claim", queues=["q"]))["todos"]
        await connection.post(f"/v1/todos/{todo['id']}/complete", lease_id=todo["lease_id"])

    async def mcp(self, caller: int) -> None:
        connection = self.connections[caller]
        [todo] = (await connection.call_tool("claim_next", queues=["q"]))["todos"]
        await connection.call_tool("complete", id=todo["id"], lease_id=todo["lease_id"])

    async def webhooks(self, caller: int) -> None:
        number = next(self.numbers)
        body = self.issue.replace(b'"NUMBER"', b"%d" % number)
        signature = hmac.new(SECRET.encode(), body, "sha256").hexdigest()
        headers = (
            f"x-github-event: issues\r\nx-github-delivery: {number}\r\nx-hub-signature-256: sha256={signature}\r\n"
        )
        await self.connections[caller].send("/hooks/github", headers, body)


def load_issue() -> bytes:
    """Return GitHub's example of an opened issue, with a placeholder for its number."""
    [issues] = [each for each in json.loads((EXAMPLES / "index.json").read_bytes()) if each["name"] == "issues"]
    body = next(each for each in issues["examples"] if each["action"] == "opened")
    body["issue"] |= {"id": "NUMBER", "number": "NUMBER"}
    return json.dumps(body, separators=(",", ":")).encode()


async def measure(bed: Testbed, results: Results, works: Collection[str]) -> None:
    """Each round has a new daemon and database."""
    for _ in range(bed.rounds):
        with bed.database("postgresql") as url, bed.daemon(url, settings=SETTINGS) as daemon:
            for work in works:
                rate, cpu_ms = await measure_work(bed, daemon, url, work)
                results.add(work, "daemon", rate, cpu_ms=cpu_ms)


async def measure_work(bed: Testbed, daemon: RunningDaemon, url: str, work: str) -> tuple[float, float]:
    """Return the operations per second, and the CPU milliseconds of the daemon and PostgreSQL for each operation."""
    connections = [await Connection.open(daemon.data, f"agent{number}") for number in range(CALLERS)]
    call = getattr(Callers(connections, load_issue()), work)
    if work != "webhooks":
        backlog = int(BACKLOG_PER_S * (WARM_UP_S + bed.seconds))
        for _ in range(count(url, "todos where queue = 'q' and state = 'pending'"), backlog, 1000):
            await connections[0].post("/v1/todos/batch", todos=[{"queue": "q", "title": "Fix the login test"}] * 1000)
    effects = "todos where source = 'github'" if work == "webhooks" else "todos where state = 'done'"
    await repeat(call, CALLERS, WARM_UP_S)
    stored, cpu_before = count(url, effects), cpu_s(daemon.pid) + cpu_s(bed.server_pid)
    calls, elapsed_s = await repeat(call, CALLERS, bed.seconds)
    used_s = cpu_s(daemon.pid) + cpu_s(bed.server_pid) - cpu_before
    assert count(url, effects) == stored + calls, f"{work}: the database does not show every operation"
    for connection in connections:
        connection.writer.close()
    return calls / elapsed_s, 1000 * used_s / calls
