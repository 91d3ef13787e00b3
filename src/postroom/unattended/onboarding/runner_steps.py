"""The steps of `init` that concern the runner, with or without a forge."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from postroom.checking.detect.api import describe_problems, name_problems
from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.core.dialog import Dialog, Rows
from postroom.core.settings import Runner, Settings
from postroom.errors import Conflict
from postroom.programs import accounts
from postroom.programs.variants import name_of, variants
from postroom.unattended.onboarding import document, personal, programs, proof, registries, sandboxing, summary, tools
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.limits import describe_limits
from postroom.unattended.onboarding.options import Options
from postroom.unattended.onboarding.recipe_planner import RecipePlanner
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from postroom.unattended.onboarding.sharing import Sharing, recipe_of
from postroom.unattended.runners.configuration.permissions import describe_permissions

NOT_CONFIRMED = "not confirmed, so nothing was changed"


@dataclass(frozen=True, kw_only=True)
class RunnerSteps:
    """Plans a runner, in the order `begin`, `propose`, `confirm`, `prove`, `record` and `add_preview`."""

    plan: RunnerPlan
    options: Options
    settings: Settings
    dialog: Dialog
    has_settings: bool
    """Whether the settings have a table for the repository, which the user may have written."""

    @property
    def runs_trial(self) -> bool:
        return "runner" in self.plan.tables and not self.options.no_trial

    @property
    def _recipe_planner(self) -> RecipePlanner:
        options = self.options
        return RecipePlanner(
            plan=self.plan,
            settings=self.settings,
            flags=options.commands,
            dialog=self.dialog,
            ask_agent=options.ask_agent,
            budget=Budget(options.agent_usd, options.agent_minutes),
        )

    @property
    def _offers_downloads(self) -> bool:
        """Whether the trial may download tools although neither a flag nor the settings decide that."""
        runner = self.plan.runner
        if self.options.install_tools is not None or (runner and "install_tools" in runner.model_fields_set):
            return False
        return self.runs_trial and (self.options.ask_agent or self.dialog.may_ask)

    @cached_property
    def _sharing(self) -> Sharing:
        return Sharing(
            plan=self.plan,
            settings=self.settings,
            dialog=self.dialog,
            flags=self.options.commands,
            is_wanted=self.options.write_recipe,
        )

    def begin(self, checkout: Checkout) -> None:
        """Plan a new runner, or with `--update` changes to an existing one."""
        self.plan.read_limits(self.settings)
        if not self.plan.has_runner:
            self.plan.add_runner(checkout, program=self.options.program)
        if self.options.update:
            self.plan.begin_update()

    def propose(self) -> None:
        """Plan what can be decided without running anything."""
        plan = self.plan
        options = self.options
        if "runner" not in plan.tables:
            return
        programs.offer_fallbacks(plan, options.fallback, data=self.settings.data, dialog=self.dialog)
        programs.protect_subscriptions(plan, data=self.settings.data, dialog=self.dialog)
        programs.offer_budgets(plan, data=self.settings.data, dialog=self.dialog)
        self._plan_sandbox()
        registries.offer_logins(plan, options.registry_login, dialog=self.dialog)
        personal.offer_files(plan, options.personal_files, dialog=self.dialog)
        personal.offer_servers(plan, options.mcp_server, dialog=self.dialog)
        programs.offer_reviewer(plan, options.reviewer, dialog=self.dialog)
        self._recipe_planner.propose()
        if options.install_tools is not None:
            plan.set_runner(install_tools=options.install_tools)
        elif self._offers_downloads:
            plan.set_runner(install_tools=True)

    def confirm(self, title: str, *, purpose: Rows, access: Rows = ()) -> None:
        """Say what Postroom will do, and what the agent may do; raise Conflict unless the user agrees."""
        plan = self.plan
        dialog = self.dialog
        if not plan.tables:
            dialog.say(f"Already set up, so its runner stays as it is. To change it, add --update or edit {plan.file}.")
            return
        rows = list(access)
        if self.runs_trial:
            rows.append(("trial", _describe_trial(plan.planned_runner)))
            rows.append(("", "That takes at least as long as installing and testing by hand."))
        rows += purpose
        if "runner" in plan.tables:
            rows += self._describe_runner()
        if not (dialog.yes or self.has_settings):
            rows.append(("settings", f"{plan.file} (to preview them, run init with --show-settings)"))
        dialog.show(title, rows)
        dialog.say()
        if not self.runs_trial and self._shows_settings:
            self._show_settings()
        if not (dialog.yes or dialog.confirm("Go ahead?", default=False)):
            raise Conflict(NOT_CONFIRMED, hint="repeat the command with --yes")

    def prove(
        self, earlier_notes: Sequence[str], *, fetch_variables: Mapping[str, str], token: str
    ) -> tuple[TrialOutcome | None, list[str]]:
        """Run the trial, if there is one, and return its outcome and all notes so far.

        Raise Conflict if the user does not want what the trial has found.
        """
        plan = self.plan
        outcome = None
        tool_notes = []
        if self.runs_trial:
            outcome = self._recipe_planner.prove(fetch_variables, token=token)
            outcome = self._offer_to_accept_gaps(outcome)
            tool_notes = self._review_tools()
        elif self.options.strict:
            outcome = proof.prove_again(plan.planned_runner, self.settings, self.dialog)
        notes = list(outcome.notes) if outcome else []
        notes += [proof.find_unused_file(plan.planned_runner), *earlier_notes, *tool_notes]
        if "runner" in plan.tables:
            notes.append(self._sharing.decide(outcome, token=token))
        if self.runs_trial and outcome:
            if self._shows_settings:
                self._show_settings()
            if self.dialog.may_ask and plan.changes:
                self._confirm_outcome(outcome, notes)
        return outcome, notes

    def record(self, outcome: TrialOutcome | None) -> str:
        """Write the repository's file and the trial's record, once the settings are written. Return a note, if any."""
        note = self._sharing.write()
        if self.runs_trial and outcome:
            proof.record(self.plan.planned_runner, outcome, self.settings)
            if outcome.has_passed and not outcome.is_preview_open:
                self._forget_agent_recipes()
        return note

    def add_preview(
        self, outcome: TrialOutcome | None, *, fetch_variables: Mapping[str, str], token: str
    ) -> tuple[TrialOutcome | None, list[str]]:
        """Search for a preview, now that the checks are saved, and save it too. Return the outcome and more notes."""
        if not (self.runs_trial and outcome and outcome.is_preview_open):
            return outcome, []
        saved = self.plan.planned_runner
        plan = RunnerPlan(file=self.plan.file, name=saved.name, queue=self.plan.queue, runner=saved)
        plan.tables["runner"] = {"name": saved.name}
        steps = replace(self, plan=plan, options=replace(self.options, write_recipe=self._sharing.is_agreed))
        self.dialog.say("The checks are saved. Ctrl-C now skips only the preview.")
        try:
            outcome = steps._recipe_planner.find_preview(
                outcome, fetch_variables, token=token, is_new=not self.plan.has_runner
            )
        except KeyboardInterrupt:
            return outcome, ["The search for a preview was interrupted. To go on: postroom init --update"]
        notes = list(outcome.notes)
        if plan.changes:
            if outcome.is_from_agent and steps._offers_downloads:
                plan.set_runner(install_tools=True)
                notes += steps._review_tools()
            notes.append(steps._sharing.decide(outcome, token=token))
            document.store(plan.file, plan.changes)
            notes.append(steps.record(outcome))
            self.plan.set_runner(**plan.tables["runner"])
        self._forget_agent_recipes()
        return outcome, notes

    def _forget_agent_recipes(self) -> None:
        proof.open_journal(self.plan.planned_runner, self.settings).keep_agent_recipes([])

    def _offer_to_accept_gaps(self, outcome: TrialOutcome) -> TrialOutcome:
        """Accepted gaps count like those of a recipe that the user has written: they are listed, but no problem."""
        has_only_gaps = outcome.gaps and all(result.verdict in ("proved", "no_check") for result in outcome.results)
        if not (self.dialog.may_ask and outcome.verdict == "partial" and has_only_gaps):
            return outcome
        self.dialog.show("The checks work, with these gaps", [("gap", gap) for gap in outcome.gaps])
        if self.dialog.confirm("Accept them? Reports will still name the steps of CI that do not run.", default=False):
            return replace(outcome, verdict="proved", reason="")
        return outcome

    def _plan_sandbox(self) -> None:
        """Decide about the sandbox, unless the settings have done so and no flag says otherwise."""
        wanted = self.options.sandbox
        runner = self.plan.planned_runner
        if wanted is None and (runner.wrapper or "sandbox" in runner.model_fields_set):
            return
        if sandboxing.choose_sandbox(wanted, runner=runner, data=self.settings.data, dialog=self.dialog):
            self.plan.set_runner(sandbox=True, wrapper=None)
        else:
            self.plan.set_runner(sandbox=False)

    def _review_tools(self) -> list[str]:
        """Keep `install_tools` only if the recipe needs it. Return notes on the tools that the trial has dropped."""
        plan = self.plan
        recipe = recipe_of(plan.planned_runner)
        if self._offers_downloads and not tools.needs_downloads(plan.planned_runner, recipe, self.settings.data):
            plan.set_runner(install_tools=None)
        return tools.describe_dropped(recipe_of(plan.runner), recipe) if plan.runner else []

    def _describe_runner(self) -> Rows:
        """Return what the user should know about the planned runner before agreeing."""
        runner = self.plan.planned_runner
        data = self.settings.data
        rows = []
        if self.plan.has_team_recipe:
            rows.append(("checks", f"The other machines' checks are used: {recipe_of(runner).summary}"))
        rows += _describe_rights(runner, runs_trial=self.runs_trial)
        rows += personal.describe_consent(runner)
        if runner.reviewer:
            rows.append(("reviewer", f"{name_of(runner.reviewer)} reviews each change before it is pushed."))
        if limits := describe_limits(self.plan.limits, runner):
            rows.append(("limits", limits))
        if runner.install_tools:
            rows.append(tools.describe_consent(data))
        if not self.dialog.yes:
            rows.append(("who pays", " ".join(accounts.describe(runner, data))))
            rows += summary.describe_notes([proof.find_unused_file(runner)])
        return rows

    @property
    def _shows_settings(self) -> bool:
        """Whether the changes are shown: on request, and before they touch what the user may have written."""
        if not self.plan.changes:
            return False
        return self.options.show_settings or (self.has_settings and not self.dialog.yes)

    def _show_settings(self) -> None:
        action = "set in" if self.plan.has_runner else "added to"
        self.dialog.say(f"This will be {action} {self.plan.file}:")
        self.dialog.quote(self.plan.text)

    def _confirm_outcome(self, outcome: TrialOutcome, notes: Sequence[str]) -> None:
        """Ask again if the user has seen new settings, or if the trial has failed; raise Conflict for a no."""
        dialog = self.dialog
        if outcome.has_passed:
            has_seen_settings = self._shows_settings or outcome.is_from_agent
            if has_seen_settings and not dialog.confirm("Save this in Postroom's own settings?", default=True):
                self._forget_agent_recipes()
                raise Conflict(NOT_CONFIRMED, hint="postroom init --setup COMMAND --check COMMAND")
            return
        problems = describe_problems(outcome, self.plan.planned_runner)
        dialog.show(name_problems(outcome), [*summary.describe_notes(notes), *problems])
        if not dialog.confirm("Write the settings anyway?", default=False):
            command = "postroom init --update" if self.plan.has_runner else "postroom init"
            hint = f"{command}  # once that is fixed, or with --setup and --check"
            raise Conflict(f"{outcome.reason}, so nothing was changed", hint=hint)


def _describe_trial(runner: Runner) -> str:
    text = "Postroom first runs the project's setup and tests in a temporary checkout."
    if runner.sandbox:
        text += " This trial may connect to any outside host. Afterwards, only the hosts that it has used are allowed."
    return text


def _describe_rights(runner: Runner, *, runs_trial: bool) -> Rows:
    described = variants(runner)
    if runner.sandbox:  # all programs have the same rights there
        described = described[:1]
    rows = []
    for variant in described:
        permissions = describe_permissions(variant, before_trial=runs_trial)
        rows.append(("agent", f"What {name_of(variant.program)} may do without asking: {permissions}."))
    if runs_trial and not runner.sandbox:
        rows.append(("", "It may also run the tools that the detected setup and tests use."))
    if not (runner.sandbox or runner.wrapper):
        rows.append(("", "Without a sandbox, its code runs with all your rights."))
    return rows
