"""Digests of what a local check depends on besides its commit. A stored result serves only while they stay the same."""

import re
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from postroom.checking.local_copy.copied_workspace import CopiedWorkspace
from postroom.core.dotenv import is_settings_file
from postroom.core.fingerprint import digest
from postroom.git.generated import is_environment
from postroom.provisioning.installed import Installed
from postroom.sandbox import own_code, toolchain

_OF_ONE_PANE = re.compile(r"^(_|(OLD)?PWD|SHLVL|COLUMNS|LINES)$|^(POSTROOM|TMUX|SSH)|SESSION|WINDOW|PANE|TERM|TTY|_PID")
"""The names of variables that differ between two terminals. If a failure depends on one, its renewal shows that."""


def describe_clone(installed: Installed, workspace: CopiedWorkspace, variables: Mapping[str, str]) -> str:
    """Return a digest that changes with any ignored file of one clone, and with the packages outside of it."""
    return digest(installed.versions, _read_outside_packages(workspace, variables))


def describe_shared(installed: Installed, workspace: CopiedWorkspace, variables: Mapping[str, str]) -> str:
    """Return a digest of the packages, `.env` files and variables, which is equal for the worktrees of a clone."""
    files = {}
    for top, origin in installed.tops.items():
        path = origin / top
        if is_settings_file(top) or is_environment(path):
            for entry in [path, *path.glob("*"), *path.glob("lib/*/site-packages/*")]:
                if entry.is_file():
                    files[str(entry.relative_to(origin))] = entry.stat().st_mtime_ns
                elif not entry.name.startswith((".", "__pycache__")):  # a copied folder has another time
                    files[str(entry.relative_to(origin))] = 0
    values = {}
    for name, value in variables.items():
        entries = value.replace(str(workspace.area.root), ".").split(":")
        entries = [entry for entry in entries if entry != own_code.FOLDER]
        if entries and not _OF_ONE_PANE.search(name):
            values[name] = entries
    return digest(files, values, _read_outside_packages(workspace, variables))


def _read_outside_packages(workspace: CopiedWorkspace, variables: Mapping[str, str]) -> dict[str, int]:
    """Return when each folder of packages outside the copy has last changed. The copy may not exist yet."""
    outside = [
        entry for entry in variables.get("PATH", "").split(":") if not Path(entry).is_relative_to(workspace.folder)
    ]
    changed_at = {}
    for folder in toolchain.list_package_folders({**variables, "PATH": ":".join(outside)}):
        if not (folder.is_relative_to(workspace.folder) or str(folder) == own_code.FOLDER):
            with suppress(OSError):  # what is missing or locked has no packages for the check either
                changed_at[str(folder)] = folder.stat().st_mtime_ns
    return changed_at
