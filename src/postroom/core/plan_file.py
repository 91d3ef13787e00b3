"""Read a plan that is written as JSON or JSON Lines."""

import json
import re
from dataclasses import dataclass
from typing import Any

from postroom.core.text import read_json
from postroom.errors import Invalid

MAX_BYTES = 16 * 1024 * 1024
MAX_STEPS = 10_000
MAX_VALUES = 1_000_000


@dataclass(kw_only=True)
class PlanFile:
    """The fields of a request, and where its steps stand."""

    fields: dict[str, Any]
    lines: list[int] | None = None

    def locate(self, field: str | None) -> str | None:
        """Turn the field of an error, such as `steps.2.title`, into a place in the file."""
        if not (found := re.fullmatch(r"steps\.(\d+)\.?(.*)", field or "")):
            return field
        place = f"line {self.lines[int(found[1])]}" if self.lines else f"step {int(found[1]) + 1}"
        return f"{place}, {found[2]}" if found[2] else place


def parse(text: str) -> PlanFile:
    """Read an object with `steps`, a list of steps, or one step on each line; raise Invalid if it is none of them."""
    if not text.strip():
        raise Invalid("the plan is empty")
    try:
        value = read_json(text, max_values=MAX_VALUES)
    except ValueError as error:
        if isinstance(error, json.JSONDecodeError) and error.msg == "Extra data" and _begins_with_whole_line(text):
            return _parse_lines(text)
        raise Invalid(f"the plan is not usable JSON: {error}") from None
    is_plan = isinstance(value, dict) and "steps" in value
    fields = value if is_plan else {"steps": value if isinstance(value, list) else [value]}
    if isinstance(fields["steps"], list):
        _check_size(len(fields["steps"]))
    return PlanFile(fields=fields)


def _check_size(steps: int) -> None:
    if steps > MAX_STEPS:
        raise Invalid(f"a plan may have at most {MAX_STEPS:,} steps")


def _begins_with_whole_line(text: str) -> bool:
    return text.lstrip().partition("\n")[0].rstrip(", \t").endswith("}")


def _parse_lines(text: str) -> PlanFile:
    steps: dict[int, Any] = {}
    for number, line in enumerate(text.split("\n"), 1):  # `splitlines` would also split within strings
        if line := line.strip():
            _check_size(len(steps) + 1)
            try:
                steps[number] = read_json(line)
            except ValueError as error:
                raise Invalid(f"line {number} is not usable JSON: {getattr(error, 'msg', error)}") from None
    return PlanFile(fields={"steps": list(steps.values())}, lines=list(steps))
