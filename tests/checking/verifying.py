"""Check a change between two commits in one call."""

import os

from postroom.checking.change.verification import open_change
from postroom.sandbox.config import Environment
from postroom.sandbox.isolation import Unavailable
from postroom.sandbox.model import Log


def verify(config, *, base, head, merge=False, recipe=None, environment=None, log=None):
    """Return the report on a change. The checks get the variables of this process, unless there is an `environment`."""
    with open_change(
        config,
        base=base,
        head=head,
        merge=merge,
        recipe=recipe,
        environment=environment or Environment(variables=dict(os.environ), secrets={}),
        log=log or Log(),
        quarantine="",
    ) as checked:
        if unmet := checked.verification.unmet:
            raise Unavailable(unmet.reason)
        return checked.examine().report()
