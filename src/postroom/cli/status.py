"""`postroom status` and `top`: health, queues, agents and problems."""

import shutil
import time
from typing import Any

import click

from postroom.cli import output
from postroom.cli.agent import draw_agents
from postroom.cli.command import Command, Duration
from postroom.cli.first_steps import advising_init
from postroom.cli.polls import summarize
from postroom.cli.queue import QUEUES
from postroom.cli.runner import RUNNERS, list_visible_runners
from postroom.cli.todo_view import columns_for
from postroom.core.request import call
from postroom.errors import Unavailable

MACHINES = [
    output.Column("MACHINE", lambda machine: machine["name"] + (" (this one)" if machine["is_local"] else "")),
    output.Column("STATE", lambda machine: machine["state"]),
    output.Column("SEEN", lambda machine: f"{output.age(machine['seen_at'])} ago", rank=1),
    output.Column("VERSION", lambda machine: machine["version"], rank=2),
    output.Column("RUNNERS", lambda machine: _describe_runners(machine), text=True),
]


@click.command(cls=Command)
def status() -> None:
    """Show health, queues, agents, and what needs you."""
    with advising_init():
        found, agents = call("GET", "/v1/status"), call("GET", "/v1/agents")
    output.answer({**found, "agents": agents}, "\n\n".join(_describe(found, agents)))


def _describe(found: dict[str, Any], agents: list[Any]) -> list[str]:
    """Return the blocks of the screen: health, queues, agents and problems."""
    health = click.style("not ready", fg="red") if found["fault"] else click.style("healthy", fg="green")
    halted = [each["what"] for each in found["problems"] if each["kind"] in ("runner", "source")]
    if halted and not found["fault"]:
        health = click.style(f"running, but {' and '.join(halted)}", fg="yellow")
    blocks = [f"Postroom {found['version']} is {health}{': ' if found['fault'] else ''}{found['fault'] or ''}"]
    todo = (
        "No queue yet. To turn labelled issues into pull requests, run in your repository: postroom init\n"
        'Or create a todo: postroom todo create inbox "Fix the login test"'
    )
    if found["queues"]:
        blocks.append(output.draw(found["queues"], QUEUES))
    else:
        blocks.append("No work yet." if found.get("polls") or agents else todo)
    if len(found.get("machines", ())) > 1:
        blocks.append(output.draw(found["machines"], MACHINES))
    if runners := list_visible_runners():
        blocks.append(output.draw(runners, RUNNERS))
    if agents or not runners:
        blocks.append(draw_agents(agents, runners))
    if found.get("polls"):
        blocks.append("\n".join(summarize(found["polls"]).values()))
    mark = click.style("!", fg="yellow", bold=True)
    problems = [_describe_problem(problem, mark) for problem in found["problems"]]
    gaps = dict.fromkeys((gap["what"], gap["fix"]) for each in runners for gap in each.get("gaps", ()))
    problems += [f"{mark} {output.clean(what)}\n  fix: {output.clean(fix)}" for what, fix in gaps]
    problems += [_describe_problem(wait, "·", "next") for wait in found.get("waits", ())]
    return [*blocks, *(["\n".join(problems)] if problems else [])]


def _describe_problem(problem: dict[str, Any], mark: str, label: str = "fix") -> str:
    lines = [f"{mark} {output.clean(problem['what'])}: {output.clean(problem['why'])}"]
    for other in problem.get("others", ()):
        name = f"{output.short(other['id'])}: " if other["id"] else ""
        lines.append(f"  and {name}{output.clean(other['text'])}")
    lines.append(f"  {label}: {output.clean(problem['fix'])}")
    return "\n".join(lines)


def _describe_runners(machine: dict[str, Any]) -> str:
    """List a machine's runners. Their status is known only while it is online."""
    if machine["state"] == "online":
        return ", ".join(f"{runner['name']} ({runner['status']})" for runner in machine["runners"])
    return ", ".join(runner["name"] for runner in machine["runners"])


@click.command()
@click.option("--every", type=Duration(), default="1s", show_default=True, help="Refresh interval.")
def top(every: float) -> None:
    """Watch queues, agents and todos live."""
    click.echo("\x1b[?1049h\x1b[?25l", nl=False)  # a screen of its own, without a cursor
    try:
        while True:
            width, height = shutil.get_terminal_size()
            first, *more = _read_screen(height)
            lines = [_fit(line, width) for line in [f"{first}. Ctrl-C ends this.", *more][: height - 1]]
            click.echo("\x1b[H" + "\x1b[K\r\n".join(lines) + "\x1b[K\x1b[J", nl=False)
            time.sleep(every)
    except KeyboardInterrupt:
        pass
    finally:
        click.echo("\x1b[?25h\x1b[?1049l", nl=False)


def _fit(line: str, width: int) -> str:
    """Return a line that is not too long. What is cut loses its colours."""
    plain = click.unstyle(line)
    return line if output.length(plain) <= width else output.cut(plain, width)


def _read_screen(height: int) -> list[str]:
    try:
        found, agents = call("GET", "/v1/status"), call("GET", "/v1/agents")
        lines = "\n\n".join(_describe(found, agents)).splitlines()
        if (room := height - len(lines) - 4) > 0 and (todos := call("GET", "/v1/todos", limit=min(room, 200))["todos"]):
            lines += ["", *output.draw(todos, columns_for(todos)).splitlines()]
        return lines
    except Unavailable as error:
        return [f"Waiting, since {error}"]
