"""Amounts of money, as pages and commands show them."""

from collections.abc import Mapping
from typing import Any

REVIEW_BUDGET_USD = 5
"""The default for `postroom verify --review`, and for a reviewer that `init` sets up."""


def dollars(amount: float | None) -> str:
    """Return `$1.20`, with four decimals below a cent, or an empty string for an unknown amount."""
    return "" if amount is None else f"${amount:,.{4 if 0 < amount < 0.01 else 2}f}"


def describe_cost(reported_usd: float | None, estimated_usd: float | None) -> str:
    """Return `$1.20`, `$0.30 estimated` or `$1.20 + $0.30 estimated`, or an empty string if nothing is known."""
    if not estimated_usd:
        return dollars(reported_usd)
    estimate = f"{dollars(estimated_usd)} estimated"
    return f"{dollars(reported_usd)} + {estimate}" if reported_usd else estimate


def cost_of(record: Mapping[str, Any]) -> str:
    """Describe the cost in the JSON of a run, a day or an issue."""
    return describe_cost(record["cost_usd"], record.get("unreported_usd"))
