"""The HTTP and MCP interfaces of release 0.1, as recorded by `scripts/release_api_0_1.py`."""

import json
import re

import httpx2
import pytest

from patience import PATIENCE_S
from postroom.compat.http.route import fields_of, find_route
from postroom.compat.mcp.tools import TOOLS
from release_api_0_1 import FOLDER, SETTINGS, field_names, play

OPAQUE = {"lease_id", "next_cursor", "oldest_pending_age_s", "target", "reach", "digest", "headers"}
PROSE = {"message", "hint", "how", "detail", "trace", "verification", "content"}
EXPECTED = re.compile(
    "|".join(
        (
            r"was 'ci/w', is '(w|ci)'",
            r"source was 'mcp', is 'api'",
            r"last_failure_reason was 'a mistake'",
            r"subscribers.endpoint_id was",  # a subscription needs no endpoint
            r"m2/retry .*(state was 'pending'|round was 1)",  # only until 0.1's next delivery round
            r"error.message_id is missing",
            r"events?.title was",  # worded by the provider
            r"replay.*todos.created was False",
            r"/hooks/gh .*: .todos",
        )
    )
)
CORE = ("/health", "/ready", "/v1/openapi.json", "/swarm/", "/hooks/")


@pytest.fixture
def settings(settings):
    settings.config.write_text(SETTINGS)
    return settings


def compare(old, new, path=""):
    """Yield what a program of 0.1 would miss in today's response."""
    key = path.rpartition(".")[2]
    if key in OPAQUE or (key in PROSE and not isinstance(old, dict)):
        old, new = old is None, new is None
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            yield from compare(value, new[key], f"{path}.{key}") if key in new else [f"{path}.{key} is missing"]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for pair in zip(old, new, strict=True):
            yield from compare(*pair, path)
    elif old != new:
        yield f"{path} was {old!r}, is {new!r}"


async def test_responses_are_as_recorded(post):
    async with httpx2.AsyncClient(
        base_url="http://localhost/v0.1",
        transport=httpx2.AsyncHTTPTransport(uds=str(post.settings.socket)),
        headers={"authorization": f"Bearer {post.settings.token_file.read_text()}"},
        timeout=PATIENCE_S,
    ) as client:
        steps = await play(client)
    recorded = map(json.loads, (FOLDER / "api-responses.jsonl").read_text().splitlines())
    changes = [
        f"{request[:50]}: {change}"
        for (request, new), old in zip(steps, recorded, strict=True)
        for change in compare(old, new)
    ]
    unexpected = [change for change in changes if not EXPECTED.search(change)]
    assert not unexpected, "\n".join(unexpected)


def test_every_route_tool_and_input_is_accepted():
    missing = []
    for method, path, *inputs in map(str.split, (FOLDER / "api-inputs.txt").read_text().splitlines()):
        if not path.startswith(CORE):
            schema = fields_of(
                TOOLS[path] if method == "TOOL" else find_route(method, path)[0].handler
            ).model_json_schema()
            inputs = [name for name in inputs if not re.match(r"rules?\.", name)]  # checked by the settings parser
            missing += [(method, path, name) for name in set(inputs) - set(field_names(schema, schema))]
    assert not missing
