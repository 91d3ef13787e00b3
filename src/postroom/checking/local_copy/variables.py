"""The variables of the commands in a local copy: the user's own, with no path that leads back to their clone."""

import json
import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from postroom.checking.local_copy.copied_workspace import CopiedWorkspace
from postroom.provisioning.installed import Installed
from postroom.provisioning.variables import ask_tool, find_environment, relocate_go_workspace
from postroom.sandbox import toolchain

CARGO_BUILDS = "cargo"
"""Beside a copy, for the builds that the user keeps outside of the clone."""
_NO_SYNCING = {
    "UV_NO_SYNC": "1",
    "POETRY_VIRTUALENVS_CREATE": "false",  # poe hides the active environment when it asks Poetry for one
    "pnpm_config_verify_deps_before_run": "false",
}
_OF_GIT_HOOK = ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY", "GIT_PREFIX")
_CARGO_FOLDERS = {"target_directory": "CARGO_TARGET_DIR", "build_directory": "CARGO_BUILD_BUILD_DIR"}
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
    variables |= relocate_go_workspace(workspace.users_clone, relocation, workspace.folder)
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


def _separate_cargo_builds(clone: Path, workspace: CopiedWorkspace) -> dict[str, str]:
    """In a folder that both share, Cargo would later take the build of the base for that of the user's files."""
    manifests = [path for path in workspace.tracked if os.path.basename(path) == "Cargo.toml"]
    if not manifests:
        return {}
    project = (clone / min(manifests, key=len)).parent
    metadata = json.loads(
        ask_tool(["cargo", "metadata", "--no-deps", "--offline", "--format-version=1"], project) or "{}"
    )
    variables = {}
    for key, name in _CARGO_FOLDERS.items():
        if key in metadata and not Path(metadata[key]).resolve().is_relative_to(clone):
            variables[name] = str(workspace.folder / CARGO_BUILDS)
    return variables
