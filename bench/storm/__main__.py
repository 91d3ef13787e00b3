"""A storm: daemons, agents and a database under faults that a seed chooses, and proof that nothing is lost."""

import asyncio
import math
import re
import shutil
import sqlite3
import sys
import tempfile
from collections import Counter
from itertools import product
from pathlib import Path

import click

import report
from storm.check import Check, tell
from storm.daemon import PLANTS
from storm.faults import rage
from storm.history import read
from storm.recovery import RECOVERY_LIMIT_S, time_recoveries
from storm.world import World

ENGINES = {"sqlite": "SQLite", "postgresql": "PostgreSQL"}
SEEN = ("requests", "todos", "messages", "ended", "recovery", "recovery_s")
"""What is counted besides the faults."""


def blow(
    seed: int, engine: str, seconds: float, plant: str = "", recovery_limit_s: float = RECOVERY_LIMIT_S
) -> tuple[Counter[str], list[str]]:
    """Let a storm happen. Return what happened how often, and the shortest story of what went wrong."""

    async def run() -> Path:
        async with World(folder, engine, seed, proxied=True, STORM_PLANT=plant).run() as world:
            await rage(world, seconds)
            if world.postgres and not plant:
                await time_recoveries(world, recovery_limit_s)
            await world.settle()
            return world.save()

    folder = Path(tempfile.mkdtemp(prefix="storm-"))
    end, events = asyncio.run(run()), read(folder / "history")
    counts = Counter(event["what"] for event in events if event["who"] == "storm")
    counts["requests"] = sum(event["what"] == "request" for event in events)
    recoveries = [event["seconds"] for event in events if event["what"] == "recovery"]
    counts["recovery_s"] = math.ceil(max(recoveries, default=0))
    for table in ("todos", "messages"):
        [(counts[table],)] = sqlite3.connect(end).execute(f"select count(*) from {table}")
    wrong = Check(events, end).run()
    if plant:
        wrong = [violation for violation in wrong if re.search(PLANTS[plant].violation, violation.what)]
    stories = [[f"{each.what}:", *tell(events, each)] for each in wrong[:50]]
    if not wrong or plant:
        shutil.rmtree(folder)
    else:
        print(f"{len(wrong)} things went wrong. The history is in {folder}.")
    return counts, min(stories, key=lambda story: (len(story) == 1, len(story)), default=[])


def blow_all(engine: str, seeds: range, seconds: int) -> str:
    """Let one storm happen after the other, and return the totals. Tell the story if something goes wrong."""
    total: Counter[str] = Counter()
    slowest_s = 0
    for seed in seeds:
        counts, story = blow(seed, engine, seconds)
        slowest_s = max(slowest_s, counts["recovery_s"])
        print(f"seed {seed}:", ", ".join(f"{counts[what]:,} {what}" for what in SEEN[:3]), flush=True)
        if story:
            print(*story, f"\nAgain: make storm ARGS='--engine {engine} --seed {seed} --seconds {seconds}'", sep="\n")
            sys.exit(1)
        total += counts
    kinds = ", ".join(f"{what} {total[what]}" for what in sorted(total.keys() - SEEN))
    faults = total.total() - sum(total[what] for what in SEEN)
    figures = " | ".join(f"{total[what]:,}" for what in SEEN[:3])
    lines = [
        "| runs | requests | todos | messages | faults | violations |",
        "| --: | --: | --: | --: | --: | --: |",
        f"| {len(seeds)} of {seconds} s | {figures} | {faults} | 0 |",
        f"\nFaults: {kinds}.",
    ]
    if slowest_s:
        lines.append(f"The slowest recovery took {slowest_s} s.")
    return "\n".join(lines)


def plant_all(seconds: int) -> str:
    """Plant each fault on each engine, and return a summary. Print how each was found."""
    for plant, engine in product(PLANTS, ENGINES):
        found = ((seed, blow(seed, engine, seconds, plant)[1]) for seed in range(1, 6))
        seed, story = next((each for each in found if each[1]), None) or sys.exit(f"Not found: {plant}, on {engine}")
        print(f"{plant}, on {ENGINES[engine]} with seed {seed}: {story[0]}", flush=True)
    return f"The checker finds each of these {len(PLANTS)} faults on both engines: {', '.join(PLANTS)}."


@click.command()
@click.option("--engine", type=click.Choice(list(ENGINES)), default="sqlite", show_default=True)
@click.option("--seed", default=1, show_default=True)
@click.option("--seeds", default=1, show_default=True, help="Number of consecutive seeds to run.")
@click.option("--seconds", default=120, show_default=True)
@click.option("--plant", is_flag=True, help="Plant known bugs in the daemon to verify that the checker finds them.")
@click.option("--write", is_flag=True, expose_value=False, help="Write the results into bench/results/storm.md.")
def main(engine: str, seed: int, seeds: int, seconds: int, plant: bool) -> None:
    """Inject random faults under load, and check the recorded history against the guarantees."""
    if plant:
        section, text = "Planted faults", plant_all(seconds)
    else:
        section, text = f"Storms on {ENGINES[engine]}", blow_all(engine, range(seed, seed + seeds), seconds)
    report.publish("storm", section, text, command="make storm")


if __name__ == "__main__":
    main()
