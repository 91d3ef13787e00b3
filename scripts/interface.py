"""List the interface of the installed Postroom, select its documented part, and compare two such listings.

Each entry is a path such as `command postroom todo create > --priority`. Inputs that a caller must supply end with
` (required)`.
"""

import ast
import inspect
import re
from collections.abc import Iterable, Iterator
from importlib.metadata import distribution
from pathlib import Path
from typing import Any

import click
from fastapi import FastAPI

import postroom
import postroom.coordination
from postroom.cli import command, main
from postroom.client import Client
from postroom.core import settings, settings_loader
from postroom.mail.delivery.programs import Program
from postroom.sources.providers import OTHER_NAMES, PROVIDERS
from postroom.sources.settings import Source

REQUIRED = " (required)"
VARIABLE = re.compile(r"(?:\$\{)?((?:POSTROOM|OPENCODE|CLAUDE|CODEX|COPILOT|QWEN|GITA|XDG)_[A-Z_]+)(?::-.*)?")
"""A variable's name, alone or as `${NAME:-DEFAULT}`."""
Schema = dict[str, Any]
ROOT = Path(__file__).parent.parent
NOT_THE_MANUAL = {"internals", "upgrading.md"}


async def list_interface(app: FastAPI, client: Client) -> list[str]:
    """Return all entries, documented or not."""
    entries = {*_routes(app), *await _mcp_tools(client), *_commands(), *_settings(), *_environment()}
    for name in postroom.__all__:
        entries.update(_python_object(f"python postroom.{name}", getattr(postroom, name)))
    for name in ("CoordinationEngineAdapter", "WakeRequest"):
        entries.update(_python_object(f"python postroom.coordination.{name}", getattr(postroom.coordination, name)))
    return sorted(entries)


def select_documented(entries: Iterable[str], root: Path = ROOT) -> list[str]:
    """Return the entries whose names are in the manual. The manual includes the schemas of routes and tools."""
    pages = [page for page in (root / "docs").rglob("*.md") if NOT_THE_MANUAL.isdisjoint(page.parts)]
    words = set(re.findall(r"[\w-]+", "\n".join(page.read_text() for page in [root / "README.md", *pages])))
    selected = []
    for entry in entries:
        path = re.sub(r" \(required\)| is a?sync$| is a (?=\w+$)| at position \d+| > argument \d+|__\w+__", " ", entry)
        kind, *names = re.findall(r"[\w-]+", path)
        if kind in ("route", "tool") or words.issuperset(names):
            selected.append(entry)
    return selected


def breaking_changes(released: Iterable[str], current: Iterable[str]) -> list[str]:
    """Return the entries that are gone, and the inputs that existing callers would now have to supply."""
    old, new = ({each.removesuffix(REQUIRED): each.endswith(REQUIRED) for each in side} for side in (released, current))
    return [f"removed: {name}" for name in old if name not in new] + [
        f"now required: {name}"
        for name, required in new.items()
        if required and not old.get(name) and name.rpartition(" > ")[0] in old
    ]


def _entry(name: str, required: bool) -> str:
    return name + REQUIRED if required else name


def _fields(path: str, schema: Schema, definitions: Schema, *, is_input: bool = True) -> Iterator[str]:
    """List a JSON schema's fields and enum values by path, so that renaming a model changes nothing."""
    if name := schema.get("$ref", "").rpartition("/")[2]:
        schema, definitions = definitions[name], definitions | {name: {}}  # a recursive type is listed once
    yield from (f"{path} = {value}" for value in schema.get("enum", [schema["const"]] if "const" in schema else []))
    for inner in (*schema.get("anyOf", []), *schema.get("oneOf", []), *schema.get("allOf", []), schema.get("items")):
        yield from _fields(path, inner, definitions, is_input=is_input) if inner else ()
    for name, field in schema.get("properties", {}).items():
        yield _entry(f"{path} > {name}", is_input and name in schema.get("required", []))
        yield from _fields(f"{path} > {name}", field, definitions, is_input=is_input)


def _routes(app: FastAPI) -> Iterator[str]:
    def name(method: str, path: str) -> str:
        return f"route {method.upper()} {re.sub('{.*?}', '{}', path)}"

    document = app.openapi()
    definitions = document["components"]["schemas"]
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            if operation.get("x-internal"):
                continue
            route = name(method, path)
            yield route
            for parameter in operation.get("parameters", []):
                if parameter["in"] != "path":
                    entry = f"{route} > {parameter['in']} {parameter['name']}"
                    yield _entry(entry, parameter.get("required", False))
                    yield from _fields(entry, parameter["schema"], definitions)
            for content in operation.get("requestBody", {}).get("content", {}).values():
                yield from _fields(route, content.get("schema", {}), definitions)
            for status, response in operation["responses"].items():
                for content in response.get("content", {}).values() if status.startswith("2") else ():
                    yield from _fields(f"{route} returns", content.get("schema", {}), definitions, is_input=False)


async def _mcp_tools(client: Client) -> list[str]:
    request = {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}
    response = await client.http.post("/mcp", json=request, headers={"accept": "application/json, text/event-stream"})
    entries = []
    for tool in response.json()["result"]["tools"]:
        name, schema = f"tool {tool['name']}", tool["inputSchema"]
        entries += [name, *_fields(name, schema, schema.get("$defs", {}))]
    return entries


def walk_commands(context: click.Context, aliases: Iterable[str] = ()) -> Iterator[click.Context]:
    """Yield the context of a command, then those of all its subcommands."""
    yield context
    if isinstance(group := context.command, click.Group):
        for name in (*group.list_commands(context), *aliases):
            if found := group.get_command(context, name):
                yield from walk_commands(click.Context(found, parent=context, info_name=name), aliases)


def console_scripts() -> Iterator[click.Context]:
    """Yield the root context of each installed script."""
    from postroom.cli.message import pigeon

    roots = {"main": main.postroom, "run_pigeon": pigeon}
    for script in sorted(distribution("postroom").entry_points, key=lambda script: script.name, reverse=True):
        root = roots[script.load().__name__]
        yield click.Context(root, info_name=script.name, **root.context_settings)


def _commands() -> Iterator[str]:
    for context in (each for root in console_scripts() for each in walk_commands(root, command.ALIASES)):
        yield (name := f"command {context.command_path}")
        arguments = [each for each in context.command.params if isinstance(each, click.Argument)]
        for parameter in context.command.params:
            spellings = [*parameter.opts, *parameter.secondary_opts]
            if parameter in arguments:
                spellings = [f"argument {arguments.index(parameter) + 1}"]
            for spelling in spellings:
                yield _entry(f"{name} > {spelling}", parameter.required)
                yield from (f"{name} > {spelling} = {choice}" for choice in getattr(parameter.type, "choices", ()))


def _settings() -> Iterator[str]:
    tables = {"postroom.toml": settings.Settings, "postroom.toml > source": Source, "programs.toml": Program}
    for name, model in tables.items():
        schema = model.model_json_schema()
        yield f"setting {name}"
        yield from _fields(f"setting {name}", schema, schema.get("$defs", {}))
    yield from (f"setting postroom.toml > source > provider = {name}" for name in (*PROVIDERS, *OTHER_NAMES))


def setting_variables() -> dict[str, str]:
    """Return the environment variable of each setting that is a single value."""
    fields = settings.Settings.model_json_schema()["properties"]
    scalars = [
        name for name, field in fields.items() if field.get("type") in ("string", "integer", "number", "boolean")
    ]
    return {name: settings_loader.PREFIX + name.upper() for name in scalars}


def _environment() -> Iterator[str]:
    """List the variables of settings, and those that the source names in a string literal."""
    yield from (f"variable {name}" for name in setting_variables().values())
    for file in Path(postroom.__file__).parent.rglob("*.py"):
        source = file.read_text()
        if not VARIABLE.search(source):  # parsing is slow
            continue
        for node in ast.walk(ast.parse(source)):
            if isinstance(node, ast.Constant) and (match := VARIABLE.fullmatch(str(node.value))):
                yield f"variable {match[1]}"


def _python_object(path: str, value: Any) -> Iterator[str]:
    yield path
    if inspect.isclass(value):
        yield from (
            f"{path} is a {base.__name__}" for base in value.__mro__[1:-1] if not base.__name__.endswith("Verbs")
        )
        own_classes = [base for base in value.__mro__ if base.__module__.startswith("postroom")]
        for name in {name for base in own_classes for name in vars(base)}:
            if not name.startswith("_") or re.fullmatch("__(init|new|call|a?enter|a?iter)__", name):
                yield from _python_object(f"{path}.{name}", getattr(value, name, None))
    elif inspect.isfunction(value) or inspect.ismethod(value):
        yield f"{path} is {'async' if inspect.iscoroutinefunction(value) else 'sync'}"
        for position, parameter in enumerate(inspect.signature(value).parameters.values()):
            if parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
                yield f"{path} > {parameter.kind.description}"
            elif parameter.name not in ("self", "cls", "_cls"):
                yield _entry(f"{path} > {parameter.name}", parameter.default is parameter.empty)
                if parameter.kind != parameter.KEYWORD_ONLY:
                    yield f"{path} > {parameter.name} at position {position}"
