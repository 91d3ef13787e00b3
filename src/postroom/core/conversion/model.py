"""What the steps of a conversion share."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Table = dict[str, Any]


class NotConvertible(ValueError):
    """A setting restricts something, and the current format cannot express it. The message has the remedy."""


@dataclass(kw_only=True)
class Conversion:
    """A settings file in the current format."""

    values: Table
    folder: Path
    """The folder of the file, at which relative paths started."""
    queues: Table = field(default_factory=dict)
    """The `[queue.NAME]` tables, by name. Their place is the database."""
    notes: list[str] = field(default_factory=list)
    """What was dropped or works differently, for the daemon's log."""


def list_tables(parent: Mapping[str, Any], key: str) -> list[Table]:
    """Return the `[[key]]` tables. A value of another type is left for validation to report."""
    value = parent.get(key)
    if not isinstance(value, list):
        return []
    return [table for table in value if isinstance(table, dict)]


def as_list(value: Any) -> list[Any]:
    """Release 0.1 accepted a single value in place of a list."""
    return value if isinstance(value, list) else [value]
