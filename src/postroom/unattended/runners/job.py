"""What the daemon and a supervisor exchange. Only the standard library is used, so that supervisors start quickly."""

import hashlib
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any, Literal, TypedDict

from postroom.checking.findings import Finding
from postroom.core.files import write_atomically
from postroom.core.work import select_fields
from postroom.sandbox.cleanup import Marker
from postroom.sandbox.config import SandboxConfig

Ending = Literal["done", "failed", "released", "asked"]
ClaimState = Literal["claimed", "done", "lost"]
TASK_FOLLOWS = "What follows comes from others."
"""In a prompt, the rules end before this."""
MAX_COUNT = 10**12
"""The daemon refuses a report with more tokens or dollars."""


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
class Review:
    """How far the runner's `reviewer` has read a subject's work, and what has come of its remarks."""

    commit: str = ""
    """The last one that it has reviewed to the end."""
    findings: list[Finding] = field(default_factory=list)
    tested_tree: str = ""
    """The tree on which the tests of the findings have last run."""

    @classmethod
    def of(cls, values: dict[str, Any]) -> "Review":
        findings = [Finding(**finding) for finding in values.get("findings", ())]
        return cls(**values | {"findings": findings})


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
    def files(self) -> "RunFiles":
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


@dataclass(kw_only=True)
class Observations:
    """What a supervisor has seen so far. The daemon validates this as `Progress`."""

    phase: str | None = "prepare"
    session: str | None = None
    summary: str = ""
    branch: str | None = None
    base_commit: str | None = None
    commit: str | None = None
    changed: bool = False
    other_branches: list[str] = field(default_factory=list)
    check_command: str | None = None
    check_exit_code: int | None = None
    check_output: str | None = None
    rounds: int = 0
    warnings: list[str] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)
    rejections: list[str] = field(default_factory=list)
    evidence: list[Finding] = field(default_factory=list)
    review: Review | None = None
    input_tokens: int = 0
    cached_tokens: int = 0
    output_tokens: int = 0
    cost_usd: float | None = None
    unreported_usd: float | None = None


@dataclass(frozen=True, kw_only=True)
class Directive:
    """The daemon's answer to a supervisor's heartbeat."""

    claim: ClaimState
    proposals: int = 0
    """How many outcomes the agent has proposed. The other fields describe the last one."""
    outcome: Ending | None = None
    note: str = ""
    retry: bool = True
    screenshots: list[str] | None = None
    tests: dict[str, list[str]] | None = None
    remarks: list[dict[str, Any]] | None = None
    """The fields of those remarks of a review that have a test."""


def base_holder_of(runner: str) -> str:
    """Name the pause for a runner's broken base, which lasts beside its other pauses."""
    return f"{runner} base"


def marker_of(run_id: str) -> Marker:
    """Return the variable by which any supervisor finds a run's processes."""
    return Marker("POSTROOM_RUN", run_id)


def side_marker_of(run_id: str) -> Marker:
    """Return the same for the checks that run beside the agent, so that the end of either spares the other."""
    return marker_of(f"{run_id}-verify")


def section_key(text: str) -> str:
    """Return the key by which a conversation is known to have had a piece of a prompt."""
    return hashlib.sha256(text.encode(errors="replace")).hexdigest()[:16]


class RunFiles:
    """The files of one run in the data folder."""

    def __init__(self, data: Path, id: str) -> None:
        self.job = data / "runs" / f"{id}.json"
        """Locked while a supervisor lives, and deleted once the daemon has its report."""
        self.log = self.job.with_suffix(".log")
        self.log_copy = self.job.with_suffix(".copy.log")
        """The log of another machine's run, once it has been read here."""
        self.timeline = self.job.with_suffix(".timeline")
        self.started = self.job.with_suffix(".started")
        """Exists once a supervisor has started."""
        self.report = self.job.with_suffix(".report")
        """The report, until the daemon has it."""
        self.usage = self.job.with_suffix(".usage")
        """What the run has used so far, for the supervisor that replaces a killed one."""
        self.task = self.job.with_suffix(".task")
        """What the agent was told at first."""
        self.sections = self.job.with_suffix(".sections")
        """The keys of what its conversation knows after that."""
        self.requests = self.job.with_suffix(".requests")
        """A folder with the agent's requests for a report, during its turn."""
        self.images = self.job.with_suffix(".images")
        """A folder with the images of the task, outside the workspace."""
        self.screenshots = self.job.with_suffix(".screenshots")
        """A folder with the pictures that the run's evidence names."""

    def write_job(self, job: Job) -> None:
        self.job.parent.mkdir(exist_ok=True)
        self.log.touch()
        self.sections.write_text(" ".join(job.task.sections))
        write_atomically(self.job, json.dumps(asdict(job) | {"config": job.config.as_json()}), durable=True)

    def write_usage(self, usage: dict[str, Any]) -> None:
        write_atomically(self.usage, json.dumps(usage))

    def write_report(self, report: dict[str, Any]) -> None:
        write_atomically(self.report, json.dumps(report), durable=True)
