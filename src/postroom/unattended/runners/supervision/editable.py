"""Let an agent's own commands run its new code, although setup installs a copy of the project, as CI does."""

import json
import shlex
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PurePosixPath
from posixpath import join
from urllib.parse import unquote, urlsplit

from postroom.checking.recipes.api import Recipe, needs_of
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.shell import Shell

MAX_RECORD_BYTES = 64 * 1024
_MANIFESTS = ("pyproject.toml", "setup.py")


def make_installs_editable(
    recipe: Recipe, shell: Shell, *, tracked: Collection[str], warn: Callable[[Sequence[str]], None]
) -> None:
    """Install again, as editable, what setup has copied from the workspace into a `.venv`."""
    files = UntrustedFolder(shell.area.root)
    setups = {join(setup.directory, ".venv"): setup for setup in recipe.setups}
    for environment, setup in ({".venv": recipe.setups[0]} | setups).items():
        projects = sorted(set(_list_copied_projects(files, environment, tracked)))
        if not projects:
            continue
        python = f"{environment}/bin/python"
        has_pip = files.is_file(f"{environment}/bin/pip")
        words = [python, "-m", "pip", "install"] if has_pip else ["uv", "pip", "install", "--python", python]
        for project in projects:
            words += ["-e", f"./{project}"]
        needs = replace(needs_of(setup), environment={**shell.isolation.setup_variables, **setup.environment})
        if failure := shell.run(shlex.join([*words, "--no-deps"]), step="setup for the agent", needs=needs).failure:
            warn([f"The editable install failed ({failure}), so the agent's own commands may run the old code."])


def _list_copied_projects(files: UntrustedFolder, environment: str, tracked: Collection[str]) -> Iterator[str]:
    """Yield the folders whose projects are installed as copies, directly or through a wheel that setup has built."""
    for python in files.entries(f"{environment}/lib"):
        packages = f"{environment}/lib/{python}/site-packages"
        for name in files.entries(packages):
            if not name.endswith(".dist-info"):
                continue
            origin = _read_origin(files, f"{packages}/{name}/direct_url.json")
            if origin is not None and origin not in tracked:  # a tracked wheel is somebody else's
                path = PurePosixPath(origin)
                folder = path.parent.parent if path.parent.name == "dist" else path
                if any(str(folder / manifest) in tracked for manifest in _MANIFESTS):
                    yield str(folder)


def _read_origin(files: UntrustedFolder, record: str) -> str | None:
    """Return the path in the workspace from which a package was copied. Installers record it, as PEP 610 says."""
    with suppress(OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        values = json.loads(files.read(record, MAX_RECORD_BYTES))
        url = urlsplit(values["url"])
        if url.scheme == "file" and not values.get("dir_info", {}).get("editable"):
            return str(Path(unquote(url.path)).resolve().relative_to(files.root.resolve()))
    return None
