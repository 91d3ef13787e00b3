"""Kinds of fields that several parts use: how they are checked on the way in and shown on the way out."""

import re
from contextlib import suppress
from datetime import UTC, datetime
from functools import lru_cache
from typing import Annotated, Any

from pydantic import (
    AfterValidator,
    AwareDatetime,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainSerializer,
    TypeAdapter,
)
from pydantic_core import from_json, to_json

from postroom.core import text
from postroom.core.redaction import redact_message

MAX_JSON_BYTES = 1024 * 1024
MAX_NOTE = 10_000
_CUT = f" [cut at {MAX_NOTE:,} characters]"
_TIME = TypeAdapter(AwareDatetime)
_TOO_LATE = datetime(9999, 1, 1, tzinfo=UTC)
_LAST_SHOWN = datetime(9999, 12, 30, tzinfo=UTC).timestamp()


class Input(BaseModel):
    """What a client fills in. Unknown fields are refused."""

    model_config = ConfigDict(extra="forbid")


def to_datetime(milliseconds: int) -> datetime:
    """Return a stored time, clamped to what every time zone can show. Release 0.2 stored times beyond that."""
    return datetime.fromtimestamp(min(max(milliseconds / 1000, 0), _LAST_SHOWN), UTC)


@lru_cache(1024)  # todos that are created or claimed together have the same times
def show_time(milliseconds: int) -> str:
    """Return a stored time as the API shows it."""
    return to_datetime(milliseconds).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _read_time(given: Any) -> int:
    time = _TIME.validate_python(given)
    seconds = time.timestamp()
    # pydantic takes any number for a Unix time, which would put the date 20270105 in August 1970.
    if re.fullmatch(r"[-+\d.eE]+", str(given)) and seconds and not 1e9 <= seconds < 1e10:
        raise ValueError(f"{given!r} is ambiguous; write an RFC 3339 time such as 2027-01-05T09:00:00Z")
    if time >= _TOO_LATE:
        raise ValueError("the time must be before the year 9999")
    return max(0, int(1000 * seconds))


def check_json(value: Any) -> Any:
    """Return a JSON value; raise ValueError if it cannot be stored."""
    data = to_json(value)  # raises a ValueError for half a surrogate pair
    if len(data) > MAX_JSON_BYTES:
        raise ValueError(f"at most {MAX_JSON_BYTES} bytes")
    if b"\\u0000" in data and text.clean(value) != value:
        raise ValueError("no database can hold a NUL character")
    return value


def _clean_json(value: Any) -> Any:
    if value is None:
        return None
    data = None
    with suppress(ValueError):  # half a surrogate pair
        data = to_json(value)
    if data is None or b"\\u0000" in data:
        value = text.clean(value)
        data = to_json(value)
    if len(data) > MAX_JSON_BYTES:
        raise ValueError(describe_excess(len(data)))
    return value


def describe_excess(size: int) -> str:
    """Say why a result of so many bytes is refused."""
    return f"it has {size:,} bytes as JSON, and the limit is 1 MiB; store it elsewhere, and give its address"


def _clean_note(value: Any) -> Any:
    if not isinstance(value, str):
        return value
    if len(value) > MAX_NOTE:
        value = value[: MAX_NOTE - len(_CUT)] + _CUT
    return text.clean(value)


def _clean_reason(value: Any) -> Any:
    """Redact before the cut, which could leave half of a secret."""
    return _clean_note(redact_message(value[: 2 * MAX_NOTE])) if isinstance(value, str) else value


Time = Annotated[int, PlainSerializer(show_time, return_type=str)]
"""Milliseconds since 1970, shown as `2026-12-17T15:20:00.000Z`."""

GivenTime = Annotated[int, BeforeValidator(_read_time, json_schema_input_type=AwareDatetime)]
"""Milliseconds since 1970, given as a time with its zone."""

StoredJson = Annotated[str | None, PlainSerializer(lambda stored: from_json(stored or "null"), return_type=Any)]
"""JSON as it is stored, shown as its value."""

Json = Annotated[Any, AfterValidator(check_json)]
"""A JSON value of at most 1 MiB."""

CleanJson = Annotated[Any, BeforeValidator(_clean_json)]
"""A JSON value of at most 1 MiB, in which the characters that cannot be stored are replaced."""

Note = Annotated[str, BeforeValidator(_clean_note)]
"""A text that is never refused: it is cleaned, and says so if it is cut."""

Reason = Annotated[str, BeforeValidator(_clean_reason)]
"""A note that is shown to others, and is therefore redacted too."""

QueueName = Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9._/-]{0,127}$")]

Channel = Annotated[str, Field(pattern=r"^[A-Za-z0-9#][A-Za-z0-9#._/:-]{0,127}$")]

AGENT_NAME = r"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$"
AgentName = Annotated[str, Field(pattern=AGENT_NAME)]

Id = Annotated[str, Field(pattern=r"^[A-Za-z0-9._:-]{1,128}$")]
"""An id that a client may choose. Ids go into headers, XML and the command lines of tmux."""

Line = Annotated[str, Field(min_length=1, max_length=500, pattern=r"^[^\x00-\x1f\x7f]*$")]
"""A line of text."""

Key = Annotated[str, Field(min_length=1, max_length=256, pattern=r"^[^\x00-\x1f\x7f]*$")]
"""Any text by which a client knows its own request again."""
