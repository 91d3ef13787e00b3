"""Make commands outside a sandbox use the workspace's code, although the user's environment names their clone."""

import os
from collections.abc import Mapping
from pathlib import Path

FOLDER = str(Path(__file__).parent)


def redirect(variables: Mapping[str, str], *, clone: Path, workspace: Path) -> dict[str, str]:
    """Point search paths, such as NODE_PATH, at the workspace's files, and have Python do so for editable installs."""

    def move(entry: str) -> str:
        path = Path(os.path.realpath(entry)) if os.path.isabs(entry) else None
        if not path or not path.is_relative_to(clone) or path.is_relative_to(workspace):
            return entry
        counterpart = workspace / path.relative_to(clone)
        return str(counterpart) if counterpart.exists() else entry

    moved = {
        name: ":".join(map(move, value.split(":"))) if name.endswith(("PATH", "LIB", "GEMFILE")) else value
        for name, value in variables.items()
    }
    python_path = ":".join(filter(None, [FOLDER, moved.get("PYTHONPATH")]))
    return moved | {"PYTHONPATH": python_path, "POSTROOM_CLONE": str(clone), "POSTROOM_WORKSPACE": str(workspace)}
