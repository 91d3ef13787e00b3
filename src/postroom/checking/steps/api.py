"""What the other parts use to check a todo's work, and give its verdict."""

from postroom.checking.evidence.catalog import Catalog
from postroom.checking.steps.check import StepResult, check_step, find_failure
from postroom.checking.steps.lost_work.messages import list_losses, summarize_losses
from postroom.checking.steps.lost_work.steps import find_contained, find_present
from postroom.checking.steps.requirements import confirm, list_claims
from postroom.checking.steps.step import START, Step, find_plan_base, read_step
from postroom.checking.steps.verdict import Completion, Judgement, judge_step, list_failures, list_untold

__all__ = [
    "START",
    "Catalog",
    "Completion",
    "Judgement",
    "Step",
    "StepResult",
    "check_step",
    "confirm",
    "find_contained",
    "find_failure",
    "find_plan_base",
    "find_present",
    "judge_step",
    "list_claims",
    "list_failures",
    "list_losses",
    "list_untold",
    "read_step",
    "summarize_losses",
]
