"""Choose the recipe, and learn the hosts that it needs. Both come from the base alone, and are remembered."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

from postroom.detect.model import Budget, Depth, PartResult, TrialOutcome, TrialRequest
from postroom.detect.remedies import describe_missing
from postroom.git.files import move_to_trash
from postroom.git.repository import Repository
from postroom.onboarding.dialog import Dialog
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.standalone.configuration import Configuration
from postroom.standalone.memory import RecipeMemory, Remembered
from postroom.standalone.model import CannotCheck
from postroom.standalone.transcript import Transcript
from postroom.verify.api import lock_workspace
from postroom.verify.causes import end_with_cause
from postroom.verify.ci_record import CiProofs, read_ids
from postroom.verify.evidence.model import Base
from postroom.verify.project import FILE
from postroom.verify.recipe import Recipe
from postroom.verify.recipe_sources import overrides_of
from postroom.verify.results import digest

SHOWN_LINES = 15


@dataclass(kw_only=True)
class RecipeChooser:
    """Takes the written commands, else those of the base's `.postroom.toml`, else the first guess that installs."""

    git: Repository
    base: Base
    recipe: Recipe
    """What the command line, the runner and the base's file say."""
    completes: bool
    """Whether a setup may be added to a written check."""
    learns_hosts: bool
    configuration: Configuration
    config: SandboxConfig
    environment: Environment
    folder: Path
    """Where outcomes are remembered."""
    dialog: Dialog
    progress: Callable[[str, str], None]
    transcript: Transcript
    approve: Callable[[str], None]
    """Gets what is about to run, and raises CannotCheck if the user does not allow that."""

    @property
    def searches(self) -> bool:
        return self.completes or not self.recipe.checks

    def choose(self, *, redetect: bool) -> Remembered:
        """Return the recipe to start with. Only its setup runs on the base, unless the user asks to `redetect`."""
        recipe = replace(self.recipe, ci=True)
        for typo in recipe.typos:
            self.dialog.warn(typo)
        change = CiProofs(self.config.data, self.config.repository, self.config.name).find_change(recipe)
        is_behind_ci = change is not None and (change.needs_proof or redetect)
        if not (self.searches or self.learns_hosts or is_behind_ci):
            return Remembered(self.base.commit, TrialOutcome(verdict="unproved", recipe=recipe, is_untried=True))
        if redetect:
            self._memory.forget_all()
        remembered = None if is_behind_ci else self._memory.recall(self.base.commit)
        chosen = remembered or self._run_trial("proof" if redetect else "setup")
        if self.searches:
            self._require_check(chosen.outcome)
        if chosen.outcome.reason:
            self.dialog.warn(chosen.outcome.reason)
        return chosen

    def find_better(self, failed: Remembered, problems: list[PartResult]) -> Remembered | None:
        """Try the other guesses on the base, unless that was done there. Return None if none works."""
        was_searched = failed.commit == self.base.commit and not failed.outcome.is_untried
        may_want_agent = self.dialog.may_ask and not failed.outcome.has_passed
        is_fixed = self.completes and self.recipe.written.setup is not None
        if is_fixed or not self.searches or (was_searched and not may_want_agent):
            return None
        better = self._run_trial("tests", replace(failed.outcome, results=problems))
        if not better.outcome.has_passed or better.outcome.recipe.entries == failed.outcome.recipe.entries:
            return None
        if better.outcome.reason:
            self.dialog.warn(better.outcome.reason)
        return better

    def add_hosts(self, chosen: Remembered, hosts: Collection[str]) -> Remembered:
        """Remember more hosts that the base has reached."""
        self.dialog.say(f"Setup and tests may also connect to {', '.join(sorted(hosts))}.")
        chosen = chosen._replace(outcome=replace(chosen.outcome, reached=sorted({*chosen.outcome.reached, *hosts})))
        self._memory.store(chosen)
        return chosen

    def _run_trial(self, depth: Depth, failed: TrialOutcome | None = None) -> Remembered:
        self.approve(f"the usual commands that install and test a project, on {self.base.name}")
        if self.searches:
            task = "Looking for the checks" if depth == "setup" else "Trying the likely commands"
        else:
            task = "Running setup" if depth == "setup" else "Proving the checks"
        self.dialog.say(f"{task} on {self.base.name} (the result is saved for next time):")
        request = TrialRequest(
            config=self.config,
            base=self.base.commit,
            commands=overrides_of(self.recipe) | {"ci": True},
            search="files" if self.searches else "none",
            learns_hosts=self.learns_hosts,
            proposes_extras=self.searches,
            is_quarantined=True,
            tries_preview=False,
            depth=depth,
        )
        hosts = self._memory.list_hosts() if self.learns_hosts else set()
        outcome = self._detect(request, failed, needs_empty_caches=self.learns_hosts and not hosts)
        if outcome.verdict == "impossible":
            raise CannotCheck(outcome.reason)
        for note in outcome.notes:
            self.dialog.say(note)
        for result in outcome.results:
            if result.step and (advice := describe_missing(result, packages=[])):
                self.dialog.say(advice)
        outcome = replace(outcome, reached=sorted(hosts.union(outcome.reached)))
        if outcome.reached:
            self.dialog.say(f"Setup and tests may connect to {', '.join(outcome.reached)}.")
        if outcome.verdict == "blind":  # the change's own evidence has to show what its tests run
            outcome = replace(outcome, recipe=replace(outcome.recipe, unchecked=self.recipe.unchecked))
        chosen = Remembered(self.base.commit, outcome)
        if outcome.has_passed or outcome.verdict == "red":
            self._memory.store(chosen)
        return chosen

    def _detect(self, request: TrialRequest, failed: TrialOutcome | None, *, needs_empty_caches: bool) -> TrialOutcome:
        """Run a trial in the check workspace, so that the change finds it set up."""
        from postroom.detect.api import detect  # slow to load, and seldom needed
        from postroom.detect.steps import TrialProgress

        def ask(commands: str) -> bool:
            self.approve(commands)
            return True

        progress = TrialProgress(self.progress, ask)
        progress.transcript = self.transcript
        agent = None
        if self.dialog.may_ask:
            from postroom.standalone.setup_agent import find_agent

            agent = find_agent(self.configuration, self.config, self.dialog)
        if agent:
            progress.offer_agent = lambda outcome: not self.transcript.withheld and agent.offer(outcome)
            request = replace(request, budget=Budget())
        with self.dialog.waiting("preparing the workspace"), lock_workspace(self.config, is_quarantined=True) as folder:
            if needs_empty_caches:
                move_to_trash(folder)
            folder.mkdir(exist_ok=True)
            outcome = detect(request, self.environment, agent, scratch=folder, progress=progress, failed=failed)
            move_to_trash(folder / "agent")
        if agent:
            agent.show_proposal(outcome)
        return outcome

    def _require_check(self, outcome: TrialOutcome) -> None:
        """Raise CannotCheck if nothing was found. The change may repair a failing check, or add the first real test."""
        if outcome.has_passed or outcome.verdict == "red" or any(result.awaits_tests for result in outcome.results):
            return
        for result in outcome.results:
            if result.output:
                self.dialog.quote(end_with_cause(result.output, SHOWN_LINES))
        for advice in self.transcript.login_advice:
            self.dialog.say(advice)
        hint = f"postroom verify --setup COMMAND --check COMMAND  # or commit a {FILE} to the base"
        raise CannotCheck(f"on {self.base.name}, {outcome.reason}", hint=hint)

    @cached_property
    def _memory(self) -> RecipeMemory:
        """Its file changes with the settings and with the checks of the base's CI, but not with a manifest."""
        sources = self.git.records("ls-tree", "-r", "--full-tree", self.base.commit, "--", FILE)
        if read_ids(self.git, self.base.commit, ()):
            from postroom.detect.ci_history import digest_checks  # slow to load

            sources.append(digest_checks(self.git, self.base.commit))
        if self.config.install_tools:
            sources.append("conda-forge")
        sources += self.config.registry_logins
        key = digest(
            sources,
            overrides_of(self.recipe),
            self.completes,
            self.learns_hosts,
            self.config.sandbox,
            self.config.wrapper,
        )
        return RecipeMemory(self.folder / f"{key}.json", self.recipe)
