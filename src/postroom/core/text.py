"""JSON and text from outside: read strictly, made safe to store and to print, and shortened."""

import json
import math
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from postroom.core.files import decode
from postroom.core.formats import explain_mismatch

MAX_LEVELS = 64
"""How deep lists and objects may be nested."""

_CHUNK = 64 * 1024
"""Long texts are scanned in chunks, between which other threads can run."""
_UNSTORABLE = re.compile("[\x00\ud800-\udfff]")
UNPRINTABLE = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]")
ESCAPE_CODE = re.compile(r"#x1B\[[\d;]*m|\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b\n]*(?:\x07|\x1b\\)|[ -/]*[0-~])")
"""A terminal's escape sequence. In XML, pytest spells the escape character out."""


class TooManyValues(ValueError):
    """A JSON text has more keys and values than its reader allows."""


def read_json(data: bytes | str, *, max_values: int | None = None) -> Any:
    """Parse JSON, skipping a byte order mark; raise ValueError for duplicate keys, NaN, Infinity and deep nesting.

    `max_values` is checked before parsing.
    """
    if max_values is not None:
        count_values(data, max_values)
    text = _decode(data)
    try:
        value = _DECODER.decode(text)
    except RecursionError:
        raise ValueError(f"more than {MAX_LEVELS} levels") from None
    if text.count("[") + text.count("{") > MAX_LEVELS:
        check_depth(value)
    return value


def count_values(data: bytes | str, most: int) -> int:
    """Count the keys and values of a JSON text without parsing it; raise TooManyValues once there are over `most`."""
    if isinstance(data, str) or not json.detect_encoding(data).startswith("utf-8"):
        data = _decode(data).encode(errors="replace")
    count, in_string, escape = 1, 0, b""
    for start in range(0, len(data), _CHUNK):
        chunk = (escape + data[start : start + _CHUNK]).replace(b"\\\\", b"").replace(b'\\"', b"")
        escape = b"\\" if chunk.endswith(b"\\") else b""
        pieces = chunk.split(b'"')
        structure = b'"'.join(pieces[in_string::2])
        in_string = (in_string + len(pieces) - 1) % 2
        count += sum(map(structure.count, b",:[{")) - structure.count(b"[]") - structure.count(b"{}")
        if count > most:
            raise TooManyValues(f"more than {most:,} JSON keys and values")
    return count


def check_depth(value: Any) -> None:
    """Raise ValueError if lists and objects are nested more than `MAX_LEVELS` deep."""
    containers = (list, dict)
    level = [value] if type(value) in containers else []
    for _ in range(MAX_LEVELS):
        children = (each.values() if type(each) is dict else each for each in level if each)
        level = [item for items in children for item in items if type(item) in containers]
        if not level:
            return
    raise ValueError(f"more than {MAX_LEVELS} levels")


def clean(value: Any) -> Any:
    """Return a JSON value in which characters that no database can hold are replaced."""
    match value:
        case str():
            return _UNSTORABLE.sub("\ufffd", value)
        case list():
            return [clean(item) for item in value]
        case dict():
            return {clean(key): clean(item) for key, item in value.items()}
    return value


def explain(mistake: Mapping[str, Any]) -> str:
    """Say what is wrong with a value that pydantic has refused."""
    bounds = mistake.get("ctx", {})
    match mistake["type"]:
        case "less_than_equal":
            return f"can be at most {_show_bound(bounds['le'], mistake)}"
        case "greater_than_equal":
            return f"must be at least {_show_bound(bounds['ge'], mistake)}"
        case "too_long" | "string_too_long" as kind:
            return f"can have at most {bounds['max_length']:,} {'items' if kind == 'too_long' else 'characters'}"
        case "too_short" | "string_too_short" if bounds["min_length"] == 1:
            return "cannot be empty"
        case "string_pattern_mismatch":
            return explain_mismatch(str(mistake["input"]), mistake["ctx"]["pattern"])
        case "string_type" if isinstance(mistake["input"], int | float):
            return "must be text; put it in quotes"
        case "model_type" | "model_attributes_type" if isinstance(mistake["input"], str):
            return "must have named fields, not just text"
        case "int_parsing":
            return "must be a whole number, without a unit"
        case "float_parsing":
            return "must be a number, without a unit"
        case "extra_forbidden":
            return "there is no such field"
    return str(mistake["msg"]).removeprefix("Value error, ")


def _show_bound(bound: float, mistake: Mapping[str, Any]) -> str:
    """A field that ends with `_s` is a duration."""
    number = f"{bound:,.0f}" if bound == int(bound) else str(bound)
    if not any(str(each).endswith("_s") for each in mistake["loc"][-1:]):
        return number
    unit, size = ("d", 86_400) if bound > 86_400 else ("h", 3600)
    return f"{number} s ({bound // size:.0f}{unit})" if bound and bound % size == 0 else f"{number} s"


def printable(text: str) -> str:
    """Return text without the characters that could move the cursor or change the colours of a terminal."""
    return UNPRINTABLE.sub("\ufffd", text)


def _object(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    found = dict(pairs)
    if len(found) < len(pairs):
        [(key, _)] = Counter(key for key, _ in pairs).most_common(1)
        raise ValueError(f"the key {key[:100]!r} occurs twice")
    return found


def _float(text: str) -> float:
    number = float(text)
    return number if math.isfinite(number) else _refuse_constant(text)


def _refuse_constant(name: str) -> NoReturn:
    raise ValueError(f"{name} is not a JSON number")


def _int(text: str) -> int:
    if len(text) > 4300:  # pydantic could not read it back: unlike Python, it counts the sign
        raise ValueError("a number has more than 4300 characters")
    return int(text)


def _decode(data: bytes | str) -> str:
    if isinstance(data, str):
        return data.removeprefix("\ufeff")  # "$(cat FILE)" keeps a byte order mark
    return decode(data, errors="surrogatepass")


_DECODER = json.JSONDecoder(
    object_pairs_hook=_object, parse_constant=_refuse_constant, parse_float=_float, parse_int=_int
)


def plain(text: str) -> str:
    """Return terminal output without escape codes. Of a line that was redrawn, the last state is kept."""
    lines = ESCAPE_CODE.sub("", text).split("\n")
    return printable(clean("\n".join(line.rstrip("\r").rpartition("\r")[2] for line in lines)))


def truncate(text: str, max_length: int) -> str:
    """Return a text that ends with … if it was longer than `max_length`."""
    return text if len(text) <= max_length else f"{text[: max_length - 1]}…"


def some_of(names: Sequence[str], *, limit: int = 5, total: int = 0) -> str:
    """Return "a, b and 3 more". Pass a `total` if there are more names than those given."""
    shown = names[:limit]
    text = ", ".join(shown)
    if rest := max(total, len(names)) - len(shown):
        text += f" and {rest:,} more"
    return text


def first_lines(lines: Sequence[str], *, limit: int) -> list[str]:
    """Return the first lines of a list, and then "and 3 more" if any are left out."""
    if len(lines) > limit:
        return [*lines[:limit], f"and {len(lines) - limit:,} more"]
    return list(lines)
