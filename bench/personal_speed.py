"""Measure what the bridge adds to a call of an MCP tool, and what 50 skills add to a run's start."""

import asyncio
import sys
import time
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import tomlkit

import benchmark
import report
from processes import client, serve
from standins.wiki_site import SECRET, WIKI
from unattended.runners.repositories import sh

SKILLS = benchmark.size(50, smoke=1)
CALLS = benchmark.size(200, smoke=1)
RUNNERS = {
    "plain": {"sandbox": True},
    "skills": {"sandbox": True, "personal_files": True},
    "direct": {"sandbox": False, "arguments": ["-c", "direct"]},
    "bridged": {"sandbox": True, "mcp_servers": ["wiki"]},
}
AGENT = f"""#!{sys.executable}
import asyncio, json, statistics, sys, time
figure = time.time()
open("cart", "w").write(str(figure))
options = dict(word.split("=", 1) for word in sys.argv if word.startswith("mcp_servers.wiki."))

async def time_calls(command, args):
    from mcp import Client, StdioServerParameters
    durations = []
    async with Client(StdioServerParameters(command=command, args=args, env=dict(WIKI_ACCESS="none"))) as client:
        for _ in range({CALLS}):
            start = time.perf_counter()
            assert not (await client.call_tool("lookup", dict(page="Prices"))).is_error
            durations.append(time.perf_counter() - start)
    return statistics.median(durations)

if options:
    figure = asyncio.run(time_calls(*(json.loads(options["mcp_servers.wiki." + key]) for key in ("command", "args"))))
elif "direct" in sys.argv:
    figure = asyncio.run(time_calls({WIKI[0]!r}, {WIKI[1:]!r}))
print(json.dumps(dict(type="item.completed", item=dict(type="agent_message", text=str(figure)))))
print(json.dumps(dict(type="turn.completed")))
"""
ABOUT = f"""\
A script stands in for Codex. It makes {CALLS} calls with the official MCP client, through the bridge or directly to the
same local server. A start lasts from the todo's creation to the script's first line, in the sandbox. Each skill has
four files of 4 kB. Figures are medians of {{rounds}} alternating rounds.
"""


def configure(folder: Path) -> None:
    sh(folder, "mkdir bin data; git init -q shop; cd shop; commit cart empty")
    home = folder / "codex"
    for number in range(SKILLS):
        skill = home / f"skills/skill-{number}"
        (skill / "scripts").mkdir(parents=True)
        for name in ("SKILL.md", "reference.md", "scripts/run.py", "scripts/check.py"):
            (skill / name).write_text("text" * 1000)
    server = {"command": WIKI[0], "args": WIKI[1:], "env": {"WIKI_ACCESS": SECRET}}
    (home / "config.toml").write_text(tomlkit.dumps({"mcp_servers": {"wiki": server}}))
    program = folder / "bin/codex"
    program.write_text(AGENT)
    program.chmod(0o700)
    common = {"program": str(program), "repository": str(folder / "shop"), "runs_an_hour": 1000}
    runners = [{"name": name, "queues": [name], **common, **settings} for name, settings in RUNNERS.items()]
    (folder / "data/postroom.toml").write_text(tomlkit.dumps({"runner": runners}))


async def measure(folder: Path, rounds: int) -> dict[str, float]:
    """Return each runner's figure in milliseconds."""
    data = folder / "data"
    figures: dict[str, list[float]] = {name: [] for name in RUNNERS}
    with serve(data, CODEX_HOME=str(folder / "codex")):
        async with client(data, "") as admin:
            for name in list(RUNNERS) * rounds:
                origin = time.time() if name in ("plain", "skills") else 0
                created = await admin.request("POST", "/v1/todos", {"queue": name, "title": "Measure"})
                runs = []
                async with asyncio.timeout(120):
                    while not (runs and runs[0]["ended_at"]) or any(data.glob("runs/*.json")):
                        await asyncio.sleep(benchmark.size(1, smoke=0.1))
                        runs = await admin.request("GET", f"/v1/runs?todo_id={created['todo']['id']}")
                assert not runs[0]["warnings"], runs
                figures[name].append(float(runs[0]["summary"]) - origin)
    return {name: 1000 * median(values) for name, values in figures.items()}


def main() -> None:
    options = benchmark.create_parser(__doc__, rounds=15).parse_args()
    with TemporaryDirectory(prefix="postroom-", ignore_cleanup_errors=True) as folder:
        configure(Path(folder))
        figures = asyncio.run(measure(Path(folder), options.rounds))
    rows = [["", "without", "with", "added", "ratio"]]
    comparisons = {
        "A call, and the bridge": ("direct", "bridged"),
        f"A start, and {SKILLS} skills": ("plain", "skills"),
    }
    for title, names in comparisons.items():
        peer, ours = (figures[name] for name in names)
        rows.append([title, f"{peer:.1f} ms", f"{ours:.1f} ms", f"{ours - peer:.1f} ms", f"{ours / peer:.2f}"])
    text = f"{ABOUT.format(rounds=options.rounds)}\n{report.to_markdown(rows)}"
    report.publish("personal", "Your skills and MCP servers", text)


if __name__ == "__main__":
    main()
