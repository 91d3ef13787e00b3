"""Note where this process connects to. An audit hook would slow down much else, such as `copy.deepcopy`."""

from __future__ import annotations

from . import CONNECTIONS, TYPE_CHECKING, escapes

if TYPE_CHECKING:
    from typing import Any


def patch(socket: Any) -> None:
    def with_note(original: Any) -> Any:
        def connect(self: Any, address: Any) -> Any:
            if isinstance(address, tuple):
                escapes.note(*address[:2], file=CONNECTIONS)
            try:
                return original(self, address)
            except BaseException as error:  # this frame would put the blame for a refused connection on the hooks
                error.__traceback__ = error.__traceback__ and error.__traceback__.tb_next
                raise

        return connect

    socket.socket.connect = with_note(socket.socket.connect)
    socket.socket.connect_ex = with_note(socket.socket.connect_ex)
