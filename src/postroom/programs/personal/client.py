"""`client.py SOCKET`: what a program in the sandbox starts as its MCP server. It connects its streams to a bridge."""

import os
import socket
import sys
import threading
from contextlib import suppress

CHUNK_BYTES = 65536


def main() -> None:
    bridge = socket.socket(socket.AF_UNIX)
    bridge.connect(sys.argv[1])
    threading.Thread(target=_send_input, args=(bridge,), daemon=True).start()
    with suppress(OSError):
        while data := bridge.recv(CHUNK_BYTES):
            sys.stdout.buffer.write(data)
            sys.stdout.buffer.flush()


def _send_input(bridge: socket.socket) -> None:
    with suppress(OSError):
        while data := os.read(sys.stdin.fileno(), CHUNK_BYTES):
            bridge.sendall(data)
        bridge.shutdown(socket.SHUT_WR)


if __name__ == "__main__":
    main()
