"""The verbs of messages."""

from typing import Any, Literal

from postroom.client.backend import Verbs
from postroom.client.model import Inbox, MessagePage, MessagePriority, Receipt, Seconds, Sent


class MessageVerbs(Verbs):
    """Send and read messages."""

    _unconfirmed: dict[str | None, list[str]]
    """By agent, the ids that `inbox` has returned last. They are still queued, in case the program crashes."""

    async def send(
        self,
        body: str,
        *,
        recipient: str | None = None,
        channel: str | None = None,
        kind: str = "chat",
        priority: MessagePriority = "normal",
        reply_to: str | None = None,
        metadata: dict[str, Any] | None = None,
        correlation_id: str | None = None,
        idempotency_key: str | None = None,
        ttl_s: Seconds | None = None,
    ) -> Sent:
        """Send a message to one recipient or one channel.

        Args:
            body: Up to 64 KiB of text.
            recipient: An agent's name. The message waits if the agent is away.
            reply_to: The id of the message that this one answers.
            idempotency_key: Repeating a key returns the first message.
            ttl_s: How long until an undelivered message expires.
        """
        response = await self._call(
            "POST /v1/messages",
            body=body,
            recipient=recipient,
            channel=channel,
            kind=kind,
            priority=priority,
            reply_to=reply_to,
            metadata=metadata,
            correlation_id=correlation_id,
            idempotency_key=idempotency_key,
            ttl_s=ttl_s,
        )
        return Sent(response)

    async def inbox(
        self, *, limit: int = 50, wait_s: Seconds = 0, since: str | None = None, peek: bool = False
    ) -> Inbox:
        """Return this agent's new messages.

        They count as delivered once you call `inbox` again, `ack` them, or close the client without an exception.
        After a crash, they are therefore offered again.

        Args:
            limit: How many messages at most, up to 200.
            wait_s: How long to wait for the first message, up to 50 seconds.
            since: Instead, replay the messages delivered after this id, or all for an empty string.
            peek: Leave the messages queued.
        """
        await self._confirm(self._agent)
        is_new = since is None
        inbox = Inbox(await self._call("GET /v1/inbox", limit=limit, wait_s=wait_s, since=since, peek=peek or is_new))
        if is_new and not peek:
            self._unconfirmed[self._agent] = [message["id"] for message in inbox["messages"]]
        return inbox

    async def _confirm(self, agent: str | None) -> None:
        if ids := self._unconfirmed.get(agent):
            await self._backend.call("POST /v1/inbox/delivered", {"ids": ids}, agent, None)
            self._unconfirmed.pop(agent, None)

    async def ack(self, id: str) -> Receipt:
        """Acknowledge a message as read."""
        return Receipt(await self._call("POST /v1/messages/{id}/ack", id=id))

    async def get_message(
        self, id: str, *, until: Literal["delivered", "acknowledged", "answered"] | None = None, wait_s: Seconds = 0
    ) -> Receipt:
        """Return a message with its deliveries and replies.

        Args:
            until: The progress to wait for.
            wait_s: How long to wait, up to 50 seconds. After that the message is returned as it is.
        """
        return Receipt(await self._call("GET /v1/messages/{id}", id=id, until=until, wait_s=wait_s))

    async def list_messages(
        self, *, agent: str | None = None, cursor: int | None = None, limit: int = 50
    ) -> MessagePage:
        """Return a page of messages, newest first.

        Args:
            agent: Only messages that this agent sent or received.
            cursor: The `next_cursor` of the previous page.
            limit: The page size, at most 500.
        """
        return MessagePage(await self._call("GET /v1/messages", agent=agent, cursor=cursor, limit=limit))

    async def retry_message(self, id: str, *, agent: str | None = None) -> Receipt:
        """Retry a failed message, for all recipients or only for `agent`."""
        return Receipt(await self._call("POST /v1/messages/{id}/retry", id=id, agent=agent))

    async def cancel_message(self, id: str, *, agent: str | None = None) -> Receipt:
        """Cancel a message that has not arrived, for all recipients or only for `agent`."""
        return Receipt(await self._call("POST /v1/messages/{id}/cancel", id=id, agent=agent))
