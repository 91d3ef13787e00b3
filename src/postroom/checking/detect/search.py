"""Direct a trial: the rules guess a recipe, the agent goes on where they fall short, and one proof judges both."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from postroom.checking.detect import ci, earlier, hook, previews, written_commands
from postroom.checking.detect.agent.loop import AgentLoop
from postroom.checking.detect.choice import Choice
from postroom.checking.detect.ci import services
from postroom.checking.detect.ci.model import Notes
from postroom.checking.detect.ci.roles import examine
from postroom.checking.detect.guess import Guess, JobEditsTests
from postroom.checking.detect.model import Commands, PartResult, TrialOutcome
from postroom.checking.detect.outcomes import conclude, conclude_untried, with_checks
from postroom.checking.detect.parts import ProjectPart, folder_of
from postroom.checking.detect.proof.base import describe_failure
from postroom.checking.detect.proof.prover import Proof, Prover
from postroom.checking.detect.proposals import CheckProposer, Options, Proposal
from postroom.checking.detect.steps import TrialSteps
from postroom.checking.detect.survey import Survey
from postroom.checking.recipes.recipe import Origin, Recipe, essence_of
from postroom.checking.recipes.resolution import with_findings
from postroom.core.checks import Check

MAX_PARTS = 12


def search(steps: TrialSteps, *, failed: TrialOutcome | None = None) -> TrialOutcome:
    """Return the best outcome. `failed` is that of the user's present recipe, of which the agent is told."""
    request = steps.request
    project = steps.project
    trial = _Trial(steps, known=failed if request.depth == "tests" else None)
    fixed = [name for name in Commands._fields if project.checks or getattr(project, name) is not None]
    from_project = [name for name in fixed if steps.recipe.origins.get(name, Origin.FILE) == Origin.FILE]
    if request.search == "preview":
        assert failed
        outcome = trial.resume_or(lambda: replace(failed, recipe=steps.recipe, notes=[], is_preview_open=False))
    elif request.search == "none" or len(fixed) == len(Commands._fields) or project.check == "":
        outcome = trial.prove_written()
    elif fixed:
        outcome = trial.resume_or(lambda: trial.complete(is_plain=bool(from_project)))
    else:
        outcome = trial.resume_or(trial.find)
    if request.budget and request.search == "preview":
        outcome = trial.go_on_with_agent(outcome, None)
    elif request.budget and "check" not in fixed:
        outcome = trial.go_on_with_agent(outcome, failed)
    else:
        outcome = trial.finish(outcome)
    return replace(
        outcome,
        notes=list(dict.fromkeys([*steps.notes, *outcome.notes])),
        is_check_fixed="check" in from_project,
        reached=sorted(steps.isolation.contacts.reached),
        refused=sorted(steps.progress.refused),
    )


class _Trial:
    """Proves, completes or finds the commands."""

    def __init__(self, steps: TrialSteps, *, known: TrialOutcome | None) -> None:
        """The `known` failures of first guesses on the base are not repeated."""
        self._known = known
        self._steps = steps
        self._project = steps.project
        self._survey = Survey.of(steps)
        self._parts = self._survey.parts
        self._prover = Prover(steps, self._survey)
        self._hook = hook.find_hook(steps.git, steps.workspace.tracked) if steps.request.proposes_extras else None
        self._rule_notes = Notes()
        """What the rules cannot take from CI."""
        self._jobs = ci.usable(self._survey.jobs, self._rule_notes)
        steps.notes += self._survey.ci_notes.sentences

    def prove_written(self) -> TrialOutcome:
        project = self._project
        recipe = Recipe.of(project)
        if self._steps.request.depth == "setup" and recipe.checks:
            failures = [describe_failure("", failure) for _, failure in self._steps.set_up(recipe)]
            if failures:
                return conclude(self._prover, project, Proof(failures[:1]), is_written=True)
            return conclude_untried(self._prover, project, [])
        for fault in written_commands.find_faults(self._prover, recipe):
            self._steps.progress.report("warning", fault)
        return conclude(self._prover, project, self._prover.prove(recipe), is_written=True)

    def resume_or(self, guess: Callable[[], TrialOutcome]) -> TrialOutcome:
        """Prove what an agent has written earlier, and `guess` only if that falls short."""
        resumed = earlier.prove_agent_recipes(self._prover)
        if resumed and resumed.is_complete:
            return resumed
        while True:
            try:
                return min(filter(None, [resumed, guess()]), key=lambda outcome: outcome.rank)
            except JobEditsTests as error:
                self._steps.notes.append(str(error))
                self._jobs = [job for job in self._jobs if job.definition.title != error.job.definition.title]

    def find(self) -> TrialOutcome:
        """Search for the commands of each part."""
        proposer = self._proposer()
        if len(self._parts) > MAX_PARTS:
            self._steps.notes.append(f"Postroom tries only the {MAX_PARTS} largest of {len(self._parts)} subprojects.")
        return self._guess(proposer, self._approved_options(proposer, self._parts[:MAX_PARTS]), own_hook=self._hook)

    def complete(self, *, is_plain: bool) -> TrialOutcome:
        """Search for the one of setup and check that the user has left open.

        If the other is in `.postroom.toml`, it cannot become part of a list, so the result `is_plain`.
        """
        project = self._project
        directory = project.directory or ""
        proposer = self._proposer()
        if is_plain:
            proposer = replace(proposer, jobs=[], toolbox=None, has_services=False)
        parts = [part for part in self._parts if part.directory == directory] or self._parts
        purpose = examine(project.check or "", folder_of(self._steps.root, directory))
        part = min(parts, key=lambda part: part.language not in purpose.languages)
        fixed = {"setup": project.setup, "command": project.check, "only": project.only}
        fixed = {name: text for name, text in fixed.items() if text is not None}
        [options] = self._approved_options(proposer, [part])
        proposals = [proposal for proposal in options.tests if proposal.check.directory == directory]
        if purpose.role == "lint":
            proposals = [proposal for proposal in proposals if not _adds_runner(proposal.check, proposals[0].check)]
        options.tests = [Proposal(replace(check, **fixed), origin) for check, origin in proposals]  # type: ignore[arg-type]
        options.further = []
        return self._guess(proposer, [options]) if options.tests else self.prove_written()

    def go_on_with_agent(self, guessed: TrialOutcome, known: TrialOutcome | None) -> TrialOutcome:
        """Offer the agent if the guess falls short, and return the better outcome."""
        progress = self._steps.progress
        is_complete = guessed.is_complete
        outcome = self.finish(guessed) if is_complete else guessed
        if is_complete and (outcome.is_preview_open or not outcome.preview_gap):
            return outcome
        if progress.offer_agent(outcome):
            loop = AgentLoop(self._prover, outcome, known)
            proposed = loop.run()
            if proposed:
                return replace(self.finish(proposed), caveats=loop.caveats)
            return replace(outcome if is_complete else self.finish(guessed), caveats=loop.caveats)
        return outcome if is_complete else self.finish(guessed)

    def finish(self, outcome: TrialOutcome) -> TrialOutcome:
        """Try the recipe's preview. A new one is added only by the trial that searches for it."""
        steps = self._steps
        recipe = outcome.recipe
        notes = list(outcome.notes)
        if self._hook and not hook.is_among(recipe.checks):
            notes.append(hook.UNUSED)
        if not (outcome.has_passed and steps.request.tries_preview) or outcome.is_from_agent:
            return replace(outcome, notes=notes)

        is_search = steps.request.search == "preview"
        proposed = previews.propose(steps, self._parts, recipe)
        written = [recipe.preview] if recipe.preview else []
        for preview in proposed if is_search else written:
            steps.progress.report("part", "preview")
            problem = previews.try_preview(steps, replace(recipe, preview=preview)).problem
            if problem:
                notes.append(f"`{preview.command}` gives no screenshots: {problem}.")
            elif is_search:
                recipe = with_findings(recipe, preview=preview)
                break
        gap = previews.falls_short(steps, recipe.preview)
        is_open = bool(gap or proposed) and not is_search
        return replace(outcome, recipe=recipe, notes=notes, preview_gap=gap, is_preview_open=is_open)

    def _guess(
        self, proposer: CheckProposer, all_options: list[Options], *, own_hook: Check | None = None
    ) -> TrialOutcome:
        steps = self._steps
        missing = list(dict.fromkeys(problem for options in all_options for problem in options.missing))
        for options in all_options:
            tests = self._project.tests or []
            options.tests = [Proposal(replace(check, tests=tests), origin) for check, origin in options.tests]
        choices = [Choice(options, has_agent=bool(steps.request.budget)) for options in all_options]
        for choice in choices:
            self._skip_known_failure(choice)
        directories = [choice.part.directory for choice in choices]
        not_started = services.describe_not_started(steps.root, directories, has_services=proposer.has_services)
        if not_started:  # tests may wait for such a service in silence
            steps.progress.report("warning", not_started)
        guess = Guess(self._prover, proposer, choices, own_hook=own_hook)
        checks = guess.find_checks()
        if checks and steps.request.depth != "proof":
            steps.notes += [note for choice in choices if not choice.is_open for note in choice.notes]
            return replace(conclude_untried(self._prover, with_checks(self._project, checks), choices), missing=missing)

        if checks:
            left_out = (self._project.left_out or {}) | guess.left_out
            project = replace(with_checks(self._project, checks), left_out=left_out or None)
            proof = self._prover.prove(Recipe.of(project))
            passes_together = not any(result.step for result in proof.results)
            proof.results = [_with_history(result, choices) for result in proof.results]
        else:
            project = with_checks(self._project, [choice.best.check for choice in choices if choice.attempts][:1])
            proof = Proof([choice.result for choice in choices])
            passes_together = False
        changes = [note for choice in choices for note in choice.notes]
        proof.notes = [*self._rule_notes.sentences, *changes, *guess.notes, *proof.notes]
        is_written = self._project.check is not None
        outcome = conclude(self._prover, project, proof, is_written=is_written, has_dropped_failures=passes_together)
        is_flawless = all(result.has_passed and not result.old_failures for result in outcome.results)
        if is_flawless and not steps.request.is_quarantined:  # `postroom verify` names them when a change fails
            notes = [f"The checks pass with another version than the project names. {problem}" for problem in missing]
            return replace(outcome, notes=[*outcome.notes, *notes])
        return replace(outcome, missing=missing, notes=[*outcome.notes, not_started] if not_started else outcome.notes)

    def _skip_known_failure(self, choice: Choice) -> None:
        check = choice.check
        if not (self._known and check and essence_of(check) in map(essence_of, self._known.recipe.checks)):
            return
        for result in self._known.results:
            if (result.name, result.command) == (choice.part.name, check.command):
                choice.record(check, result, has_run_tests=bool(result.tests and result.messages))
                return

    def _proposer(self) -> CheckProposer:
        steps = self._steps
        toolbox = None if steps.isolation.has_own_tools else steps.toolbox()
        return CheckProposer(
            root=steps.root,
            parts=self._parts,
            jobs=self._jobs,
            toolbox=toolbox,
            has_services=steps.isolation.has_services,
            notes=self._rule_notes,
        )

    def _approved_options(self, proposer: CheckProposer, parts: Sequence[ProjectPart]) -> list[Options]:
        """Return each part's options. Outside the sandbox, the user must have seen those that come from CI."""
        all_options = [proposer.options(part, uses_ci=True) for part in parts]
        from_ci = []
        for options in all_options:
            from_ci += [proposal.check for proposal in options.tests if proposal.origin]
        for options in all_options:
            from_ci += [check for _, check in replace(proposer, toolbox=None).linters(options, None)]
        needs_approval = bool(from_ci) and not self._steps.request.config.sandbox
        if not needs_approval or self._steps.progress.ask(_list_commands(from_ci)):
            return all_options
        self._steps.notes.append("CI's commands are not used. Outside the sandbox, they run only if you agree to them.")
        return [proposer.options(part, uses_ci=False) for part in parts]


def _adds_runner(check: Check, first: Check) -> bool:
    """Return whether a guess only installs and starts another test runner than the `first`."""
    package = check.setup.rpartition(" ")[2]
    return package in check.command and package not in first.command


def _with_history(result: PartResult, choices: list[Choice]) -> PartResult:
    """Add what only the search knows: where a part's check comes from, or why it has none."""
    for choice in choices:
        if choice.part.name == result.name:
            if choice.check:
                return replace(result, origin=choice.result.origin)
            return result if result.has_passed else choice.result
    return result


def _list_commands(checks: list[Check]) -> str:
    """Return the checks' variables and commands for the user to read, each once."""
    variables = []
    commands = []
    for check in checks:
        variables += [f"{name}={value}" for name, value in check.environment.items()]
        commands += [text for text in (check.setup, check.prepare, check.command) if text]
    return "\n".join(dict.fromkeys(variables + commands))
