"""Measure how much memory the daemon needs to serve a 64 MiB run log."""

import asyncio
import json
from pathlib import Path
from tempfile import TemporaryDirectory

import httpx2

import benchmark
import report
from postroom.core.address import SOCKET
from processes import client, serve
from standins.night_shift import configure, start_run
from testbed import memory_mb

LOG_BYTES = benchmark.size(64 * 2**20, smoke=2 * 2**20)
ABOUT = """\
One client reads a 64 MiB log through `/transcript`, downloads it, and opens the run's page ten times. Each row uses a
new daemon on SQLite.
"""


def tool_result(text: str) -> str:
    """Return a line of Claude Code's output."""
    event = {"type": "user", "message": {"content": [{"type": "tool_result", "content": text}]}}
    return f"{json.dumps(event, ensure_ascii=False)}\n"


async def measure(line: str) -> str:
    """Return the growth of the peak RSS for a log that repeats this line."""
    with (
        TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder,
        serve(data := configure(Path(folder))) as daemon,
    ):
        transport = httpx2.AsyncHTTPTransport(uds=str(data / SOCKET))
        async with client(data, "") as admin, httpx2.AsyncClient(transport=transport, timeout=60) as browser:
            id = (await start_run(admin, "Round the total"))["id"]
            link = (await admin.request("POST", "/v1/links"))["url"]
            page = f"{link.partition('/sign-in')[0]}/runs/{id}"
            await browser.get(link)
            await browser.get(page)
            (data / "runs" / f"{id}.log").write_text(line * (LOG_BYTES // len(line)))
            before = memory_mb(daemon.pid, "VmRSS")
            chunk = {"next_offset": 0, "finished": False}
            while not chunk["finished"]:
                chunk = await admin.request("GET", f"/v1/runs/{id}/transcript?offset={chunk['next_offset']}")
            for address in (f"{page}.log", *[page] * 10):
                (await browser.get(address)).raise_for_status()
            return f"{memory_mb(daemon.pid, 'VmHWM') - before:.1f}"


async def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    code = '    if total < limit: return "ok"\n'
    cases = {
        "1 MB events with an emoji": tool_result(code * 27_000 + "🎉"),  # Python then uses 4 bytes per character
        "2 kB events": tool_result(code * 52),
        "1 MB events": tool_result(code * 27_000),
        "80-byte plain lines": f"{'x' * 79}\n",
        "no line breaks": "x",
    }
    rows = ["| log | peak RSS growth (MB) |", "| --- | --: |"]
    for name, line in benchmark.cases(cases).items():
        rows.append(f"| {name} | {await measure(line)} |")
    report.publish("logs", "Large run logs", "\n".join([ABOUT, *rows]))


if __name__ == "__main__":
    asyncio.run(main())
