"""One line of a longer text, for lists."""

from markdown_it import MarkdownIt

from postroom.core.text import truncate

MAX_LENGTH = 200
MAX_PARSED = 2000
"""Markdown can be written so that it is slow to read."""

_parser = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"])


def excerpt_error(note: str) -> str:
    """Return an error's first line. If that only introduces the rest, as in a traceback, add the last one."""
    first, *others = note.strip().split("\n")
    if others and first.rstrip().endswith(":"):
        return truncate(f"{first.rstrip()} … {others[-1].strip()}", MAX_LENGTH)
    return truncate(first, MAX_LENGTH)


def excerpt_markdown(text: str) -> str:
    """Return the first words of a Markdown text. Of its markup, only the backticks around code are left."""
    blocks = []
    for token in _parser.parse(text[:MAX_PARSED]):
        parts = []
        for child in token.children or [token]:
            if child.type == "code_inline":
                parts.append(f"`{child.content}`")
            elif child.type in ("softbreak", "hardbreak"):
                parts.append(" ")
            else:
                parts.append(child.content)
        if block := " ".join("".join(parts).split()):
            blocks.append(block)
    return truncate(" · ".join(blocks), MAX_LENGTH)
