"""Run an asynchronous client's calls from ordinary threads."""

import asyncio
import os
import threading
from collections.abc import Awaitable, Callable, Coroutine
from concurrent.futures import CancelledError, Executor, Future, ThreadPoolExecutor
from typing import Any, TypeVar, TypeVarTuple

from postroom.client import Client
from postroom.core.inline import drive
from postroom.errors import Unavailable

T = TypeVar("T")
Ts = TypeVarTuple("Ts")

CLOSE_TIMEOUT_S = 30

_inherited: list["Portal"] = []
"""The portals of parent processes. Finalizing one would close connections that the parent still uses."""


class _Loop(asyncio.SelectorEventLoop):
    """Python stops all executors when the main thread ends, although other threads and `atexit` hooks still run."""

    def run_in_executor(self, executor: Executor | None, func: Callable[[*Ts], T], *args: *Ts) -> asyncio.Future[T]:
        try:
            return super().run_in_executor(executor, func, *args)
        except RuntimeError:
            if not _have_executors_stopped():
                raise
        return asyncio.wrap_future(_run_in_thread(func, *args), loop=self)


def _have_executors_stopped() -> bool:
    with ThreadPoolExecutor(1) as probe:
        try:
            probe.submit(int)
        except RuntimeError:
            return True
    return False


def _run_in_thread(function: Callable[..., T], *arguments: Any) -> Future[T]:
    def run() -> None:
        if future.set_running_or_notify_cancel():
            try:
                future.set_result(function(*arguments))
            except BaseException as error:
                future.set_exception(error)

    future: Future[T] = Future()
    threading.Thread(target=run, name="postroom-executor", daemon=True).start()
    return future


class Portal:
    """A client on an event loop in its own thread, which starts at the first call."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.lock = threading.RLock()
        self.loop: asyncio.AbstractEventLoop | None = None
        self.thread = threading.Thread(target=self._serve, name="postroom-client", daemon=True)
        self.closing = asyncio.Event()
        self.is_closed = False
        self.inline = threading.Lock()
        """Held during a call on its caller's thread."""

    def run_here(self, call: Callable[[Client], Coroutine[Any, Any, T]]) -> T:
        """Spare a lone call the two thread switches. Concurrent ones go to the loop, where they share a commit."""
        if self.client._backend.runs_inline and self.inline.acquire(blocking=False):
            try:
                if not self.is_closed:
                    return drive(call(self.client))
            finally:
                self.inline.release()
        return self.run(call)

    def run(self, call: Callable[[Client], Awaitable[T]]) -> T:
        """Return the call's result. Ctrl-C cancels the call."""

        async def run() -> T:
            return await call(self.client)

        with self.lock:
            if self.is_closed:
                raise Unavailable("the client is closed")
            if self.loop is None:
                self.loop = _Loop()
                self.thread.start()
            future = asyncio.run_coroutine_threadsafe(run(), self.loop)
        try:
            return future.result()
        except CancelledError:
            raise Unavailable("the client was closed during the call") from None
        finally:
            future.cancel()

    def close(self, *, wait: bool) -> None:
        """Cancel the calls in progress, and close the client."""
        with self.lock:
            if self.loop and not self.is_closed:
                self.loop.call_soon_threadsafe(self.closing.set)
            self.is_closed = True
        if wait and self.loop:
            self.thread.join(CLOSE_TIMEOUT_S)

    def _serve(self) -> None:
        loop = self.loop
        assert loop
        with asyncio.Runner(loop_factory=lambda: loop) as runner:
            runner.run(self.closing.wait())
            with self.inline:
                runner.run(self.client.aclose())


class Portals:
    """One portal for each process, since neither threads nor connections survive a fork."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.by_pid: dict[int, Portal] = {}

    def get(self) -> Portal:
        """Return this process's portal."""
        pid = os.getpid()
        if pid not in self.by_pid:
            _inherited.extend(portal for owner, portal in list(self.by_pid.items()) if owner != pid)
            self.by_pid.setdefault(pid, Portal(self.client.clone()))
        return self.by_pid[pid]

    def abandon(self) -> None:
        """Close a client that was garbage collected, possibly in one of its own threads.

        The main thread waits, or it could end the interpreter in the middle of the close.
        """
        self.get().close(wait=threading.current_thread() is threading.main_thread())
