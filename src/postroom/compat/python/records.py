"""The message and endpoint types of 0.1, as attribute views of the JSON that its routes return."""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from types import SimpleNamespace
from typing import Any, ClassVar, Self

AckMode = StrEnum("AckMode", "INJECTED ACKNOWLEDGED")
CarrierKind = StrEnum("CarrierKind", "OPENCODE TMUX CHANNEL INBOX WEBHOOK")
Cause = StrEnum("Cause", "ACK_TIMEOUT EXHAUSTED UNCONFIRMED NO_SUCH_TARGET CANCELLED EXPIRED")
DeliveryState = StrEnum("DeliveryState", "PENDING AWAITING_ACK INJECTED ACKNOWLEDGED FAILED")
Priority = StrEnum("Priority", "URGENT NORMAL LOW")

_ENUMS = {"ack_mode": AckMode, "carrier": CarrierKind, "priority": Priority, "state": DeliveryState}
_TIMES = ("at", "ack_deadline", "deferred_since", "last_seen")


def milliseconds(time: str | None) -> int | None:
    """Return an RFC 3339 time as 0.1 showed it to Python programs."""
    return round(datetime.fromisoformat(time).timestamp() * 1000) if time else None


def json_text(value: Any) -> str | None:
    """Return compact JSON, or None for None."""
    return None if value is None else json.dumps(value, ensure_ascii=False, separators=(",", ":"))


class Record(SimpleNamespace):
    """A response object. Times become milliseconds, and lists become tuples."""

    derived: ClassVar[Mapping[str, str | Callable[[Any], Any]]] = {}
    """Further attributes, each from another field or from a function of the whole object."""

    @classmethod
    def of(cls, view: Mapping[str, Any]) -> Self:
        """Return the record of a JSON object."""
        more = {name: view[source] if isinstance(source, str) else source(view) for name, source in cls.derived.items()}
        return cls(**{name: _convert(name, value) for name, value in {**view, **more}.items()})


def _convert(name: str, value: Any) -> Any:
    if name.endswith("_at") or name in _TIMES:
        return milliseconds(value)
    if name in _ENUMS:
        return getattr(_ENUMS[name], str(value).upper(), value)
    return tuple(value) if isinstance(value, list) else value


class Message(Record):
    derived: ClassVar = {"sender": "from", "addressed": "to", "metadata_json": lambda view: json_text(view["metadata"])}
    seq, digest = 0, ""


class Delivery(Record):
    derived: ClassVar = {"target_key": "target", "attempt_count": "attempts", "doubtful": "may_have_been_written"}
    seq, reach, lease_id, handoff_seq = 0, "any", None, None
    live = property(lambda self: self.state in ("pending", "awaiting_ack"))


def _delivery(view: Mapping[str, Any], message: Mapping[str, Any]) -> Delivery:
    return Delivery.of({**view, "message_id": message["id"], "rank": list(Priority).index(message["priority"])})


class Posted(Record):
    derived: ClassVar = {
        "message": Message.of,
        "deliveries": lambda view: [_delivery(one, view) for one in view["deliveries"]],
    }
    chosen = None
    delivery = property(lambda self: self.deliveries[0] if self.deliveries and not self.message.channel else None)


class Admitted(Record):
    derived: ClassVar = {"posted": lambda view: view["message"] and Posted.of(view["message"])}
    rebound = False


class Reply(Record):
    derived: ClassVar = {
        "asked": lambda view: Posted.of(view["message"]),
        "answer": lambda view: view["reply"] and Posted.of(view["reply"]),
    }

    @property
    def in_vain(self) -> bool:
        """Whether no answer can come, because every delivery has certainly failed."""
        failed = (one.state == "failed" and not (one.doubtful or one.delivered_at) for one in self.asked.deliveries)
        return self.answer is None and all(failed)


class MessagePage(Record):
    derived: ClassVar = {"messages": lambda view: list(map(Posted.of, view["messages"]))}


class Letter(Record):
    derived: ClassVar = {"message": Message.of, "delivery": lambda view: _delivery(view["delivery"], view)}


class InboxPage(Record):
    derived: ClassVar = {"letters": lambda view: list(map(Letter.of, view["messages"]))}


class Endpoint(Record):
    derived: ClassVar = {
        "target_key": "target",
        "max_attempts": "delivery_max_attempts",
        "address_json": lambda view: json_text(view["address"]),
    }
    seq = 0


class Channel(Record):
    derived: ClassVar = {
        "subscribers": lambda view: [(one["mailbox"], one["endpoint_id"]) for one in view["subscribers"]]
    }


class Occupant(Record):
    pass


@dataclass(frozen=True)
class MessageFilter:
    sender: str | None = None
    to: str | None = None
    channel: str | None = None
    state: str | None = None
    kind: str | None = None
    client_id: str | None = None
    target_repo: str | None = None
    endpoint_id: str | None = None
    reply_to: str | None = None
    cursor: str | None = None
    limit: int | None = None


@dataclass(frozen=True)
class EndpointFilter:
    target_repo: str | None = None
    queue: str | None = None
    channel: str | None = None
    name: str | None = None
    live: bool | None = None
    ended: bool = False
