"""`postroom reservation`: reserve, list and release files."""

from operator import itemgetter
from typing import Any

import click

from postroom.cli import output
from postroom.cli.command import Duration, Group, WrongUsage
from postroom.cli.output import Column
from postroom.core.repository import locate
from postroom.core.request import call

COLUMNS = [
    Column("PATH", itemgetter("path")),
    Column("AGENT", itemgetter("agent")),
    Column("EXPIRES", lambda each: f"in {output.age(each['expires_at'])}", rank=1),
    Column("TODO", lambda each: output.short(each["todo_id"] or ""), rank=2),
    Column("REASON", itemgetter("reason"), text=True),
]

repository_option = click.option("--repository", help="A clone URL or name. Paths are then relative to its root.")


@click.group(cls=Group)
def reservation() -> None:
    """Reserve files, so that other agents keep out of them."""


@reservation.command()
@click.argument("paths", nargs=-1, required=True)
@click.option("--reason", "-m", required=True, help="What you are changing. Other agents see this.")
@click.option("--ttl", "ttl_s", type=Duration(), default="1h", help="Time limit, up to 1d. 1h by default.")
@click.option("--todo", "todo_id", help="Release the files when this todo ends. By default, your only claimed todo.")
@repository_option
def add(paths: tuple[str, ...], repository: str | None, **fields: Any) -> None:
    """Reserve or renew files, folders or quoted globs, all or none."""
    files = locate(paths, repository=repository)
    output.table(call("POST", "/v1/reservations", files._asdict() | fields), COLUMNS, "")


@reservation.command("list")
@click.argument("path", required=False)
@click.option("--all", "everywhere", is_flag=True, help="List every repository.")
@repository_option
def list_reservations(path: str | None, everywhere: bool, repository: str | None) -> None:
    """List this repository's reservations, or those that overlap PATH."""
    if everywhere:
        if path or repository:
            raise WrongUsage("--all takes no path or repository", hint="postroom reservation list --all")
        columns = [Column("REPOSITORY", itemgetter("repository")), *COLUMNS]
        output.table(call("GET", "/v1/reservations"), columns, "No reservations.")
        return
    files = locate([path] if path else [], repository=repository)
    found = call("GET", "/v1/reservations", repository=files.repository, overlaps=files.paths)
    scope = f"of {path} in {files.repository}" if path else f"in {files.repository}"
    output.table(found, COLUMNS, f"No reservations {output.clean(scope)}.")


@reservation.command()
@click.argument("paths", nargs=-1)
@click.option("--holder", help="Release another agent's reservations. For admins.")
@repository_option
def release(paths: tuple[str, ...], holder: str | None, repository: str | None) -> None:
    """Release PATHS, or all your reservations in this repository."""
    files = locate(paths, repository=repository)
    wanted = {"repository": files.repository, "paths": files.paths or None, "agent": holder}
    released = call("POST", "/v1/reservations/release", wanted)
    lines = [f"Released {output.clean(each['path'])}" for each in released]
    output.answer(released, "\n".join(lines) or "Nothing to release. See the holders: postroom reservation list")
