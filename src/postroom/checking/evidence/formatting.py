"""Tell whether a formatter alone can have made an edit."""

from tree_sitter import Node

from postroom.checking.coverage.languages import grammar_of
from postroom.checking.coverage.syntax import parse

_PUNCTUATION = ("(", ")", ",", ";", "line_continuation")
"""The tree shows what these mean."""
_END = ("end", b"")


def is_reformatted(path: str, old: str, new: str) -> bool:
    """Return whether two texts differ only in white space, quotes, and commas or parentheses without a meaning."""
    tokens = _list_tokens(path, old)
    return tokens is not None and tokens == _list_tokens(path, new)


def _list_tokens(path: str, text: str) -> list[tuple[str, bytes]] | None:
    """Return the syntax tree as a list, or None if the text cannot be parsed."""
    grammar = grammar_of(path)
    root = parse(grammar, text.encode(errors="replace")) if grammar else None
    if not root or root.has_error:
        return None
    tokens = []
    pending: list[Node | None] = [root]
    while pending:
        node = pending.pop()
        if node is None:
            tokens.append(_END)
        elif node.type == "parenthesized_expression":
            pending += reversed(node.children)
        elif node.type == "string" and node.text:
            tokens.append((node.type, _without_quotes(node.text)))
        elif node.children and "string" not in node.type:
            tokens.append((node.type, b""))
            pending += [None, *reversed(node.children)]
        elif node.type not in _PUNCTUATION:
            tokens.append((node.type, node.text or b""))
    return tokens


def _without_quotes(literal: bytes) -> bytes:
    """Make the delimiters of a string the same, and keep its prefix and its content."""
    quote = literal[-1:]
    prefix, _, rest = literal.partition(quote)
    return prefix + b'"' + rest[:-1]
