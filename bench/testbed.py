"""Empty databases and daemons for measurements, and the resources that they use."""

import itertools
import subprocess
import sys
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Literal

import psutil
import psycopg

import benchmark
from postgres import serve_postgres
from processes import serve
from requirements import require
from standins.forges.gitea import GiteaServer, serve_gitea

CACHE = Path(__file__).parent.parent / ".cache" / "bench"
"""Where `make bench` installs the other work queues."""

Engine = Literal["postgresql", "sqlite"]


@dataclass(frozen=True, kw_only=True)
class RunningDaemon:
    data: Path
    pid: int


@dataclass(kw_only=True)
class Testbed:
    """A PostgreSQL server, and the sizes of one benchmark run."""

    server: str
    rounds: int
    jobs: int
    seconds: float
    peaks_mb: list[float] = field(default_factory=list)
    """The peak RSS of each daemon."""
    numbers: Iterator[int] = field(default_factory=itertools.count)

    @contextmanager
    def database(self, engine: Engine) -> Iterator[str]:
        """Provide the URL of an empty database. It is dropped afterwards, so that its autovacuum slows nobody else."""
        if engine == "sqlite":
            with TemporaryDirectory(prefix="bench-") as folder:
                yield f"sqlite:///{folder}/bench.db"
            return
        name = f"bench_{next(self.numbers)}"
        execute(self.server, f"create database {name}")
        yield self.server.replace("/postgres?", f"/{name}?")
        execute(self.server, f"drop database {name} with (force)")

    @contextmanager
    def daemon(self, url: str, *, settings: str = "") -> Iterator[RunningDaemon]:
        """Run a daemon on a database."""
        with TemporaryDirectory(prefix="bench-") as folder:
            data = Path(folder)
            (data / "postroom.toml").touch(0o600)
            (data / "postroom.toml").write_text(settings)
            with serve(data, POSTROOM_DATABASE=url, HOME=folder) as process:
                yield RunningDaemon(data=data, pid=process.pid)
                if process.poll() is None:
                    self.peaks_mb.append(memory_mb(process.pid, "VmHWM"))

    @property
    def server_pid(self) -> int:
        """The process id of the PostgreSQL server."""
        return int(Path(self.server.partition("host=")[2], "postmaster.pid").read_text().split()[0])


def serve_local_gitea() -> AbstractContextManager[GiteaServer]:
    """Run a new Gitea. A measurement keeps its usual git hooks, which are slow."""
    return serve_gitea(require("gitea"), quick_hooks=benchmark.IS_SMOKE)


def serve_local_postgres() -> AbstractContextManager[str]:
    """Run a new PostgreSQL server. A measurement keeps its default settings, which sync every commit."""
    return serve_postgres(benchmark.size("", smoke="-c fsync=off"))


def execute(url: str, sql: str) -> None:
    """Run a statement on PostgreSQL."""
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(sql)


def count(url: str, rows: str) -> int:
    """Count committed rows, given as `TABLE where CONDITION`, over a connection of its own."""
    sql = f"select count(*) from {rows}"
    if url.startswith("sqlite:"):  # two copies of SQLite in one process would release each other's file locks
        script = "import apsw, sys; print(apsw.Connection(sys.argv[1]).execute(sys.argv[2]).get)"
        return int(
            subprocess.check_output([sys.executable, "-c", script, url.removeprefix("sqlite:///"), sql], timeout=60)
        )
    with psycopg.connect(url) as connection:
        return int(connection.execute(sql).fetchall()[0][0])


def memory_mb(pid: int, figure: Literal["VmRSS", "VmHWM"]) -> float:
    """Return the current or the peak RSS of a process."""
    return int(Path(f"/proc/{pid}/status").read_text().partition(f"{figure}:")[2].split()[0]) * 1024 / 10**6


def cpu_s(pid: int) -> float:
    """Return the CPU time of a process and its children."""
    parent, total = psutil.Process(pid), 0.0
    for process in (parent, *parent.children()):
        with suppress(psutil.NoSuchProcess):
            total += sum(process.cpu_times()[:4])
    return total
