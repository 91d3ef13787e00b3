"""How PostgreSQL, Redis and MySQL start empty inside a sandbox.

Their data is in the sandbox's memory. It starts as a copy of a template, which no project's command can write to.
"""

import hashlib
import os
import pwd
import shutil
import subprocess
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from shlex import join, quote
from tempfile import TemporaryDirectory
from typing import NamedTuple

from postroom.core.checks import SERVICE_PORTS, Service, port_of
from postroom.sandbox import bubblewrap
from postroom.sandbox.conda.store import KEEP_UNUSED_S
from postroom.sandbox.isolation import Unavailable

TEMPLATE_TIMEOUT_S = 120
_DEBIAN_PACKAGES = {"postgresql": "postgresql", "redis": "redis-server", "mysql": "mariadb-server"}
_DATA = "/var/tmp/postroom-services"
"""Besides its own folders, MySQL's AppArmor profile admits only the temporary ones."""
_LOCALES = ("--locale=en_US.UTF-8", "--locale=C.UTF-8 --locale-provider=icu --icu-locale=en-US", "--locale=C.UTF-8")
"""The first is that of the Docker image, and decides how text is sorted. Small machines lack it."""
_POSTGRESQL = """
select format('create role %I superuser login', name) from (select :'user' union select :'login') as wanted (name)
where name not in (select rolname from pg_roles) \\gexec
select format('alter role %I password %L', :'user', :'password') where :'password' <> '' \\gexec
select format('create database %I owner %I', name, :'user')
from (select :'database' union select :'login') as wanted (name)
where name not in (select datname from pg_database) \\gexec
"""
_INNODB = "--innodb-flush-log-at-trx-commit=0 --innodb-use-native-aio=0"


class ServerPlan(NamedTuple):
    """Shell scripts for the harness, and what they need."""

    start: str
    provision: str = ""
    """Runs once the port is open, and creates the user and the database."""
    read_only: Sequence[Path] = ()
    programs: Path | None = None
    """The folder with its clients."""


def title_of(service: Service) -> str:
    name = " ".join(service.name.split())
    return f"{name} on port {port_of(service)}".lstrip()


def install_command(name: str) -> str:
    return f"sudo apt install {_DEBIAN_PACKAGES[name]}"


@dataclass(frozen=True)
class Servers:
    """Plans how installed servers serve a check."""

    data: Path
    installations: Sequence[Path]
    """The folders to mount for the servers' programs."""
    private: Sequence[Path]

    def plan(self, service: Service, program: Path) -> ServerPlan:
        """Return the scripts that start a service; raise Unavailable."""
        plan = {"postgresql": self._postgresql, "redis": self._redis, "mysql": self._mysql}[service.name]
        server = plan(service, program, f"{_DATA}/{port_of(service)}")
        return server._replace(
            start=f"set -e; mkdir -p {_DATA}; ln -sfn /run /var/run 2>/dev/null || :\n{server.start}",
            programs=program.parent,
        )

    def _postgresql(self, service: Service, initdb: Path, folder: str) -> ServerPlan:
        """Plan a PostgreSQL server.

        Any password is accepted. The sandbox's own user has a role and a database too, as plain `psql` expects.
        """
        options = "-D data -U postgres -A trust -E UTF8 --no-sync --wal-segsize=1"
        template = self._template(service, initdb, " || ".join(f"initdb {options} {locale}" for locale in _LOCALES))
        port = port_of(service)
        user = service.user or "postgres"
        start = f"""
            mkdir -p /run/postgresql; cp -R {quote(str(template))} {folder}
            exec postgres -D {folder} -p {port} -h '*' -k /run/postgresql,/tmp \\
                -c fsync=off -c synchronous_commit=off -c full_page_writes=off -c max_wal_size=128MB
        """
        values = {"user": user, "password": service.password, "database": service.database or user}
        values |= {"login": _login() or user, "ON_ERROR_STOP": "1"}
        address = f"-h 127.0.0.1 -p {port} -U postgres"
        provision = f"""
            until pg_isready -q {address}; do sleep 0.01; done
            printf %s {quote(_POSTGRESQL)} | psql -Xq {address} {join(f"--set={a}={b}" for a, b in values.items())}
        """
        return ServerPlan(start, provision, [template])

    def _redis(self, service: Service, program: Path, folder: str) -> ServerPlan:
        """Plan a Redis server. Redis has no setting that accepts both any password and none."""
        lines = [f"port {port_of(service)}", f"dir {folder}", 'save ""', "protected-mode no"]
        if service.user not in ("", "default"):
            lines.append(f"user {_redis_text(service.user)} on nopass allkeys allchannels allcommands")
        elif service.password:
            lines.append(f"requirepass {_redis_text(service.password)}")
        return ServerPlan(
            f"mkdir {folder}; printf '%s\\n' {join(lines)} > {folder}/conf; exec {program.name} {folder}/conf"
        )

    def _mysql(self, service: Service, program: Path, folder: str) -> ServerPlan:
        """Plan a MySQL server.

        MariaDB can accept several passwords for one account. Accepting all would disable GRANT.
        """
        is_mariadb = program.resolve().name == "mariadbd"
        port = port_of(service)
        innodb = f"{_INNODB} {'--innodb-log-file-size' if is_mariadb else '--loose-innodb-redo-log-capacity'}=8M"
        options = f'--no-defaults --datadir="$PWD/data" {innodb}'
        install = f"mariadb-install-db {options} --auth-root-authentication-method=normal --skip-test-db"
        template = self._template(
            service,
            program,
            f"{install} --skip-name-resolve" if is_mariadb else f"mysqld {options} --initialize-insecure",
        )
        socket = "/run/mysqld/mysqld.sock" if port == SERVICE_PORTS["mysql"] else f"{folder}/socket"
        start = f"""
            mkdir -p /run/mysqld; cp -R {quote(str(template))} {folder}; ln -sf /run/mysqld/mysqld.sock /tmp/mysql.sock
            exec {program.name} --no-defaults --datadir={folder} --port={port} --socket={socket} {innodb} \\
                --pid-file={folder}/pid --character-set-server=utf8mb4 --skip-name-resolve --skip-log-bin \\
                --loose-mysqlx=OFF
        """
        passwords = [*map(_mysql_text, dict.fromkeys([service.password, "root", ""]))]  # PyMySQL tries two
        methods = " or ".join(f"mysql_native_password using password({password})" for password in passwords)
        login = f"identified via {methods}" if is_mariadb else f"identified by {passwords[0]}"
        statements = []
        if service.database:
            statements.append(f"create database if not exists `{service.database.replace('`', '``')}`")
        for user in dict.fromkeys(["root", service.user or "root"]):
            account = f"{_mysql_text(user)}@'%'"
            statements += [f"create user {account} {login}", f"grant all on *.* to {account} with grant option"]
        statements.append("drop user if exists root@localhost, root@'127.0.0.1', root@'::1'")
        client = f"{'mariadb' if is_mariadb else 'mysql'} --no-defaults --binary-mode --default-character-set=utf8mb4"
        provision = f"""
            until test -S {socket}; do sleep 0.01; done
            printf '%s;\\n' {join(statements)} | {client} --user=root --socket={socket}
        """
        return ServerPlan(start, provision, [template])

    def _template(self, service: Service, program: Path, script: str) -> Path:
        """Return the folder `data` that a script has made, once for each installation, in a sandbox of its own."""
        key = hashlib.sha256(f"{program} {program.stat().st_mtime_ns} {script}".encode()).hexdigest()[:12]
        template = self.data.resolve() / "services" / f"{service.name}-{key}"
        if template.exists():
            template.touch()
            return template
        template.parent.mkdir(parents=True, exist_ok=True)
        for other in template.parent.iterdir():
            with suppress(OSError):  # another run may delete it too
                if other.stat().st_mtime < time.time() - KEEP_UNUSED_S:
                    shutil.rmtree(other.rename(other.with_suffix(".unused")))
        with TemporaryDirectory(dir=template.parent) as scratch:
            draft = Path(scratch)
            prefix = bubblewrap.command(
                folder=draft, read_only=self.installations, writable=[draft], hidden=self.private
            )
            try:
                subprocess.run(
                    [*prefix, "/bin/sh", "-c", f"cd /var/tmp && ({script}) && cp -Rp data {quote(scratch)}"],
                    env=own_variables(program.parent),
                    stdin=subprocess.DEVNULL,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.STDOUT,
                    timeout=TEMPLATE_TIMEOUT_S,
                    check=True,
                )
            except (subprocess.CalledProcessError, subprocess.TimeoutExpired) as error:
                output = " ".join((error.output or b"").decode(errors="replace").split())[-500:]
                if "Permission denied" in output:
                    output += f". If AppArmor confines {program.name}, its profile must admit /var/tmp"
                raise Unavailable(f"the service {service.name} cannot create its data folder: {output}") from None
            try:
                (draft / "data").rename(template)
            except OSError:
                if not template.exists():  # or else another run was quicker
                    raise
        return template


def own_variables(programs: Path) -> dict[str, str]:
    """Return all that a known service gets. A project's PGHOST or MYSQL_PWD is meant for its clients."""
    return {"PATH": f"{programs}:{programs.parent}/bin:/usr/local/bin:/usr/bin:/bin", "TZ": "UTC", "HOME": "/tmp"}


def _login() -> str:
    """Return the name of the user inside the sandbox."""
    with suppress(KeyError):
        return pwd.getpwuid(os.getuid() or bubblewrap.NOBODY).pw_name
    return ""


def _redis_text(text: str) -> str:
    return '"' + "".join(f"\\x{byte:02x}" for byte in text.encode()) + '"'


def _mysql_text(text: str) -> str:
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'"
