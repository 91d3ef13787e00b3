"""What a trial is asked, what it finds, and the record of one that has failed."""

import json
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, Literal, NamedTuple, Self, get_args

from postroom.checking.recipes.recipe import Origin, Recipe
from postroom.core.files import warn_on_error
from postroom.sandbox.config import SandboxConfig

TrialVerdict = Literal["proved", "unproved", "partial", "red", "unsound", "blind", "no_setup", "no_check", "impossible"]
"""Best first. An `unproved` check passes, but was not seen to run broken code. A `blind` one passes on that.

A `partial` recipe works, but has gaps. An `unsound` check edits tests, or its report does not come from them.
"""
Search = Literal["none", "files", "preview"]
Depth = Literal["setup", "tests", "proof"]


class Budget(NamedTuple):
    """What the set-up agent may spend. The time includes that of its proofs."""

    usd: float = 5
    minutes: float = 60


class Commands(NamedTuple):
    """Shell commands; empty where there is no good guess."""

    setup: str = ""
    check: str = ""


@dataclass(frozen=True, kw_only=True)
class TrialRequest:
    """What a trial is asked to do."""

    config: SandboxConfig
    base: str
    """The revision to try."""
    fetch: bool = False
    commands: dict[str, Any] = field(default_factory=dict)
    """The settings for setup and checks that the user has written. `.postroom.toml` supplies the others."""
    recipe: Recipe | None = None
    """Replaces `commands` and that file, if the caller has resolved them for `base`."""
    search: Search
    """Whether the project's `files` may supply the commands that are still open, or a `preview` for proved checks."""
    learns_hosts: bool
    proposes_extras: bool = False
    """Whether the recipe may gain the user's pre-commit hook and a preview."""
    reads_file: bool = True
    """Whether the commands of the base's `.postroom.toml` count."""
    budget: Budget | None = None
    """With one, the agent is offered if the search falls short."""
    resumes: bool = False
    """Whether the trial keeps a journal, and builds on earlier ones and on what `postroom verify` has found."""
    tries_preview: bool = True
    is_quarantined: bool = False
    """Whether commands get only what a fork's code gets."""
    depth: Depth = "proof"
    """How much of a guess has to work: its `setup`, its `tests` too, or the whole `proof`. Only the last proves it."""


@dataclass(frozen=True, kw_only=True)
class PartResult:
    """What a trial has found for one part of the project, or for one check that the user has written."""

    name: str
    """Such as `backend`. Empty for a project's only part."""
    verdict: TrialVerdict
    command: str = ""
    """As a person would type it."""
    reason: str = ""
    """What is wrong, as a clause."""
    step: str = ""
    """The one that has failed on the base, such as `setup` or `service`."""
    remedy: str = ""
    """How to fix it, as a sentence, if that is known."""
    output: str = ""
    """The end of the failed command's output."""
    messages: str = ""
    """Those of the first tests that fail."""
    origin: str = ""
    """The CI file that the commands come from, if any."""
    uses: list[str] = field(default_factory=list)
    """Its tools and services, such as `Python 3.12` and `postgresql`."""
    tests: int = 0
    """How many pass, if a report says so."""
    skipped: int = 0
    broken: list[str] = field(default_factory=list)
    """The source files that were broken one at a time, and have made it fail."""
    old_failures: list[str] = field(default_factory=list)
    """The tests that fail on the base. They do not keep a check from being proved."""
    linters: list[str] = field(default_factory=list)
    """The names of its further checks, which pass."""
    awaits_tests: bool = False
    """Whether it is `blind` while no test imports a source file. A change may add the first that does."""
    has_findings: bool = False
    """Whether it has stopped at a linter whose findings can be compared."""

    @property
    def has_passed(self) -> bool:
        return self.verdict in ("proved", "unproved")

    @property
    def rank(self) -> tuple[int, int]:
        """A sort key that puts better results first."""
        verdict = "partial" if self.awaits_tests else self.verdict
        return get_args(TrialVerdict).index(verdict), len(self.old_failures)


def best_of(results: Iterable[PartResult]) -> PartResult:
    return min(results, key=lambda result: result.rank)


@dataclass(frozen=True, kw_only=True)
class TrialOutcome:
    """What a trial has found for the whole project, and the recipe that follows from it."""

    verdict: TrialVerdict
    reason: str = ""
    recipe: Recipe = field(default_factory=lambda: Recipe([]))
    """What the user has written, with what the trial has found. Empty if the trial was impossible."""
    gaps: list[str] = field(default_factory=list)
    """What the strict proof misses, as sentences. A recipe that the user has written keeps its verdict."""
    replaced_steps: list[str] = field(default_factory=list)
    """The test steps of CI that no check runs, and that have no reason. Only their test files are accounted for."""
    ci_ids: dict[str, str] = field(default_factory=dict)
    """The value of `from_ci` for the base that was tried."""
    is_behind_ci: bool = False
    """Whether CI has changed since the recipe's `from_ci`, and the recipe does not hold for that."""
    amended: dict[str, Any] = field(default_factory=dict)
    """The recipe with CI's changes applied, if that alters it. It has not been tried."""
    missing: list[str] = field(default_factory=list)
    """The versions that the project names, and that cannot be had."""
    preview_gap: str = ""
    """Why pull requests would lack useful screenshots, as a clause."""
    is_preview_open: bool = False
    """Whether a search for a preview is still to be made."""
    is_from_agent: bool = False
    is_untried: bool = False
    """Whether only the recipe's setup has run."""
    caveats: list[str] = field(default_factory=list)
    """What the agent has said about its recipe."""
    results: list[PartResult] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """Sentences that the user should read, such as what was not understood in a workflow."""
    is_check_fixed: bool = False
    """Whether the check is in `.postroom.toml`, or is a list that the user has written."""
    dropped: dict[str, str] = field(default_factory=dict)
    """For each further check that does not work, the commit of the base on which that was seen."""
    reached: list[str] = field(default_factory=list)
    refused: list[str] = field(default_factory=list)

    @classmethod
    def from_json(cls, values: dict[str, Any]) -> Self:
        results = [PartResult(**result) for result in values["results"]]
        return cls(**values | {"results": results, "recipe": Recipe.from_json(values["recipe"])})

    def as_json(self) -> dict[str, Any]:
        return vars(self) | {"results": [asdict(result) for result in self.results], "recipe": self.recipe.as_json()}

    @property
    def has_passed(self) -> bool:
        """Whether there are checks to work with."""
        return self.verdict in ("proved", "unproved", "partial")

    @property
    def is_complete(self) -> bool:
        return self.verdict == "proved" and not self.gaps

    @property
    def rank(self) -> tuple[int, ...]:
        """A sort key that puts better outcomes first."""
        return (
            not self.is_complete,
            not self.has_passed,
            -sum(result.verdict == "proved" for result in self.results),
            0 if self.is_complete else -sum(result.tests for result in self.results),
            len(self.gaps),
            get_args(TrialVerdict).index(self.verdict),
            bool(self.preview_gap),
        )

    @property
    def settings(self) -> dict[str, Any]:
        """The recipe's commands and whatever else the trial has supplied, as a person would write them."""
        settings = {}
        for name, value in self.recipe.written.recipe_settings.items():
            if value and (name in ("setup", "check", "only") or self.recipe.origins[name] == Origin.TRIAL):
                settings[name] = value
        return settings


class FailedTrial:
    """A runner's last trial, if it has failed. It counts until the commands are changed."""

    def __init__(self, data: Path, runner: str) -> None:
        self.file = data / "trials" / f"{runner}.json"

    def store(self, outcome: TrialOutcome, written: Commands) -> None:
        """Record a failure, or delete the record. `written` are the commands in the runner's settings."""
        if outcome.verdict in ("proved", "unproved", "no_check"):
            self.file.unlink(missing_ok=True)
        else:
            self.file.parent.mkdir(parents=True, exist_ok=True)
            self.file.write_text(json.dumps([written, outcome.verdict, outcome.reason]))

    def reason(self, written: Commands) -> str | None:
        commands, _, reason = self._read()
        return reason if commands == written else None

    def is_partial(self, written: Commands) -> bool:
        commands, verdict, _ = self._read()
        return commands == written and verdict == "partial"

    def settle(self) -> None:
        """Delete the record, because a run has passed the check.

        That fixes neither a check that cannot fail, nor a part without one, so those records stay.
        """
        _, verdict, _ = self._read()
        if verdict not in (None, "blind", "unsound", "partial"):
            self.file.unlink(missing_ok=True)

    def _read(self) -> tuple[Commands | None, TrialVerdict | None, str | None]:
        with warn_on_error(__name__, f"cannot read {self.file}, so its warning is missing"), suppress(ValueError):
            commands, verdict, reason = json.loads(self.file.read_text())
            return Commands(*commands), verdict, reason
        return None, None, None
