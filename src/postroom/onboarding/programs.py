"""Plan a runner's further programs, and settle who pays for each."""

import shutil
from collections.abc import Sequence
from pathlib import Path

from postroom.core.settings import Fallback
from postroom.onboarding import accounts
from postroom.onboarding.dialog import Dialog
from postroom.onboarding.runner_plan import RunnerPlan, find_program
from postroom.programs import KNOWN
from postroom.runners.variants import name_of, variants


def offer_fallbacks(plan: RunnerPlan, named: Sequence[str], *, data: Path, dialog: Dialog) -> None:
    """Each program costs money or quota, so none is added without a flag or an answer."""
    runner = plan.planned_runner
    present = [name_of(each.program) for each in variants(runner)]
    added = [find_program([each], "--fallback") for each in dict.fromkeys(named) if name_of(each) not in present]
    is_open = not named and "fallback" not in runner.model_fields_set
    for name in (each for each in KNOWN if is_open and each not in present and shutil.which(each)):
        outside = runner.model_copy(update={"fallback": [Fallback(program=name)], "sandbox": False})
        if not (account := accounts.account_of(variants(outside)[1], data)).is_found:
            continue
        offer = f"{name} could take over when {present[0]} is at its limit. It would use {account.description}."
        dialog.say(offer if dialog.may_ask else f"{offer} To add it: postroom init --update --fallback {name}")
        if dialog.may_ask and dialog.confirm(f"Add {name} as a fallback?", default=False):
            added.append(name)
    if added:
        before = [each.model_dump(exclude_unset=True) for each in runner.fallback]
        plan.set_runner(fallback=[*before, *({"program": each} for each in added)])


def protect_subscriptions(plan: RunnerPlan, *, data: Path, dialog: Dialog) -> None:
    """Write down whether an exported key may replace a subscription. Without an answer it may not."""
    while keys := accounts.list_unasked_keys(plan.planned_runner, data):
        program, account = keys[0]
        dialog.say(f"{accounts.describe_replacement(program, account)}.")
        is_wanted = dialog.may_ask and dialog.confirm(f"Let runs use {account.variable}?", default=False)
        if not is_wanted:
            dialog.say(f"The runner's `environment` will withhold {account.variable}.")
        value = f"env:{account.variable}" if is_wanted else ""
        plan.set_runner(environment=plan.planned_runner.environment | {account.variable: value})
