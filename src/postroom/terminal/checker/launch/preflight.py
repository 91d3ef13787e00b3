"""Find what would spoil a check: a command that cannot work, or another agent in the same folder.

Nothing of the command is run, so each result is only a warning.
"""

import json
import os
import re
import subprocess
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from postroom.checking.recipes.api import expand
from postroom.core.repository import find_root
from postroom.git.repository import Repository

TIMEOUT_S = 30
_FIRST_PROGRAM = re.compile(r"(?:(?!PATH=)\w+=[\w./:,@+-]*\s+)*([\w./+-]+)(?:[\s;&|]|$)")
"""Matches only if the shell takes the word as it is, and looks for it on the usual PATH."""
_WORD = r"[\w:*-]+"
_WATCH_OPTION = re.compile(r"(?<!\S)--watch(All)?(=true)?(?!\S)")


def find_problem(command: str, git: Repository, folder: Path, variables: Mapping[str, str]) -> str:
    """Return why the command is not expected to give a verdict in `folder`, or else ""."""
    program = _FIRST_PROGRAM.match(command)
    if program and not _is_installed(program[1], git, folder, variables):
        return f"there is no program {program[1]}"
    script = expand("", _read_scripts(folder) | {"": command}, _WORD) if _calls_node_script(command) else command
    option = _WATCH_OPTION.search(script)
    if option and not re.search(r"\b(jest|react-scripts)\b", script):  # the hook for Jest turns watch mode off
        return f"with {option[0]}, the tests run in watch mode and never end"
    return ""


def warn_of_neighbours(agents: Iterable[Mapping[str, Any]], *, name: str, root: Path) -> str:
    """Return a warning if others among the daemon's `agents` are attached in this checkout, or else ""."""
    neighbours = []
    for agent in agents:
        is_there = agent["endpoint_id"] and agent["directory"] and find_root(Path(agent["directory"])) == root
        if is_there and agent["name"] != name:
            neighbours.append(agent["name"])
    if not neighbours:
        return ""
    return f"{name} shares its folder with {', '.join(neighbours)}, so their changes cannot be told apart"


def _is_installed(program: str, git: Repository, folder: Path, variables: Mapping[str, str]) -> bool:
    """Ask the shell, which knows its builtins. The check also gets an environment that is not activated."""
    shell = subprocess.run(
        ["/bin/sh", "-c", 'command -v -- "$1"', "sh", program],
        cwd=folder,
        env=variables,
        capture_output=True,
        timeout=TIMEOUT_S,
    )
    if shell.returncode == 0:
        return True
    from postroom.provisioning.variables import find_environment  # slow to load

    for clone in dict.fromkeys([git.folder, git.main_folder]):
        environment = find_environment(clone, os.listdir(clone))
        if environment and Path(environment, "bin", program).exists():
            return True
    return False


def _calls_node_script(command: str) -> bool:
    return bool(re.search(r"\b(npm|pnpm|yarn|bun)\b", command))


def _read_scripts(folder: Path) -> dict[str, str]:
    try:
        scripts = json.loads((folder / "package.json").read_bytes())["scripts"]
        return {name: str(script) for name, script in scripts.items()}
    except (OSError, ValueError, LookupError, TypeError, AttributeError):  # the check itself will say what is wrong
        return {}
