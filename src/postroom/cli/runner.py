"""`postroom runner`: runners, their runs and their costs."""

import base64
import re
import shlex
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from tempfile import mkdtemp
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import Group, Id, Name, remember
from postroom.cli.issues import describe_check, describe_evidence
from postroom.cli.output import Column, age, ago, short
from postroom.core.money import cost_of, dollars
from postroom.core.request import call
from postroom.core.text import printable
from postroom.errors import Conflict, NotFound, PostroomError, Unavailable

POLL_S = 0.5
RESULT_LINES = 10
"""How many lines of a tool result `log` prints without `--full`."""
RUNNER = Name("/v1/runners")

RUNNERS = [
    Column("RUNNER", lambda runner: runner["name"]),
    Column("PROGRAM", lambda runner: ", ".join(each["program"] for each in runner.get("programs") or [runner]), rank=1),
    Column("QUEUES", lambda runner: ", ".join(runner["queues"]), rank=2),
    Column("STATE", lambda runner: runner["state"], text=True),
]
RUNS = [
    Column("RUN", lambda run: short(run["id"])),
    Column("RUNNER", lambda run: run["agent"], rank=1),
    Column("TODO", lambda run: short(run["todo_id"])),
    Column("STARTED", lambda run: age(run["started_at"]), rank=2),
    Column("STATE", lambda run: run["outcome"] or "running"),
    Column("WHAT IT SAID", lambda run: run["note"].partition("\n")[0] or " ", text=True),
]
COSTS = [
    Column("DAY (UTC)", lambda cost: cost["day"]),
    Column("RUNNER", lambda cost: cost["runner"], text=True),
    Column("RUNS", lambda cost: cost["runs"], rank=1),
    Column("INPUT", lambda cost: f"{cost['input_tokens']:,}", rank=1),
    Column("CACHED", lambda cost: f"{cost['cached_tokens']:,}", rank=2),
    Column("OUTPUT", lambda cost: f"{cost['output_tokens']:,}", rank=1),
    Column("COST", cost_of),
]
OUTCOMES = [
    Column("PROGRAM", lambda cost: cost["program"]),
    Column("DONE", lambda cost: cost["done"], rank=1),
    Column("FAILED", lambda cost: cost["failed"], rank=1),
]

run_argument = click.argument("run", type=Id("run"))


def list_visible_runners() -> list[Any]:
    """Return the runners, or none if the daemon is down or the caller is no admin."""
    try:
        return list(call("GET", "/v1/runners"))
    except PostroomError:
        return []


def find_run(name: str) -> str:
    """Return the id of a run, or of the last run of a todo or an issue."""
    if re.fullmatch(r"[\w.:-]*", name) and not name.startswith("td_"):
        with suppress(NotFound):
            return str(call("GET", f"/v1/runs/{name}")["id"])
    try:
        if re.fullmatch(r"[\w.:-]+", name):
            with suppress(NotFound):
                return _last_run(name, [call("GET", f"/v1/todos/{name}")["id"]])
        rounds = call("GET", f"/v1/issues/{quote(name, safe='')}")["rounds"]
    except NotFound:
        raise NotFound(
            f"there is no run, todo or issue {name}", hint="name an issue as in acme/shop#7; see `postroom issues`"
        ) from None
    return _last_run(name, [each["todo_id"] for each in rounds])


def _last_run(name: str, todo_ids: list[str]) -> str:
    runs = [run["id"] for id in todo_ids for run in call("GET", "/v1/runs", todo_id=id, limit=1)]
    if not runs:
        raise Conflict(f"{name} has had no run yet", hint=f"postroom trace {shlex.quote(name)}")
    return str(max(runs))


@click.group(cls=Group)
def runner() -> None:
    """Inspect and control runners, which start agents for todos."""


@runner.command("list")
def list_runners() -> None:
    """List runners with their state, the reason for any pause, and their use of the disk."""
    runners = call("GET", "/v1/runners")
    disk = [Column("DISK", _describe_disk, rank=3)] if any(each.get("disk_bytes") for each in runners) else []
    output.table(runners, [*RUNNERS[:-1], *disk, RUNNERS[-1]], "No runners. Add a [[runner]] to postroom.toml.")


@runner.command("verify")
def verify_work() -> int:
    """For the agent of a run: check its current files, and print the report.

    The exit code is 0 only if the checks pass.
    """
    report = _await_report("/v1/runners/verify")
    output.answer(report, printable(report["text"]))
    return 0 if report["state"] == "passed" else 1


@runner.command("screenshot")
@click.argument("pages", metavar="PAGE...", nargs=-1, required=True)
def photograph_work(pages: tuple[str, ...]) -> int:
    """For the agent of a run: take screenshots of the application with its current files.

    A PAGE is a path with any steps, such as '/search -> fill Query = tea -> press Enter'. The pictures are saved in
    a temporary folder. The exit code is 0 only if there is a picture of each page.
    """
    report = _await_report("/v1/runners/screenshot", {"pages": pages})
    lines = [report["text"]]
    if report["pictures"] and not output.as_json():
        folder = Path(mkdtemp(prefix="screenshots-"))
        for number, (page, picture) in enumerate(report["pictures"].items(), 1):
            file = folder / f"{number}.png"
            file.write_bytes(base64.b64decode(picture))
            lines.append(f"{file} shows {page}")
    output.answer(report, printable("\n\n".join(lines)))
    return 0 if report["state"] == "passed" else 1


def _await_report(path: str, body: dict[str, Any] | None = None) -> Any:
    report = call("POST", path, body)
    while report["state"] == "running":
        report = call("POST", path, body)
    return report


@runner.command("try", cls=click.Command)
@click.argument("name", type=RUNNER)
def try_runner(name: str) -> int:
    """Try out a runner's setup and check in a fresh workspace.

    The check must pass on the base, and fail on broken code. Otherwise the exit code is 1.
    """
    from postroom.cli import runner_setup

    return runner_setup.try_runner(name)


@runner.command(cls=click.Command)
@click.argument("name", type=RUNNER)
@click.argument("hosts", nargs=-1)
@click.option("--tool", "tools", metavar="COMMAND", multiple=True, help="Let the agent run this outside the sandbox.")
def allow(name: str, hosts: tuple[str, ...], tools: tuple[str, ...]) -> None:
    """Let a runner's sandbox reach more hosts: NAME, *.NAME or NAME:PORT."""
    from postroom.cli import runner_setup

    if not (hosts or tools):
        raise click.UsageError("name a host, or a command with --tool")
    if hosts:
        runner_setup.allow(name, hosts)
    if tools:
        runner_setup.allow_tools(name, tools)


@runner.command(cls=click.Command, context_settings={"ignore_unknown_options": True})
@click.argument("name", type=RUNNER)
@click.argument("arguments", nargs=-1, type=click.UNPROCESSED)
@click.option("--program", help="One of the runner's fallbacks, instead of its own program.")
def login(name: str, arguments: tuple[str, ...], program: str | None = None) -> int:
    """Log a sandboxed runner's program in to a subscription.

    ARGUMENTS go to the program's own login command. Setup and check cannot read the login.
    """
    from postroom.cli import runner_setup

    return runner_setup.log_in(name, arguments, program)


@runner.command()
@click.argument("todo", type=Id("todo"), required=False)
@click.option("--runner", "name", type=RUNNER, help="Only this runner.")
@click.option("-n", "--limit", type=click.IntRange(1, 200), help="Page size. By default 50, or all runs of TODO.")
@click.option("--cursor", metavar="ID", help="Continue after the run with this full id.")
def runs(todo: str | None, name: str | None, limit: int | None, cursor: str | None) -> None:
    """List runs, newest first: all, or those of one todo."""
    filters = {"todo_id": call("GET", f"/v1/todos/{todo}")["id"] if todo else None, "runner": name}
    page = call("GET", "/v1/runs", **filters, limit=limit, cursor=cursor)
    output.table(page, RUNS, "No runs.")
    if page:
        remember(page[0]["id"])
        if not output.as_json() and call("GET", "/v1/runs", **filters, limit=1, cursor=page[-1]["id"]):
            click.echo(f"For older runs add: --cursor {page[-1]['id']}", err=True)


@runner.command()
@run_argument
def show(run: str) -> None:
    """Show a run with its branch, check result, cost and warnings. RUN may also be a todo or an issue."""
    found = call("GET", f"/v1/runs/{find_run(run)}")
    remember(found["id"])
    output.answer(found, _describe_run(found))


@runner.command()
@run_argument
@click.option("-f", "--follow", is_flag=True, help="Print new output until the run ends.")
@click.option("--full", is_flag=True, help="Do not shorten tool results.")
@click.option("--raw", is_flag=True, help="Print the program's own output, such as JSON events.")
def log(run: str, follow: bool, full: bool, raw: bool) -> None:
    """Print a run's transcript. RUN may also be a todo or an issue such as acme/shop#7, for its last run.

    --json alone prints the last 64 KiB of the raw log as one string. With another option, it prints the whole log as
    one JSON object per chunk.
    """
    run = find_run(run)
    if output.as_json() and not (follow or full or raw):
        click.echo(output.to_json(call("GET", f"/v1/runs/{run}/log")))
        return
    for chunk in _read_chunks(run, follow=follow, raw=raw):
        if output.as_json():
            click.echo(output.to_json(chunk, spaces=None))
        elif raw:
            click.echo(printable(chunk["text"].replace("\r\n", "\n")), nl=False)
        else:
            for entry in chunk["entries"]:
                click.echo(_describe_entry(entry, full=full))


@runner.command()
@run_argument
def stop(run: str) -> None:
    """Stop a run, save its work and cancel its todo. RUN may also be a todo or an issue."""
    found = call("POST", f"/v1/runs/{find_run(run)}/stop")
    remember(found["id"])
    output.answer(found, f"{short(found['id'])} {_describe_state(found)}: {output.clean(found['title'])}")


@runner.command()
@click.argument("name", type=RUNNER)
def resume(name: str) -> None:
    """End the pauses of a runner and its programs, for example after logging in again."""
    output.table(call("POST", f"/v1/runners/{name}/resume"), RUNNERS, "")


@runner.command()
@click.argument("todo", type=Id("todo"))
def start(todo: str) -> None:
    """Start a todo although the tests are broken on the base, for example the todo that repairs them."""
    runners = call("POST", f"/v1/todos/{todo}/start")
    output.answer(runners, f"{short(todo)} and its follow-ups no longer wait for the base.")


@runner.command()
@click.option("--days", type=click.IntRange(1, 366), default=30, show_default=True, help="Days to include.")
@click.option("--by-program", is_flag=True, help="One row for each program, with its done and failed runs.")
def costs(days: int, by_program: bool = False) -> None:
    """List tokens and cost by runner and UTC day, with the daily budget and what is left of it."""
    if by_program:
        days_listed = call("GET", "/v1/runners/costs", days=days)
        rows = [{"day": day["day"], "runner": day["runner"]} | each for day in days_listed for each in day["programs"]]
        output.table(rows, [*COSTS[:2], OUTCOMES[0], COSTS[2], *OUTCOMES[1:], *COSTS[3:]], "No runs in this period.")
        return
    runners = {each["runner"]: each for each in call("GET", "/v1/runners")}
    budget = Column("BUDGET", lambda cost: _describe_budget(cost, runners.get(cost["runner"], {})))
    columns = [
        *COSTS,
        budget,
        Column("LEFT", lambda cost: _join_amounts(cost.get("left_usd"), cost.get("left_tokens"))),
    ]
    output.table(call("GET", "/v1/runners/costs", days=days), columns, "No runs in this period.")


def _read_chunks(run: str, *, follow: bool, raw: bool) -> Iterator[dict[str, Any]]:
    """Yield the log's chunks up to its current end or, with `follow`, until the run has ended."""
    path = f"/v1/runs/{run}/transcript"
    chunk = call("GET", path, raw=raw)
    while True:
        if chunk["next_offset"] > chunk["offset"] or chunk["finished"]:
            yield chunk
        elif follow:
            time.sleep(POLL_S)
        else:
            return
        if chunk["finished"]:
            return
        query = {"offset": chunk["next_offset"], "raw": raw}
        chunk = _get_when_available(path, query) if follow else call("GET", path, **query)


def _get_when_available(path: str, query: dict[str, Any]) -> Any:
    """Wait out a restart of the daemon, which a run survives."""
    should_warn = not output.as_json()
    while True:
        try:
            return call("GET", path, **query)
        except Unavailable as error:
            if should_warn:
                output.warn(f"{error}; retrying")
            should_warn = False
            time.sleep(POLL_S)


def _describe_entry(entry: dict[str, Any], *, full: bool) -> str:
    text = printable(entry["text"])
    match entry["kind"]:
        case "step":
            return click.style(f"== {text}", bold=True)
        case "tool_call":
            return f"> {click.style(output.clean(entry['tool']), bold=True)} {text}"
        case "tool_result":
            lines = text.splitlines()
            if not full and len(lines) > RESULT_LINES + 1:
                lines[RESULT_LINES:] = [f"… {len(lines) - RESULT_LINES} more lines (--full shows them)"]
            return click.style(output.indent("\n".join(lines)), dim=True)
        case "error":
            return f"{click.style('error:', fg='red', bold=True)} {text}"
    return text


def _describe_state(run: dict[str, Any]) -> str:
    if run["outcome"]:
        return str(run["outcome"])
    return "stopping" if run["stopped_by"] else f"running ({run['phase'] or 'prepare'})"


def _describe_run(run: dict[str, Any]) -> str:
    code = run["check_exit_code"]
    tokens = "{input_tokens:,} in ({cached_tokens:,} cached), {output_tokens:,} out".format_map(run)
    fields = {
        "state": _describe_state(run),
        "stopped by": run["stopped_by"],
        "todo": short(run["todo_id"]),
        "agent": run["agent"],
        "machine": run.get("machine"),
        "work": run.get("work_state") == "abandoned" and "not pushed, since another machine took over",
        "program": run.get("program"),
        "taken by": run.get("taken_by"),
        "started": ago(run["started_at"]),
        "ended": ago(run["ended_at"]),
        "branch": run["branch"],
        "more work": ", ".join(run["other_branches"]),
        "diff": run["branch"] and run["commit"] and f"git diff {run['base_commit']:.12} {run['commit']:.12}",
        "check": run["check_command"] and describe_check(run),
        "rounds": run["rounds"],
        "tokens": (run["input_tokens"] or run["output_tokens"]) and tokens,
        "cost": cost_of(run),
        "session": run["session"],
    }
    blocks = {"note": run["note"], "warnings": "\n".join(run["warnings"]), "check output": code and run["check_output"]}
    blocks["refused"] = "\n".join(run.get("refusals", ()))
    blocks["evidence"] = describe_evidence(run.get("evidence", []))
    lines = [f"  {click.style(name, dim=True)}\n{output.indent(text)}" for name, text in blocks.items() if text]
    return "\n".join([output.details(f"{short(run['id'])} {run['title']}", fields), *lines])


def _describe_disk(runner: dict[str, Any]) -> str:
    return f"{runner['disk_bytes'] / 1e9:.2f} of {runner['disk_limit_bytes'] / 1e9:g} GB"


def _describe_budget(cost: dict[str, Any], runner: dict[str, Any]) -> str:
    tokens = cost.get("budget_tokens") or runner.get("daily_budget_tokens")
    budgets = [_join_amounts(runner.get("daily_budget_usd"), tokens)]
    if shared_usd := cost.get("shared_budget_usd"):
        budgets.append(f"{dollars(shared_usd)} shared")
    return ", ".join(filter(None, budgets))


def _join_amounts(usd: float | None, tokens: int | None) -> str:
    amounts = [dollars(usd), "" if tokens is None else f"{tokens:,} tokens"]
    return ", ".join(filter(None, amounts))
