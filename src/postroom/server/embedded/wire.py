"""Validate an operation's fields exactly as the HTTP API does."""

from functools import cached_property
from typing import Any

from pydantic import BaseModel, ValidationError, create_model

from postroom.core.fields import Input
from postroom.core.operations import Operation, is_model
from postroom.core.text import explain
from postroom.errors import Invalid


class Arguments:
    """Turns fields into the arguments of an operation's handler."""

    def __init__(self, operation: Operation) -> None:
        self.operation = operation
        self.body = next(filter(is_model, operation.inputs), None)
        self.named: dict[str, Any] = {
            each.name: (each.annotation, ... if each.default is each.empty else each.default)
            for each in operation.inputs
            if not is_model(each)
        }

    @cached_property
    def _model(self) -> type[BaseModel]:
        return create_model("Arguments", __base__=Input, **self.named)

    def read(self, fields: dict[str, Any]) -> dict[str, Any]:
        """Return the arguments; raise Invalid for the first wrong field."""
        arguments: dict[str, Any] = {}
        try:
            if self.named:
                named = {name: fields.pop(name) for name in self.named if name in fields}
                arguments |= vars(self._model.model_validate(named))
            if self.body:
                arguments[self.body.name] = self.body.annotation.model_validate(fields)
        except ValidationError as error:
            first = error.errors()[0]
            raise Invalid(explain(first), field=".".join(map(str, first["loc"])) or None) from None
        return arguments
