"""Measure the CPU time that deciding whom to wake takes, with 50 agents and 100,000 live todos."""

import asyncio
import time

import benchmark
import report
from postroom.client import Client
from postroom.client.model import NewTodo
from processes import client
from testbed import Engine, Testbed, cpu_s, serve_local_postgres

AGENTS = [f"agent-{number}" for number in range(benchmark.size(50, smoke=2))]
BATCH = benchmark.size(1000, smoke=10)
BATCHES = benchmark.size(100, smoke=1)
SECONDS = benchmark.size(15, smoke=0.1)
SETTLE_S = benchmark.size(4, smoke=0)
ENGINES: list[Engine] = benchmark.size(["sqlite", "postgresql"], smoke=["sqlite"])
CASES = {
    "unassigned": lambda number: None,
    "assigned to the agents": lambda number: AGENTS[number % len(AGENTS)],
    "assigned to somebody else": lambda number: "admin",
}
ABOUT = """\
A queue has 100,000 claimable todos, and a client completes one more each second. The table has the CPU time of the
daemon and the database over 15 s, in percent of a core: with 50 idle agents that listen to the queue, and after they
are detached. The agents fetch their mail, so the figures leave out the cost of watching panes.
"""


async def measure_percent(person: Client, pids: list[int]) -> float:
    await asyncio.sleep(SETTLE_S)
    before_s = sum(map(cpu_s, pids))
    started_at = time.monotonic()
    while time.monotonic() - started_at < SECONDS:
        await person.complete(await person.claim(await person.create("other", "Work")))
        await asyncio.sleep(min(1, SECONDS))
    return 100 * (sum(map(cpu_s, pids)) - before_s) / (time.monotonic() - started_at)


async def measure(bed: Testbed, engine: Engine, case: str) -> list[str]:
    with bed.database(engine) as url, bed.daemon(url) as daemon:
        pids = [daemon.pid, bed.server_pid] if engine == "postgresql" else [daemon.pid]
        async with client(daemon.data, "admin") as person:
            for name in AGENTS:
                await person.request("POST", "/v1/agents", {"name": name, "place": "inbox", "queues": ["inbox"]})
            for _ in range(BATCHES):
                await person.create_many([NewTodo("inbox", "Work", assignee=CASES[case](n)) for n in range(BATCH)])
            attached = await measure_percent(person, pids)
            notices = (await person.request("GET", "/v1/messages?limit=500"))["messages"]
            for name in AGENTS:
                await person.request("DELETE", f"/v1/agents/{name}")
            detached = await measure_percent(person, pids)
    return [case, engine, str(len(notices)), f"{attached:.1f}", f"{detached:.1f}", f"{attached - detached:.1f}"]


async def main() -> None:
    benchmark.create_parser(__doc__).parse_args()
    rows = [["the todos are", "engine", "notices", "with agents", "without", "difference"]]
    with serve_local_postgres() as server:
        bed = Testbed(server=server, rounds=1, jobs=0, seconds=SECONDS)
        for engine in ENGINES:
            for case in benchmark.cases(CASES):
                rows.append(await measure(bed, engine, case))
    report.publish("notices", "Deciding whom to wake", f"{ABOUT}\n{report.to_markdown(rows)}")


if __name__ == "__main__":
    asyncio.run(main())
