"""Webhooks out: a message is posted to an address that only the settings can name, signed as Standard Webhooks ask."""

import base64
import hashlib
import hmac
import time
from collections.abc import Sequence
from functools import cached_property

import httpx2
from pydantic import TypeAdapter

from postroom.agents.model import Address, Agent, Attachment
from postroom.agents.service import Agents
from postroom.auth.model import Caller
from postroom.delivery.adapter import Due, Failed, Gone, Rejected
from postroom.messages.model import Message
from postroom.settings import WebhookReceiver

PRIVATE = {"seq", "client_id", "idempotency_key", "digest", "provenance", "created_by"}


class Webhook:
    """Posts messages to the receivers in the settings. An agent has the name of its receiver."""

    delays = (5, 300, 1800, 7200, 18_000, 36_000)
    look_every_s = None

    def __init__(self, receivers: Sequence[WebhookReceiver], agents: Agents) -> None:
        self.receivers = {receiver.name: receiver for receiver in receivers}
        self.agents = agents
        self.unattached = list(receivers)

    @cached_property
    def http(self) -> httpx2.AsyncClient:
        """Return the client. Most daemons never need one, and it takes long to read all certificates."""
        return httpx2.AsyncClient(timeout=15)

    async def tick(self) -> None:
        """Attach the receivers as soon as the database answers."""
        while self.unattached:
            receiver = self.unattached[-1]
            await self.agents.attach(
                Caller("admin", "admin", token="admin"),
                Address("webhook", {"receiver": receiver.name}),
                Attachment(name=receiver.name, channels=receiver.channels, queues=receiver.queues, replace=True),
            )
            self.unattached.pop()

    async def check(self, agent: Agent, message: Due | None) -> None:
        """Return if the receiver is still in the settings."""
        if agent.name not in self.receivers:
            raise Gone("is no longer in the settings")

    async def deliver(self, agent: Agent, message: Due) -> None:
        """Post the message. A receiver knows a repeated one by its id, so every failure may be tried again."""
        receiver = self.receivers[agent.name]
        data = TypeAdapter(Message).dump_json(message, exclude=PRIVATE, exclude_none=True)
        body = b'{"type":"message","data":' + data + b"}"
        now = str(int(time.time()))
        signatures = [_sign(secret, f"{message.id}.{now}.".encode() + body) for secret in receiver.secrets]
        headers = {"webhook-id": message.id, "webhook-timestamp": now, "webhook-signature": " ".join(signatures)}
        try:
            answer = await self.http.post(
                receiver.url, content=body, headers={"content-type": "application/json", **headers}
            )
        except httpx2.TransportError as error:
            raise Failed(f"{receiver.url}: {error or type(error).__name__}") from error
        if answer.status_code == 410:
            raise Rejected(f"{receiver.url} wants no more messages")
        if not answer.is_success:
            raise Failed(f"{receiver.url} answered {answer.status_code}")

    async def find(self, agent: Agent, message: Due) -> None:
        """Nobody can know."""


def _sign(secret: str, content: bytes) -> str:
    key = base64.b64decode(secret.removeprefix("whsec_"))
    return "v1," + base64.b64encode(hmac.digest(key, content, hashlib.sha256)).decode()
