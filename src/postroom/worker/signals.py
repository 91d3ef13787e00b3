"""Stop a worker at SIGTERM and Ctrl-C, beside whatever else the program does at them."""

import asyncio
import signal
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from types import FrameType
from typing import Any


@dataclass(eq=False)
class _Link:
    """A handler that also calls the one that it has replaced, such as a web server's or another worker's."""

    stop: Callable[[], object] | None
    """None once its worker has ended."""
    earlier: Any

    def __call__(self, number: int, frame: FrameType | None) -> None:
        if self.stop:
            self.stop()
        # Python and `asyncio.run` would interrupt the handlers that a stop waits for.
        is_default = self.earlier is signal.default_int_handler or isinstance(
            getattr(getattr(self.earlier, "func", None), "__self__", None), asyncio.Runner
        )
        if callable(self.earlier) and not is_default:
            self.earlier(number, frame)


@contextmanager
def stop_at_signals(stop: Callable[[], None]) -> Iterator[None]:
    """Only the main thread can handle signals."""
    loop, links = asyncio.get_running_loop(), {}
    for number in (signal.SIGTERM, signal.SIGINT) if threading.current_thread() is threading.main_thread() else ():
        links[number] = _Link(lambda: loop.call_soon_threadsafe(stop), signal.getsignal(number))
        signal.signal(number, links[number])
    try:
        yield
    finally:
        for number, link in links.items():
            link.stop = None
            while isinstance(latest := signal.getsignal(number), _Link) and not latest.stop:
                signal.signal(number, signal.SIG_DFL if latest.earlier is None else latest.earlier)
