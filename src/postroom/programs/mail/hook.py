"""`hook.py ROOM`: print up to ROOM bytes of a run's mail as the output of a hook of Claude Code or Codex.

It runs after each tool call, so it imports little. It sets no deadline of its own: the daemon counts its answer as
delivered, unless the program has ended this process before.
"""

import json
import os
import sys
from _socket import AF_UNIX, socket
from binascii import crc32


def main() -> None:
    """Print the mail, if there is any and the main agent will read it."""
    raw = sys.stdin.buffer.read()
    event = json.loads(raw.decode(errors="replace"))
    if event.get("agent_id"):  # a subagent would keep the mail to itself
        return
    request = {"call": str(crc32(raw)), "proposals": int(os.environ["POSTROOM_PROPOSALS"]), "room": int(sys.argv[1])}
    if text := _fetch(json.dumps(request)):
        output = {"hookEventName": event["hook_event_name"], "additionalContext": text}
        print(json.dumps({"hookSpecificOutput": output}))


def _fetch(body: str) -> str:
    head = ["POST /v1/hooks/mail HTTP/1.1", "host: localhost", "connection: close", f"content-length: {len(body)}"]
    head.append(f"authorization: Bearer {os.environ['POSTROOM_TOKEN']}")
    head.append("user-agent: postroom/hook")
    connection = socket(AF_UNIX)
    connection.connect(os.environ["POSTROOM_URL"].removeprefix("unix:"))
    connection.sendall("\r\n".join([*head, "", body]).encode())
    received = b"".join(iter(lambda: connection.recv(65536), b""))
    text: str = json.loads(received.partition(b"\r\n\r\n")[2])["text"]
    return text


if __name__ == "__main__":
    try:  # noqa: SIM105
        main()
    except (OSError, ValueError, KeyError):  # the daemon is away or refuses, so the mail stays queued
        pass
