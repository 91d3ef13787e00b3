"""Read the review that an agent has reported as a todo's result."""

import posixpath
from dataclasses import dataclass

from pydantic import BaseModel, ValidationError
from pydantic_core import from_json

from postroom.programs.markdown import fenced, to_json
from postroom.queue.todos.model import Todo


class ReviewRemark(BaseModel):
    """What the agent says about a line, a file, or the whole change."""

    text: str
    path: str = ""
    line: int | None = None

    @property
    def place(self) -> str:
        return f"{self.path}:{self.line}" if self.line else self.path


@dataclass(frozen=True)
class ReviewResult:
    """An agent's review. All of it is untrusted."""

    summary: str
    remarks: list[ReviewRemark]


def read_review(todo: Todo) -> ReviewResult:
    """Return a done todo's review. Whatever has another form than the agent was asked for is kept as text."""
    result = from_json(todo.result or "null")
    if not isinstance(result, dict):
        return ReviewResult(_as_text(result), [])
    entries = result.pop("remarks", None) or []
    remarks = [_read_remark(entry) for entry in (entries if isinstance(entries, list) else [entries])]
    summary = _as_text(result.pop("summary", None))
    rest = {name: value for name, value in result.items() if name not in ("branch", "session", "title")}
    if rest:
        remarks.append(ReviewRemark(text=_as_text(rest)))
    return ReviewResult(summary, [remark for remark in remarks if remark.text.strip()])


def _read_remark(entry: object) -> ReviewRemark:
    try:
        remark = ReviewRemark.model_validate(entry)
    except ValidationError:
        return ReviewRemark(text=_as_text(entry))
    if remark.path:
        remark.path = posixpath.normpath(remark.path)
    return remark


def _as_text(value: object) -> str:
    if value is None:
        return ""
    return value if isinstance(value, str) else fenced(to_json(value), "json")
