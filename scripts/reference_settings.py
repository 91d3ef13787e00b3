"""Render docs/reference/settings.md from the settings models and their attribute docstrings."""

import ast
import inspect
import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, fields, is_dataclass
from itertools import pairwise
from typing import Any, get_args

from pydantic import BaseModel, create_model

from interface import setting_variables
from postroom.checking.recipes.project import RECIPE_SETTINGS
from postroom.core.settings import Settings
from postroom.mail.delivery.programs import Program
from postroom.sources.settings import Source

COMMON = [
    "at_once",
    "daily_budget_usd",
    "issue_budget_usd",
    "runner.program",
    "runner.arguments",
    "runner.instructions",
    "runner.setup",
    "runner.check",
    "runner.copy",
    "runner.environment",
    "runner.sandbox",
    "runner.allow_hosts",
    "runner.reviewer",
    "runner.time_limit_s",
    "source.trigger_label",
    "source.trusted_authors",
]
"""The settings that people edit, which open the page."""
FOUND_BY_INIT = [f"runner.{name}" for name in (*RECIPE_SETTINGS, "provisional", "allow_tools")]
"""What `init` writes as its findings. One that is also common is described there."""
INIT_NOTE = (
    "`init` writes these into the `[[runner]]` as it finds them, and `init --update` may rewrite them. "
    "You should not need to edit them, or the tables of `checks` and `preview` below."
)
INTERNAL = {"origin"}
PROGRAMS_TABLE = "`[NAME]` in `programs.toml`"
COMPUTED_DEFAULTS = {
    "data": "see [Files](#files)",
    "config": "see [Files](#files)",
    "runner.sandbox": "`true`, unless there is a `wrapper`",
}
SEPARATELY_VALIDATED = {"source": Source}
BOUNDS = {"minimum": "≥", "exclusiveMinimum": ">", "maximum": "≤", "exclusiveMaximum": "<"}


def attribute_docstrings(model: type[BaseModel]) -> dict[str, str]:
    docstrings, bases = {}, [each for each in model.__mro__ if each.__module__.startswith("postroom.")]
    for base in reversed(bases):
        for pair in pairwise(ast.parse(inspect.getsource(base)).body[0].body):
            match pair:
                case ast.AnnAssign(target=ast.Name(id=name)), ast.Expr(value=ast.Constant(value=str(text))):
                    docstrings[name] = " ".join(text.split())
    return docstrings


def nested_model(annotation: Any) -> type[BaseModel] | None:
    if inspect.isclass(annotation) and issubclass(annotation, BaseModel):
        return annotation
    if inspect.isclass(annotation) and is_dataclass(annotation):
        declared = {each.name: (each.type, each) for each in fields(annotation)}
        return create_model(annotation.__name__, __base__=(BaseModel, annotation), **declared)
    return next(filter(None, map(nested_model, get_args(annotation))), None)


def describe_type(schema: dict[str, Any]) -> str:
    """Return a JSON schema's type and bounds in TOML's terms."""
    match schema:
        case {"anyOf": options}:
            return " or ".join(describe_type(option) for option in options if option.get("type") != "null")
        case {"enum": values}:
            return ", ".join(f"`{json.dumps(value)}`" for value in values)
        case {"type": "array", "items": items}:
            return f"array of {describe_type(items)}" if "enum" in items else f"{describe_type(items)}[]"
        case {"type": "object"} | {"$ref": _}:
            return "table"
        case {"type": name, "minimum": lowest, "maximum": highest}:
            return f"{name} {lowest}..{highest}"
    bounds = ", ".join(f"{sign} {schema[key]}" for key, sign in BOUNDS.items() if key in schema)
    return f"{schema.get('format', schema.get('type', 'any'))} {bounds}".strip()


@dataclass(frozen=True, kw_only=True)
class Setting:
    """One row of the page."""

    path: str
    """Such as `runner.check`."""
    table: str
    """The heading of its TOML table."""
    type: str
    default: str
    description: str
    own_table: str
    """The heading of the TOML table that this setting is, if it has keys of its own."""


def list_settings(model: type[BaseModel], table: str, prefix: str = "") -> Iterator[Setting]:
    """Yield the settings of a TOML table, then those of its nested tables."""
    schemas = model.model_json_schema()["properties"]
    docstrings = attribute_docstrings(model)
    variables = setting_variables()
    nested: list[Setting] = []
    for name, field in model.model_fields.items():
        key = field.alias or name
        path = prefix + key
        if path in INTERNAL:
            continue
        schema = schemas[key]
        default = "required" if field.is_required() else ""
        heading = ""
        if inner := SEPARATELY_VALIDATED.get(path) or nested_model(field.annotation):
            heading = f"`[[{path}]]`" if schema.get("type") == "array" else f"`[{path}]`"
            nested += list_settings(inner, heading, f"{path}.")
        elif schema.get("default") is not None:
            default = format_value(schema["default"])
        description = docstrings.get(name) or field.description or ""
        if path in variables:
            description += f" Variable: `{variables[path]}`."
        default = COMPUTED_DEFAULTS.get(path, default)
        yield Setting(
            path=path,
            table=table,
            type=describe_type(schema),
            default=default,
            description=description,
            own_table=heading,
        )
    yield from nested


def format_value(value: object) -> str:
    return f"`{json.dumps(value, ensure_ascii=False)}`"


def format_table(settings: Iterable[Setting], *, with_paths: bool = False) -> str:
    rows = ["| Key | Type | Default | Description |", "| --- | --- | --- | --- |"]
    for setting in settings:
        key = setting.path if with_paths else setting.path.rpartition(".")[2]
        cells = [f"`{key}`", setting.type, setting.default, setting.description]
        rows.append("| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |")
    return "\n".join(rows)


def render() -> str:
    listed = [*list_settings(Settings, "`postroom.toml`"), *list_settings(Program, PROGRAMS_TABLE, "NAME.")]
    settings = {setting.path: setting for setting in listed}
    unknown = [path for path in (*COMMON, *FOUND_BY_INIT) if path not in settings]
    if unknown:
        raise SystemExit(f"scripts/reference_settings.py lists settings that do not exist: {', '.join(unknown)}")
    common = [settings.pop(path) for path in COMMON]
    found = [settings.pop(path) for path in FOUND_BY_INIT if path not in COMMON]

    tables: dict[str, list[Setting]] = {}
    introductions = {}
    for setting in settings.values():
        if setting.own_table:
            introductions[setting.own_table] = setting.description
        else:
            tables.setdefault(setting.table, []).append(setting)
    blocks = ["## Common settings", format_table(common, with_paths=True)]
    for heading, rows in tables.items():
        blocks.append(f"## {heading}")
        if heading in introductions:
            blocks.append(introductions[heading])
        blocks.append(format_table(rows))
        if heading == found[0].table:
            blocks += ["### Settings that `init` owns", INIT_NOTE, format_table(found)]
    return "\n\n".join(blocks) + "\n"
