"""Results that may be too large for memory: a stream, or a dictionary that has streams among its JSON values.

The values of such a dictionary are read in order, so a stream may still add to a list that comes after it.
"""

from collections.abc import AsyncIterator, Callable
from contextvars import ContextVar
from dataclasses import dataclass
from types import AsyncGeneratorType
from typing import Any, TypeVar

from pydantic_core import to_json

from postroom.core.operations import render

T = TypeVar("T")
Stream = AsyncIterator[list[T]]
"""A list that an asynchronous generator yields in chunks, none of which is empty."""


@dataclass
class Delivery:
    """The sending of one response."""

    on_cut_off: Callable[[], None] | None = None
    """Called if the connection ends so early that the client cannot have the whole response."""


current_delivery: ContextVar[Delivery | None] = ContextVar("current_delivery", default=None)
"""The response to the HTTP request that is being handled, if any."""


async def collect(stream: Stream[T]) -> list[T]:
    """Return all items of a stream."""
    return [item async for chunk in stream for item in chunk]


async def render_whole(result: Any) -> Any:
    """Return a result as one JSON value."""
    if isinstance(result, dict):
        return {name: await render_whole(value) for name, value in result.items()}
    if isinstance(result, AsyncGeneratorType):
        return [render(item) async for chunk in result for item in chunk]
    return result


async def write_json(result: Any, write: Callable[[bytes], None]) -> None:
    """Write a result as JSON, one chunk at a time."""
    separator = b""
    if isinstance(result, dict):
        write(b"{")
        for name, value in result.items():
            write(separator + to_json(name) + b":")
            await write_json(value, write)
            separator = b","
        write(b"}")
    elif isinstance(result, AsyncGeneratorType):
        write(b"[")
        async for chunk in result:
            write(separator)
            # Items are rendered one by one, since a parsed payload is many times its text.
            write(to_json(map(render, chunk))[1:-1])
            chunk.clear()  # or it would stay in memory while the next one waits for its turn
            separator = b","
        write(b"]")
    else:
        write(to_json(result))
