"""Installs the data that scripts/release_fixtures_0_1.py recorded."""

import json
import tarfile
from pathlib import Path

import psycopg

from postroom.core.db.copy import open_side

FOLDER = Path(__file__).parent / "0.1.0"


def install(data, url):
    """Unpack the data folder, put the database at the URL, and return what 0.1 showed of it."""
    engine = url.partition(":")[0]
    with tarfile.open(FOLDER / "data.tar.xz") as archive:
        for member in filter(tarfile.TarInfo.isfile, archive):
            _, is_database, suffix = member.name.partition("postroom.db")
            if engine == "sqlite" or not is_database:
                file = Path(url.removeprefix("sqlite:///") + suffix) if is_database else data / member.name
                file.write_bytes(archive.extractfile(member).read())
                file.chmod(member.mode)
    if engine == "postgresql":
        with psycopg.connect(url) as connection:
            connection.execute((FOLDER / "postgresql.sql").read_bytes())
    expected = json.loads((FOLDER / f"{engine}.json").read_text())
    (data / "admin-token").write_text(expected["tokens"]["admin"] + "\n")
    return expected


def execute(url, sql):
    with open_side(url, shared=True) as side:
        cursor = side.connection.execute(sql)
        return cursor.fetchall() if sql.startswith("select") else None
