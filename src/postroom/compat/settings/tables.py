"""Helpers for tables that have an old and a current form."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from pydantic import BaseModel, ValidationInfo, ValidatorFunctionWrapHandler, WrapValidator

from postroom.core.files import read_text
from postroom.core.settings import resolve_secret
from postroom.sources.settings import UNRESOLVED_SECRET


def or_old(model: type[BaseModel], is_old: Callable[[dict[str, Any]], bool] = lambda table: False) -> WrapValidator:
    """Validate a table as `model` if it has a key that the base class lacks, or if `is_old` says so."""
    base: Any = model.__base__
    old_keys = model.model_fields.keys() - base.model_fields.keys()

    def validate(table: Any, current: ValidatorFunctionWrapHandler, info: ValidationInfo) -> Any:
        if isinstance(table, dict) and (old_keys & table.keys() or is_old(table)):
            return model.model_validate(table, context=info.context)
        return current(table)

    return WrapValidator(validate)


def read_variable(name: str, info: ValidationInfo) -> str:
    """Return the secret in an environment variable, or a placeholder if the file is only being validated."""
    if not (info.context or {}).get("resolve_secrets"):
        return UNRESOLVED_SECRET
    if not (secret := resolve_secret(f"env:{name}")[0]):
        raise ValueError(f"the variable {name} is empty")
    return secret


def read_file(path: Path, info: ValidationInfo) -> list[str]:
    """Like `read_variable` for a file. A relative path starts at the settings file."""
    if not (info.context and info.context.get("resolve_secrets")):
        return [UNRESOLVED_SECRET]
    return read_lines(info.context["folder"] / path.expanduser())


def read_lines(file: Path) -> list[str]:
    """Return one secret for each line. Unlike with `file:`, spaces and `#` are part of the secret."""
    try:
        lines = [line.strip() for line in read_text(file).split("\n") if line.strip()]
    except (OSError, ValueError) as error:
        raise ValueError(f"{file} cannot be read: {getattr(error, 'strerror', error)}") from None
    if not lines:
        raise ValueError(f"{file} has no secret")
    return lines
