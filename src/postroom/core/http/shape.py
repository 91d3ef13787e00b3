"""Prepare a request's fields for validation: null means omitted, and the first unknown field ends the request.

pydantic alone would build an error for each of a million unknown fields.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, get_args

from pydantic import BaseModel

from postroom.errors import Invalid


@dataclass(frozen=True)
class Shape:
    """The fields of a request object."""

    fields: Mapping[str, "Shape | None"]
    """Each field's own shape, if it holds request objects. Free-form JSON such as a payload has none."""
    closed: bool
    """Whether unknown fields are refused."""

    def prepare(self, value: Any, path: str = "") -> None:
        """Remove null fields from an object or a list of objects, in place; raise Invalid for an unknown field."""
        if isinstance(value, list):
            for index, item in enumerate(value):
                self.prepare(item, f"{path}{index}.")
        elif isinstance(value, dict):
            for key in list(value):
                if key not in self.fields:
                    if self.closed:
                        raise Invalid(
                            "there is no such field", field=path + key[:100].encode(errors="replace").decode()
                        )
                elif value[key] is None:
                    del value[key]
                elif shape := self.fields[key]:
                    shape.prepare(value[key], f"{path}{key}.")


def shape_of(annotation: Any, *, closed: bool = False) -> Shape | None:
    """Return the shape of the model in a type such as `Model`, `Model | None` or `list[Model]`."""
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        fields = {field.alias or name: shape_of(field.annotation) for name, field in annotation.model_fields.items()}
        return Shape(fields=fields, closed=closed or annotation.model_config.get("extra") == "forbid")
    return next(filter(None, map(shape_of, get_args(annotation))), None)
