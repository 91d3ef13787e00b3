"""Webhooks: what providers post becomes events, and rules make todos of them."""
