"""Validate arguments and render results exactly as the HTTP API does."""

import inspect
from collections.abc import Awaitable, Callable
from functools import cache, cached_property
from typing import Any

from pydantic import BaseModel, TypeAdapter, ValidationError, create_model

from postroom.core.fields import Input
from postroom.core.text import explain
from postroom.errors import Invalid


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
    if not value or isinstance(value, dict):
        return value
    if not isinstance(value, list):
        return render([value])[0]
    return _list_adapter(value[0].__class__).dump_python(value, mode="json")


@cache
def _list_adapter(kind: type) -> TypeAdapter[Any]:
    return TypeAdapter(list[kind])  # type: ignore[valid-type]
