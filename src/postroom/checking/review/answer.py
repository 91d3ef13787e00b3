"""Read what a reviewer has answered. All of it is untrusted."""

import json
import posixpath
import re
from contextlib import suppress
from dataclasses import dataclass

from postroom.core.markdown import fenced, to_json
from postroom.core.text import clean

ANSWER_FORM = """\
{"summary": "What you examined, without repeating the remarks", "remarks": [{"path": "src/cart.py", "line": 12, \
"text": "What goes wrong, in one or two sentences", "test": "tests/test_cents.py"}]}
Texts are Markdown. All paths start at the repository's root."""
"""It must not begin a line, since that is how custom programs find a task's payload."""
_NOT_OF_THE_REVIEW = ("branch", "session", "title")
_START = re.compile(r'\{\s*"(summary|remarks)"\s*:')
_NOTHING = "NO REMARKS"


@dataclass(frozen=True)
class Remark:
    """What a reviewer says about a line, a file, or the whole change."""

    text: str
    path: str = ""
    line: int = 0
    test: str = ""
    """The path of a test file in the reviewer's workspace."""

    @property
    def place(self) -> str:
        return f"{self.path}:{self.line}" if self.line else self.path


@dataclass(frozen=True)
class Answer:
    summary: str
    remarks: list[Remark]

    @property
    def with_tests(self) -> list[Remark]:
        return [remark for remark in self.remarks if remark.test]

    @property
    def opinions(self) -> list[Remark]:
        return [remark for remark in self.remarks if not remark.test]


def read_result(result: object) -> Answer:
    """Read a JSON value. Whatever has another form than the reviewer was asked for is kept as text."""
    if isinstance(result, str):
        return read_message(result) or Answer(result, [])
    if not isinstance(result, dict):
        return Answer(_as_text(result), [])
    rest = {name: value for name, value in result.items() if name not in _NOT_OF_THE_REVIEW}
    summary = _as_text(rest.pop("summary", None))
    if not rest and (answer := read_message(summary)):  # it was the reviewer's last message
        return answer
    entries = rest.pop("remarks", None) or []
    remarks = [_read_remark(entry) for entry in (entries if isinstance(entries, list) else [entries])]
    if rest:
        remarks.append(Remark(_as_text(rest)))
    return Answer(summary, [remark for remark in remarks if remark.text.strip()])


def read_message(message: str) -> Answer | None:
    """Return the last answer in a text, which may have other words and code fences around it."""
    for start in reversed(list(_START.finditer(message))):
        with suppress(ValueError, RecursionError):
            result, _ = json.JSONDecoder(strict=False).raw_decode(message, start.start())
            return read_result(clean(result))
    before, _, last_line = message.strip().rpartition("\n")
    if last_line.strip("*`. ").upper() == _NOTHING:
        return Answer(before, [])
    return None


def is_malformed(message: str) -> bool:
    return bool(_START.search(message)) and not read_message(message)


def _read_remark(entry: object) -> Remark:
    if not (isinstance(entry, dict) and isinstance(entry.get("text"), str)):
        return Remark(_as_text(entry))
    line = re.match(r"[0-9]{1,9}", str(entry.get("line")))
    return Remark(
        text=entry["text"].strip() or _as_path(entry.get("test")),
        path=_as_path(entry.get("path")),
        line=int(line[0]) if line else 0,
        test=_as_path(entry.get("test")),
    )


def _as_path(value: object) -> str:
    return posixpath.normpath(str(value)) if value else ""


def _as_text(value: object) -> str:
    if value is None:
        return ""
    return value if isinstance(value, str) else fenced(to_json(value), "json")
