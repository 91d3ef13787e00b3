"""Make untrusted text inert on a forge, and mark Postroom's own comments."""

import re
import unicodedata

from postroom.core.text import clean, printable, truncate

MAX_BODY = 60_000
"""GitHub refuses bodies over 65,536 characters."""
MAX_QUOTE = 10_000
STATUS_MARKER = "status"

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
_REFERENCE = r"\S{0,300}?(?:[#!]|\bgh-|/(?:issues|pulls?|work_items|incident)/)\d+"
_KEYWORD = r"\b(?:clos|fix|resolv|implement|reopen)(?:e|es|ed|s|ing)?"
_CLOSING = re.compile(rf"{_KEYWORD}(?=[:\s]+(?:issues?\s+)?({_REFERENCE})(.{{0,300}}))", re.IGNORECASE)
_MENTION = re.compile(r"(?<![A-Za-z0-9])@(?=\w)")
_IN_PROSE = re.compile(
    rf"""
      !(?=\[) | <(?=[A-Za-z!/?]) | &(?=\#?\w+;) | ^[^\S\n]*(?=/)
    | (?i:{_KEYWORD}):?\s+[A-Z][A-Z\d_]+\\?-(?=\d)  # closes an issue of an external tracker
    """,
    re.VERBOSE | re.MULTILINE,
)
_IN_CODE = re.compile(r"<(?=!--\s*/?postroom)|^(?=/[a-z_]+(?:\s|$))", re.MULTILINE)
"""Our markers and GitLab's quick actions are found without parsing Markdown."""
_PARTS = re.compile(
    r"(?P<code>^ *(?P<fence>`{3,}(?=[^`\n]*$)|~{3,}).*?\n *(?P=fence)[`~]* *$"
    r"|(?<!`)(?P<ticks>`+)[^\n]+?(?<!`)(?P=ticks)(?!`))"
    r"|(?P<comment><!--.*?-->)|[^`<\n]+|.",
    re.MULTILINE | re.DOTALL,
)


def plain(text: str) -> str:
    """Remove colours and control characters, and normalise line endings."""
    return printable(clean(re.sub(r"\r\n?", "\n", _ANSI.sub("", text))))


def inert(text: str) -> str:
    """Break mentions, references, quick actions, images and HTML with a zero-width space.

    A code block would not be enough: titles and commit messages are not Markdown, and a squash merge can copy a pull
    request's body into a commit message.
    """
    return _ACTIVE.sub(rf"\g<0>{_ZERO_WIDTH_SPACE}", plain(text))


def defuse(message: str, issue: str) -> str:
    """Break mentions, and closing keywords for anything but `issue`, in a text that is not Markdown."""
    return _MENTION.sub(f"@{_ZERO_WIDTH_SPACE}", _defuse_closing(message, issue))


def _defuse_closing(text: str, issue: str = "") -> str:
    def break_keyword(found: re.Match[str]) -> str:
        is_own = found[1] == issue and not re.search(_REFERENCE, found[2], re.IGNORECASE)
        return found[0] if is_own else f"{found[0][0]}{_ZERO_WIDTH_SPACE}{found[0][1:]}"

    return _CLOSING.sub(break_keyword, text)


def inert_line(text: str, *, limit: int = 200) -> str:
    """Return a title that mentions nobody and closes nothing."""
    line = defuse(plain(" ".join(text.split())), "")
    return truncate(line, limit)


def escape_line(text: str, *, limit: int = 1000) -> str:
    """Return untrusted text as Markdown that shows it as it was typed. Only its code spans take effect."""
    parts = []
    for number, part in enumerate(re.split(r"(?<!`)`([^`]+)`(?!`)", inert_line(text, limit=limit))):
        parts.append(code_span(part, limit=limit) if number % 2 else re.sub(r"[\\`*_~\[\]$<]", r"\\\g<0>", inert(part)))
    return "".join(parts)


def prose(text: str, *, issue: str = "") -> str:
    """Return untrusted Markdown that can stand before our own. Code can be copied, and links to issues work.

    It may close only `issue`. A parser confirms the result. If it finds anything active or left open, all is quoted.
    """
    text, parts, words = _without_imitation(plain(text).strip("\n")), [], ""
    for found in _PARTS.finditer(text):
        if found["code"]:
            parts += [_in_prose(words), _in_code(found[0])]
            words = ""
        elif not found["comment"]:  # such as the hints in a template
            words += found[0]
    result = _defuse_closing("".join([*parts, _in_prose(words)]), issue)
    return result if _is_harmless(result, issue) else _quoted(inert(text))


def quote(text: str) -> str:
    """Return untrusted Markdown as a block quote."""
    return _quoted(prose(text))


def code_block(text: str) -> str:
    """Return untrusted text in a code fence that it cannot close."""
    text = _defuse_closing(_in_code(plain(text))).strip("\n")
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    return f"{fence}\n{text}\n{fence}"


def code_span(text: str, *, limit: int = 200) -> str:
    """Return untrusted text as code within a line."""
    line = _defuse_closing(_in_code(" " + plain(" ".join(text.split())))).strip()
    line = truncate(line, limit)
    ticks = max(re.findall("`+", line), default="")
    return f"`{ticks} {line} {ticks}`" if ticks else f"`{line}`"


def _quoted(text: str) -> str:
    """A block quote also ends any code fence that the text leaves open."""
    return "\n".join(f"> {line}".rstrip() for line in text.strip("\n").split("\n"))


def _in_prose(text: str) -> str:
    return _MENTION.sub(f"@{_ZERO_WIDTH_SPACE}", _IN_PROSE.sub(rf"\g<0>{_ZERO_WIDTH_SPACE}", text))


def _in_code(text: str) -> str:
    return _IN_CODE.sub(rf"\g<0>{_ZERO_WIDTH_SPACE}", text)


def _without_imitation(text: str) -> str:
    """Drop the lines that read like the heading of Postroom's own observations."""

    def is_heading(line: str) -> bool:
        return "checkedbypostroom" in re.sub("[^a-z]", "", unicodedata.normalize("NFKD", line).lower())

    return "\n".join("[a line was removed]" if is_heading(line) else line for line in text.split("\n"))


def _is_harmless(markdown: str, issue: str) -> bool:
    from markdown_it import MarkdownIt  # at the top, it would delay the start of every run

    parser = MarkdownIt("commonmark").enable(["table", "strikethrough"])
    tokens = parser.parse(f"{markdown}\n\n---")
    inline = [child for each in tokens for child in each.children or ()]
    shown = "".join(each.content if each.type == "text" else " " * (not each.nesting) for each in inline)
    is_active = any(each.type in ("html_block", "html_inline", "image") for each in (*tokens, *inline))
    return tokens[-1].type == "hr" and not is_active and defuse(shown, issue) == shown


def clip(text: str, limit: int = MAX_QUOTE) -> str:
    """Keep both ends of a long text: a summary starts with its point, and a log ends with it."""
    if len(text) <= limit:
        return text
    return f"{text[: limit // 2]}\n[{len(text) - limit:,} characters omitted]\n{text[-limit // 2 :]}"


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
