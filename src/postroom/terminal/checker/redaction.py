"""Keep the user's secrets out of what a checker sends and logs."""

import logging
from collections.abc import Mapping
from typing import Any

from postroom.core.redaction import Redactor

_IDENTIFIERS = {
    "agent",
    "base",
    "branch",
    "clone",
    "commit",
    "directory",
    "dropped",
    "head",
    "holder",
    "kind",
    "level",
    "newer_base",
    "remote",
    "repository",
    "stash",
    "state",
    "status",
    "subfolder",
    "target",
    "todo_id",
    "topics",
    "verdict",
}
"""Fields that programs act on. They have to arrive whole, even if `.env` has a commit's id or the folder's name."""


def redact_fields(value: Any, redactor: Redactor) -> Any:
    """Return a request's body without secrets in its texts."""
    match value:
        case str():
            return redactor.text(value)
        case list() | tuple():
            return [redact_fields(item, redactor) for item in value]
        case dict():
            return {key: item if key in _IDENTIFIERS else redact_fields(item, redactor) for key, item in value.items()}
    return value


class RedactingFormatter(logging.Formatter):
    """Formats log records, with their tracebacks, without secrets."""

    def __init__(self, secrets: Mapping[str, str]) -> None:
        super().__init__("%(asctime)s %(message)s")
        self._redactor = Redactor(secrets)

    def format(self, record: logging.LogRecord) -> str:
        return self._redactor.text(super().format(record))
