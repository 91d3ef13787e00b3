"""Give the commands in a copy the user's variables, without letting them lead back to the user's files."""

import os
import shutil
import subprocess
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from postroom.sandbox import toolchain
from postroom.verify.environment.copied_workspace import CopiedWorkspace
from postroom.verify.environment.installed import Installed

_NO_SYNCING = {
    "UV_NO_SYNC": "1",
    "npm_config_verify_deps_before_run": "false",
    "pnpm_config_verify_deps_before_run": "false",
}
_OF_GIT_HOOK = ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY", "GIT_PREFIX")
_FIND_ENVIRONMENT = {"poetry.lock": ("poetry", "env", "info", "--path"), "Pipfile": ("pipenv", "--venv")}
"""These tools find an environment by the project's path, and would make an empty one for the copy."""
_TIMEOUT_S = 30
_EDITABLE_INSTALLS = ("*.pth", "*.egg-link", "_*editable*.py")


def variables_for_copy(installed: Installed, workspace: CopiedWorkspace) -> dict[str, str]:
    relocation = workspace.relocation
    variables = {name: relocation.in_text(value) for name, value in os.environ.items() if name not in _OF_GIT_HOOK}
    variables |= _NO_SYNCING
    root = workspace.area.root
    at_top = sorted(path for path in installed.versions.get("", ()) if "pyvenv.cfg" in installed.versions.get(path, ()))
    if "VIRTUAL_ENV" not in variables:
        environment = str(root / at_top[0]) if at_top else _ask_for_environment(installed.origin)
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
                with suppress(OSError):
                    if os.fsencode(root) in file.read_bytes():
                        files.append(file)
    return sorted(files)


def _ask_for_environment(clone: Path) -> str:
    for manifest, command in _FIND_ENVIRONMENT.items():
        if (clone / manifest).exists() and shutil.which(command[0]):
            with suppress(subprocess.SubprocessError):  # there is none yet, and the check will say so
                answer = subprocess.run(
                    command, cwd=clone, stdin=subprocess.DEVNULL, capture_output=True, timeout=_TIMEOUT_S, check=True
                )
                return os.fsdecode(answer.stdout).strip()
    return ""
