"""Record the HTTP and MCP interfaces of release 0.1, and its responses to `tests/release/0.1.0/api-requests.txt`.

Usage: python scripts/release_api_0_1.py URL ADMIN_TOKEN, against a new 0.1 daemon whose settings file is `SETTINGS`.
"""

import asyncio
import hmac
import json
import re
import sys
from collections.abc import Iterator
from functools import reduce
from pathlib import Path
from typing import Any

import httpx2

FOLDER = Path(__file__).parents[1] / "tests/release/0.1.0"
SECRET = "a-secret-that-is-long-enough-for-both"
SETTINGS = f'[[source]]\nname = "gh"\nprovider = "github"\nqueue = "hooks"\nsecrets = ["{SECRET}"]\n'
SETTINGS += '[[source.rule]]\nname = "all"\nqueue = "hooks"\n'
STEP = re.compile(r"(?:(\w+) = )?(?:as (\w+) )?(?:key (\w+) )?([A-Z]+) (\S+) ?(.*)")
VARYING = {r"\d{4}-\d\d-\d\dT[\d:.]+Z": "TIME", r"\b(td|ev|ep|dl|msg|tk)_[\w-]{16,}": r"\1_"}


async def rpc(client: httpx2.AsyncClient, method: str, params: Any, headers: Any = ()) -> Any:
    request = {"jsonrpc": "2.0", "id": 1, "method": method, "params": params}
    headers = {"accept": "application/json, text/event-stream", **dict(headers)}
    response = (await client.post("/mcp", json=request, headers=headers)).json()
    return response.get("result", response)


async def _send(client: httpx2.AsyncClient, method: str, path: str, body: str, headers: dict[str, str]) -> list[Any]:
    if method == "TOOL":
        result = await rpc(client, "tools/call", {"name": path, "arguments": json.loads(body or "{}")}, headers)
        return [result.get("isError", False), result["structuredContent"]]
    if method == "READ":
        return [False, json.loads((await rpc(client, "resources/read", {"uri": path}, headers))["contents"][0]["text"])]
    if path.startswith("/hooks/"):
        signature = "sha256=" + hmac.digest(SECRET.encode(), body.encode(), "sha256").hex()
        headers = {"x-github-event": "issues", "x-github-delivery": "d1", "x-hub-signature-256": signature}
    response = await client.request(method, path, content=body, headers={"content-type": "application/json"} | headers)
    return [response.status_code, response.json()]


async def play(client: httpx2.AsyncClient) -> list[tuple[str, Any]]:
    """Return each request with its status and response, without ids and times."""
    saved: dict[str, Any] = {}

    def look_up(match: re.Match[str]) -> str:
        return str(reduce(lambda value, key: value[int(key) if key.isdigit() else key], match[1].split("."), saved))

    steps = []
    for line in (FOLDER / "api-requests.txt").read_text().splitlines():
        if line and not line.startswith("#"):
            name, token, key, method, path, body = STEP.fullmatch(re.sub(r"<([\w.]+)>", look_up, line)).groups()
            headers = {"authorization": f"Bearer {saved[token]['secret']}"} if token else {}
            answer = await _send(client, method, path, body, headers | ({"idempotency-key": key} if key else {}))
            saved[name], text = answer[1], json.dumps(answer)
            for pattern, replacement in VARYING.items():
                text = re.sub(pattern, replacement, text)
            steps.append((line, json.loads(text)))
    return steps


def field_names(schema: dict[str, Any], root: dict[str, Any], prefix: str = "") -> Iterator[str]:
    """List the fields of a JSON schema, nested ones as `items.id`."""
    if "$ref" in schema:
        schema = reduce(dict.__getitem__, schema["$ref"].split("/")[1:], root)
    for inner in filter(None, (*schema.get("anyOf", ()), schema.get("items"))):
        yield from field_names(inner, root, prefix)
    for name, field in schema.get("properties", {}).items():
        yield prefix + name
        yield from field_names(field, root, f"{prefix}{name}.")


async def list_inputs(client: httpx2.AsyncClient) -> list[str]:
    """Return a line for each route and tool, with the names of its inputs."""
    document, lines = (await client.get("/v1/openapi.json")).json(), []
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            names = [each["name"] for each in operation.get("parameters", ()) if each.get("in") == "query"]
            for content in operation.get("requestBody", {}).get("content", {}).values():
                names += field_names(content.get("schema", {}), document)
            lines.append(" ".join([method.upper(), path, *names]))
    tools = (await rpc(client, "tools/list", {}))["tools"]
    return lines + [" ".join(["TOOL", tool["name"], *tool["inputSchema"]["properties"]]) for tool in tools]


async def record(url: str, token: str) -> None:
    async with httpx2.AsyncClient(
        base_url=url, headers={"authorization": f"Bearer {token}"}, trust_env=False
    ) as client:
        (FOLDER / "api-inputs.txt").write_text("\n".join(await list_inputs(client)) + "\n")
        responses = [json.dumps(response, separators=(",", ":")) for _, response in await play(client)]
        (FOLDER / "api-responses.jsonl").write_text("\n".join(responses) + "\n")


if __name__ == "__main__":
    asyncio.run(record(*sys.argv[1:]))
