"""Webhooks out: a message is posted to an address that only the settings can name, signed as Standard Webhooks ask."""

import base64
import hashlib
import hmac
import time
from collections.abc import Sequence
from functools import cached_property

import httpx2
from pydantic import TypeAdapter

from postroom.core.auth.model import Caller
from postroom.core.settings import WebhookReceiver
from postroom.mail.delivery.adapter import Disabled, Due, Failed, Gone, NotLocal, Throttled
from postroom.mail.delivery.http import describe_error, parse_retry_after
from postroom.mail.identity.model import Address, Agent, Attachment
from postroom.mail.identity.service import Agents
from postroom.mail.messages.model import Message

PRIVATE = {"seq", "client_id", "idempotency_key", "digest", "provenance", "created_by"}
OVERLOADED = {429, 502, 504}
OVERLOAD_PAUSE_S = 30
"""How long an overloaded receiver gets no requests if it sends no Retry-After."""


class Webhook:
    """Posts messages to the receivers in the settings. An agent has the name of its receiver."""

    delays = (5, 300, 1800, 7200, 18_000, 36_000)
    look_every_s = None

    def __init__(self, receivers: Sequence[WebhookReceiver], agents: Agents) -> None:
        self.receivers = {receiver.name: receiver for receiver in receivers}
        self.secrets = {receiver.name: receiver.read_secrets() for receiver in receivers}
        self.has_endpoints = bool(receivers)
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
            raise NotLocal(Gone("the receiver is not in the settings"))

    async def deliver(self, agent: Agent, message: Due) -> None:
        """Post the message. A receiver knows a repeated one by its id, so every failure may be tried again."""
        receiver = self.receivers[agent.name]
        data = TypeAdapter(Message).dump_json(message, exclude=PRIVATE, exclude_none=True)
        body = b'{"type":"message","data":' + data + b"}"
        now = str(int(time.time()))
        signatures = [_sign(secret, f"{message.id}.{now}.".encode() + body) for secret in self.secrets[receiver.name]]
        headers = {"webhook-id": message.id, "webhook-timestamp": now, "webhook-signature": " ".join(signatures)}
        headers["content-type"] = "application/json"
        try:
            async with self.http.stream("POST", receiver.url, content=body, headers=headers) as answer:
                _check_response(receiver.name, answer)  # the body may be of any size, and is never read
        except (httpx2.TransportError, httpx2.InvalidURL) as error:
            raise Failed(f"{receiver.name} cannot be reached: {describe_error(error)}") from None

    async def find(self, agent: Agent, message: Due) -> None:
        """Nobody can know."""


def _check_response(name: str, response: httpx2.Response) -> None:
    """Raise the error that Standard Webhooks recommends for a status other than 2xx."""
    if response.is_success:
        return
    if response.status_code == 410:
        raise Disabled("answered 410 and is disabled until the daemon restarts")
    reason = f"{name} answered {response.status_code}"
    pause_s = parse_retry_after(response.headers.get("retry-after", ""))
    if pause_s is None and response.status_code in OVERLOADED:
        pause_s = OVERLOAD_PAUSE_S
    raise Throttled(reason, pause_s=pause_s) if pause_s else Failed(reason)


def _sign(secret: str, content: bytes) -> str:
    key = base64.b64decode(secret.removeprefix("whsec_"))
    return "v1," + base64.b64encode(hmac.digest(key, content, hashlib.sha256)).decode()
