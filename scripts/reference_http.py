"""Render the tables of docs/reference/http.md from the daemon's OpenAPI document."""

import re
from pathlib import Path
from typing import Any

from postroom.core.settings import Settings
from postroom.server.app import create_app

NOWHERE = Path("/nonexistent")
OUTPUT = "-Output"
"""FastAPI adds this to the name of a schema that occurs in requests too."""
NESTED_NOTE = (
    "`/openapi.json` also has the objects that are nested in these. "
    "The [Python reference](python.md#types) explains the fields of todos, plans and messages.\n"
)
INTERNAL_NOTE = (
    "Only Postroom's own commands, checkers and supervisors call these routes, and any release may change them. "
    "They require the daemon's version in the header `Postroom-Version`, and otherwise answer 409. "
    "`/openapi.json` marks them with `x-internal`.\n"
)
document = create_app(Settings(data=NOWHERE, config=NOWHERE)).openapi()
schemas: dict[str, Any] = document["components"]["schemas"]


def find_schemas(part: Any) -> list[str]:
    """Return the names of the schemas that a part of the document refers to."""
    return re.findall(r"schemas/([\w-]+)'", str(part))


def find_answer(operation: dict[str, Any]) -> Any:
    """Return a request's successful response."""
    return next(answer for status, answer in operation["responses"].items() if status.startswith("2"))


def list_fields(schema: dict[str, Any]) -> str:
    """Return the fields of an object, the required ones first and in bold."""
    required = schema.get("required", [])
    names = sorted(schema["properties"], key=lambda name: name not in required)
    return ", ".join(f"**{name}**" if name in required else name for name in names)


def describe(method: str, path: str, operation: dict[str, Any]) -> str:
    """Return one request as a row of a table."""
    query = [each["name"] for each in operation.get("parameters", []) if each["in"] == "query"]
    body = [list_fields(schemas[name]) for name in find_schemas(operation.get("requestBody"))]
    answer = find_answer(operation)
    kind = "".join(f"{'list of ' if 'array' in str(answer) else ''}{name}" for name in find_schemas(answer))
    description = " ".join(operation["description"].split())
    return f"| `{method.upper()} {path}` | {description} | {', '.join(query + body)} | {kind.removesuffix(OUTPUT)} |"


def find_objects() -> list[str]:
    """Return the names of the schemas that the rows name as responses, and of the items in batches of todos."""
    names = set()
    for methods in document["paths"].values():
        for operation in methods.values():
            if not operation.get("x-internal"):
                names.update(find_schemas(find_answer(operation)))
            if operation.get("tags") == ["todos"]:
                for body in find_schemas(operation.get("requestBody")):
                    names.update(find_schemas(schemas[body]))
    return sorted(name for name in names if "properties" in schemas[name] and not name.endswith("-Input"))


def render() -> str:
    """Return the tables."""
    parts: dict[str, list[str]] = {}
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            row = describe(method, path, operation)
            parts.setdefault(operation.get("tags", ["state"])[0], []).append(row)
    head = "| Request | Description | Fields | Response |\n| --- | --- | --- | --- |"
    internal = parts.pop("internal")
    tables = ["\n".join([f"## {name.capitalize()}\n", head, *rows]) for name, rows in parts.items()]
    tables.append("\n".join(["## Internal\n", INTERNAL_NOTE, head, *internal]))
    objects = [f"| {name.removesuffix(OUTPUT)} | {', '.join(schemas[name]['properties'])} |" for name in find_objects()]
    last = "\n".join(["## Objects\n", NESTED_NOTE, "| Object | Fields |\n| --- | --- |", *objects])
    return "\n\n".join([*tables, last]) + "\n"
