"""`postroom hook CLIENT EVENT`: pass on what an agent program says to its hook, and print the daemon's answer.

Agent programs wait for this at each prompt, edit and tool result. So it takes half a second at most, and ends with 0
whatever happens. Plugins run this file itself, without the packages that it could import.
"""

import os
import sys
from _socket import AF_UNIX, socket  # the module `socket` takes as long to import as everything else here
from _thread import start_new_thread
from time import sleep

LONGEST_S = 0.5
PASSED_ON = (
    "POSTROOM_AGENT",
    "POSTROOM_ASKS_PERMISSION",
    "POSTROOM_PROPOSALS",
    "TMUX",
    "TMUX_PANE",
    "CLAUDE_CODE_MESSAGING_SOCKET",
)
"""The only variables that leave the agent's environment, which also holds keys."""


def main() -> None:
    """Ask the daemon, and end this process."""
    body = bytearray()
    start_new_thread(_give_up, (body, LONGEST_S))
    try:
        client, event = sys.argv[-2:]
        body.extend(sys.stdin.buffer.read())
        os.write(1, _ask(f"/v1/hooks/{client}/{event}", bytes(body)))
    except Exception:  # without a daemon or usable input, the agent works as if there were no hook
        _give_up(body, 0)
    os._exit(0)


def _give_up(body: bytearray, delay_s: float) -> None:
    sleep(delay_s)
    try:
        if sys.argv[-1] == "Stop":
            _record_missed_stop(body)
    finally:
        os._exit(0)


def _record_missed_stop(body: bytearray) -> None:
    """Leave a file for `mail/delivery/missed_stops.py`. No later hook would say that the session is idle."""
    import json

    name = json.loads(body)["session_id"].encode().hex()[:200]
    data = os.environ["POSTROOM_DATA"]
    if os.path.isdir(data):
        os.makedirs(f"{data}/missed-stops", 0o700, exist_ok=True)
        os.close(os.open(f"{data}/missed-stops/{name}", os.O_WRONLY | os.O_CREAT, 0o600))


def _ask(path: str, body: bytes) -> bytes:
    """Return the body of the daemon's answer; raise OSError if it refused."""
    data = os.environ["POSTROOM_DATA"]
    token = os.environ.get("POSTROOM_TOKEN", "").strip()
    if not token and "POSTROOM_OWN_LOGIN" in os.environ:
        raise PermissionError("the agent program has withheld its token")
    token = token or os.read(os.open(f"{data}/admin-token", os.O_RDONLY), 1000).decode("utf-8-sig").strip()
    head = [f"POST {path} HTTP/1.1", "host: localhost", "connection: close", f"authorization: Bearer {token}"]
    head.append("user-agent: postroom/hook")
    variables = [f"PPID={os.getppid()}"]
    variables += [f"{name}={os.environ[name].strip()}" for name in PASSED_ON if name in os.environ]
    head += [f"content-length: {len(body)}", "postroom-environment: " + "\t".join(variables)]
    connection = socket(AF_UNIX)
    connection.connect(f"{data}/postroom.sock")
    connection.sendall("\r\n".join([*head, "", ""]).encode() + body)
    received = b""
    while part := connection.recv(65536):
        received += part
    status, _, answer = received.partition(b"\r\n\r\n")
    if b" 200 " not in status[:16]:
        raise ConnectionError("the daemon has refused the hook")
    return answer


if __name__ == "__main__":
    main()
