"""Do in a tab what a visitor would: log in, follow the steps to a page, and take its picture."""

import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from postroom.checking.preview.browser import BrowserError
from postroom.checking.preview.model import Shot
from postroom.checking.preview.tab import QUIET_S, Tab
from postroom.core.preview.browser_steps import KEY_CODES, BrowserStep

ELEMENT_TIMEOUT_S = 5.0
"""How long a page that has settled may take to show what a step expects."""
_RETRY_S = 0.2
_TYPED = {"Enter": "\r", "Space": " "}


class Visitor:
    """Makes one visit."""

    def __init__(self, tab: Tab) -> None:
        self._tab = tab
        self._stage = ""
        """What is going on, as the beginning of a problem."""

    def visit(self, page: str, steps: Sequence[BrowserStep], *, login: Sequence[BrowserStep]) -> Shot:
        """Return the picture at the end of the steps, or the problem on the way."""
        tab = self._tab
        number = 0
        try:
            tab.open()
            if login:
                self._log_in(login)
            for number, step in enumerate(steps, 1):
                self._stage = f"{_name(number, step)} fails: " if len(steps) > 1 else ""
                self._perform(step, is_last=number == len(steps))
            self._stage = ""
            shot = tab.shoot(page)
        except BrowserError as error:
            shot = Shot(page, problem=self._stage + tab.explain(error))
        if not tab.problem:
            with suppress(BrowserError):
                shot = replace(shot, **tab.evaluate("describe"))
        tab.close()
        return replace(shot, status=tab.status, address=tab.address, last_step=number, has_login=bool(login))

    def _log_in(self, steps: Sequence[BrowserStep]) -> None:
        """Follow the steps, and see that the last click or key has worked. Without one, the last step must log in."""
        submits = [number for number, step in enumerate(steps, 1) if step.action in ("click", "press")]
        decisive = max(submits, default=len(steps))
        for number, step in enumerate(steps, 1):
            self._stage = f"the login fails in {_name(number, step)}: "
            address = self._tab.address
            stored = self._stored() if number == decisive and address else set()
            self._perform(step)
            if number == decisive:
                self._retry(partial(self._confirm_login, address, stored))

    def _confirm_login(self, old_address: str, old_stored: set[str]) -> None:
        """Raise BrowserError unless a session has begun. Some servers keep the cookie that the form has set."""
        if self._tab.evaluate("asksForPassword"):
            raise BrowserError("the page still asks for a password")
        stored = self._stored()
        if not stored or (stored == old_stored and self._tab.address == old_address):
            raise BrowserError("the browser has received no cookie or token")

    def _stored(self) -> set[str]:
        return {*self._tab.cookies(), *self._tab.evaluate("storage")}

    def _perform(self, step: BrowserStep, *, is_last: bool = False) -> None:
        if step.action == "go":
            self._tab.go(step.target)
            self._tab.settle(0 if is_last else QUIET_S)  # the picture waits for quiet itself
        elif step.action == "fill":
            self._retry(partial(self._fill, step.target, step.text))
        else:
            act = self._click if step.action == "click" else self._press
            self._retry(partial(act, step.target))
            self._tab.settle(QUIET_S)

    def _fill(self, target: str, text: str) -> None:
        field = self._tab.evaluate("fill", target, text)
        if "problem" in field:
            raise BrowserError(field["problem"])
        if "takesTyping" in field:
            self._tab.send_input("insertText", text=text)

    def _click(self, target: str) -> None:
        element = self._tab.evaluate("aim", target)
        if "problem" in element:
            raise BrowserError(element["problem"])
        self._tab.send_input("dispatchMouseEvent", type="mouseMoved", **element["point"])
        for event in ("mousePressed", "mouseReleased"):
            self._tab.send_input("dispatchMouseEvent", type=event, button="left", clickCount=1, **element["point"])

    def _press(self, key: str) -> None:
        code = KEY_CODES.get(key, 0)
        if not code and key.isascii() and key.isalnum():
            code = ord(key.upper())
        text = _TYPED.get(key, "") if key in KEY_CODES else key
        identity = {"key": " " if key == "Space" else key, "windowsVirtualKeyCode": code}
        self._tab.send_input("dispatchKeyEvent", type="keyDown", text=text, **identity)
        self._tab.send_input("dispatchKeyEvent", type="keyUp", **identity)

    def _retry(self, attempt: Callable[[], None]) -> None:
        deadline = time.monotonic() + ELEMENT_TIMEOUT_S
        while time.monotonic() < deadline:
            with suppress(BrowserError):
                attempt()
                return
            time.sleep(_RETRY_S)
            self._tab.settle(0)
        attempt()


def _name(number: int, step: BrowserStep) -> str:
    """Name a step without its text, which may be a password."""
    label = step.target if step.action == "go" else f"{step.action} {step.target}"
    return f"step {number} ({label})"
