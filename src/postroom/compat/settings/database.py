"""Database URLs of release 0.1."""

POOLER = "pooler=transaction"


def split_pooler(url: str) -> tuple[str, bool]:
    """Return the URL without the pooler parameter, which libpq rejects, and whether the URL had it."""
    base, _, query = url.partition("?")
    parameters = query.split("&")
    if POOLER not in parameters:
        return url, False
    parameters.remove(POOLER)
    return f"{base}?{'&'.join(parameters)}".removesuffix("?"), True
