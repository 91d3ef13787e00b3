"""The coordination classes of 0.1."""

from pathlib import Path
from typing import Any

from postroom.compat.python.extend import extend
from postroom.coordination import CAPABILITIES, ENGINE, CoordinationEngineAdapter, WakeReceipt, WakeRequest
from postroom.core.address import SOCKET, TERMINAL_SOCKET

CLIENT_ID = ENGINE
REQUIRED = frozenset(CAPABILITIES)


@extend(CoordinationEngineAdapter)
class _Adapter:
    def __init__(self: Any, path: Path | str, timeout_s: float = 10, *, timeout: float | None = None) -> None:
        _Adapter.__init__(self, path, timeout_s if timeout is None else timeout)

    def call(self: Any, op: str, **fields: Any) -> Any:
        path = Path(self.path)
        if path.name == SOCKET and path.with_name(TERMINAL_SOCKET).exists():  # 0.1 had one socket for both protocols
            self.path = str(path.with_name(TERMINAL_SOCKET))
        return _Adapter.call(self, op, **fields)

    timeout = property(lambda self: self.timeout_s)


@extend(WakeRequest)
class _Request:
    def __init__(self: Any, *values: Any, **fields: Any) -> None:
        if (len(values) > 1 and "body" in fields) or (len(values) > 5 and isinstance(values[5], str)):
            order = ("target_repo", "lease_id", "trigger_id", "body", "endpoint_id", "sender_repo", "metadata")
            values, fields = (), dict(zip(order, values, strict=False), **fields)
        _Request.__init__(self, *values, **fields)


@extend(WakeReceipt)
class _Receipt:
    details = property(lambda self: {"idempotency_key": self.lease_id, "correlation_id": self.trigger_id, **self})
