"""The configured runners: their agents, the repositories that they serve, and what they lack on this machine."""

import hashlib
import json
import logging
import os
import re
import shutil
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path

from postroom.checking.detect.model import FailedTrial
from postroom.checking.recipes.api import RUNNER_SETTINGS
from postroom.core.files import MIN_FREE_BYTES
from postroom.core.machine import machine_id
from postroom.core.machine_limits import NO_LIMITS, MachineLimits
from postroom.core.macos_privacy import require_access
from postroom.core.settings import Runner
from postroom.git.remotes import list_remotes
from postroom.git.repository import Repository
from postroom.programs import Account
from postroom.programs.accounts import find_account
from postroom.programs.variants import name_of, variants
from postroom.sandbox import bubblewrap
from postroom.sandbox.environment import Secrets, find_unset, lacks_program
from postroom.sandbox.wrapper import SHARED_SOCKET, share_socket
from postroom.unattended.runners.configuration.budget import DailyBudget
from postroom.unattended.runners.configuration.gaps import Gap, find_gaps
from postroom.unattended.runners.configuration.variants import agents_of, isolation_of, tried_commands, written_settings
from postroom.unattended.runners.model import Pause
from postroom.unattended.runners.progress import base_holder_of
from postroom.unattended.runners.workspaces import disk
from postroom.unattended.runners.workspaces.free_space import make_room
from postroom.unattended.runners.workspaces.workspace import check_copy_paths

ACCOUNTS_EVERY_S = 60.0
GAPS_EVERY_S = 60.0
_HOST = re.compile(r"^(\w+://[^/]+/|[\w.-]+@[\w.-]+:)")
_REPOSITORY = re.compile(r"[\w.~-]+(/[\w.~-]+)+")

logger = logging.getLogger(__name__)


@dataclass(frozen=True, kw_only=True)
class RunnerProgram:
    """One program of a runner, as found on this machine."""

    position: int
    settings: Runner
    account: Account
    fault: str | None = None

    @property
    def name(self) -> str:
        return name_of(self.settings.program)

    @property
    def account_holder(self) -> str:
        """Names the pause that all runners with this program and account share. It reveals no key."""
        identity = [*self.account.identity, machine_id() if self.account.is_login else ""]
        return f"{self.name} account {hashlib.sha256(json.dumps(identity).encode()).hexdigest()[:16]}"

    @property
    def own_holder(self) -> str:
        """Names the pause for a mistake in this program's settings."""
        return f"{self.settings.name} program {self.position}"

    def pause(self, pauses: Mapping[str, Pause]) -> Pause | None:
        """Return the pause of the program or its account that ends last."""
        active = [pauses[holder] for holder in (self.account_holder, self.own_holder) if holder in pauses]
        return max(active, key=lambda pause: pause.ends_at, default=None)


@dataclass
class Member:
    """A runner's settings, and what was last found out about them."""

    settings: Runner
    fault: str | None = None
    """Why no run can start."""
    is_disk_full: bool = False
    failed_trial: str | None = None
    gaps: list[Gap] = field(default_factory=list)
    remotes: list[str] = field(default_factory=list)
    disk_usage: disk.DiskUsage = field(default_factory=disk.DiskUsage)
    programs: list[RunnerProgram] = field(default_factory=list)
    """Empty until the first inspection."""
    _accounts_due_at: float = 0.0
    _gap_due_at: float = 0.0
    _trial_reason: str | None = None
    _git_config: tuple[Path, int] | None = None
    """The file that `remotes` came from, and its modification time."""

    @property
    def agents(self) -> list[str]:
        return agents_of(self.settings)

    @property
    def serves(self) -> set[str]:
        return {_normalize(name) for name in self.settings.serves or self.remotes}

    @property
    def holders(self) -> list[str]:
        """Names all pauses that concern the runner."""
        holders = [self.settings.name, base_holder_of(self.settings.name)]
        for program in self.programs:
            holders += [program.account_holder, program.own_holder]
        return holders

    def choose(self, pauses: Mapping[str, Pause]) -> RunnerProgram | None:
        """Return the first program that can work."""
        for program in self.programs:
            if not (program.fault or program.pause(pauses)):
                return program
        return None

    def pause(self, pauses: Mapping[str, Pause]) -> Pause | None:
        """Return why the runner does not take the next todo."""
        return self.full_pause(pauses) or self.base_pause(pauses)

    def base_pause(self, pauses: Mapping[str, Pause]) -> Pause | None:
        """Return the pause for a broken base, from which a person can exempt a subject."""
        return pauses.get(base_holder_of(self.settings.name)) if self.settings.pause_on_broken_base else None

    def full_pause(self, pauses: Mapping[str, Pause]) -> Pause | None:
        """Return the runner's own pause or, if no program can work, that of the first one to come back."""
        runner_pause = pauses.get(self.settings.name)
        if self.choose(pauses):
            return runner_pause
        program_pauses = []
        reasons = []
        for program in self.programs:
            if pause := program.pause(pauses):
                program_pauses.append(pause)
                reasons.append(f"{program.name}: {pause.reason}")
        if not program_pauses:
            return runner_pause
        first = min(program_pauses, key=lambda pause: pause.ends_at)
        if runner_pause and runner_pause.ends_at > first.ends_at:
            return runner_pause
        if self.settings.fallback:
            return replace(first, reason="; ".join(reasons))
        return first

    def inspect(self, data: Path, secrets: Secrets) -> None:
        """Check the runner's programs, checks and repository. This blocks."""
        self._inspect_checks(data)
        try:
            self._inspect_programs(data, secrets)
            self.disk_usage = disk.usage(data, self.settings.name)
            self.fault = self._find_fault(data)
        except OSError as error:
            self.fault = str(error)

    def _inspect_checks(self, data: Path) -> None:
        """Read the last trial's failure. Finding gaps starts git and the tools, so that is done less often."""
        failure = FailedTrial(data, self.settings.name)
        commands = tried_commands(self.settings)
        reason = failure.reason(commands)
        self.failed_trial = None if failure.is_partial(commands) else reason
        if reason != self._trial_reason or time.monotonic() >= self._gap_due_at:
            self.gaps = find_gaps(self.settings, data)
            self._trial_reason = reason
            self._gap_due_at = time.monotonic() + GAPS_EVERY_S

    def _inspect_programs(self, data: Path, secrets: Secrets) -> None:
        """Check that each program exists. Accounts are read less often, since a state file can have megabytes."""
        if time.monotonic() < self._accounts_due_at:
            self.programs = [replace(program, fault=_find_missing(program.settings)) for program in self.programs]
            return
        self.programs = [
            RunnerProgram(
                position=position,
                settings=variant,
                account=find_account(variant, secrets.environment(variant.environment).variables, data),
                fault=_find_missing(variant),
            )
            for position, variant in enumerate(variants(self.settings))
        ]
        self._accounts_due_at = time.monotonic() + ACCOUNTS_EVERY_S

    def _find_fault(self, data: Path) -> str | None:
        runner = self.settings
        require_access(runner.repository)
        git_error = None
        try:
            self._read_remotes()
        except OSError as error:
            git_error = error
        if missing := self.programs[0].fault:
            return missing
        if git_error:
            return f"{runner.repository} is not a git repository ({git_error})"
        check_copy_paths(runner.repository, runner.copy_paths)
        self.is_disk_full = shutil.disk_usage(data).free < MIN_FREE_BYTES
        if self.is_disk_full:
            return f"disk full at {data}"
        if runner.sandbox and not shutil.which("bwrap"):
            return f"{bubblewrap.find_obstacle()}. To run with all your rights instead: postroom init --update"
        if isolation_of(runner, data).daemon_socket == SHARED_SOCKET:
            share_socket(data)
        return None

    def _read_remotes(self) -> None:
        with suppress(FileNotFoundError):
            if self._git_config and self._git_config[0].stat().st_mtime_ns == self._git_config[1]:
                return
        config = Repository(self.settings.repository).git_dir / "config"
        changed_at = config.stat().st_mtime_ns
        self.remotes = [remote.repository for remote in list_remotes(self.settings.repository)]
        self._git_config = config, changed_at


class Fleet:
    """All runners of one daemon."""

    def __init__(self, runners: Iterable[Runner], limits: MachineLimits = NO_LIMITS) -> None:
        self.limits = limits
        self.members = {runner.name: Member(limits.apply_to(runner)) for runner in runners}
        self._disk_warnings: list[str] = []

    @property
    def queues(self) -> set[str]:
        return {queue for member in self.members.values() for queue in member.settings.queues}

    @property
    def budget(self) -> DailyBudget | None:
        limit_usd = self.limits.daily_budget_usd
        return DailyBudget(limit_usd, list(self.members)) if limit_usd else None

    @cached_property
    def recipes(self) -> dict[str, dict[str, object]]:
        """The written settings for setup and checks, by queue. A queue with several repositories has none."""
        recipes = {}
        for queue in self.queues:
            runners = [member.settings for member in self.on(queue)]
            if len({runner.repository for runner in runners}) == 1:
                written = written_settings(runners[0])
                recipes[queue] = {name: value for name, value in written.items() if name in RUNNER_SETTINGS}
        return recipes

    def on(self, queue: str) -> Sequence[Member]:
        return [member for member in self.members.values() if queue in member.settings.queues]

    def inspect(self, data: Path, secrets: Secrets) -> None:
        if self.members:
            with suppress(OSError):  # an unusable data folder is a fault too
                self._make_room(data)  # first, since a full disk is a fault
        for member in self.members.values():
            member.inspect(data, secrets)

    def _make_room(self, data: Path) -> None:
        freed = make_room(data)
        if freed.workspaces:
            logger.info("the disk was nearly full, so idle workspaces were removed: %d", freed.workspaces)
        for warning in freed.warnings:
            if warning not in self._disk_warnings:
                logger.warning("%s", warning)
        self._disk_warnings = freed.warnings

    def takes(self, member: Member, *, queue: str, repository: str) -> bool:
        """Say whether a runner may work on a todo whose payload has this `repository`."""
        name = _normalize(repository)
        if "*" in member.serves or name in member.serves:
            return True
        if repository.startswith(("/", "~/")):
            return os.path.realpath(os.path.expanduser(repository)) == os.path.realpath(member.settings.repository)
        if any(name in other.serves for other in self.on(queue)):
            return False
        # Other providers put a channel, team or project there.
        return not member.serves or not _REPOSITORY.fullmatch(name)


def _find_missing(runner: Runner) -> str | None:
    """Return which variable or executable a program lacks."""
    if unset := find_unset(runner.environment):
        return f"the daemon's environment has no variable {unset[0]}"
    executable = runner.wrapper[0] if runner.wrapper else runner.program
    if lacks_program(runner, executable):
        return f"there is no program {executable} on its PATH"
    return None


def _normalize(repository: str) -> str:
    return _HOST.sub("", repository.strip().lower()).rstrip("/").removesuffix(".git")
