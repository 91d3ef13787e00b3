"""The values that program adapters return."""

import operator
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from postroom.core.money import describe_cost


@dataclass(frozen=True, kw_only=True)
class Usage:
    """Tokens and money spent on the model."""

    input_tokens: int = 0
    """All input tokens, including the cached ones."""
    cached_tokens: int = 0
    """The input tokens that were read from the prompt cache."""
    output_tokens: int = 0
    """All output tokens, including reasoning."""
    cost_usd: float | None = None
    """None if the program reported no cost."""
    unreported_usd: float | None = None
    """An estimate for the requests whose cost the program has not reported."""

    @classmethod
    def total(cls, records: Iterable[object]) -> "Usage":
        """Return the sum over records that have the same fields, such as runs."""
        usage = cls()
        for record in records:
            usage += cls(**{name: getattr(record, name) for name in vars(NO_USAGE)})
        return usage

    @property
    def tokens(self) -> int:
        return self.input_tokens + self.output_tokens

    @property
    def total_usd(self) -> float:
        """What budgets count."""
        return (self.cost_usd or 0) + (self.unreported_usd or 0)

    def describe_cost(self) -> str:
        return describe_cost(self.cost_usd, self.unreported_usd)

    def __add__(self, other: "Usage") -> "Usage":
        return self._combine(other, operator.add)

    def __sub__(self, other: "Usage") -> "Usage":
        return self._combine(other, operator.sub)

    def at_least(self, other: "Usage") -> "Usage":
        """Return the higher value of each field."""
        return self._combine(other, max)

    def _combine(self, other: "Usage", combine: Callable[[Any, Any], Any]) -> "Usage":
        """Combine each field. An amount stays None only if both are."""
        values = {}
        for name, own in vars(self).items():
            others = getattr(other, name)
            if own is not None or others is not None:
                values[name] = combine(own or 0, others or 0)
        return Usage(**values)


NO_USAGE = Usage()


class TroubleKind(StrEnum):
    """Why a program cannot work on any todo."""

    USAGE_LIMIT = "usage_limit"
    """A rate limit, an exhausted plan or an empty balance."""
    LOGIN = "login"
    OUTAGE = "outage"
    """The model's provider is overloaded or unreachable."""
    CONFIGURATION = "configuration"
    """The program rejects its arguments, settings or model."""
    DISK_FULL = "disk_full"


@dataclass(frozen=True, kw_only=True)
class Trouble:
    """A failure that is not the todo's fault."""

    kind: TroubleKind
    detail: str
    """The program's own message."""
    resets_at: float | None = None
    """When the limit ends, in Unix seconds, if the program says so."""

    @property
    def reason(self) -> str:
        """One line that tells the operator why the runner is paused."""
        headline = {
            TroubleKind.USAGE_LIMIT: "usage limit reached",
            TroubleKind.LOGIN: "login missing or expired",
            TroubleKind.OUTAGE: "model provider unavailable",
            TroubleKind.CONFIGURATION: "invalid program configuration",
            TroubleKind.DISK_FULL: "disk full",
        }[self.kind]
        return f"{headline}: {' '.join(self.detail.split())[:500]}"


@dataclass(frozen=True, kw_only=True)
class Denial:
    """A tool call that the program's permissions refused."""

    tool: str
    target: str = ""
    """The command, path or domain. Empty if the tool can only be allowed as a whole."""

    def __str__(self) -> str:
        """Return the denial as `Tool(target)`."""
        return f"{self.tool}({self.target})" if self.target else self.tool


@dataclass(frozen=True, kw_only=True)
class ProgramResult:
    """How one invocation of a program ended."""

    succeeded: bool
    """Whether the program ended its turn normally. That does not prove that the work is done."""
    note: str
    """The agent's last message, or the error and exit code."""
    session: str | None
    usage: Usage
    """Of this invocation alone, also in a resumed conversation."""
    session_lost: bool
    """Whether the conversation no longer exists, or cannot be continued."""
    trouble: Trouble | None
    denials: tuple[Denial, ...]
    advice: str
    """Names the denials and the narrowest setting that allows them. Empty without denials."""
    last_message: str = ""
    """What the agent said last, also if its turn then broke off."""

    @classmethod
    def of_success(cls, note: str) -> "ProgramResult":
        """Return the result of a turn that has used no model."""
        return cls(
            succeeded=True,
            note=note,
            session=None,
            usage=NO_USAGE,
            session_lost=False,
            trouble=None,
            denials=(),
            advice="",
        )


@dataclass(frozen=True, kw_only=True)
class Account:
    """Who pays for a program's model."""

    description: str
    identity: tuple[str, ...] = field(default=(), repr=False)
    """Equal for the same account. It may hold a key."""
    variable: str = ""
    """The exported variable with its API key."""
    is_login: bool = False
    """Whether the program has it stored in the user's home."""
    is_subscription: bool = False
    is_found: bool = True
    """False for a login of which there is no sign."""
    replaces: str = ""
    """Describes the subscription that would pay without `variable`."""

    @classmethod
    def of_login(cls, folder: object, subscription: str, user: str) -> "Account":
        """Return the account of a stored login.

        `user` is empty if nobody is logged in, or if the login is only in the system's keyring.
        """
        return cls(
            description=f"the {subscription} of {user}" if user else "its own login, if it has one",
            identity=(str(folder), user),
            is_login=True,
            is_subscription=bool(user),
            is_found=bool(user),
        )

    @classmethod
    def of_key(cls, source: str, key: str, url: str = "", *, is_exported: bool = True) -> "Account":
        """Return the account of an API key. `source` names the variable or the file that has it."""
        description = f"the API key in {source}, billed by use"
        return cls(description=description, identity=(url, key), variable=source if is_exported else "")


class EntryKind(StrEnum):
    """The kinds of transcript entries."""

    TEXT = "text"
    TOOL_CALL = "tool_call"
    TOOL_RESULT = "tool_result"
    ERROR = "error"
    PLAIN = "plain"


@dataclass(frozen=True)
class TranscriptEntry:
    """One item of a transcript. Its strings are untrusted: escape them for HTML and terminals."""

    kind: EntryKind
    text: str
    tool: str = ""
    """The tool's name, for a tool call."""
    diff: str = ""
    """What a tool call changes in a file, as lines that begin with a space, + or -."""
