"""The client without a daemon: the same services, in the caller's process."""

import re
from pathlib import Path

from postroom.client import Client
from postroom.core.files import check_database_url, expand_path
from postroom.errors import Misconfigured
from postroom.server.embedded.backend import Embedded


def connect(url: str | Path, *, name: str = "python", pooler: bool = False) -> Client:
    """Return a `Client` that works directly on a database, as an admin. Its first use creates or upgrades the tables.

    Args:
        url: `postgresql://…`, `sqlite:///FILE`, or the `Path` of a SQLite file.
        name: The agent name to work under.
        pooler: True if PostgreSQL is behind a pooler in transaction mode.
    """
    url = f"sqlite:///{url}" if isinstance(url, Path) else _read_url(url)
    if url.startswith("sqlite:///"):
        if (file := url.removeprefix("sqlite:///")) in ("", ":memory:"):
            raise Misconfigured("url must name a SQLite file; in tests, use a temporary folder", field="url")
        url = f"sqlite:///{expand_path(file).absolute()}"
    elif not url.startswith(("postgresql://", "postgres://")):
        raise Misconfigured("url must start with sqlite:/// or postgresql://", field="url")
    return Client._over(Embedded(url, name=name, pooler=pooler))


def _read_url(url: object) -> str:
    """Accept SQLAlchemy's URLs, whose `str` hides the password and whose scheme may name a driver."""
    render = getattr(url, "render_as_string", None)
    text = re.sub(r"^(\w+)\+\w+://", r"\1://", render(hide_password=False) if render else str(url).strip())
    try:
        return check_database_url(text)
    except ValueError as error:
        raise Misconfigured(str(error), field="url") from None
