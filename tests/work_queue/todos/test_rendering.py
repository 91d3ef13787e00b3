"""The shortcuts on the way from a row to its caller give what the general way would."""

from datetime import UTC, datetime, timedelta

import pytest
from pydantic import TypeAdapter
from pydantic_core import to_json

from postroom.core.check_requests import KnownCheck
from postroom.core.requirements import Requirement
from postroom.core.work import Work
from postroom.queue.todos.model import Attempt, Created, Predecessor, Question, Rejection, Todo
from postroom.queue.todos.rows import COLUMNS, read_todo

OPTIONS = [
    {},
    {"payload": {"text": "é\n\"'", "numbers": [2**70, 0.1, None]}, "kind": "fix", "priority": -3, "assignee": "anna"},
    {"payload": "null", "max_attempts": 7, "trusted": False},
    {"payload": False, "delay_s": 40.5},
    {"available_at": datetime.now(UTC) + timedelta(days=1)},
    {"available_at": datetime.now(UTC) - timedelta(days=1), "delay_s": 60},
]


@pytest.mark.parametrize("at_once", [False, True])
async def test_a_created_todo_is_returned_as_it_is_stored(anna, at_once):
    new = [{"queue": "q", "title": "t", **options} for options in OPTIONS]
    created = await anna.create_many(new) if at_once else [await anna.create(**each) for each in new]
    assert created == [await anna.get(todo.id) for todo in created]
    assert [todo.payload for todo in created] == [options.get("payload") for options in OPTIONS]
    assert created[3].available_time - created[3].created_time == timedelta(seconds=40.5)


def test_each_column_reaches_the_field_of_its_name():
    converted = {"trusted": True, "work": None, "requirements": ()}
    row = {column: column for column in COLUMNS} | converted
    todo = read_todo(tuple(row.values()))
    assert {column: getattr(todo, column) for column in COLUMNS} == row


def test_as_json_agrees_with_pydantic():
    names = [name for name in Todo.__dataclass_fields__ if name not in ("work", "requirements")]
    distinct = Todo(**{name: 1000 * place if name.endswith("_at") else name for place, name in enumerate(names, 1)})
    distinct.work = Work(agent="anna", verdict="passed")
    distinct.requirements = (Requirement(number=1, text="Tax", author="anna"),)
    distinct.check = KnownCheck(command="pytest")
    distinct.warnings = ("left over",)
    distinct.payload, distinct.result, distinct.next_retry_at = '{"a": [1]}', "0", 5
    distinct.attempts = (Attempt("td", "anna", 1, 2, "failed", "why"),)
    distinct.rejections = (Rejection("anna", 1, "test_tax fails"),)
    distinct.questions = (Question("td", "Which?", "anna", 1, None, None, None),)
    distinct.after = (Predecessor("td", "q", "t", "done", "hold", "merge", True, None, "[]", False),)
    empty = Todo(*[None] * 26, 0, 0, None, None)
    for value in (distinct, empty, Created(distinct, True)):
        expected = TypeAdapter(type(value)).dump_python(value, mode="json", warnings=False)
        assert to_json(value.as_json()) == to_json(expected)
