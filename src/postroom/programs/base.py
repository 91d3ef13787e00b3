"""The interface of a program adapter."""

import secrets
import shlex
import sys
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import ClassVar

from postroom.core.caller import REPEAT_VARIABLE
from postroom.core.untrusted import UntrustedFolder
from postroom.known_programs.record import Headless
from postroom.programs.delivery import Delivery
from postroom.programs.events import Event
from postroom.programs.model import NO_USAGE, Account, Denial, EntryKind, TranscriptEntry, Usage
from postroom.programs.parser import COLOR, Parser
from postroom.programs.profile_builder import HostEnvironment, ProfileBuilder
from postroom.sandbox.model import Invocation
from postroom.sandbox.profile import SandboxProfile, StateFolder

MCP_COMMAND = [sys.executable, "-P", "-m", "postroom", "mcp"]
"""Postroom's MCP server. `-P` keeps the workspace's Python files from shadowing its imports."""
MCP_VARIABLES = ("POSTROOM_TOKEN", "POSTROOM_URL", "POSTROOM_AGENT", "POSTROOM_DATA", "POSTROOM_RUN", REPEAT_VARIABLE)
"""The variables that the MCP server inherits from the program."""
LONG_TOOL_TIMEOUT_S = 3600


class Program(ABC):
    """An agent program with a runner's arguments."""

    is_known: ClassVar[bool] = True
    """Whether the program gets Postroom's MCP tools, reports its progress and can resume."""
    has_mail_hook: ClassVar[bool] = True
    protocol: ClassVar[str | None] = None
    """As in a runner's settings. None for a program that has an adapter of its own."""
    parser_class: ClassVar[type[Parser]]
    read_only_arguments: ClassVar[Sequence[str]] = ()
    """What keeps a reviewer from writing."""
    reports_cost: ClassVar[bool] = False
    """Whether it says what its requests cost in dollars."""
    budget_option: ClassVar[str] = ""
    """The option that ends a turn at a cost in dollars, if the program has one."""
    long_command_variables: ClassVar[Mapping[str, str]] = {}
    """What lets the agent's shell commands take ten minutes."""
    tool_timeout_s: ClassVar[int] = 60
    """How long the program waits for one of Postroom's tools, as `invocation` starts it."""

    def __init__(
        self,
        executable: str,
        arguments: Sequence[str],
        *,
        headless: Headless,
        repository: str | None,
        workspace: str = "",
        attachments: str = "",
        is_sandboxed: bool = False,
        allow_tools: Sequence[str] = (),
    ) -> None:
        self.executable = executable
        self.arguments = list(arguments)
        self.headless = headless
        """What the program's record says about starting it."""
        self.repository = repository
        """The user's checkout, from which the workspace is cloned."""
        self.workspace = workspace
        """The workspace's root, or "" if the program starts there."""
        self.attachments = attachments
        """A folder outside the workspace that the agent must be able to read, or ""."""
        self.is_sandboxed = is_sandboxed
        """Whether it runs in Postroom's sandbox, where it may do everything."""
        self.allow_tools = list(allow_tools)
        self.delivery = Delivery()
        self.conversation = secrets.token_hex()
        """Names its folders in the sandbox. By default they are empty at first, and no other program gets them."""

    @abstractmethod
    def invocation(self, *, environment: Mapping[str, str], session: str | None = None) -> Invocation:
        """Return how to start a conversation, or to resume `session`; raise ValueError for invalid settings.

        `environment` is the run's whole environment, including POSTROOM_TOKEN and POSTROOM_URL.
        """

    @abstractmethod
    def permissions(self) -> str:
        """Describe what the program may do without asking."""

    def own_sandbox_probe(self) -> list[str]:
        """Return a command that starts the program's own sandbox, if its arguments rely on one."""
        return []

    def suggest_arguments(self, check: str, setup: str = "") -> list[str]:
        """Return the arguments that let the program work without a sandbox: edit files, and use the project's tools."""
        return []

    def suggest_tools(self, check: str, setup: str = "") -> list[str]:
        """Return the same as entries of `allow_tools`, if the program follows these."""
        return []

    def is_suggested(self, arguments: Sequence[str], check: str, setup: str = "") -> bool:
        """Return whether the arguments are exactly what this or an earlier release suggests for the commands."""
        return list(arguments) == self.suggest_arguments(check, setup)

    def tools_for(self, denials: Sequence[Denial]) -> list[str]:
        """Return the commands for `arguments_allowing` that would have avoided all these denials, if there are such."""
        return []

    def arguments_allowing(self, tools: Sequence[str]) -> list[str] | None:
        """Return the arguments with which the agent may also run these commands, or None if it has no such option."""
        return None

    def local_instructions(self, folder: Path) -> str:
        """Return the user's untracked instructions for the repository, which the workspace's `folder` lacks."""
        return ""

    def sandbox_profile(
        self, variables: Mapping[str, str], logins: Path, *, is_resumed: bool = False
    ) -> SandboxProfile:
        """Return what the program needs in a sandbox; raise ValueError for invalid settings.

        `logins` is the runner's folder that has `login.folder`. The agent writes there, so no file of it is read.
        """
        builder = ProfileBuilder(HostEnvironment(variables), is_logged_in=self._is_logged_in(logins))
        self._configure_sandbox(builder)
        state_folder = self.state_folder(is_resumed=is_resumed)
        profile = builder.build(
            command=[self.executable, *self.arguments], state_folder=state_folder, is_script=not self.is_known
        )
        return replace(profile, mounts=self.delivery.mounts, links=self.delivery.links)

    def model_keys(self, variables: Mapping[str, str], logins: Path) -> set[str]:
        """Return the secrets that the sandbox withholds from setup and checks."""
        if not self.is_sandboxed:
            return set()
        try:
            return self.sandbox_profile(variables, logins).model_keys
        except ValueError:  # the program's start reports this
            return set()

    def state_folder(self, *, is_resumed: bool = False) -> StateFolder | None:
        """Describe the program's folders in the sandbox's home, if Postroom knows them."""
        login = self.headless.login
        state = StateFolder(
            path=login.folder if login else self.headless.conversations,
            other_paths=self.headless.other_folders,
            conversation=self.conversation,
            is_resumed=is_resumed,
        )
        if login:
            variable = "" if login.subfolder else login.variable
            state = replace(
                state,
                variable=variable,
                login_files=login.files,
                login_locks=login.locks,
                account_keys=login.account_keys,
            )
        return state if state.path else None

    def find_own_folder(self, environment: Mapping[str, str]) -> Path | None:
        """Return the folder with the program's login and conversations, outside the sandbox."""
        login = self.headless.login
        if not login:
            return None
        if moved := environment.get(login.variable):
            return Path(moved, login.subfolder)
        return Path(environment.get("HOME") or Path.home(), login.folder)

    def _is_logged_in(self, logins: Path) -> bool:
        login = self.headless.login
        return login is not None and UntrustedFolder(logins / login.folder).is_file(login.files[0])

    def account(self, variables: Mapping[str, str], logins: Path) -> Account:
        """Return who pays if the program gets these variables. `logins` counts only in the sandbox."""
        try:
            first, *others = self._find_accounts(HostEnvironment(variables))
            if first.is_login and self.is_sandboxed:
                return self._find_sandbox_account(variables, logins)
        except (OSError, ValueError) as error:
            return Account(description=f"an unknown account, since {error}", is_found=False)
        subscriptions = [account for account in others if account.is_subscription]
        if first.variable and subscriptions:
            return replace(first, replaces=subscriptions[0].description)
        return first

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        """Yield at least one account, in the order in which the program prefers them."""
        if api := self.headless.api:
            yield from host.key_accounts(*api.key_variables, url_variable=api.url_variable)
        identity = (self.executable, *self.arguments)
        yield Account(description="whatever account it is set up with", identity=identity, is_found=False)

    def _find_sandbox_account(self, variables: Mapping[str, str], logins: Path) -> Account:
        """Return who pays in the sandbox, which lacks the user's login."""
        is_logged_in = self._is_logged_in(logins)
        relays = list(self.sandbox_profile(variables, logins).relays.values())
        if relays and not is_logged_in:
            key = "".join(relays[0].keys.values())
            return Account.of_key("your settings or variables", key, relays[0].url, is_exported=False)
        description = "the sandbox's own login"
        if not is_logged_in:
            description += ", which is still missing"
        return Account(description=description, identity=(str(logins),), is_login=True, is_found=is_logged_in)

    def has_login(self, variables: Mapping[str, str], logins: Path) -> bool:
        """Return whether the program can reach its model from the sandbox."""
        try:
            return self.sandbox_profile(variables, logins).reaches_model
        except ValueError:  # a run reports this
            return False

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        """Add the way to the model: a key, or else the login. An adapter may add the user's choice of a model."""
        if api := self.headless.api:
            builder.relay_variables(api.name, api.url_variable, api.url, api.key_variables)
        else:
            builder.relay_sdk_variables()
        if self.headless.login and not builder.reaches_model:
            builder.reaches_model = builder.is_logged_in
            builder.allow_urls(self.executable, *self.headless.login.urls)

    def _command(self, *options: str) -> list[str]:
        """Return the command line from the record, with these further options and the runner's arguments."""
        command = [self.executable, *self.headless.options, *options]
        if self.attachments:
            command += [option.format(self.attachments) for option in self.headless.attachments_options]
        return [*command, *self.arguments]

    def resume_options(self, session: str) -> list[str]:
        """Return the options that open a conversation at a terminal. There are none if the program cannot do that."""
        return [option.format(session) for option in self.headless.resume_options]

    def interactive(self, *, environment: Mapping[str, str], session: str) -> Invocation:
        """Return how a person continues a conversation; raise ValueError for invalid settings."""
        arguments, variables = self._interactive_arguments(environment)
        command = [self.executable, *self.resume_options(session), *arguments]
        return Invocation(command=command, environment={**environment, **variables})

    def _interactive_arguments(self, environment: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
        """Return the arguments that suit a terminal, and further variables."""
        return self.arguments, {}

    def before_opening(self, session: str) -> None:  # noqa: B027
        """Prepare the program's files and variables for `interactive`. This is called inside any sandbox."""

    def parser(self, *, spent: Usage = NO_USAGE) -> Parser:
        """Return a parser for one invocation. `spent` is the sum of the resumed conversation's earlier usage."""
        return self.parser_class(spent=spent)

    def transcript(self, line: str) -> list[TranscriptEntry]:
        """Return the readable entries for one log line: none for bookkeeping, the line itself if it is unknown."""
        event = Event.parse(line)
        entries = self._entries(event) if event else None
        if entries is None:
            return [TranscriptEntry(EntryKind.PLAIN, COLOR.sub("", line).rstrip("\r\n"))]
        return [entry for entry in entries if entry.text or entry.tool]

    def _entries(self, event: Event) -> list[TranscriptEntry] | None:
        """Return an event's transcript entries, or None if the event is unknown."""
        return None

    def _with_arguments(self, permissions: str) -> str:
        return f"{permissions}; {shlex.join(self.arguments)}" if self.arguments else permissions
