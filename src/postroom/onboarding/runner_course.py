"""The steps of `init` that concern the runner, with or without a forge."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from postroom.core.settings import Runner, Settings
from postroom.detect.model import Budget, Commands, TrialOutcome
from postroom.errors import Conflict
from postroom.onboarding import accounts, boundary, programs, proof, summary, tools
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.dialog import Dialog, Rows
from postroom.onboarding.recipe_planner import RecipePlanner
from postroom.onboarding.runner_plan import RunnerPlan
from postroom.onboarding.sharing import Sharing, recipe_of
from postroom.runners.permissions import describe_permissions
from postroom.runners.variants import name_of, variants

NOT_CONFIRMED = "not confirmed, so nothing was changed"


@dataclass(frozen=True, kw_only=True)
class Options:
    """The flags of `init` with these names."""

    program: str | None = None
    fallback: tuple[str, ...] = ()
    setup: str | None = None
    check: str | None = None
    no_trial: bool = False
    strict: bool = False
    ask_agent: bool = False
    install_tools: bool | None = None
    agent_usd: float = Budget().usd
    agent_minutes: float = Budget().minutes
    sandbox: bool | None = None
    update: bool = False
    write_recipe: bool | None = None
    show_settings: bool = False
    token_file: str | None = None
    app_id: str | None = None
    app_key: str | None = None
    notify: str | None = None
    forge: str | None = None
    url: str | None = None
    remote: str | None = None
    tracker: str | None = None
    project: str | None = None
    tracker_url: str | None = None
    tracker_token_file: str | None = None

    @property
    def commands(self) -> dict[str, str]:
        """Those of `--setup` and `--check` that were given."""
        flags = {"setup": self.setup, "check": self.check}
        return {name: command for name, command in flags.items() if command is not None}


@dataclass(frozen=True, kw_only=True)
class Connected:
    """A repository whose settings are written."""

    plan: RunnerPlan
    name: str
    """What people call the repository."""
    is_update: bool
    invitation: str
    """How to give it work."""
    outcome: TrialOutcome | None
    notes: list[str] = field(default_factory=list)


@dataclass(frozen=True, kw_only=True)
class RunnerCourse:
    plan: RunnerPlan
    options: Options
    settings: Settings
    dialog: Dialog
    is_known: bool
    """Whether the settings have a table for the repository, which the user may have written."""

    @property
    def is_tried(self) -> bool:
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
        return self.is_tried and (self.options.ask_agent or self.dialog.may_ask)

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
        if not self.plan.has_runner:
            self.plan.add_runner(checkout, program=self.options.program, commands=Commands())
        if self.options.update:
            self.plan.offer_newer_settings()

    def propose(self) -> None:
        """Plan what can be said without running anything."""
        plan, options, data = self.plan, self.options, self.settings.data
        if "runner" in plan.tables:
            programs.offer_fallbacks(plan, options.fallback, data=data, dialog=self.dialog)
            programs.protect_subscriptions(plan, data=data, dialog=self.dialog)
            self._plan_sandbox()
            self._recipe_planner.propose()
            if options.install_tools is not None:
                plan.set_runner(install_tools=options.install_tools)
            elif self._offers_downloads:
                plan.set_runner(install_tools=True)
            if options.no_trial:
                self._recipe_planner.add_report()

    def agree(self, title: str, *, before: Rows = (), what: tuple[str, str], after: Rows = ()) -> None:
        """Say `what` Postroom will do, and what the agent may do; raise Conflict unless the user agrees."""
        plan, dialog, runner = self.plan, self.dialog, self.plan.planned_runner
        if not plan.tables:
            dialog.say(f"Already set up, so its runner stays as it is. To change it, add --update or edit {plan.file}.")
            return
        rows = list(before)
        if self.is_tried:
            trial = "Postroom first runs the project's setup and tests in a temporary checkout."
            if runner.sandbox:
                trial += " During this trial they may reach any outside host."
                trial += " Later runs may reach the hosts that they contacted."
            rows.append(("trial", trial))
        rows += [what, *after]
        if "runner" in plan.tables:
            if plan.has_team_recipe:
                rows.append(("checks", f"The team's checks are used: {recipe_of(runner).summary}"))
            rows += _describe_rights(runner, is_tried=self.is_tried)
            if runner.install_tools:
                rows.append(tools.describe_consent(self.settings.data))
            if not dialog.yes:
                rows.append(("who pays", " ".join(accounts.describe(runner, self.settings.data))))
                rows += summary.describe_notes([proof.find_unused_file(runner)])
        if not (dialog.yes or self.is_known):
            rows.append(("settings", f"{plan.file} (to preview them, run init with --show-settings)"))
        dialog.show(title, rows)
        dialog.say()
        if not self.is_tried:
            self._show_settings()
        if not (dialog.yes or dialog.confirm("Go ahead?", default=False)):
            raise Conflict(NOT_CONFIRMED, hint="repeat the command with --yes")

    def prove(self, notes: list[str], *, fetch_variables: Mapping[str, str], token: str) -> TrialOutcome | None:
        """Add to `notes`. Raise Conflict if the user does not want what the trial has found."""
        plan = self.plan
        outcome = None
        if self.is_tried:
            outcome = self._recipe_planner.prove(fetch_variables, token=token)
            notes += self._settle_tools()
        elif self.options.strict:
            outcome = proof.prove_again(plan.planned_runner, self.settings, self.dialog)
        notes[:0] = [*(outcome.notes if outcome else ()), proof.find_unused_file(plan.planned_runner)]
        if "runner" in plan.tables:
            notes.append(self._sharing.settle(outcome, token=token))
        if self.is_tried and outcome:
            _confirm_outcome(plan, outcome, notes, self.dialog, is_shown=self._show_settings())
        return outcome

    def record(self, outcome: TrialOutcome | None, notes: list[str]) -> None:
        """Write the repository's file and the trial's record, once the settings are written. Add to `notes`."""
        notes.append(self._sharing.write())
        if self.is_tried and outcome:
            proof.record(self.plan.planned_runner, outcome, self.settings)

    def _plan_sandbox(self) -> None:
        """Decide about the sandbox, unless the settings have done so and no flag says otherwise."""
        wanted = self.options.sandbox
        runner = self.plan.planned_runner
        if wanted is None and (runner.wrapper or "sandbox" in runner.model_fields_set):
            return
        if boundary.choose_sandbox(wanted, runner=runner, data=self.settings.data, dialog=self.dialog):
            self.plan.set_runner(sandbox=True, wrapper=None)
        else:
            self.plan.set_runner(sandbox=wanted)

    def _settle_tools(self) -> list[str]:
        """Keep `install_tools` only if the recipe needs it. Return notes on the tools that the trial has dropped."""
        plan = self.plan
        recipe = recipe_of(plan.planned_runner)
        if self._offers_downloads and not tools.needs_downloads(plan.planned_runner, recipe, self.settings.data):
            plan.set_runner(install_tools=None)
        return tools.describe_dropped(recipe_of(plan.runner), recipe) if plan.runner else []

    def _show_settings(self) -> bool:
        """Show the changes on request, and before they touch what the user may have written. Return whether it did."""
        plan, dialog = self.plan, self.dialog
        if not (plan.changes and (self.options.show_settings or (self.is_known and not dialog.yes))):
            return False
        dialog.say(f"This will be {'set in' if plan.has_runner else 'added to'} {plan.file}:")
        dialog.quote(plan.text)
        return True


def _describe_rights(runner: Runner, *, is_tried: bool) -> list[tuple[str, str]]:
    programs = variants(runner)[:1] if runner.sandbox else variants(runner)
    rows = [
        ("agent", f"{name_of(each.program)} is allowed: {describe_permissions(each, before_trial=is_tried)}.")
        for each in programs
    ]
    if is_tried and not runner.sandbox:
        rows.append(("", "It may also run the tools that the detected setup and tests use."))
    if not (runner.sandbox or runner.wrapper):
        rows.append(("", "Without a sandbox, its code runs with all your rights."))
    return rows


def _confirm_outcome(
    plan: RunnerPlan, outcome: TrialOutcome, notes: list[str], dialog: Dialog, *, is_shown: bool
) -> None:
    if not (dialog.may_ask and plan.changes):
        return
    if outcome.has_passed:
        if (is_shown or outcome.is_from_agent) and not dialog.confirm("Write these settings?", default=True):
            raise Conflict(NOT_CONFIRMED, hint="postroom init --setup COMMAND --check COMMAND")
    else:
        problems = summary.describe_problems(outcome, plan.planned_runner)
        dialog.show(summary.name_problems(outcome), [*summary.describe_notes(notes), *problems])
        if not dialog.confirm("Write the settings anyway?", default=False):
            hint = f"postroom init{' --update' * plan.has_runner}  # once that is fixed, or with --setup and --check"
            raise Conflict(f"{outcome.reason}, so nothing was changed", hint=hint)
