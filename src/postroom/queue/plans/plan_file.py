"""Read a plan that is written as YAML, JSON or JSON Lines."""

import json
import re
from collections.abc import Collection
from typing import Any, NamedTuple

from postroom.core.text import read_json
from postroom.errors import Invalid

MAX_BYTES = 16 * 1024 * 1024
MAX_STEPS = 10_000
MAX_VALUES = 1_000_000
EXAMPLE = 'a step is {"ref": "api", "title": "Add the API", "after": ["table"]}, in JSON or YAML'
OTHER_NAMES = {
    **dict.fromkeys(("description", "body", "details", "prompt"), "payload"),
    **dict.fromkeys(("depends_on", "dependsOn", "dependencies", "needs", "requires"), "after"),
    "name": "title",
    "tasks": "steps",
}
"""What other tools call a field."""
_FENCE = re.compile(r"^(`{3,}|~{3,})[\w ]*\n(.*?)^\1[ \t]*$", re.MULTILINE | re.DOTALL)
_COMMENT = re.compile(r"^[ \t]*(#|//).*", re.MULTILINE)
_ODD_SPACE = re.compile(r"^[ \t\xa0-]+|(?<=:)\xa0", re.MULTILINE)
_MARKDOWN = re.compile(r"^\s*([-*+] \[[ xX]\] |[*+] |\d+[.)] )", re.MULTILINE)


class PlanFile(NamedTuple):
    """The fields of a request, and where its steps stand."""

    fields: dict[str, Any]
    lines: list[int] | None = None

    def locate(self, field: str | None) -> str | None:
        """Turn the field of an error, such as `steps.2.title`, into a place in the file."""
        if not (found := re.fullmatch(r"steps\.(\d+)\.?(.*)", field or "")):
            return field
        place = f"line {self.lines[int(found[1])]}" if self.lines else f"step {int(found[1]) + 1}"
        return f"{place}, {found[2]}" if found[2] else place


def show_state(state: str, counts: Collection[str]) -> str:
    """Return a plan's state as screens show it. The API calls a cancelled plan failed."""
    return "cancelled" if state == "failed" and "dead" not in counts else state


def parse(text: str) -> PlanFile:
    """Read an object with `steps`, a list of steps, or one step on each line; raise Invalid if it is none of them."""
    text = _unfence(text)
    if not (plain := _COMMENT.sub("", text)).strip():
        raise Invalid("the plan is empty")
    if not plain.lstrip().startswith(("{", "[")):
        value = _read_yaml(text)
    else:
        try:
            value = read_json(plain, max_values=MAX_VALUES)
        except ValueError as error:
            if isinstance(error, json.JSONDecodeError) and error.msg == "Extra data" and _begins_with_whole_line(plain):
                return _parse_lines(plain)
            raise Invalid(f"the plan is not usable JSON: {error}") from None
    is_plan = isinstance(value, dict) and "steps" in value
    fields = value if is_plan else {"steps": value if isinstance(value, list) else [value]}
    if isinstance(fields["steps"], list):
        _check_size(len(fields["steps"]))
    return _check_names(PlanFile(fields=fields))


def _unfence(text: str) -> str:
    """Return the one code block of a Markdown text, on the same lines."""
    if (opening := re.search(r"^(```|~~~)", text, re.MULTILINE)) and (block := _FENCE.match(text, opening.start())):
        if re.search(r"^(```|~~~)", text[block.end() :], re.MULTILINE):
            raise Invalid(f"the plan has several code blocks; keep one, in which {EXAMPLE}")
        return "\n" * text.count("\n", 0, block.start(2)) + block[2]
    return text


def _read_yaml(text: str) -> Any:
    from postroom.queue.plans.yaml_text import read_yaml

    problem = ""
    # The second reading is for an editor that indents with tabs, or text copied from a web page.
    for each in dict.fromkeys((text, _ODD_SPACE.sub(lambda odd: odd[0].expandtabs(2).replace("\xa0", " "), text))):
        try:
            value = read_yaml(each, max_values=MAX_VALUES)
        except ValueError as error:
            problem = f"is not usable YAML: {error}"
            continue
        if isinstance(value, dict) or (isinstance(value, list) and all(isinstance(step, dict) for step in value)):
            return value
    if _MARKDOWN.search(text) or not problem:
        problem = "looks like Markdown or plain text"
    raise Invalid(f"the plan {problem}; {EXAMPLE}")


def _check_names(file: PlanFile) -> PlanFile:
    steps = file.fields["steps"]
    for place, step in enumerate(steps if isinstance(steps, list) else ()):
        for name in sorted(step.keys() & OTHER_NAMES.keys()) if isinstance(step, dict) else ():
            raise Invalid(f"{file.locate(f'steps.{place}.{name}')}: there is no such field; use {OTHER_NAMES[name]}")
    return file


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
    return _check_names(PlanFile(fields={"steps": list(steps.values())}, lines=list(steps)))
