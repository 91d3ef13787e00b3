"""What the user asks `postroom verify` for, and the change that this means."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from postroom.checking.findings import Base
from postroom.core.money import REVIEW_BUDGET_USD


@dataclass(frozen=True, kw_only=True)
class VerifyOptions:
    """The command's arguments. None stands for one that is not given."""

    ref: str | None
    base: str | None
    setup: str | None
    check: str | None
    allow_hosts: Sequence[str]
    no_sandbox: bool
    redetect: bool
    registry_logins: Sequence[str] = ()
    install_tools: bool = False
    review: bool = False
    program: str | None = None
    review_usd: float = REVIEW_BUDGET_USD
    review_minutes: float = 20
    share_login: bool = False
    local: bool = False
    env: Sequence[str] = ()
    prepare: str | None = None


class Revisions(NamedTuple):
    """A commit, and the branch that it is to be merged into."""

    head: str
    name: str
    """What the user calls the commit."""
    base: Base
    subject: str
    """Its branch or pull request, or else a commit. Later versions of the same change have the same subject."""
    description: str = ""
    """A pull request's title and text, if the forge shows them."""
