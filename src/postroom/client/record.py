"""A JSON object of the API that is both a dictionary and a typed object."""

import inspect
from collections.abc import Callable
from datetime import datetime
from enum import Enum
from types import NoneType, UnionType
from typing import Any, get_args, get_origin


class Record(dict[str, Any]):
    """Each annotation of a subclass becomes a property that converts its field on access, so construction is a copy.

    A datetime attribute `x_time` reads the field `x_at`.
    """

    def __init_subclass__(cls) -> None:
        for name, annotation in inspect.get_annotations(cls).items():
            if name not in vars(cls):
                key = name.removesuffix("_time") + "_at" if name.endswith("_time") else name
                setattr(cls, name, _field(key, _converter(annotation)))


def _field(key: str, convert: Callable[[Any], Any] | None) -> property:
    def read(record: Record) -> Any:
        try:
            value = record[key]
        except KeyError:
            raise AttributeError(f"this {type(record).__name__} was fetched without its {key}") from None
        return convert(value) if convert and value is not None else value

    def write(record: Record, value: Any) -> None:
        record[key] = value.isoformat() if isinstance(value, datetime) else value

    return property(read, write)


def _converter(annotation: Any) -> Callable[[Any], Any] | None:
    if get_origin(annotation) is list and (convert := _converter(get_args(annotation)[0])):
        return lambda items: list(map(convert, items))
    if datetime in (annotation, *get_args(annotation)):
        return datetime.fromisoformat
    if isinstance(annotation, UnionType) and get_args(annotation)[1:] == (NoneType,):
        annotation = get_args(annotation)[0]
    return annotation if isinstance(annotation, type) and issubclass(annotation, Record | Enum) else None
