"""Send a response's head and body with one system call. uvicorn makes two, and each wakes the client."""

import asyncio


class CoalescingWriter:
    """The part of a transport that one uvicorn response uses. Its first write waits for the second, or for the loop."""

    def __init__(self, transport: asyncio.Transport) -> None:
        self.transport = transport
        self.is_closing = transport.is_closing
        self.head: bytes | None = None

    def write(self, data: bytes) -> None:
        if self.head is None:
            self.head = data
            asyncio.get_running_loop().call_soon(self._flush)
        else:
            self.transport.write(self.head + data)
            self.head = b""

    def close(self) -> None:
        self._flush()
        self.transport.close()

    def _flush(self) -> None:
        if self.head and not self.is_closing():
            self.write(b"")
