"""Perform `postroom rehearse`: find the repository, ask the user, run the steps, clean up and report."""

import asyncio
import json
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from importlib.metadata import version
from pathlib import Path
from typing import Literal

from postroom.core.dialog import Dialog
from postroom.core.settings import Settings
from postroom.errors import Conflict, Invalid, PostroomError
from postroom.forges import http
from postroom.forges.connect import connect
from postroom.forges.errors import BadToken, ForgeError
from postroom.unattended.onboarding.options import Options
from postroom.unattended.rehearsal.environment import open_environment
from postroom.unattended.rehearsal.steps import RehearsalSteps, Skipped
from postroom.unattended.rehearsal.target import Target, find_target
from postroom.unattended.rehearsal.traffic import Traffic

Outcome = Literal["passed", "skipped", "failed"]
MARKS = {"passed": "✓", "skipped": "!", "failed": "✗"}
CLEAN_UP = "clean-up"


@dataclass(frozen=True, kw_only=True)
class Result:
    """How one step has ended."""

    step: str
    outcome: Outcome
    text: str
    seconds: float


@dataclass(frozen=True, kw_only=True)
class Rehearsal:
    """One call of the command, with its dialog and its report file."""

    dialog: Dialog
    report: Path | None = None
    is_agreed: bool = False
    """Whether the caller has asked already."""

    def run(self, folder: Path, options: Options, settings: Settings) -> bool:
        """Return whether it has passed. Nothing is written before the user has agreed; raise PostroomError."""
        try:
            target = find_target(folder, options, settings, self.dialog)
            self._agree(target)
            return self._perform(target)
        except BadToken as error:  # such as a variable that only the daemon has
            raise PostroomError(str(error), hint="postroom rehearse --token-file FILE") from None
        except ForgeError as error:
            raise PostroomError(str(error), hint=error.hint or None) from None

    def _agree(self, target: Target) -> None:
        location = target.location
        pushed = f"a branch in {location.fork}" if location.fork else "two branches"
        rows = [
            ("token", f"from {target.credential.origin}"),
            ("creates", f"a label, an issue, {pushed}, a pull request, comments and a failed commit status"),
            ("leaves", "the issue and the pull request, both closed. Nothing is merged. Watchers are notified."),
            ("costs", "nothing: the agent is a script. Your clone, data and settings are not changed."),
            (
                "takes",
                "about five minutes, because of the rate limit"
                if location.url == "https://gitlab.com"
                else "about a minute",
            ),
        ]
        self.dialog.show(f"Rehearsing with {location.repository} on {location.url}", rows)
        if not (self.is_agreed or self.dialog.yes or self.dialog.confirm("Go on?", default=False)):
            raise Conflict("not confirmed, so nothing was changed", hint="repeat the command with --yes")
        self.dialog.say()
        try:
            if self.report:
                self.report.open("a").close()
        except OSError as error:
            raise Invalid(f"the report cannot be written to {self.report}: {error.strerror}") from None

    def _perform(self, target: Target) -> bool:
        results: list[Result] = []
        forge = connect(target.location, target.credential.token)
        with open_environment() as environment:
            traffic = Traffic(environment.folder)
            http.tap.set(traffic.exchange)
            steps = RehearsalSteps(environment, target, forge)
            with asyncio.Runner() as loop:
                try:
                    for step, act in steps.by_name.items():
                        results.append(self._run_step(loop, step, act))
                        if results[-1].outcome == "failed" and not (step == "token" and steps.has_begun):
                            break  # after a token that is too narrow, the other steps name what it lacks
                finally:
                    if steps.has_begun:
                        results.append(self._run_step(loop, CLEAN_UP, steps.clean_up))
                    loop.run(forge.aclose())
                    self._write_report(target, traffic, results)
        outcomes = {each.step: each.outcome for each in results}
        has_passed = "failed" not in outcomes.values() and outcomes["pull request"] == "passed"
        self._conclude(results, has_passed=has_passed)
        return has_passed

    def _run_step(self, loop: asyncio.Runner, step: str, act: Callable[[], Awaitable[str]]) -> Result:
        async def attempt() -> tuple[Outcome, str]:
            try:
                return "passed", await act()
            except Skipped as reason:
                return "skipped", str(reason)
            except (ForgeError, PostroomError) as error:
                return "failed", f"{error}. {error.hint}" if error.hint else str(error)
            except OSError as error:
                return "failed", str(error)

        started = time.monotonic()
        with self.dialog.waiting(step):
            outcome, text = loop.run(attempt())
        said = f"skipped: {text}" if outcome == "skipped" else text
        self.dialog.show("", [("", f"{MARKS[outcome]} {step}: {said}")])
        return Result(step=step, outcome=outcome, text=text, seconds=round(time.monotonic() - started, 1))

    def _conclude(self, results: list[Result], *, has_passed: bool) -> None:
        skipped = ", ".join(each.step for each in results if each.outcome == "skipped")
        words = [f"The rehearsal has {'passed' if has_passed else 'failed'}"]
        words[0] += f" after {sum(each.seconds for each in results):.0f} s."
        words += [f"Skipped, and so not proved: {skipped}."] * bool(skipped)
        if (results[-1].step, results[-1].outcome) == (CLEAN_UP, "failed"):
            words.append("The next rehearsal cleans up what is left.")
        if self.report:
            words.append(f"The report is in {self.report}.")
        elif any(each.outcome == "failed" for each in results):
            words.append("For a bug report: postroom rehearse --report FILE")
        self.dialog.say()
        self.dialog.say(" ".join(words))

    def _write_report(self, target: Target, traffic: Traffic, results: list[Result]) -> None:
        if not self.report:
            return
        location, censor = target.location, traffic.censor
        steps = [
            {"step": each.step, "outcome": each.outcome, "seconds": each.seconds}
            | ({} if each.outcome == "passed" else {"reason": censor.sentence(each.text)})
            for each in results
        ]
        content = {
            "postroom": version("postroom"),
            "forge": location.kind,
            "is_self_hosted": location.url not in ("https://github.com", "https://gitlab.com"),
            "has_fork": bool(location.fork),
            "steps": steps,
            "requests": traffic.entries(),
        }
        self.report.write_text(json.dumps(content, indent=1, ensure_ascii=False) + "\n", encoding="utf-8")
