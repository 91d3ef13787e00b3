"""Work moves on although agents act only when told. POSTROOM_TEST_SEEDS=100 tries more histories."""

import os

import pytest

from postroom.core.db import connect
from postroom.core.settings import Settings
from work_queue.waking.simulation import Daemon, Simulation


@pytest.mark.matrix
@pytest.mark.parametrize("history", range(int(os.environ.get("POSTROOM_TEST_SEEDS", "2"))))
async def test_every_todo_ends_within_a_bounded_number_of_wakes(history, database_url, tables, tmp_path, monkeypatch):
    folders = [tmp_path / "a", tmp_path / "b"] if database_url.startswith("postgresql") else [tmp_path / "a"]
    daemons = []
    simulation = Simulation(history, daemons)

    async def connect_at_simulated_time(*arguments, **options):
        database = await connect(*arguments, **options)
        database.clock_offset_ms = 1000 * simulation.elapsed_s
        return database

    monkeypatch.setattr("postroom.server.app.connect", connect_at_simulated_time)
    try:
        for folder in folders:
            daemons.append(Daemon(Settings(data=folder, database=database_url, config=folder / "postroom.toml")))
            await daemons[-1].start()
        await simulation.run(steps=80)
    finally:
        for daemon in daemons:
            await daemon.stack.aclose()
