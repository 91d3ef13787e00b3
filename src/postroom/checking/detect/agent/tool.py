"""Prove the recipe that the agent has written, or run a part of it, and remember the best one."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from postroom.checking.detect import previews, written_commands
from postroom.checking.detect.agent import task
from postroom.checking.detect.model import TrialOutcome
from postroom.checking.detect.outcomes import conclude
from postroom.checking.detect.proof.base import describe_failure
from postroom.checking.detect.proof.prover import Prover
from postroom.checking.recipes.project import FILE, Project
from postroom.checking.recipes.recipe import Recipe, needs_of
from postroom.checking.recipes.resolution import with_findings
from postroom.core.checks import Check
from postroom.core.fingerprint import digest


class RecipeTool:
    """Takes nothing from the agent but the recipe that `read` returns. `guessed` is the outcome to beat."""

    def __init__(self, prover: Prover, read: Callable[[], bytes], guessed: TrialOutcome) -> None:
        self._prover = prover
        self._steps = prover.steps
        self.read = read
        self._guessed = guessed
        self._working_previews: dict[str, previews.PreviewTrial] = {}
        self._proved_content = self.read()
        self.last = guessed
        """The outcome of the latest proof."""
        self.best: TrialOutcome | None = None
        self.best_content = b""

    @property
    def has_news(self) -> bool:
        return self.read() != self._proved_content

    def call(self, arguments: Sequence[str]) -> str:
        """Return the answer to a call of the agent's command."""
        try:
            match arguments:
                case ["prove"]:
                    return task.describe(self.prove())
                case ["prove", "preview"]:
                    trial = self._try_preview(Recipe.of(self._project()))
                    return trial.fault or f"The preview works.\n{trial.page}"
                case ["prove", name]:
                    return self._run_check(name)
                case ["run", name, *words] if words:
                    return self._run_command(name, " ".join(words))
        except (OSError, ValueError) as error:
            return f"{FILE}: {error}"
        return f"Usage:\n{task.USAGE.format(command='recipe')}"

    def prove(self) -> TrialOutcome:
        content = self.read()
        self._steps.progress.report("part", "Trying the agent's commands")
        self._prover.base.forget_failures()
        try:
            outcome = self._prove(self._project())
        except (OSError, ValueError) as error:
            self.last = TrialOutcome(verdict="impossible", reason=f"{FILE}: {error}")
        else:
            self.last = outcome
            self._keep_if_best(outcome, content)
        self._proved_content = content
        return self.last

    def _keep_if_best(self, outcome: TrialOutcome, content: bytes) -> None:
        rival = self.best or self._guessed
        adds_nothing = self._guessed.is_complete and outcome.recipe.preview == self._guessed.recipe.preview
        if outcome.has_passed and outcome.rank <= rival.rank and not adds_nothing:
            self.best = outcome
            self.best_content = content

    def _prove(self, project: Project) -> TrialOutcome:
        recipe = Recipe.of(project)
        proof = self._prover.prove(recipe)
        proof.gaps += written_commands.find_faults(self._prover, recipe) + recipe.typos
        outcome = conclude(self._prover, project, proof)
        outcome = replace(outcome, is_from_agent=True, missing=self._guessed.missing)
        if outcome.has_passed and self._steps.isolation.has_services:
            outcome = self._with_preview(outcome, recipe)
        return outcome

    def _with_preview(self, outcome: TrialOutcome, recipe: Recipe) -> TrialOutcome:
        """Keep the preview only if it works."""
        if recipe.preview:
            trial = self._try_preview(recipe)
            if trial.fault:
                return replace(outcome, preview_gap=trial.fault)
            notes = [*outcome.notes, f"The preview works: {trial.seen}"]
            outcome = replace(outcome, recipe=with_findings(outcome.recipe, preview=recipe.preview), notes=notes)
        return replace(outcome, preview_gap=previews.falls_short(self._steps, recipe.preview))

    def _try_preview(self, recipe: Recipe) -> previews.PreviewTrial:
        if not recipe.preview:
            raise ValueError("it has no preview")
        key = digest(recipe.preview, recipe.setups, recipe.needs)
        trial = self._working_previews.get(key) or previews.try_preview(self._steps, recipe)
        if not trial.fault:
            self._working_previews[key] = trial
        return trial

    def _run_check(self, name: str) -> str:
        recipe = Recipe.of(self._project())
        _find_check(recipe, name)
        self._prover.base.forget_failures()
        base = self._prover.base.run(recipe, only=name)
        if name in base.failures:
            return task.describe_result(describe_failure(name, base.failures[name]))
        [check] = base.checks
        return task.describe_result(self._prover.describe(check, base, self._prover.judge_check(recipe, base, check)))

    def _run_command(self, name: str, script: str) -> str:
        steps = self._steps
        recipe = Recipe.of(self._project())
        check = steps.verifier(recipe).recipe.as_run(_find_check(recipe, name))
        lines = [f"Note: {failure.reason}" for _, failure in steps.set_up(recipe)]
        contacts = steps.isolation.contacts
        needed_hosts = set(contacts.reached)
        try:
            result = steps.shell.run(script, step="run", directory=check.directory, needs=needs_of(check))
        finally:
            contacts.reached = needed_hosts
        ending = f"{result.stage} failed: {result.failure}" if result.failure else "exit code 0"
        return "\n".join([*lines, result.tail, f"[{ending}]"])

    def _project(self) -> Project:
        """Return the user's settings with the agent's commands; raise ValueError or OSError."""
        written = Project.parse(self.read())
        project = self._steps.project
        if self._steps.request.search == "preview":  # the saved setup may have to install more
            project = replace(project, setup=None)
        fixed_setup = project.setup
        project = replace(
            project,
            setup=written.setup if project.setup is None else project.setup,
            check=written.check,
            only=written.only,
            checks=[replace(check, tests=project.tests or []) for check in written.checks or ()] or None,
            left_out=written.left_out,
            preview=written.preview or project.preview,
        )
        if project.checks and (written.check or project.setup != fixed_setup):
            raise ValueError(
                "it has [[checks]] tables, so move the top-level `setup` and `check` into one of those tables"
            )
        recipe = Recipe.of(project)
        if not recipe.checks:
            raise ValueError("it is missing, or has no check")
        recipe.require_directories(self._steps.git, self._steps.commit)
        return project


def _find_check(recipe: Recipe, name: str) -> Check:
    for check in recipe.checks:
        if check.name == name:
            return check
    raise ValueError(
        f"it has no check {name!r}; its checks are {', '.join(repr(check.name) for check in recipe.checks)}"
    )
