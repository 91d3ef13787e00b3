"""Recognize the addresses of database servers among a project's variables."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from urllib.parse import parse_qsl, unquote

from postroom.core.hosts import Host
from postroom.provisioning.settings import Setting

NOT_SHARED = "not_shared_by_postroom"
"""The database of an address that leads nowhere."""
POSTGRESQL_PORT = 5432
NOWHERE_HOST = "127.0.0.1"
NOWHERE_PORT = "1"
_POSTGRESQL = r"postg|psql|pgsql|ecto|timescale"
_OTHER_PORTS = {
    "mysql": 3306,
    "mariadb": 3306,
    "mongo": 27017,
    "mssql": 1433,
    "sqlserver": 1433,
    "cockroach": 26257,
    "redis": 6379,
    "valkey": 6379,
}
_URL = re.compile(
    rf"(?P<scheme>(?:jdbc:)?(?:{_POSTGRESQL}|{'|'.join(_OTHER_PORTS)})[\w+]*://)"
    r"(?:(?P<user>[^:@/?]*)(?::(?P<password>[^/?]*))?@)?"
    r"(?P<host>\[[^]]*\]|[^:/?;]*)(?::(?P<port>\d+))?[^/?;]*"
    r"(?P<path>/(?P<database>[^?;]*))?(?P<query>[?;].*)?"
)
_GO_MYSQL = re.compile(
    r"(?:[^/]*@)?(?:(?:tcp|unix)\((?P<host>[^:)]*)(?::(?P<port>\d+))?\))?/(?P<database>\w+)(?:\?.*)?"
)
_LIBPQ_PAIR = re.compile(r"(?P<key>\w+)\s*=\s*'?(?P<value>(?<=')[^']*|\S*)")
_DOTNET_PAIR = re.compile(r"(?P<key>\w[\w ]*?)\s*=\s*(?P<value>[^;]*)")
_NAME_VARIABLE = re.compile(r"(?P<start>PG|\w+_)(?:DATABASE|DB|DBNAME)|(?P<prefix>(?:\w+_)?(?:DATABASE|DB)_)NAME")
_PLAIN_NAME = re.compile(r"(?!\d+$|(?i:true|false|yes|no|on|off)$)[\w{}-]+")


@dataclass(frozen=True, kw_only=True)
class Server:
    """A database server, and a login. What is empty is left to the client's defaults."""

    host: str
    port: int
    user: str = ""
    password: str = field(default="", repr=False, compare=False)

    @property
    def as_host(self) -> Host:
        is_local = self.host.startswith("/") or self.host in ("", "0.0.0.0")
        return Host("localhost" if is_local else self.host.lower(), self.port)


@dataclass(frozen=True, kw_only=True)
class Address:
    """A variable that names a database on a server."""

    setting: Setting
    server: Server
    may_be_postgresql: bool
    database: str
    around: tuple[str, str]
    """The parts of the value before and after the database."""
    nowhere: dict[Setting, str]
    """The values with which it leads to no server."""

    def with_database(self, name: str) -> str:
        return name.join(self.around)


def find_addresses(settings: Sequence[Setting]) -> list[Address]:
    addresses = []
    for setting in settings:
        address = _read_url(setting, settings) or _read_pairs(setting, settings) or _read_go_mysql(setting)
        address = address or _read_name(setting, settings)
        if address and address.database != NOT_SHARED:
            addresses.append(address)
    return addresses


def _read_url(setting: Setting, settings: Sequence[Setting]) -> Address | None:
    url = _URL.fullmatch(setting.value)
    if not url:
        return None
    values = {key: unquote(url[key] or "") for key in ("host", "port", "user", "password", "database")}
    query = dict(parse_qsl((url["query"] or "")[1:]))
    values = {key: value or query.get(key, "") for key, value in values.items()}
    other_port = _find_other_port(url["scheme"])
    server = _build_server(values, other_port, settings)
    end = url.start("query") if url["query"] else url.end()
    before = setting.value[: url.start("database")] if url["path"] else setting.value[:end] + "/"
    database = "0" if other_port == _OTHER_PORTS["redis"] else NOT_SHARED  # its clients expect a number
    return Address(
        setting=setting,
        server=server,
        may_be_postgresql=not other_port,
        database=values["database"] or server.user,
        around=(before, setting.value[end:]),
        nowhere={setting: f"{url['scheme']}{NOT_SHARED}@{NOWHERE_HOST}:{NOWHERE_PORT}/{database}"},
    )


def _read_pairs(setting: Setting, settings: Sequence[Setting]) -> Address | None:
    """Read the connection strings of libpq, PHP and .NET."""
    is_libpq = ";" not in setting.value
    pattern = _LIBPQ_PAIR if is_libpq else _DOTNET_PAIR
    pairs = {pair["key"].lower(): pair for pair in pattern.finditer(setting.value)}

    def read(*keys: str) -> str:
        return next((pairs[key]["value"].strip() for key in keys if key in pairs), "")

    name = pairs.get("dbname")
    if not is_libpq:
        name = name or pairs.get("database") or pairs.get("initial catalog")
    if not name or "://" in setting.value:
        return None
    host, _, port = re.sub(r"^tcp:", "", read("host", "server", "data source")).replace(",", ":").partition(":")
    values = {"host": host, "port": port or read("port"), "password": read("password", "pwd")}
    values["user"] = read("user", "username", "user id", "uid")
    other_port = _find_other_port(setting.value.partition("=")[0])
    nowhere = f"Server={NOWHERE_HOST},{NOWHERE_PORT};Database={NOT_SHARED}"
    if is_libpq:
        nowhere = f"host={NOWHERE_HOST} port={NOWHERE_PORT} dbname={NOT_SHARED}"
    return Address(
        setting=setting,
        server=_build_server(values, other_port, settings),
        may_be_postgresql=not other_port,
        database=name["value"].strip(),
        around=(setting.value[: name.start("value")], setting.value[name.end("value") :]),
        nowhere={setting: nowhere},
    )


def _read_go_mysql(setting: Setting) -> Address | None:
    dsn = _GO_MYSQL.fullmatch(setting.value)
    if not dsn or setting.value.startswith("/") or "://" in setting.value:  # that would be any path
        return None
    return Address(
        setting=setting,
        server=Server(host=dsn["host"] or "", port=int(dsn["port"] or _OTHER_PORTS["mysql"])),
        may_be_postgresql=False,
        database=dsn["database"],
        around=(setting.value[: dsn.start("database")], setting.value[dsn.end("database") :]),
        nowhere={setting: f"tcp({NOWHERE_HOST}:{NOWHERE_PORT})/{NOT_SHARED}"},
    )


def _read_name(setting: Setting, settings: Sequence[Setting]) -> Address | None:
    """Read a variable such as DB_NAME, together with DB_HOST and the like."""
    variable = _NAME_VARIABLE.fullmatch(setting.name)
    if not (variable and _PLAIN_NAME.fullmatch(setting.value)):
        return None
    words = re.findall(r"[^_]+_?", variable["start"] or variable["prefix"])
    prefixes = [prefix for prefix in map("".join, (words, words[1:], words[:-1])) if prefix]
    nearest_first = sorted(settings, key=lambda other: other.place != setting.place)

    def find(*endings: str) -> Setting | None:
        names = [prefix + ending for prefix in prefixes for ending in endings]
        return next((other for name in names for other in nearest_first if other.name == name and other.value), None)

    parts = {"host": find("HOST", "HOSTNAME", "SERVER"), "port": find("PORT"), "user": find("USER", "USERNAME")}
    parts |= {"password": find("PASSWORD", "PASS"), "kind": find("CONNECTION", "DIALECT", "ENGINE", "CLIENT", "TYPE")}
    values = {key: part.value if part else "" for key, part in parts.items()}
    kind = f"{setting.name} {values.pop('kind')}".lower()
    other_port = _find_other_port(kind)
    if values["port"] in map(str, _OTHER_PORTS.values()):
        other_port = int(values["port"])
    has_server = other_port or re.search(rf"^pg|{_POSTGRESQL}", kind) or any(values.values())
    if "sqlite" in kind or not has_server:
        return None
    nowhere = {setting: NOT_SHARED}
    for part, value in ((parts["host"], NOWHERE_HOST), (parts["port"], NOWHERE_PORT)):
        if part:
            nowhere[part] = value
    return Address(
        setting=setting,
        server=_build_server(values, other_port, settings),
        may_be_postgresql=not other_port,
        database=setting.value,
        around=("", ""),
        nowhere=nowhere,
    )


def _find_other_port(text: str) -> int:
    """Return the usual port of the server other than PostgreSQL that a text names, or else 0."""
    return next((port for name, port in _OTHER_PORTS.items() if name in text), 0)


def _build_server(values: dict[str, str], other_port: int, settings: Sequence[Setting]) -> Server:
    defaults = {} if other_port else {setting.name: setting.value for setting in reversed(settings)}
    host, port, user, password = (
        values[key] or defaults.get(f"PG{key.upper()}", "") for key in ("host", "port", "user", "password")
    )
    number = int(port) if port.isdecimal() else other_port or POSTGRESQL_PORT
    return Server(host=host.strip("[]"), port=number, user=user, password=password)
