"""What `doctor` says about the parts of a user's set-up that only a run can try."""

from collections.abc import Sequence
from typing import NamedTuple

TERMINAL_CAVEAT = "This was checked with your terminal's environment variables; the daemon's may differ."


class Remark(NamedTuple):
    """A line for `doctor`. One with a `fix` is a warning."""

    text: str
    fix: str = ""
    tried: bool = True


def untried(subject: str, variables: Sequence[str]) -> Remark:
    """Return the remark for something that is configured, and whose settings refer to these variables."""
    text = f"{subject} is configured, but was not tried"
    if variables:
        text += f"; it takes {', '.join(dict.fromkeys(variables))} from the daemon's variables, which were not checked"
    return Remark(text, tried=False)
