"""A runner's program as the agent that a trial asks."""

import math
import secrets
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path

from postroom.checking.detect.agent_protocol import AgentTurn
from postroom.checking.detect.model import Budget
from postroom.programs import Program, Usage, program_for
from postroom.programs.action_log import ActionLog
from postroom.programs.model import NO_USAGE
from postroom.programs.turn import TurnRequest, take_turn
from postroom.sandbox.shell import Shell


@dataclass(frozen=True, kw_only=True)
class TrialAgent:
    """Implements `detect.agent_protocol.Agent`. The fields are plain values, which are sent to the trial's process."""

    name: str
    arguments: list[str]
    protocol: str | None
    repository: str
    is_sandboxed: bool
    usages: list[Usage] = field(default_factory=list)
    """Of its turns so far."""
    conversation: str = field(default_factory=secrets.token_hex)
    """As in `Program`."""

    def model_keys(self, variables: Mapping[str, str], logins: Path) -> set[str]:
        return self._program().model_keys(variables, logins)

    def take_turn(
        self, shell: Shell, prompt: str, *, session: str | None, budget: Budget, show: Callable[[str], None]
    ) -> AgentTurn:
        program = self._program()
        request = TurnRequest(
            prompt=prompt,
            time_limit_s=math.ceil(budget.minutes * 60),
            budget_usd=budget.usd,
            session=session,
            spent=sum(self.usages, NO_USAGE) if session else NO_USAGE,
            variables=program.long_command_variables,
        )
        shell = replace(shell, log=ActionLog(program, lambda action: show(shell.sanitize(action))))
        turn = take_turn(shell, program, request)
        result = turn.result
        self.usages.append(result.usage)
        return AgentTurn(
            message=result.last_message if program.is_known else result.note,
            failure="" if result.succeeded else turn.cutoff or result.note,
            session=result.session,
            cost_usd=result.usage.total_usd or result.usage.cost_usd,
        )

    def _program(self) -> Program:
        program = program_for(
            self.name,
            self.arguments,
            protocol=self.protocol,
            repository=self.repository,
            is_sandboxed=self.is_sandboxed,
            allow_tools=["edit"],
        )
        program.conversation = self.conversation
        return program
