"""The nouns of agents: who receives messages and claims todos, and where."""

import json
import os
import re
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated, Any, NamedTuple

from pydantic import Field

from postroom.core.fields import AgentName, Channel, Input, Key, QueueName, StoredJson, Time
from postroom.core.machine import machine_id
from postroom.core.untrusted import UntrustedFolder
from postroom.core.work import Work

_MAX_GIT_FILE_BYTES = 8192

Place = Annotated[str, Field(pattern=r"^(ses_[A-Za-z0-9]+|tmux:/[^,]+:\d+:%\d+|inbox)$")]
"""A session of opencode, a pane as `tmux:<socket>:<server pid>:<%pane>`, or `inbox` for who fetches its messages."""


def local_reach() -> str:
    """Return the `reach` of endpoints that only this user's daemons on this machine can deliver to."""
    return f"host:{machine_id()}:{os.getuid()}"


HIDDEN = Field(exclude=True)
"""Of a field that only the daemon needs."""


@dataclass
class Agent:
    """An agent and its delivery endpoint."""

    name: str
    token: Annotated[str | None, HIDDEN]
    """The token that first used the name. No other may."""
    program: str | None
    """`claude`, `codex`, `opencode` …, as far as it was seen."""
    directory: str | None
    status: str | None
    """What it does, in words, when somebody last looked: `works`, `asks whether it may run npm install` …"""
    status_since: Time | None
    adapter: str | None
    """How messages are written to it: `tmux`, `opencode`, `webhook`. None: it fetches them."""
    address: Annotated[StoredJson, HIDDEN]
    """Where, in the adapter's own words."""
    endpoint_id: str | None
    """New for each attachment. None: what was attached is gone."""
    reach: Annotated[str, HIDDEN]
    """`any`, or the one machine and user whose daemon can write there: `host:<machine>:<uid>`."""
    ack_within_ms: int | None
    """None: a message has arrived when it is written. Else it is written again until it is acknowledged."""
    max_attempts: int | None
    attached_at: Annotated[Time | None, HIDDEN]
    seen_at: Time | None
    """When it last called, or was found where it is attached."""
    worked_at: Annotated[Time | None, HIDDEN]
    """When it was last seen at work. That renews its leases."""
    inbox_seq: Annotated[int, HIDDEN]
    """The last place given out in its inbox."""
    look_at: Annotated[Time | None, HIDDEN]
    """When a dispatcher looks at it next. None: there is nothing to do."""
    held_by: Annotated[str | None, HIDDEN]
    """The dispatcher that works for it now: only this one writes there."""
    held_until: Annotated[Time | None, HIDDEN]
    waiting_for: str | None
    """Why nothing is written now, in words."""
    has_tools: Annotated[bool | None, HIDDEN]
    """Whether its program has Postroom's MCP tools. None: that is not known."""
    gita_directory: Annotated[str | None, HIDDEN]
    """The folder whose name in gita it listens to. None: the attachment has named its repositories."""
    parked_endpoint_id: Annotated[str | None, HIDDEN]
    """The endpoint of a pane whose program has ended. It is the agent's again when a program starts there."""
    repository: str | None
    """The repository from which it was attached. All clones and worktrees of one have the same name."""

    @property
    def is_away(self) -> bool:
        """Whether it was attached, and its program or its place has gone."""
        return self.adapter is not None and self.endpoint_id is None

    @property
    def pane_pid(self) -> int:
        """The first process of its tmux pane."""
        return int(json.loads(self.address or "{}")["pane_pid"])


class Origin(NamedTuple):
    """What a request says about the program that has sent it."""

    ids: tuple[str, ...] = ()
    """Its process, its session and its pane, in this order."""
    name: str | None = None
    """The name that was given to it."""
    program: str | None = None
    directory: str | None = None
    inherited_from: str | None = None
    """The agent whose pane the caller has only inherited."""
    repository: str | None = None
    team_id: str | None = None


NOWHERE = Origin()


@dataclass
class Address:
    """Where an agent can be written to."""

    adapter: str | None
    data: dict[str, Any]
    ids: tuple[str, ...] = ()
    """What else the agent is known by there, such as `ses_…` or `tmux:<socket>:<server pid>:<%pane>`."""
    reach: str = "any"


@dataclass
class AgentView(Agent):
    """An agent with its liveness, current todo and subscriptions."""

    alive: bool
    """Whether it was seen in the last minute."""
    todo: str | None
    """What it works on."""
    awaits: str | None = None
    """What it waits for: `its check`, `its steps`, or `a reply from NAME`."""
    check: str | None = None
    """The command with which its completions are checked."""
    check_progress: list[str] = field(default_factory=list)
    """A sentence for each of its checks that runs or waits."""
    work: Work | None = None
    """Its last completion that was checked."""
    branch: str | None = None
    channels: list[str] = field(default_factory=list)
    repositories: list[str] = field(default_factory=list)
    queues: list[str] = field(default_factory=list)
    is_running: bool = False
    """Whether it has a process that has not ended. A further program with its name would get another one."""
    is_stopped: bool = False
    """Whether it is away because its team was stopped."""

    @property
    def state(self) -> str:
        """How screens show it: blocked by a question to its user, running, waiting or gone."""
        if (self.status or "").startswith("asks:"):
            return "blocked"
        if not (self.todo or self.alive or self.endpoint_id):
            return "gone"
        if self.status == "is idle":
            return "waiting"
        return "running" if self.todo or self.status == "is working" else "waiting"


class ReplyWait(NamedTuple):
    """An agent that is blocked until its message is answered."""

    sender: str
    recipient: str
    message_id: str
    seq: int


class Attachment(Input):
    """An agent's delivery endpoint and subscriptions."""

    name: Annotated[AgentName, Field(description="Defaults to the caller's current name.")] | None = None
    place: Annotated[Place, Field(description="Defaults to the caller's pane or session.")] | None = None
    channels: tuple[Channel, ...] = ()
    repositories: tuple[Key, ...] = ()
    queues: tuple[QueueName, ...] = ()
    ack_within_s: (
        Annotated[int, Field(ge=1, le=86_400, description="Redeliver if not acknowledged within this time.")] | None
    ) = None
    max_attempts: Annotated[int, Field(ge=1, le=9)] | None = None
    replace: Annotated[bool, Field(description="Replace a live agent with this name or in this pane.")] = False
    has_tools: Annotated[bool, Field(description="Whether messages name MCP tools, or commands.")] | None = None


def find_branch(directory: str) -> str | None:
    """Return the git branch of a folder on this machine, or the beginning of its commit."""
    folder = Path(directory)
    try:
        git = next(place / ".git" for place in (folder, *folder.parents) if os.path.lexists(place / ".git"))
        checkout = UntrustedFolder(Path(os.path.realpath(git.parent)))
        if checkout.is_file(".git"):  # a worktree
            git = git.parent / checkout.read(".git", _MAX_GIT_FILE_BYTES).decode().partition("gitdir: ")[2].strip()
        head = UntrustedFolder(Path(os.path.realpath(git))).read("HEAD", _MAX_GIT_FILE_BYTES).decode().strip()
    except (OSError, StopIteration, ValueError):
        return None
    if head.startswith("ref:") and not head.endswith("/.invalid"):  # with reftable, the file is only a placeholder
        return head.removeprefix("ref: refs/heads/")
    return head[:8] if re.fullmatch("[0-9a-f]+", head) else None
