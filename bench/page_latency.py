"""How fast the web pages are with 1,000,000 finished and 100,000 live todos."""

import json
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx2
import psycopg

import benchmark
from postroom.core.address import SOCKET
from postroom.core.db import Transaction, connect
from processes import client, serve

TIMES = benchmark.size(100, smoke=1)
LIVE_TODOS = benchmark.size(100_000, smoke=100)
FINISHED_TODOS = 10 * LIVE_TODOS
NEWEST = f"td_01a29e23-8654-73a9-89ef-{100_000_000_000 + FINISHED_TODOS}"
PAGES = ["/", "/todos", *(f"/todos?state={state}" for state in ("waiting", "running", "failed", "dead", "done"))]
PAGES += ["/todos?queue=q7", "/todos?agent=agent3", f"/todos/{NEWEST}"]
MEASURED = {
    "slowest page except search, with 1,000,000 finished and 100,000 live todos (p95)": PAGES,
    "search matching one of those todos (p95)": ["/todos?q=rare"],
    "search matching all of those todos (p95)": ["/todos?q=todo"],
}
PAYLOAD = {"text": "x" * 400}
FILL = """
    with recursive numbers(i) as (select {first} + 1 union all select i + 1 from numbers where i < {first} + {count})
    insert into todos (queue, id, title, kind, payload, priority, max_attempts, lease_id, created_by, created_at,
                       updated_at, claimed_at, attempt, owner, {columns})
    select 'q' || (i % 20), 'td_01a29e23-8654-73a9-89ef-' || (100000000000 + i), 'The todo ' || i, '',
           '{payload}', 0, 5, 'ls_' || i, 'bench', {at}, {at}, {at}, 1, 'agent' || (i % 9), {values}
    from numbers
"""
LIVE = "state, available_at, renewed_at, lease_s, reason, note"
LIVE_VALUES = """
    case when i % 100 = 1 then 'claimed' when i % 20 = 0 then 'failed' else 'pending' end,
    case when i % 40 = 0 or i % 20 = 2 then {now} + 86400000 end, case when i % 100 = 1 then {now} end, 86400,
    case when i % 40 = 20 then 'exhausted' end, case when i % 20 = 0 then 'no network' end"""


async def fill(url: str) -> None:
    """Write two busy weeks."""
    database, now = await connect(url), int(time.time() * 1000)
    payload, ended = json.dumps(PAYLOAD), f"{now} - 1200 * ({FINISHED_TODOS} - i)"
    done = {"columns": "state, completed_at", "values": f"'done', {ended}", "at": f"{ended} - 60000"}
    live = {"columns": LIVE, "values": LIVE_VALUES.format(now=now), "at": f"{now} - {FINISHED_TODOS + LIVE_TODOS} + i"}

    async def work(tx: Transaction) -> None:
        for first in range(0, FINISHED_TODOS + LIVE_TODOS, LIVE_TODOS):  # a statement may take 30 s
            kind = done if first < FINISHED_TODOS else live
            await tx.execute(FILL.format(first=first, count=LIVE_TODOS, payload=payload, **kind))
        await tx.execute(f"update todos set title = 'A rare one' where id = '{NEWEST}'")
        await tx.execute("insert into queues (name) select distinct queue from todos")

    await database.transaction(work, limit_s=3600)
    await database.close()
    if database.dialect == "postgresql":
        tidy(url)


def tidy(url: str) -> None:
    """Let PostgreSQL do now what it does by itself within minutes."""
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute("vacuum analyze todos")
        connection.execute("checkpoint")


async def measure(data: Path, url: str) -> dict[str, float]:
    """Return how many milliseconds 95 of 100 requests for a page do not exceed."""
    await fill(url)
    with serve(data, POSTROOM_DATABASE=url):
        async with sign_in(data) as browser:
            return {name: max([await time_page(browser, page) for page in pages]) for name, pages in MEASURED.items()}


@asynccontextmanager
async def sign_in(data: Path) -> AsyncIterator[httpx2.AsyncClient]:
    """Provide a client for the web pages of the daemon with this data folder."""
    async with client(data, "bench") as admin:
        link = (await admin.request("POST", "/v1/links"))["url"]
    transport = httpx2.AsyncHTTPTransport(uds=str(data / SOCKET))
    site = f"http://{httpx2.URL(link).netloc.decode()}"
    async with httpx2.AsyncClient(transport=transport, base_url=site, follow_redirects=True, timeout=60) as browser:
        (await browser.get(link)).raise_for_status()
        yield browser


async def time_page(browser: httpx2.AsyncClient, page: str) -> float:
    times = []
    for _ in range(TIMES):
        start = time.perf_counter()
        (await browser.get(page)).raise_for_status()
        times.append(1000 * (time.perf_counter() - start))
    return sorted(times)[TIMES * 95 // 100]
