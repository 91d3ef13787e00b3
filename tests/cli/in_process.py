"""Run commands in the test's process, which saves the start of an interpreter and its imports.

A command takes over the variables, the working directory and the standard streams, so only one can run at a time.
Signals, file descriptors and `exec` need a real process.
"""

import asyncio
import io
import json
import os
import signal
import subprocess
import sys
from contextlib import chdir, contextmanager
from pathlib import Path
from unittest.mock import patch

from postroom.cli import main
from postroom.cli.message import pigeon
from postroom.core import caller

PROGRAMS = {"postroom": main.postroom, "pigeon-send": pigeon, "opencode-send": pigeon}


class Keyboard(str):
    """Input that a person types on a terminal. A plain string comes through a pipe."""


def invoke(*words, variables, folder=".", typed="", program="postroom"):
    """Run a command with exactly these variables, and return what `subprocess.run` would.

    `typed` is the standard input: a text, or an open file.
    """
    assert "POSTROOM_DATA" in variables, "the default is the developer's own data folder"
    argv = [str(Path(sys.executable).with_name(program)), *map(os.fsdecode, words)]
    stdin = typed
    if isinstance(typed, str):
        stdin = _stream(typed)
        stdin.isatty = lambda: isinstance(typed, Keyboard)
    stdout = _stream()
    stderr = _stream(errors="backslashreplace")
    with (
        environment(variables),
        patch.multiple(sys, argv=argv, stdin=stdin, stdout=stdout, stderr=stderr),
        chdir(folder),
        _restoring_globals(),
    ):
        try:
            code = main.execute(PROGRAMS[program])
        except SystemExit as ending:
            code = ending.code
    output, errors = (stream.buffer.getvalue().decode() for stream in (stdout, stderr))
    return subprocess.CompletedProcess(argv, code or 0, output, errors)


def run(data, *words, program="postroom", **variables):
    """Run a command for this data folder, with the test's variables and the given ones."""
    return invoke(*words, variables={**os.environ, "POSTROOM_DATA": data, **variables}, program=program)


def postroom(data, *words, **variables):
    """Run a command that must succeed, and return its output."""
    result = run(data, *words, **variables)
    assert result.returncode == 0, result.stderr
    return result.stdout


def refuse(data, *words, **variables):
    """Run a command that must fail, and return its error."""
    result = run(data, *words, **variables)
    assert result.returncode != 0, result.stdout
    return result.stderr


def variables_for(post, agent):
    return {**os.environ, "POSTROOM_DATA": str(post.settings.data), "POSTROOM_AGENT": agent}


async def run_command(post, *words, agent="anna"):
    """Run a command against the daemon of `post`, and return its exit code, its JSON or text, and its errors."""
    result = await asyncio.to_thread(invoke, *words, variables=variables_for(post, agent))
    is_json = result.stdout and "--json" in words
    return result.returncode, json.loads(result.stdout) if is_json else result.stdout, result.stderr


@contextmanager
def environment(variables):
    """Unlike `patch.dict`, this never removes a variable that stays, since other threads may be reading them."""

    def assign(values):
        for name in os.environ.keys() - values.keys():
            del os.environ[name]
        os.environ.update({name: str(value) for name, value in values.items() if os.environ.get(name) != str(value)})

    before = dict(os.environ)
    assign(variables)
    try:
        yield
    finally:
        assign(before)


def _stream(text="", errors="strict"):
    return io.TextIOWrapper(io.BytesIO(text.encode()), encoding="utf-8", errors=errors, write_through=True)


@contextmanager
def _restoring_globals():
    """Undo what a command sets for the rest of its process."""
    numbers = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM)
    handlers = {number: signal.getsignal(number) for number in numbers}
    caller.headers.cache_clear()
    try:
        yield
    finally:
        caller.headers.cache_clear()
        for number, handler in handlers.items():
            if signal.getsignal(number) != handler:
                signal.signal(number, handler)
