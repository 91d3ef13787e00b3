"""Make Python import the workspace's code where an editable install names the user's clone.

A run puts this folder on PYTHONPATH, so any interpreter of its commands loads this file, from Python 3.7 on.
"""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec
    from typing import Any

CLONE = os.environ.get("POSTROOM_CLONE", "") + os.sep
WORKSPACE = os.environ.get("POSTROOM_WORKSPACE", "") + os.sep


def moved(path: str) -> str | None:
    """Return the workspace's counterpart of a path among the clone's sources."""
    real = os.path.realpath(path) + os.sep
    is_installed = {"site-packages", "dist-packages"} & set(real.split(os.sep)) or real.startswith(PREFIXES)
    if real.startswith(WORKSPACE) and path.startswith(CLONE):  # in a sandbox, the clone has only links to the workspace
        return os.path.normpath(real)
    if is_installed or real.startswith(WORKSPACE) or not real.startswith(CLONE):
        return None
    return os.path.normpath(WORKSPACE + real[len(CLONE) :])


PREFIXES = tuple(
    real
    for real in (os.path.realpath(prefix) + os.sep for prefix in (sys.prefix, sys.base_prefix))
    if real.startswith(CLONE) and real != CLONE
)


class Redirected:
    """Wraps the import hook of an editable install."""

    def __init__(self, finder: Any) -> None:
        self._finder = finder
        build = moved(getattr(finder, "_build_path", os.sep))  # meson-python compiles there at each import
        if build and os.path.isdir(build):
            finder._build_path = build

    def __getattr__(self, name: str) -> Any:
        return getattr(self._finder, name)

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        spec: ModuleSpec | None = self._finder.find_spec(name, path, target)
        origin = spec and spec.origin and moved(spec.origin)
        return _load(name, origin) if origin else spec


class Generated:
    """Finds what a build has written into the clone, such as `_version.py`. Git ignores it, so it is not the work."""

    @staticmethod
    def find_spec(name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        for folder in path or ():
            if folder.startswith(WORKSPACE):
                file = os.path.join(CLONE, folder[len(WORKSPACE) :], name.rpartition(".")[2] + ".py")
                if os.path.isfile(file) and _is_ignored(file):
                    return _load(name, file)
        return None


def _load(name: str, file: str) -> ModuleSpec | None:
    from importlib.util import spec_from_file_location

    return spec_from_file_location(name, file) if os.path.exists(file) else None


def _is_ignored(file: str) -> bool:
    import subprocess

    return subprocess.call(["git", "-C", CLONE, "check-ignore", "--quiet", file], timeout=60) == 0


def redirect() -> None:
    path = [moved(entry) or entry for entry in sys.path]
    hooks = [finder for finder in sys.meta_path if "editab" in str(getattr(finder, "__module__", ""))]
    if hooks or path != sys.path:
        sys.path[:] = path
        sys.meta_path[:] = [*(Redirected(finder) if finder in hooks else finder for finder in sys.meta_path), Generated]


def load_the_real_one() -> None:
    here = os.path.dirname(__file__)
    sys.path[:] = [entry for entry in sys.path if entry != here]
    own = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError as error:
        sys.modules[__name__] = own
        if error.name != __name__:
            raise


if __name__ == "sitecustomize":
    if os.sep != CLONE:
        redirect()
    load_the_real_one()
