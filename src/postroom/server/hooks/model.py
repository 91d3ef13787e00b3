"""What a lifecycle hook reports, and what is stored about its session."""

from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import AliasChoices, BaseModel, BeforeValidator, Field

from postroom.core.fields import Id
from postroom.core.text import clean
from postroom.known_programs import KNOWN_PROGRAMS

CLIENTS = {
    program.command: program for program in KNOWN_PROGRAMS if program.plugin or (program.setup and program.setup.script)
}
"""The programs that have hooks."""
if TYPE_CHECKING:  # a type checker accepts no computed literal
    Client = str
else:
    Client = Literal[*CLIENTS]
Event = Literal["SessionStart", "UserPromptSubmit", "PreToolUse", "PostToolUse", "Stop"]


class Said(BaseModel):
    """The input of a lifecycle hook. Other fields are ignored."""

    session: Annotated[Id, Field(validation_alias=AliasChoices("session_id", "sessionId"))]
    cwd: Annotated[str, BeforeValidator(clean)] = ""
    prompt: str = ""
    permission_mode: str = ""
    tool_input: Any = None
    agent_id: str = ""
    """The subagent that ran the tool. It would keep what it reads to itself."""


class Session(BaseModel):
    """What is remembered of an agent's session until its next hook."""

    id: str = ""
    """What its program calls the session."""
    inbox: str | None = None
    """The socket at which Claude Code takes messages for it, or the process and the thread of Codex."""
    working: int = 0
    """1 while it has a turn."""
    brought: list[str] = []
    """The messages that the last hook brought."""
    mentioned: list[str] = []
    """The queues of whose work it knows, or the lease of the unfinished todo that it was asked about."""
    turns: int = 0
    """How often messages kept it from ending its turn since a person spoke."""


class MailRequest(BaseModel):
    """What a run's hook says after a tool call."""

    call: Annotated[str, Field(max_length=1000)]
    """Differs from one tool call to the next."""
    proposals: Annotated[int, Field(ge=0)]
    """How many outcomes the agent had proposed when its turn began."""
    room: Annotated[int, Field(ge=4000, le=1_000_000)]
    """How many bytes of text the program passes on uncut."""


class Mail(BaseModel):
    """The answer to a run's hook."""

    text: str
    """Empty if there is nothing to show to the model."""
