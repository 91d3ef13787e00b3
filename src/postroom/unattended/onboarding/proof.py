"""Run a runner's trial, and keep its record."""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial

from postroom.checking.detect.api import Journal
from postroom.checking.detect.model import Budget, FailedTrial, PartResult, Search, TrialOutcome, TrialRequest
from postroom.checking.recipes.api import FILE, Recipe
from postroom.checking.setup_agent.api import TrialAgent, offer_agent, show_proposal
from postroom.core.dialog import Dialog
from postroom.core.machine_limits import MachineLimits
from postroom.core.settings import Runner, Settings
from postroom.git.repository import Git
from postroom.programs.personal.server_variables import reserve_for_servers
from postroom.programs.variants import variants
from postroom.sandbox.causes import end_with_cause
from postroom.sandbox.environment import Secrets
from postroom.unattended.onboarding import plan
from postroom.unattended.onboarding.trial_process import run_trial
from postroom.unattended.runners.configuration.variants import config_of, tried_commands

SHOWN_LINES = 20
"""How many lines of output the failed parts share."""
MIN_LINES_PER_PART = 10
_TASKS = {
    "none": "Trying the commands",
    "files": "Looking for checks",
    "preview": "Looking for a way to take screenshots",
}


def prove(
    runner: Runner,
    settings: Settings,
    secrets: Secrets,
    dialog: Dialog,
    *,
    fetch_variables: Mapping[str, str],
    search: Search = "none",
    learns_hosts: bool = False,
    proposes_extras: bool = False,
    resumes: bool = False,
    failed: TrialOutcome | None = None,
    reads_file: bool = True,
    budget: Budget | None = None,
    is_agreed: bool = False,
) -> TrialOutcome:
    """Run a trial for a runner, and show its progress. A search may supply the commands that the runner lacks.

    With a `budget`, the agent is offered if the search falls short, or starts at once if that `is_agreed`.
    """
    variant = MachineLimits.of(settings).apply_to(variants(runner)[0])
    config = config_of(variant, settings.data.resolve(), private=secrets.files)
    request = TrialRequest(
        config=config.sandbox_config,
        base=config.base,
        fetch=config.fetch,
        commands=config.commands,
        search=search,
        learns_hosts=learns_hosts,
        proposes_extras=proposes_extras,
        resumes=resumes,
        reads_file=reads_file,
        budget=budget if is_agreed or dialog.may_ask else None,
    )
    agent = TrialAgent(
        name=config.program,
        arguments=config.arguments,
        protocol=config.protocol,
        repository=config.repository,
        is_sandboxed=variant.sandbox,
    )
    environment = reserve_for_servers(secrets.environment(runner.environment), runner)
    environment = replace(environment, fetch_variables=dict(fetch_variables))
    place = f"in a fresh checkout of {runner.base}"
    if runner.sandbox:
        place += ", inside the sandbox"
    dialog.say(f"{_TASKS[search]} {place}:")

    def ask_for_agent(guessed: TrialOutcome) -> bool:
        assert budget
        return offer_agent(
            guessed, runner=runner, budget=budget, is_agreed=is_agreed, data=settings.data, dialog=dialog
        )

    try:
        with dialog.waiting("preparing or cleaning up the workspace"):
            outcome = run_trial(
                request,
                environment,
                agent,
                report=dialog.progress,
                ask=partial(allow_ci_commands, dialog),
                offer_agent=ask_for_agent,
                failed=failed,
            )
    except KeyboardInterrupt:
        if resumes and search != "preview":
            dialog.say("To go on, repeat the command. Checks that have passed and any agent's recipe are kept.")
        raise
    _show_output(outcome, dialog)
    show_proposal(outcome, dialog)
    return outcome


def prove_again(runner: Runner, settings: Settings, dialog: Dialog) -> TrialOutcome:
    """Try a runner as it is written, with no earlier result."""
    open_journal(runner, settings).forget_observations()
    with dialog.waiting("asking the forge"):
        fetch_variables = asyncio.run(plan.fetch_variables(settings.config, runner))
    outcome = prove(runner, settings, Secrets.of(settings), dialog, fetch_variables=fetch_variables)
    record(runner, outcome, settings)
    return outcome


def open_journal(runner: Runner, settings: Settings) -> Journal:
    return Journal.open(config_of(variants(runner)[0], settings.data.resolve(), private=()).sandbox_config)


def record(runner: Runner, outcome: TrialOutcome, settings: Settings) -> None:
    """Remember a failed trial for `status`, or forget an earlier one."""
    FailedTrial(settings.data, runner.name).store(outcome, tried_commands(runner))


def recall(runner: Runner, recipe: Recipe, settings: Settings) -> TrialOutcome | None:
    """Return what is known to be wrong without a new trial."""
    failure = FailedTrial(settings.data, runner.name)
    commands = tried_commands(runner)
    reason = failure.reason(commands)
    if reason:
        return TrialOutcome(verdict="partial" if failure.is_partial(commands) else "red", reason=reason)
    if recipe.checks:
        return None
    missing = PartResult(name="", verdict="no_check", reason="neither the settings nor the repository name a check")
    return TrialOutcome(verdict="no_check", reason=missing.reason, results=[missing])


def find_unused_file(runner: Runner) -> str:
    """Say why the clone's `.postroom.toml` has no effect, if it is ahead of the base's."""
    git = Git(runner.repository)
    with suppress(OSError):  # the trial names a missing base
        in_clone = git.query("hash-object", "--", FILE)
        on_base = git.query("rev-parse", "--verify", "--quiet", f"{runner.base}:{FILE}")
        if in_clone == on_base:
            return ""
        if git("--no-optional-locks", "status", "--porcelain", "--ignored", "--", FILE):
            return f"Your {FILE} is not committed, so it has no effect. Postroom reads it from {runner.base}."
        if git("rev-list", "-1", f"{runner.base}..HEAD", "--", FILE):
            return f"Your {FILE} has no effect until it is pushed to {runner.base}, or merged there."
    return ""


def allow_ci_commands(dialog: Dialog, commands: str) -> bool:
    """Ask whether CI's commands may run. `--yes` was given before they were known, so it does not cover them."""
    if not dialog.may_ask:
        return False
    dialog.say("Without the sandbox, these commands from CI or the set-up agent would run with all your rights:")
    dialog.quote(commands)
    return dialog.confirm("Run them?", default=False)


def _show_output(outcome: TrialOutcome, dialog: Dialog) -> None:
    """Show the end of the output of each part that is not proved."""
    results = [result for result in outcome.results if result.output and result.verdict != "proved"]
    for result in results:
        line_count = max(SHOWN_LINES // len(results), MIN_LINES_PER_PART)
        subject = f"The output of {result.name}" if result.name else "The output"
        dialog.say()
        dialog.say(f"{subject} ends with:")
        dialog.quote(end_with_cause(result.output, line_count))
