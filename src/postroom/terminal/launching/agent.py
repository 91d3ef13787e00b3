"""Connect an agent program, register it as an agent, and let this process become it."""

import os
from collections.abc import Sequence
from contextlib import nullcontext
from enum import Enum, auto
from pathlib import Path
from typing import TYPE_CHECKING, Any

from postroom.core import caller
from postroom.core.address import SOCKET, data_folder, find_daemon
from postroom.core.console import say, warn
from postroom.core.file_locks import exclusively
from postroom.core.request import call
from postroom.core.tool_loading import ToolLoading
from postroom.core.version import require_same_daemon
from postroom.errors import Forbidden, PostroomError
from postroom.terminal.launching import consent, launch_options
from postroom.terminal.launching.token import drop_admin_rights
from postroom.terminal.setup import agent_programs

if TYPE_CHECKING:
    from postroom.terminal.launching.workplace import Workplace


class Connection(Enum):
    """What an agent program has of Postroom."""

    UNKNOWN = auto()
    NONE = auto()
    TOOLS = auto()
    PLUGIN = auto()
    """The tools and the hooks."""


def find_setup_name(executable: str) -> str | None:
    """Return what `postroom setup` calls a program, if it knows it."""
    return next((key for key, known in agent_programs.PROGRAMS.items() if known.command == Path(executable).name), None)


def start_agent(
    executable: str,
    command: Sequence[str],
    *,
    name: str | None,
    queues: Sequence[str],
    channels: Sequence[str],
    has_consent: bool,
    workplace: "Workplace | None",
) -> None:
    """Replace this process with the agent program. A daemon must be running."""
    require_same_daemon()
    program = Path(executable).name
    setup_name = find_setup_name(executable)
    connection = _connect(setup_name, has_consent) if setup_name else Connection.UNKNOWN

    command = launch_options.avoid_shared_server(command)
    command = launch_options.add_terminal_options(command)
    if has_consent and connection in (Connection.TOOLS, Connection.PLUGIN):
        command = launch_options.approve_tools(command, has_plugin=connection is Connection.PLUGIN)

    with workplace.enter() if workplace else nullcontext():
        drop_admin_rights()
        os.environ["POSTROOM_AGENT"] = name or os.environ.get("POSTROOM_AGENT") or "."
        caller.become_agent(program)
        try:
            agent = _attach(queues or ["inbox"], channels, connection)
        except Forbidden as error:
            if not name:
                raise
            raise Forbidden(str(error), hint="choose another --name, or set POSTROOM_TOKEN to that token") from None
    os.environ["POSTROOM_AGENT"] = agent["name"]
    if workplace:
        workplace.require_own_worktree(agent["name"])
        workplace.start_checker(agent["name"], sees_turns=agent["adapter"] == "tmux" or connection is Connection.PLUGIN)
    if connection is Connection.PLUGIN and uses_local_daemon():
        ToolLoading(data_folder()).begin(agent["name"])

    in_pane = agent["adapter"] == "tmux"
    bypasses = program == "claude" and launch_options.may_bypass_permissions(
        command, agent_programs.PROGRAMS[program].home
    )
    if program == "claude" and not in_pane and not bypasses:
        os.environ[caller.ASKS_PERMISSION] = "1"
    delivery = "in this pane." if in_pane else _describe_delivery(program, connection, bypasses=bypasses)
    if name and name not in (".", agent["name"]):
        warn(f"the name {name} is in use, so this agent is {agent['name']}.")
    say(f"{agent['name']} gets its messages {delivery}")
    if workplace:
        workplace.set_variables(agent["name"])
    os.execv(executable, list(command))


def uses_local_daemon() -> bool:
    return find_daemon().url == f"unix:{data_folder() / SOCKET}"


def _connect(name: str, has_consent: bool) -> Connection:
    """Connect the program if that is allowed, and warn if it lacks the tools. It starts in any case."""
    program = agent_programs.PROGRAMS[name]
    remedy = consent.repeat_with_yes()
    if has_consent:
        remedy = f"postroom setup {name}"
        try:
            with exclusively(f"setup-{name}"):
                _set_up(name)
        except (PostroomError, OSError) as error:
            warn(f"{program.title} could not be connected: {error}")
    connection = _find_connection(program)
    if connection is Connection.NONE:
        warn(f"{program.title} lacks Postroom's tools. To add them: {remedy}")
    return connection


def _set_up(name: str) -> None:
    """Connect a program or update its plugin. A working entry in its settings stays, as the user may have tuned it."""
    program = agent_programs.PROGRAMS[name]
    if _find_connection(program) is Connection.TOOLS:
        return
    steps = agent_programs.plan(program, remove=False)
    for step in steps.values():
        step()
    if steps:
        say(f"Connected {program.title}. To undo: postroom setup {name} --remove")


def _find_connection(program: agent_programs.AgentProgram) -> Connection:
    status = agent_programs.describe(program)
    if status == "connected":
        return Connection.PLUGIN if program.find_plugin() else Connection.TOOLS
    return Connection.UNKNOWN if status == "unknown" else Connection.NONE


def _attach(queues: Sequence[str], channels: Sequence[str], connection: Connection) -> Any:
    attachment: dict[str, Any] = {"queues": queues, "channels": channels}
    if os.environ.get("TMUX") and not find_daemon().url.startswith("unix:"):
        attachment["place"] = "inbox"  # a daemon accepts panes only over its socket
    if connection is not Connection.UNKNOWN:
        attachment["has_tools"] = connection is not Connection.NONE
    return call("POST", "/v1/agents", attachment)


def _describe_delivery(program: str, connection: Connection, *, bypasses: bool) -> str:
    """Say when an agent without a pane gets its messages, and what would wake it."""
    if not uses_local_daemon():
        return "when it reads its inbox. To have it woken, unset POSTROOM_URL and use a daemon on this machine."
    if connection is not Connection.PLUGIN:
        return "when it reads its inbox. To have it woken, start it in tmux."
    if program == "codex":
        return "once you have trusted the hooks and sent a first prompt. In tmux it is woken at once, from the start."
    if program == "claude" and not bypasses:
        return "in its session."
    return "only while it works. To have it woken, start it in tmux."
