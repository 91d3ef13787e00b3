"""The public names and types."""

import copy
import inspect
import json
import pickle
import subprocess
import sys
from dataclasses import fields
from datetime import UTC, datetime

import pytest
from pydantic import TypeAdapter

import postroom
from patience import PATIENCE_S
from postroom import Client, NewTodo, Queue, SyncClient, Todo
from postroom.queue.queues.model import QueueChanges
from postroom.queue.todos import model, requests


def test_a_todo_is_a_real_dictionary():
    plain = {"id": "td_1", "state": "done", "created_at": "2027-01-05T09:00:00.000Z", "attempts": [{"note": "no"}]}
    todo = Todo(plain)
    assert json.loads(json.dumps(todo)) == {**todo} == todo | {} == todo == plain
    assert todo.created_time == datetime(2027, 1, 5, 9, tzinfo=UTC)
    assert pickle.loads(pickle.dumps(todo)).attempts[0].note == copy.deepcopy(todo).attempts[0].note == "no"
    todo["title"], todo.kind = "Build", "build"
    assert (todo.title, todo["kind"]) == ("Build", "build")
    with pytest.raises(AttributeError, match="without its payload"):
        _ = todo.payload


def test_the_types_cover_the_fields_of_the_api():
    served = TypeAdapter(model.Todo).json_schema(mode="serialization")["properties"]
    assert {name.replace("_time", "_at") for name in Todo.__annotations__} == {*served, "created"}
    accepted = set(requests.NewTodo.model_fields)
    assert accepted == {field.name for field in fields(NewTodo)}
    assert accepted <= set(inspect.signature(Client.create).parameters)
    assert set(QueueChanges.model_fields) <= {*inspect.signature(Client.update_queue).parameters} & {
        *Queue.__annotations__
    }


def test_the_sync_client_has_every_verb():
    groups = [vars(base) for base in Client.__mro__[1:]]
    verbs = {name for group in groups for name in group if not name.startswith("_")}
    assert "create" in verbs
    assert verbs - set(vars(SyncClient)) == set()


def test_public_names_are_imported_on_demand(tmp_path):
    assert all(getattr(postroom, name) for name in postroom.__all__)
    program = """if True:
        import sys, postroom
        assert not {"asyncio", "pydantic_core"} & set(sys.modules)
        postroom.SyncClient(postroom.connect("sqlite:///new/jobs.db")).create("q", "never closed")
        assert not {"fastapi", "starlette", "aiohttp", "httpx2", "psycopg"} & set(sys.modules)
    """
    run = subprocess.run(
        [sys.executable, "-c", program], cwd=tmp_path, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert (run.returncode, run.stderr) == (0, "")
