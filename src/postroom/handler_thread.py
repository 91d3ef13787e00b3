"""The thread in which one slot of a worker runs synchronous handlers."""

import asyncio
import contextvars
import ctypes
import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from queue import SimpleQueue
from typing import Any

CLEANUP_TIMEOUT_S = 1.0
"""How long an interrupted function gets for its `finally` blocks."""


class HandlerThread(threading.Thread):
    """Runs one function at a time. Unlike an executor's threads, it can be interrupted and never delays exit."""

    def __init__(self) -> None:
        super().__init__(name="postroom-handler", daemon=True)
        self.calls: SimpleQueue[tuple[Callable[[], Any], Future[Any]] | None] = SimpleQueue()

    async def call(self, function: Callable[[], Any]) -> Any:
        """Return the function's result. Cancellation raises SystemExit in it, as soon as it executes Python code."""
        if self.ident is None:
            self.start()
        assert self.ident
        future: Future[Any] = Future()
        self.calls.put((partial(contextvars.copy_context().run, function), future))
        try:
            return await asyncio.wrap_future(future)
        except asyncio.CancelledError:
            if not future.cancel() and future.running():
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(self.ident), ctypes.py_object(SystemExit))
                cleanup = asyncio.gather(asyncio.wrap_future(future), return_exceptions=True)
                await asyncio.wait([cleanup], timeout=CLEANUP_TIMEOUT_S)
            raise

    def close(self) -> None:
        """End the thread after its current call."""
        self.calls.put(None)

    def run(self) -> None:
        for function, future in iter(self.calls.get, None):
            if future.set_running_or_notify_cancel():
                try:
                    future.set_result(function())
                except StopIteration as error:  # an asyncio future cannot carry it, and would never resolve
                    failure = RuntimeError("the handler raised StopIteration")
                    failure.__cause__ = error
                    future.set_exception(failure)
                except BaseException as error:
                    future.set_exception(error)
