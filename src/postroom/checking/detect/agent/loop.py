"""Give the agent turns until its recipe is proved, it gives up, or its budget is spent."""

import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from postroom.checking.detect.agent import task
from postroom.checking.detect.agent.tool import RecipeTool
from postroom.checking.detect.agent_protocol import AgentTurn
from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.recipes.project import FILE, MAX_BYTES
from postroom.core.scratch import ScratchFolder
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.channel import Channel, Request
from postroom.sandbox.model import Interrupted

MAX_TURNS = 8
POLL_S = 0.1


class AgentLoop:
    """In the sandbox, the agent calls the proof during its turn. In any case, a new recipe is proved after it."""

    def __init__(self, prover: Prover, guessed: TrialOutcome, known: TrialOutcome | None) -> None:
        steps = prover.steps
        assert steps.agent
        assert steps.request.budget
        self._prover = prover
        self._steps = steps
        self._agent = steps.agent
        self._budget = steps.request.budget
        self._guessed = guessed
        self._known = known
        self._turns: list[AgentTurn] = []
        self._started_at = time.monotonic()
        steps.isolation.config = replace(steps.isolation.config, install_tools=True)  # the offer has said so
        self._shell = steps.open_second_checkout()
        self._checkout = UntrustedFolder(self._shell.area.root)
        self._checkout.write(FILE, task.render_guess(guessed).encode())
        self._tool = RecipeTool(prover, self._read_recipe, guessed)

    @property
    def caveats(self) -> list[str]:
        """The agent's closing messages, of which an earlier one may name a workaround that is still there."""
        return list(dict.fromkeys(turn.message for turn in self._turns if turn.message))

    def run(self) -> TrialOutcome | None:
        """Return the agent's best recipe, if it works and is no worse than the guess."""
        with ScratchFolder("detect") as folder:
            channel = Channel(Path(folder).resolve(), "recipe") if self._steps.request.config.sandbox else None
            try:
                ending = self._converse(channel)
            finally:
                self._save_recipes()
        spent = self._spent()
        has_cost = any(turn.cost_usd is not None for turn in self._turns)
        cost = f"cost ${spent.usd:.2f}" if has_cost else "reported no cost"
        self._steps.notes.append(f"The agent took {spent.minutes:.0f} min, and {cost}. {ending}".strip())
        last = self._tool.last
        if last is not self._guessed and last is not self._tool.best:
            reason = last.reason or f"it gives no better preview: {last.preview_gap}".splitlines()[0]
            self._steps.notes.append(f"The agent's last recipe is not used: {reason}")
        return self._tool.best

    def _read_recipe(self) -> bytes:
        return self._checkout.read(FILE, MAX_BYTES + 1) if self._checkout.is_file(FILE) else b""

    def _save_recipes(self) -> None:
        """Keep the best recipe, and one that still lacks its proof, in case `init` is interrupted."""
        contents = [self._tool.best_content]
        if self._tool.has_news:
            contents.append(self._read_recipe())
        recipes = [content.decode(errors="replace") for content in contents if content]
        if recipes:
            self._steps.journal.caveats = self.caveats
            self._steps.journal.keep_agent_recipes(recipes)

    def _converse(self, channel: Channel | None) -> str:
        """Return why the agent was stopped, or "" if it has ended by itself."""
        command = channel.command if channel else None
        first_prompt = task.write_task(self._prover, self._guessed, self._known, budget=self._budget, command=command)
        prompt = first_prompt
        for _ in range(MAX_TURNS):
            turn = self._take_turn(prompt, channel)
            self._turns.append(turn)
            has_news = self._tool.has_news
            outcome = self._tool.prove() if has_news else self._tool.last
            if min(self._remaining()) <= 0:
                return "Its budget is spent; --agent-usd and --agent-minutes raise it."
            if turn.failure:
                return f"It stopped with an error: {turn.failure}"
            if not has_news or (outcome.is_complete and not outcome.preview_gap):
                return ""
            prompt = f"Postroom has tried your {FILE}. Correct it if you can.\n\n{task.describe(outcome)}"
            if not turn.session:
                prompt = f"{first_prompt}\n\n# Since then\n\n{prompt}"
        return f"It was stopped after {MAX_TURNS} turns."

    def _take_turn(self, prompt: str, channel: Channel | None) -> AgentTurn:
        progress = self._steps.progress
        progress.report("part", f"asking {self._agent.name}")
        shell = self._shell
        if channel:
            shell = replace(shell, area=shell.area._replace(writable=[*shell.area.writable, channel.folder]))
        with ThreadPoolExecutor(1) as executor:
            turn = executor.submit(
                self._agent.take_turn,
                shell,
                prompt,
                session=self._turns[-1].session if self._turns else None,
                budget=self._remaining(),
                show=progress.show_agent,
            )
            while channel and wait([turn], POLL_S).not_done:
                with suppress(OSError):  # if the agent damages the folder, its recipe is proved after the turn
                    if request := channel.take():
                        channel.answer(request, self._serve(request, channel, turn))
            return turn.result()

    def _serve(self, request: Request, channel: Channel, turn: Future[AgentTurn]) -> str:
        """Work until the agent has moved on. The proof of its present recipe is needed even then."""
        recipe = self._tool.read()

        def find_cancellation() -> str | None:
            with suppress(OSError):  # if the agent damages the folder, the call runs to its end
                channel.show_status(self._steps.progress.status)
                has_moved_on = turn.done() or channel.waiting()
                if has_moved_on and (request.arguments != ["prove"] or self._tool.read() != recipe):
                    return "a newer call has replaced this one"
            return None

        try:
            with self._steps.cancelled_by(find_cancellation):
                answer = self._tool.call(request.arguments)
        except Interrupted as reason:
            return f"Cancelled: {reason}"
        return f"{answer}\n[{max(self._remaining().minutes, 0):.0f} minutes are left]"

    def _spent(self) -> Budget:
        minutes = (time.monotonic() - self._started_at) / 60
        return Budget(usd=sum(turn.cost_usd or 0 for turn in self._turns), minutes=minutes)

    def _remaining(self) -> Budget:
        spent = self._spent()
        return Budget(usd=self._budget.usd - spent.usd, minutes=self._budget.minutes - spent.minutes)
