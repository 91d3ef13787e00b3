"""Add to the daily costs what is left of today's budgets."""

from dataclasses import replace

from postroom.core.machine_limits import limit_unpriced_tokens
from postroom.core.settings import Runner
from postroom.programs import Usage
from postroom.unattended.runners.configuration.budget import Balance
from postroom.unattended.runners.fleet import Fleet
from postroom.unattended.runners.model import DailyCost
from postroom.unattended.runners.store import RunStore


async def list_costs(store: RunStore, fleet: Fleet, days: int) -> list[DailyCost]:
    """Return the totals by runner and UTC day, newest first."""
    today = await store.today()
    shared = await fleet.budget.read(store.db) if fleet.budget else None
    costs = []
    for cost in await store.costs(days):
        member = fleet.members.get(cost.runner)
        costs.append(_with_remainder(cost, member.settings, shared) if member and cost.day == today else cost)
    return costs


def _with_remainder(cost: DailyCost, runner: Runner, shared: Balance | None) -> DailyCost:
    usage = Usage.total([cost])
    remainders_usd = []
    if shared:
        remainders_usd.append(shared.left_usd)
    if runner.daily_budget_usd:
        remainders_usd.append(max(0, runner.daily_budget_usd - usage.total_usd))
    limit_tokens = runner.daily_budget_tokens
    used_tokens = usage.tokens
    unpriced = Usage.total(share for share in cost.programs if not (share.cost_usd or share.unreported_usd))
    if unpriced.tokens and not limit_tokens:
        limit_tokens = limit_unpriced_tokens(runner, has_shared_budget=shared is not None)
        used_tokens = unpriced.tokens
    if usage.tokens and not usage.total_usd:  # the budgets in dollars have not limited it
        remainders_usd = []
        shared = None
    return replace(
        cost,
        shared_budget_usd=shared.limit_usd if shared else None,
        left_usd=min(remainders_usd, default=None),
        budget_tokens=limit_tokens,
        left_tokens=max(0, limit_tokens - used_tokens) if limit_tokens else None,
    )
