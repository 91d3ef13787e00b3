"""Choose the recipe, and learn the hosts that it needs. Both come from the base alone, and are remembered."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from postroom.checking.change.check import CheckedChange
from postroom.checking.change.verification import lock_workspace
from postroom.checking.configuration import Configuration
from postroom.checking.detect.memory import RecipeMemory, Remembered
from postroom.checking.detect.model import Budget, Depth, PartResult, TrialOutcome, TrialRequest
from postroom.checking.detect.remedies import describe_missing
from postroom.checking.findings import Base
from postroom.checking.outcome import CannotCheck
from postroom.checking.recipes.ci_record import CiProofs, read_ids
from postroom.checking.recipes.project import FILE
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import overrides_of, with_findings
from postroom.core.checks import Check
from postroom.core.dialog import Dialog
from postroom.core.fingerprint import digest
from postroom.core.folders import move_to_trash
from postroom.git.repository import Repository
from postroom.sandbox.causes import end_with_cause
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.transcript import Transcript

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
    is_own_work: bool
    learns_hosts: bool
    configuration: Configuration
    redetect: bool
    config: SandboxConfig
    environment: Environment
    dialog: Dialog
    progress: Callable[[str, str], None]
    transcript: Transcript
    approve: Callable[[str], None]
    """Gets what is about to run, and raises CannotCheck if the user does not allow that."""
    _chosen: Remembered = field(init=False)
    _has_searched: bool = False
    _has_added_hosts: bool = False

    @property
    def searches(self) -> bool:
        return not self.recipe.checks or (self.completes and self.recipe.written.setup is None)

    @property
    def outcome(self) -> TrialOutcome:
        """What to check the change with, after `choose`. A dropped check keeps its setup, as stored results had it."""
        outcome = self._chosen.outcome
        recipe = replace(outcome.recipe, base=self.base.commit)
        for check in recipe.checks:
            if outcome.dropped.get(_identify(check)) == self.base.commit:
                recipe = recipe.with_check(replace(check, command=""))
        return replace(outcome, recipe=recipe)

    def choose(self) -> None:
        """Find the recipe to start with. Only its setup runs on the base, unless the user asks to `redetect`."""
        recipe = with_findings(self.recipe, ci=True)
        for warning in self.recipe.warnings:
            self.dialog.warn(warning)
        change = CiProofs(self.config.data, self.config.repository, self.config.name).find_change(recipe)
        is_behind_ci = change is not None and (change.needs_proof or self.redetect)
        self._chosen = Remembered(self.base.commit, TrialOutcome(verdict="unproved", recipe=recipe, is_untried=True))
        if not (self.searches or self.learns_hosts or is_behind_ci):
            return
        if self.redetect:
            self._memory.forget_all()
        remembered = None if is_behind_ci else self._memory.recall(self.base.commit)
        self._chosen = remembered or self._run_trial("proof" if self.redetect else "setup")
        if self.searches:
            self._require_check(self.outcome)
        if self.outcome.reason:
            self.dialog.warn(self.outcome.reason)

    @property
    def may_find_better(self) -> bool:
        """Whether other guesses are still to be tried on this base, or the agent is to be offered."""
        was_searched = self._chosen.commit == self.base.commit and not self.outcome.is_untried
        may_want_agent = self.dialog.may_ask and not self.outcome.has_passed
        return self.searches and not self._has_searched and (may_want_agent or not was_searched)

    def find_better(self, problems: list[PartResult]) -> bool:
        """Try the guesses on the base, apart from those with known `problems`. Return whether another one works."""
        self._has_searched = True
        failed = self._chosen.outcome
        better = self._run_trial("tests", replace(failed, results=problems))
        if not better.outcome.has_passed or better.outcome.recipe.entries == failed.recipe.entries:
            return False
        if better.outcome.reason:
            self.dialog.warn(better.outcome.reason)
        self._chosen = better
        self._has_added_hosts = False
        return True

    def reject_if_tampering(self) -> None:
        """Let the base show whether the guess edits tests, and take another one if so, or raise CannotCheck."""
        self._has_searched = True
        self._chosen = self._run_trial("tests")
        self._require_check(self.outcome)

    def add_hosts(self, checked: CheckedChange) -> bool:
        """Return whether the base needs a host that the change was refused. That is asked once for each recipe."""
        if self._has_added_hosts or not (self.learns_hosts and checked.verification.failures):
            return False
        from postroom.checking.standalone.failures import learn_hosts  # slow to load

        self._has_added_hosts = True
        if hosts := learn_hosts(checked):
            self.dialog.say(f"Setup and tests may also connect to {', '.join(sorted(hosts))}.")
            self._update(reached=sorted(hosts.union(self.outcome.reached)))
        return bool(hosts)

    def keep_only(self, checks: list[Check]) -> None:
        """Remember that the other checks do not work on this base."""
        if dropped := [_identify(check) for check in self.outcome.recipe.checks if check not in checks]:
            self._update(dropped=self.outcome.dropped | dict.fromkeys(dropped, self.base.commit))

    def _update(self, **findings: Any) -> None:
        self._chosen = self._chosen._replace(outcome=replace(self._chosen.outcome, **findings))
        self._memory.store(self._chosen)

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
            recipe=with_findings(self.recipe, ci=True),
            search="files" if self.searches else "none",
            learns_hosts=self.learns_hosts,
            is_quarantined=True,
            tries_preview=False,
            depth=depth,
        )
        earlier = self._memory.list_all() if self.learns_hosts else []
        hosts = {host for _, outcome in earlier for host in outcome.reached}  # a cached download hides its host
        outcome = self._detect(request, failed, needs_empty_caches=self.learns_hosts and not hosts)
        if outcome.verdict == "impossible":
            raise CannotCheck(outcome.reason)
        for note in outcome.notes:
            self.dialog.say(note)
        for result in outcome.results:
            if result.step and (advice := describe_missing(result, packages=[])):
                self.dialog.say(advice)
        outcome = replace(outcome, reached=sorted(hosts.union(outcome.reached)), dropped=self.outcome.dropped)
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
        from postroom.checking.detect.detection import detect  # slow to load, and seldom needed
        from postroom.checking.detect.steps import TrialProgress

        def ask(commands: str) -> bool:
            self.approve(commands)
            return True

        def offer_agent(outcome: TrialOutcome) -> bool:
            return agent is not None and not self.transcript.withheld and agent.offer(outcome)

        progress = TrialProgress(self.progress, ask, offer_agent, self.transcript)
        agent = None
        if self.dialog.may_ask:
            from postroom.checking.standalone.setup_agent import find_agent

            agent = find_agent(self.configuration, self.config, self.dialog)
        if agent:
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
        for advice in (*outcome.missing, *self.transcript.login_advice):
            self.dialog.say(advice)
        hint = f"postroom verify --setup COMMAND --check COMMAND  # or commit a {FILE} to the base"
        if self.is_own_work:
            hint = f"postroom verify --local  # if your tests run in this clone. Or else: {hint}"
        raise CannotCheck(f"on {self.base.name}, {outcome.reason}", hint=hint)

    @cached_property
    def _memory(self) -> RecipeMemory:
        """Its file changes with the settings and with the checks of the base's CI, but not with a manifest."""
        sources = self.git.records("ls-tree", "-r", "--full-tree", self.base.commit, "--", FILE)
        if read_ids(self.git, self.base.commit, ()):
            from postroom.checking.detect.ci_history import digest_checks  # slow to load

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
        return RecipeMemory(self.config, key)


def _identify(check: Check) -> str:
    """Return a key for a further check that stays the same beside another guess for the tests."""
    return digest(check.directory, check.prepare, check.command)
