"""Read the Markdown checklist in the text of a task."""

import re
from typing import NamedTuple

from postroom.core.text import printable

_BOX = re.compile(r"\[(?P<tick>[ xX]?)\]\s+(?P<text>\S.*)", re.DOTALL)
_STRUCK_THROUGH = re.compile(r"~~[^~]+~~")


class Checklist(NamedTuple):
    """The text of each item, once and on one line. One that is struck through counts as ticked."""

    unticked: list[str]
    ticked: list[str]


def read_checklist(markdown: str) -> Checklist:
    """Return the items at any depth. Code blocks and HTML comments have none."""
    markdown = markdown.removeprefix("\ufeff").replace("\xa0", " ")  # as in text that was copied from a page
    if not _BOX.search(markdown):
        return Checklist([], [])
    from markdown_it import MarkdownIt  # slow to load

    tokens = MarkdownIt("commonmark").disable("inline").parse(markdown)
    unticked = []
    ticked = []
    for item, content in zip(tokens, tokens[2:], strict=False):  # a paragraph opens between them
        box = _BOX.match(content.content)
        if item.type != "list_item_open" or content.type != "inline" or not box:
            continue
        text = printable(" ".join(box["text"].split()))
        if box["tick"].strip() or _STRUCK_THROUGH.fullmatch(text):
            ticked.append(text)
        else:
            unticked.append(text)
    return Checklist(list(dict.fromkeys(unticked)), list(dict.fromkeys(ticked)))


def text_of(payload: object) -> str:
    text = payload.get("text") if isinstance(payload, dict) else payload
    return text if isinstance(text, str) else ""


def read_requirements(task: object) -> list[str]:
    """Return the unticked items of a text, or of a payload's `text`. Raise TooLarge if they exceed the limits."""
    texts = read_checklist(text_of(task)).unticked
    if texts:
        from postroom.core.requirements import check_limits  # dataclasses are slow to load

        check_limits(texts)
    return texts


def describe_count(count: int) -> str:
    return "1 requirement" if count == 1 else f"{count} requirements"
