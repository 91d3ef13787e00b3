"""PostgreSQL servers for tests and benchmarks, from the programs that are installed on this machine."""

import errno
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from leftovers import temporary_folder

LIMIT_S = 60
USER = "nobody" if os.geteuid() == 0 else None
"""PostgreSQL refuses to run as root."""


@cache
def find_programs() -> Path:
    """Return the folder with the server's programs: the one on the PATH, or else Debian's newest."""
    found = shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=None)
    if found is None:
        raise FileNotFoundError(errno.ENOENT, "PostgreSQL is not installed", "initdb")
    return Path(found).resolve().parent


def run(program: str, *arguments: str | Path) -> str:
    """Return what one of these programs prints; raise ChildProcessError with its reason if it fails."""
    command = [find_programs() / program, *arguments]
    done = subprocess.run(command, user=USER, cwd="/", capture_output=True, text=True, timeout=2 * LIMIT_S)
    if done.returncode:
        raise ChildProcessError(done.stderr)
    return done.stdout


def create(folder: Path) -> None:
    """Write the files of a new server into an empty folder."""
    if USER:
        shutil.chown(folder, USER)
    run("initdb", "--username=postgres", "--auth=trust", "--encoding=UTF8", "--no-locale", "--no-sync", folder)


def control(verb: str, folder: Path, *flags: str) -> None:
    """Start, stop, restart or promote the server of a folder. It listens only at a socket there."""
    run("pg_ctl", "-D", folder, "-t", str(LIMIT_S), "-l", folder / "log", "-o", f"-k {folder} -h ''", *flags, verb)


@contextmanager
def serve_postgres(options: str = "") -> Iterator[str]:
    """Run a new server, and give the URL of its first database."""
    with temporary_folder() as name:
        create(folder := Path(name))
        control("start", folder, *(["-o", options] if options else []))
        try:
            yield f"postgresql://postgres@/postgres?host={folder}"
        finally:
            control("stop", folder, "-m", "immediate")
