"""The rules' guess. The first proposals of all parts are tried together, so that a right guess needs one setup."""

import textwrap
from collections.abc import Sequence
from dataclasses import replace

from postroom.checking.detect import hook
from postroom.checking.detect.choice import Choice
from postroom.checking.detect.ci.commands import ResolvedJob
from postroom.checking.detect.combination import NamedCheck, name_checks
from postroom.checking.detect.proof import ci_steps
from postroom.checking.detect.proof.account import list_files
from postroom.checking.detect.proof.base import describe_failure, has_stopped_at_linter, recipe_of, tally_of
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.detect.proposals import CheckProposer
from postroom.checking.detect.remedies import as_sentence, describe_missing, find_error, find_failed_download
from postroom.checking.recipes.recipe import Recipe, setup_of
from postroom.core.checks import MAX_CHECKS, Check

MAX_SHOWN_COMMAND = 120


class JobEditsTests(Exception):
    """A job of CI does not run the tests as they are, so that nothing of it can be used."""

    def __init__(self, job: ResolvedJob, paths: list[str]) -> None:
        super().__init__(f"The {job.definition.title} is not used, since it edits tests: {list_files(paths)}.")
        self.job = job


class Guess:
    """Tries proposals until each part has a check or none is left, and then keeps the linters that work."""

    def __init__(
        self, prover: Prover, proposer: CheckProposer, choices: Sequence[Choice], *, own_hook: Check | None
    ) -> None:
        self._prover = prover
        self._steps = prover.steps
        self._proposer = proposer
        self._choices = choices
        self._hook = own_hook
        self._dropped: set[tuple[str, str]] = set()
        """The folder and the command of each linter that does not work."""
        self.left_out: dict[str, str] = {}
        self.notes: list[str] = []

    def find_checks(self) -> list[Check]:
        depth = self._steps.request.depth
        if self._set_up():
            if depth == "setup":
                return self._recipe().checks
            if depth == "proof":
                self._prover.base.run(self._recipe())
        for choice in self._choices:
            while choice.is_open:
                self._try(choice)
        while self._set_up():
            if depth == "tests" or not self._drop_unfit():
                return self._recipe().checks
        return []

    def _drop_unfit(self) -> bool:
        """Drop the further checks that do not work, and return whether there were any."""
        recipe = self._recipe()
        entries = {check.name: entry for check, entry in zip(recipe.checks, self._entries(), strict=True)}
        base = self._prover.base.run(recipe)
        for run in base.runs:
            entry = entries[run.check.name]
            if entry.is_test:
                continue
            if run.has_failed:
                error = find_error(run.result.command.tail)
                self._drop(entry, f"it fails on the base, with output that cannot be compared: {error}")
                if advice := describe_missing(describe_failure("", run.result), packages=[]):
                    self.notes.append(advice)
            elif run.edits:
                self._drop(entry, "it changes files when it runs on the base")
            elif run.check.name == hook.NAME and run.result.report:
                self._drop(entry, "it would run the tests a second time")
            elif run.check.name != hook.NAME and self._prover.judge_check(recipe, base, run.check).verdict == "blind":
                self._drop(entry, "it was not seen to fail on broken code")
            if run.edits:  # the later ones have seen its edits
                break
        return self._recipe() != recipe

    def _set_up(self) -> bool:
        """Replace or drop the checks whose setups fail, until all pass. Return whether a part has a check left."""
        while any(choice.check for choice in self._choices):
            entries = self._entries()
            recipe = self._recipe()
            failures = [] if self._prover.base.has_set_up(recipe) else self._steps.set_up(recipe)
            if not failures:
                return True
            setup, failure = failures[0]  # a later one may have failed for the lack of this one
            if error := find_failed_download(describe_failure("", failure)):
                self._steps.progress.report("warning", f"A download has failed: {error}")
            else:
                error = find_error(failure.command.tail)
                command = textwrap.shorten(setup.setup, MAX_SHOWN_COMMAND, placeholder=" …")
                self._steps.progress.report("warning", f"The setup `{command}` has failed: {error}")
            owners = [choice for choice in self._choices if choice.check and setup_of(choice.check) == setup]
            for choice in owners:
                choice.record_failed_setup(describe_failure(choice.part.name, failure))
            for entry in entries:
                if not owners and setup_of(entry.check) == setup:
                    self._drop(entry, f"its setup fails: {find_error(failure.command.tail)}")
        return False

    def _try(self, choice: Choice) -> None:
        self._set_up()
        if not choice.is_open:
            return
        name = next(entry.check.name for entry in self._entries() if replace(entry.check, name="") == choice.check)
        recipe = self._recipe()
        base = self._prover.base.run(recipe, only=name)
        edited = sorted(self._prover.survey.test_files.keys() & (base.modified | base.edits))
        is_from_job = any(origin for check, origin in choice.options.tests if check == choice.check)
        if edited and is_from_job and choice.options.job:
            raise JobEditsTests(choice.options.job, edited)
        tally = tally_of(base.results[name])
        if has_stopped_at_linter(base.results[name]):
            result = describe_failure(choice.part.name, base.results[name])
        else:
            result = self._prover.judge_part(recipe, base, choice.part)
        if result.step:
            error = find_error(result.messages or result.output)
            self._steps.progress.report("warning", as_sentence(f"{result.reason}: {error}"))
        choice.record(base.checks[0], result, has_run_tests=bool(tally and tally.passed and tally.failing))

    def _drop(self, entry: NamedCheck, reason: str) -> None:
        self._dropped.add((entry.check.directory, entry.check.command))
        if entry.step:
            self.left_out[ci_steps.name_of(entry.step)] = reason
        else:
            self.notes.append(f"`{entry.check.name}` is left out, since {reason}")

    def _recipe(self) -> Recipe:
        return recipe_of(*(entry.check for entry in self._entries()))

    def _entries(self) -> list[NamedCheck]:
        """Return the present checks. Tests come first, since linters rely on their setups.

        The proof names the steps of CI that find no room.
        """
        entries = [NamedCheck(choice.part.name, choice.check, is_test=True) for choice in self._choices if choice.check]
        for choice in self._choices:
            if linter := choice.red_linter:
                entries.append(NamedCheck(choice.part.name, linter, step=linter.command))
            for step, check in self._proposer.linters(choice.options, choice.check):
                entries.append(NamedCheck(choice.part.name, check, step=step))
        if self._hook and self._hook.command and not hook.is_among(entry.check for entry in entries):
            entries.append(NamedCheck(self._choices[0].part.name, self._hook))
        kept = [
            entry
            for entry in entries
            if entry.is_test or (entry.check.directory, entry.check.command) not in self._dropped
        ]
        return name_checks(kept)[:MAX_CHECKS]
