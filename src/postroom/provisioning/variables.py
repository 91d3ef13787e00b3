"""Point the variables of Python and Go at a worktree or a copy, so that its commands do not run the clone's code."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from postroom.core.files import warn_on_error
from postroom.git.repository import Repository
from postroom.provisioning.relocation import Relocation
from postroom.sandbox import own_code

_FIND_ENVIRONMENT = {"poetry.lock": ("poetry", "env", "info", "--path"), "Pipfile": ("pipenv", "--venv")}
"""These tools find an environment by the project's path, and would make an empty one for the copy."""
_LAST_WORD = re.compile(r'("[^"\n]*"|\S+)(?=\s*(//.*)?$)', re.MULTILINE)
"""Where a line of `go.work` may name a module's folder."""
_TIMEOUT_S = 30


def variables_for_worktree(variables: Mapping[str, str], *, clone: Path, worktree: Path) -> dict[str, str]:
    """Return the variables with which commands use a worktree's code and environment, and not its clone's."""
    relocation = Relocation({clone}, worktree)
    moved = {
        name: value if name.startswith("POSTROOM_") else relocation.in_text(value) for name, value in variables.items()
    }
    moved |= relocate_go_workspace(clone, relocation, Repository(worktree).own_git_dir)
    environment = moved.get("VIRTUAL_ENV") or relocation.in_text(find_environment(clone, os.listdir(clone)))
    if Path(environment).is_relative_to(worktree):
        return moved
    if environment and "VIRTUAL_ENV" not in moved:
        moved |= {"VIRTUAL_ENV": environment, "PATH": f"{environment}/bin:{moved.get('PATH', '')}"}
    return own_code.redirect(moved, clone=clone, workspace=worktree)  # an editable install outside names the clone


def find_environment(clone: Path, names: Iterable[str], *, otherwise: str | None = None) -> str:
    """Return the folder of a Python environment that is not activated, or else "". `names` are the clone's entries.

    `otherwise` stands for the answer of the project's package manager.
    """
    candidates = [os.environ.get("UV_PROJECT_ENVIRONMENT", ".venv"), *sorted(names)]
    if (clone / ".venv").is_file():  # Pipenv writes the environment's path there
        candidates.append((clone / ".venv").read_text(errors="replace").strip())
    for candidate in candidates:
        if os.path.exists(clone / candidate / "pyvenv.cfg"):
            return str(clone / candidate)
    if otherwise is not None:
        return otherwise
    for manifest, command in _FIND_ENVIRONMENT.items():
        if (clone / manifest).exists():
            return ask_tool(command, clone)
    return ""


def relocate_go_workspace(clone: Path, relocation: Relocation, folder: Path) -> dict[str, str]:
    """If the clone's `go.work` lies outside of it, write one into `folder` that names the relocated modules."""
    nearest = next((above / "go.work" for above in (clone, *clone.parents) if (above / "go.work").is_file()), "off")
    original = Path(os.environ.get("GOWORK") or nearest)
    if not (original.is_absolute() and original.is_file()) or original.is_relative_to(clone):
        return {}

    def move(word: re.Match[str]) -> str:
        module = os.path.normpath(original.parent / word[0].strip('"'))
        return f'"{relocation.in_text(module)}"' if os.path.exists(f"{module}/go.mod") else word[0]

    copy = folder / "go.work"
    copy.write_bytes(os.fsencode(_LAST_WORD.sub(move, os.fsdecode(original.read_bytes()))))
    with suppress(FileNotFoundError, shutil.SameFileError):
        shutil.copyfile(f"{original}.sum", f"{copy}.sum")
    return {"GOWORK": str(copy)}


def ask_tool(command: Sequence[str], folder: Path) -> str:
    """Return "" if the tool is missing or fails. The check then says why."""
    message = f"cannot ask {command[0]} for its folders, so the check may use the wrong ones"
    with warn_on_error(__name__, message, (OSError, subprocess.TimeoutExpired)):
        answer = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, timeout=_TIMEOUT_S)
        return "" if answer.returncode else os.fsdecode(answer.stdout).strip()
    return ""
