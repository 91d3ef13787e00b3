"""What a storm does to a world. Each fault is over when its function returns."""

import asyncio
import os
import signal
import subprocess
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any

from postgres import USER
from storm.runs import find_processes
from storm.world import LATEST_S, World

Fault = Callable[[World], Coroutine[Any, Any, None]]


async def kill(world: World) -> None:
    """Kill a program."""
    program = world.dice.choice(world.programs)
    world.log.note("kill", program=program.name)
    program.process.kill()


async def freeze(world: World) -> None:
    """Stop a program in the middle of whatever it does, and let it go on some seconds later."""
    program = world.dice.choice(world.programs)
    process, seconds = program.process, world.dice.uniform(0.1, 8)
    world.log.note("freeze", program=program.name, seconds=round(seconds, 1))
    process.send_signal(signal.SIGSTOP)
    await asyncio.sleep(seconds)
    process.send_signal(signal.SIGCONT)


async def end(world: World) -> None:
    """Ask a daemon to end."""
    daemon = world.dice.choice(world.daemons)
    world.log.note("end", program=daemon.name)
    daemon.process.terminate()


async def set_clock(world: World) -> None:
    """Set the clock forwards or back."""
    world.set_clock(world.dice.randrange(-LATEST_S, LATEST_S, 60))


async def kill_run(world: World) -> None:
    """Kill a process of a run, or its supervisor."""
    chosen = world.dice.random()
    if found := find_processes(world.folder):
        process = list(found)[int(chosen * len(found))]
        world.log.note("kill", run=found[process])
        with suppress(ProcessLookupError):
            os.kill(process, signal.SIGKILL)


async def fill_disk(world: World) -> None:
    """Let no file of the database grow for a second."""
    async with world.turn:
        processes = [world.daemons[0].process.pid]
        if world.postgres:
            processes = await asyncio.to_thread(world.postgres.connections)
        world.log.note("full disk")
        for limit in ("65536:", "unlimited:"):
            for process in processes:  # as their own user, since even root may not be allowed to do this to others
                command = ["prlimit", f"--pid={process}", f"--fsize={limit}"]
                user = USER if world.postgres else None
                subprocess.run(command, user=user, timeout=10, stderr=subprocess.DEVNULL)  # it may have ended
            await asyncio.sleep(1)


def strike(name: str) -> Fault:
    """Return the fault that does something to PostgreSQL."""

    async def fault(world: World) -> None:
        async with world.turn:
            world.log.note(f"PostgreSQL: {name}")
            await asyncio.to_thread(getattr(world.postgres, name))

    return fault


FAULTS: list[Fault] = [kill, kill, freeze, end, set_clock, kill_run, fill_disk]
FAULTS_OF_POSTGRESQL = [strike(name) for name in ("cut", "crash", "kill", "restart", "fail_over")]


async def rage(world: World, seconds: float) -> None:
    """Let one fault after the other happen, and some at the same time."""
    faults = FAULTS + (FAULTS_OF_POSTGRESQL if world.postgres else [])
    async with asyncio.TaskGroup() as group:
        end = asyncio.get_running_loop().time() + seconds
        while asyncio.get_running_loop().time() < end:
            group.create_task(world.dice.choice(faults)(world))
            await asyncio.sleep(world.dice.expovariate(1 / 2))
