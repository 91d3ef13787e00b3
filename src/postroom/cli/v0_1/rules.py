"""`rules`: edit and try a source's stored rules."""

import json
from pathlib import Path
from typing import Any

import click

from postroom.cli.command import Duration
from postroom.cli.v0_1.command import Group, Json, exclusive, given, request, segment
from postroom.cli.v0_1.output import cell, emit, fields, table
from postroom.core.files import read_stdin, read_text

FACTS = ("kind", "action", "label", "author", "repository", "branch", "outcome", "target", "changed", "mention")

source_argument = click.argument("source", type=lambda name: f"/v1/sources/{segment(name)}/rules")


@click.group(cls=Group)
def rules() -> None:
    """Edit and try rules."""


@rules.command("list")
@source_argument
def list_rules(source: str) -> None:
    emit(request("GET", source), _render_rules)


@rules.command(
    params=[
        *(click.Option([f"--{name}"], multiple=True) for name in FACTS),
        *(click.Option([f"--{name}"]) for name in ("rule", "name", "queue", "title", "todo-kind", "assignee", "key")),
        *(click.Option([f"--{name}"], type=int) for name in ("priority", "max-attempts", "at")),
        *(click.Option([f"--{name}"], is_flag=True, default=None) for name in ("drop", "continue")),
        click.Option(["--delay", "delay_s"], type=Duration()),
    ]
)
@source_argument
def add(source: str, rule: str | None, todo_kind: str | None, at: int | None, **options: Any) -> None:
    match = given(**{name: options.pop(name) for name in FACTS})
    new = given(match=match or None, kind=todo_kind, **options)
    exclusive({"--rule": rule, "options such as --kind": new or None}, required=True)
    if rule is not None:
        try:
            new = json.loads(_read(rule.removeprefix("@")) if rule.startswith(("@", "-")) else rule)
        except ValueError as error:
            raise click.UsageError(f"--rule is not JSON: {error}") from None
    emit(request("POST", f"{source}/add", given(rule=new, at=at)), _render_rules)


@rules.command()
@source_argument
@click.argument("name")
@click.argument("at", type=int)
def move(source: str, **body: Any) -> None:
    emit(request("POST", f"{source}/move", body), _render_rules)


@rules.command()
@source_argument
@click.argument("name")
def remove(source: str, **body: Any) -> None:
    emit(request("POST", f"{source}/remove", body), _render_rules)


@rules.command()
@source_argument
@click.argument("what")
@click.option("--kind")
@click.option("--header", multiple=True)
def test(source: str, what: str, kind: str | None, header: tuple[str, ...]) -> None:
    if not all(":" in each for each in header):
        raise click.UsageError("--header needs 'NAME: VALUE'")
    headers = {name.strip(): value for name, value in (each.split(":", 1) for each in header)}
    body = {"event_id": what} if what.startswith("ev_") else given(body=_read(what), kind=kind, headers=headers)
    emit(request("POST", f"{source}/test", body), _render_trial)


def _read(file: str) -> str:
    try:
        return read_stdin() if file == "-" else read_text(Path(file))
    except (OSError, ValueError) as error:
        raise click.UsageError(f"{file} cannot be read: {error}") from None


def _pairs(values: Json) -> str:
    return ", ".join(f"{key} {cell(value)}" for key, value in values.items() if key not in ("name", "match"))


def _render_rules(response: Json) -> str:
    found = response["rules"]
    rows = [
        (str(place), rule["name"], _pairs(rule.get("match", {})) or "everything", _pairs(rule) or "a todo")
        for place, rule in (*enumerate(found["rules"]), *(("settings", rule) for rule in found["settings"]))
    ]
    return f"{found['source']}: version {found['version']}\n{table('place, rule, match, gives', rows)}"


def _render_trial(response: Json) -> str:
    trial = response["trial"]
    head = fields({"would be": trial["state"], **{key: trial[key] for key in ("reason", "kind", "action", "title")}})
    steps = [fields({"asked": step}) for step in trial["trace"]]
    return "\n".join([head, *steps, *(f"\n{fields(todo)}" for todo in trial["todos"])])
