"""Everything that a release offered is still offered."""

from pathlib import Path

import pytest

from interface import breaking_changes, list_interface
from postroom.cli.todo import todo
from postroom.client import Client

LISTINGS = sorted(Path(__file__).parent.glob("*/interface.txt"))

pytestmark = pytest.mark.parametrize("database_url", ["sqlite"], indirect=True)


async def find_breaks(post, client):
    current = await list_interface(post.app, client, reexports=True)
    return sorted({each for file in LISTINGS for each in breaking_changes(file.read_text().splitlines(), current)})


async def test_nothing_released_is_gone(post, anna):
    breaks = await find_breaks(post, anna)
    assert not breaks, "\n".join(breaks)


async def test_the_guard_reports_removals_and_new_required_inputs(post, anna, monkeypatch):
    await find_breaks(post, anna)  # imports every module, which might otherwise keep a copy of what is patched
    post.app.router.routes = [route for route in post.app.routes if route.path != "/v1/todos/batch"]
    create = todo.commands["create"]
    monkeypatch.setattr(create, "params", [each for each in create.params if "--payload" not in each.opts])
    monkeypatch.setattr(Client, "get", lambda self, id, queue: None)
    assert set(await find_breaks(post, anna)) >= {
        "removed: route POST /v1/todos/batch",
        "removed: command postroom todo create > --payload",
        "removed: python postroom.client.Client.get is async",
        "now required: python postroom.client.Client.get > queue",
    }
