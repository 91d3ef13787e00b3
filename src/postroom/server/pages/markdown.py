"""Render untrusted Markdown: no HTML, no images, and links only to the web."""

import re
from typing import Any

from markdown_it import MarkdownIt
from markdown_it.token import Token
from markupsafe import Markup

from postroom.core.text import printable

MAX_LENGTH = 20_000
"""Markdown can be written so that it is slow to read."""


class _Parser(MarkdownIt):
    def validateLink(self, url: str) -> bool:
        return bool(re.match("https?://", url, re.IGNORECASE))


_parser = _Parser("commonmark", {"html": False, "breaks": True}).enable(["table", "strikethrough"]).disable("image")


def render(text: str) -> Markup:
    cut = f"\n\n[{len(text) - MAX_LENGTH:,} more characters]" if text[MAX_LENGTH:] else ""
    env: dict[str, Any] = {}
    tokens = _parser.parse(printable(text[:MAX_LENGTH].replace("\r\n", "\n")) + cut, env)
    for token in tokens:
        _fit(token)
    return Markup('<div class="prose">{}</div>').format(Markup(_parser.renderer.render(tokens, _parser.options, env)))


def _fit(token: Token) -> None:
    """A heading must not pass for one of the page's, and the page allows no inline styles."""
    token.attrs.pop("style", None)
    if token.type.startswith("heading"):
        token.tag, token.attrs = "p", {"class": "heading"} if token.nesting > 0 else {}


def with_code(title: str) -> Markup:
    """Show a line's code spans as code, and all else as it is, as forges show a title."""
    parts = re.split(r"(?<!`)`([^`]+)`(?!`)", printable(title))
    return Markup().join(Markup("<code>{}</code>").format(each) if n % 2 else each for n, each in enumerate(parts))
