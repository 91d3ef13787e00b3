"""Parsing of webhook bodies, JSON or form-encoded, in bounded time and memory."""

import codecs
import re
from urllib.parse import unquote_to_bytes

from postroom.core.text import read_json
from postroom.sources.providers.provider import Body

MAX_VALUES = 1_000_000
"""Parsing costs memory for each JSON value, so a limit in bytes is not enough."""
MAX_FORM_FIELDS = 1000
QUICK_BODY_BYTES = 32 * 1024
QUICK_STRING_BYTES = 1024

_FORM_CHUNK = re.compile(rb".{1,65536}[^%]{0,2}", re.DOTALL)
"""A piece of a form value that does not end within a percent escape."""


def is_quick(raw: bytes) -> bool:
    """Return whether a body is cheap enough to read on the event loop. Long Markdown in a string can take a second."""
    if len(raw) > QUICK_BODY_BYTES or not raw.startswith(b"{"):
        return False
    quoted, block = raw.replace(b'\\"', b".."), QUICK_STRING_BYTES // 2  # a longer string covers a whole block
    return all(b'"' in quoted[end - block : end] for end in range(block, len(raw), block))


def parse(raw: bytes) -> Body:
    """Parse JSON, or a form whose field `payload` may hold JSON. Raise ValueError if the body is neither."""
    data = raw.removeprefix(codecs.BOM_UTF8).strip()
    if not data:
        raise ValueError("the body is empty")
    if not data.startswith((b"{", b"[")):
        form = _parse_form(data)
        if "payload" not in form:
            return {name: value.decode(errors="replace") for name, value in form.items()}
        data = form["payload"]
    value = read_json(data, max_values=MAX_VALUES if len(data) > MAX_VALUES else None)  # a value takes a byte
    return value if isinstance(value, dict) else {"items": value}


def _parse_form(data: bytes) -> dict[str, bytes]:
    if data.count(b"&") >= MAX_FORM_FIELDS:
        raise ValueError(f"more than {MAX_FORM_FIELDS} form fields")
    fields = [field.partition(b"=") for field in data.split(b"&")]
    if not all(equals for _, equals, _ in fields):
        raise ValueError("the body is neither JSON nor a form")
    return {_unquote(name).decode(): _unquote(value) for name, _, value in fields}


def _unquote(value: bytes) -> bytes:
    """Decode in chunks, because urllib allocates an object for every escape of its input at once."""
    return b"".join(unquote_to_bytes(chunk[0].replace(b"+", b" ")) for chunk in _FORM_CHUNK.finditer(value))
