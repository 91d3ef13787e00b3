"""How commands show a todo's verdict, and where its work is."""

from typing import TYPE_CHECKING, Any

from postroom.cli import output
from postroom.core.text import printable

if TYPE_CHECKING:
    from postroom.core.work import Work


def read_work(holder: dict[str, Any]) -> "Work | None":
    """Return the work of a todo, a step or an agent."""
    if not holder.get("work"):
        return None
    from postroom.core.work import Work  # few todos have any, and dataclasses are slow to import

    return Work.from_json(holder["work"])


def label_of(holder: dict[str, Any]) -> str | None:
    work = read_work(holder)
    return work.label if work else None


def has_check(holder: dict[str, Any]) -> bool:
    work = read_work(holder)
    return bool(work and work.check)


def draw_requirements(results: list[dict[str, Any]]) -> list[str]:
    """Return a line for each requirement, and for each of its tests."""
    if not results:
        return []
    from postroom.core.requirement_results import RequirementResult, describe_requirements  # slow to import

    return [printable(line) for line in describe_requirements(list(map(RequirementResult.from_json, results)))]


def draw_work(holder: dict[str, Any]) -> list[str]:
    """Return a block with the verdict, each warning and the place, if there is any."""
    work = read_work(holder)
    return [output.indent(work.describe())] if work else []
