"""Amounts of money, as pages and commands show them."""


def dollars(amount: float | None) -> str:
    """Return `$1.20`, with four decimals below a cent, or an empty string for an unknown amount."""
    return "" if amount is None else f"${amount:,.{4 if 0 < amount < 0.01 else 2}f}"
