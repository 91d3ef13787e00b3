"""The user's consent that `postroom run` starts a daemon, connects the agent program and pre-approves its tools."""

import select
import shlex
import sys
import termios
from collections.abc import Callable
from enum import Enum, auto

import click

from postroom.core.address import data_folder, find_daemon
from postroom.errors import Invalid, Unavailable

CONSENT_FILE = "run-consent"
QUESTION = """\
{reason} Now and at later launches, `postroom run` can:
  - start a daemon in the background (undo: postroom serve --stop)
  - add Postroom's tools, skill and hooks to your agent program (undo: postroom setup {program} --remove)
  - let the agent use those tools without asking, in that launch only
  - give agents and their checks copies of your project's local PostgreSQL database (undo: postroom team clean)
"""
PROMPT = "Go ahead? [Y/n]: "
AGREED = "From now on, `run` sets Postroom up and pre-approves its tools. To undo: postroom run --forget"
DAEMON_POLL_S = 0.2


class Answer(Enum):
    """How the question for the user's consent has ended."""

    YES = auto()
    NO = auto()
    NOT_NEEDED = auto()
    """A daemon has started while the question was open."""


ANSWERS = {b"": Answer.YES, b"y": Answer.YES, b"yes": Answer.YES, b"n": Answer.NO, b"no": Answer.NO}


def obtain(setup_name: str | None, *, yes: bool, must_ask: bool, is_answering: Callable[[], bool]) -> bool:
    """Return whether the user has agreed, now or earlier; raise Unavailable if the launch cannot go on without that."""
    file = data_folder() / CONSENT_FILE
    if file.exists():
        return True
    if not yes:
        if not must_ask:
            return False
        answer = _ask(QUESTION.format(reason="No daemon is running.", program=setup_name or "PROGRAM"), is_answering)
        if answer is Answer.NOT_NEEDED:
            return file.exists()  # the user may have agreed in another terminal
        if answer is Answer.NO:
            hint = f"{repeat_with_yes()}  # or start it yourself: postroom serve"
            raise Unavailable(f"no daemon is running at {find_daemon().url}, and none was started", hint=hint)
    file.parent.mkdir(0o700, parents=True, exist_ok=True)
    file.touch(0o600)
    click.echo(AGREED, err=True)
    return True


def obtain_for_team(setup_name: str | None, *, yes: bool) -> None:
    """Raise Invalid unless the user agrees. Otherwise each pane would ask, or its agent would lack the tools."""
    if not (yes or (data_folder() / CONSENT_FILE).exists()):
        reason = "Each pane of the team will call `postroom run`."
        question = QUESTION.format(reason=reason, program=setup_name or "PROGRAM")
        if _ask(question, is_answering=lambda: False) is Answer.NO:
            hint = shlex.join(["postroom", "team", "start", "--yes", *sys.argv[3:]])
            raise Invalid("a team needs your consent to start the daemon and connect its programs", hint=hint)
    obtain(setup_name, yes=True, must_ask=False, is_answering=lambda: False)


def forget() -> None:
    (data_folder() / CONSENT_FILE).unlink(missing_ok=True)


def repeat_with_yes() -> str:
    """Return this launch's command with `--yes`. Without its other options, it could start an unchecked agent."""
    return shlex.join(["postroom", "run", "--yes", *sys.argv[2:]])


def _ask(question: str, is_answering: Callable[[], bool]) -> Answer:
    """Wait for an answer or a daemon. Nobody may be watching, as when a script starts the agent in a tmux pane."""
    if not sys.stdin.isatty():
        return Answer.NO
    termios.tcflush(sys.stdin, termios.TCIFLUSH)  # what was typed before the question is no answer to it
    click.echo(question + PROMPT, nl=False, err=True)
    while not is_answering():
        readable, _, _ = select.select([sys.stdin], [], [], DAEMON_POLL_S)
        if not readable:
            continue
        line = sys.stdin.buffer.readline()
        if not line:  # Ctrl-D
            click.echo(err=True)
            return Answer.NO
        if answer := ANSWERS.get(line.strip().lower()):
            return answer
        click.echo(PROMPT, nl=False, err=True)
    termios.tcflush(sys.stdin, termios.TCIFLUSH)  # or the program would read a half-typed answer
    click.echo("\nA daemon has started meanwhile, so no answer is needed.", err=True)
    return Answer.NOT_NEEDED
