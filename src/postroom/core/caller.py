"""Who calls from this machine: the agent program above this process, its session and its pane.

Every command needs this, so psutil is imported only where it is used, and on Linux no process is started.
"""

import os
import re
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from urllib.parse import quote, urlencode

from postroom.core.process import Process, inspection_errors, lineage, read_directory, read_environment, read_process
from postroom.core.repository import find_repository, find_root, repository_name
from postroom.core.teams import read_team_id
from postroom.known_programs import KNOWN_PROGRAMS

STILL_RUNNING = "postroom/running"
"""In the `_meta` of a tool's result: the same call has to be repeated."""
REPEAT_VARIABLE = "POSTROOM_TOOL_REPEAT_S"
"""For how many seconds `postroom mcp` repeats such a call, before it leaves that to the model."""
TRIAL_RUN = "trial"
"""The value of POSTROOM_RUN in a trial, which has no daemon."""
NO_TOKEN = "none"
"""The value of POSTROOM_TOKEN for an agent that gets none of Postroom's tools."""
_COMMANDS = [re.escape(program.command) for program in KNOWN_PROGRAMS if not program.is_editor]
_PROGRAM = re.compile(rf"(?:^|/)({'|'.join(_COMMANDS)})(?:\.js)?$")
SESSIONS = {program.variables.session: program.command for program in KNOWN_PROGRAMS if program.variables.session}
"""The variables in which programs say which session a command belongs to, each with its program."""
CHILD_MARKERS = [name for program in KNOWN_PROGRAMS for name in program.variables.child_markers]
LAUNCH = "POSTROOM_LAUNCH_ID"
"""Set by `postroom run`, as PID-RANDOM. Tells an inherited POSTROOM_AGENT from one that the user has set."""
ASKS_PERMISSION = "POSTROOM_ASKS_PERMISSION"
"""Set by `postroom run` for a Claude Code with permission prompts. Its hooks say that only from the first prompt on."""
HAS_OWN_LOGIN = "POSTROOM_OWN_LOGIN"
"""Set by `postroom run` for an agent with a token. Programs that hide secrets by their names let this one through."""

started_by: int | None = None
"""The process that started this one, if it must be an agent program although nobody knows its name."""
started_as = ""
"""The name of that program, if it was given."""


@cache
def headers() -> dict[str, str]:
    """Return what tells the daemon which agent calls."""
    ids, directory, name = identify(os.getppid(), os.getcwd(), os.environ)
    said = {"postroom-ids": ",".join(ids), "postroom-directory": directory, "postroom-program": name}
    said["postroom-repository"] = find_repository(directory, or_folder=bool(name or started_by))
    said["postroom-team"] = read_team_id(find_root(Path(directory)))
    if ids and not name and not started_by and (own := read_process(os.getpid())):
        said["postroom-process"] = own.id  # only the environment names an agent: the daemon checks the ancestry
    return {key: quote(value, safe="/:,@ ") for key, value in said.items() if value}


def is_agent() -> bool:
    """Return whether an agent has started this process: by a launch, in a run, or as a known agent program."""
    variables = (LAUNCH, "POSTROOM_RUN", *SESSIONS)
    return any(map(os.environ.get, variables)) or "postroom-program" in headers()


def checkout_header(directory: str) -> dict[str, str]:
    """Return what tells the daemon where a completion's work is. Outside git, that is the agent program's folder."""
    import subprocess  # only a completion needs it

    root = find_root(Path(directory))
    if not (root / ".git").exists():
        _, directory, _ = identify(os.getppid(), directory, os.environ)
        root = find_root(Path(directory))
    checkout = {"directory": directory}
    command = ["git", "-C", directory, "rev-parse", "HEAD", "--symbolic-full-name", "HEAD"]
    with suppress(OSError, subprocess.SubprocessError, ValueError):  # without git, or without a commit
        output = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, timeout=10, check=True).stdout
        commit, ref = output.decode(errors="replace").splitlines()
        checkout = {"directory": str(root), "repository": repository_name(root), "commit": commit}
        if ref != "HEAD":
            checkout["branch"] = ref.removeprefix("refs/heads/")
    return {"postroom-checkout": urlencode(checkout, errors="replace")}


def ancestors_header() -> dict[str, str]:
    """Return the ids of the processes above this one. Unlike `headers`, they make nobody an agent."""
    return {"postroom-ancestors": ",".join(process.id for process in lineage(read_process(os.getppid())))}


def become_agent(program: str) -> None:
    """Make this process a new agent, whichever agent started it. The caller goes on to execute the program."""
    global started_by, started_as
    started_by, started_as = os.getpid(), program
    for variable in (*SESSIONS, *CHILD_MARKERS, ASKS_PERMISSION):
        os.environ.pop(variable, None)
    os.environ[LAUNCH] = f"{os.getpid()}-{os.urandom(8).hex()}"
    if os.environ.get("POSTROOM_TOKEN", "").strip():
        os.environ[HAS_OWN_LOGIN] = "1"
    headers.cache_clear()


def find_program_environment() -> dict[str, str]:
    """Return the variables of the nearest agent program above this process that has a token, or else none.

    Some programs keep variables such as POSTROOM_TOKEN from their MCP servers and commands.
    """
    return _find_program_environment(os.getppid(), started_by, os.environ.get(LAUNCH, ""))


@cache
def _find_program_environment(parent: int, starter: int | None, launch: str) -> dict[str, str]:
    for process in lineage(read_process(parent)):
        if program_name(process) or process.pid == starter or launch.startswith(f"{process.pid}-"):
            variables = read_environment(process.pid)
            if variables.get("POSTROOM_TOKEN", "").strip():
                return variables
    return {}


def identify(parent: int, here: str, environment: Mapping[str, str]) -> tuple[list[str], str, str]:
    """Return the ids of the agent that has started a process, its folder, and the name of its program.

    The process is known by its parent, its folder and its environment.
    """
    program, name = find_program(parent, environment.get(LAUNCH, ""))
    sessions = {command: environment[variable] for variable, command in SESSIONS.items() if environment.get(variable)}
    opencode_session = sessions.pop("opencode", None)
    ids = [f"{command}:{session}" for command, session in sessions.items()]
    # Another program may have been started from that session, and have inherited its variable.
    if opencode_session and name in ("", "opencode"):
        # The id is also an address, so it has no prefix. The process is left out, since all sessions share it.
        ids.insert(0, opencode_session)
    elif program:
        if "app-server" in program.words:
            program, environment = _find_codex(here)
        ids = [program.id, *ids] if program else ids
    if environment.get(LAUNCH):
        ids.append(f"launch:{environment[LAUNCH]}")
    if environment.get("TMUX") and environment.get("TMUX_PANE") and (program is None or program.in_front):
        socket, server, _ = environment["TMUX"].rsplit(",", 2)
        ids.append(f"tmux:{socket}:{server}:{environment['TMUX_PANE']}")
    return ids, (program and read_directory(program.pid)) or here, name


def find_program(pid: int, launch: str = "") -> tuple[Process | None, str]:
    """Return the nearest known agent program from this process upwards, and its name.

    The search ends at the process of the launch, since a program above that one is another agent.
    """
    if started_by != os.getpid():
        for process in lineage(read_process(pid)):
            if name := program_name(process):
                return process, name
            if launch.startswith(f"{process.pid}-"):
                break
    return read_process(started_by) if started_by else None, started_as


def program_name(process: Process) -> str:
    """Return the name of the known agent program that a process runs, or an empty string."""
    words = process.words[:2]  # the second one for scripts that node or python runs
    return next((found[1] for word in words if (found := _PROGRAM.search(word))), "")


def _find_codex(here: str) -> tuple[Process | None, dict[str, str]]:
    """Return the Codex that is in front of a terminal in this folder, if it is the only one, and its environment.

    The sessions of all terminals run in one process in the background, which knows only the first terminal.
    """
    import psutil

    found = []
    for pid in psutil.pids():
        with suppress(*inspection_errors()):
            candidate = psutil.Process(pid)
            words = candidate.cmdline() or [""]
            is_codex = words[0].endswith("codex") and "--no-daemon" not in words
            if is_codex and candidate.cwd() == here and (process := read_process(pid)) and process.in_front:
                found.append((process, candidate.environ()))
    return found[0] if len(found) == 1 else (None, {})
