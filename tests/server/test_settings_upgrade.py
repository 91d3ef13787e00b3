"""What the daemon stores of old settings when it starts."""

import json
import tomllib
from contextlib import asynccontextmanager

import pytest

from engines import on_sqlite
from postroom.core import settings_loader
from postroom.core.db.copy import open_side, write
from postroom.errors import Misconfigured
from postroom.server.app import create_app

SOURCE = '[[source]]\nname = "ci"\nprovider = "generic"\nsecrets = ["s"]\n\n[[source.rule]]\nname = "own"\n'
NOISE = {"name": "noise", "match": {"label": "wip"}, "drop": True}

pytestmark = pytest.mark.usefixtures("tables")


@asynccontextmanager
async def start(settings):
    app = create_app(settings)
    async with app.router.lifespan_context(app):
        yield app.state.services


def store_rules(settings, *rules):
    with open_side(settings.database_url, shared=True) as side:
        columns = ["source", "version", "rules", "created_by", "created_at"]
        write(side, "rule_sets", columns, [("ci", 1, "[]", "admin", 0), ("ci", 2, json.dumps(rules), "admin", 0)])


async def start_and_name_rules(settings):
    async with start(settings) as services:
        return [rule.name for rule in services.sources.get("ci").rules]


async def test_queue_tables_move_to_the_database(settings):
    settings.config.write_text("[queue.review]\nmax_in_flight = 4\nlease_s = 90.0\n")
    async with start(settings) as services:
        queue = services.queues.known["review"]
    assert queue.max_running == 4
    assert queue.lease_s == 90
    assert tomllib.loads(settings.config.read_text()) == {"format": 2}


@on_sqlite
async def test_a_mistake_in_a_queue_table_is_named(settings):
    settings.config.write_text("[queue.review]\nlease = 4\n")
    with pytest.raises(Misconfigured, match=r"queue\.review\.lease: there is no such"):
        async with start(settings):
            pass


@pytest.mark.parametrize("mark", ["", "format = 2\n"], ids=["old file", "converted by a command"])
async def test_stored_rules_move_in_front_of_the_own_rules(settings, mark):
    settings.config.write_text(mark + SOURCE)
    store_rules(settings, NOISE)
    assert await start_and_name_rules(settings) == ["noise", "own"]
    rule = tomllib.loads(settings.config.read_text())["source"][0]["rule"][0]
    assert rule == {"name": "noise", "drop": True, "when": {"labels": ["wip"]}}


@on_sqlite
async def test_a_stored_rule_that_the_user_then_deletes_stays_deleted(settings):
    settings.config.write_text(SOURCE)
    store_rules(settings, NOISE)
    await start_and_name_rules(settings)
    settings.config.write_text(f"format = 2\n{SOURCE}")
    assert await start_and_name_rules(settings) == ["own"]


@on_sqlite
async def test_a_start_that_was_killed_before_its_record_adds_no_rule_twice(settings):
    settings.config.write_text(SOURCE)
    store_rules(settings, NOISE)
    await start_and_name_rules(settings)
    (settings.data / "adopted-rules.json").unlink()
    assert await start_and_name_rules(settings) == ["noise", "own"]


@on_sqlite
async def test_a_read_only_file_is_converted_in_memory(settings, caplog):
    text = SOURCE.replace('secrets = ["s"]', 'secrets = "s"')
    settings.config.write_text(text)
    settings.config.chmod(0o444)
    assert await start_and_name_rules(settings) == ["own"]
    assert settings.config.read_text() == text
    assert "cannot be written" in caplog.text


@on_sqlite
async def test_stored_rules_that_cannot_be_written_stop_the_start(settings):
    settings.config.write_text(SOURCE)
    settings.config.chmod(0o444)
    store_rules(settings, NOISE)
    with pytest.raises(Misconfigured, match=r'(?s)Permission denied.*ci: \{name = "noise"'):
        await start_and_name_rules(settings)


def test_no_command_converts_a_file_whose_queues_the_daemon_has_not_stored(tmp_path):
    file = tmp_path / "postroom.toml"
    text = "[queue.review]\nmax_in_flight = 4\n"
    file.write_text(text)
    with pytest.raises(Misconfigured, match="start the daemon once"):
        settings_loader.open_document(file, tmp_path)
    assert file.read_text() == text
