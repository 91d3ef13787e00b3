"""Measure the Issues page beside many issues."""

import asyncio
import sqlite3
import time
from contextlib import closing
from pathlib import Path
from statistics import quantiles
from tempfile import TemporaryDirectory

import httpx2

import benchmark
import report
from processes import client, serve

ISSUES = benchmark.size(100_000, smoke=30)
ROUNDS = benchmark.size(200, smoke=2)
FILL = """
with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < {count})
insert into ledger_issues (subject, source, repository, name, title, updated_at)
select 'github:acme/shop#' || n, 'github', 'acme/shop', 'acme/shop#' || n, 'Issue ' || n, n from numbers;
insert into ledger_rounds (todo_id, subject, title, state, program, runs, tokens, cost_usd, check_command,
                           check_exit_code, evidence, created_at)
select 'td_' || updated_at, subject, title, 'done', 'claude', 1, 9000, 0.4, 'make test', 0,
       '[{{"kind": "base_passes"}}]', 1
from ledger_issues;
insert into pull_requests (source, repository, number, subject, todo_id, queue, title, url, branch, base, head, daemon,
                           folder, state, created_at, closed_at)
select source, repository, updated_at, subject, '', 'inbox', title, '', '', '', '', '', '', 'merged', 1, 2
from ledger_issues;
"""


async def time_page(data: Path, count: int) -> float:
    with serve(data):
        pass
    with closing(sqlite3.connect(data / "postroom.db")) as db:
        db.executescript(FILL.format(count=count))
    with serve(data):
        transport, times = httpx2.AsyncHTTPTransport(uds=str(data / "postroom.sock")), []
        browser = httpx2.AsyncClient(transport=transport, base_url="http://postroom.localhost")
        async with browser, client(data, "") as admin:
            await browser.get((await admin.request("POST", "/v1/links"))["url"])
            for _ in range(ROUNDS):
                started = time.perf_counter()
                page = await browser.get("/issues")
                times.append(time.perf_counter() - started)
                assert f"Issue {count}<" in page.text
    return quantiles(times, n=20)[-1]


def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    with TemporaryDirectory(prefix="postroom-") as name:
        few, many = (1000 * asyncio.run(time_page(Path(name, str(count)), count)) for count in (25, ISSUES))
    text = (
        f"With {ISSUES:,} merged issues on SQLite, the Issues page takes {many:.0f} ms, and "
        f"with 25 it takes {few:.0f} ms. These are the p95 of {ROUNDS} requests."
    )
    report.publish("issues", "The Issues page", text)


if __name__ == "__main__":
    main()
