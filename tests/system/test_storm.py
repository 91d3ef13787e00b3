"""A short form of `make storm`, and proof that it sees what goes wrong."""

import os
import subprocess
import sys
from contextlib import closing

import pytest

from patience import PATIENCE_S
from storm.__main__ import blow
from storm.check import Check, Wrong

pytestmark = [pytest.mark.journey, pytest.mark.matrix]


@pytest.mark.parametrize("engine", ["sqlite", "postgresql"])
def test_a_storm_breaks_nothing(engine: str) -> None:
    _, story = blow(1, engine, seconds=8, recovery_limit_s=90)
    assert story == []


@pytest.mark.parametrize("plant", ["no unique index", "no subject check"])
def test_a_storm_finds_what_is_broken(plant: str) -> None:
    stories = (blow(seed, "sqlite", seconds=4, plant=plant)[1] for seed in (1, 2, 3))
    assert any(stories)  # only the plant's own violation is reported


def test_a_plan_that_comes_back_without_its_steps_is_reported_as_lost(tmp_path):
    plan = {"steps": [{"ref": 1, "after": []}, {"ref": 2, "after": [1]}]}
    events = [
        {"at": 1, "what": "request", "call": "1", "request": "POST /v1/plans", "body": plan},
        {"at": 2, "what": "answer", "call": "1", "answer": {"id": "plan", "steps": []}},
    ]
    check = Check(events, tmp_path / "end.db")
    with closing(check.end):
        check.end.execute("create table todos (id, state, reason)")
        assert list(check.find_lost_todos()) == [Wrong("a step of an accepted plan is lost", ("plan",))]
        assert list(check.find_early_steps()) == []


PLANT_ALL = """
import asyncio, sys
from postroom.core.db import connect
from storm.daemon import PLANTS

async def main():
    for plant in PLANTS.values():
        plant.apply()
    await (await connect(sys.argv[1])).close()

asyncio.run(main())
"""


def test_every_plant_still_applies(database_url: str) -> None:
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)}
    subprocess.run([sys.executable, "-c", PLANT_ALL, database_url], env=environment, check=True, timeout=PATIENCE_S)
