"""Removes HTML comments, which an agent would read but a person who approves the rendered text does not see."""

import re
from typing import Any

from markdown_it import MarkdownIt

MAX_PARSED = 16_384
"""Markdown can be slow to parse. Past this many characters, comments are removed from code too."""
MARKDOWN_FIELDS = {"body", "content", "description", "note", "text"}
START = "<!--"
END = "-->"

_markdown = MarkdownIt("commonmark", {"html": True}).enable("table").disable("text_join")


def remove_comments(text: str) -> str:
    """Return Markdown without its hidden comments. Comments in code are visible, and stay."""
    if START not in text:
        return text
    token_types = _locate_comments(text[:MAX_PARSED])
    last_end = text.rfind(END)
    kept, position = [], 0
    for found in re.finditer(START, text):
        start, token_type = found.start(), token_types.get(found.start())
        if start < position or token_type in ("fence", "code_block", "code_inline"):
            continue
        is_closed = start + 2 <= last_end  # <!--> is a whole comment
        if is_closed or token_type != "text":
            kept.append(text[position:start])
            position = text.index(END, start + 2) + len(END) if is_closed else len(text)
    return "".join(kept) + text[position:]


def remove_comments_in(value: Any, name: str = "") -> Any:
    """Return a JSON value without hidden comments in its Markdown fields."""
    if isinstance(value, dict):
        return {key: remove_comments_in(item, key) for key, item in value.items()}
    if isinstance(value, list):
        return [remove_comments_in(item, name) for item in value]
    return remove_comments(value) if isinstance(value, str) and name in MARKDOWN_FIELDS else value


def _locate_comments(text: str) -> dict[int, str]:
    """Return, by offset, the type of the token in which each comment starts. Tokens have no offsets of their own."""
    numbered = re.sub(START, lambda found: f"{START}{found.start()};", text)
    tokens = [token for block in _markdown.parse(numbered) for token in block.children or [block]]
    return {int(offset): token.type for token in tokens for offset in re.findall(START + r"(\d{1,5});", token.content)}
