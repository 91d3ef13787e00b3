"""The output formats of release 0.1, which scripts parse: one line of JSON, or text with whole ids."""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

import click

from postroom.cli import output
from postroom.core.text import printable


def emit(response: Any, render: Callable[[Any], str]) -> None:
    """Print a response as JSON if `--json` was given, or else as the text that `render` returns."""
    if output.as_json():
        click.echo(json.dumps(response))
        return
    if text := render(response):
        click.echo(text)
    if cursor := response.get("next_cursor"):
        click.echo(f"more: --cursor {cursor}", err=True)


def cell(value: object) -> str:
    """Return a value on one line that is safe for a terminal."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, list):
        value = ", ".join(map(str, value))
    return output.clean(json.dumps(value) if isinstance(value, dict) else value)


def line(*words: object) -> str:
    """Join the words that are not empty."""
    return " ".join(cell(word) for word in words if word)


def table(headers: str, rows: Iterable[Sequence[object]]) -> str:
    """Return aligned rows under comma-separated headers. Nothing is truncated."""
    return _align([headers.upper().split(", "), *rows])


def records(columns: str, rows: Iterable[Mapping[str, Any]]) -> str:
    """Return a table of JSON objects. Each comma-separated column is a field's name, or `header=field`."""
    keys = {column.partition("=")[0]: column.rpartition("=")[2] for column in columns.split(", ")}
    cells = ([time(row.get(key)) if key.endswith("_at") else row.get(key) for key in keys.values()] for row in rows)
    return table(", ".join(keys), cells)


def fields(values: Mapping[str, object]) -> str:
    """Return a line for each field that has a value."""
    return _align([(name, value) for name, value in values.items() if value not in (None, "")])


def indent(text: str) -> str:
    """Return a text of several lines, indented and safe for a terminal."""
    return "\n".join(f"  {printable(each)}".rstrip() for each in text.split("\n"))


def time(value: str | None) -> str | None:
    """Return a timestamp without its milliseconds."""
    return value and f"{value[:19]}Z"


def _align(rows: Sequence[Sequence[object]]) -> str:
    cells = [list(map(cell, row)) for row in rows]
    widths = [max(map(output.length, column)) for column in zip(*cells, strict=True)]
    return "\n".join("  ".join(map(output.pad, row, widths)).rstrip() for row in cells)
