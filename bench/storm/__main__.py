"""A storm: daemons, agents and a database under faults that a seed chooses, and proof that nothing is lost."""

import asyncio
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
from storm.world import World

ENGINES = {"sqlite": "SQLite", "postgresql": "PostgreSQL"}
SEEN = ("requests", "todos", "messages", "ended")
"""What is counted besides the faults."""


def blow(seed: int, engine: str, seconds: float, plant: str = "") -> tuple[Counter[str], list[str]]:
    """Let a storm happen. Return what happened how often, and the shortest story of what went wrong."""

    async def run() -> Path:
        async with World(folder, engine, seed, STORM_PLANT=plant).run() as world:
            await rage(world, seconds)
            await world.settle()
            return world.save()

    folder = Path(tempfile.mkdtemp(prefix="storm-"))
    end, events = asyncio.run(run()), read(folder / "history")
    counts = Counter(event["what"] for event in events if event["who"] == "storm")
    counts["requests"] = sum(event["what"] == "request" for event in events)
    for table in ("todos", "messages"):
        [(counts[table],)] = sqlite3.connect(end).execute(f"select count(*) from {table}")
    wrong = Check(events, end).run()
    stories = [[f"{each.what}:", *tell(events, each)] for each in wrong[:50]]
    if not wrong or plant:
        shutil.rmtree(folder)
    else:
        print(f"{len(wrong)} things went wrong. The history is in {folder}.")
    return counts, min(stories, key=lambda story: (len(story) == 1, len(story)), default=[])


def blow_all(engine: str, seeds: range, seconds: int) -> str:
    """Let one storm happen after the other, and return a table. Tell the story if something goes wrong."""
    total: Counter[str] = Counter()
    rows = ["| seed | requests | todos | messages | faults |", "| --- | --- | --- | --- | --- |"]
    for seed in seeds:
        counts, story = blow(seed, engine, seconds)
        faults = sum(counts[what] for what in counts.keys() - SEEN)
        rows.append(f"| {seed} | " + " | ".join(f"{counts[what]:,}" for what in SEEN[:3]) + f" | {faults} |")
        print(rows[-1], flush=True)
        if story:
            print(*story, f"\nAgain: make storm ARGS='--engine {engine} --seed {seed} --seconds {seconds}'", sep="\n")
            sys.exit(1)
        total += counts
    kinds = ", ".join(f"{what} {total[what]}" for what in sorted(total.keys() - SEEN))
    text = f"Storms of {seconds} s, one after the other. Nothing was lost, and nothing had two owners."
    faults = total.total() - sum(total[what] for what in SEEN)
    return "\n".join([text, "", *rows, "", f"{faults} faults: {kinds}."])


def plant_all(seconds: int) -> str:
    """Plant each fault on each engine, and return a table that says which seed made it known."""
    rows = ["| planted fault | database | seed | the story begins with |", "| --- | --- | --- | --- |"]
    for plant, engine in product(PLANTS, ENGINES):
        found = ((seed, blow(seed, engine, seconds, plant)[1]) for seed in (1, 2, 3))
        seed, story = next((each for each in found if each[1]), None) or sys.exit(f"Not found: {plant}, on {engine}")
        rows.append(f"| {plant} | {ENGINES[engine]} | {seed} | {story[0].rstrip(':')} |")
        print(rows[-1], flush=True)
    return "\n".join(rows)


@click.command()
@click.option("--engine", type=click.Choice(list(ENGINES)), default="sqlite", show_default=True)
@click.option("--seed", default=1, show_default=True)
@click.option("--seeds", default=1, show_default=True, help="How many, one after the other.")
@click.option("--seconds", default=120, show_default=True)
@click.option("--plant", is_flag=True, help="Plant faults in the daemon instead, to see them found.")
@click.option("--write", is_flag=True, help="Write the results into docs/reliability.md.")
def main(engine: str, seed: int, seeds: int, seconds: int, plant: bool, write: bool) -> None:
    """Kill, freeze and cut off everything at random, and prove from the history that nothing is lost."""
    if plant:
        section, text = "Planted faults", plant_all(seconds)
    else:
        section, text = f"Storms on {ENGINES[engine]}", blow_all(engine, range(seed, seed + seeds), seconds)
    print(text)
    if write:
        report.write("reliability", section, f"make storm ARGS='{' '.join(sys.argv[1:])}'", text)


if __name__ == "__main__":
    main()
