"""Keep the hooks in the children of a wrapper that chooses their variables, as tox does."""

from __future__ import annotations

import functools

from . import HOOKS, TYPE_CHECKING, is_watched

if TYPE_CHECKING:
    from typing import Any


def patch(subprocess: Any) -> None:
    start = subprocess.Popen.__init__

    @functools.wraps(start)
    def start_with_hooks(*arguments: Any, **options: Any) -> None:
        environment = options.get("env")
        if environment and isinstance(environment.get("PATH"), str) and is_watched(environment):
            python_path = environment.get("PYTHONPATH")
            options["env"] = {**environment, "PYTHONPATH": f"{HOOKS}:{python_path}" if python_path else HOOKS}
        start(*arguments, **options)

    subprocess.Popen.__init__ = start_with_hooks
