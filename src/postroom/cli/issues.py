"""`postroom issues`: what became of the labelled issues."""

import shlex
from typing import Any
from urllib.parse import quote

import click

from postroom.checking.findings import Finding, fails_check, lacks_verdict
from postroom.checking.reporting.api import Summary
from postroom.cli import output
from postroom.cli.command import Group
from postroom.cli.first_steps import advising_init
from postroom.cli.output import Column, short
from postroom.core.money import cost_of, dollars
from postroom.core.request import call
from postroom.core.requirement_results import describe_requirements

ISSUES = [
    Column("ISSUE", lambda issue: issue["name"]),
    Column("STATE", lambda issue: issue["state"]),
    Column("WAITS FOR", lambda issue: output.cut(issue["waits_for"], 30), rank=2),
    Column("PULL", lambda issue: issue["pull"] and issue["pull"]["number"], rank=1),
    Column("WARNINGS", lambda issue: sum(Finding(**each).level == "warning" for each in issue["evidence"]), rank=3),
    Column("ROUNDS", lambda issue: len(issue["rounds"]), rank=5),
    Column("COST", cost_of, rank=4),
    Column("TITLE", lambda issue: issue["title"], text=True),
]
TOTALS = [
    Column("REPOSITORY", lambda total: total["repository"], text=True),
    Column("PROGRAM", lambda total: total["program"]),
    Column("MERGED", lambda total: total["merged"]),
    Column("CLOSED", lambda total: total["closed"]),
    Column(
        "TIME TO MERGE", lambda total: f"{total['time_to_merge_s'] / 3600:.1f}h" if total["merged"] else None, rank=1
    ),
    Column("COST PER MERGE", lambda total: dollars(total["cost_per_merge_usd"]), rank=2),
]
ROUNDS = [
    Column("TODO", lambda each: short(each["todo_id"])),
    Column("STATE", lambda each: each["state"]),
    Column("RUNS", lambda each: each["runs"], rank=1),
    Column("COST", cost_of, rank=2),
    Column("ROUND", lambda each: each["title"], text=True),
]


@click.group(cls=Group, invoke_without_command=True, no_args_is_help=False)
@click.pass_context
def issues(context: click.Context) -> None:
    """List labelled issues with their state, evidence and cost."""
    if not context.invoked_subcommand:
        context.invoke(list_issues)


@issues.command("list")
@click.option("--repository", metavar="OWNER/NAME", help="Only this repository.")
@click.option("-n", "--limit", type=click.IntRange(1, 200), help="Page size. By default 25.")
@click.option("--cursor", help="Continue an earlier page.")
def list_issues(repository: str | None, limit: int | None, cursor: str | None) -> None:
    """List issues, latest activity first, below the totals of merged work."""
    with advising_init():
        page = call("GET", "/v1/issues", repository=repository, limit=limit, cursor=cursor)
    tables = [
        output.draw(page[name], columns) for name, columns in (("totals", TOTALS), ("issues", ISSUES)) if page[name]
    ]
    if any(total["cost_per_merge_usd"] for total in page["totals"]):
        tables[0] += "\nThe cost per merge is that of all work, merged or not, divided by the merges."
    output.answer(
        page, "\n\n".join(tables) or "Postroom has not worked on any issue yet. Run `postroom init`, and label one."
    )
    if page["next_cursor"] and not output.as_json():
        cursor = shlex.quote(output.clean(page["next_cursor"]))
        click.echo(f"For older issues: postroom issues list --cursor {cursor}", err=True)


@issues.command()
@click.argument("issue")
def show(issue: str) -> None:
    """Show an issue's rounds and evidence. ISSUE is its link, or a name such as acme/shop#7."""
    _show(call("GET", f"/v1/issues/{quote(issue, safe='')}"))


@issues.command()
@click.argument("issue")
def release(issue: str) -> None:
    """Publish work that was held back because of a secret, auto-merge, or a request that is not public."""
    _show(call("POST", f"/v1/issues/{quote(issue, safe='')}/release"))


def describe_check(run: dict[str, Any]) -> str:
    """Word the check of a run or a round."""
    code = run["check_exit_code"]
    evidence = [Finding(**values) for values in run.get("evidence", [])]
    if code is None:
        result = "no result"
    elif lacks_verdict(evidence):
        result = "no verdict"
    elif any(finding.kind == "check_killed" for finding in evidence):  # the evidence says why
        result = "was killed"
    elif fails_check(code, evidence):
        result = f"failed with exit code {code}" if code else "failed, although it exits with 0"
    else:
        result = "failed only where the base does" if code else "passed"
    return f"{result}: {run['check_command']}"


def describe_evidence(evidence: list[dict[str, Any]]) -> str:
    marks = {"good": "✓", "failure": "✗", "warning": "!", "note": "·"}
    summary = Summary([Finding(**values) for values in evidence])
    lines = [f"{marks[line.level]} {line.text}" for line in summary.lines + summary.folded]
    return "\n".join([*lines, *describe_requirements(summary.requirements)])


def _show(issue: dict[str, Any]) -> None:
    checked = next((each for each in reversed(issue["rounds"]) if each["check_exit_code"] is not None), None)
    fields = {
        "state": issue["state"],
        "waits for": issue["waits_for"],
        "why": not issue["is_held"] and issue["publication_failure"],
        "link": issue["url"],
        "pull request": issue["pull"] and issue["pull"]["url"],
        "check": checked and describe_check(checked),
        "to see it": issue["is_held"] and f"postroom todo show {issue['todo_id']}",
        "if it is fine": issue["is_held"] and shlex.join(["postroom", "issues", "release", issue["name"]]),
        "otherwise": issue["is_held"] and "ask the agent for a change, in a comment or with `postroom todo follow-up`",
        "cost": cost_of(issue),
        "budget": issue.get("budget_usd") and f"{dollars(issue['left_usd'])} of {dollars(issue['budget_usd'])} left",
    }
    parts = [output.details(f"{issue['name']} {issue['title']}", fields)]
    parts += [
        output.indent(describe_evidence(issue["evidence"])),
        issue["rounds"] and output.draw(issue["rounds"], ROUNDS),
    ]
    output.answer(issue, "\n\n".join(filter(None, parts)))
