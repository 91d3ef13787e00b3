"""Run a coroutine that never has to wait, on the calling thread and without an event loop."""

import asyncio
from collections.abc import Callable, Coroutine
from contextlib import AbstractAsyncContextManager, nullcontext
from contextvars import ContextVar
from typing import Any, TypeVar

T = TypeVar("T")

is_inline = ContextVar("is_inline", default=False)
"""Tells the parts that would hand work to a task or a thread to do it themselves."""


def drive(coroutine: Coroutine[Any, Any, T]) -> T:
    """Return the coroutine's result."""
    before = is_inline.set(True)
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: T = end.value
        return result
    finally:
        coroutine.close()
        is_inline.reset(before)
    raise RuntimeError("inline work has waited for an event loop")


async def compute(work: Callable[[], T]) -> T:
    """Do CPU-bound work without holding up the event loop."""
    return work() if is_inline.get() else await asyncio.to_thread(work)


class Turns:
    """Lets a few tasks at a time do work that takes much memory. An inline call cannot wait, and needs no turn."""

    def __init__(self, count: int) -> None:
        self.semaphore = asyncio.Semaphore(count)

    def take(self, *, is_needed: bool = True) -> AbstractAsyncContextManager[None]:
        """Return the context in which the work is done."""
        return self.semaphore if is_needed and not is_inline.get() else nullcontext()
