"""The worker's arguments and exceptions of 0.1."""

from collections.abc import Callable
from typing import Any

from postroom.client import Todo
from postroom.compat.python.extend import extend, given
from postroom.worker import GiveUp, Release, Retry, Worker

Handler = Callable[[Todo], Any]

TUNING = ("wait_s", "flush_s", "clock", "jitter", "keys")
"""These only timed or named the worker's own requests."""


class Refuse(GiveUp):
    """The name of `GiveUp` in 0.1."""

    def __init__(self, error: str) -> None:
        super().__init__(error)
        self.error = error


@extend(Worker)
class _Worker:
    def __init__(
        self: Any,
        client: Any = None,
        queues: Any = ...,
        handler: Any = None,
        *,
        desk: Any = None,
        name: str | None = None,
        lease_s: Any = None,
        **options: Any,
    ) -> None:
        if queues is ...:
            raise TypeError("Worker() needs the argument 'queues'")
        client = client or desk
        options = {key: value for key, value in options.items() if key not in TUNING} | given(lease_s=lease_s)
        _Worker.__init__(
            self, client.as_agent(name) if name else client, () if queues is None else queues, handler, **options
        )

    async def run(self: Any, *, until_empty: bool = False, drain: bool = False, **options: Any) -> Any:
        return await _Worker.run(self, until_empty=until_empty or drain, **options)

    finished = property(lambda self: self.stats.completed + self.stats.failed + self.stats.released)


@extend(Retry)
class _Retry:
    def __init__(self: Any, reason: Any = "", delay_s: Any = None, *, note: str | None = None) -> None:
        if isinstance(reason, int | float | None) and isinstance(delay_s, str | None):  # Retry(delay_s, note)
            reason, delay_s = delay_s, reason
        self.note = note or reason or None
        _Retry.__init__(self, self.note or "", delay_s)


@extend(Release)
class _Release:
    def __init__(self: Any, *reason: Any, note: str | None = None, delay_s: Any = None) -> None:
        if len(reason) == 2 and isinstance(reason[1], int | float | None):  # Release(note, delay_s)
            note, delay_s = reason
            reason = ()
        _Release.__init__(self, *(each for each in (*reason, note) if each is not None), **given(delay_s=delay_s))
        self.note = str(self) or None
