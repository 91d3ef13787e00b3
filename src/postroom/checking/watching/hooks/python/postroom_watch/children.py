"""Keep the hooks in the programs that a wrapper starts with variables of its own choice, as tox and pipx do."""

from __future__ import annotations

import functools
import os

from . import HOOKS, IS_CACHED, TYPE_CHECKING, is_watched

if TYPE_CHECKING:
    from typing import Any


def patch(subprocess: Any) -> None:
    start = subprocess.Popen.__init__
    execute = os.execve

    @functools.wraps(start)
    def start_with_hooks(*arguments: Any, **options: Any) -> None:
        if "env" in options:
            options["env"] = _with_hooks(options["env"])
        start(*arguments, **options)

    def execute_with_hooks(path: Any, argv: Any, env: Any) -> Any:
        execute(path, argv, _with_hooks(env))

    subprocess.Popen.__init__ = start_with_hooks
    os.execve = execute_with_hooks


def _with_hooks(environment: Any) -> Any:
    if not (environment and isinstance(environment.get("PATH"), str) and is_watched(environment)):
        return environment
    if IS_CACHED:  # the child has to know that too
        environment = {"TURBO_HASH": "unknown", **environment}
    python_path = environment.get("PYTHONPATH")
    return {**environment, "PYTHONPATH": f"{HOOKS}:{python_path}" if python_path else HOOKS}
