"""The variants of a runner's settings, one for its program and one for each fallback."""

from pathlib import PurePath
from typing import Any

from postroom.core.settings import Runner
from postroom.programs import Program, program_for


def variants(runner: Runner) -> list[Runner]:
    """Return the runner's settings as they apply with its `program`, and with each fallback."""
    updates: list[dict[str, Any]] = [{}]
    for fallback in runner.fallback:
        update = dict(fallback)
        update["environment"] = runner.environment | fallback.environment
        update["protocol"] = fallback.protocol or _protocol(fallback.program)
        updates.append(update)
    return [runner.model_copy(update=update) for update in updates]


def _protocol(program: str) -> str | None:
    return program_for(program).protocol


def program_of(variant: Runner) -> Program:
    """Return the adapter for one of `variants`."""
    return program_for(
        variant.program,
        variant.arguments,
        protocol=variant.protocol,
        repository=str(variant.repository),
        is_sandboxed=variant.sandbox,
        allow_tools=variant.allow_tools,
    )


def name_of(program: str | None) -> str:
    return PurePath(program or "").name


def label_of(variant: Runner, position: int) -> str:
    """Return a name that tells variants with the same program apart."""
    return f"{name_of(variant.program)} (fallback {position})" if position else name_of(variant.program)
