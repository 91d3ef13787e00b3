"""Turn the arguments of a call into JSON values, or name the one that has none."""

import json
import math
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from pydantic_core import to_jsonable_python

from postroom.core.text import MAX_LEVELS, read_json
from postroom.errors import Invalid


class NotJSON(Invalid, TypeError, ValueError):
    """An argument cannot be stored as JSON. Handlers for the errors of `json.dumps` catch it too."""


def _to_json_type(value: Any) -> Any:
    if isinstance(value, Iterator):  # pydantic would consume an open file or a generator
        raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")
    return to_jsonable_python(value, timedelta_mode="float", fallback=json.JSONEncoder().default)


_ENCODER = json.JSONEncoder(allow_nan=False, default=_to_json_type)


def encode(value: Any) -> str:
    """Return ASCII JSON. A timedelta becomes seconds; datetimes, dataclasses and the like follow pydantic."""
    return _ENCODER.encode(value)


def to_fields(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return a deep copy in plain JSON types, without the arguments that are None."""
    fields = {}
    for name, value in arguments.items():
        if value is not None:
            try:
                fields[name] = value if type(value) is str else _plain(value, MAX_LEVELS - 1)
            except (TypeError, ValueError, RecursionError) as error:
                raise NotJSON(f"{name} is not JSON: {error}", field=name) from None
    return fields


def to_rows(name: str, items: Any, convert: Callable[[Any], Any] | None = None) -> list[dict[str, Any]]:
    """Apply `convert` and then `to_fields` to each item of the argument `name`."""
    if not isinstance(items, Iterable):
        raise Invalid(f"{name} must be a list, not {type(items).__name__}", field=name)
    rows = []
    for index, item in enumerate(map(convert, items) if convert else items):
        if not isinstance(item, (dict, Mapping)):
            raise Invalid(f"{name}.{index} cannot be of type {type(item).__name__}", field=f"{name}.{index}")
        try:
            rows.append(to_fields(item))
        except NotJSON as error:
            raise NotJSON(f"{name}.{index}.{error}", field=f"{name}.{index}.{error.field}") from None
    return rows


def _plain(value: Any, levels: int) -> Any:
    kind = type(value)
    if kind is str or kind is bool or value is None:
        return value
    if (kind is int and value.bit_length() <= 64) or (kind is float and math.isfinite(value)):
        return value
    if kind is dict or kind is list:
        if not levels:
            raise ValueError(f"it contains itself, or has more than {MAX_LEVELS - 1} levels")
        if kind is list:
            return [_plain(item, levels - 1) for item in value]
        copy = {}
        for key, item in value.items():
            if type(key) is not str:
                break
            copy[key] = item if type(item) is str else _plain(item, levels - 1)
        else:
            return copy
    converted = read_json(encode(value))
    return _plain(converted, levels) if isinstance(converted, dict | list) else converted
