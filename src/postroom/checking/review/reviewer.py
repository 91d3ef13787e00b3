"""An agent program that reviews a change in a conversation of its own, and answers in its last message."""

import math
import time
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass, replace

from postroom.checking.detect.model import Budget
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Finding
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.review import opinions, task
from postroom.checking.review.answer import ANSWER_FORM, is_malformed, read_message
from postroom.checking.review.findings import failed_review
from postroom.checking.review.reproduction import Reproducer
from postroom.checking.review.session import Confirmation, ReviewSession
from postroom.core.caller import NO_TOKEN
from postroom.programs import Program, program_for
from postroom.programs.model import NO_USAGE, Usage
from postroom.programs.turn import TurnRequest, take_turn
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.needs import NO_NEEDS
from postroom.sandbox.shell import Shell

FOLDER = "reviewer"


def reviewing_program(name: str, arguments: Sequence[str], config: SandboxConfig) -> Program:
    """Return a program that may do anything in the sandbox, and only read outside it."""
    if not config.sandbox:
        arguments = [*program_for(name).read_only_arguments, *arguments]
    return program_for(name, arguments, repository=config.repository, is_sandboxed=config.sandbox)


@dataclass
class Reviewer:
    """Serves one review: a turn, and a second one if a test is not confirmed. It has no token for Postroom."""

    program: Program
    budget: Budget
    usage: Usage = NO_USAGE
    on_usage: Callable[[Usage], None] = lambda _: None
    """Gets the usage of the whole review so far, also during a turn."""
    _session: str | None = None
    _elapsed_s: float = 0

    def check_out(self, verifier: Verifier, commit: str, *, base: str) -> Shell:
        """Return a shell in a checkout that no author or check uses. A failed setup does not prevent the review."""
        own = verifier.in_other_workspace(FOLDER)
        if self._only_reads:
            own.workspace.checkout(commit, own.recipe)
        else:
            if own.workspace.wants_base_check(base):
                own.run(base, name="the base, to fill the reviewer's caches", only={})
            own.run(commit, name="the reviewer's checkout", only={})
        return replace(own.shell, area=own.workspace.area)

    def review(
        self, reproducer: Reproducer, shell: Shell, material: str, *, earlier: Sequence[Finding] = ()
    ) -> list[Finding]:
        """Return what has become of the `earlier` findings, and the new ones.

        A failure of the program is a finding too. Raise OSError if its workspace cannot be prepared.
        """
        recipe = reproducer.verifier.recipe
        with closing(ReviewSession(reproducer, shell, earlier)) as session:
            rules = session.list_rules(may_write=not self._only_reads)
            assessment = reproducer.checked.judge()
            rules += [task.describe_suite(check, assessment.outcome_of(check.name)) for check in reproducer.suites]
            rules.append(task.IN_LAST_MESSAGE.format(minutes=self.budget.minutes, form=ANSWER_FORM))
            prompt = "\n".join([*rules, material]) + task.describe_earlier(session.earlier)
            try:
                result = _conclude(self._ask(prompt, session, recipe), session)
            except (OSError, ValueError) as error:
                return [*session.earlier, *session.salvage(), failed_review(shell.sanitize(str(error)))]
            if result.feedback and self._has_budget:
                prompt = result.feedback if self._session else f"{prompt}\n{result.feedback}"
                reproducer.verifier.shell.log.announce("the reviewer gets one more turn")
                try:
                    message = self._ask(prompt, session, recipe)
                    if read_message(message):
                        result = _conclude(message, session)
                except (OSError, ValueError) as error:
                    reproducer.verifier.shell.log.announce(f"its first answer stands: {shell.sanitize(str(error))}")
            return [*session.earlier, *result.findings]

    @property
    def _only_reads(self) -> bool:
        return self.program.is_known and not self.program.is_sandboxed

    @property
    def _has_budget(self) -> bool:
        return self.usage.total_usd < self.budget.usd and self._elapsed_s < self.budget.minutes * 60

    def _ask(self, prompt: str, session: ReviewSession, recipe: Recipe) -> str:
        """Return the last message of a turn, or raise OSError or ValueError with the reason that there is none."""
        request = TurnRequest(
            prompt=prompt,
            directory=recipe.directory,
            needs=recipe.needs if self.program.is_sandboxed else NO_NEEDS,
            time_limit_s=math.ceil(self.budget.minutes * 60),
            elapsed_s=self._elapsed_s,
            budget_usd=self.budget.usd - self.usage.total_usd,
            session=self._session,
            spent=self.usage,
            variables={"POSTROOM_TOKEN": NO_TOKEN, **self.program.long_command_variables},
        )
        started_at = time.monotonic()
        with session.serving():
            turn = take_turn(
                session.shell, self.program, request, on_output=lambda parser: self.on_usage(self.usage + parser.usage)
            )
        self._elapsed_s += time.monotonic() - started_at
        result = turn.result
        self.usage += result.usage
        self._session = result.session
        if self.program.is_known and read_message(result.last_message):  # even if that request has spent the budget
            return result.last_message
        if turn.obstacle:
            raise OSError(turn.obstacle.failure)
        if turn.cutoff or not (result.succeeded and result.note):
            raise OSError(turn.cutoff or result.note or "it said nothing")
        return result.last_message.strip()


def _conclude(message: str, session: ReviewSession) -> Confirmation:
    if is_malformed(message):
        return Confirmation([failed_review("its answer is not valid JSON")], task.MALFORMED)
    answer = read_message(message)
    if not answer:
        return Confirmation([opinions.of_text(message)], "")
    tested = session.confirm(answer.with_tests)
    nothing = Finding("review_clean", output=opinions.shorten(answer.summary))
    return tested._replace(findings=[*tested.findings, *opinions.of_opinions(answer.opinions)] or [nothing])
