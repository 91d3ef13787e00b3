"""Make untrusted text inert on a forge, and mark Postroom's own comments."""

import re

from postroom.core.text import clean, printable

MAX_BODY = 60_000
"""GitHub refuses bodies over 65,536 characters."""

_ZERO_WIDTH_SPACE = "\u200b"
_ACTIVE = re.compile(
    r"""
      @(?=\S)                                   # mentions
    | \#(?=[^\s\#]) | !(?=[\d\[*_~])            # references, which closing keywords need, and images
    | (?:[A-Z][A-Z\d_]|\b(?i:gh))\\?-(?=\d)     # GH-1, and keys of external trackers
    | /(?i:issues|pulls?|merge_requests|work_items|incident)\\?/(?=[\d%])
    | <(?=[A-Za-z!/?])                          # HTML, including markers
    | &(?=\w)                                   # entities, which could spell any of these
    | ^[^\S\n]*(?=/)                            # GitLab's quick actions
    """,
    re.VERBOSE | re.MULTILINE,
)
_ANSI = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]")
_MARKER = re.compile(r"<!-- postroom:([^\s<>]+) -->")


def plain(text: str) -> str:
    """Remove colours and control characters, and normalise line endings."""
    return printable(clean(re.sub(r"\r\n?", "\n", _ANSI.sub("", text))))


def inert(text: str) -> str:
    """Break mentions, references, quick actions, images and HTML with a zero-width space.

    A code block would not be enough: titles and commit messages are not Markdown, and a squash merge can copy a pull
    request's body into a commit message.
    """
    return _ACTIVE.sub(rf"\g<0>{_ZERO_WIDTH_SPACE}", plain(text))


def inert_line(text: str, *, limit: int = 200) -> str:
    """Return inert text on one line, for a title."""
    line = inert(" ".join(text.split()))
    return line if len(line) <= limit else line[: limit - 1] + "…"


def quote(text: str) -> str:
    """Return inert Markdown as a block quote, which also ends any code fence that the text leaves open."""
    return "\n".join(f"> {line}".rstrip() for line in inert(text).strip("\n").split("\n"))


def code_block(text: str) -> str:
    """Return inert text in a code fence that the text cannot close."""
    text = inert(text).strip("\n")
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    return f"{fence}\n{text}\n{fence}"


def shorten(body: str) -> str:
    """Truncate a body to what every forge accepts, with a notice."""
    if len(body) <= MAX_BODY:
        return body
    return f"{body[:MAX_BODY]}\n\n[{len(body) - MAX_BODY:,} more characters omitted]"


def with_marker(body: str, marker: str) -> str:
    """Shorten a body and append a hidden marker."""
    line = f"<!-- postroom:{marker} -->"
    if not _MARKER.fullmatch(line):
        raise ValueError(f"a marker cannot be empty or contain spaces or angle brackets: {marker!r}")
    return f"{shorten(body)}\n\n{line}"


def marker_of(body: str) -> str | None:
    """Return the marker on a body's last line. Anybody can copy a marker, so check the author too."""
    found = _MARKER.fullmatch(body.rstrip().rpartition("\n")[2])
    return found[1] if found else None
