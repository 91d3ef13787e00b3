"""The dialog of `init` and its relatives, on a terminal or in a pipe."""

import re
import sys
import textwrap
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from threading import Event, RLock, Thread

import click

from postroom.checking.recipes.api import one_line
from postroom.cli import output
from postroom.core.dialog import Rows
from postroom.core.text import plain, printable

MAX_WIDTH = 100
RESULT_WIDTH = 24
REDRAW_S = 0.2
FIRST_REPORT_S, MAX_REPORT_PAUSE_S = 5, 20
"""In a pipe, when a long step is first mentioned, and the longest pause after that."""
SILENCE_S = 10
COLOURS = {"✓": "green", "✗": "red", "!": "yellow"}
_REPORT_FILE = re.compile(r"[^\s=]*/postroom-watch-\w+/report\.xml")


@dataclass
class _Activity:
    name: str
    started_at: float = field(default_factory=time.monotonic)
    reported_after_s: float = 0
    last_output: str = ""
    heard_at: float = 0

    @property
    def next_report_s(self) -> float:
        return max(FIRST_REPORT_S, self.reported_after_s + min(self.reported_after_s, MAX_REPORT_PAUSE_S))

    def describe(self) -> str:
        now = time.monotonic()
        silence_s = now - self.heard_at
        since = f"silent for {silence_s:.0f} s after: " if silence_s >= SILENCE_S else ""
        return f"{now - self.started_at:.0f} s" + f", {since}{self.last_output}" * bool(self.last_output)


class Terminal:
    """On a terminal, what goes on stands in two lines that are redrawn. In a pipe it is reported now and then."""

    def __init__(self, *, yes: bool = False) -> None:
        self.yes, self.may_ask = yes, not yes and sys.stdin.isatty()
        self._is_live, self._is_drawn = sys.stdout.isatty(), False
        self._lock = RLock()
        self._waiting = _Activity("")
        self._step: _Activity | None = None

    def say(self, text: str = "") -> None:
        self._print("\n".join(_wrap(text, _width())))

    def warn(self, text: str) -> None:
        with self._screen():
            output.warn(text)

    def quote(self, text: str) -> None:
        self._print(f"\n{output.indent(text)}\n")

    def show(self, title: str, rows: Rows) -> None:
        labels = [output.clean(label) if label else "" for label, _ in rows]
        indent = min(max(map(output.length, labels), default=0), _width() // 4)
        lines = [click.style(line, bold=True) for line in _wrap(title, _width())]
        for label, (_, text) in zip(labels, rows, strict=True):
            if output.length(label) > indent:
                lines.append(f"  {click.style(label, dim=True)}")
            margin = "" if output.length(label) > indent else label
            for line in _wrap(text, _width() - indent - 4):
                mark = click.style(line[0], fg=COLOURS[line[0]]) if line[:1] in COLOURS else line[:1]
                padding = " " * (indent - output.length(margin))
                lines.append(f"  {click.style(margin, dim=True)}{padding}  {mark}{line[1:]}")
                margin = ""
        self._print("\n".join(lines))

    def confirm(self, question: str, *, default: bool) -> bool:
        """The end of a script's input means no."""
        with self._screen():
            try:
                return click.confirm(printable(question), default=default)
            except click.Abort as error:
                if sys.stdin.isatty() or isinstance(error.__context__, KeyboardInterrupt):
                    raise
                click.echo()
                return False
            finally:
                self._waiting = _Activity(self._waiting.name)

    def ask(self, question: str, *, default: str | None = None, choices: Sequence[str] = (), hide: bool = False) -> str:
        kind = click.Choice(choices) if choices else None
        return str(click.prompt(question, default, hide_input=hide, type=kind, show_default=bool(default))).strip()

    @contextmanager
    def waiting(self, activity: str) -> Iterator[None]:
        self._waiting, is_over = _Activity(activity), Event()

        def report() -> None:
            while not is_over.wait(REDRAW_S):
                with self._lock:
                    self._report(self._step or self._waiting)

        (reporter := Thread(target=report, daemon=True)).start()
        try:
            yield
        finally:
            is_over.set()
            reporter.join()
            with self._screen():
                self._end_step("")

    def progress(self, kind: str, text: str) -> None:
        with self._lock:
            if kind == "output":
                if self._step and (line := plain(text).strip().rpartition("\r")[2]):
                    self._step.last_output, self._step.heard_at = output.clean(line), time.monotonic()
            elif kind == "warning":
                self.warn(text)
            else:
                self._end_step(text if kind == "result" else "")
                if kind == "step":
                    self._step = _Activity(output.clean(one_line(_REPORT_FILE.sub("{report}", text))))
                elif kind == "part":
                    self._print(click.style(output.clean(text), bold=True))

    def _end_step(self, result: str) -> None:
        if self._step:
            self._print(_line(self._step.name, output.clean(result) if result else ""))
        self._step, self._waiting = None, _Activity(self._waiting.name)

    def _report(self, activity: _Activity) -> None:
        elapsed_s = time.monotonic() - activity.started_at
        detail = output.cut(f"    {activity.describe()}", _width() - 1)
        if self._is_live and (activity is self._step or elapsed_s > 1):
            lines = f"{output.cut(f'  {activity.name}', _width() - 1)}\n{click.style(detail, dim=True)}"
            click.echo(f"{self._erasure}{lines}", nl=False)
            self._is_drawn = True
        elif not self._is_live and elapsed_s >= activity.next_report_s:
            if not activity.reported_after_s:
                click.echo(_line(activity.name, "…"))
            click.echo(detail)
            activity.reported_after_s = elapsed_s

    @property
    def _erasure(self) -> str:
        return "\r\x1b[K\x1b[A\x1b[K" * self._is_drawn

    @contextmanager
    def _screen(self) -> Iterator[None]:
        """Keep the progress off the screen."""
        with self._lock:
            click.echo(self._erasure, nl=False)
            self._is_drawn = False
            yield

    def _print(self, text: str) -> None:
        with self._screen():
            click.echo(text)


def _width() -> int:
    return max(min(output.terminal_width(), MAX_WIDTH), 40)


def _line(step: str, result: str) -> str:
    return f"  {output.pad(step, _width() - RESULT_WIDTH - 4)}  {result}".rstrip()


def _wrap(text: str, width: int) -> list[str]:
    """A command at the end stays in one line, so that it can be copied."""
    wrap = partial(textwrap.wrap, width=width, break_long_words=False, break_on_hyphens=False)
    before, mark, command = printable(text).rpartition(": postroom ")
    return [*wrap(f"{before}:"), f"postroom {command}"] if mark and len(text) > width else wrap(printable(text))
