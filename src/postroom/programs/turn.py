"""Give an agent program one turn: the author of a change, its reviewer, or the one that a trial asks."""

import copy
import math
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import NamedTuple

from postroom.programs.arguments import option_value, without_options
from postroom.programs.base import Program
from postroom.programs.interrupt import interrupt
from postroom.programs.model import NO_USAGE, EntryKind, ProgramResult, Usage
from postroom.programs.parser import Parser
from postroom.programs.session_files import SessionFiles
from postroom.sandbox.isolation import Isolation
from postroom.sandbox.model import CommandResult, ExecuteRequest, Invocation, Limits, Observer
from postroom.sandbox.needs import NO_NEEDS, Needs
from postroom.sandbox.profile import SandboxProfile
from postroom.sandbox.shell import Shell, describe_cutoff

MAX_PROGRAM_OUTPUT = 64 * 1024 * 1024
ROUNDING_USD = 1e-6
SESSION_FILES_INTERVAL_S = 0.5
MODEL_TIMEOUT_S = 120.0
"""At the time limit, a model that has been silent for so long is to blame."""


@dataclass(frozen=True, kw_only=True)
class TurnRequest:
    """What a program is asked, where it starts, and how long it may take."""

    prompt: str
    directory: str = ""
    time_limit_s: int
    """For this turn and the earlier ones together."""
    elapsed_s: float = 0
    """How long the earlier turns took."""
    silence_limit_s: int | None = None
    budget_usd: float = math.inf
    """For this turn. It holds only for a program that reports its cost."""
    session: str | None = None
    """The conversation to resume."""
    spent: Usage = NO_USAGE
    """What that conversation has used so far."""
    variables: Mapping[str, str] = field(default_factory=dict)
    """Added to the program's environment."""
    needs: Needs = NO_NEEDS
    begin_prepare: Callable[[], Callable[[], None]] | None = None
    """As in `ExecuteRequest`."""


class Turn(NamedTuple):
    """How a program's turn ended."""

    result: ProgramResult
    cutoff: str | None = None
    """The limit that ended the program, in words."""
    unanswered: bool = False
    """Whether the program was cut off while it waited for its model."""
    obstacle: CommandResult | None = None
    """The failure of a service, which has ended the turn or kept it from beginning."""
    is_over_limit: bool = False
    """Whether `cutoff` is about memory or processes."""
    is_over_budget: bool = False
    """Whether `cutoff` is about the request's budget."""
    is_final: bool = False
    """Whether the budget in the program's arguments is reached, or may be, so that a repetition would defeat it."""


def take_turn(
    shell: Shell,
    program: Program,
    request: TurnRequest,
    *,
    on_output: Callable[[Parser], None] = lambda _: None,
    must_end: Callable[[], bool] = lambda: False,
) -> Turn:
    """Run a program until it exits, reaches a limit, or `must_end` returns True."""
    if request.budget_usd <= 0:
        nothing = replace(ProgramResult.of_success(""), succeeded=False, session=request.session)
        return Turn(nothing, cutoff="its budget is used up", is_over_budget=True)
    own_budget_usd = read_own_budget(program)
    budget_usd = min(request.budget_usd, own_budget_usd)
    program = _with_budget(program, budget_usd)

    def is_spent() -> bool:
        cost_usd = parser.usage.cost_usd
        return cost_usd is not None and cost_usd >= budget_usd - ROUNDING_USD

    def build(variables: dict[str, str]) -> Invocation:
        invocation = program.invocation(environment={**variables, **request.variables}, session=request.session)
        observer.arguments = invocation.command[1:]
        if not shell.isolation.has_own_home and (folder := program.find_own_folder(invocation.environment)):
            observer.attach_state_folder(folder.resolve())
        return invocation

    parser = program.parser(spent=request.spent)
    parser.budget_usd = budget_usd
    observer = _TurnObserver(program, parser, on_output=on_output, must_end=lambda: is_spent() or must_end())
    limits = Limits(
        time_s=request.time_limit_s - request.elapsed_s,
        output_bytes=MAX_PROGRAM_OUTPUT,
        silence_s=request.silence_limit_s,
    )
    command = ExecuteRequest(
        build=build,
        directory=request.directory,
        limits=limits,
        stdin=request.prompt,
        profile=profile_for(program, shell.isolation, request.session),
        needs=request.needs,
        begin_prepare=request.begin_prepare,
    )
    has_budget = bool(program.budget_option) and budget_usd < math.inf
    try:
        exit, _, obstacle = shell.execute(command, observer)
    finally:
        observer.read_session_files()
    result = parser.finish(exit.code)
    if obstacle or exit.excess:  # neither the program's account nor its model is to blame
        result = replace(result, trouble=None, session_lost=False, session=result.session or request.session)
    cutoff = None
    has_run_out = is_spent() and not result.succeeded
    is_over_budget = has_run_out and request.budget_usd < own_budget_usd
    may_have_run_out = has_run_out or (has_budget and parser.owes_cost)
    if has_run_out:
        cutoff = f"it reached its budget of ${budget_usd:.2f}"
    elif exit.cutoff and not (result.trouble or is_spent()):
        cutoff = describe_cutoff(exit, limits, request.time_limit_s)
    return Turn(
        result=replace(result, note=shell.sanitize(result.note), last_message=shell.sanitize(result.last_message)),
        cutoff=cutoff,
        unanswered=_is_model_to_blame(exit.cutoff, observer.unanswered_s),
        obstacle=obstacle,
        is_over_limit=bool(exit.excess),
        is_over_budget=is_over_budget,
        is_final=may_have_run_out and own_budget_usd <= request.budget_usd,
    )


def read_own_budget(program: Program) -> float:
    """Return the budget in a program's arguments; raise ValueError if it is no number."""
    value = option_value(program.arguments, program.budget_option) if program.budget_option else None
    return float(value) if value else math.inf


def _with_budget(program: Program, budget_usd: float) -> Program:
    """Return a program that stops at a cost, if it can."""
    if not program.budget_option or budget_usd >= read_own_budget(program):
        return program
    limited = copy.copy(program)
    others = without_options(program.arguments, program.budget_option)
    limited.arguments = [program.budget_option, f"{max(budget_usd, ROUNDING_USD):.6f}", *others]
    return limited


def _is_model_to_blame(cutoff: str | None, unanswered_s: float | None) -> bool:
    if unanswered_s is None:
        return False
    return cutoff == "silence" or (cutoff == "time" and unanswered_s > MODEL_TIMEOUT_S)


def profile_for(program: Program, isolation: Isolation, session: str | None) -> SandboxProfile:
    """Return what a program needs to begin or resume a `session`; raise ValueError for invalid settings."""
    if not isolation.needs_profile:
        return SandboxProfile()
    return program.sandbox_profile(isolation.variables, isolation.config.folders.login, is_resumed=bool(session))


class _TurnObserver(Observer):
    """Feeds a program's output to its parser, and measures how long the program has waited for its model."""

    def __init__(
        self, program: Program, parser: Parser, *, on_output: Callable[[Parser], None], must_end: Callable[[], bool]
    ) -> None:
        self._program = program
        self._parser = parser
        self._on_output = on_output
        self._must_end = must_end
        self._has_answered = not program.is_known
        self._last_output_at = time.monotonic()
        self._session_files: SessionFiles | None = None
        self._next_read_at = 0.0
        self.unanswered_s: float | None = None
        self.arguments: Sequence[str] = ()

    def attach_state_folder(self, folder: Path) -> None:
        if self._parser.sessions_folder:
            self._session_files = SessionFiles(folder / self._parser.sessions_folder, self._parser)

    def read_session_files(self) -> None:
        if self._session_files:
            self._session_files.read()
            self._on_output(self._parser)
        self._next_read_at = time.monotonic() + SESSION_FILES_INTERVAL_S

    def receive(self, text: str) -> None:
        lines = text.removesuffix("\n").split("\n") if self._program.is_known else [text]
        for line in lines:
            self._parser.feed(line)
            if not self._has_answered:
                entries = self._program.transcript(line)
                self._has_answered = any(entry.kind in (EntryKind.TEXT, EntryKind.TOOL_CALL) for entry in entries)
        self._last_output_at = time.monotonic()
        self._on_output(self._parser)

    def must_end(self) -> bool:
        if time.monotonic() > self._next_read_at:
            self.read_session_files()
        # Measure while the program runs: once it is being terminated, it reports its killed tools as ended.
        if self._parser.awaits_model or not self._has_answered:
            self.unanswered_s = time.monotonic() - self._last_output_at
        else:
            self.unanswered_s = None
        return self._parser.trouble is not None or self._must_end()

    def before_termination(self, pid: int) -> None:
        if self._program.budget_option and self._parser.owes_cost:
            interrupt(pid, self.arguments)
