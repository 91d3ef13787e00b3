"""`postroom status` and `doctor` of release 0.1."""

import json
import os

import click

from postroom.cli import doctor as current_doctor
from postroom.cli import status as current_status
from postroom.cli.output import as_json
from postroom.cli.v0_1.command import Command, given, request


@click.command(cls=Command)
@click.pass_context
def status(context: click.Context) -> None:
    """Show health, queues, agents and problems."""
    if as_json():
        click.echo(json.dumps(request("GET", "/v1/status")))
    else:
        context.invoke(current_status.status)


@click.command(cls=Command)
@click.option("--config")
@click.pass_context
def doctor(context: click.Context, config: str | None) -> int:
    """Diagnose problems and suggest fixes."""
    os.environ.update(given(POSTROOM_CONFIG=config))
    if not as_json():
        return int(context.invoke(current_doctor.doctor))
    findings, code = current_doctor.diagnose()
    rows = [
        {"check": it.check, "state": "ok" if it.ok else "fail", "found": it.what, "fix": None if it.ok else it.fix}
        for it in findings
        if it.tried  # this format has no state for the others
    ]
    click.echo(json.dumps(rows))
    return code
