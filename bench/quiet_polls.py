"""Measure what quiet GitHub repositories cost a daemon. Linux only: CPU time comes from /proc."""

import argparse
import asyncio
import os
import tempfile
from pathlib import Path

import tomlkit

import report
from processes import client, serve
from standins.forges.github import GitHubServer

INTERVAL_S = 60


def cpu_s(pid: int) -> float:
    """Return a process's user and system time."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


async def measure(folder: Path, server: GitHubServer, *, repositories: int, rounds: int, write: bool) -> None:
    """Compare a polling daemon with an idle one over whole intervals, after the first poll."""
    hosted = [server.create_repository() for _ in range(repositories)]
    for each in hosted:
        for number in range(30):  # a full first page
            each.open_issue(f"Issue {number}", "Steps to reproduce. " * 50)
    server.let_pass(86_400)
    source = {"name": "github", "provider": "github", "url": server.url, "token": "env:TOKEN", "poll": True}
    source |= {"repositories": [each.name for each in hosted], "poll_interval_s": INTERVAL_S}
    (folder / "postroom.toml").write_text(tomlkit.dumps({"source": [source]}))
    with serve(folder, TOKEN=server.tokens["bot"]) as polling, serve(folder / "idle") as idle:
        async with asyncio.timeout(600), client(folder, "bench") as api:
            while sum(bool(each["polled_at"]) for each in await api.request("GET", "/v1/polls")) < repositories:
                await asyncio.sleep(1)
        server.requests.clear()
        before = {"polling": (polling.pid, cpu_s(polling.pid)), "idle": (idle.pid, cpu_s(idle.pid))}
        await asyncio.sleep(rounds * INTERVAL_S)
        share = {name: (cpu_s(pid) - start) / (rounds * INTERVAL_S) for name, (pid, start) in before.items()}
    statuses = [status for _, _, status in server.requests]
    text = (
        f"A daemon that polls {repositories} quiet GitHub repositories every {INTERVAL_S} seconds uses "
        f"{share['polling']:.2%} of a core (target: 1%), and an idle daemon {share['idle']:.2%}. "
        f"Of {len(statuses)} requests after the first poll, {statuses.count(304) / len(statuses):.0%} get a 304, which "
        "uses no quota (target: 95%). The database is SQLite, and the forge a stand-in on loopback, without TLS."
    )
    print(text)
    if write:
        report.write("polling", "Cost", "make bench-polling ARGS=--write", text)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--repositories", type=int, default=50)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--write", action="store_true", help="write the result into docs/polling.md")
    with tempfile.TemporaryDirectory() as name, GitHubServer.serve() as github:
        asyncio.run(measure(Path(name), github, **vars(parser.parse_args())))
