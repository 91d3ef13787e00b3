"""Shorten a list of names for a sentence."""

MAX_NAMED = 5


def some_of(names: list[str], total: int = 0) -> str:
    """List the first few names, and count the rest. There may be a `total` of more than those that are given."""
    shown = names[:MAX_NAMED]
    text = ", ".join(shown)
    if rest := max(total, len(names)) - len(shown):
        text += f" and {rest} more"
    return text
