"""What the other parts use to build a verifier, check a change or its base, and read the results."""

from postroom.checking.change.alongside import gathering_alongside
from postroom.checking.change.base_health import check_base, find_breakage
from postroom.checking.change.check import ChangeToCheck, CheckedChange, check_change, instruments_for, try_merge
from postroom.checking.change.report import ChangeReport
from postroom.checking.change.verification import build_verifier, require_isolation
from postroom.checking.execution.executor import Instruments, run_setups
from postroom.checking.execution.hangs import hang_limit_s
from postroom.checking.execution.history import History
from postroom.checking.execution.results import Results
from postroom.checking.execution.runs import REASONS, Tree
from postroom.checking.execution.verifier import Verifier
from postroom.checking.model import CheckResult, Verification
from postroom.checking.workspaces.check_workspace import HOME, CheckWorkspace
from postroom.checking.workspaces.conditions import versions_of
from postroom.checking.workspaces.inputs import CLOCK_TICK_S

__all__ = [
    "CLOCK_TICK_S",
    "HOME",
    "REASONS",
    "ChangeReport",
    "ChangeToCheck",
    "CheckResult",
    "CheckWorkspace",
    "CheckedChange",
    "History",
    "Instruments",
    "Results",
    "Tree",
    "Verification",
    "Verifier",
    "build_verifier",
    "check_base",
    "check_change",
    "find_breakage",
    "gathering_alongside",
    "hang_limit_s",
    "instruments_for",
    "require_isolation",
    "run_setups",
    "try_merge",
    "versions_of",
]
