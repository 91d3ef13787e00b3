"""Start a checker for the agent program that this process is about to become."""

import json
import os
import shlex
import subprocess
import sys
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

from postroom.checking.configuration import configure
from postroom.core.address import data_folder
from postroom.core.ids import new_id
from postroom.core.machine_limits import count_usable_cores
from postroom.core.process import read_process
from postroom.core.redaction import Redactor, find_in_command
from postroom.core.version import call_internal
from postroom.errors import Invalid, Unavailable
from postroom.git.repository import Git, GitError, Repository
from postroom.provisioning.confinement import Confinement
from postroom.provisioning.settings import read_secret_files
from postroom.provisioning.templates import Templates
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.variables import restore_dyld

if TYPE_CHECKING:
    from postroom.core.settings import Settings

MEMBER_VARIABLE = "POSTROOM_TEAM_MEMBER"
"""`postroom team start` sets this for the `postroom run` of each member."""
CHECKER_MODULE = "postroom.terminal.checker.process"
"""`team stop` finds checkers by this name, also those that an earlier release has started."""
TIMEOUT_S = 60
FIRST_RUN_LIMIT_S = 4 * 3600
"""Later runs are limited by the duration of an earlier one."""


@dataclass(frozen=True, kw_only=True)
class CheckOptions:
    """What the person has asked for. It reaches the checker through a pipe, and never through the daemon."""

    command: str
    timeout_s: int | None
    checks_turns: bool
    templates: Templates = field(default_factory=Templates)
    own_prepare: str = ""
    """`--prepare` with the agent's own values, if it has a worktree in which to run that."""
    checks_start: bool = True
    """Run the command at once. In a team, only the lead does that."""
    is_member: bool = False
    """The agent belongs to a team, so its worktree follows the plans of its steps."""
    confinement: Confinement = field(default_factory=Confinement)
    has_users_files: bool = False
    """Whether the agent starts in the user's own folder, or in a new worktree with the user's commit."""


@dataclass(frozen=True, kw_only=True)
class Launch(CheckOptions):
    """What a checker is started with."""

    id: str
    program: str
    """The id of the agent program's process."""
    root: str
    subfolder: str
    """Where the command runs, relative to `root`."""
    head: str
    time: int
    sandbox: SandboxConfig
    """Only its limits, its data folder and its private files apply."""
    secrets: dict[str, str]
    """Those of the settings, the variables, the `.env` files and the command, each with its source."""
    at_once: int
    """How many checks the machine runs at a time."""
    agent: str = ""
    terminal: str = ""
    """The device on which the user sees the agent. In tmux, a message from the daemon shows there instead."""

    @property
    def shown_command(self) -> str:
        """The command without any secret that it sets."""
        return Redactor(self.secrets).text(self.command)


def require_repository(option: str) -> Repository:
    """Return the checkout around the present folder, or raise Invalid."""
    try:
        git = Repository(Git(Path.cwd())("rev-parse", "--show-toplevel"))
    except GitError as error:
        reason = str(error).removeprefix("git rev-parse: fatal: ")
        hint = "cd into a clone, or make one here: git init && git add . && git commit"
        with suppress(GitError):  # this is a bare repository, or the folder around one
            Git(Path.cwd())("rev-parse", "--git-dir")
            hint = "cd into one of its worktrees: git worktree list"
        raise Invalid(f"{option} needs git, and cannot use {Path.cwd()}: {reason}", hint=hint) from None
    if not git.resolve("HEAD"):
        raise Invalid(f"{option} needs a commit, and {git.folder} has none", hint="git add . && git commit")
    return git


def start_checker(
    options: CheckOptions, git: Repository, settings: "Settings | None", *, agent: str, variables: Mapping[str, str]
) -> Launch:
    """Leave a checker in the background, register it, and return what it has got. It ends after this process."""
    program = read_process(os.getpid())
    if program is None:
        raise Unavailable("--check may not read the list of processes here", hint="run it outside an agent's sandbox")
    configuration = configure(git, settings)
    sandbox = configuration.sandbox
    secrets = configuration.environment.secrets | read_secret_files(git)
    secrets |= find_in_command(options.command) | options.templates.secrets
    cores = count_usable_cores()
    launch = Launch(
        **vars(options),
        id=new_id("ck"),
        program=program.id,
        root=str(git.folder),
        subfolder="/".join(Path.cwd().relative_to(git.folder).parts),
        head=git.resolve("HEAD"),
        time=int(time.time()),
        sandbox=replace(sandbox, command_limit_s=options.timeout_s or FIRST_RUN_LIMIT_S),
        secrets=secrets,
        at_once=cores if options.confinement.is_sandboxed else max(1, cores // 2),
        agent=agent,
        terminal=os.ttyname(2) if os.isatty(2) and "TMUX" not in os.environ else "",
    )
    log = data_folder() / "checkers" / f"{agent}.log"
    log.parent.mkdir(0o700, parents=True, exist_ok=True)
    # The shell exits at once, so the checker is no child of the agent program, which might end it or wait for it.
    detach = ["/bin/sh", "-c", restore_dyld(variables) + 'exec 3<&0; "$@" <&3 3<&- >&2 & echo $!', "sh"]
    with (
        log.open("a") as errors,
        subprocess.Popen(
            [*detach, sys.executable, "-P", "-m", CHECKER_MODULE],
            env=variables,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            text=True,
            start_new_session=True,
        ) as shell,
    ):
        assert shell.stdin
        assert shell.stdout
        shell.wait(TIMEOUT_S)
        checker = read_process(int(shell.stdout.readline()))
        if checker is None:
            raise Unavailable("the checker did not start", hint=shlex.join(["cat", str(log)]))
        _register(launch, checker.id)
        shell.stdin.write(json.dumps(asdict(launch) | {"log": str(log)}) + "\n")
    return launch


def _register(launch: Launch, process: str) -> None:
    checker = {
        "id": launch.id,
        "program": launch.program,
        "process": process,
        "command": launch.shown_command,
        "checks_turns": launch.checks_turns,
    }
    call_internal("POST", "/v1/checkers", checker)
