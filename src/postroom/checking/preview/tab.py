"""A tab that stays inside the application, knows when its page has settled, and takes its picture."""

import base64
import json
import math
import struct
import time
import zlib
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from postroom.checking.findings import Omission
from postroom.checking.preview.browser import Browser, BrowserError
from postroom.checking.preview.model import HEIGHT, MAX_HEIGHT, MAX_PICTURE_BYTES, MAX_WIDTH, WIDTH, Shot

QUIET_S = 0.5
"""A page has settled after so long without a request."""
SETTLE_TIMEOUT_S = 5.0
"""Or so long after its last script, since it may poll, or wait for a font, for ever."""
BLANK_SHARE = 1 / 6
"""Of its time limit, a blank page gets so much after its last script. It may wait for a reload."""
MAX_TAKES = 4
_CODE = ("Document", "Script", "Stylesheet")
"""A development server may take long to compile these."""
_ONLINE = 'Object.defineProperty(Navigator.prototype, "onLine", { get: () => true })'
"""With only a loopback, Chromium reports that it is offline, and applications then stop fetching."""
_FUNCTIONS = Path(__file__).with_name("page.js").read_text(encoding="utf-8")
_INVALID_FORM = 422


class Tab:
    """A browser tab that takes one picture."""

    def __init__(self, browser: Browser, *, port: int, limit_s: float, is_interactive: bool) -> None:
        """An interactive tab has cookies of its own, and loads no frame from outside, which input could reach."""
        self._is_interactive = is_interactive
        self._context = browser.context
        self._has_input = False
        self._lacks_frame = False
        self._browser = browser
        self._port = port
        self._limit_s = limit_s
        self._deadline = time.monotonic() + limit_s
        self._session = ""
        self._frame = ""
        self._loader = ""
        self._origin = f"http://localhost:{port}"
        self._outside = ""
        self._error = ""
        self.status = 0
        self.address = ""
        self._is_parsed = False
        self._is_loaded = False
        self._window = HEIGHT
        self._may_resize = True
        self._pending: dict[str, str] = {}
        """The types of the open requests, by their ids."""
        self._active_at = self._code_at = time.monotonic()

    @property
    def problem(self) -> str:
        """Why the present page gets no picture.

        An error page gets none: that of a development server shows settings and variables.
        """
        if self._outside:
            return f"it leads out of the application, to {self._outside[:100]}"
        if self.status >= 400 and not (self._has_input and self.status == _INVALID_FORM):
            return f"it answers HTTP {self.status}"
        return self._error

    def explain(self, error: BrowserError) -> str:
        """Return the cause of an error, as a clause."""
        if self.problem:
            return self.problem
        return f"it did not load within {self._limit_s:g} s" if time.monotonic() >= self._deadline else str(error)

    def open(self) -> None:
        if self._is_interactive:
            self._context = self._browser.create_context(self._deadline)
        target = self._call("Target.createTarget", url="about:blank", browserContextId=self._context)
        self._frame = target["targetId"]
        self._session = self._call("Target.attachToTarget", targetId=self._frame, flatten=True)["sessionId"]
        for domain in ("Page", "Network", "Inspector"):
            self._send(f"{domain}.enable")
        self._send("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": "reduce"}])
        self._send("Page.addScriptToEvaluateOnNewDocument", source=_ONLINE)
        self._resize(HEIGHT)

    def close(self) -> None:
        with suppress(BrowserError):
            if self._context == self._browser.context:
                self._browser.send("Target.closeTarget", targetId=self._frame)
            else:
                self._browser.send("Target.disposeBrowserContext", browserContextId=self._context)

    def go(self, path: str) -> None:
        """Begin to load a path, which gets the whole time limit."""
        self._deadline = time.monotonic() + self._limit_s
        self._note_activity("Document")
        navigation = self._call("Page.navigate", url=f"{self._origin}{path}")
        if "errorText" in navigation:
            self._error = f"it does not load ({navigation['errorText']})"
        elif navigation.get("loaderId", self._loader) != self._loader:  # a new fragment loads nothing
            self._is_parsed = self._is_loaded = False

    def evaluate(self, function: str, *arguments: str) -> Any:
        """Call a function of `page.js`, apart from the names that the page's own scripts have defined."""
        world = self._call("Page.createIsolatedWorld", frameId=self._frame, worldName="postroom")["executionContextId"]
        expression = f"{_FUNCTIONS}.{function}(...{json.dumps(arguments)})"
        answer = self._call(
            "Runtime.evaluate", expression=expression, contextId=world, awaitPromise=True, returnByValue=True
        )
        if "exceptionDetails" in answer:
            error = answer["result"].get("description", "").partition("\n")[0]
            raise BrowserError(f"the page cannot be read ({error})")
        return answer["result"].get("value")

    def send_input(self, method: str, **parameters: Any) -> None:
        self._has_input = True
        self._call(f"Input.{method}", **parameters)
        self._note_activity("Script")

    def cookies(self) -> list[str]:
        asked = self._browser.send("Storage.getCookies", browserContextId=self._context)
        cookies = self._browser.result(asked, self._deadline, self._on_event)["cookies"]
        return [f"{cookie['name']}={cookie['value']}" for cookie in cookies]

    def shoot(self, path: str) -> Shot:
        """Take pictures until two are equal; only the first needs no quiet. The page may reload meanwhile."""
        shot = Shot(path)
        takes = 0
        while takes < MAX_TAKES:
            self.settle(QUIET_S if shot.png else 0)
            code_at = self._code_at
            earlier = shot
            try:
                self.evaluate("holdStill")
                shot = self._take(path)
            except BrowserError:
                if code_at == self._code_at:
                    raise
            if code_at != self._code_at:
                continue
            if _is_blank(shot.png):
                if time.monotonic() > code_at + self._limit_s * BLANK_SHARE:
                    raise BrowserError("it stays blank")
            else:
                takes = MAX_TAKES if shot == earlier else takes + 1
        if self.problem:
            raise BrowserError
        return shot

    def settle(self, quiet_s: float) -> None:
        """Wait until the page is quiet. Raise BrowserError if it has a problem."""
        while not self.problem and time.monotonic() < self._deadline:
            now = time.monotonic()
            is_quiet = self._is_loaded and not self._pending and now > self._active_at + quiet_s
            has_code = self._is_parsed and not set(self._pending.values()).intersection(_CODE)
            if is_quiet or (has_code and now > self._code_at + SETTLE_TIMEOUT_S):
                return
            if message := self._browser.receive(now + 0.05):
                self._on_event(message)
        raise BrowserError

    def _take(self, path: str) -> Shot:
        """Take a picture of the whole page.

        A window as high as the page keeps a fixed footer at the bottom. But some pages grow with their window.
        """
        page_width, page_height = self._measure()
        width = min(page_width, MAX_WIDTH)
        height = min(page_height, MAX_HEIGHT)
        if height > HEIGHT and self._may_resize:
            self._may_resize = False
            self._resize(height)
            if self._measure()[1] > page_height:
                self._resize(HEIGHT)
        png = self._capture(width, height)
        while len(png) > MAX_PICTURE_BYTES:
            height //= 2
            png = self._capture(width, height)
        omissions: dict[Omission, bool] = {
            "bottom": height < page_height,
            "side": width < page_width,
            "overflow": self.evaluate("hasOverflow"),
            "frame": self._lacks_frame,
            "loading": any(kind in ("XHR", "Fetch") for kind in self._pending.values()),
        }
        return Shot(path, png=png, left_out=[omission for omission, applies in omissions.items() if applies])

    def _capture(self, width: int, height: int) -> bytes:
        clip = {"x": 0, "y": 0, "width": width, "height": height, "scale": 1}
        is_larger = width > WIDTH or height > self._window
        return base64.b64decode(
            self._call("Page.captureScreenshot", clip=clip, captureBeyondViewport=is_larger)["data"]
        )

    def _measure(self) -> tuple[int, int]:
        size = self._call("Page.getLayoutMetrics")["cssContentSize"]
        return max(WIDTH, math.ceil(size["width"])), max(HEIGHT, math.ceil(size["height"]))

    def _resize(self, height: int) -> None:
        self._call("Emulation.setDeviceMetricsOverride", width=WIDTH, height=height, deviceScaleFactor=1, mobile=False)
        self._window = height

    def _on_event(self, message: Any) -> None:
        if message.get("method") == "Fetch.requestPaused":
            self._admit(message["params"])
        if message.get("sessionId") != self._session:
            return
        event = message.get("params", {})
        is_page = event.get("frameId") == self._frame
        match message.get("method"):
            case "Page.frameNavigated" if event["frame"]["id"] == self._frame:
                self._begin_document(event["frame"])
            case "Page.navigatedWithinDocument" if is_page:
                self._note_address(event["url"])
            case "Page.windowOpen" if self._has_input:
                self._error = f"it opens another window, for {event['url'].removeprefix(self._origin)[:100]}"
            case "Page.domContentEventFired":
                self._is_parsed = True
                self._note_activity("Document")
            case "Page.loadEventFired":
                self._is_loaded = True
                self._active_at = time.monotonic()
            case "Page.javascriptDialogOpening":
                self._send("Page.handleJavaScriptDialog", accept=self._has_input)
            case "Inspector.targetCrashed":
                raise BrowserError("it has crashed the browser's tab")
            case "Network.requestWillBeSent" if is_page and event.get("type") != "EventSource":
                is_own = self._is_inside(event["request"]["url"]) and bool(event["loaderId"])  # a worker has no loader
                self._pending[event["requestId"]] = kind = event.get("type", "") if is_own else ""
                self._note_activity(kind)
            case "Network.responseReceived" if is_page and event["type"] == "Document":
                self.status = event["response"]["status"]
            case "Network.loadingFinished" | "Network.loadingFailed" if event["requestId"] in self._pending:
                self._note_activity(self._pending.pop(event["requestId"]))

    def _admit(self, event: Any) -> None:
        """Decide about the request for a document, in any window or frame."""
        url = event["request"]["url"]
        is_page = event["frameId"] == self._frame
        if self._is_inside(url) or not (is_page or self._is_interactive):
            self._browser.send("Fetch.continueRequest", requestId=event["requestId"])
            return
        self._browser.send("Fetch.failRequest", requestId=event["requestId"], errorReason="Aborted")
        if is_page:
            self._outside = url
        else:
            self._lacks_frame = True

    def _begin_document(self, frame: Any) -> None:
        self._loader = frame["loaderId"]
        self._is_parsed = self._is_loaded = False
        self._lacks_frame = False
        self._pending = {}
        self._code_at = time.monotonic()
        if "unreachableUrl" in frame:
            self._error = self._error or "it does not load"
        else:
            self._note_address(frame["url"] + frame.get("urlFragment", ""))

    def _note_address(self, url: str) -> None:
        """Note where the tab is. Later paths keep that host name, to which the login's cookies belong."""
        if self._is_inside(url):
            self._origin = f"http://{urlsplit(url).netloc}"
            self.address = url.removeprefix(self._origin)
        else:  # such as blob:, which needs no request
            self._outside = url

    def _note_activity(self, kind: str) -> None:
        self._active_at = time.monotonic()
        if kind in _CODE:
            self._code_at = self._active_at

    def _is_inside(self, address: str) -> bool:
        url = urlsplit(address)
        return url.scheme == "http" and url.hostname in ("localhost", "127.0.0.1", "::1") and url.port == self._port

    def _send(self, method: str, **parameters: Any) -> int:
        return self._browser.send(method, self._session, **parameters)

    def _call(self, method: str, **parameters: Any) -> Any:
        return self._browser.result(self._send(method, **parameters), self._deadline, self._on_event)


def _is_blank(png: bytes) -> bool:
    """Whether a picture has one color. Whatever PNG's filters make of that, it has few different bytes."""
    data = b""
    offset = 8
    while offset < len(png) < 100_000:
        size, kind = struct.unpack_from(">I4s", png, offset)
        if kind == b"IDAT":
            data += png[offset + 8 : offset + 8 + size]
        offset += size + 12
    return bool(data) and len(set(zlib.decompress(data))) <= 10
