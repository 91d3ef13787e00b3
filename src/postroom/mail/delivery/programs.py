"""What the screen of an agent program tells: whether it waits, works or asks something, and what is typed there."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field, RootModel

from postroom.core import settings_loader
from postroom.core.redaction import redact_command
from postroom.known_programs import BY_NAME

Pattern = re.Pattern[str]

LAST_ROWS = 24
"""Further up there is only what the program said earlier."""

LONGEST_COMMAND = 200
LONGEST_ERROR = 300

FRAME = " │┃█"
"""What programs draw beside a text: boxes and scroll bars."""

_STYLE = re.compile(r"\x1b\[([\d;:]*)m")
_COLOUR = re.compile(r"[345]8[;:](5[;:]\d+|2[;:]\d+[;:]\d+[;:]\d+)")
_SEQUENCE = re.compile(r"\x1b\][^\x07\x1b]*(\x07|\x1b\\)|\x1b\[[\d;:?]*[ -/]*[@-~]|\x1b.|[\x0e\x0f]")


@dataclass(frozen=True)
class ShownError:
    """An error of the model, in the program's own words."""

    message: str
    is_retried: bool
    """Whether the turn goes on, and the program will try again by itself."""
    wait: str
    """How long it says that it waits for that."""


@dataclass(frozen=True)
class Screen:
    """What a pane shows."""

    text: str
    draft: str | None
    """What is typed and not sent. None: there is nothing to type into."""
    working: bool
    question: str | None
    """What the program asks its user. Any key could answer it."""
    error: ShownError | None = None
    """What has ended the last turn, or holds this one up."""


class Program(BaseModel):
    """How to read one program's screen: a table of the user's `programs.toml`, or a known program's `screen`."""

    model_config = ConfigDict(extra="forbid")

    title: str
    """Display name of the program."""
    processes: frozenset[str]
    """Process names that identify the program in a tmux pane."""
    composer: Pattern
    """Regular expression for the prompt at the start of the input area."""
    end: Pattern
    """Regular expression for the first row after the input area."""
    hint: Pattern = re.compile(r"(?!)")
    """Regular expression for placeholder text in an empty input area."""
    pasted: Pattern
    """Regular expression for the marker that replaces a long paste."""
    working: list[Pattern]
    """Regular expressions, any of which shows that the program is busy."""
    dialog: list[Pattern]
    """Regular expressions, any of which shows that a dialog is waiting for the user."""
    command: list[Pattern] = []
    """Regular expressions that capture the command for which a dialog asks permission. They match across rows, without
    frames or indentation."""
    error: list[Pattern] = []
    """Regular expressions that capture, as `message`, the error that has ended a turn. They match across rows."""
    error_style: Pattern = re.compile("")
    """If only colour marks an error, a regular expression that the screen's escape sequences must match as well."""
    entry: Pattern = re.compile(r"(?!)")
    """Regular expression for a row that shows that the conversation has gone on after an error."""
    retrying: list[Pattern] = []
    """Like `error`, for an error that the program retries by itself. The group `wait` captures the delay."""
    submit: Annotated[str, Field(pattern=r"^[A-Za-z][A-Za-z0-9-]{0,15}$")] = "Enter"
    """The tmux name of the key that submits the input."""
    submit_delay_s: Annotated[float, Field(ge=0, le=5)] | None = None
    """Seconds between seeing a paste and pressing that key. By default 0.3 to 1.5, depending on its length."""

    def read(self, captured: str) -> Screen:
        """Read what `tmux capture-pane -e` printed."""
        rows, bright = _rows(captured)
        typed = [number for number, row in enumerate(rows) if self.composer.search(row)]
        first = typed[-1] if typed else 0
        while first - 1 in typed:
            first -= 1
        # A dialog is where the composer was, or below it. The same words further up are only part of the talk.
        below = rows[first:] if typed else _last(rows)
        asks = [row.strip(FRAME) for row in below if _any(self.dialog, row)]
        text = "\n".join(rows)
        error = _find_error(self.retrying, text, is_retried=True)
        working = error is not None or any(_any(self.working, row) for row in _last(rows))
        if not working and self.error_style.search(captured):
            error = self._last_error(rows[:first] if typed and not asks else rows)
        return Screen(
            text=text,
            draft=self._draft(rows[first:], bright[first:]) if typed else None,
            working=working,
            question=self._question(rows, asks[0]) if asks else None,
            error=error,
        )

    def holds(self, screen: Screen, text: str) -> bool:
        """Say whether a pasted text is still in the composer, whole, in part, or as the placeholder for a long one."""
        draft = _letters(screen.draft or "")
        header, _, _ = text.partition("\n")
        shown = _letters(header) in draft or _letters(text)[-40:] in draft
        return shown or self.pasted.search(screen.draft or "") is not None

    def _last_error(self, rows: list[str]) -> ShownError | None:
        """Return the error with which the conversation ends."""
        start = max((number for number, row in enumerate(rows) if self.entry.search(row)), default=0)
        return _find_error(self.error, "\n".join(rows[start:]), is_retried=False)

    def _question(self, rows: list[str], fallback: str) -> str:
        """Return what an open dialog asks, and the command that it asks about."""
        questions = [row for row in _last(rows) if row.rstrip(FRAME).endswith("?")]
        known = [row for row in questions if _any(self.dialog, row)]
        question = (known or questions or [fallback])[-1].strip(FRAME)
        text = "\n".join(row.strip(FRAME) for row in rows)
        matches = [match for pattern in self.command for match in pattern.finditer(text)]
        if not matches:
            return question
        last = max(matches, key=lambda match: match.start())
        words = last[last.lastindex or 0].split()
        command = redact_command(" ".join(words))  # other agents and notifications show the status
        if len(command) > LONGEST_COMMAND:
            command = f"{command[:LONGEST_COMMAND]}…"
        return f"{question} `{command}`"

    def _draft(self, rows: list[str], bright: list[str]) -> str:
        typed = []
        for row, clear in zip(rows, bright, strict=True):
            if self.end.search(row):
                break
            typed.append(self.hint.sub("", self.composer.sub("", clear, count=1)).strip(FRAME))
        return "\n".join(typed).strip()


def load_programs(file: Path) -> list[Program]:
    """Return the known programs, and those of a user's own file; raise ValueError that names file, line and key."""
    programs: dict[str, Program] = {}
    for name, record in BY_NAME.items():
        if record.screen:
            defaults = {"title": record.title, "processes": [record.command]}
            programs[name] = Program.model_validate({**defaults, **record.screen})
    values = settings_loader.read_toml(file)
    programs |= settings_loader.check(RootModel[dict[str, Program]], values, file).root
    return list(programs.values())


def _rows(captured: str) -> tuple[list[str], list[str]]:
    """Return the rows of a screen without colours, and again with blanks for faint text, which nobody has typed.

    A program that draws its own cursor inverts the first letter of a faint hint. That letter belongs to the hint.
    """
    rows = bright = ""
    faint = inverted = follows_cursor = False
    for number, part in enumerate(_STYLE.split(captured)):
        if number % 2:  # the numbers of a style
            styles = _COLOUR.sub("", part).split(";")
            faint = "2" in styles or (faint and not {"", "0", "22"} & set(styles))
            inverted = "7" in styles or (inverted and not {"", "0", "27"} & set(styles))
        elif part := _SEQUENCE.sub("", part):
            if faint and follows_cursor and not part.startswith("\n"):
                bright = f"{bright[:-1]} "
            follows_cursor = inverted and len(part) == 1 and part != "\n"
            rows += part
            bright += re.sub(r"[^\n]", " ", part) if faint else part
    return rows.split("\n"), bright.split("\n")


def _find_error(patterns: list[Pattern], text: str, *, is_retried: bool) -> ShownError | None:
    matches = [match for pattern in patterns for match in pattern.finditer(text)]
    if not matches:
        return None
    last = max(matches, key=lambda match: match.start())
    groups = last.groupdict("")
    rows = groups.get("message", last[0]).splitlines()
    message = " ".join(row.strip(FRAME).partition("   ")[0] for row in rows)  # without what a sidebar shows
    return ShownError(redact_command(message)[:LONGEST_ERROR], is_retried, groups.get("wait", ""))


def _last(rows: list[str]) -> list[str]:
    return [row for row in rows if row.strip()][-LAST_ROWS:]


def _any(patterns: list[Pattern], row: str) -> bool:
    return any(pattern.search(row) for pattern in patterns)


def _letters(text: str) -> str:
    """Return what is the same however a program wraps, indents and frames a text."""
    return re.sub(r"[^!-~]", "", text)
