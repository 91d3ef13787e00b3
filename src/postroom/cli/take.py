"""`postroom take`: work in an agent's place. `unattended/runners/supervision/person.py` describes the exchange."""

import json
import os
import select
import signal
import socket
import sys
import termios
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import Id, remember
from postroom.cli.issues import describe_evidence
from postroom.cli.relay import open_pty, relay
from postroom.cli.runner import find_run
from postroom.core.address import data_folder
from postroom.core.request import call, call_until
from postroom.core.text import printable
from postroom.errors import Conflict, Invalid, NotFound, Unavailable

START_TIMEOUT_S = 60
END_TIMEOUT_S = 60
POLL_S = 0.2
MAX_LINE = 4096
"""The most that a terminal takes."""
VARIABLES = ("TERM", "COLORTERM", "TERM_PROGRAM", "LANG", "LC_ALL", "LC_CTYPE", "NO_COLOR", "EDITOR", "VISUAL")
"""What a session gets of this terminal's environment."""
CHOICES = {
    "f": ("finish", "finish: check the work, and publish it"),
    "c": ("open", "go back to the conversation"),
    "s": ("shell", "open a shell in the workspace"),
    "a": ("agent", "let the agent go on from here"),
    "l": ("leave", "leave it for later; the work is saved"),
}


@click.command()
@click.argument("work", type=Id("any"))
def take(work: str) -> int:
    """Stop an agent, and continue its conversation yourself, in its workspace and sandbox.

    WORK is an issue such as acme/shop#7, or the id of a todo or run. When you exit, Postroom asks whether to check and
    publish the work. If the terminal hangs up, the work is only saved.
    """
    if not (os.isatty(0) and os.isatty(1)):
        hint = "over ssh, add -t; to give the agent more work instead: postroom todo follow-up ID TEXT"
        raise Invalid("postroom take needs a terminal", hint=hint)
    last = call("GET", f"/v1/runs/{find_run(work)}")
    with _listen() as (listener, name):
        if not last["ended_at"] and not last["taken_by"]:
            click.echo("Stopping the agent, and saving its work…")
        run = call("POST", f"/v1/runs/{last['id']}/take", {"socket": name})
        remember(run["id"])
        _introduce(run, is_unread=run["todo_id"] != last["todo_id"])
        if not select.select([listener], [], [], START_TIMEOUT_S)[0]:
            raise Unavailable("the run has not started", hint=f"postroom runner log {run['id']}")
        connection, _ = listener.accept()
    choices: list[str] = []
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the terminal's modes are restored
    with connection, suppress(KeyboardInterrupt, EOFError, ConnectionError):
        choices.extend(_serve(connection))
    outcome = _report(run["id"])
    return 0 if outcome == "done" or choices[-1:] in (["leave"], ["agent"]) else 1


@contextmanager
def _listen() -> Iterator[tuple[socket.socket, str]]:
    """Yield a socket in the data folder, which no sandbox shows, and its name."""
    file = data_folder() / f"take-{os.urandom(4).hex()}"
    with socket.socket(socket.AF_UNIX) as listener:
        try:
            listener.bind(str(file))
        except OSError as error:
            hint = "run this on the daemon's machine, as its user"
            raise Conflict(f"the daemon's data folder is not usable at {file.parent}: {error}", hint=hint) from None
        try:
            file.chmod(0o600)
            listener.listen(1)
            yield listener, file.name
        finally:
            file.unlink(missing_ok=True)


def _introduce(run: dict[str, Any], *, is_unread: bool) -> None:
    """Show a request that no agent has seen, since finishing ends it."""
    todo = call("GET", f"/v1/todos/{run['todo_id']}")
    click.echo(f"You have todo {output.short(todo['id'])}: {output.clean(todo['title'])}")
    if is_unread and todo["kind"] != "take" and isinstance(todo["payload"], dict) and todo["payload"].get("text"):
        click.echo(output.indent(printable(str(todo["payload"]["text"]))))
        click.pause("The conversation does not have this request yet. Press any key.")
    click.echo("Preparing the workspace…")


def _serve(connection: socket.socket) -> Iterator[str]:
    """Follow the supervisor, which has all deadlines, until it ends. Yield the person's choices."""
    description = ""
    with connection.makefile("rb", buffering=0) as lines:  # `relay` must see what is still unread
        for message in map(json.loads, lines):
            if "say" in message:
                click.echo(printable(message["say"]).rstrip())
            elif "open" in message:
                click.echo(printable(message["open"]))
                _open_session(connection)
            elif "ask" in message:
                click.echo(f"\n{printable(message['ask'])}\n" if message["ask"] else "")
                choice = _choose(connection, has_conversation=message["has_conversation"])
                said = ""
                if choice == "finish":
                    said = description = _read(connection, "Describe the change in one line", description)
                elif choice == "agent":
                    said = _read(connection, "Tell the agent what to do", "")
                connection.sendall(_line(choice=choice, message=said))
                yield choice


def _open_session(connection: socket.socket) -> None:
    variables = {name: os.environ[name] for name in VARIABLES if name in os.environ}
    with open_pty() as (master, slave):
        socket.send_fds(connection, [_line(variables=variables)], [slave])
        relay(master, until=connection.fileno())


def _choose(connection: socket.socket, *, has_conversation: bool) -> str:
    offered = {key: each for key, each in CHOICES.items() if has_conversation or each[0] != "open"}
    termios.tcflush(0, termios.TCIFLUSH)  # only what is typed after the question answers it
    click.echo("\n".join(f"  {key}  {text}" for key, (_, text) in offered.items()))
    while (key := _read(connection, f"What now? ({'/'.join(offered)})", None).lower()) not in offered:
        pass
    return offered[key][0]


def _read(connection: socket.socket, question: str, default: str | None) -> str:
    """Return a line; raise EOFError if the terminal or the run ends first."""
    hint = "" if default is None else f" [{default}]" if default else " (optional)"
    click.echo(f"{question}{hint}: ", nl=False)
    if connection in select.select([connection, sys.stdin], [], [])[0] or not (line := os.read(0, MAX_LINE)):
        raise EOFError
    return printable(line.decode(errors="replace")).strip() or default or ""


def _line(**message: object) -> bytes:
    return f"{json.dumps(message)}\n".encode()


def _report(id: str) -> str | None:
    """Say how the run has ended, and return its outcome."""
    run = _await(f"/v1/runs/{id}", lambda run: run["ended_at"] or run["phase"] in ("check", "evidence"))
    if not run["ended_at"]:
        click.echo(f"\nThe run goes on without you. To watch it: postroom runner log -f {output.short(id)}")
        return None
    for warning in run["warnings"]:
        output.warn(warning)
    click.echo(f"\n{_describe_end(run)}")
    return str(run["outcome"])


def _describe_end(run: dict[str, Any]) -> str:
    if run["outcome"] == "released":
        return "Your work is saved, and the agent goes on."
    if run["outcome"] != "done":
        return printable(run["note"])
    lines = [describe_evidence(run["evidence"]), f"Done, on the branch {run['branch']}." if run["branch"] else "Done."]
    with suppress(NotFound):  # the work is not for a pull request
        issue = _await(f"/v1/issues/{quote(run['subject'], safe='')}", lambda issue: not issue["is_publishing"])
        lines[1] = f"{issue['name']}: {issue['state']}" + f"; it waits for {issue['waits_for']}" * issue["is_held"]
        lines.append(issue["pull"] and issue["pull"]["url"])
    return printable("\n".join(filter(None, lines)))


def _await(path: str, is_enough: Callable[[Any], object]) -> Any:
    """Return the first answer that is enough, or the last one before the deadline."""

    def read(_: float) -> Any:
        time.sleep(POLL_S)
        return call("GET", path)

    return call_until(read, END_TIMEOUT_S, is_enough)
