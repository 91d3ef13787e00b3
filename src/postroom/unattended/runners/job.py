"""The job file, which tells a supervisor what to run. It loads no large library, so that supervisors start quickly."""

import hashlib
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, TypedDict

from postroom.checking.findings import Finding
from postroom.core.files import write_atomically
from postroom.core.work import select_fields
from postroom.sandbox.config import SandboxConfig
from postroom.unattended.runners.run_files import RunFiles

TASK_FOLLOWS = "What follows comes from others."
"""In a prompt, the rules end before this."""


class Inherited(TypedDict):
    """The work of a predecessor. That of an agent in a terminal has no `base_commit`, and may have no `branch`."""

    branch: str
    commit: str
    base_commit: str
    repository: str
    is_merged: bool
    has_foreign_code: bool


@dataclass(frozen=True, kw_only=True)
class RunnerConfig:
    """The settings that a run and a trial share."""

    sandbox_config: SandboxConfig
    base: str
    fetch: bool = False
    commands: dict[str, Any] = field(default_factory=dict)
    """Those that the user has written in the runner. `.postroom.toml` supplies the others."""
    program: str = ""
    arguments: list[str] = field(default_factory=list)
    protocol: str | None = None
    allow_tools: list[str] = field(default_factory=list)

    @classmethod
    def from_json(cls, values: dict[str, Any]) -> "RunnerConfig":
        """Undo `as_json`. Only a setting that the writer's release did not have gets its default."""
        sandbox_config = SandboxConfig(**select_fields(SandboxConfig, values | {"name": values.get("runner", "")}))
        return cls(sandbox_config=sandbox_config, **select_fields(cls, values))

    def as_json(self) -> dict[str, Any]:
        """Return one flat table, as job files have it."""
        values = asdict(self)
        values |= values.pop("sandbox_config")
        values["runner"] = values.pop("name")
        return values

    @property
    def runner(self) -> str:
        return self.sandbox_config.name

    @property
    def data(self) -> str:
        return self.sandbox_config.data

    @property
    def repository(self) -> str:
        return self.sandbox_config.repository

    @property
    def is_isolated(self) -> bool:
        return self.sandbox_config.sandbox or bool(self.sandbox_config.wrapper)


@dataclass(frozen=True, kw_only=True)
class Policy:
    """The settings that only a run has, under the names that they have in the runner."""

    reuse_workspace: bool = False
    disk_limit_bytes: int = 20 * 10**9
    check_merge: bool = False
    pause_on_broken_base: bool = False
    check_rounds: int = 1
    secret_scanner: str = ""
    reviewer: str = ""
    reviewer_arguments: list[str] = field(default_factory=list)
    review_budget_usd: float | None = None
    personal_files: bool = False
    mcp_servers: list[str] = field(default_factory=list)
    time_limit_s: int = 0
    silence_limit_s: int | None = None


@dataclass(frozen=True, kw_only=True)
class Start:
    """What the run starts from, and what becomes of its work. `StartDecision` describes most fields."""

    merge: list[str] = field(default_factory=list)
    inherited: list[Inherited] = field(default_factory=list)
    step_id: str = ""
    """The todo with predecessors or dependents whose work the run makes: its own, or the one that it follows up."""
    lineage: dict[str, Any] = field(default_factory=dict)
    """The fields of that todo's `Lineage`."""
    before_step: str = ""
    """The commit that earlier todos of the subject have left."""
    reasons: dict[str, str] = field(default_factory=dict)
    """What the subject's last done run has said about lost tests and lost work, by topic."""
    requirements: list[dict[str, Any]] = field(default_factory=list)
    """The fields of each `Requirement` of the todo."""
    earlier_results: list[dict[str, Any]] = field(default_factory=list)
    """Those of each `RequirementResult` that the subject's earlier work has left for them."""
    published: list[str] = field(default_factory=list)
    is_merged: bool = False
    may_decline: bool = False
    may_answer: bool = False
    their_commit: str = ""
    must_pass: bool = True
    is_review: bool = False
    has_unpublished_work: bool = False
    """Whether an earlier run or a predecessor has added something to the branch that the forge lacks."""
    has_earlier_changes: bool = False
    """Whether an earlier run of this todo has added to the branch."""
    publishes: bool = False
    counterpart: str = ""
    target: str = ""
    target_name: str = ""
    has_foreign_code: bool = False
    accepts_broken_base: bool = False
    is_planning: bool = False
    budget_usd: float | None = None
    superseded_runs: list[str] = field(default_factory=list)
    """The subject's abandoned runs, and its unfinished attempts that a later run has made up for."""
    expired_runs: list[str] = field(default_factory=list)
    """Its runs that were given up without a report. Their supervisors may still be alive."""


@dataclass(frozen=True, kw_only=True)
class Task:
    """What the agent is told, and the conversation that it continues."""

    prompt: str = ""
    news: str = ""
    """Stands for `prompt` in `session`, which has had an earlier one."""
    sections: list[str] = field(default_factory=list)
    """The keys of the sections of `prompt`."""
    known_sections: list[str] = field(default_factory=list)
    """The keys of those that `session` has had."""
    history: str = ""
    """A summary of the subject's earlier runs, for a new conversation."""
    attachments: str = ""
    """The absolute path of a folder outside the repository, with files that the prompt refers to."""
    session: str | None = None
    spent: dict[str, Any] = field(default_factory=dict)
    """The fields of `Usage`, summed over the earlier runs of `session`."""
    told: list[list[str]] = field(default_factory=list)
    """The `topic` of each finding that the subject's agent has been told about."""
    screenshots: list[str] = field(default_factory=list)
    """The paths that the subject's earlier work has named. They hold until the agent names others."""
    review_tests: list[dict[str, Any]] = field(default_factory=list)
    """The fields of each finding of the subject's reviews whose test was last seen to fail."""
    review_opinions: list[dict[str, Any]] = field(default_factory=list)
    """The fields of those remarks of a pull request's last review whose tests showed nothing."""
    review: dict[str, Any] = field(default_factory=dict)
    """The fields of the subject's last `Review`."""
    owes_answers: bool = False
    """Whether the run of that review has ended before its work was done."""
    pull_description: str = ""
    """That of the open pull request which the run updates."""

    @property
    def open_findings(self) -> list[Finding]:
        return [Finding(**values) for values in self.review_tests]


@dataclass(frozen=True, kw_only=True)
class Slot:
    """The program's place among the runner's programs."""

    position: int = 0
    """0, or the number of its fallback."""
    has_fallback: bool = False
    account_holder: str = ""
    """What to pause if the program's account is in trouble."""
    own_holder: str = ""
    """What to pause if the program itself is."""


@dataclass(frozen=True, kw_only=True)
class Take:
    """A person has the run's turns, at a terminal."""

    person: str
    socket: str
    """Where their command listens."""
    is_optional: bool = False
    """Whether the todo was made for this, so that nothing is left to do without a change."""


@dataclass(frozen=True, kw_only=True)
class Job:
    """Everything the supervisor needs to execute one run. It holds no secret of the daemon."""

    id: str
    title: str
    agent: str
    lease_s: int
    workspace: str
    branch: str
    token: str = ""
    config: RunnerConfig
    policy: Policy
    start: Start
    task: Task
    slot: Slot
    take: Take | None = None

    @classmethod
    def read(cls, file: Path) -> "Job":
        """Read a job file of this or an earlier release."""
        values = json.loads(file.read_text())
        if "worktree" in values:
            values = _upgrade_from_0_2(values)
        if "config" not in values:
            values = _upgrade_from_0_4(values)
        arguments = select_fields(cls, values)
        arguments["config"] = RunnerConfig.from_json(values["config"])
        for name, part in _PARTS.items():
            arguments[name] = part(**select_fields(part, values[name]))
        arguments["take"] = Take(**values["take"]) if values.get("take") else None
        return cls(**arguments)

    def write(self) -> None:
        """Write the job file, and the run's other files that must exist from its start."""
        files = self.files
        files.job.parent.mkdir(exist_ok=True)
        files.log.touch()
        files.sections.write_text(" ".join(self.task.sections))
        write_atomically(files.job, json.dumps(asdict(self) | {"config": self.config.as_json()}), durable=True)

    @property
    def is_quarantined(self) -> bool:
        """Whether the run has a fork's code, and an isolation that can keep secrets from it."""
        return self.start.has_foreign_code and self.config.is_isolated

    @property
    def needs_working_base(self) -> bool:
        """Whether a broken base ends the run. With a fork's code, the base may only lack the secrets."""
        return self.policy.pause_on_broken_base and not (self.start.accepts_broken_base or self.start.has_foreign_code)

    @property
    def begins_with_checks(self) -> bool:
        """Whether somebody else's commit is checked before the agent's first turn."""
        return not (self.start.must_pass or self.take)

    @property
    def files(self) -> RunFiles:
        return RunFiles(Path(self.config.data), self.id)


_PARTS = {"policy": Policy, "start": Start, "task": Task, "slot": Slot}


def _upgrade_from_0_2(values: dict[str, Any]) -> dict[str, Any]:
    """Return a flat job with just enough to save the work."""
    flat = {key: values[key] for key in ("id", "title", "agent", "data", "lease_s", "branch")}
    flat["repository"] = values["runner"]["repository"]
    flat["base"] = values["runner"]["base"]
    flat["workspace"] = values["worktree"]
    return flat


def _upgrade_from_0_4(flat: dict[str, Any]) -> dict[str, Any]:
    """Give a flat job its parts. Each gets all values, and takes those that it knows."""
    commands = {}
    for name in ("setup", "check", "directory", "tests"):
        if name in flat and (flat[name] or name in flat.get("written", ())):
            commands[name] = flat[name]
    part = flat | {"commands": commands}
    return flat | dict.fromkeys(("config", *_PARTS), part)


def section_key(text: str) -> str:
    """Return the key by which a conversation is known to have had a piece of a prompt."""
    return hashlib.sha256(text.encode(errors="replace")).hexdigest()[:16]
