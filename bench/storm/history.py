"""What everybody in a storm did and saw: an event is a line of JSON with its time. And a client that writes it."""

import asyncio
import itertools
import json
import os
import random
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from postroom.client import Client
from postroom.client.remote import Remote
from postroom.client.transport import Transport
from postroom.core.address import Daemon
from postroom.errors import PostroomError, Unavailable

Facts = dict[str, Any]


class Log:
    """The events of one program. Each is written before the next thing happens."""

    def __init__(self, folder: Path, who: str) -> None:
        self.who = who
        self.file = (folder / f"{who}.jsonl").open("ab", buffering=0)

    def note(self, what: str, **facts: Any) -> None:
        """Write an event."""
        line = {"at": round(time.monotonic(), 4), "who": self.who, "what": what, **facts}
        self.file.write(json.dumps(line).encode() + b"\n")


def read(folder: Path) -> list[Facts]:
    """Return all events in the order of time. The last one of somebody who was killed may be half a line."""
    lines = [(file.stem, line) for file in folder.glob("*.jsonl") for line in file.read_bytes().splitlines()]
    events = [{"who": who, "what": "prompt"} | json.loads(line) for who, line in lines if line.endswith(b"}")]
    for event in events:
        if text := event.get("sent"):  # to an agent
            event["messages"] = list(dict.fromkeys(re.findall(r"msg_(?!id=)[\w-]+", text)))
    return sorted(events, key=lambda event: event["at"])


@dataclass(frozen=True)
class Call:
    """A request, and what became of it."""

    at: float
    ended_at: float
    """When the answer came. Without one this is the end of time."""
    request: str
    """Such as `POST /v1/todos`."""
    body: Any
    answer: Any
    """None if it was refused or lost."""


def find_calls(events: list[Facts]) -> Iterator[Call]:
    """Join requests with their answers."""
    answers = {event["call"]: event for event in events if event["what"] == "answer"}
    for event in events:
        if event["what"] == "request":
            end = answers.get(event["call"], {"at": float("inf")})
            yield Call(event["at"], end["at"], event["request"], event["body"], end.get("answer"))


class Recorder(Client):
    """A client whose requests, from its verbs and its clones too, go into the history."""

    log: Log

    def __init__(self, daemon: Daemon) -> None:
        self._backend = Remote(RecordingTransport(daemon, daemon.headers, timeout_s=30))


class RecordingTransport(Transport):
    """Records each request and response. One request in 30 is sent twice, loses its response, or is cut off."""

    numbers = itertools.count()

    def clone(self) -> Transport:
        return RecordingTransport(self.daemon, self.headers, self.timeout_s)

    async def request(self, method: str, path: str, body: bytes | None, **options: Any) -> Any:
        fault = random.choice(["twice", "lost", "cut"]) if random.random() < 1 / 30 else ""
        options["idempotent"] = False  # a retry within the transport would be missing from the history
        if fault == "twice":
            twin = asyncio.create_task(self._record(method, path, body, **options))
            twin.add_done_callback(lambda task: task.cancelled() or task.exception())
        try:
            async with asyncio.timeout(random.random() / 50 if fault == "cut" else None):
                return await self._record(method, path, body, loses=fault == "lost", **options)
        except TimeoutError:
            raise Unavailable("the line was cut") from None

    async def _record(self, method: str, path: str, body: bytes | None, *, loses: bool = False, **options: Any) -> Any:
        call = f"{os.getpid()}.{next(self.numbers)}"
        Recorder.log.note("request", call=call, request=f"{method} {path}", body=body and json.loads(body))
        try:
            answer = await super().request(method, path, body, **options)
        except PostroomError as error:
            Recorder.log.note("refusal", call=call, code=error.code, text=str(error))
            raise
        if loses:
            raise Unavailable("the answer was lost")
        Recorder.log.note("answer", call=call, answer=answer)
        return answer
