"""Tolerant access to the events and settings of agent programs, whose shapes change between versions."""

import difflib
import json
import re
from pathlib import Path
from typing import Any

from postroom.core.files import EncodingError, read_text
from postroom.programs.model import EntryKind, TranscriptEntry

MAX_COMPARED_LINES = 500
MAX_NUMBER = 10**12
MAIN_ARGUMENTS = ("command", "pattern", "file_path", "filePath", "url", "query")
_COMMENT_OR_COMMA = (r"//[^\n]*|/\*.*?\*/", r",(?=\s*[\]}])")


class Event:
    """A JSON value. A missing key or a value of an unexpected type reads as empty."""

    def __init__(self, value: object) -> None:
        self.value = value

    @classmethod
    def parse(cls, line: str) -> "Event | None":
        """Return the event in a line, or None if the line is not a JSON object with a `type`."""
        if not line.startswith("{"):
            return None
        try:
            event = cls(json.loads(line))
        except (ValueError, RecursionError):
            return None
        return event if event["type"].text else None

    def __getitem__(self, key: str) -> "Event":
        """Return a member of an object."""
        return Event(self.value.get(key) if isinstance(self.value, dict) else None)

    def __bool__(self) -> bool:
        """Return whether the value is present and not empty."""
        return bool(self.value)

    @property
    def text(self) -> str:
        """The string, without the lone surrogates that JSON allows and UTF-8 does not."""
        return self.value.encode(errors="replace").decode() if isinstance(self.value, str) else ""

    @property
    def number(self) -> float | None:
        """The number, if it is a plausible count, cost or time."""
        return self.value if isinstance(self.value, int | float) and 0 <= self.value < MAX_NUMBER else None

    @property
    def count(self) -> int:
        """The number as an integer, or 0."""
        return int(self.number or 0)

    @property
    def members(self) -> dict[str, "Event"]:
        """The members of an object."""
        return {key: Event(value) for key, value in self.value.items()} if isinstance(self.value, dict) else {}

    def pick(self, *keys: str) -> dict[str, Any]:
        """Return those of these members that an object has."""
        return {key: member.value for key, member in self.members.items() if key in keys}

    def as_dict(self) -> dict[str, Any]:
        """Return a copy of an object, or an empty dictionary for any other value."""
        return dict(self.value) if isinstance(self.value, dict) else {}

    @property
    def items(self) -> list["Event"]:
        """The elements of an array, or the values of an object."""
        values = list(self.value.values()) if isinstance(self.value, dict) else self.value
        return [Event(value) for value in values] if isinstance(values, list) else []

    @property
    def texts(self) -> list[str]:
        """The strings of an array, except for empty ones."""
        return [item.text for item in self.items if item.text]


def merged(*layers: Event) -> Event:
    """Merge objects of settings. A later value replaces an earlier one, unless both are objects."""
    result: dict[str, object] = {}
    for layer in layers:
        for key, member in layer.members.items():
            if isinstance(member.value, dict):
                result[key] = merged(Event(result.get(key)), member).value
            else:
                result[key] = member.value
    return Event(result)


def read_json(file: Path) -> Event:
    """Read a program's file of settings or state. As for the program, a missing or broken one is empty."""
    try:
        return Event(json.loads(file.read_bytes()) if file.is_file() else None)
    except (OSError, ValueError):
        return Event(None)


def read_jsonc(file: Path) -> Event:
    """Read settings that a person writes; raise ValueError if they are broken."""
    try:
        if not file.is_file():
            return Event(None)
        text = read_text(file).strip()
    except (OSError, EncodingError) as error:
        raise ValueError(f"{file} cannot be read: {error}") from None
    return parse_jsonc(text or "{}", str(file))


def parse_jsonc(text: str, name: str) -> Event:
    """Parse JSON with comments and trailing commas."""
    for pattern in _COMMENT_OR_COMMA:
        text = re.sub(rf'("(?:[^"\\]|\\.)*")|{pattern}', lambda match: match[1] or "", text, flags=re.DOTALL)
    try:
        value = json.loads(text)
    except ValueError as error:
        raise ValueError(f"{name} must be a JSON object: {error}") from None
    if not isinstance(value, dict):
        raise ValueError(f"{name} must be a JSON object")
    return Event(value)


def describe_arguments(arguments: Event) -> str:
    """Return a tool call's main argument, such as the command or file, or else all arguments as JSON."""
    for name in MAIN_ARGUMENTS:
        if text := arguments[name].text:
            return text
    return Event(json.dumps(arguments.value, ensure_ascii=False)).text if arguments else ""


def describe_call(tool: str, arguments: Event) -> TranscriptEntry:
    """Return a tool call, with the diff of an edit."""
    lines = []
    for edit in arguments["edits"].items or [arguments]:
        old = edit["old_string"].text or edit["oldString"].text
        new = edit["new_string"].text or edit["newString"].text or edit["content"].text
        lines += compare(old.splitlines(), new.splitlines())
    is_edit = arguments["file_path"] or arguments["filePath"]
    return TranscriptEntry(
        EntryKind.TOOL_CALL, describe_arguments(arguments), tool, "\n".join(lines) if is_edit else ""
    )


def compare(old: list[str], new: list[str]) -> list[str]:
    """Return the lines of a diff, without its headers."""
    if len(old) + len(new) > MAX_COMPARED_LINES:  # matching takes quadratic time
        return [*(f"-{line}" for line in old), *(f"+{line}" for line in new)]
    return list(difflib.unified_diff(old, new, n=MAX_COMPARED_LINES, lineterm=""))[3:]


def describe_content(content: Event) -> str:
    """Return a tool result, which is a string or a list of content blocks, as text."""
    return content.text or "\n".join(block["text"].text or f"[{block['type'].text}]" for block in content.items)
