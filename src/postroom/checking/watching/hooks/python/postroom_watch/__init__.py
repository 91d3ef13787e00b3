"""The hooks for Python's test runners. Every Python process loads this file, so it imports next to nothing.

Each module in `PATCHES` has a function `patch(module)`, which is called once the process has imported that module.
"""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

HOOKS = os.path.dirname(os.path.dirname(__file__))
WATCH = os.path.dirname(HOOKS)
SHIMS = os.path.join(WATCH, "bin")
COVERAGE = os.path.join(WATCH, "coverage")
"""It exists only if lines are to be measured."""
CONNECTIONS = os.path.join(WATCH, "connections")
"""It exists only if connections are to be noted."""
_TURBO_CACHES = "TURBO_HASH" in os.environ and "TURBO_POSTROOM_UNCACHED" not in os.environ
IS_CACHED = _TURBO_CACHES or "write" in os.environ.get("MOON_CACHE", "")
"""Whether turbo or moon may store this process's exit code. The hooks then keep that, and leave out no test."""
PATCHES = {
    "_pytest.config": "pytest_runner",
    "unittest": "unittest_runner",
    "django.test.runner": "django_runner",
    "subprocess": "children",
}


def install() -> None:
    _patch({"coverage": "own_coverage", "django.db.migrations.migration": "django_migrations"})
    if is_watched(os.environ):
        _patch(PATCHES)
    if os.path.exists(CONNECTIONS):
        _patch({"socket": "connections"})
    if os.path.isdir(COVERAGE):
        _load("measuring").start()
        _patch(dict.fromkeys(("os", "subprocess", "multiprocessing.util"), "escapes"))


def _patch(patches: dict[str, str]) -> None:
    pending = dict(patches)
    for name in patches.keys() & sys.modules.keys():
        _load(pending.pop(name)).patch(sys.modules[name])
    sys.meta_path.insert(0, _Finder(pending))


def is_watched(environment: Any) -> bool:
    """Return whether a runner that starts with these variables is an outermost one, and not started by a test."""
    return SHIMS in environment.get("PATH", "").split(":")


def _load(name: str) -> Any:
    return __import__(f"{__name__}.{name}", fromlist=[name])


class _Finder:
    """Lets the other finders find a module, and has it patched after its import."""

    def __init__(self, patches: dict[str, str]) -> None:
        self._patches = patches

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> Any:
        if name not in self._patches:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec: Any = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec:
                if hasattr(spec.loader, "exec_module"):
                    spec.loader = _Loader(spec.loader, self._patches[name])
                return spec
        return None


class _Loader:
    """Stands in for a module's loader until the module is executed."""

    def __init__(self, loader: Any, patch: str) -> None:
        self._loader = loader
        self._patch = patch

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: Any) -> None:
        module.__loader__ = self._loader
        module.__spec__.loader = self._loader
        self._loader.exec_module(module)
        try:  # noqa: SIM105
            _load(self._patch).patch(module)
        except AttributeError:  # an unknown version, or a module of the project with that name: no test is seen
            pass
