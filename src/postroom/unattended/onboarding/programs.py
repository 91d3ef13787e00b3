"""Plan a runner's fallback programs, its reviewer, and which account each program uses."""

import shutil
from collections.abc import Sequence
from pathlib import Path

from postroom.core.dialog import Dialog
from postroom.core.machine_limits import DEFAULT_TOKENS
from postroom.core.money import REVIEW_BUDGET_USD
from postroom.core.settings import Fallback, Runner
from postroom.programs import KNOWN, accounts
from postroom.programs.variants import name_of, program_of, variants
from postroom.unattended.onboarding.runner_plan import RunnerPlan, find_program


def offer_fallbacks(plan: RunnerPlan, named: Sequence[str], *, data: Path, dialog: Dialog) -> None:
    """Add the `named` fallbacks, or else offer the installed programs.

    Each program costs money or quota, so none is added without a flag or an answer.
    """
    runner = plan.planned_runner
    present = [name_of(variant.program) for variant in variants(runner)]
    added = [find_program([name], "--fallback") for name in dict.fromkeys(named) if name_of(name) not in present]
    if not named and "fallback" not in runner.model_fields_set:
        for name in KNOWN:
            if name not in present and shutil.which(name) and _offer_fallback(runner, name, data, dialog):
                added.append(name)
    if added:
        tables = [fallback.model_dump(exclude_unset=True) for fallback in runner.fallback]
        tables += [{"program": program} for program in added]
        plan.set_runner(fallback=tables)


def _offer_fallback(runner: Runner, name: str, data: Path, dialog: Dialog) -> bool:
    """Return whether the user wants a program as a fallback. One without an account is not offered."""
    unconfined = runner.model_copy(update={"fallback": [Fallback(program=name)], "sandbox": False})
    account = accounts.account_of(variants(unconfined)[1], data)
    if not account.is_found:
        return False
    offer = (
        f"{name} could take over when {name_of(runner.program)} reaches its usage limit. "
        f"It would use {account.description}."
    )
    if not dialog.may_ask:
        dialog.say(f"{offer} To add it: postroom init --update --fallback {name}")
        return False
    dialog.say(offer)
    return dialog.confirm(f"Add {name} as a fallback?", default=False)


def offer_reviewer(plan: RunnerPlan, named: str | None, *, dialog: Dialog) -> None:
    """Set the `named` reviewer, or else offer the runner's own program. Only in the sandbox can it write tests."""
    runner = plan.planned_runner
    budget_usd = runner.review_budget_usd or REVIEW_BUDGET_USD
    if named:
        plan.set_runner(reviewer=find_program([named], "--reviewer"), review_budget_usd=budget_usd)
        return
    if named == "":
        plan.set_runner(reviewer="")
        return
    name = name_of(runner.program)
    if not (dialog.may_ask and runner.sandbox and name in KNOWN) or "reviewer" in runner.model_fields_set:
        return
    limit = f"after {runner.time_limit_s / 60:.0f} minutes"
    if program_of(runner).budget_option:
        limit += f" or at ${budget_usd:g}"
    dialog.say(
        f"Before a change is pushed, {name} can look for bugs in a new conversation, and prove each with a test. "
        f"That costs one more conversation for each change, on the same account. It stops {limit}."
    )
    if dialog.confirm("Review each change?", default=False):
        plan.set_runner(reviewer=runner.program, review_budget_usd=budget_usd)
    else:
        plan.set_runner(reviewer="")
    dialog.say()


def offer_budgets(plan: RunnerPlan, *, data: Path, dialog: Dialog) -> None:
    """Ask whether the default budgets should apply to a subscription, which is not billed by use."""
    if not (dialog.may_ask and plan.may_drop_budgets):
        return
    program = variants(plan.planned_runner)[0]
    unconfined = program.model_copy(update={"sandbox": False})  # the sandbox's own login may come later
    if not accounts.account_of(unconfined, data).is_subscription:
        return
    limits = plan.limits
    counted = "what the tokens would cost at list prices"
    question = f"Stop at ${limits.issue_budget_usd:g} for an issue and ${limits.daily_budget_usd:g} a day?"
    if not program_of(program).reports_cost:
        counted = "the tokens that it reports"
        question = f"Start no more runs after {DEFAULT_TOKENS:,} tokens in a day?"
    dialog.say(
        f"{name_of(program.program)} has a subscription, which is not billed by use. Budgets can still keep the work "
        f"from using up your plan: they count {counted}."
    )
    if not dialog.confirm(question, default=True):
        plan.drop_budgets()
    dialog.say()


def protect_subscriptions(plan: RunnerPlan, *, data: Path, dialog: Dialog) -> None:
    """Plan whether an exported key may replace a subscription. Without an answer it may not."""
    while True:
        keys = accounts.list_unasked_keys(plan.planned_runner, data)  # withholding one key may reveal the next
        if not keys:
            return
        program, account = keys[0]
        dialog.say(f"{accounts.describe_replacement(program, account)}.")
        if dialog.may_ask and dialog.confirm(f"Let runs use {account.variable}?", default=False):
            value = f"env:{account.variable}"
        else:
            dialog.say(f"The runner's `environment` will withhold {account.variable}.")
            value = ""
        plan.set_runner(environment=plan.planned_runner.environment | {account.variable: value})
