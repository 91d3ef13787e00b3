"""What the daemon and the process of a recheck tell each other."""

from dataclasses import dataclass, field
from typing import Any

from postroom.checking.findings import Base, Finding
from postroom.sandbox.config import Environment
from postroom.unattended.runners.job import RunnerConfig


@dataclass(frozen=True, kw_only=True)
class RecheckRequest:
    """Asks for the check of `commit` as merged into `tip` or, with `pages`, for screenshots."""

    run_id: str
    """The run that gets the screenshots and their log."""
    commit: str
    tip: str
    base_name: str
    pages: list[str]
    urls: dict[str, str]
    """Where each of the two commits can be fetched."""
    has_foreign_code: bool
    requirements: list[dict[str, Any]] = field(default_factory=list)
    """The fields of each `RequirementResult` whose tests are to be confirmed again."""
    is_for_base: bool = False
    """Whether only `tip` is checked. If it is broken, that is the result's `problem`."""

    @classmethod
    def for_base(cls, base: Base) -> "RecheckRequest":
        return cls(
            run_id="",
            commit=base.commit,
            tip=base.commit,
            base_name=base.name,
            pages=[],
            urls={},
            has_foreign_code=False,
            is_for_base=True,
        )


@dataclass(frozen=True, kw_only=True)
class RecheckResult:
    """The new findings, or the `problem` for which there are none."""

    findings: list[Finding] = field(default_factory=list)
    exit_code: int | None = None
    """None if no check has run."""
    problem: str = ""


@dataclass(frozen=True, kw_only=True)
class RecheckJob:
    """A request, with what the runner's present settings add to it."""

    request: RecheckRequest
    config: RunnerConfig
    environment: Environment
    model_keys: list[str]
    waits_for_broken_base: bool
