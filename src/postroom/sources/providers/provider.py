"""What makes one provider of webhooks different from the others, and how to find something in its bodies."""

import unicodedata
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any

from postroom.core.text import clean
from postroom.sources.model import Code, Facts, IssueState, Provenance
from postroom.sources.signatures import Sign

Headers = Mapping[str, str]
Body = dict[str, Any]
"""A parsed body. Its values may be anything."""

MAX_LINE = 500
MAX_LINES = 100
MAX_PROSE = 262_144
"""How many characters of a text rules can match. The stored body has the rest."""
OWN_REPLY = "postroom_reply"
"""The kind of an event about one of Postroom's replies, where the text cannot carry a hidden marker."""


@dataclass(frozen=True, kw_only=True)
class Provider:
    """How a provider signs its requests, and where the facts are in them."""

    sign: Sign
    read: Callable[[Headers, Body], Facts]
    """Reads headers and body. Any value may be in any place."""
    provenance: Callable[[Facts, Body], Provenance] = lambda facts, body: Provenance(is_public=True, actor=facts.author)
    """Reads the evidence for trust. By default, the text may be an outsider's, as that of an error report is."""
    subject: Callable[[Facts], str] = lambda facts: ""
    """Names what an event is about, uniquely within the provider."""
    issue: Callable[[Facts, Body], IssueState] = lambda facts, body: IssueState()
    """Reads what the event did to that subject."""
    id_headers: tuple[str, ...] = ()
    """Where the delivery's id is. The first one counts."""
    time_header: str = ""
    """Where the time is that is signed."""
    time_path: str = ""
    """Or where it is in the body."""
    no_work: tuple[str, ...] = ()
    """Kinds that never become todos, such as pings."""
    answer: Callable[[Body], str | None] = lambda body: None
    """The text that the provider wants back."""
    status: int = 202
    """The HTTP status that the provider counts as success."""
    setup: str = "In its settings, add a webhook with the address below and a long random secret."
    """What its user does there."""


def numbered(facts: Facts) -> str:
    """Return a subject such as `acme/shop#7`, or an empty string."""
    return facts.repository and facts.number and facts.repository + facts.number


def code_origin(head: str, base: str) -> Code:
    """Compare the repository that has the code with the one that the event is from."""
    if not (head and base):
        return "unknown"
    return "own" if head == base else "fork"


def values(data: Any, path: str) -> list[Any]:
    """Return what is at a path such as `issue|discussion.labels.name`. A list means each of its items."""
    found = data if isinstance(data, list) else [data]
    for names in _steps(path):
        parents, found = found, []
        for name in names:
            for parent in parents:
                if isinstance(parent, dict) and name in parent:
                    value = parent[name]
                    found += value if isinstance(value, list) else (value,)
        if not found:
            break
    return found


@lru_cache(1024)
def _steps(path: str) -> list[list[str]]:
    return [names.split("|") for names in path.split(".")]


def texts(data: Any, paths: str) -> list[str]:
    """Return the first lines of all texts and numbers at some paths, which are separated by blanks."""
    found = [value for path in paths.split() for value in values(data, path)[:MAX_LINES] if type(value) in (str, int)]
    return [line for line in dict.fromkeys(map(first_line, found)) if line]


def text(data: Any, paths: str) -> str:
    """Return the first line of the first text or number at some paths, or an empty text."""
    for path in paths.split():
        for value in values(data, path)[:MAX_LINES]:
            if type(value) in (str, int) and (line := first_line(value)):
                return line
    return ""


def prose(data: Any, paths: str) -> str:
    """Return the first text at some paths with all its lines."""
    found = (value for path in paths.split() for value in values(data, path) if isinstance(value, str) and value)
    return str(clean(next(found, "")[:MAX_PROSE]))


def first_line(value: str | int) -> str:
    """Return the first line without characters that a terminal acts on or a database refuses."""
    line = str(value).lstrip()[:MAX_LINE].partition("\n")[0].rstrip()
    return line if line.isprintable() else "".join(char if _is_text(char) else "\ufffd" for char in line)


def _is_text(char: str) -> bool:
    """`isprintable` also rejects no-break and wide spaces, and the joiner within an emoji."""
    return char.isprintable() or char == "\u200d" or unicodedata.category(char) == "Zs"
