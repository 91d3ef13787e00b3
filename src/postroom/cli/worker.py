"""`postroom worker`: run a Python function on the todos of some queues."""

import asyncio
import gc
import importlib
import logging
import os
import sys
import threading
import traceback
from collections.abc import Callable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict
from importlib.util import find_spec
from operator import attrgetter
from pathlib import Path
from typing import Any, TypeVar

import click

from postroom.cli import output
from postroom.cli.command import Command, Duration, Name, WrongUsage
from postroom.errors import Invalid, Misconfigured, PostroomError, Unavailable

T = TypeVar("T")

EXIT_TIMEOUT_S = 1.0
OPTIONS = {"queues": "--queue", "lease_s": "--lease", "time_limit_s": "--time-limit", "url": "--database"}
"""The option behind each argument of the library that it may refuse."""


@click.command(cls=Command)
@click.argument("handler", metavar="MODULE:FUNCTION")
@click.option(
    "--queue",
    "-q",
    "queues",
    type=Name("/v1/queues"),
    multiple=True,
    required=True,
    help="A queue to claim todos from. May be repeated.",
)
@click.option("--concurrency", type=click.IntRange(1, 10_000), default=1, help="Handler calls at once; 1 by default.")
@click.option("--lease", "lease_s", type=Duration(), default="60s", help="Lease duration; 60s by default.")
@click.option("--time-limit", "time_limit_s", type=Duration(), help="Fail a handler call that takes longer.")
@click.option("--shutdown", "shutdown_s", type=Duration(), help="How long a stop waits for running handlers.")
@click.option("--until-empty", is_flag=True, help="Exit when there is nothing left to claim.")
@click.option("--database", metavar="URL", help="Use this database directly, without a daemon.")
def worker(handler: str, queues: tuple[str, ...], until_empty: bool, database: str | None, **options: Any) -> None:
    """Run a Python function on each todo. MODULE is imported from the current folder or the installed packages."""
    from postroom import Client, connect
    from postroom.worker import Stats, Worker

    function = load_handler(handler)
    logging.basicConfig(format="%(asctime)s %(levelname)s %(message)s")  # unless the handler's module did so
    gc.freeze()  # a full collection would traverse all that was imported
    gc.set_threshold(20_000)  # most objects of a batch of todos are gone before that

    async def work() -> Stats:
        async with Client() if database is None else connect(database) as client:
            worker = Worker(client, queues, function, **options)
            await client.list_queues()  # a worker would wait for an absent daemon for ever
            return await worker.run(until_empty=until_empty)

    try:
        stats = _run(work())
    except (Invalid, Misconfigured) as error:
        raise _name_option(error) from None
    except Unavailable as error:
        if database and database.strip().startswith("sqlite:"):  # the engine's hints are about the daemon's file
            error.hint = "check the file that --database names"
        raise
    summary = f"{stats.completed} done, {stats.failed} failed, {stats.released} released, {stats.lost} lost"
    output.answer(asdict(stats), summary)


def _name_option(error: PostroomError) -> PostroomError:
    """Restate the refusal of a Python argument in terms of the command line."""
    field = error.field or ""
    if not (option := OPTIONS.get(field.partition(".")[0])):
        return error
    return WrongUsage(str(error).removeprefix(field).lstrip(": "), field=option)


def load_handler(reference: str) -> Callable[..., Any]:
    """Import `package.module:function` or `folder/module.py:function`."""
    name, _, attribute = reference.strip().rpartition(":")
    if not name or not attribute:
        raise WrongUsage(f"name the handler as MODULE:FUNCTION, such as tasks:build, not {reference!r}")
    sys.path.insert(0, str(Path.cwd()))
    if name.endswith(".py"):
        sys.path.insert(0, str(Path(name).absolute().parent))
        name = Path(name).stem
    try:
        if os.environ.get("DJANGO_SETTINGS_MODULE") and find_spec("django"):
            importlib.import_module("django").setup()
        module = importlib.import_module(name)
    except (Exception, SystemExit) as error:
        frame = traceback.extract_tb(error.__traceback__)[-1]
        place = "" if "importlib" in frame.filename else f" ({frame.filename}, line {frame.lineno})"
        problem = " ".join(f"{type(error).__name__}: {error}".split())
        raise WrongUsage(f"{name} cannot be imported: {problem}{place}") from error
    try:
        function: Callable[..., Any] = attrgetter(attribute)(module)
    except AttributeError:
        raise WrongUsage(f"{getattr(module, '__file__', None) or name} has no function {attribute}") from None
    if not callable(function):
        raise WrongUsage(f"{reference} is not a function, but of type {type(function).__name__}")
    return function


def _run(work: Coroutine[Any, Any, T]) -> T:
    """Unlike `asyncio.run`, survive SystemExit in a handler's subtask, and do not wait for abandoned handlers."""
    import uvloop

    loop = uvloop.new_event_loop()
    loop.set_default_executor(executor := ThreadPoolExecutor())
    task = loop.create_task(work)
    while not task.done():
        try:
            loop.run_until_complete(task)
        except SystemExit:  # asyncio also raises it in the handler that awaits the subtask
            continue
    if leftovers := asyncio.all_tasks(loop):
        for leftover in leftovers:
            leftover.cancel()
        loop.run_until_complete(asyncio.wait(leftovers, timeout=EXIT_TIMEOUT_S))
    _exit_if_stuck(executor, code=1 if task.exception() else 0)
    return task.result()


def _exit_if_stuck(executor: ThreadPoolExecutor, code: int) -> None:
    """Python joins the threads of `asyncio.to_thread` at exit. If one is stuck, end the process after its output."""
    joining = threading.Thread(target=executor.shutdown, daemon=True)
    joining.start()
    joining.join(EXIT_TIMEOUT_S)
    if joining.is_alive():
        timer = threading.Timer(EXIT_TIMEOUT_S, os._exit, [code])
        timer.daemon = True
        timer.start()
