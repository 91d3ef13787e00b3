"""A PostgreSQL server that can be killed, restarted, and replaced by a standby."""

import os
import random
import shutil
import signal
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil
import psycopg

from blackhole import Proxy
from postgres import LIMIT_S, control, create, run


class Postgres:
    """One server. Its data is in one of two folders, and a standby's in the other."""

    def __init__(self, folder: Path) -> None:
        self.folders = [folder / "pg-0", folder / "pg-1"]
        self.folders[0].mkdir()
        folder.chmod(0o777)  # the server's user makes the other folder
        create(self.folders[0])
        (self.folders[0] / "postgresql.auto.conf").write_text("max_wal_size = 64MB\n")
        self.url = (
            f"postgresql://postgres@/postgres?host={','.join(map(str, self.folders))}&target_session_attrs=read-write"
        )
        self.proxies = [Proxy(folder) for folder in self.folders]
        hosts = ",".join(f"127.0.0.1:{proxy.port}" for proxy in self.proxies)
        self.proxied_url = f"postgresql://postgres@{hosts}/postgres?target_session_attrs=read-write"
        self.start()

    def black_hole(self) -> None:
        """Silently drop every open connection that goes through the proxies."""
        for proxy in self.proxies:
            proxy.drop()

    def start(self) -> None:
        """Start the server, as soon as the processes of the one that was killed have ended."""
        _insist(lambda: control("start", self.folders[0]))

    def stop(self) -> None:
        """End the server, whatever its clients do."""
        for proxy in self.proxies:
            proxy.server_close()
        control("stop", self.folders[0], "-m", "immediate")

    def restart(self) -> None:
        """Stop the server in good order, and start it again."""
        self._ask("select 1")  # while it recovers from the last fault, it may not end
        control("restart", self.folders[0], "-m", "fast")

    def kill(self) -> None:
        """Kill the server, and start it again."""
        self._kill()
        self.start()

    def crash(self) -> None:
        """Kill one of the server's processes. It ends all others, and recovers by itself."""
        [(process,)] = self._ask("select pid from pg_stat_activity where backend_type = 'walwriter'")
        os.kill(process, signal.SIGKILL)

    def cut(self) -> None:
        """Cut half of the connections."""
        self._ask(
            "select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid() and random() < 0.5"
        )

    def connections(self) -> list[int]:
        """Return the processes that serve connections."""
        return [id for (id,) in self._ask("select pid from pg_stat_activity where backend_type = 'client backend'")]

    def fail_over(self) -> None:
        """Let a standby follow the server, kill the server, and go on with the standby."""
        server, standby = self.folders
        shutil.rmtree(standby, ignore_errors=True)
        _insist(lambda: run("pg_basebackup", "-h", server, "-U", "postgres", "-D", standby, "-R", "-c", "fast"))
        (standby / ".s.PGSQL.5432.lock").unlink()  # the server's own
        control("start", standby)
        self._ask("alter system set synchronous_standby_names = '*'")
        self._ask("select pg_reload_conf()")
        while not self._ask("select 1 from pg_stat_replication where sync_state = 'sync'"):
            time.sleep(0.1)
        time.sleep(0.5 + random.random())  # from now on the standby has each commit before it is answered
        self._kill()
        self.folders.reverse()
        control("promote", standby)

    def _kill(self) -> None:
        """Kill its backends too. An orphan may wait for a lock for ever, and no new server starts beside it."""
        server = psutil.Process(int((self.folders[0] / "postmaster.pid").read_text().split()[0]))
        server.suspend()  # so that it starts no further backend
        for process in (*server.children(), server):
            with suppress(psutil.NoSuchProcess):
                process.kill()

    def _ask(self, sql: str) -> Any:
        def ask() -> list[Any]:
            with psycopg.connect(self.url, autocommit=True, connect_timeout=LIMIT_S) as connection:
                cursor = connection.execute(sql.encode())
                return cursor.fetchall() if cursor.description else []

        return _insist(ask)


def _insist(attempt: Callable[[], Any]) -> Any:
    """Try something until it succeeds, since the server may still recover from the last fault."""
    for _ in range(10 * LIMIT_S):
        with suppress(ChildProcessError, psycopg.OperationalError):
            return attempt()
        time.sleep(0.1)
    return attempt()
