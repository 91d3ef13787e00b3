"""Decide what becomes of each database address: it gets a copy, is shared on purpose, or leads nowhere."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from postroom.core.hosts import FIRST_UNPRIVILEGED_PORT
from postroom.provisioning.databases.addresses import Address, find_addresses
from postroom.provisioning.databases.copies import Database, open_session
from postroom.provisioning.settings import OPTION, Setting
from postroom.provisioning.templates import NAME, Templates
from postroom.sandbox.allowances import Allowances, option_to_allow

_MAX_SOURCE_CHARACTERS = 24
"""PostgreSQL cuts names after 63 characters. `{name}` has up to 27, and test runners add some of their own."""


@dataclass(kw_only=True)
class DatabasePlan:
    """The databases of a launch."""

    templates: Templates
    """The options, and the new values of the addresses."""
    databases: list[Database] = field(default_factory=list)
    ports: list[int] = field(default_factory=list)
    """Those of other local servers, on which `--env` gives each agent and each check a database."""
    warnings: list[str] = field(default_factory=list)


def plan_databases(settings: Sequence[Setting], templates: Templates, allowances: Allowances) -> DatabasePlan:
    """This asks the local PostgreSQL servers, and changes nothing there."""
    plan = DatabasePlan(templates=templates)
    values: dict[Setting, str] = {}
    for address in find_addresses(settings):
        host = address.server.as_host
        unchanged = {setting: setting.value for setting in address.nowhere}  # an earlier launch may have changed them
        is_local_postgresql = host.is_loopback and address.may_be_postgresql
        if allowances.covers(host):
            values |= unchanged
        elif NAME.search(address.setting.value):
            values |= unchanged
            if is_local_postgresql:
                plan.databases.append(Database(server=address.server, template=address.database))
            elif host.is_loopback and address.server.port >= FIRST_UNPRIVILEGED_PORT:
                plan.ports.append(address.server.port)
        elif obstacle := _find_obstacle(address):
            values = address.nowhere | values
            entry = host.port if host.is_loopback else host
            plan.warnings.append(
                f"the agents and their checks cannot use the database of {address.setting.title}, since {obstacle}. "
                f"To let them use and change it: {option_to_allow([entry])}"
            )
        else:
            template = _name_copy(address.database)
            plan.databases.append(Database(server=address.server, template=template, source=address.database))
            values |= unchanged | {address.setting: address.with_database(template)}
    plan.databases = list({_identify(database): database for database in reversed(plan.databases)}.values())
    plan.templates = _add_values(templates, values, settings)
    return plan


def _identify(database: Database) -> tuple[int, str]:
    """Two variables may name one database with different logins, or through a socket and a port."""
    return database.server.port, database.template


def _find_obstacle(address: Address) -> str:
    if not address.server.as_host.is_loopback:
        return "its server is on another machine"
    if not address.may_be_postgresql:
        return "Postroom copies only the databases of PostgreSQL"
    if not address.database:
        return "it names no database"
    try:
        with open_session(address.server) as session:
            return session.find_obstacle(address.database)
    except OSError as error:
        return f"PostgreSQL cannot be asked for a copy ({error})"


def _name_copy(source: str) -> str:
    """Some projects run their tests only on a database whose name ends in `test`."""
    name = "".join(character if character.isascii() and character.isalnum() else "_" for character in source.lower())
    if len(name) > _MAX_SOURCE_CHARACTERS:
        half = _MAX_SOURCE_CHARACTERS // 2
        name = name[:half] + name[-half:]
    return f"{{name}}_{name}" if name.endswith("test") else f"{name}_{{name}}"


def _add_values(templates: Templates, values: dict[Setting, str], settings: Sequence[Setting]) -> Templates:
    """Each ignored file gets its own value, as `.env.test` may differ. Only a variable overrides a tracked file."""
    environment = dict(templates.environment)
    in_files: dict[str, dict[str, str]] = {}
    for setting, value in values.items():
        if setting.is_ignored:
            in_files.setdefault(setting.place, {})[setting.name] = value
        elif setting.place == OPTION or value != setting.value:
            foremost = next(other for other in settings if other.name == setting.name)
            environment[setting.name] = values.get(foremost, foremost.value)
    return replace(templates, environment=environment, in_files=in_files)
