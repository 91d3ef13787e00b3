"""Generate a request for every route and MCP tool."""

import json
import re
from collections.abc import Iterator, Sequence
from itertools import product
from typing import Any, NamedTuple
from urllib.parse import urlencode

import httpx2
from fastapi import FastAPI
from mcp_types import Tool
from starlette.routing import Mount, Route

from postroom.core.version import VERSION, VERSION_HEADER

OPEN = {
    "/health": "says only that the daemon runs",
    "/ready": "says only whether it can do its work",
    "/openapi.json": "is the same for everybody",
    "/static": "is the same for everybody",
}
"""What anybody on this machine may read without a token."""


class Call(NamedTuple):
    """A request that would do something if it were allowed."""

    name: str
    """The route or tool."""
    method: str
    path: str
    body: str = ""


def fill(schema: Any, known: dict[str, Any], schemas: Any, whole: bool, name: str = "") -> Any:
    """Return what a JSON schema allows, with all fields or only those that have to be there.

    A field that is called like something known gets that, and is left out if it is None.
    """
    schema = schemas[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
    match schema:
        case _ if name in known:
            return known[name]
        case {"const": value} | {"enum": [value, *_]}:
            return value
        case {"anyOf": [first, *_]}:
            return fill(first, known, schemas, whole, name)
        case {"properties": dict(fields)}:
            wanted = [field for field in fields if whole or field in (*schema.get("required", ()), "wait_s", "to")]
            return {
                field: fill(fields[field], known, schemas, whole, field)
                for field in wanted
                if known.get(field, "") is not None
            }
        case {"type": "array", "items": item}:
            return [fill(item, known, schemas, whole, name.removesuffix("s"))]
    simple = {"integer": schema.get("minimum", 1), "number": schema.get("minimum", 1), "boolean": True, "object": {}}
    return simple.get(schema.get("type"), "2030-01-01T00:00:00Z" if schema.get("format") == "date-time" else "x")


def list_calls(app: FastAPI, tools: Sequence[Tool], known: dict[str, Any]) -> Iterator[Call]:
    """Give requests to every route and tool that there is, with all that they take and with what they need."""
    document = app.openapi()
    schemas = document["components"]["schemas"]
    for route, whole in product(app.routes, (True, False)):
        assert isinstance(route, Route | Mount)
        for method in getattr(route, "methods", None) or {"GET"}:
            operation = document["paths"].get(route.path.replace(":path", ""), {}).get(method.lower(), {})
            query = {
                each["name"]: fill(each["schema"], known, schemas, whole, each["name"])
                for each in operation.get("parameters", ())
                if each["in"] == "query" and (whole or each["required"]) and known.get(each["name"], "") is not None
            }
            path = re.sub(r"{(\w+)[^}]*}", lambda found: str(known[found[1]]), route.path)
            path += "/style.css" if isinstance(route, Mount) else f"?{urlencode(query or {'code': 'x'}, True)}"
            content = operation.get("requestBody", {}).get("content", {}).get("application/json")
            body = json.dumps(fill(content["schema"], known, schemas, whole)) if content else urlencode(known)
            if route.path != "/mcp":
                yield Call(route.path, method, path, body if method in ("POST", "PUT", "PATCH") else "")
    for tool, whole in product(tools, (True, False)):
        params = {"name": tool.name, "arguments": fill(tool.input_schema, known, tool.input_schema.get("$defs"), whole)}
        call = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}
        yield Call(tool.name, "POST", "/mcp", json.dumps(call))


async def send(http: httpx2.AsyncClient, call: Call, headers: dict[str, str]) -> tuple[int, str]:
    """Return the status and text of an answer, or only the status if the answer has no end."""
    headers = {"accept": "application/json, text/event-stream", "content-type": "application/json", **headers}
    headers[VERSION_HEADER] = VERSION
    async with http.stream(call.method, call.path, content=call.body, headers=headers) as answer:
        is_endless = answer.headers.get("content-type", "").startswith("text/event-stream")
        return answer.status_code, "" if is_endless else (await answer.aread()).decode()
