"""Checkers and their answers, as they are sent and stored."""

from dataclasses import dataclass
from typing import Annotated, Any, NamedTuple

from pydantic import ConfigDict, Field

from postroom.core.check_requests import CheckProgress, Kind
from postroom.core.fields import Id, Input, Note
from postroom.core.work import Work

ProcessId = Annotated[str, Field(pattern=r"^pid:[\w.-]+:[0-9]{1,9}:\w+$", max_length=256)]


class NewChecker(Input):
    """A checker to register."""

    model_config = ConfigDict(extra="ignore")  # a launch of another version is refused for that, and not for a field

    id: Id
    program: Annotated[ProcessId, Field(description="The process of the agent whose work it checks.")]
    process: Annotated[ProcessId, Field(description="Its own process.")]
    command: Annotated[Note, Field(description="Only for showing.")]
    checks_turns: bool = False


class Checker(NamedTuple):
    """A registered checker."""

    id: str
    token: str
    program: str
    process: str
    command: str
    agent: str | None
    """None once the program has ended."""
    is_dead: bool
    checks_turns: bool
    is_silent: bool
    problem: str | None


class CheckReport(Input):
    """The queue stores a report without reading it. `server/checker_routes.py` validates it, and has its fields."""

    findings: list[Any]


@dataclass
class StoredReport:
    """The findings of a check, as its checker has sent them. There are none if no check has run."""

    findings: list[Any]
    base: str | None = None
    """The commit since which the report accounts for the changes."""
    catalog: dict[str, Any] | None = None
    """Internal: the tests that have run, if the plan's last step may need them for its requirements."""


class CheckAnswer(Input):
    """What a checker says about a request."""

    work: Work
    text: Annotated[Note, Field(description="What the agent is told.")]
    is_refused: Annotated[bool, Field(description="Whether a completion with these files is sent back.")] = False
    question: Annotated[Note, Field(description="If given, the todo is not done, and asks the person this.")] = ""
    topics: Annotated[list[str], Field(description="What it is sent back for, if only once.")] = Field(
        default_factory=list
    )
    report: CheckReport | None = None
    progress: CheckProgress | None = None
    is_outdated: Annotated[bool, Field(description="The files have changed since, and the text says so.")] = False

    @property
    def has_findings(self) -> bool:
        """Whether the command has run. Any run leaves findings, also one without a verdict."""
        return bool(self.report and self.report.findings)


class CheckerProblem(Input):
    """Why a checker's command gives no verdict on the files with which its agent has started."""

    text: Annotated[Note | None, Field(description="Null once it has given a verdict.")] = None
    notice: Annotated[Note | None, Field(description="With a verdict, what the sandbox has refused or allowed.")] = None


class TurnFailure(Input):
    """A new failure after a turn without a todo."""

    turn: Annotated[int, Field(ge=0, lt=2**31)]
    text: Note


@dataclass
class Check:
    """A request, and its answer once there is one."""

    id: str
    checker_id: str
    agent: str
    kind: Kind
    todo_id: str | None
    lease_id: str | None
    directory: str | None
    answer: str | None

    def read_answer(self) -> CheckAnswer | None:
        return CheckAnswer.model_validate_json(self.answer) if self.answer else None
