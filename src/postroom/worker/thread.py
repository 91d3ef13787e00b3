"""The thread in which one slot of a worker runs synchronous handlers."""

import asyncio
import contextvars
import ctypes
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from queue import SimpleQueue
from typing import Any

CLEANUP_TIMEOUT_S = 1.0
"""How long an interrupted handler gets for its `finally` blocks."""

Answer = asyncio.Future[tuple[Any, BaseException | None]]
"""A result or an exception. A future cannot raise every exception: StopIteration would leave it unresolved."""


class HandlerThread(threading.Thread):
    """Runs one function at a time. Unlike an executor's threads, it can be interrupted and never delays exit."""

    def __init__(self) -> None:
        super().__init__(name="postroom-handler", daemon=True)
        self.loop = asyncio.get_running_loop()
        self.calls: SimpleQueue[Callable[[], Any] | None] = SimpleQueue()
        self.answer: Answer = self.loop.create_future()

    async def call(self, function: Callable[..., Any], *arguments: Any) -> Any:
        """Return the function's result.

        Cancellation raises SystemExit in the thread, as soon as it executes Python code. Close the thread after that.
        """
        if self.ident is None:
            self.start()
        assert self.ident
        self.answer = self.loop.create_future()
        self.calls.put(partial(contextvars.copy_context().run, function, *arguments))
        try:
            result, error = await self.answer
        except asyncio.CancelledError:
            self.answer = self.loop.create_future()
            ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(self.ident), ctypes.py_object(SystemExit))
            await asyncio.wait([self.answer], timeout=CLEANUP_TIMEOUT_S)
            raise
        if error is not None:
            raise error
        return result

    def close(self) -> None:
        """End the thread after its current call."""
        self.calls.put(None)

    def run(self) -> None:
        with suppress(SystemExit, RuntimeError):  # an interrupt between calls, or a loop that has closed meanwhile
            for function in iter(self.calls.get, None):
                try:
                    result = function()
                except BaseException as error:
                    self.loop.call_soon_threadsafe(self._resolve, None, error)
                else:
                    self.loop.call_soon_threadsafe(self._resolve, result, None)

    def _resolve(self, result: Any, error: BaseException | None) -> None:
        if not self.answer.done():
            self.answer.set_result((result, error))
