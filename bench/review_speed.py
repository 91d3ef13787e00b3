"""Measure the search for secrets beside git's own reading of a commit, and the Issues page beside many issues."""

import asyncio
import base64
import random
import sqlite3
import subprocess
import time
from contextlib import closing
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory

import httpx2

import benchmark
import report
from postroom.git.repository import Repository
from postroom.runners.workspaces.leaks import Search
from processes import client, serve

ISSUES = benchmark.size(100_000, smoke=30)
ROUNDS = benchmark.size(200, smoke=2)
FILES = benchmark.size(1000, smoke=1)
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


def time_search(folder: Path) -> tuple[float, float]:
    """Return the seconds of `git show` and of the search, for 1,000 new files with 10 MB of random text."""
    chance = random.Random(1)
    for number in range(FILES):
        (folder / f"{number}.txt").write_bytes(base64.encodebytes(chance.randbytes(7500)))
    commit = "git -c user.name=dev -c user.email=dev@shop commit -q --allow-empty -m Change"
    subprocess.run(["sh", "-ec", f"git init -q; {commit}; git add .; {commit}"], cwd=folder, check=True, timeout=60)
    search, times = Search(secrets=[f"made-up-secret-{number}" for number in range(20)]), []
    for _ in range(5):
        started = time.perf_counter()
        subprocess.run(["git", "show"], cwd=folder, capture_output=True, check=True, timeout=60)
        shown = time.perf_counter()
        search.find(Repository(folder), "HEAD", published=["HEAD~"])
        times.append((shown - started, time.perf_counter() - shown))
    return median(each for each, _ in times), median(each for _, each in times)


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
        (shop := Path(name, "shop")).mkdir()
        git_s, search_s = time_search(shop)
        few, many = (1000 * asyncio.run(time_page(Path(name, str(count)), count)) for count in (25, ISSUES))
    texts = {
        "The search for secrets": f"Searching a commit with 10 MB in 1,000 new files takes {search_s:.2f} s, which is "
        f"{search_s / git_s:.1f} times `git show` of that commit. These are medians of 5 rounds.",
        "The Issues page": f"With {ISSUES:,} merged issues on SQLite, the Issues page takes {many:.0f} ms, and "
        f"with 25 it takes {few:.0f} ms. These are the p95 of {ROUNDS} requests.",
    }
    for section, text in texts.items():
        report.publish("review", section, text)


if __name__ == "__main__":
    main()
