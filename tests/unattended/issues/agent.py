"""Shell code with which an agent's script calls the daemon. It starts ten times as fast as the `postroom` command."""

import json
import shlex
import sys

from postroom.programs import mail

CALL = r"""
import _socket, sys
url, token, path, body = sys.argv[1:]
head = f"POST /v1/{path} HTTP/1.1\r\nhost: localhost\r\nauthorization: Bearer {token}\r\n"
connection = _socket.socket(_socket.AF_UNIX)
connection.connect(url.removeprefix("unix:"))
connection.sendall(f"{head}content-type: application/json\r\ncontent-length: {len(body)}\r\n\r\n{body}".encode())
sys.exit(not connection.recv(65536).startswith(b"HTTP/1.1 2"))
"""
READ_LEASE = r"""set -- $(sed -n 's/.* id \(td_[^ ]*\) and lease_id \([^,]*\).*/\1 \2/p' "$POSTROOM_DATA/runs/$POSTROOM_RUN.task")"""  # noqa: E501
HOOK_EVENT = shlex.quote(json.dumps({"hook_event_name": "PostToolUse"}))
READ_MAIL = f"echo {HOOK_EVENT} | POSTROOM_PROPOSALS=0 {shlex.join(mail.HOOK_COMMAND)} 9500"
"""Prints the run's mail, as a program's hook does after a tool call."""


def complete(**result):
    return _end("complete", result=result)


def complete_with_tests(tests):
    return _end("complete", result="Done", tests=tests)


def ask(question):
    return _end("ask", question=question)


def delegate(title):
    return _post("todos", shlex.quote(json.dumps({"queue": "inbox", "title": title})))


def _end(verb, **fields):
    before, after = json.dumps({"lease_id": "LEASE", **fields}).split("LEASE", 1)
    return f"\n{READ_LEASE}" + _post(f"todos/$1/{verb}", f"{shlex.quote(before)}$2{shlex.quote(after)}")


def _post(path, body):
    python = shlex.join([sys.executable, "-I", "-S", "-c", CALL])
    return f'\n{python} "$POSTROOM_URL" "$POSTROOM_TOKEN" {path} {body}'
