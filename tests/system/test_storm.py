"""A short form of `make storm`, and proof that it sees what goes wrong."""

import os
import subprocess
import sys

import pytest

from patience import PATIENCE_S
from storm.__main__ import blow

pytestmark = [pytest.mark.journey, pytest.mark.matrix]


@pytest.mark.parametrize("engine", ["sqlite", "postgresql"])
def test_a_storm_breaks_nothing(engine: str) -> None:
    _, story = blow(1, engine, seconds=8, recovery_limit_s=90)
    assert story == []


@pytest.mark.parametrize(
    ("plant", "violation"), [("no unique index", "two live todos have the key"), ("no subject check", "subject")]
)
def test_a_storm_finds_what_is_broken(plant: str, violation: str) -> None:
    stories = (blow(seed, "sqlite", seconds=4, plant=plant)[1] for seed in (1, 2, 3))
    assert violation in next(filter(None, stories))[0]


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
