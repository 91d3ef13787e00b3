"""Measure what polling GitHub costs with the settings of `init`. Linux only: CPU time comes from /proc."""

import asyncio
import os
import tempfile
import time
from pathlib import Path

import tomlkit

import benchmark
import report
from postroom.sources.access import POLL_INTERVAL_S
from postroom.unattended.issues.service import SWEEP_S
from processes import client, serve
from standins.forges.github import GitHubServer

LABELS = benchmark.size(5, smoke=1)
LOOKS = benchmark.size(20, smoke=1)
CLOSED = benchmark.size(10_000, smoke=1)
INTERVAL_S = benchmark.size(POLL_INTERVAL_S, smoke=1)
SETTLE_S = benchmark.size(2 * POLL_INTERVAL_S, smoke=0)
QUIET_S = benchmark.size(SWEEP_S, smoke=0.1)


def cpu_s(pid: int) -> float:
    """Return a process's user and system time."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def configure(folder: Path, hosted: list, *, interval_s: float) -> None:
    """Give each repository a source of its own."""
    common = {"provider": "github", "token": "env:TOKEN", "respond_to": "comments", "poll_interval_s": interval_s}
    common |= dict.fromkeys(("require_label", "poll", "publish", "replies"), True)
    sources = [
        {"name": f"source-{number}", "url": each.url, "repositories": [each.name], **common}
        for number, each in enumerate(hosted)
    ]
    folder.mkdir()
    (folder / "postroom.toml").write_text(tomlkit.dumps({"source": sources}))


async def await_polls(api, count: int) -> None:
    while sum(bool(each["polled_at"]) for each in await api.request("GET", "/v1/polls")) < count:
        await asyncio.sleep(0.2)


async def measure_quiet(folder: Path, server: GitHubServer, *, repositories: int) -> str:
    """Compare a polling daemon with an idle one over a period with one sweep. Then time some labels."""
    hosted = [server.create_repository() for _ in range(repositories)]
    for each in hosted:
        for number in range(30):  # a full first page
            each.open_issue(f"Issue {number}", "Steps to reproduce. " * 50)
    server.let_pass(86_400)
    configure(folder / "quiet", hosted, interval_s=INTERVAL_S)
    with serve(folder / "quiet", TOKEN=server.tokens["bot"]) as polling, serve(folder / "idle") as idle:
        async with client(folder / "quiet", "bench") as api:
            await await_polls(api, repositories)
            await asyncio.sleep(SETTLE_S)
            server.requests.clear()
            before = {"polling": (polling.pid, cpu_s(polling.pid)), "idle": (idle.pid, cpu_s(idle.pid))}
            await asyncio.sleep(QUIET_S)
            share = {name: (cpu_s(pid) - start) / QUIET_S for name, (pid, start) in before.items()}
            statuses, waits = [status for _, _, status in server.requests], []
            for _ in range(LABELS):  # each label after the first is set just after a poll, which is the worst case
                hosted[0].label(hosted[0].open_issue())
                started = time.monotonic()
                assert await api.claim_next(wait_s=50), "the label has not become a todo"
                waits.append(time.monotonic() - started)
    return (
        f"| Label to todo, the longest of {LABELS} | {max(waits):.1f} s |\n"
        f"| Share of a core for {repositories} quiet repositories and a sweep, beyond the idle daemon's "
        f"{share['idle']:.2%} | {share['polling'] - share['idle']:.2%} |\n"
        f"| Requests that use quota meanwhile | {len(statuses) - statuses.count(304)} of {len(statuses)} |\n"
    )


async def measure_look(folder: Path, server: GitHubServer, *, closed: int) -> tuple[float, float]:
    """Return the requests and the daemon's CPU time for a comment on one labelled issue."""
    hosted = server.create_repository()
    for _ in range(closed):
        hosted.close(hosted.open_issue())
    server.let_pass(86_400)
    hosted.label(issue := hosted.open_issue())
    configure(data := folder / f"beside-{closed}", [hosted], interval_s=3600)
    with serve(data, TOKEN=server.tokens["bot"]) as daemon:
        async with client(data, "bench") as api:
            await await_polls(api, 1)
            for number in range(LOOKS + 1):
                if number == 1:
                    server.requests.clear()
                    before = cpu_s(daemon.pid)
                hosted.comment(issue, f"Remark {number}")
                await api.request("POST", "/v1/sources/source-0/poll")
                while len(hosted.reactions(issue)) <= number:
                    await asyncio.sleep(0.02)
            return len(server.requests) / LOOKS, (cpu_s(daemon.pid) - before) / LOOKS


async def measure(folder: Path, server: GitHubServer, *, repositories: int) -> None:
    async with asyncio.timeout(1200):
        (few, few_s), (many, many_s) = [await measure_look(folder, server, closed=count) for count in (0, CLOSED)]
        quiet = await measure_quiet(folder, server, repositories=repositories)
    text = (
        f"| With the settings of `init` | Measured |\n| --- | ---: |\n{quiet}"
        f"| Handling a new comment with {CLOSED:,} closed issues, and with none | "
        f"{many:.0f} and {few:.0f} requests; {1000 * many_s:.0f} and {1000 * few_s:.0f} ms of CPU |\n\n"
        "The database is SQLite, and the forge is a stand-in for GitHub on loopback, without TLS."
    )
    report.publish("polling", "Polling", text)


if __name__ == "__main__":
    parser = benchmark.create_parser(__doc__)
    parser.add_argument("--repositories", type=int, default=benchmark.size(10, smoke=1))
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name, GitHubServer.serve() as github:
        asyncio.run(measure(Path(name), github, repositories=options.repositories))
