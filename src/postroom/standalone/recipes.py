"""Choose the recipe, and learn the hosts that it needs. Both come from the base alone, and are remembered."""

import json
import re
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, fields, replace
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

from postroom.core.files import write_atomically
from postroom.detect.model import TrialOutcome, TrialRequest
from postroom.git.files import delete
from postroom.git.repository import Repository
from postroom.onboarding.dialog import Dialog
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.standalone.model import CannotCheck
from postroom.verify.api import lock_workspace
from postroom.verify.ci_record import CI_PATHS, CiProofs
from postroom.verify.evidence.model import Base
from postroom.verify.project import COMMAND_SETTINGS, FILE, Project
from postroom.verify.recipe import Recipe
from postroom.verify.recipe_sources import overrides_of, with_findings
from postroom.verify.results import KEEP_FAILURE_S, KEEP_PASS_S, digest
from postroom.verify.setups import is_manifest

SHOWN_LINES = 15
_NOT_FOUND = re.compile(r"\A/bin/sh: (line )?(\d+: )?[\w.-]+: (command )?not found\Z")
_DEFINITIONS = (FILE, *CI_PATHS)
"""With the manifests, these are what a recipe is derived from."""


class ChosenRecipe(NamedTuple):
    """A recipe, with the hosts that it has reached on the base."""

    recipe: Recipe
    hosts: list[str]
    is_from_earlier_base: bool = False
    awaits_tests: bool = False
    """Whether its checks pass on broken code, since no test of the base imports any."""


@dataclass(kw_only=True)
class RecipeChooser:
    """Takes the written commands, else those of the base's `.postroom.toml`, else those that a trial finds."""

    git: Repository
    base: Base
    recipe: Recipe
    """What the command line, the runner and the base's file say."""
    completes: bool
    """Whether a trial may add setup to a written check."""
    learns_hosts: bool
    config: SandboxConfig
    environment: Environment
    folder: Path
    """Where trials are remembered."""
    dialog: Dialog
    approve: Callable[[str], None]
    """Gets what is about to run, and raises CannotCheck if the user does not allow that."""

    def choose(self, *, redetect: bool) -> ChosenRecipe:
        recipe = replace(self.recipe, ci=True)
        for typo in recipe.typos:
            self.dialog.warn(typo)
        searches = self.completes or not recipe.checks
        change = CiProofs(self.config.data, self.config.repository, self.config.name).find_change(recipe)
        if change and (change.needs_proof or redetect):
            self.dialog.say(f"CI has changed since the checks were proved: {', '.join(change.paths)}.")
            redetect = True
        elif not (searches or self.learns_hosts):
            return ChosenRecipe(recipe, [])

        remembered = None if redetect else self._recall()
        commit, outcome = remembered or (self.base.commit, self._run_trial(searches=searches))
        if searches:
            self._require_check(outcome)
        recipe = replace(outcome.recipe, base=recipe.base)
        awaits_tests = searches and _awaits_tests(outcome)
        if awaits_tests:  # the change's own evidence has to show what its tests run
            recipe = replace(recipe, unchecked=self.recipe.unchecked)
        if not remembered and outcome.verdict != "no_setup":
            self._remember(outcome)
        if outcome.verdict != "proved":
            self.dialog.warn(outcome.reason)
        return ChosenRecipe(
            recipe, outcome.reached, is_from_earlier_base=commit != self.base.commit, awaits_tests=awaits_tests
        )

    def _run_trial(self, *, searches: bool) -> TrialOutcome:
        """Run a trial in the emptied check workspace, so that the change finds it set up."""
        from postroom.detect.api import detect  # slow to load, and seldom needed
        from postroom.detect.remedies import describe_missing
        from postroom.detect.steps import TrialProgress

        def ask(commands: str) -> bool:
            self.approve(commands)
            return True

        self.approve(f"the usual commands that install and test a project, on {self.base.name}")
        request = TrialRequest(
            config=self.config,
            base=self.base.commit,
            commands=overrides_of(self.recipe) | {"ci": True},
            search="files" if searches else "none",
            learns_hosts=self.learns_hosts,
            proposes_extras=searches,
            is_quarantined=True,
            tries_preview=False,
        )
        task = "Learning which hosts the checks need" if self.learns_hosts else "Proving the checks"
        if searches:
            task = "Looking for the checks"
        self.dialog.say(f"{task} on {self.base.name} (the result is saved for next time):")
        progress = TrialProgress(self.dialog.progress, ask)
        with self.dialog.waiting("preparing the workspace"), lock_workspace(self.config, is_quarantined=True) as folder:
            delete(folder)
            folder.mkdir()
            outcome = detect(request, self.environment, None, scratch=folder, progress=progress)
        if outcome.verdict == "impossible":
            raise CannotCheck(outcome.reason)
        for note in outcome.notes:
            self.dialog.say(note)
        for result in outcome.results:
            if result.step and (advice := describe_missing(result, packages=[])):
                self.dialog.say(advice)
        if outcome.reached:
            self.dialog.say(f"Setup and tests may connect to {', '.join(outcome.reached)}.")
        return outcome

    def _require_check(self, outcome: TrialOutcome) -> None:
        """Raise CannotCheck if nothing was found. The change may repair a failing check, or add the first real test."""
        is_mistyped = self.completes and any(_NOT_FOUND.search(result.output) for result in outcome.results)
        if outcome.has_passed or _awaits_tests(outcome) or (outcome.verdict == "red" and not is_mistyped):
            return
        for result in outcome.results:
            if result.output:
                self.dialog.quote("\n".join(result.output.splitlines()[-SHOWN_LINES:]))
        hint = f"postroom verify --setup COMMAND --check COMMAND  # or commit a {FILE} to the base"
        if self.completes and outcome.verdict in ("blind", "unsound"):
            hint = "give --check a command that runs the tests on this checkout's code, and exits with their result"
        raise CannotCheck(f"on {self.base.name}, {outcome.reason}", hint=hint)

    def _recall(self) -> tuple[str, TrialOutcome] | None:
        """Return the commit and the outcome of an earlier trial that still holds."""
        with suppress(OSError, ValueError, TypeError, KeyError):  # missing, or of another release
            commit, values = json.loads(self._file.read_text())
            if "recipe" not in values:
                values = self._upgrade(values)
            outcome = TrialOutcome.from_json(values)
            age_s = time.time() - self._file.stat().st_mtime
            if any(result.step for result in outcome.results):  # the base or the machine may have been repaired
                holds = commit == self.base.commit and age_s < KEEP_FAILURE_S
            else:
                holds = age_s < KEEP_PASS_S
            if holds:
                return commit, outcome
        return None

    def _upgrade(self, values: dict[str, Any]) -> dict[str, Any]:
        """Convert an outcome that release 0.6 has stored, in which each setting is a field of its own."""
        project = Project.of({name: values[name] for name in COMMAND_SETTINGS if values.get(name)})
        findings = {name: value for name, value in vars(project).items() if value}
        if project.checks:
            findings |= {"setup": None, "check": None}
        recipe = with_findings(self.recipe, **findings, ci=True)
        kept = {field.name: values[field.name] for field in fields(TrialOutcome) if field.name in values}
        return kept | {"recipe": recipe.as_json()}

    def _remember(self, outcome: TrialOutcome) -> None:
        write_atomically(self._file, json.dumps([self.base.commit, outcome.as_json()]))
        for file in self.folder.iterdir():
            if file.stat().st_mtime < time.time() - KEEP_PASS_S:
                file.unlink()

    @cached_property
    def _file(self) -> Path:
        """Its name changes with the settings, and with the base's manifests and CI."""
        sources = []
        for entry in self.git.records("ls-tree", "-r", self.base.commit):
            path = entry.partition("\t")[2]
            if path.startswith(_DEFINITIONS) or is_manifest(path):
                sources.append(entry)
        if self.config.install_tools:
            sources.append("conda-forge")
        key = digest(
            sources,
            overrides_of(self.recipe),
            self.completes,
            self.learns_hosts,
            self.config.sandbox,
            self.config.wrapper,
        )
        return self.folder / f"{key}.json"


def _awaits_tests(outcome: TrialOutcome) -> bool:
    return outcome.verdict == "blind" and any(result.awaits_tests for result in outcome.results)
