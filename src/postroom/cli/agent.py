"""`postroom attach`, `detach` and `agents`: register and list agents."""

from pathlib import Path
from typing import Any
from urllib.parse import quote

import click

from postroom.cli import output
from postroom.cli.command import AGENT, QUEUE, Command
from postroom.cli.output import Column, age
from postroom.cli.runner import list_visible_runners
from postroom.cli.work import label_of
from postroom.core.request import call

PLACES = {"tmux": "in this pane", "opencode": "in its session", None: "when it reads its inbox"}


def _describe_state(agent: dict[str, Any]) -> str:
    if agent.get("awaits"):
        return f"waits for {agent['awaits']}"
    if agent.get("is_stopped"):
        return "stopped"
    is_there = agent["alive"] or agent.get("endpoint_id")
    return str(agent["status"] or ("working" if agent["todo"] else "idle" if is_there else "away")).removeprefix("is ")


def draw_agents(agents: list[Any], runners: list[Any]) -> str:
    """A runner calls only during a run, but is not away between two."""
    names = {each["name"] for each in runners}
    shown = [each | {"alive": True} if each["name"] in names else each for each in agents]
    columns = [*AGENTS, CHECK] if any(each.get("check") for each in agents) else AGENTS
    table = output.draw(shown, columns) if agents else "No agent yet. Start one: postroom run -- claude"
    return "\n".join([table, *(output.clean(text) for agent in agents for text in agent.get("check_progress", ()))])


def _describe_place(agent: dict[str, Any]) -> str:
    """Return the folder and branch in which an agent works."""
    folder = Path(agent["directory"] or "-").name
    return f"{folder} ({agent['branch']})" if agent["branch"] else folder


def _describe_verdict(agent: dict[str, Any]) -> str | None:
    if label := label_of(agent):
        return label
    if agent["check"]:
        return "none yet"
    return None if _describe_state(agent) in ("away", "stopped") else "no check"  # it ends with its program


AGENTS = [
    Column("AGENT", lambda agent: agent["name"]),
    Column("STATE", _describe_state, text=True),
    Column("WORKING ON", lambda agent: agent["todo"] and output.short(agent["todo"])),
    Column("QUEUES", lambda agent: ", ".join(agent["queues"]), rank=2),
    Column("WHERE", _describe_place, rank=3),
    Column("SEEN", lambda agent: age(agent["seen_at"]), rank=1),
]
CHECK = Column("LAST VERDICT", _describe_verdict)


@click.command(cls=Command)
def agents() -> None:
    """List agents with their state and current todo."""
    found = call("GET", "/v1/agents")
    output.answer(found, draw_agents(found, list_visible_runners()))


@click.command(cls=Command)
@click.argument("name", required=False)
@click.option("--session", metavar="SES_ID", help="Deliver to this opencode session instead of the pane.")
@click.option("--inbox", is_flag=True, help="Do not push messages; the agent polls its inbox.")
@click.option("-q", "--queue", "queues", type=QUEUE, multiple=True, help="Notify the agent of todos in this queue.")
@click.option("--channel", "channels", multiple=True, help="Subscribe to this channel.")
@click.option("--repository", "repositories", multiple=True, help="Subscribe to this gita repository.")
@click.option("--ack", "ack_within_s", type=int, help="Redeliver messages not acknowledged within this many seconds.")
@click.option("--max-attempts", type=int, help="Maximum delivery attempts per message.")
@click.option("--replace", is_flag=True, help="Replace a live agent with this name or in this pane.")
def attach(session: str | None, inbox: bool, **wanted: Any) -> None:
    """Register this pane as an agent's delivery endpoint.

    The agent program can start later. Messages stay queued until it is idle and its prompt is empty.
    """
    agent = call("POST", "/v1/agents", {**wanted, "place": "inbox" if inbox else session})
    name, lines = agent["name"], [f"{agent['name']} gets its messages {PLACES[agent['adapter']]}."]
    for sent in call("GET", "/v1/messages", agent=name)["messages"]:
        if any(delivery["agent"] == name and delivery["state"] == "pending" for delivery in sent["deliveries"]):
            lines.append(output.clean(f"waiting: {sent['message']['sender']}: {sent['message']['body']}"[:200]))
    output.answer(agent, "\n".join(lines))
    output.next_steps(f'postroom send {name} "Hello"')


@click.command(cls=Command)
@click.argument("name", type=AGENT)
def detach(name: str) -> None:
    """Detach an agent. Its messages stay queued."""
    if name.startswith("ep_"):  # an endpoint's id
        name = next((each["name"] for each in call("GET", "/v1/agents") if each["endpoint_id"] == name), name)
    call("DELETE", f"/v1/agents/{quote(name, safe='')}")
    output.answer({"detached": name}, f"Messages for {name} will stay queued from now on.")
