"""`postroom plan`, and the commands that it shares with `postroom todo`."""

import os
import re
import sys
from functools import partial
from itertools import islice
from pathlib import Path
from typing import Any

import click

from postroom.cli import output, plan_details
from postroom.cli.command import QUEUE, Group, Id, WrongUsage, remember
from postroom.cli.output import Column, age, short
from postroom.cli.tree import draw_tree
from postroom.cli.work import draw_requirements
from postroom.core import caller
from postroom.core.files import decode, expand_path, normalize_newlines
from postroom.core.repository import find_root
from postroom.core.request import call, call_with_checkout, read_pages
from postroom.core.teams import read_team_id
from postroom.core.text import printable
from postroom.errors import Forbidden, Invalid, NotFound, TooLarge
from postroom.queue.plans.plan_file import MAX_BYTES, parse, show_state

Plan = dict[str, Any]


@click.group(cls=Group)
def plan() -> None:
    """Import, watch, publish, revise and cancel plans: todos that wait for each other."""


def _progress(plan: Plan) -> str:
    return f"{plan['counts'].get('done', 0)} of {sum(plan['counts'].values())}"


COLUMNS = [
    Column("ID", lambda plan: short(plan["id"])),
    Column("STATE", lambda plan: show_state(plan["state"], plan["counts"])),
    Column("DONE", _progress),
    Column("TITLE", lambda plan: plan["title"], text=True),
    Column("BY", lambda plan: plan["created_by"], rank=2),
    Column("AGE", lambda plan: age(plan["created_at"]), rank=1),
]


@plan.command("import")
@click.argument("file", type=click.Path(allow_dash=True))
@click.option("-q", "--queue", type=QUEUE, help="The queue for steps that do not name one.")
@click.option("--title", help="The plan's title, which identifies it. The file's name by default.")
@click.option("--key", help="Identifies the plan instead of its title. A new key creates the same steps again.")
@click.option("--notify", is_flag=True, help="Get a message when the plan has finished or is stuck.")
@click.option("--dry-run", is_flag=True, help="Check and show the plan, and store nothing.")
def import_plan(file: str, **options: Any) -> None:
    """Create a plan from YAML, JSON or JSON Lines, or from stdin with -. Importing again adds only new steps."""
    parsed = parse(_read(file, MAX_BYTES))
    defaults = {"title": "Plan" if file == "-" else expand_path(file).stem, "reuse": True}
    if not (options["title"] or "title" in parsed.fields):
        defaults["origin"] = file if file == "-" else printable(str(expand_path(file).resolve()))[-500:]
    new = defaults | parsed.fields | {name: value for name, value in options.items() if value}
    try:
        found = call_with_checkout("POST", "/v1/plans", new)
    except Invalid as error:
        place = parsed.locate(error.field)
        raise Invalid(f"{place}: {error}" if place else str(error)) from None
    except NotFound as error:
        if error.field == "after":
            error.hint = "name an existing todo by its whole id: postroom todo show ID --json"
        raise
    added = f"{found['added']} of {sum(found['counts'].values())} steps"
    if new.get("dry_run"):
        output.answer(found, f"Would create {added}.\n{draw_tree(found['steps'], with_ids=False)}")
    else:
        _show(found, f"Created {added}.\n" if found["added"] else "All steps exist already.\n")


@plan.command("list")
@click.option("-n", "--limit", type=click.IntRange(1, 100), default=20, show_default=True, help="Page size.")
@click.option("--cursor", metavar="ID", help="Continue after the plan with this full id.")
def list_plans(**wanted: Any) -> None:
    """List plans, newest first."""
    page = call("GET", "/v1/plans", **wanted)
    output.table(page["plans"], COLUMNS, "No plans here. Create one: postroom todo import plan.jsonl")
    if cursor := page["next_cursor"]:
        click.echo(f"For older plans add: --cursor {cursor}", err=True)


@plan.command()
@click.argument("id", type=Id("plan"), required=False)
@click.option("--diff", is_flag=True, help="Print the diff of the plan's result instead.")
def show(id: str | None, diff: bool) -> None:
    """Show a plan as a tree, by default the newest that is not another team's. A todo's id shows its graph."""
    id = _find_newest() if id is None else id
    if not diff:
        show_graph(id)
        return
    patch = plan_details.read_diff(call("GET", f"/v1/plans/{id}"))
    output.answer({"diff": patch}, printable(patch) if sys.stdout.isatty() else patch)


@plan.command()
@click.argument("id", type=Id("plan"), required=False)
@click.option("--draft", is_flag=True, help="Open a draft. This is required if the plan's result is not tested.")
@click.option("--follow", is_flag=True, help="Wait for the plan, and have it revised until its pull request has ended.")
@click.option("--dry-run", is_flag=True, help="Show the commits, the target and the description, and push nothing.")
@click.option("-y", "--yes", is_flag=True, help="Also push commits that no step of the plan has made.")
def publish(id: str | None, draft: bool, follow: bool, dry_run: bool, yes: bool) -> None:
    """Push a plan's tested commit to a branch of its own, and open or update its pull request.

    By default, this is the newest plan of this clone.
    """
    _require_person("publishes")
    if follow and dry_run:
        raise WrongUsage("give only one of --follow and --dry-run")
    from postroom.cli.plan_publishing import publish_plan  # slow to load

    publish_plan(id, draft=draft, dry_run=dry_run, follow=follow, yes=yes)


@plan.command()
@click.argument("id", required=False)
@click.argument("text", required=False)
def revise(id: str | None, text: str | None) -> None:
    """Reopen a plan with a step for its lead, by default the newest plan of this clone.

    The step has your TEXT and, from the pull request, new comments, failed CI, other people's commits and any conflict.
    """
    _require_person("revises")
    if id and text is None and not re.fullmatch(r"(pl_|td_)?[0-9a-f-]{6,}|@last", id):
        id, text = None, id
    from postroom.cli.plan_publishing import revise_plan  # slow to load

    revised = revise_plan(id and Id("plan").convert(id, None, None), (text or "").strip())
    _show(revised, "Added a step for the revision.\n")
    output.next_steps(f"postroom plan publish {short(revised['id'])} --follow")


def _require_person(verb: str) -> None:
    if caller.is_agent():
        raise Forbidden(f"only a person {verb} a plan", hint="ask your user to run this in a terminal of their own")


@plan.command()
@click.argument("id", type=Id("plan"))
def cancel(id: str) -> None:
    """Cancel all unfinished steps of a plan."""
    _show(call("POST", f"/v1/plans/{id}/cancel"))


def show_graph(id: str) -> None:
    """Print the tree of a plan or todo."""
    plan = call("GET", f"/v1/plans/{id}")
    _show(plan)
    if not _find_held(plan) and (command := _choose_next_command(plan)):
        output.next_steps(command)


def _find_held(plan: Plan) -> dict[str, Any] | None:
    return next((step for step in plan["steps"] if "failed" in step["waits_for"].values()), None)


def _choose_next_command(plan: Plan) -> str | None:
    for step in plan["steps"]:
        if step["blocked"] in ("answer", "approval"):
            return f"postroom todo show {short(step['id'])}  # it waits for your {step['blocked']}"
        if step["status"] == "dead":
            return f"postroom todo retry {short(step['id'])}"
    if caller.is_agent():
        return None
    if plan["state"] == "running":
        return "postroom top"
    results = [result for result in plan.get("results", ()) if result["commit"]]
    if not results:
        return None
    command = f"postroom plan publish {short(plan['id'])}"
    pull = plan.get("pull_request")
    if pull and any(result["step"] == pull["step"] for result in results):
        return f"{command} --follow" if pull["state"] == "open" else None
    return command if any(result.get("is_commit_tested") for result in results) else f"{command} --draft"


def _find_newest() -> str:
    found = read_pages(partial(call, "GET", "/v1/plans"), "plans")
    team_id = _read_team_of(os.curdir)
    if team_id:
        found = (plan for plan in found if _read_team_of(plan["directory"]) in ("", team_id))
    plans = list(islice(found, 20))
    if not plans and team_id:
        raise NotFound("this team has no plan yet", hint="postroom plan list")
    if not plans:
        raise NotFound("there is no plan yet", hint="postroom todo list")
    if unfinished := [short(plan["id"]) for plan in plans[1:] if plan["state"] in ("running", "stuck")]:
        click.echo(f"Other plans are unfinished too, such as {unfinished[0]}: postroom plan list", err=True)
    return str(plans[0]["id"])


def _read_team_of(folder: str | None) -> str:
    return read_team_id(find_root(Path(folder).absolute())) if folder else ""


def _read(file: str, most: int) -> str:
    try:
        with sys.stdin.buffer if file == "-" else expand_path(file).open("rb") as stream:
            data = stream.read(most + 1)
    except OSError as error:
        raise Invalid(f"{file} cannot be read: {error.strerror}") from None
    if len(data) > most:
        raise TooLarge(f"a plan may have at most {most // 2**20} MiB")
    return normalize_newlines(decode(data))


def _list_warnings(plan: Plan) -> list[str]:
    """A result has those that still hold, since the last step's report replaces the earlier ones."""
    if plan.get("results"):
        return [warning for result in plan["results"] for warning in result["warnings"]]
    warnings = []
    for step in plan["steps"]:
        if step.get("work"):
            warnings += [f"{step['ref'] or short(step['id'])}: {warning}" for warning in step["work"]["warnings"]]
    return warnings


def _show(plan: Plan, preface: str = "") -> None:
    if plan["id"].startswith("pl_"):
        remember(plan["id"])
    state = show_state(plan["state"], plan["counts"])
    head = f"{short(plan['id'])} {state}, {_progress(plan)} done: {output.clean(plan['title'])}"
    lines = [f"{preface}{click.style(head, bold=True)}"]
    if plan.get("task") and plan["task"] != plan["title"]:
        lines += [f"  {line}" for line in printable(plan["task"]).splitlines()]
    lines.append(draw_tree(plan["steps"]))
    if plan.get("spans"):
        lines.append(output.clean(plan_details.describe_spending(plan)))
    lines += draw_requirements(plan.get("requirements", []))
    lines += [output.clean(f"⚠️ {warning}") for warning in _list_warnings(plan)]
    for result in plan.get("results", ()):
        lines.append(click.style(output.clean(result["text"]), fg="green" if result["is_green"] else "yellow"))
    if plan.get("pull_request"):
        lines.append(output.clean(plan_details.describe_pull_request(plan)))
    output.answer(plan, "\n".join(lines))
    if held := _find_held(plan):
        cause = next(id for id, standing in held["waits_for"].items() if standing == "failed")
        output.next_steps(f"postroom todo retry {short(cause)}", f"postroom todo unblock {short(held['id'])}")
