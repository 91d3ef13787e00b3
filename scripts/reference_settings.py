"""Render docs/reference/settings.md from the settings models and their attribute docstrings."""

import ast
import inspect
import json
from collections.abc import Iterator
from dataclasses import fields, is_dataclass
from itertools import pairwise
from typing import Any, get_args

from pydantic import BaseModel, create_model

from interface import setting_variables
from postroom.agents.delivery.programs import Program
from postroom.core.settings import Settings
from postroom.sources.settings import Source

INTERNAL = {"origin"}
COMPUTED_DEFAULTS = {"data": "see [Files](#files)", "config": "see [Files](#files)"}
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
            return f"array of {describe_type(items)}"
        case {"type": "object"} | {"$ref": _}:
            return "table"
    bounds = ", ".join(f"{sign} {schema[key]}" for key, sign in BOUNDS.items() if key in schema)
    return f"{schema.get('format', schema.get('type', 'any'))} {bounds}".strip()


def describe(model: type[BaseModel], title: str, prefix: str = "") -> Iterator[str]:
    """Yield the section of a TOML table, then those of its nested tables."""
    schemas, docstrings = model.model_json_schema()["properties"], attribute_docstrings(model)
    variables = setting_variables()
    rows, nested = [], []
    for name, field in model.model_fields.items():
        key = field.alias or name
        if (path := prefix + key) in INTERNAL:
            continue
        schema, text = schemas[key], docstrings.get(name) or field.description or ""
        default = "required" if field.is_required() else ""
        if table := SEPARATELY_VALIDATED.get(path) or nested_model(field.annotation):
            nested += describe(table, f"`[[{path}]]`" if schema.get("type") == "array" else f"`[{path}]`", f"{path}.")
        elif schema.get("default") is not None:
            default = f"`{json.dumps(schema['default'], ensure_ascii=False)}`"
        if path in variables:
            text += f" Variable: `{variables[path]}`."
        cells = [f"`{key}`", describe_type(schema), COMPUTED_DEFAULTS.get(path, default), text]
        rows.append("| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |")
    yield "\n".join([f"## {title}\n", "| Key | Type | Default | Description |", "| --- | --- | --- | --- |", *rows])
    yield from nested


def render() -> str:
    sections = [*describe(Settings, "`postroom.toml`"), *describe(Program, "`[NAME]` in `programs.toml`", "NAME.")]
    return "\n\n".join(sections) + "\n"
