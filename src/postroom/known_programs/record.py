"""The record of an agent program, and its parts. A program has those features of Postroom whose parts it fills in."""

from collections.abc import Mapping
from typing import NamedTuple, Required, TypedDict


class Variables(NamedTuple):
    """The environment variables that a program reads or sets."""

    prefix: str = ""
    """Begins the names of its own, as in `PREFIX_MODEL`. A project cannot set these, and a fork's tests get none."""
    session: str = ""
    """Tells its shell commands the id of their session."""
    child_markers: tuple[str, ...] = ()
    """Further ones that it sets for its commands, and that another agent must not inherit."""
    paths: tuple[str, ...] = ()
    """Those that move its files. The daemon's service keeps them, and the sandbox does not."""
    credentials: tuple[str, ...] = ()
    """Secrets that never enter the sandbox, unless the adapter passes them on."""
    for_service: tuple[str, ...] = ()
    """Glob patterns for further ones that the daemon's service keeps. It always keeps `*_API_KEY`."""
    clouds: Mapping[str, tuple[str, ...]] = {}
    """For each switch that selects a cloud provider, the patterns that the service keeps if that switch is on."""


class Setup(NamedTuple):
    """Where `postroom setup` adds the MCP server and the skill. Paths may begin with `~` or `${VARIABLE:-DEFAULT}`."""

    file: str
    """The JSON, JSONC or TOML file with its MCP servers."""
    folder: str
    """The folder that has its `skills`."""
    key: str = "mcpServers"
    """What the servers are called in their file."""
    has_local_entries: bool = False
    """Whether a server's entry has the type `local` and its whole command as a list, instead of `stdio` and `args`."""
    script: str = ""
    """A file of `terminal/setup/` that does the work of hooks. It is installed as `plugin/postroom.js`."""


class Plugin(NamedTuple):
    """How a program installs a plugin in Claude Code's format, which has hooks besides the MCP server and the skill."""

    file: str = "settings.json"
    """The file in `Setup.folder` that lists its plugins."""
    enabled: str = r'"postroom@postroom"\s*:\s*true'
    """A regular expression for what that file says when it has Postroom's."""
    install: tuple[str, ...] = ("plugin marketplace add {}", "plugin install postroom@postroom")
    """The subcommands that install the plugin from the marketplace in the folder `{}`."""
    uninstall: tuple[str, ...] = ("plugin uninstall postroom@postroom", "plugin marketplace remove postroom")
    edit_tools: str = ""
    """The matcher for its tools that edit files. Without one, the agent is not warned of reserved files."""
    server_fields: Mapping[str, object] = {}
    """Further fields for the MCP server's entry."""
    approval: str = ""
    """Replaces `KnownProgram.approval`, if the tools have other names in a plugin."""
    has_flat_output: bool = False
    """Whether a hook prints `additionalContext` at the top level, instead of in `hookSpecificOutput`."""


class ScreenPatterns(TypedDict, total=False):
    """How to read a program's tmux pane. `Program` in `mail/delivery/programs.py` describes each key.

    The program has to redraw its screen: a word such as "thinking" that stays among the last rows would count as work
    that is still going on.
    """

    processes: list[str]
    composer: Required[str]
    end: Required[str]
    hint: str
    pasted: Required[str]
    working: Required[list[str]]
    dialog: Required[list[str]]
    command: list[str]
    error: list[str]
    error_style: str
    entry: str
    retrying: list[str]
    submit: str
    submit_delay_s: float


class Api(NamedTuple):
    """A model's API that a program finds in its variables. The sandbox relays it, and adds the key outside."""

    name: str
    url: str
    url_variable: str
    key_variables: tuple[str, ...]


class Login(NamedTuple):
    """How a program logs in, and where it keeps the result."""

    arguments: tuple[str, ...]
    folder: str
    """In the home. It also has the conversations, and setup and check must not see it."""
    files: tuple[str, ...]
    """What a login writes into the folder. The first has the credentials."""
    variable: str
    """Moves the folder."""
    subfolder: str = ""
    """Where the folder is then, below the variable's value."""
    locks: tuple[str, ...] = ()
    """The files in the folder that the program locks while it renews the credentials."""
    account_keys: tuple[str, ...] = ()
    """What describes the account in the other `files`, which are JSON."""
    urls: tuple[str, ...] = ()
    """The hosts that it may reach from the sandbox if it has no key."""


class Headless(NamedTuple):
    """How runners and reviewers start a program without a terminal."""

    adapter: str = "acp.program.AcpProgram"
    """A class in `postroom.programs`. `custom.CustomProgram` suits a program that reads stdin and prints plain text."""
    options: tuple[str, ...] = ()
    """What those two adapters put before the runner's arguments."""
    attachments_options: tuple[str, ...] = ()
    """What they add to let it read the folder `{}`."""
    environment: Mapping[str, str] = {}
    """The variables that they set, unless the user has."""
    resume_options: tuple[str, ...] = ()
    """What opens the conversation `{}` at a terminal. Empty if the program cannot do that."""
    api: Api | None = None
    """By default, the APIs in the variables of Anthropic's and OpenAI's SDKs."""
    login: Login | None = None
    key: str = "ANTHROPIC_API_KEY or OPENAI_API_KEY"
    """Tells the user what the sandbox needs if it has no login."""
    conversations: str = ""
    """Without a `login`, the folder in the home that setup and check must not see."""
    other_folders: tuple[str, ...] = (".agents",)
    """Further folders in the home from which it loads settings, instructions or skills."""


class KnownProgram(NamedTuple):
    """An agent program. With only a title and a command, the calls of its child processes count as one agent's."""

    title: str
    command: str
    rank: int = 100
    """Of several installed programs, the one with the lowest rank is the default."""
    is_editor: bool = False
    """An editor's child processes may be its user's, so they do not count as an agent's."""
    mcp_client: str = ""
    """Its name in MCP's `clientInfo`. It then gets the short answers that suit a model."""
    project_files: tuple[str, ...] = ()
    """The files and folders of a checkout that instruct or configure it. A reviewer gets those of the base."""
    user_instructions: tuple[str, ...] = ()
    """The files of instructions in its own folder. Postroom reports it if an agent has written one."""
    variables: Variables = Variables()
    setup: Setup | None = None
    plugin: Plugin | None = None
    approval: str = ""
    """The option that allows Postroom's tools, if it would ask. It must add to the user's option of the same name."""
    terminal_options: tuple[str, ...] = ()
    """Further options that `postroom run` adds."""
    screen: ScreenPatterns | None = None
    """Lets it get messages in tmux, and join a team."""
    headless: Headless | None = None


GOOGLE_CLOUD = ("GOOGLE_APPLICATION_CREDENTIALS", "GOOGLE_CLOUD_*", "GCLOUD_PROJECT", "CLOUDSDK_*")
"""The variables of Google Cloud's SDK, for `Variables.clouds`."""
