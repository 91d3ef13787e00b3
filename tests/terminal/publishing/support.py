from dataclasses import asdict

from postroom.checking.findings import Finding
from postroom.core.work import Work
from postroom.terminal.publishing.finished_plan import FinishedPlan, Step


def make_plan(*works, **fields):
    """Return a plan that is tested, with a step for each work."""
    works = works or [Work(agent="ann", verdict="passed", commit="a" * 40)]
    defaults = {
        "id": "pl_0123abcdef",
        "title": "Add gift cards",
        "summary": f"It has {len(works)} parts.",
        "steps": [Step(f"Part {number}", work) for number, work in enumerate(works, 1)],
        "commit": works[-1].commit,
        "work": works[-1],
        "findings": [asdict(Finding("check_passes", check="pytest"))],
        "warnings": [],
        "obstacle": "",
    }
    return FinishedPlan(**defaults | fields)
