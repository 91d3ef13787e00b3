"""No route, tool or resource of 0.1 shows or changes what a token may not use, even with `open = true`."""

import re

import httpx2
import pytest

from postroom.compat.http.route import ROUTES, fields_of
from postroom.compat.mcp.tools import TOOLS
from postroom.compat.settings.file import enable
from postroom.core.auth.model import Caller, RunScope
from postroom.core.settings_loader import load

SETTINGS = """
open = true
source = [{ name = "forge", provider = "github", queue = "private", insecure = true }]
"""
SECRET = "classified"


@pytest.fixture
def settings(tmp_path):
    enable()
    (tmp_path / "postroom.toml").write_text(SETTINGS)
    return load({}, {"POSTROOM_DATA": str(tmp_path), "XDG_CONFIG_HOME": str(tmp_path)})


async def identify_run(digest):
    scope = RunScope(id="run_1", runner="r", todo_id="td_1", delegate_to=frozenset())
    return Caller(name="r-1", role="agent", token="run:r-1", run=scope, trusted_only=True)


def requests(ids, values):
    """Yield every old call for each id: with all the values that it takes, and with none."""

    def rpc(method, **params):
        return "POST", "/mcp", {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}

    def arguments(handler, **more):
        names = {field.alias or name for name, field in fields_of(handler).model_fields.items()}
        return [{key: each[key] for key in each.keys() & names} for each in (values | more, more)]

    for id in ids:
        parameters = {"name": "private", "source": "forge", "subscriber": "anna", "id": id, "delivery_id": id}
        for route in ROUTES:
            for given in arguments(route.handler, wait_s=0) if route.path != "/stream" else ():
                yield route.method, re.sub(":path", "", route.path).format_map(parameters), given
        for name, tool in TOOLS.items():
            for given in arguments(tool, wait_s=0, id=id):
                yield rpc("tools/call", name=name, arguments=given)
    for uri in ("queue://private", "inbox://anna"):
        yield rpc("resources/read", uri=uri)


@pytest.mark.parametrize("is_run", [False, True], ids=["restricted", "run"])
async def test_a_token_gains_nothing(post, anna, is_run):
    async with httpx2.AsyncClient(transport=httpx2.ASGITransport(post.app), base_url="http://localhost/v0.1") as http:
        body = {"action": "opened", "issue": {"number": 1, "title": SECRET}, "repository": {"full_name": "a/b"}}
        await http.post("/hooks/forge", json=body, headers={"x-github-event": "issues"})
        [held] = await anna.claim_next()
        waiting = await anna.create("private", SECRET, payload=SECRET, idempotency_key="k", trusted=False)
        endpoint = await anna.post.attach("channel", {}, name="anna")
        message = (await anna.send(SECRET, recipient="anna")).message
        token = (await http.post("/v1/tokens", json={"name": "ci", "queues": ["public/*"]})).json()["secret"]
        post.app.state.auth.identify_run = identify_run
        http.headers = {"authorization": "run" if is_run else token, "accept": "application/json, text/event-stream"}

        async def observe():
            todos = [dict(await anna.get(todo), lease_expires_at=None) for todo in (held, waiting)]
            return todos, await anna.get_message(message.id), await anna.list_queues(), await anna.post.channels()

        before, shown = await observe(), ""
        assert SECRET in held.title
        values = {"queue": "private", "queues": ["private"], "title": "T", "idempotency_key": "k", "paused": True}
        values |= {"lease_id": "ls_1", "result": 1, "worker": "anna", "for": "anna", "endpoint": "anna", "since": "s.9"}
        calls = requests([held.id, waiting.id, held.event_id, message.id, endpoint.id], values)
        for method, path, given in {repr(call): call for call in calls}.values():
            response = await http.request(method, path, **{"params" if method == "GET" else "json": given})
            assert response.status_code < 500, (method, path, given)
            assert not re.search(f"{SECRET}|{held.lease_id}", response.text), (method, path, given)
            shown += response.text
        assert "structuredContent" in shown
        assert ("withheld until approved" in shown) == is_run
        assert await observe() == before
