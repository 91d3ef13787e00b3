"""What the other parts use to build a verifier, check a change or its base, and read the results."""

from postroom.checking.change.base_health import check_base, find_breakage
from postroom.checking.change.check import ChangeToCheck, CheckedChange, check_change, try_merge
from postroom.checking.change.report import ChangeReport
from postroom.checking.change.verification import build_verifier, build_verifier_with, require_isolation
from postroom.checking.execution.executor import run_setups
from postroom.checking.execution.hangs import hang_limit_s
from postroom.checking.execution.history import History
from postroom.checking.execution.runs import REASONS, Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult, Verification
from postroom.checking.workspaces.conditions import versions_of
from postroom.checking.workspaces.inputs import CLOCK_TICK_S

__all__ = [
    "CLOCK_TICK_S",
    "REASONS",
    "ChangeReport",
    "ChangeToCheck",
    "CheckResult",
    "CheckedChange",
    "History",
    "Tree",
    "Verification",
    "Verifier",
    "build_verifier",
    "build_verifier_with",
    "check_base",
    "check_change",
    "find_breakage",
    "hang_limit_s",
    "require_isolation",
    "run_setups",
    "try_merge",
    "versions_of",
]
