"""The notation for what a browser does before a screenshot: `/topics/new -> fill Title = Hello -> click Post`.

The sandbox imports this module too, with the standard library only.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

MAX_STEPS = 20
SEPARATOR = " -> "
ANONYMOUS = "anonymous"
KEY_CODES = {
    "Enter": 13,
    "Tab": 9,
    "Escape": 27,
    "Space": 32,
    "Backspace": 8,
    "ArrowLeft": 37,
    "ArrowUp": 38,
    "ArrowRight": 39,
    "ArrowDown": 40,
}
_PATH_RULE = "must be a path of the application, such as /cart?page=2, without host, spaces or backslashes"
_STEP_RULE = "a step is `/PATH`, `fill FIELD = TEXT`, `click ELEMENT` or `press KEY`"


@dataclass(frozen=True)
class BrowserStep:
    """One thing that a visitor does."""

    action: Literal["go", "fill", "click", "press"]
    target: str
    """A path, an element or a key."""
    text: str = ""


@dataclass(frozen=True)
class Visit:
    """The way to one screenshot."""

    steps: list[BrowserStep]
    is_anonymous: bool = False
    """Whether the preview's login is left out."""


def parse_visit(page: str) -> Visit:
    """Parse a page as an agent names it; raise ValueError."""
    steps = page.removeprefix(ANONYMOUS + SEPARATOR)
    return Visit(parse_steps(steps.split(SEPARATOR)), is_anonymous=steps != page)


def parse_steps(lines: Sequence[str]) -> list[BrowserStep]:
    """Parse steps, of which the first is a path; raise ValueError."""
    if len(lines) > MAX_STEPS:
        raise ValueError(f"there are more than {MAX_STEPS} steps")
    if lines and not lines[0].startswith("/"):
        raise ValueError(f"the first step {_PATH_RULE}")
    return [_parse_step(line) for line in lines]


def _parse_step(line: str) -> BrowserStep:
    line = line.strip(" ")
    if line.startswith("/"):
        if line.startswith("//") or not line.isprintable() or " " in line or "\\" in line:  # may name another host
            raise ValueError(f"{line[:100]!r} {_PATH_RULE}")
        return BrowserStep("go", line)
    if re.search(r"[\x00-\x08\x0b-\x1f\x7f]", line):
        raise ValueError(f"{line[:100]!r} has a control character")
    if match := re.fullmatch(r"fill +(\S.*?) =(?: (.*))?", line, re.DOTALL):
        return BrowserStep("fill", _unquote(match[1]), _unquote(match[2] or ""))
    if match := re.fullmatch(r"click +(.+)", line):
        return BrowserStep("click", _unquote(match[1]))
    if match := re.fullmatch(r"press +(.+)", line):
        if match[1] not in KEY_CODES and len(match[1]) > 1:
            raise ValueError(f"{match[1][:100]!r} is not a key: use one character, or {', '.join(KEY_CODES)}")
        return BrowserStep("press", match[1])
    raise ValueError(f"{line[:100]!r} is not understood: {_STEP_RULE}")


def _unquote(text: str) -> str:
    match = re.fullmatch(r""""([^"]*)"|'([^']*)'""", text)
    return text[1:-1] if match else text
