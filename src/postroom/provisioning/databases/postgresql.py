"""Copy and drop the databases of a PostgreSQL server."""

import os
import shutil
import subprocess
import tempfile
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from glob import glob
from pathlib import Path
from typing import Any

import psycopg
from psycopg import sql
from psycopg.conninfo import make_conninfo

from postroom.provisioning.databases.addresses import Server
from postroom.sandbox.toolchain import read_version

MAX_BYTES = 5_000_000_000
CONNECT_TIMEOUT_S = 5
COPY_TIMEOUT_S = 1800
_PROGRAM_FOLDERS = (
    *("/usr/lib/postgresql/{}/bin", "/usr/pgsql-{}/bin", "/usr/local/pgsql/bin"),
    *("/opt/homebrew/opt/postgresql@{}/bin", "/Applications/Postgres.app/Contents/Versions/{}/bin"),
)


class DatabaseError(OSError):
    """The server cannot be reached, or has refused a statement."""


@contextmanager
def connect(server: Server) -> Iterator["Session"]:
    """Connect to the server's maintenance database. The block raises DatabaseError for any error of the server."""
    try:
        with psycopg.connect(
            _describe(server, "postgres"),
            password=server.password or None,
            autocommit=True,
            options=f"-c statement_timeout={COPY_TIMEOUT_S}s",
        ) as connection:
            yield Session(server, connection)
    except psycopg.Error as error:
        raise DatabaseError(str(error).partition("\n")[0].rpartition("failed: ")[2]) from None


class Session:
    """A connection that manages whole databases."""

    def __init__(self, server: Server, connection: psycopg.Connection[Any]) -> None:
        self._server = server
        self._connection = connection

    def exists(self, name: str) -> bool:
        return bool(self.find_id(name))

    def lock(self, name: str) -> None:
        """Wait for others who make this database. The server finishes a statement even if its client was killed."""
        self._ask("select pg_advisory_lock(hashtext(%s))", f"postroom {name}")

    def find_obstacle(self, name: str) -> str:
        """Return why a database cannot be copied, or else ""."""
        if not self._ask("select rolcreatedb or rolsuper from pg_roles where rolname = current_user"):
            return f"the role {self._connection.info.user} may not create databases"
        if (self._ask("select pg_database_size(oid) from pg_database where datname = %s", name) or 0) > MAX_BYTES:
            return f"it is larger than {MAX_BYTES / 1e9:g} GB"
        return ""

    def count_transactions(self) -> Counter[int]:
        """Return how many each database has had, by its id. A session's are counted soon after it has ended."""
        return Counter(dict(self._connection.execute("select datid, xact_commit from pg_stat_database").fetchall()))

    def find_id(self, name: str) -> int:
        """Return 0 if there is no such database. One that is made again gets another id."""
        return int(self._ask("select oid from pg_database where datname = %s", name) or 0)

    def copy(self, source: str, target: str, *, may_disconnect: bool) -> str:
        """Create `target`, and return how it has got its content. The server copies only what nobody has open."""
        if self._is_unused(source) and self._copy_template(source, target):
            return "copied as a template"
        programs = self._find_programs()
        if not programs and may_disconnect:
            self._disconnect(source)
            if self._copy_template(source, target):
                return "copied as a template"
        problem = f"no pg_dump {self._major_version} is installed"
        if programs:
            self.create(target, template="template0")
            problem = self._restore_dump(programs, source, target)
            if not problem:
                return "copied with pg_dump"
            self.drop(target)
        self.create(target)
        return f"empty, since the database is in use or another role's, and {problem}"

    def create(self, name: str, *, template: str = "template1") -> None:
        statement = sql.SQL("create database {} template {}").format(sql.Identifier(name), sql.Identifier(template))
        self._connection.execute(statement)

    def drop(self, name: str) -> None:
        self._disconnect(name)
        self._connection.execute(sql.SQL("drop database if exists {}").format(sql.Identifier(name)))

    @property
    def _major_version(self) -> int:
        return self._connection.info.server_version // 10_000

    def _is_unused(self, name: str) -> bool:
        """Otherwise the server would wait for five seconds before it refuses the copy."""
        others = "datname = %s and pid <> pg_backend_pid() and usename is not null"  # autovacuum has no user
        return not self._ask(f"select count(*) from pg_stat_activity where {others}", name)

    def _copy_template(self, source: str, target: str) -> bool:
        try:
            self.create(target, template=source)
        except (psycopg.errors.ObjectInUse, psycopg.errors.InsufficientPrivilege):
            return False
        return True

    def _disconnect(self, name: str) -> None:
        sessions = "pg_stat_activity where datname = %s and usename is not null"
        with suppress(psycopg.errors.InsufficientPrivilege):  # the next statement then names the other sessions
            self._ask(f"select count(pg_terminate_backend(pid)) from {sessions}", name)

    def _find_programs(self) -> Path | None:
        """Return a folder with pg_dump and pg_restore. Older ones refuse the server, and it refuses newer ones' SQL."""
        folders = os.get_exec_path()
        for pattern in _PROGRAM_FOLDERS:
            folders += glob(pattern.format(self._major_version))
        for folder in folders:
            if shutil.which("pg_dump", path=folder) and shutil.which("pg_restore", path=folder):
                version = read_version([f"{folder}/pg_dump", "--version"], os.environ)
                if version[:1] == (self._major_version,):
                    return Path(folder)
        return None

    def _restore_dump(self, programs: Path, source: str, target: str) -> str:
        """Return why that has failed, or else ""."""
        variables = os.environ | ({"PGPASSWORD": self._server.password} if self._server.password else {})
        dump = ["pg_dump", "--format=custom", "--compress=0", f"--dbname={_describe(self._server, source)}"]
        restore = ["pg_restore", "--no-owner", "--no-comments", "--no-subscriptions", "--exit-on-error"]
        restore.append(f"--dbname={_describe(self._server, target)}")
        with tempfile.TemporaryFile() as file:
            for program, *arguments in (dump, restore):
                file.seek(0)
                try:
                    process = subprocess.run(
                        [programs / program, "--no-password", *arguments],
                        stdin=file,
                        stdout=file,
                        stderr=subprocess.PIPE,
                        env=variables,
                        errors="replace",
                        timeout=COPY_TIMEOUT_S,
                    )
                except subprocess.TimeoutExpired:
                    return f"{program} took longer than {COPY_TIMEOUT_S} s"
                if process.returncode:
                    return process.stderr.strip().partition("\n")[0] or f"{program} has failed"
        return ""

    def _ask(self, query: str, *parameters: str) -> Any:
        row = self._connection.execute(query.encode(), parameters).fetchone()
        return row[0] if row else None


def list_socket_files(server: Server) -> list[str]:
    """Return the server's sockets on this machine. A client without a host looks in the folder of its build."""
    folders = ["/var/run/postgresql", "/run/postgresql", "/tmp"]
    if server.host.startswith("/"):
        folders.insert(0, server.host)
    files = [os.path.join(folder, f".s.PGSQL.{server.port}") for folder in dict.fromkeys(folders)]
    return list(filter(os.path.exists, files))


def _describe(server: Server, database: str) -> str:
    host = server.host or os.path.dirname(next(iter(list_socket_files(server)), "")) or "localhost"
    return make_conninfo(
        host=host, port=server.port, user=server.user or None, dbname=database, connect_timeout=CONNECT_TIMEOUT_S
    )
