"""For a coordination engine: wake the agent that works in a repository, by protocol 0.1 over the daemon's Unix socket.

It needs nothing but the standard library. Each call has a connection of its own, so the daemon may restart between two.
"""

import json
import socket
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

from postroom.errors import AmbiguousEndpoint, Unavailable, UnsupportedProtocol, read_error

T = TypeVar("T")

PROTOCOL = "0.1"
CAPABILITIES = ("bounded_delivery_ack_v1", "idempotent_send_v1")
ENGINE = "coordination-engine"


@dataclass(frozen=True)
class WakeRequest:
    """What to say to whom, and why."""

    target_repo: str
    """The name of the repository in gita."""
    body: str
    """The prompt: at most 8 KiB of UTF-8."""
    lease_id: str
    """The engine's own lease. The same lease again is the same message."""
    trigger_id: str
    endpoint_id: str | None = None
    """Needed only if several agents work in the repository."""
    metadata: Mapping[str, Any] = field(default_factory=dict)
    """What else to keep with the message: at most 4 KiB of JSON."""
    sender_repo: str = ENGINE


class WakeReceipt(dict[str, Any]):
    """The state of a wake: the daemon's answer, with attributes for the main fields."""

    def __init__(self, answer: Mapping[str, Any]) -> None:
        super().__init__(answer)
        self.message_id: str = _field(answer, "message_id", str)
        self.state: str | None = answer.get("state")
        self.endpoint_id: str | None = answer.get("endpoint_id")
        self.deduplicated: bool = answer.get("deduplicated", False)
        self.lease_id: str | None = answer.get("idempotency_key")
        self.trigger_id: str | None = answer.get("correlation_id")


@dataclass(frozen=True)
class WakeHistory:
    """One page of receipts, newest first."""

    receipts: tuple[WakeReceipt, ...]
    next_cursor: str | None


class CoordinationEngineAdapter:
    """Speaks to the daemon whose socket this is. A call takes at most `timeout_s` seconds."""

    def __init__(self, path: Path | str, timeout_s: float = 10) -> None:
        self.path = str(path)
        self.timeout_s = timeout_s

    def wake(self, request: WakeRequest) -> WakeReceipt:
        """Send a message to the agent that works in the repository.

        Return its `message_id`, `endpoint_id` and `state`, and whether it is `deduplicated`: sent by this lease before.
        No state says that the agent did the work.

        Raise Unavailable if there is none, AmbiguousEndpoint if there are several, Conflict if the lease has sent
        something else, and UnsupportedProtocol, before anything is sent, if the daemon lacks what a wake needs.
        """
        self.ping()
        answer = self.call(
            "send",
            client_id=ENGINE,
            idempotency_key=request.lease_id,
            correlation_id=request.trigger_id,
            sender_repo=request.sender_repo,
            target_repo=request.target_repo,
            endpoint_id=request.endpoint_id or self._find_endpoint(request.target_repo),
            provenance="coordination_engine",
            metadata={**request.metadata, "lease_id": request.lease_id, "trigger_id": request.trigger_id},
            body=request.body,
        )
        receipt = WakeReceipt(answer)
        receipt.lease_id, receipt.trigger_id = request.lease_id, request.trigger_id
        return receipt

    def receipt(self, message_id: str) -> WakeReceipt:
        """Return the current state of a wake."""
        return WakeReceipt(_field(self.call("message", message_id=message_id), "message", dict))

    def ack(self, message_id: str) -> WakeReceipt:
        """Acknowledge a wake on behalf of its recipient."""
        return WakeReceipt(_field(self.call("ack", message_id=message_id), "message", dict))

    def retry(self, message_id: str) -> WakeReceipt:
        """Deliver a failed wake again, with its attempts reset."""
        return WakeReceipt(_field(self.call("retry", message_id=message_id), "message", dict))

    def history(
        self,
        *,
        target_repo: str | None = None,
        endpoint_id: str | None = None,
        state: str | None = None,
        cursor: str | None = None,
        limit: int | None = None,
    ) -> WakeHistory:
        """List the engine's wakes. Pass a page's `next_cursor` as `cursor` for the next page."""
        wanted = _given(target_repo=target_repo, endpoint_id=endpoint_id, state=state, cursor=cursor, limit=limit)
        answer = self.call("history", client_id=ENGINE, **wanted)
        return WakeHistory(tuple(map(WakeReceipt, _field(answer, "messages", list))), answer.get("next_cursor"))

    def endpoints(self, target_repo: str | None = None) -> list[dict[str, Any]]:
        """List the live endpoints, by default of all repositories."""
        return _field(self.call("endpoints", live=True, **_given(target_repo=target_repo)), "endpoints", list)

    def call(self, op: str, **fields: Any) -> dict[str, Any]:
        """Do an operation of the protocol, such as `message`, `history`, `ack` or `retry`, and return its answer."""
        request = json.dumps({"op": op, "protocol": PROTOCOL, **fields})
        try:
            line = self._exchange(request.encode() + b"\n")
        except OSError as error:
            raise Unavailable(f"nobody answers at {self.path}: {error}", hint="start `postroom serve`") from error
        try:
            answer: dict[str, Any] = json.loads(line)
            if answer["ok"]:
                return answer
            refusal = read_error(answer["error"])
        except (ValueError, TypeError, KeyError, RecursionError) as error:
            raise UnsupportedProtocol(f"{self.path} does not speak protocol {PROTOCOL}") from error
        raise refusal

    def _exchange(self, request: bytes) -> bytes:
        """Send a line and return the one that comes back."""
        deadline = time.monotonic() + self.timeout_s
        answer = b""
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(self.timeout_s)
            connection.connect(self.path)
            with suppress(BrokenPipeError):  # an oversized request is refused before it is read whole
                connection.sendall(request)
            while not answer.endswith(b"\n"):
                connection.settimeout(max(deadline - time.monotonic(), 0.001))
                part = connection.recv(65536)
                if not part:
                    raise ConnectionResetError("the connection ended before the answer")
                answer += part
        return answer

    def ping(self) -> dict[str, Any]:
        """Return the daemon's protocol and capabilities; raise UnsupportedProtocol if it lacks what a wake needs."""
        service = self.call("ping")
        version, offered = str(service.get("protocol")), service.get("capabilities") or ()
        if version.split(".")[0] != PROTOCOL.split(".")[0]:
            raise UnsupportedProtocol(f"the daemon speaks protocol {version}, not {PROTOCOL}")
        if missing := [name for name in CAPABILITIES if name not in offered]:
            raise UnsupportedProtocol(f"the daemon lacks {' and '.join(missing)}")
        return service

    def _find_endpoint(self, target_repo: str) -> str:
        ids = [_field(endpoint, "endpoint_id", str) for endpoint in self.endpoints(target_repo)]
        if not ids:
            raise Unavailable(f"no agent works in {target_repo} now", field="target_repo")
        if len(ids) > 1:
            message = f"several agents work in {target_repo}: {', '.join(ids)}"
            raise read_error(
                {"code": AmbiguousEndpoint.code, "message": message, "field": "endpoint_id", "endpoints": ids}
            )
        return ids[0]


def _given(**fields: object) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value is not None}


def _field(answer: object, name: str, kind: type[T]) -> T:
    if not isinstance(answer, Mapping) or not isinstance(value := answer.get(name), kind):
        raise UnsupportedProtocol(f"the daemon's answer has no {name}", field=name)
    return value
