"""Operations that are declared once. The daemon's HTTP routes and the embedded client's calls derive from them.

A handler's parameters are told apart by their names and types:

- `caller` is who calls, and `service` is the one service of its annotated class.
- A pydantic model takes all fields that no other parameter names.
- Any other parameter is one field, of the path if the path names it.
"""

import inspect
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from typing import Any, TypeVar

from pydantic import BaseModel, TypeAdapter

Handler = Callable[..., Awaitable[Any]]
HandlerT = TypeVar("HandlerT", bound=Handler)


@dataclass(kw_only=True)
class Operation:
    """A handler with its place in the API."""

    method: str
    path: str
    handler: Handler
    status: int = 200
    is_new: Callable[[Any, Mapping[str, Any]], bool] | None = None
    """Says from the result and the arguments whether something was created. If not, the status is 200."""
    waits: bool = False
    """It is a long poll, which is cancelled if its caller leaves."""
    joinable: bool = False
    """A client may send independent calls in it. It is then refused at a lock, so that they can be sent apart."""
    keyed: bool = False
    """The header `Idempotency-Key` stands for an `idempotency_key` that the body leaves out."""
    exclude: Any = None
    """The fields to leave out of the result, in pydantic's notation."""
    streams: Any = None
    """The type that clients see, if the handler returns a result of `core/streams.py`."""

    @cached_property
    def signature(self) -> inspect.Signature:
        """The handler's signature."""
        return inspect.signature(self.handler)

    @cached_property
    def service(self) -> type[Any]:
        """The class of the service that the handler uses."""
        kind: type = self.signature.parameters["service"].annotation
        return kind

    @cached_property
    def inputs(self) -> list[inspect.Parameter]:
        """The parameters that the caller gives."""
        return [each for name, each in self.signature.parameters.items() if name not in ("service", "caller")]


@dataclass
class Operations:
    """The operations of one part, in the order in which their paths are tried."""

    tag: str
    all: list[Operation] = field(default_factory=list)

    def __call__(self, route: str, **options: Any) -> Callable[[HandlerT], HandlerT]:
        """Declare the handler of a route such as `POST /v1/todos`. The options are those of `Operation`."""

        def declare(handler: HandlerT) -> HandlerT:
            method, path = route.split()
            self.all.append(Operation(method=method, path=path, handler=handler, **options))
            return handler

        return declare


def is_model(parameter: inspect.Parameter) -> bool:
    """Return whether a parameter takes all remaining fields."""
    return isinstance(parameter.annotation, type) and issubclass(parameter.annotation, BaseModel)


def render(value: Any, exclude: Any = None) -> Any:
    """Return a result as a JSON value. A dictionary is taken to be one already, and `as_json` is a shortcut."""
    if hasattr(value, "as_json"):
        return value.as_json()
    if not value or isinstance(value, dict):
        return value
    if isinstance(value, list):
        return [each.as_json() for each in value] if hasattr(value[0], "as_json") else list(map(render, value))
    return _adapter(value.__class__).dump_python(value, mode="json", exclude=exclude)


@cache
def _adapter(kind: type) -> TypeAdapter[Any]:
    return TypeAdapter(kind)
