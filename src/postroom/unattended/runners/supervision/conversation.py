"""A run's turns with its agent: the conversation, the time and the cost."""

import math
import shlex
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from postroom.checking.recipes.api import Recipe
from postroom.core.caller import REPEAT_VARIABLE
from postroom.programs import Parser, Program, ProgramResult, TroubleKind, Usage
from postroom.programs.turn import Turn, TurnRequest, take_turn
from postroom.sandbox.isolation import Isolation
from postroom.sandbox.shell import Shell
from postroom.unattended.runners.job import Job
from postroom.unattended.runners.progress import MAX_COUNT
from postroom.unattended.runners.supervision.agent_workspace import AgentWorkspace
from postroom.unattended.runners.supervision.heartbeat import Heartbeat
from postroom.unattended.runners.supervision.journal import Journal
from postroom.unattended.runners.supervision.personal_supply import PersonalSupply

SILENCE_LIMIT_S = 900
"""Agent programs print nothing during a tool call, which may take ten minutes."""
LAST_CALL_S = 90
"""What a tool's last repeat, and the model's answer, may take before a limit is reached."""
EXIT_TIMEOUT_S = 60.0
"""How long a program may go on after the agent has reported an outcome."""


class AgentConversation:
    """Gives the agent its turns, and keeps the session, the time and the usage from one to the next."""

    def __init__(
        self,
        job: Job,
        program: Program,
        *,
        personal: PersonalSupply,
        journal: Journal,
        heartbeat: Heartbeat,
        is_futile: Callable[[], bool],
    ) -> None:
        """The agent's turn is ended as soon as `is_futile` returns True."""
        self._is_futile = is_futile
        self._job = job
        self._program = program
        self._personal = personal
        self._journal = journal
        self._heartbeat = heartbeat
        self._session = job.task.session
        self._session_usage = Usage(**job.task.spent)
        self._usage = Usage()
        self._recorded_usage = Usage()
        self._elapsed_s = 0.0

    def ask_agent(self, shell: Shell, recipe: Recipe, workspace: AgentWorkspace, *, resumed: str, fresh: str) -> Turn:
        """Give the agent a turn, with the prompt for a resumed conversation or, failing that, for a new one."""
        if self._journal.observations.rounds == 1:
            prompt = resumed if self._session else fresh
            self._job.files.task.write_text(shell.redactor.text(prompt))
        if self._session:
            turn = self._invoke(shell, recipe, workspace, resumed)
            if not turn.result.session_lost:
                return turn
            self._journal.warn(["The earlier conversation is gone, so the agent started from a summary."])
        self._session = None
        self._session_usage = Usage()
        return self._invoke(shell, recipe, workspace, fresh)

    @property
    def remaining_usd(self) -> float:
        """What the run may still spend."""
        budgets = [self._job.start.budget_usd]
        if self._job.start.is_review:
            budgets.append(self._job.policy.review_budget_usd)
        return min((usd for usd in budgets if usd is not None), default=math.inf) - self._usage.total_usd

    def note_usage(self, usage: Usage) -> None:
        """Report what a reviewer has used so far, in case it never gets to `add_usage`."""
        self._record(self._session, self._usage + usage)

    def add_usage(self, usage: Usage) -> None:
        """Count a turn towards the run, also that of a reviewer."""
        if self._job.start.budget_usd and usage.input_tokens and not usage.total_usd:
            self._journal.warn(["A turn has reported no cost, so the budgets in dollars do not count it."])
        self._usage += usage
        self._record(self._session, self._usage)

    def _invoke(self, shell: Shell, recipe: Recipe, workspace: AgentWorkspace, prompt: str) -> Turn:
        started_at = time.monotonic()
        policy = self._job.policy
        proposals = self._heartbeat.directive.proposals
        default_silence_limit_s = SILENCE_LIMIT_S if self._program.is_known else None
        tool_limit_s = min(self._program.tool_timeout_s, policy.silence_limit_s or SILENCE_LIMIT_S)
        is_review = self._job.start.is_review
        request = TurnRequest(
            prompt=prompt,
            directory=recipe.directory,
            needs=recipe.needs,
            time_limit_s=policy.time_limit_s,
            elapsed_s=self._elapsed_s,
            silence_limit_s=policy.silence_limit_s or default_silence_limit_s,
            budget_usd=self.remaining_usd,
            session=self._session,
            spent=self._session_usage,
            variables={
                "POSTROOM_PROPOSALS": str(proposals),  # after one more, hooks bring no mail
                REPEAT_VARIABLE: str(max(0, tool_limit_s - LAST_CALL_S)),
                **(self._program.long_command_variables if is_review else {}),
            },
            begin_prepare=workspace.begin_prepare,
        )
        with (
            self._journal.timeline.step(f"the agent's turn {self._journal.observations.rounds}"),
            self._personal.equip(recipe.directory) as program,
        ):
            turn = take_turn(
                shell, program, request, on_output=self._record_progress, must_end=self._watch_exit(proposals)
            )
        result = self._with_permission_advice(turn.result)
        result = self._with_login_advice(result, shell.isolation)
        self._journal.note_refusals(map(str, result.denials))
        self._elapsed_s += time.monotonic() - started_at
        self._session = result.session
        self._session_usage += result.usage
        self.add_usage(result.usage)
        return turn._replace(result=result)

    def _watch_exit(self, proposals: int) -> Callable[[], bool]:
        """Return a function that says whether the turn is futile, or has gone on for too long after its report."""
        exit_by = math.inf

        def must_end() -> bool:
            nonlocal exit_by
            directive = self._heartbeat.directive
            if directive.proposals > proposals or directive.claim == "done":
                exit_by = min(exit_by, time.monotonic() + EXIT_TIMEOUT_S)
            return time.monotonic() > exit_by or self._is_futile()

        return must_end

    def _with_permission_advice(self, result: ProgramResult) -> ProgramResult:
        """Name the command that allows the denied tools."""
        tools = self._program.tools_for(result.denials)
        if not tools:
            return result
        options = [f"--tool={tool}" for tool in tools]
        command = shlex.join(["postroom", "runner", "allow", self._job.config.runner, *options])
        denied = ", ".join(map(str, result.denials))
        return replace(result, advice=f"permission denied for {denied}. To allow it, run: {command}")

    def _with_login_advice(self, result: ProgramResult, isolation: Isolation) -> ProgramResult:
        """Say how to supply a login that is missing in the sandbox."""
        trouble = result.trouble
        if not (trouble and isolation.has_own_home):
            return result
        has_login = self._program.has_login(isolation.variables, isolation.config.folders.login)
        if has_login and trouble.kind is not TroubleKind.LOGIN:
            return result
        advice = f"The sandbox needs {self._program.headless.key}"
        if self._program.headless.login:
            advice += f" or a login of its own: postroom runner login {self._job.config.runner}"
            if self._job.slot.position:
                advice += f" --program {Path(self._job.config.program).name}"
        return replace(result, trouble=replace(trouble, detail=f"{advice} ({trouble.detail})"))

    def _record_progress(self, parser: Parser) -> None:
        self._record(parser.session, self._usage + parser.usage)

    def _record(self, session: str | None, usage: Usage) -> None:
        self._journal.observations.session = session
        if usage == self._recorded_usage:
            return
        self._recorded_usage = usage
        values = {name: min(value, MAX_COUNT) for name, value in vars(usage).items() if value is not None}
        values["unreported_usd"] = round(values.get("unreported_usd", 0), 6)
        vars(self._journal.observations).update(values)
        with suppress(OSError):  # heartbeats report it too
            self._job.files.write_usage(values)
