"""What the manual of the last release describes is still offered, and what only earlier releases had is gone."""

from importlib import import_module
from pathlib import Path

import pytest

from cli import in_process
from engines import on_sqlite
from interface import breaking_changes, list_interface, select_documented
from postroom.cli.todo import todo
from postroom.client import Client

DOCUMENTED = Path(__file__).with_name("interface.txt").read_text().splitlines()


async def find_breaks(post, client):
    return breaking_changes(DOCUMENTED, await list_interface(post.app, client))


@on_sqlite
async def test_nothing_documented_is_gone(post, anna):
    breaks = await find_breaks(post, anna)
    assert not breaks, "\n".join(breaks)


@pytest.mark.matrix
@on_sqlite
async def test_the_guard_reports_removals_and_new_required_inputs(post, anna, monkeypatch):
    import_module("postroom.client.sync")  # it would otherwise keep a copy of what is patched
    post.app.router.routes = [route for route in post.app.routes if route.path != "/v1/todos/batch"]
    create = todo.commands["create"]
    monkeypatch.setattr(create, "params", [each for each in create.params if "--payload" not in each.opts])
    monkeypatch.setattr(Client, "get", lambda self, id, queue: None)
    assert set(await find_breaks(post, anna)) >= {
        "removed: route POST /v1/todos/batch",
        "removed: command postroom todo create > --payload",
        "removed: python postroom.Client.get is async",
        "now required: python postroom.Client.get > queue",
    }


def test_every_export_is_in_the_manual():
    exports = [f"python postroom.{name}" for name in import_module("postroom").__all__]
    assert select_documented([*exports, "python postroom.Undescribed"]) == exports


@pytest.mark.parametrize("name", ["desk", "daemon", "todos.service", "compat"])
def test_an_old_module_does_not_import(name):
    with pytest.raises(ImportError):
        import_module(f"postroom.{name}")


@pytest.mark.parametrize(
    ("words", "error"),
    [(["endpoints"], "there is no command postroom endpoints"), (["serve", "--socket", "x"], "No such option")],
)
def test_an_old_command_line_gets_the_ordinary_error(tmp_path, words, error):
    assert error in in_process.refuse(tmp_path, *words, POSTROOM_API="0.1")
