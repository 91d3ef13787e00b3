"""Adds the spellings of 0.1 to today's classes."""

from collections.abc import Callable
from functools import update_wrapper
from types import FunctionType, SimpleNamespace
from typing import Any


def extend(target: type) -> Callable[[type], Any]:
    """Decorate a class, to move its constructor and public members to `target`.

    The decorated name then holds the methods that were replaced. Their replacements show today's signature and help.
    """

    def move(additions: type) -> Any:
        replaced = SimpleNamespace()
        for name, member in vars(additions).items():
            if name == "__init__" or not name.startswith("_"):
                if isinstance(today := getattr(target, name, None), FunctionType):
                    setattr(replaced, name, today)
                    update_wrapper(member, today)
                setattr(target, name, member)
        return replaced

    return move


def given(**fields: Any) -> dict[str, Any]:
    """Return the fields that are not None."""
    return {name: value for name, value in fields.items() if value is not None}
