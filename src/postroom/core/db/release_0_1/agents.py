"""Turns the endpoints, mailboxes and workers of 0.1 into agents."""

import json
import os
import platform
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any, NamedTuple

from pydantic_core import to_json

from postroom.core.db.release_0_1.reader import Reader, Record
from postroom.core.db.release_0_1.tokens import VALID
from postroom.core.ids import new_id
from postroom.core.machine import machine_id

ADMIN = "admin"
ACK_WITHIN_MS = 30_000
PANE_FIELDS = {
    "socket": "socket",
    "pane_id": "pane",
    "pid": "server_pid",
    "start_time": "server_start",
    "pane_pid": "pane_pid",
}
ENDPOINT_ORDER = "ended_at is not null, endpoints.carrier in ('inbox', 'channel'), endpoints.seen_at desc, endpoints.id"
"""Endpoints could share a name. The first one in this order keeps it."""
DELIVERIES = f"""(
    select deliveries.*, row_number() over (partition by message_id, mailbox order by {ENDPOINT_ORDER}) > 1 as is_extra
    from old.deliveries left join old.endpoints on endpoints.id = endpoint_id
) as deliveries"""
"""An agent gets a message once, so extra deliveries to one name go to agents named after their endpoints."""


class Address(NamedTuple):
    """An endpoint as the schema of the import stores it."""

    adapter: str | None
    data: dict[str, Any]
    ids: tuple[str, ...] = ()
    reach: str = "any"


@dataclass(kw_only=True)
class AgentRow:
    """The imported columns of `agents`."""

    name: str
    token: str
    seen_at: int
    inbox_seq: int = 0
    adapter: str | None = None
    address: str | None = None
    endpoint_id: str | None = None
    reach: str = "any"
    ack_within_ms: int | None = None
    max_attempts: int | None = None
    attached_at: int | None = None
    look_at: int | None = None

    def attach(self, address: Address, endpoint_id: str) -> None:
        """Set the endpoint, and make it due for the dispatcher."""
        self.adapter, self.address, self.reach = address.adapter, to_json(address.data).decode(), address.reach
        self.endpoint_id, self.attached_at = endpoint_id, self.seen_at
        self.look_at = 0 if address.adapter else None


class Directory:
    """All imported agents. Each belongs to a token, since any token could take a free name and read its mail."""

    def __init__(self, old: Reader) -> None:
        self.old = old
        self.tokens = {row["name"]: row for row in old.rows(f"select * from {VALID} order by id")}
        self.agents: dict[str, AgentRow] = {}
        self.ids: dict[str, str] = {}
        """The agent of each live endpoint, session and pane."""
        for row in old.rows(f"select * from old.endpoints where ended_at is null order by {ENDPOINT_ORDER}"):
            self._add_endpoint(row)
        self._add_correspondents()
        self._add_workers()

    def agent_of(self, owner: str | None) -> str | None:
        """Translate `token/worker` as `compat.http.names.agent_of` does for a request."""
        token, _, worker = (owner or "").partition("/")
        if not worker:
            return owner
        if worker in self.agents:
            holder = self.agents[worker].token
        else:
            holder = worker if worker in (*self.tokens, ADMIN, "postroom") else token
        return worker if worker[0].isalnum() and holder == token else f"{token}.{worker}"[:64]

    def subscriptions(self) -> Iterator[Record]:
        """A queue subscription now means notices, which `rings = false` had turned off."""
        rows = self.old.rows("""
            select what, attachments.name, endpoint_id from old.attachments join old.endpoints on id = endpoint_id
            where ended_at is null and (rings or what <> 'queue')
        """)
        for kind, topic, agent in {(row["what"], row["name"], self.ids[row["endpoint_id"]]) for row in rows}:
            yield {"kind": kind, "topic": topic, "agent": agent}

    def _add_endpoint(self, row: Record) -> None:
        name, address = row["name"] or row["id"], _address(row)
        if name in self.agents and row["carrier"] in ("inbox", "channel"):
            self.ids[row["id"]] = name
            return
        if name in self.agents:
            self.old.warnings.append(f"a second endpoint named {name} is now the agent {row['id']}")
            name = row["id"]
        agent = self._add(name, seen_at=row["seen_at"], creator=row["created_by"])
        self.ids[row["id"]] = name
        if address is None:
            self.old.warnings.append(f"{name} must be attached again; its mail waits")
            return
        agent.attach(address, row["id"])
        agent.max_attempts, agent.ack_within_ms = row["max_attempts"], ack_within_ms(row)
        self.ids.update(dict.fromkeys(address.ids, agent.name))

    def _add_correspondents(self) -> None:
        for row in self.old.rows(f"""
            select name, max(at) as at, max(place) as place from (
              select case when is_extra then endpoint_id else mailbox end as name, created_at as at, 0 as place
              from {DELIVERIES}
              union all select sender, created_at, 0 from old.messages where sender <> 'postroom'
              union all select name, 0, handoff_seq from old.mailboxes
            ) as names group by name
        """):
            self._add(row["name"], seen_at=row["at"]).inbox_seq = row["place"]

    def _add_workers(self) -> None:
        for row in self.old.rows("""
            select coalesce(assignee, owner) as name, max(updated_at) as at from old.todos
            where completed_at is null and coalesce(assignee, owner) is not null group by 1 order by 2 desc
        """):
            self._add(str(self.agent_of(row["name"])), seen_at=row["at"], creator=row["name"].partition("/")[0])

    def _add(self, name: str, *, seen_at: int, creator: str = ADMIN) -> AgentRow:
        if name not in self.agents:
            self.agents[name] = AgentRow(name=name, token=self._token_of(name, creator=creator), seen_at=seen_at)
            if name.startswith("ses_"):
                self.agents[name].attach(Address("opencode", {"session": name}), new_id("ep"))
        return self.agents[name]

    def _token_of(self, name: str, *, creator: str) -> str:
        """Admins may act as any agent, so an agent's token with a right to the name comes first."""
        if name in self.tokens or name == ADMIN:
            return name
        if creator in self.tokens and self.tokens[creator]["role"] == "agent":
            return creator
        for token, row in self.tokens.items():
            if any(fnmatchcase(name, pattern) for pattern in json.loads(row["speaks_as"])):
                return str(token)
        return creator if creator in self.tokens else ADMIN


def ack_within_ms(row: Record) -> int | None:
    """Return the deadline of an endpoint or delivery. 0.1 never redelivered to an inbox."""
    return ACK_WITHIN_MS if row["ack_mode"] == "acknowledged" and row["carrier"] != "inbox" else None


def _address(endpoint: Record) -> Address | None:
    """Return None for an MCP channel, which ends with its process, and for a pane on another machine."""
    match endpoint["carrier"]:
        case "inbox":
            return Address(None, {"place": "inbox"})
        case "webhook":
            return Address("webhook", {"receiver": endpoint["name"]})
        case "opencode":
            session = endpoint["target_key"].partition(":")[2]
            return Address("opencode", {"session": session}, ids=(session,))
        case "tmux" if endpoint["reach"] == old_local_reach():
            pane = {new: str(json.loads(endpoint["address"])[old]) for new, old in PANE_FIELDS.items()}
            reach = f"host:{machine_id()}:{os.getuid()}"
            return Address("tmux", pane, ids=("tmux:{socket}:{pid}:{pane_id}".format_map(pane),), reach=reach)
    return None


def old_local_reach() -> str:
    """Return how 0.1 identified this user and machine."""
    machine = ""
    for file in ("/etc/machine-id", "/var/lib/dbus/machine-id"):
        with suppress(OSError):
            machine = machine or Path(file).read_text().strip()
    return f"host:{machine or platform.node()}:{os.geteuid()}"
