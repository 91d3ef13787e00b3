"""opencode: a message is a prompt to a session, and waits until the session is idle.

A prompt that comes while a session works would become part of the running turn, and nobody would answer it.
"""

import asyncio
import re
import time
from collections.abc import Sequence
from typing import Any, NamedTuple
from urllib.parse import quote

import httpx2
from pydantic_core import from_json

from postroom.core.settings import OpencodeServer
from postroom.mail.delivery.adapter import Busy, Due, Failed, NotLocal, Rejected
from postroom.mail.delivery.http import describe_error
from postroom.mail.delivery.text import envelope, mark
from postroom.mail.identity.model import Agent
from postroom.mail.messages.model import PRIORITIES

REQUEST_TIMEOUT_S = 10.0
"""How long a server may take to answer."""
KEEP_S = 300
"""How long the place of a session is remembered."""
STORED_S = 5.0
"""How long an accepted prompt may take until the session shows it. A prompt for an unknown model never does."""
ANSWERED_S = 1.0
"""How long a stored prompt may take until its turn begins. Until then the session is still called idle."""
POLL_S = 0.15
"""How often a busy session is polled while a message waits for it."""
LOOK_AFTER_S = (0, 1, 10)
"""The pauses before each look for a prompt whose request had no answer: the server may still be at work on it."""


class Place(NamedTuple):
    """Where a session is."""

    server: httpx2.AsyncClient
    directory: str
    until: float


class Opencode:
    """Writes to the sessions of some servers. An agent's address is `{"session": "ses_…"}`."""

    delays = (1, 2, 5, 15, 60)
    look_every_s = 30.0

    def __init__(self, servers: Sequence[OpencodeServer]) -> None:
        # Sessions that hang must not use up the connections of the others.
        limits = httpx2.Limits(max_connections=None)
        self.servers = [
            httpx2.AsyncClient(
                base_url=server.url,
                auth=("opencode", server.read_password()),
                timeout=REQUEST_TIMEOUT_S,
                limits=limits,
                trust_env=False,
            )
            for server in servers
        ]
        self.has_endpoints = bool(servers)
        self.places: dict[str, Place] = {}

    async def check(self, agent: Agent, message: Due | None) -> None:
        """Return if the session is idle. An urgent message does not wait for that."""
        session = _session(agent)
        if message and PRIORITIES[message.priority] == "urgent":
            await self._place(session)
            return
        if (await self._call(session, "GET", "status")).get(session, {"type": "idle"})["type"] != "idle":
            raise Busy("is working", poll_s=POLL_S)

    async def deliver(self, agent: Agent, message: Due) -> None:
        """Prompt the session, and return when its turn has begun. Agent and model stay those that its user chose."""
        session = _session(agent)
        has_failed = message.delivery.last_error and not message.delivery.delivered_at
        try:
            if has_failed and await self._has(session, message):  # it has arrived after all
                return
            prompt = await self._choices(session) | {"parts": [{"type": "text", "text": envelope(message)}]}
        except httpx2.TransportError as error:
            raise Failed(f"cannot be asked: {describe_error(error)}") from error
        await self._call(session, "POST", f"{quote(session, safe='')}/prompt_async", prompt)
        prompted_at = time.monotonic()
        while True:
            newest = await self._messages(session, 10)
            waited_s = time.monotonic() - prompted_at
            if _contains(newest, message):
                if newest[-1]["info"]["role"] == "assistant" or waited_s > ANSWERED_S:
                    return
            elif waited_s > STORED_S:
                raise Failed("opencode has accepted the prompt, but not stored it")
            await asyncio.sleep(0.02)

    async def find(self, agent: Agent, message: Due) -> bool | None:
        """Look for the message in what was said last. If it is not there, nobody knows whether it will come."""
        for pause_s in LOOK_AFTER_S:
            await asyncio.sleep(pause_s)
            if await self._has(_session(agent), message):
                return True
        return None

    async def _has(self, session: str, message: Due) -> bool:
        return _contains(await self._messages(session, 1000), message)

    async def _choices(self, session: str) -> dict[str, Any]:
        """Return agent and model of the newest message from a user. Without them, opencode would take its defaults."""
        for limit in (10, 100, 1000):
            messages = await self._messages(session, limit)
            for info in (message["info"] for message in reversed(messages)):
                if info["role"] == "user":
                    model = dict(info["model"])
                    variant = {"variant": model.pop("variant")} if "variant" in model else {}
                    return {"agent": info["agent"], "model": model, **variant}
            if len(messages) < limit:
                break
        return {}

    async def _messages(self, session: str, limit: int) -> list[dict[str, Any]]:
        messages: list[dict[str, Any]] = await self._call(
            session, "GET", f"{quote(session, safe='')}/message?limit={limit}"
        )
        return messages

    async def _call(self, session: str, method: str, path: str, body: Any = None) -> Any:
        """Call the session's server with the session's own directory.

        Up to version 1.14, another directory would begin a second turn beside the running one.
        """
        server, directory, _ = await self._place(session)
        headers = {"x-opencode-directory": quote(directory, safe="/:\\ ")}
        try:
            answer = await server.request(method, f"/session/{path}", headers=headers, json=body)
        except (httpx2.ConnectError, httpx2.ConnectTimeout) as error:
            raise Failed(f"{_label(server.base_url)} cannot be reached: {describe_error(error)}") from error
        if not answer.is_success:
            self.places.pop(session, None)  # it may have moved
            raise _failure(answer)
        return answer.json() if answer.content else None

    async def _place(self, session: str) -> Place:
        """Ask all servers at once for the session, so that one that hangs holds up nobody."""
        place = self.places.get(session)
        if place and time.monotonic() < place.until:
            return place
        failure: Failed | None = None
        for asked in asyncio.as_completed([self._look_up(server, session) for server in self.servers]):
            found = await asked
            if isinstance(found, Place):
                self.places[session] = found
                return found
            failure = found or failure
        raise NotLocal(failure or Rejected(f"no opencode server has the session {session}"))

    async def _look_up(self, server: httpx2.AsyncClient, session: str) -> Place | Failed | None:
        try:
            answer = await server.get(f"/session/{quote(session, safe='')}")
        except httpx2.TransportError as error:
            return Failed(f"{_label(server.base_url)} cannot be reached: {describe_error(error)}")
        if answer.is_success:
            return Place(server, answer.json()["directory"], time.monotonic() + KEEP_S)
        return None if answer.status_code == 404 else _failure(answer)


def _session(agent: Agent) -> str:
    return str(from_json(agent.address or "{}").get("session", agent.name))


def _contains(messages: list[dict[str, Any]], message: Due) -> bool:
    texts = [part.get("text", "") for each in messages if each["info"]["role"] == "user" for part in each["parts"]]
    return any(mark(message) in text for text in texts)


def _label(url: httpx2.URL) -> str:
    """Name a server by host and port: the rest of its URL may hold credentials."""
    return f"opencode at {url.netloc.decode()}"


def _failure(answer: httpx2.Response) -> Failed:
    """Describe an error response by opencode's name for the error. A proxy's error page may quote the URL."""
    name = re.search(r'"name":\s*"(\w{1,64})"', answer.text)
    reason = name[1] if name else httpx2.codes.get_reason_phrase(answer.status_code)
    if answer.status_code == 401:
        reason = "the password in the settings is wrong"
    return Failed(f"{_label(answer.url)} answered {answer.status_code}: {reason}")
