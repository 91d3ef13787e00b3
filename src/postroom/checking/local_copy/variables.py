"""Give the commands in a copy the user's variables, without letting them lead back to the user's files."""

import json
import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from postroom.checking.verify.environment.copied_workspace import CopiedWorkspace
from postroom.checking.verify.environment.installed import Installed
from postroom.checking.verify.environment.relocation import Relocation
from postroom.core.files import warn_on_error
from postroom.git.repository import Repository
from postroom.sandbox import own_code, toolchain

CARGO_BUILDS = "cargo"
"""Beside a copy, for the builds that the user keeps outside of the clone."""
_NO_SYNCING = {
    "UV_NO_SYNC": "1",
    "POETRY_VIRTUALENVS_CREATE": "false",  # poe hides the active environment when it asks Poetry for one
    "pnpm_config_verify_deps_before_run": "false",
}
_OF_GIT_HOOK = ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY", "GIT_PREFIX")
_FIND_ENVIRONMENT = {"poetry.lock": ("poetry", "env", "info", "--path"), "Pipfile": ("pipenv", "--venv")}
"""These tools find an environment by the project's path, and would make an empty one for the copy."""
_CARGO_FOLDERS = {"target_directory": "CARGO_TARGET_DIR", "build_directory": "CARGO_BUILD_BUILD_DIR"}
_LAST_WORD = re.compile(r'("[^"\n]*"|\S+)(?=\s*(//.*)?$)', re.MULTILINE)
"""Where a line of `go.work` may name a module's folder."""
_TIMEOUT_S = 30
_EDITABLE_INSTALLS = ("*.pth", "*.egg-link", "_*editable*.py")


def variables_for_copy(
    installed: Installed, workspace: CopiedWorkspace, users_environment: str | None = None
) -> dict[str, str]:
    """With the user's Python environment, or "" for none, no tool is asked: its settings could run an agent's code."""
    relocation = workspace.relocation
    variables = {name: relocation.in_text(value) for name, value in os.environ.items() if name not in _OF_GIT_HOOK}
    variables |= _NO_SYNCING
    if users_environment is None:
        variables |= _separate_cargo_builds(installed.origin, workspace)
    else:  # in the sandbox, a folder that only Cargo's settings name is not the user's
        outside = [name for name in _CARGO_FOLDERS.values() if os.path.isabs(variables.get(name, ""))]
        variables |= dict.fromkeys(outside, str(workspace.folder / CARGO_BUILDS))
    variables |= _relocate_go_workspace(workspace.users_clone, relocation, workspace.folder)
    if any(path.endswith("pnpm-lock.yaml") for path in workspace.tracked):  # for pnpm 10; npm warns of it
        variables["npm_config_verify_deps_before_run"] = "false"
    root = workspace.area.root
    if "VIRTUAL_ENV" not in variables:
        names = installed.versions.get("", ())
        environment = relocation.in_text(find_environment(installed.origin, names, otherwise=users_environment))
        if environment:
            variables |= {"VIRTUAL_ENV": environment, "PATH": f"{environment}/bin:{variables.get('PATH', '')}"}
    if not Path(variables.get("VIRTUAL_ENV", "")).is_relative_to(root):
        variables["PYTHONDONTWRITEBYTECODE"] = "1"
    return variables


def find_redirected_installs(variables: Mapping[str, str], root: Path) -> list[Path]:
    """Return the files outside the copy at `root` with which a command has installed it for the user."""
    files = []
    for folder in toolchain.list_package_folders(variables):
        if folder.is_relative_to(root):
            continue
        for pattern in _EDITABLE_INSTALLS:
            for file in folder.glob(pattern):
                with suppress(OSError):  # an installer has not just written a file that cannot be read
                    if os.fsencode(root) in file.read_bytes():
                        files.append(file)
    return sorted(files)


def variables_for_worktree(variables: Mapping[str, str], *, clone: Path, worktree: Path) -> dict[str, str]:
    """Return the variables with which commands use a worktree's code and environment, and not its clone's."""
    relocation = Relocation({clone}, worktree)
    moved = {
        name: value if name.startswith("POSTROOM_") else relocation.in_text(value) for name, value in variables.items()
    }
    moved |= _relocate_go_workspace(clone, relocation, Repository(worktree).own_git_dir)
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
            return _ask(command, clone)
    return ""


def _separate_cargo_builds(clone: Path, workspace: CopiedWorkspace) -> dict[str, str]:
    """In a folder that both share, Cargo would later take the build of the base for that of the user's files."""
    manifests = [path for path in workspace.tracked if os.path.basename(path) == "Cargo.toml"]
    if not manifests:
        return {}
    project = (clone / min(manifests, key=len)).parent
    metadata = json.loads(_ask(["cargo", "metadata", "--no-deps", "--offline", "--format-version=1"], project) or "{}")
    variables = {}
    for key, name in _CARGO_FOLDERS.items():
        if key in metadata and not Path(metadata[key]).resolve().is_relative_to(clone):
            variables[name] = str(workspace.folder / CARGO_BUILDS)
    return variables


def _relocate_go_workspace(clone: Path, relocation: Relocation, folder: Path) -> dict[str, str]:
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


def _ask(command: Sequence[str], folder: Path) -> str:
    """Return "" if the tool is missing or fails. The check then says why."""
    message = f"cannot ask {command[0]} for its folders, so the check may use the wrong ones"
    with warn_on_error(__name__, message, (OSError, subprocess.TimeoutExpired)):
        answer = subprocess.run(command, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, timeout=_TIMEOUT_S)
        return "" if answer.returncode else os.fsdecode(answer.stdout).strip()
    return ""
