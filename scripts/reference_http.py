"""Render the tables of docs/reference/http.md from the daemon's OpenAPI document."""

import re
from pathlib import Path
from typing import Any

from postroom.core.settings import Settings
from postroom.server.app import create_app

NOWHERE = Path("/nonexistent")
document = create_app(Settings(data=NOWHERE, config=NOWHERE)).openapi()
schemas: dict[str, Any] = document["components"]["schemas"]


def find_schemas(part: Any) -> list[str]:
    """Return the names of the schemas that a part of the document refers to."""
    return re.findall(r"schemas/([\w-]+)'", str(part))


def list_fields(schema: dict[str, Any]) -> str:
    """Return the fields of an object, the required ones first and in bold."""
    required = schema.get("required", [])
    names = sorted(schema["properties"], key=lambda name: name not in required)
    return ", ".join(f"**{name}**" if name in required else name for name in names)


def describe(method: str, path: str, operation: dict[str, Any]) -> str:
    """Return one request as a row of a table."""
    query = [each["name"] for each in operation.get("parameters", []) if each["in"] == "query"]
    body = [list_fields(schemas[name]) for name in find_schemas(operation.get("requestBody"))]
    answer = next(answer for status, answer in operation["responses"].items() if status.startswith("2"))
    kind = "".join(f"{'list of ' if 'array' in str(answer) else ''}{name}" for name in find_schemas(answer))
    return f"| `{method.upper()} {path}` | {operation['description']} | {', '.join(query + body)} | {kind} |"


def find_request_only() -> set[str]:
    """Return the names of the schemas that are only bodies of requests, whose fields the requests' rows have."""
    operations = [operation for methods in document["paths"].values() for operation in methods.values()]
    bodies = find_schemas([operation.get("requestBody") for operation in operations])
    elsewhere = find_schemas([schemas, *(operation["responses"] for operation in operations)])
    return set(bodies) - set(elsewhere)


def render() -> str:
    """Return the tables."""
    parts: dict[str, list[str]] = {}
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            row = describe(method, path, operation)
            parts.setdefault(operation.get("tags", ["state"])[0], []).append(row)
    head = "| Request | Description | Fields | Response |\n| --- | --- | --- | --- |"
    tables = ["\n".join([f"## {name.capitalize()}\n", head, *rows]) for name, rows in parts.items()]
    request_only = find_request_only()
    named = [name for name in schemas if name not in request_only and not re.search("-|ValidationError", name)]
    objects = [
        f"| {name} | {', '.join(schemas[name]['properties'])} |" for name in named if "properties" in schemas[name]
    ]
    last = "\n".join(["## Objects\n", "| Object | Fields |\n| --- | --- |", *objects])
    return "\n\n".join([*tables, last]) + "\n"
