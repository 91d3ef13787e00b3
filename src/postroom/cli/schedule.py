"""`postroom schedule`: create todos by time."""

from datetime import datetime
from typing import Any

import click

from postroom.cli import output
from postroom.cli.command import AGENT, QUEUE, Duration, Group, remember
from postroom.cli.output import Column, ago, short
from postroom.cli.todo import payload, priority
from postroom.core.machine import local_timezone
from postroom.core.request import call

Schedule = dict[str, Any]
name_argument = click.argument("name")


@click.group(cls=Group)
def schedule() -> None:
    """Create todos by a cron expression or at an interval."""


def _local(time: str) -> str:
    return f"{datetime.fromisoformat(time).astimezone():%a %d %b %Y %H:%M %Z}"


def _last(schedule: Schedule) -> str:
    if (schedule["skipped_at"] or "") > (schedule["last_at"] or ""):
        return f"skipped: {schedule['skip_reason']}"
    return short(schedule["last_todo_id"] or "")


COLUMNS = [
    Column("NAME", lambda each: each["name"]),
    Column("WHEN", lambda each: each["when"], text=True),
    Column("NEXT", lambda each: _local(each["next_runs"][0]) if each["next_runs"] else "paused"),
    Column("LAST", _last, rank=1),
    Column("QUEUE", lambda each: each["queue"], rank=2),
]


@schedule.command()
@name_argument
@click.argument("queue", type=QUEUE)
@click.argument("title")
@click.option("--cron", help='Five fields in quotes, such as "0 9 * * mon", or @daily.')
@click.option("--timezone", "--tz", help="The time zone for --cron. By default, this machine's.")
@click.option("--every", "every_s", type=Duration(), help="An interval, instead of --cron.")
@click.option("--missed", type=click.Choice(["one", "skip", "all"]), help="Which missed runs to catch up.")
@click.option("--overlap", is_flag=True, help="Also fire while one of its todos is unfinished.")
@payload
@priority
@click.option("--for", "assignee", type=AGENT, help="Only this agent may claim the todos.")
@click.option("--max-attempts", type=click.IntRange(1, 100), help="Attempt limit. The queue's by default.")
@click.option("--subject", help="The todos' subject, which makes a runner continue the same branch.")
def create(name: str, **definition: Any) -> None:
    """Create a schedule, or replace the one with this name and queue."""
    if definition["timezone"] and not definition["cron"]:
        output.warn("--timezone has no effect on an interval")
    if definition["cron"] and not definition["timezone"]:
        definition["timezone"] = local_timezone()
    created = call("PUT", f"/v1/schedules/{name}", definition)
    if created["replaced"]:
        click.echo(f"Replaced the earlier schedule {name}.", err=True)
    _show(created)


@schedule.command("list")
@click.option("-n", "--limit", type=click.IntRange(1, 200), default=50, show_default=True, help="Page size.")
@click.option("--cursor", metavar="NAME", help="Continue after this schedule.")
def list_schedules(**wanted: Any) -> None:
    """List schedules with their next run, in local time."""
    page = call("GET", "/v1/schedules", **wanted)
    output.table(page["schedules"], COLUMNS, "No schedules here. Create one: postroom schedule create --help")
    if cursor := page["next_cursor"]:
        click.echo(f"For more schedules add: --cursor {cursor}", err=True)


@schedule.command()
@name_argument
def show(name: str) -> None:
    """Show a schedule with its next three runs."""
    _show(call("GET", f"/v1/schedules/{name}"))


@schedule.command()
@name_argument
def pause(name: str) -> None:
    """Pause a schedule."""
    output.answer(call("POST", f"/v1/schedules/{name}/pause"), f"Paused {name}.")


@schedule.command()
@name_argument
def resume(name: str) -> None:
    """Resume a schedule. Runs that were due during the pause are skipped."""
    _show(call("POST", f"/v1/schedules/{name}/resume"))


@schedule.command("run-now")
@name_argument
def run_now(name: str) -> None:
    """Create a schedule's todo now. The next planned run is not affected."""
    todo = call("POST", f"/v1/schedules/{name}/run-now")
    remember(todo["id"])
    output.answer(todo, f"{short(todo['id'])} created in {todo['queue']}: {output.clean(todo['title'])}")


@schedule.command()
@name_argument
def remove(name: str) -> None:
    """Remove a schedule. Its todos stay."""
    output.answer(call("DELETE", f"/v1/schedules/{name}"), f"Removed {name}.")


def _show(schedule: Schedule) -> None:
    fields = {
        "when": schedule["when"],
        "next": ", ".join(map(_local, schedule["next_runs"])) or "paused",
        "queue": schedule["queue"],
        "missed": schedule["missed"],
        "overlap": schedule["overlap"] and "allowed",
        "last": schedule["last_at"] and f"{ago(schedule['last_at'])}, {short(schedule['last_todo_id'])}",
        "skipped": schedule["skipped_at"] and f"{ago(schedule['skipped_at'])}: {schedule['skip_reason']}",
    }
    text = output.details(f"{schedule['name']}: {schedule['title']}", fields)
    output.answer(
        schedule, text if schedule["payload"] is None else f"{text}\n  payload\n{output.indent(schedule['payload'])}"
    )
