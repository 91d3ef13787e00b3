"""Configure and follow the runs of a daemon in another process."""

import asyncio
import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil

from patience import PATIENCE_S
from processes import client

RUNNER = """
[[runner]]
name = "fixer"
queues = ["fixes"]
program = "sh"
arguments = ['{script}']
repository = '{shop}'
sandbox = false
"""


def git(folder: Path, *words: str) -> str:
    command = ["git", "-C", str(folder), "-c", "user.name=ann", "-c", "user.email=ann@shop", *words]
    return subprocess.check_output(command, text=True).strip()


def configure(data: Path, shop: Path, script: str, more: str = "") -> None:
    """Let a runner start this shell script."""
    data.mkdir()
    (data / "script").write_text(script)
    (data / "postroom.toml").write_text(RUNNER.format(script=data / "script", shop=shop) + more)


def find_processes(data: Path) -> list[str]:
    """Return the processes that runs of this daemon have started."""
    found = []
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            environment = (folder / "environ").read_bytes()
            if b"POSTROOM_RUN=" in environment and f"POSTROOM_DATA={data}\0".encode() in environment:
                found.append((folder / "cmdline").read_text())
    return found


def run_command(data: Path, *words: str) -> str:
    command, environment = [sys.executable, "-m", "postroom", *words], {**os.environ, "POSTROOM_DATA": str(data)}
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=PATIENCE_S).stdout


def kill_supervisor(data: Path) -> None:
    [job] = data.glob("runs/*.json")
    [supervisor] = [process for process in psutil.process_iter() if _supervises(process, job)]
    supervisor.kill()


def _supervises(process: psutil.Process, job: Path) -> bool:
    with suppress(psutil.Error):
        if "postroom.unattended.runners.supervisor" in process.cmdline():
            return any(job.samefile(file.path) for file in process.open_files() if file.path.endswith(job.name))
    return False


async def create(data: Path, title: str = "Fix it", **more: Any) -> str:
    async with client(data, "boss") as boss:
        return str((await boss.create("fixes", title, **more))["id"])


async def wait_for_end(data: Path, id: str, number: int = 1) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    """Return a todo and its runs when there are so many, and the newest has ended."""
    async with client(data, "boss") as boss:
        runs: Any = []
        while len(runs) < number or not runs[0]["ended_at"]:
            await asyncio.sleep(0.05)
            runs = await boss.request("GET", f"/v1/runs?todo_id={id}")
        return await boss.get(id), runs
