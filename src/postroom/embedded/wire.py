"""Validate arguments and render results exactly as the HTTP API does."""

import inspect
from collections.abc import Awaitable, Callable
from dataclasses import fields as dataclass_fields
from functools import cache, cached_property
from operator import attrgetter
from typing import Any, get_args

from pydantic import BaseModel, PlainSerializer, TypeAdapter, ValidationError, create_model
from pydantic.fields import FieldInfo

from postroom.errors import Invalid
from postroom.fields import Input
from postroom.text import explain
from postroom.todos.model import Todo


class Operation:
    """A handler whose parameters after the first are validated. A model parameter takes all remaining fields."""

    def __init__(self, handler: Callable[..., Awaitable[Any]]) -> None:
        self.handler = handler
        self.body: tuple[str, type[BaseModel]] | None = None
        self.named: dict[str, Any] = {}
        for each in list(inspect.signature(handler).parameters.values())[1:]:
            if isinstance(each.annotation, type) and issubclass(each.annotation, BaseModel):
                self.body = each.name, each.annotation
            else:
                self.named[each.name] = each.annotation, ... if each.default is each.empty else each.default

    @cached_property
    def _model(self) -> type[BaseModel]:
        return create_model("Arguments", __base__=Input, **self.named)

    async def __call__(self, context: object, fields: dict[str, Any]) -> Any:
        arguments: dict[str, Any] = {}
        try:
            if self.named:
                named = {name: fields.pop(name) for name in self.named if name in fields}
                arguments |= vars(self._model.model_validate(named))
            if self.body:
                name, model = self.body
                arguments[name] = model.model_validate(fields)
        except ValidationError as error:
            first = error.errors()[0]
            raise Invalid(explain(first), field=".".join(map(str, first["loc"])) or None) from None
        return render(await self.handler(context, **arguments))


def render(value: Any) -> Any:
    """Return a service's result as a JSON value. A dictionary is taken to be one already."""
    if type(value) is Todo:
        return render_todo(value)
    if isinstance(value, list | tuple):
        return list(map(render, value))
    if value is None or isinstance(value, dict):
        return value
    return _adapter(value.__class__).dump_python(value, mode="json")


def render_todo(todo: Todo) -> dict[str, Any]:
    """Apply the model's serializers without pydantic, which takes several times as long."""
    rendered = _EMPTY.copy()
    rendered.update(zip(_EMPTY, _read_fields(todo), strict=True))
    for name, serialize in _SERIALIZERS:
        if (value := rendered[name]) is not None:
            rendered[name] = serialize(value)
    for name in _TUPLES:
        rendered[name] = render(value) if (value := rendered[name]) else []
    return rendered


@cache
def _adapter(kind: type) -> TypeAdapter[Any]:
    return TypeAdapter(kind)


def _find(kind: type, annotation: Any) -> list[Any]:
    """Return the metadata of a kind at any depth of an annotation."""
    if isinstance(annotation, kind):
        return [annotation]
    return [found for part in get_args(annotation) for found in _find(kind, part)]


_FIELDS = [each for each in dataclass_fields(Todo) if not any(info.exclude for info in _find(FieldInfo, each.type))]
_EMPTY: dict[str, Any] = {each.name: None for each in _FIELDS}
_SERIALIZERS = [(each.name, found.func) for each in _FIELDS for found in _find(PlainSerializer, each.type)]
_TUPLES = [each.name for each in _FIELDS if each.default == ()]
_read_fields = attrgetter(*_EMPTY)
