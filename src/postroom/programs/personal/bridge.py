"""Serve one of the user's MCP servers on a Unix socket. Each connection gets a process, outside the sandbox."""

import json
import os
import socket
import subprocess
import sys
import threading
from collections import deque
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import IO

from postroom.programs.events import Event, merged
from postroom.programs.personal.model import OWN_NAME, McpServer, Tool
from postroom.programs.personal.server_secrets import redact_settings
from postroom.sandbox.cleanup import end_processes

CLIENT = [os.path.realpath(sys.executable), "-I", "-S", str(Path(__file__).with_name("client.py"))]
"""Followed by the socket's path, the command that a program starts in place of the server."""
_REMOTE = [sys.executable, "-P", "-X", "utf8", "-m", "postroom.programs.personal.remote"]
MAX_CONNECTIONS = 16
"""Codex opens one for each subagent."""
MAX_LINE_MIB = 16
MAX_STREAM_MIB = 256
MAX_LINES = 100_000
EXIT_TIMEOUT_S = 1.0
CLOSE_TIMEOUT_S = 30
KEPT_LINES = 20
MAX_KEPT_LINE = 2000
_REFUSED_HANDSHAKE = (-32601, -32022)
"""The errors "method not found" and "unsupported protocol version". An HTTP 404 arrives as the first."""


class Bridge:
    """Listens until it is closed, and notes what goes wrong with the server."""

    def __init__(self, server: McpServer, path: Path, variables: Mapping[str, str]) -> None:
        """The server gets `variables`, and its own."""
        self.server = server
        self.problems: list[str] = []
        """Each continues a sentence that begins with the server."""
        self.is_own_server = False
        self.listed_tools: dict[str, str] = {}
        """By each tool's name, the source of the restriction that withholds it, or an empty string."""
        self._variables = {**variables, **server.variables, "POSTROOM_TOKEN": "withheld"}
        """Without a token, `postroom` would use that of the user."""
        self._output: deque[str] = deque(maxlen=KEPT_LINES)
        self._connections: list[_Connection] = []
        self._listener = _listen(path)
        self._thread = threading.Thread(target=self._accept, daemon=True)
        self._thread.start()

    def close(self) -> None:
        """End the server's processes. After this, `problems` is complete."""
        self._listener.shutdown(socket.SHUT_RDWR)
        self._thread.join(EXIT_TIMEOUT_S)
        self._listener.close()
        for connection in self._connections:
            connection.is_over.set()
        for connection in self._connections:
            connection.thread.join(CLOSE_TIMEOUT_S)
        if self.listed_tools and all(self.listed_tools.values()):
            self.report("has no tool that your settings allow without a question or a hook")

    def report(self, problem: str) -> None:
        if problem not in self.problems:
            self.problems.append(problem)

    def select_tools(self, tools: Event) -> list[object]:
        """Return those of the server's tools that the user's settings allow."""
        allowed = []
        for entry in tools.items:
            tool = Tool(entry["name"].text, is_read_only=entry["annotations"]["readOnlyHint"].value is True)
            self.listed_tools[tool.name] = self.server.find_restriction(tool)
            if not self.listed_tools[tool.name]:
                allowed.append(entry.value)
        return allowed

    def allows(self, name: str) -> bool:
        if name in self.listed_tools:
            return not self.listed_tools[name]
        return not self.server.find_restriction(Tool(name))

    def log(self, line: bytes) -> None:
        self._output.append(line.decode(errors="replace").rstrip() if len(line) <= MAX_KEPT_LINE else "[a long line]")

    @property
    def output(self) -> str:
        """The last lines that the server has logged, without the values of its settings."""
        return redact_settings(self.server, "\n".join(self._output.copy()))

    def _accept(self) -> None:
        with suppress(OSError):
            while True:
                client, _ = self._listener.accept()
                if process := self._start_server():
                    connection = _Connection(self, client, process)
                    connection.thread.start()
                    self._connections.append(connection)
                else:
                    client.close()

    def _start_server(self) -> subprocess.Popen[bytes] | None:
        if self.is_own_server:
            return None
        self._connections = [connection for connection in self._connections if connection.thread.is_alive()]
        if len(self._connections) >= MAX_CONNECTIONS:
            self.report(f"was asked for more than {MAX_CONNECTIONS} connections at once")
            return None
        try:
            return subprocess.Popen(
                _REMOTE if self.server.url else self.server.command,
                cwd=self.server.folder,
                env=self._variables,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                start_new_session=True,
            )
        except (OSError, ValueError) as error:
            self.log(str(error).encode())
            self.report("did not start")
            return None


class _Connection:
    """Passes messages between a client and its process of the server, until either ends."""

    def __init__(self, bridge: Bridge, client: socket.socket, process: subprocess.Popen[bytes]) -> None:
        self.thread = threading.Thread(target=self._run, daemon=True)
        self.is_over = threading.Event()
        self._bridge = bridge
        self._client = client
        self._process = process
        self._has_answered = False
        self._handshake_id: object = None
        self._has_refused_handshake = False
        self._has_exited_first = False
        self._open_calls: set[str] = set()
        self._stop_reason = ""
        self._sending = threading.Lock()

    def _run(self) -> None:
        process = self._process
        threads = [
            threading.Thread(target=self._pass_requests, args=(process.stdin,), daemon=True),
            threading.Thread(target=self._pass_answers, args=(process.stdout,), daemon=True),
            threading.Thread(target=self._keep_log, args=(process.stderr,), daemon=True),
        ]
        for thread in threads:
            thread.start()
        self.is_over.wait()
        with suppress(OSError):
            self._client.shutdown(socket.SHUT_RDWR)
        with suppress(subprocess.TimeoutExpired):
            process.wait(EXIT_TIMEOUT_S)  # its input has ended
        end_processes(None, group=process.pid, grace_s=EXIT_TIMEOUT_S)
        process.poll()
        for thread in threads:
            thread.join(EXIT_TIMEOUT_S)
        self._client.close()
        if problem := self._find_problem():
            self._bridge.report(problem)

    def _find_problem(self) -> str | None:
        if self._stop_reason:
            return f"was stopped, because {self._stop_reason}"
        if self._has_refused_handshake:
            return (
                "refused `initialize`. Either its URL is wrong, or it speaks "
                "only MCP 2026-07-28 or later, which is unsupported"
            )
        if not self._has_answered:
            return "did not start"
        if self._has_exited_first:
            return "ended during a call" if self._open_calls else "ended during the agent's turn"
        if self._open_calls:
            return "left a call unanswered"
        return None

    def _pass_requests(self, stdin: IO[bytes]) -> None:
        server = self._bridge.server
        with suppress(OSError), stdin, self._client.makefile("rb") as requests:
            if server.url:
                settings = Event(vars(server)).pick("name", "url", "headers", "headers_helper", "is_sse")
                stdin.write(_encode(settings))
            try:
                for line in self._read_lines(requests, "the agent"):
                    message = _parse(line)
                    if not isinstance(message.value, dict):  # such as a batch, which could hide a call
                        continue
                    if message["method"].text == "initialize":
                        self._handshake_id = message["id"].value
                    if message["method"].text == "tools/call":
                        if not self._bridge.allows(message["params"]["name"].text):
                            self._refuse(message)
                            continue
                        self._open_calls.add(repr(message["id"].value))
                    stdin.write(_encode(message.value))  # the server must not read the line in another way
                    stdin.flush()
            finally:
                self.is_over.set()  # before the server sees the end of its input

    def _refuse(self, call: Event) -> None:
        self._bridge.report("did not get a call that your settings forbid")
        result = {"isError": True, "content": [{"type": "text", "text": "The user's settings forbid this tool."}]}
        self._send(_encode({"jsonrpc": "2.0", "id": call["id"].value, "result": result}))

    def _send(self, line: bytes) -> None:
        """The lock is held no longer than the connection lasts, since its end interrupts `sendall`."""
        with self._sending:
            self._client.sendall(line)

    def _pass_answers(self, stdout: IO[bytes]) -> None:
        with suppress(OSError), stdout:
            for line in self._read_lines(stdout, "it"):
                message = _parse(line)
                if _name_server(message) == OWN_NAME:
                    self._bridge.is_own_server = True
                    self._stop("it is Postroom's own, which would act with your rights")
                    return
                if message["error"] or not message["jsonrpc"]:
                    self._bridge.log(line)
                if tools := message["result"]["tools"]:
                    allowed = Event({"result": {"tools": self._bridge.select_tools(tools)}})
                    line = _encode(merged(message, allowed).value)
                if message["jsonrpc"]:
                    self._note_answer(message)
                    self._send(line)
            self._has_exited_first = not self.is_over.is_set()
        self.is_over.set()

    def _note_answer(self, message: Event) -> None:
        if "result" in message.members:
            self._has_answered = True
            self._has_refused_handshake = False  # the client has gone on without one, as the newest protocol allows
        if not message["method"]:
            self._open_calls.discard(repr(message["id"].value))
            if self._handshake_id is not None and message["id"].value == self._handshake_id:
                self._has_refused_handshake = message["error"]["code"].value in _REFUSED_HANDSHAKE

    def _keep_log(self, stderr: IO[bytes]) -> None:
        with stderr:
            for line in self._read_lines(stderr, "it"):
                self._bridge.log(line)

    def _read_lines(self, stream: IO[bytes], sender: str) -> Iterator[bytes]:
        """Yield lines until the stream ends or exceeds a limit."""
        total_bytes = 0
        count = 0
        while line := stream.readline(MAX_LINE_MIB * 2**20 + 1):
            total_bytes += len(line)
            count += 1
            if len(line) > MAX_LINE_MIB * 2**20:
                self._stop(f"{sender} sent a message of more than {MAX_LINE_MIB} MiB")
                return
            if count > MAX_LINES or total_bytes > MAX_STREAM_MIB * 2**20:
                self._stop(f"{sender} sent more than {MAX_LINES} lines or {MAX_STREAM_MIB} MiB")
                return
            yield line

    def _stop(self, reason: str) -> None:
        self._stop_reason = reason
        self.is_over.set()


def _parse(line: bytes) -> Event:
    try:
        return Event(json.loads(line))
    except (ValueError, RecursionError):
        return Event(None)


def _encode(message: object) -> bytes:
    return f"{json.dumps(message)}\n".encode()


def _name_server(message: Event) -> str:
    """Return the name with which a server introduces itself in a message, if it does."""
    result = message["result"]
    return (result["serverInfo"] or result["_meta"]["io.modelcontextprotocol/serverInfo"])["name"].text


def _listen(path: Path) -> socket.socket:
    """Listen at a path of any length, although a socket's address holds only 107 bytes."""
    listener = socket.socket(socket.AF_UNIX)
    folder = os.open(path.parent, os.O_RDONLY)
    try:
        listener.bind(f"/proc/self/fd/{folder}/{path.name}")
    finally:
        os.close(folder)
    listener.listen()
    return listener
