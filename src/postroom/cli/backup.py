"""`postroom backup`, `restore` and `move`: copy all data."""

import shlex
from collections.abc import Iterable
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

import click

from postroom.cli import output
from postroom.cli.command import BadSettings, Command
from postroom.cli.settings import hide_password, load_settings
from postroom.core.address import ADMIN_TOKEN
from postroom.core.files import read_text
from postroom.errors import Conflict

if TYPE_CHECKING:
    from postroom.core.settings import Settings


SECRET_FOLDERS = ("secrets", "tokens")
"""Where Postroom saves the files that `file:` references name."""
ORIGIN = "data-folder"
"""The entry of a backup that says where the data folder was."""
REPLACE = click.option("--replace", is_flag=True, help="Overwrite existing data in the target.")


@click.command(cls=Command)
@click.argument("file", type=click.Path(path_type=Path))
def backup(file: Path) -> None:
    """Write a consistent snapshot to a new FILE.

    The backup holds the database, the settings, and the secrets and tokens that Postroom has saved. Other files that
    the settings refer to are named. Only you can read the backup. Daemons may keep running.
    """
    from postroom.core.db.copy import open_side, write
    from postroom.core.db.release_0_1.backup import copy

    if file.exists():
        other = file.parent / f"{date.today()}-{file.name}"
        raise Conflict(f"{file} exists already", hint=f"postroom backup {shlex.quote(str(other))}")
    settings = load_settings({})
    file.touch(0o600)
    try:
        with open_side(settings.database_url, shared=True) as source, open_side(_to_url(file), shared=True) as target:
            counts = copy(source, target)
            target.connection.execute("create table files (name text, content text)")
            secrets = [f"{name}/{each.name}" for name in SECRET_FOLDERS for each in (settings.data / name).glob("*")]
            places = _list_files(settings, secrets)
            files = [(name, read_text(place)) for name, place in places.items() if place.is_file()]
            write(target, "files", ["name", "content"], [*files, (ORIGIN, str(settings.data.absolute()))])
    except BaseException:
        file.unlink()
        raise
    _report(counts, str(file))
    included = {place.resolve() for place in places.values()}
    for path in _find_secret_files(settings.config):
        if path.resolve() not in included:
            output.warn(f"the settings refer to {path}, which is not in the backup")


@click.command(cls=Command)
@click.argument("file", type=click.Path(path_type=Path, exists=True))
@REPLACE
def restore(file: Path, replace: bool) -> None:
    """Restore a backup into the configured database.

    Stop all daemons first. With --replace, a damaged SQLite database or settings file is moved to a damaged-* folder.
    """
    from postroom.cli.salvage import salvage_settings, set_aside
    from postroom.core.db.copy import clear_damaged_database, note_restore, open_side, read_files
    from postroom.core.db.release_0_1.backup import copy, prepare_target
    from postroom.core.settings_loader import set_database, write

    files = read_files(file)
    try:
        settings, damaged = load_settings({}), False
    except BadSettings:
        settings, damaged = salvage_settings(), True
    if settings.config.exists() and not replace:
        raise Conflict(f"there are settings in {settings.config} already", hint="add --replace to overwrite them")
    clear_damaged_database(settings.database_url, replace=replace, set_aside=set_aside)
    prepare_target(settings.database_url, replace=replace)
    with open_side(_to_url(file), shared=True) as source, open_side(settings.database_url) as target:
        counts = copy(source, target, replace)
        note_restore(target)
    if damaged and settings.config.exists():
        set_aside(settings.config)
    if ORIGIN in files and "postroom.toml" in files:
        for name in SECRET_FOLDERS:
            moved = f"file:{settings.data.absolute()}/{name}/"
            files["postroom.toml"] = files["postroom.toml"].replace(f"file:{files[ORIGIN]}/{name}/", moved)
    for name, place in _list_files(settings, files).items():
        if name in files:
            write(place, files[name])
    set_database(settings.config, settings.database)
    _report(counts, settings.database_url)
    for path in _find_secret_files(settings.config):
        if not path.exists():
            output.warn(f"the settings refer to {path}, which is missing")


@click.command(cls=Command)
@click.argument("database")
@REPLACE
def move(database: str, replace: bool) -> None:
    """Copy all data to another database and switch the settings to it.

    DATABASE is postgresql://USER:PASSWORD@HOST/NAME, or a SQLite file. Stop all daemons first. The old database is
    left unchanged.
    """
    from postroom.core.db.copy import open_side
    from postroom.core.db.release_0_1.backup import copy, prepare_target
    from postroom.core.db.release_0_1.in_place import refuse_running
    from postroom.core.settings_loader import set_database

    settings = load_settings({})
    url = database if "://" in database else _to_url(Path(database))
    if url == settings.database_url:
        raise Conflict(f"everything is in {hide_password(url)} already", hint="postroom config")
    prepare_target(url, replace=replace)
    with open_side(settings.database_url) as source, open_side(url) as target:
        refuse_running(source)
        counts = copy(source, target, replace)
    set_database(settings.config, url)
    _report(counts, url)
    if variable := settings.origin.get("database"):
        output.next_steps(f"export {variable}={shlex.quote(url)}  # it still names the old database")


def _to_url(file: Path) -> str:
    return f"sqlite:///{file.absolute()}"


def _list_files(settings: "Settings", candidates: Iterable[str]) -> dict[str, Path]:
    """Return what a backup has besides the database, including the candidates that are in a folder of secrets."""
    from postroom.core.settings_loader import ADOPTED_RULES

    secrets = [name for name in candidates if str(Path(name).parent) in SECRET_FOLDERS]
    names = ["programs.toml", ADMIN_TOKEN, ADOPTED_RULES, *secrets]
    return {"postroom.toml": settings.config, **{name: settings.data / name for name in names}}


def _find_secret_files(config: Path) -> list[Path]:
    """Return the files that the `file:` references of a settings file name."""
    from postroom.core.settings_loader import read
    from postroom.sandbox.environment import Secrets

    secrets = Secrets()
    secrets.learn(read(config))
    return sorted(map(Path, secrets.files))


def _report(counts: dict[str, int], place: str) -> None:
    """Say how many rows of each table were copied."""
    place = hide_password(place)
    shown = {table: count for table, count in counts.items() if count and table not in ("clock", "machines")}
    rows = [f"{count:12,} {table.replace('_', ' ')}" for table, count in shown.items()]
    output.answer({"to": place, "rows": counts}, "\n".join([f"Copied to {place}:", *(rows or ["nothing yet"])]))
