"""A checker of another version than the daemon's decides nothing."""

import pytest

from engines import on_sqlite
from postroom.core.version import VERSION, VERSION_HEADER
from postroom.errors import Conflict
from work_queue.checks.conftest import REPORT


@on_sqlite
async def test_its_verdict_finishes_no_todo_and_it_cannot_unregister(ann, person):
    todo = await ann.claim(await person.create("inbox", "X"))
    await ann.propose(todo)
    request = await ann.next_request()
    answer = {"work": {"agent": "ann", "verdict": "passed"}, "text": "It has passed.", "report": REPORT}

    person.http.headers[VERSION_HEADER] = "7.0"
    for call in (("PUT", f"/answers/{request['id']}", answer), ("GET", ""), ("DELETE", "")):
        with pytest.raises(Conflict, match=r"the checker runs Postroom 7\.0"):
            await ann.call_as_checker(*call)

    assert (await person.get(todo)).state == "claimed"
    [problem] = (await person.request("GET", "/v1/status"))["problems"]
    assert "the checker runs Postroom 7.0" in problem["why"]
    person.http.headers[VERSION_HEADER] = VERSION
    assert await ann.requests() == [request]


@on_sqlite
async def test_its_launch_is_refused_for_the_version_whatever_it_sends(person):
    with pytest.raises(Conflict, match="this launch runs an earlier Postroom"):
        await person.request("POST", "/v1/checkers", {"protocol": 2})
