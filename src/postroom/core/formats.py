"""Explain a pattern mismatch in words, and suggest a spelling that would match."""

import re

_DESCRIPTIONS = {
    r"^[^\x00-\x1f": "one line, without tabs or other control characters",
    "^(ses_": "an opencode session ses_ID, a pane tmux:SOCKET:PID:%PANE, or inbox",
    "^([0-9]{1,18})-": "the next_cursor of an earlier page",
    "^pid:": "a process as pid:MACHINE:PID:START",
    "^/[^": "an absolute path",
    "^take-": "take- followed by eight hexadecimal digits",
    "^[^-]": "not empty, and not starting with -",
}
"""Patterns that are not names, by how they begin."""
_NAME = re.compile(r"\^(?P<prefix>\w*)(?P<first>\[[^]^]+])?(?P<rest>\[[^]^]+])(?:[*+]|\{\d+,(?P<most>\d+)})\$$")
_RANGES = {"A-Za-z": "letters", "a-z": "lowercase letters", "0-9": "digits", r"\w": "letters, digits, _"}


def explain_mismatch(value: str, pattern: str) -> str:
    """Return the error message for a value that does not match a pattern."""
    if pattern.startswith("^whsec_"):
        return "the secret does not match the format (whsec_ followed by Base64)"
    message = f"{value[:100]!r} does not match the format"
    if description := _describe(pattern):
        message += f" ({description})"
    if len(value) <= 100 and (suggestion := _suggest(value, pattern)):
        message += f"; did you mean {suggestion!r}?"
    return message


def _describe(pattern: str) -> str | None:
    name = _NAME.search(pattern)
    if not name:
        return next((words for start, words in _DESCRIPTIONS.items() if pattern.startswith(start)), None)
    rules = [_characters(name["rest"])]
    if start := name["prefix"] or _characters(name["first"] or ""):
        rules.append(f"starting with {start}")
    if name["most"]:
        rules.append(f"at most {len(name['prefix']) + bool(name['first']) + int(name['most'])} characters")
    return "; ".join(rules)


def _characters(character_class: str) -> str:
    symbols, names = character_class[1:-1], []
    for characters, name in _RANGES.items():
        if characters in symbols:
            symbols = symbols.replace(characters, "")
            names.append(name)
    return f"{', '.join(names)} or {' '.join(symbols)}" if symbols else " or ".join(names)


def _suggest(value: str, pattern: str) -> str | None:
    words = value.split()
    spellings = (" ".join(words), "-".join(words), "-".join(words).strip("@#'\",<>"))
    candidates = (*spellings, *(spelling.lower() for spelling in spellings))
    return next((each for each in candidates if each != value and re.search(pattern, each)), None)
