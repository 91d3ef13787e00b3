"""A payload as two fields of a form: its text, and its format."""

import json
from typing import Any

from postroom.core.text import printable, read_json
from postroom.errors import Invalid


def write_payload(payload: Any) -> dict[str, str]:
    """Return the fields from which `read_payload` gets the same value back."""
    if payload is None:
        return {}
    if isinstance(payload, str) and payload.strip() and printable(payload) == payload:
        return {"payload": payload}
    text = json.dumps(payload, indent=2, ensure_ascii=False)
    return {"format": "json", "payload": text if printable(text) == text else json.dumps(payload, indent=2)}


def read_payload(form: dict[str, str]) -> Any:
    """Return None if the text is blank. Raise Invalid for malformed JSON."""
    text = form.get("payload", "")
    if not text.strip():
        return None
    if form.get("format") != "json":
        return text
    try:
        return read_json(text)
    except ValueError as error:
        raise Invalid(f"the payload is not valid JSON: {error}") from None
