"""`Client.post` of 0.1: its message calls, on the routes of `compat.http`."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from postroom.compat.python import records
from postroom.compat.python.records import Channel, Endpoint, InboxPage, Posted
from postroom.compat.python.requests import request


class ClientPost:
    """Keyword arguments are the fields of the request, which the daemon checks."""

    def __init__(self, client: Any) -> None:
        self._call = partial(request, client)

    async def send(self, payload: str, *, sender: str | None = None, **fields: Any) -> records.Admitted:
        return records.Admitted.of(await self._call("POST", "messages", payload=payload, from_=sender, **fields))

    async def message(self, id: str, *, until: str | None = None, wait_s: float = 0) -> Posted:
        return Posted.of((await self._call("GET", "messages", id, until=until, wait_s=wait_s or None))["message"])

    async def reply(self, id: str, *, wait_s: float = 0) -> records.Reply:
        return records.Reply.of(await self._call("GET", "messages", id, "reply", wait_s=wait_s))

    async def messages(self, asked: records.MessageFilter) -> records.MessagePage:
        query = vars(asked) | {"sender": None, "from_": asked.sender}
        return records.MessagePage.of(await self._call("GET", "messages", **query))

    async def inbox(self, mailbox: str | None = None, **query: Any) -> InboxPage:
        return InboxPage.of(await self._call("GET", "inbox", for_=mailbox, **query))

    async def mark_read(self, mailbox: str | None, since: str) -> InboxPage:
        return InboxPage.of(await self._call("POST", "inbox", "read", for_=mailbox, since=since))

    async def ack(self, id: str, endpoint: str | None = None) -> Posted:
        return await self._change(id, "ack", endpoint=endpoint)

    async def retry_message(self, id: str, endpoint: str | None = None, *, request_id: str | None = None) -> Posted:
        return await self._change(id, "retry", endpoint=endpoint, request_id=request_id)

    async def cancel_message(self, id: str, *, reason: str | None = None, request_id: str | None = None) -> Posted:
        return await self._change(id, "cancel", reason=reason, request_id=request_id)

    async def attach(
        self, carrier: str, address: Mapping[str, Any], *, max_attempts: int | None = None, **fields: Any
    ) -> Endpoint:
        fields |= {"carrier": carrier, "address": dict(address), "delivery_max_attempts": max_attempts}
        return Endpoint.of((await self._call("POST", "endpoints", **fields))["endpoint"])

    async def heartbeat_endpoint(self, id: str) -> Endpoint:
        return Endpoint.of((await self._call("POST", "endpoints", id, "heartbeat"))["endpoint"])

    async def detach(self, id: str) -> Endpoint:
        return Endpoint.of((await self._call("DELETE", "endpoints", id))["endpoint"])

    async def parcel(self, endpoint_id: str, wait_s: float) -> Any:
        return (await self._call("GET", "endpoints", endpoint_id, "parcels", wait_s=wait_s))["parcel"]

    async def answer_parcel(self, endpoint_id: str, delivery_id: str, outcome: str, reason: str | None = None) -> None:
        await self._call("POST", "endpoints", endpoint_id, "parcels", delivery_id, outcome=outcome, reason=reason)

    async def endpoints(self, asked: records.EndpointFilter) -> list[Endpoint]:
        query = vars(asked) | {"ended": asked.ended or None}
        return list(map(Endpoint.of, (await self._call("GET", "endpoints", **query))["endpoints"]))

    async def subscribe(self, channel: str, subscriber: str) -> Channel:
        return Channel.of((await self._call("PUT", "channels", channel, "subscribers", subscriber))["channel"])

    async def unsubscribe(self, channel: str, subscriber: str) -> Channel:
        return Channel.of((await self._call("DELETE", "channels", channel, "subscribers", subscriber))["channel"])

    async def channels(self) -> list[Channel]:
        return list(map(Channel.of, (await self._call("GET", "channels"))["channels"]))

    async def who(self) -> list[records.Occupant]:
        return list(map(records.Occupant.of, (await self._call("GET", "who"))["who"]))

    async def _change(self, id: str, verb: str, **fields: Any) -> Posted:
        return Posted.of((await self._call("POST", "messages", id, verb, **fields))["message"])


Post = ClientPost
