"""A headless Chromium, driven through its DevTools protocol. Runs in the sandbox, with the standard library only."""

import json
import os
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Sequence
from itertools import count
from tempfile import TemporaryFile, mkdtemp
from typing import Any

START_TIMEOUT_S = 60
_CALLING = "AutofillServerCommunication,OptimizationHints,Translate"
_TOOLBAR = "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,PreloadTopChromeWebUI"
"""A headless window renders these too, which costs more than a page."""
_FLAGS = (
    "--headless",
    "--remote-debugging-pipe",
    "--disable-gpu",
    "--hide-scrollbars",
    "--no-first-run",
    "--mute-audio",
    "--disable-dev-shm-usage",
    "--disable-extensions",
    "--password-store=basic",
    "--force-color-profile=srgb",
    # The rest keeps it from calling its makers. Only the pages' contexts have a proxy, and so a way out.
    "--no-proxy-server",
    f"--disable-features={_CALLING},{_TOOLBAR}",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-quic",
    "--disable-default-apps",
    "--disable-domain-reliability",
    "--disable-breakpad",
    "--no-pings",
)


class BrowserError(Exception):
    """The browser or a page has not done what was asked. The message says why, as a clause."""


class Browser:
    """A running Chromium."""

    def __init__(self, command: Sequence[str], variables: dict[str, str]) -> None:
        """Start it, or raise BrowserError with the end of its output."""
        self._ids = count(1)
        self._buffer = bytearray()
        self._socket, theirs = socket.socketpair()  # unlike a pipe, it cannot be opened again through /proc
        home = mkdtemp(prefix="browser-")
        flags = [*_FLAGS, f"--user-data-dir={home}", "--no-startup-window"]
        with theirs, TemporaryFile() as errors:
            process = subprocess.Popen(
                ["/bin/sh", "-c", 'exec "$@" 3<&0 4<&0 </dev/null', "sh", *command, *flags],
                cwd=home,
                env=variables | {"HOME": home},
                stdin=theirs.fileno(),
                stdout=errors,
                stderr=errors,
                start_new_session=True,
            )
            theirs.close()
            try:
                self.context = self.create_context(time.monotonic() + START_TIMEOUT_S)
                self.send("Fetch.enable", patterns=[{"resourceType": "Document"}])  # here, it also holds up pop-ups
                self.send("Target.createTarget", url="about:blank", browserContextId=self.context)  # keeps the window
            except BrowserError as error:
                os.killpg(process.pid, signal.SIGKILL)
                errors.seek(0)
                raise BrowserError(errors.read().decode(errors="replace").strip()[-1000:] or str(error)) from None

    def create_context(self, deadline: float) -> str:
        """Return the id of a new profile, which has no cookies."""
        asked = self.send("Target.createBrowserContext", proxyServer=os.environ["HTTP_PROXY"])
        context: str = self.result(asked, deadline)["browserContextId"]
        self.send("Browser.setDownloadBehavior", behavior="deny", browserContextId=context)
        return context

    def send(self, method: str, session: str = "", /, **parameters: Any) -> int:
        """Send a command without waiting for its result."""
        id = next(self._ids)
        message = {"id": id, "method": method, "params": parameters}
        if session:
            message["sessionId"] = session
        try:
            self._socket.settimeout(START_TIMEOUT_S)
            self._socket.sendall(json.dumps(message).encode() + b"\0")
        except OSError:
            raise BrowserError("the browser has ended") from None
        return id

    def result(self, id: int, deadline: float, on_event: Callable[[Any], None] = lambda _: None) -> Any:
        """Wait for a command's result. `on_event` gets the other messages."""
        while message := self.receive(deadline):
            if message.get("id") != id:
                on_event(message)
            elif "error" in message:
                raise BrowserError(message["error"]["message"])
            else:
                return message["result"]
        raise BrowserError("the page does not respond")

    def receive(self, deadline: float) -> dict[str, Any] | None:
        """Return the next message, or None at the deadline."""
        searched = 0
        while self._buffer.find(0, searched) < 0:
            searched = len(self._buffer)
            left_s = deadline - time.monotonic()
            if left_s <= 0:
                return None
            self._socket.settimeout(left_s)
            try:
                data = self._socket.recv(1 << 20)
            except TimeoutError:
                return None
            except OSError:
                data = b""
            if not data:
                raise BrowserError("the browser has ended")
            self._buffer += data
        end = self._buffer.index(0, searched)
        message: dict[str, Any] = json.loads(self._buffer[:end])
        del self._buffer[: end + 1]
        return message
