"""The table of 0.1's routes, and what their handlers receive."""

import importlib
import pkgutil
import re
from collections import defaultdict
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from typing import Annotated, Any, TypeVar, get_type_hints

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, ValidationError
from starlette.routing import compile_path

import postroom.compat.http
from postroom.compat.services import Services
from postroom.core.auth.model import Caller
from postroom.core.db import Row
from postroom.core.http.shape import shape_of
from postroom.core.text import explain
from postroom.errors import Invalid, NotFound

Json = dict[str, Any]
Handler = Callable[..., Awaitable[Any]]
HandlerT = TypeVar("HandlerT", bound=Handler)
FieldsT = TypeVar("FieldsT", bound=BaseModel)
Limit = Annotated[int, Field(ge=1), AfterValidator(lambda limit: min(limit, 200))]

_shape_of = cache(shape_of)


class Fields(BaseModel):
    """A request's body, or the query of a GET."""

    model_config = ConfigDict(extra="forbid", allow_inf_nan=False, defer_build=True)


@dataclass(kw_only=True)
class Call:
    """One request, by HTTP or MCP."""

    state: Services
    caller: Caller
    path: Mapping[str, str] = field(default_factory=dict)
    key: str | None = None
    """The `Idempotency-Key`."""
    nulls: frozenset[str] = frozenset()
    """The fields that were given as null. Validation treats them as omitted."""
    is_local: bool = False
    """The request came over the Unix socket."""
    status: int = 200
    """The response's status, which the handler may change."""

    async def query(self, statement: str, /, **values: Any) -> list[Row]:
        """Run a statement of `compat/legacy.sql`."""
        rows: list[Row] = await self.state.database.run(f"legacy.{statement}", **values)
        return rows


@dataclass(frozen=True, kw_only=True)
class Shared:
    """How to tell the releases apart on a route that both have."""

    fields: str = ""
    """Field names, separated by spaces. A request is 0.1's if today's route refuses one of them."""
    query: str = ""
    """A regular expression for the start of a query parameter that makes a request 0.1's."""
    keyed: bool = False
    """An `Idempotency-Key` makes a request 0.1's."""
    extend: Callable[[Any], Json] | None = None
    """Returns today's response with 0.1's fields added, for a request that is valid in both releases."""


@dataclass(kw_only=True)
class Route:
    """A handler takes a `Call` and optionally `given: Fields`. It returns JSON or a response."""

    method: str
    path: str
    handler: Handler
    shared: Shared | None

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        return compile_path(self.path)[0]


ROUTES: list[Route] = []


def route(method: str, path: str, shared: Shared | None = None) -> Callable[[HandlerT], HandlerT]:
    """Register a handler. Every module of this package is imported when the table is first needed."""

    def register(handler: HandlerT) -> HandlerT:
        ROUTES.append(Route(method=method, path=path, handler=handler, shared=shared))
        return handler

    return register


@cache
def _index() -> dict[tuple[str, ...], list[Route]]:
    for module in pkgutil.iter_modules(postroom.compat.http.__path__, "postroom.compat.http."):
        importlib.import_module(module.name)
    index = defaultdict(list)
    for each in ROUTES:
        index[each.method, *each.path.split("/")[:3]].append(each)
    return index


def find_route(method: str, path: str) -> tuple[Route, dict[str, str]] | None:
    """Return the route for a request, and its path parameters."""
    for each in _index().get((method, *path.split("/", 3)[:3]), ()):
        if match := each.pattern.fullmatch(path):
            return each, match.groupdict()
    return None


@cache
def fields_of(handler: Handler) -> type[BaseModel]:
    model: type[BaseModel] = get_type_hints(handler).get("given", Fields)
    return model


def validate(model: type[FieldsT], values: Any, prefix: str = "") -> FieldsT:
    """Build a model by today's rules for bodies; raise Invalid with the field spelled as in 0.1."""
    try:
        if shape := _shape_of(model):
            shape.prepare(values)
        return model.model_validate(values)
    except ValidationError as error:
        first = error.errors()[0]
        message, name = explain(first), ".".join(map(str, first["loc"]))
    except Invalid as error:
        message, name = str(error), error.field or ""
    raise Invalid(message, field=re.sub(r"\.(\d+)\b", r"[\1]", prefix + name) or None)


def bind(handler: Handler, call: Call, values: Any) -> Callable[[], Coroutine[Any, Any, Any]]:
    """Validate a request's fields, and return the handler with its arguments."""
    if not isinstance(values, dict):
        raise Invalid("the body must be a JSON object", field="body")
    call.nulls = frozenset(key for key, value in values.items() if value is None)
    given = validate(fields_of(handler), values)

    async def run() -> Any:
        try:
            return await (handler(call) if type(given) is Fields else handler(call, given))
        except NotFound as error:
            error.field = error.field or next(iter(call.path), None)
            raise

    return run
