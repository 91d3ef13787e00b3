"""Give an agent its worktree, its variables and its checker."""

import math
import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from postroom.checking.configuration import configure
from postroom.core.address import data_folder, find_daemon
from postroom.core.console import say, warn
from postroom.core.file_locks import exclusively
from postroom.core.request import call, call_anonymously
from postroom.core.text import some_of
from postroom.errors import Conflict
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Confinement
from postroom.provisioning.databases.copies import CheckDatabases, Ledger
from postroom.provisioning.links import UsersData
from postroom.provisioning.relocation import Relocation
from postroom.provisioning.sharing import CANNOT_SEE, find_shared
from postroom.provisioning.templates import Templates, choose_name, parse_templates
from postroom.sandbox.allowances import Allowances
from postroom.sandbox.needs import Needs
from postroom.terminal.checker.execution.command_record import CommandRecord
from postroom.terminal.checker.launch import without_tests
from postroom.terminal.checker.launch.preflight import find_problem, warn_of_neighbours
from postroom.terminal.checker.launch.sandbox_consent import choose_sandbox
from postroom.terminal.checker.launch.start import (
    MEMBER_VARIABLE,
    CheckOptions,
    Launch,
    require_repository,
    start_checker,
)
from postroom.terminal.launching.confining import plan_launch

if TYPE_CHECKING:
    from postroom.core.settings import Settings


class Workplace:
    """Where an agent works, and what checks its work. What cannot work is refused before anything is started."""

    def __init__(
        self,
        *,
        name: str | None,
        check: str | None,
        checks_turns: bool,
        timeout_s: float | None,
        has_worktree: bool,
        env: Sequence[str] = (),
        prepare: str | None = None,
        allow: Sequence[str] = (),
        wants_sandbox: bool = True,
        checks_start: bool = True,
        yes: bool = False,
        settings: "Settings | None",
    ) -> None:
        self._worktree_name = name if has_worktree else None
        self._templates = parse_templates(env, prepare)
        self._git = require_repository("--check" if check else "--worktree" if has_worktree else "--env")
        self._own_templates = self._templates
        """What the agent program gets. In the user's own folder, it keeps the user's databases."""
        self._confinement = Confinement()
        self._warnings: list[str] = []
        self._has_users_files = not has_worktree
        if check or has_worktree:
            is_sandboxed = wants_sandbox and bool(check or prepare) and choose_sandbox(self._git)
            self._templates, self._confinement, self._warnings = plan_launch(
                self._git, self._templates, allow, is_sandboxed=is_sandboxed, has_worktree=has_worktree
            )
        is_member = MEMBER_VARIABLE in os.environ  # `team start` has no --name
        self._hint_for_taken_name = "end that agent first" if is_member else "choose another --name"
        self._options = None
        if check:
            without_tests.ask_once(self._git, yes=yes)
            limit_s = math.ceil(timeout_s) if timeout_s else None
            self._options = CheckOptions(
                command=check.strip(),
                timeout_s=limit_s,
                checks_turns=checks_turns,
                checks_start=checks_start,
                is_member=bool(os.environ.pop(MEMBER_VARIABLE, "")) and has_worktree,
            )
        self._settings = settings
        self._variables: dict[str, str] = {}
        self._values: dict[str, str] = {}

    @contextmanager
    def enter(self) -> Iterator[None]:
        """Move this process into the worktree. Let it become an agent in the block, which holds the name for it."""
        name = self._worktree_name
        for warning in self._warnings:
            warn(f"{warning}.")
        if self._templates.prepare and not self._confinement.is_sandboxed:
            say(CANNOT_SEE)
        if self._templates.prepare and not name:
            say("Without --worktree, --prepare runs only for the checks.")
        with exclusively(f"launch-{name}") if name else nullcontext():
            if name:
                _require_free_name(name, hint=self._hint_for_taken_name)
                self._enter_worktree(name)
                if self._templates != Templates():
                    self._prepare_worktree(name)
            self._variables = dict(os.environ)
            yield
        if token := os.environ.get("POSTROOM_TOKEN"):  # the checker must call with the one that has registered it
            self._variables["POSTROOM_TOKEN"] = token

    def require_own_worktree(self, agent: str) -> None:
        """The daemon gives an agent another name if another machine has just taken it."""
        name = self._worktree_name
        if name and agent != name:
            raise Conflict(f"{name} is running already", hint=self._hint_for_taken_name)

    def start_checker(self, agent: str, *, sees_turns: bool) -> None:
        options = self._options
        if options is None:
            return
        own_prepare = self._templates.fill(self._values).prepare if self._values else ""
        options = replace(
            options,
            templates=self._templates,
            own_prepare=own_prepare,
            confinement=self._confinement,
            has_users_files=self._has_users_files,
        )
        launch = start_checker(options, self._git, self._settings, agent=agent, variables=self._variables)
        check = f"`{launch.shown_command}`"
        if Path.cwd() != self._git.folder:
            check += f" in {Path.cwd().relative_to(self._git.folder)}/"
        say(f"{agent}'s work is checked with {check}, {_describe_rights(launch)}.")
        sources = [database.source for database in self._confinement.databases if database.source]
        if sources and not self._worktree_name:
            say(f"Each check gets a copy of your database {some_of(sources)}. {agent} itself uses the original.")
        if problem := find_problem(options.command, self._git, Path.cwd(), self._variables):
            warn(f"the check does not work: {problem}. Until it does, no todo can be done.")
        if warning := warn_of_neighbours(call("GET", "/v1/agents"), name=agent, root=self._git.folder):
            warn(f"{warning}. To keep them apart, add --worktree.")
        if options.checks_turns and not sees_turns:
            warn("this program has no hooks, so --check-turns sees its turns only in tmux.")

    def set_variables(self, agent: str) -> None:
        """Give this process the values of `--env`, apart from those that could disturb an agent program."""
        templates = self._templates if self._worktree_name else self._own_templates
        values = self._values or templates.choose_values(data_folder(), self._git.folder, agent=agent, role="")
        if values:
            listed = " and ".join(f"{placeholder} is {value}" for placeholder, value in sorted(values.items()))
            say(f"For {agent}, {listed}.")
        harmless = Needs(environment=templates.environment).environment_for_agent(os.environ, configured=())
        for name, value in templates.fill(values).environment.items():
            if name in harmless or name in templates.personal:
                os.environ[name] = value
            else:
                warn(f"{name} could disturb the agent program, so only the check and --prepare get it.")

    def _prepare_worktree(self, name: str) -> None:
        from postroom.terminal.worktrees.preparation import prepare_worktree  # slow to load

        templates = self._templates
        if (templates.environment or templates.in_files) and self._git.folder == self._git.main_folder:
            hint = "switch to another branch there"
            raise Conflict(f"the branch of {name} is checked out in your own clone, {self._git.folder}", hint=hint)
        self._values = self._templates.choose_values(data_folder(), self._git.folder, agent=name, role="")
        configuration = configure(self._git, self._settings)
        sandbox = configuration.sandbox
        if self._options and self._options.timeout_s:
            sandbox = replace(sandbox, command_limit_s=self._options.timeout_s)
        owner = choose_name(self._git.folder, agent=name, role="")
        databases = CheckDatabases(Ledger(Path(sandbox.data), owner), self._confinement.databases)
        prepare_worktree(
            self._git,
            templates,
            self._values,
            sandbox,
            configuration.environment.secrets,
            confinement=self._confinement,
            databases=databases,
        )
        copies = [replace(database, is_source_own=True) for database in databases.databases]
        copies = [replace(copy, source=copy.name_for(owner)) if copy.source else copy for copy in copies]
        self._confinement = replace(self._confinement, databases=copies, originals=self._confinement.databases)

    def _enter_worktree(self, name: str) -> None:
        from postroom.provisioning.variables import variables_for_worktree
        from postroom.terminal.worktrees.worktree import find_worktree, provide_worktree  # slow to load

        clone = self._git
        subfolder = Path.cwd().relative_to(clone.folder)
        is_new = find_worktree(clone, name) is None
        data = UsersData(Allowances.parse(self._confinement.allow).has_path)
        self._git = provide_worktree(clone, name, say=say, follows=data.is_behind)
        if is_new and self._confinement.is_sandboxed:
            self._has_users_files = self._git.resolve("HEAD") == Repository(self._confinement.clone).resolve("HEAD")
        shared = find_shared(clone, self._templates)
        if settings := [*shared.databases, *shared.ports]:
            remedy = "To give it values of its own, add --env with {name} or {port}"
            warn(f"{name} shares a port or a database with you and other agents: {some_of(settings)}. {remedy}.")
        if "POSTROOM_DATA" in os.environ:
            os.environ["POSTROOM_DATA"] = str(data_folder().absolute())
        if self._git.folder != clone.folder:
            os.environ.update(variables_for_worktree(os.environ, clone=clone.folder, worktree=self._git.folder))
            self._templates = self._templates.map(Relocation({clone.folder}, self._git.folder).in_text)
        folder = self._git.folder / subfolder
        if not folder.is_dir():
            warn(f"the worktree has no folder {subfolder}, so the agent and its check start at the top.")
            folder = self._git.folder
        os.chdir(folder)
        os.environ["PWD"] = os.getcwd()


def _describe_rights(launch: Launch) -> str:
    if not launch.confinement.is_sandboxed:
        return "which runs the agent's code with your rights, without asking"
    record = CommandRecord(
        Path(launch.sandbox.data), Path(launch.root), subfolder=launch.subfolder, command=launch.command
    )
    if allowed := [*launch.confinement.allow, *record.read_hosts()]:
        return f"in a sandbox that can reach {', '.join(allowed)}"
    return "in a sandbox"


def _require_free_name(name: str, *, hint: str) -> None:
    for agent in call_anonymously(find_daemon(), "GET", "/v1/agents"):
        if agent["name"] == name and agent["is_running"]:
            place = f", in {agent['directory']}" if agent["directory"] else ""
            raise Conflict(f"{name} is running already{place}", hint=hint)
