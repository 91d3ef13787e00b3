"""The tables and keys of `postroom.toml`. `settings_loader.py` reads them."""

import os
import re
from pathlib import Path
from typing import Annotated, Any, Literal, Self, TypeVar

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    PlainSerializer,
    ValidationInfo,
    model_validator,
)

from postroom.core.address import ADMIN_TOKEN, DATA_FOLDER, SOCKET, TERMINAL_SOCKET
from postroom.core.checks import Check, check_command, check_coverage, check_from_ci, check_only, parse_checks
from postroom.core.files import check_database_url, expand_path, read_text
from postroom.core.hosts import Host
from postroom.core.preview.settings import Preview, parse_preview
from postroom.core.repository import check_directory

REFERENCES = ("env:", "file:")
"""How a value begins that says where a secret is."""


def _check_secret(secret: str) -> str:
    """Check the format without quoting the value: errors appear in `status` and in the log."""
    if not re.fullmatch(r"whsec_[A-Za-z0-9+/]+=*", secret):
        raise ValueError("a secret must be whsec_ followed by base64")
    return secret


def _check_secret_or_reference(value: str) -> str:
    return value if value.startswith(REFERENCES) else _check_secret(value)


def _check_pages_url(url: str) -> str:
    """Return the address as browsers write an origin."""
    url = url.lower().removesuffix("/")
    if url and not re.fullmatch(r"https?://([a-z0-9][a-z0-9._-]*|\[[0-9a-f:]+\])(:[0-9]{1,5})?", url):
        raise ValueError("write only the scheme, the host and any port, as in https://postroom.example.com")
    return url.removesuffix(":443" if url.startswith("https:") else ":80")


def _check_author(author: str) -> str:
    if author and not re.fullmatch(r"[^<>\n]*[^<>\s]\s*<[^<>\s@]+@[^<>\s]+>", author.strip()):
        raise ValueError("write a name and an address, such as Shop Bot <bot@example.com>")
    return author.strip()


def _check_host(entry: str) -> str:
    Host.parse(entry)
    return entry.strip()


def resolve_secret(reference: str) -> list[str]:
    """Return the value of `env:NAME`, or the words of `file:PATH` without its `# comments`."""
    kind, _, place = reference.partition(":")
    try:
        if kind == "env":
            return [os.environ[place].strip()]
        return re.sub(r"(?<!\S)#+(?!\S).*", "", read_text(expand_path(place))).split()
    except (KeyError, FileNotFoundError):
        raise ValueError(f"there is no {reference}") from None
    except (OSError, ValueError) as error:
        raise ValueError(f"{reference} cannot be read: {error}") from None


def _check_unique_names(tables: list[Any], info: ValidationInfo) -> list[Any]:
    names = [table.name for table in tables]
    if repeated := sorted({name for name in names if names.count(name) > 1}):
        noun = "notification target" if info.field_name == "notify" else info.field_name
        raise ValueError(f"two {noun}s have the same name: {', '.join(repeated)}")
    return tables


def _read_limit(value: object) -> object:
    """Return None for `false`, which an environment variable gives as text."""
    if value is True:
        raise ValueError("write a number, or false for no limit")
    if value is False or (isinstance(value, str) and value.lower() == "false"):
        return None
    return value


def _write_limit(value: object) -> object:
    return False if value is None else value


Number = TypeVar("Number")
Limit = Annotated[Number | None, BeforeValidator(_read_limit), PlainSerializer(_write_limit)]
"""A number, or None where the file has `false` for no limit."""
Secret = Annotated[str, AfterValidator(_check_secret_or_reference)]
"""A signing secret in the Standard Webhooks format, or a reference to some."""
UserPath = Annotated[Path, AfterValidator(expand_path)]
Dollars = Annotated[float, Field(ge=0.01, le=1_000_000)]
UNIQUE_NAMES = AfterValidator(_check_unique_names)


class Table(BaseModel):
    """A table of `postroom.toml`. Unknown keys are refused."""

    model_config = ConfigDict(extra="forbid")


class Gita(Table):
    """`[gita]`: how the gita repository registry is used."""

    required: bool = True
    """Whether coordination engines may only name repositories that gita has registered."""


AgentName = Annotated[str, Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$")]
QueueName = Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9._/-]{0,127}$")]


class OpencodeServer(Table):
    """`[[opencode]]`: an `opencode serve` whose sessions get messages."""

    url: str
    """Base URL of the server, such as `http://127.0.0.1:4096`."""
    password: str = ""
    """The server's `OPENCODE_SERVER_PASSWORD`, if it has one, or a reference to it: `env:NAME` or `file:PATH`."""

    def read_password(self) -> str:
        """Return the password itself. Raise ValueError if a reference cannot be read."""
        if not self.password.startswith(REFERENCES):
            return self.password
        return " ".join(resolve_secret(self.password))


class WebhookReceiver(Table):
    """`[[webhook]]`: a remote agent whose messages are delivered as outgoing webhooks."""

    name: AgentName
    """Agent name that senders address."""
    url: str
    """URL to which each message is posted."""
    secrets: Annotated[list[Secret], Field(min_length=1)]
    """Standard Webhooks signing secrets: `whsec_…`, `env:NAME` or `file:PATH`. Requests are signed with all of them,
    to allow rotation."""
    channels: tuple[str, ...] = ()
    """Channels the agent subscribes to."""
    queues: tuple[QueueName, ...] = ()
    """Queues for which the agent is notified of waiting todos."""

    def read_secrets(self) -> list[str]:
        """Return the secrets themselves. Raise ValueError if a reference cannot be read, or has no valid secret."""
        secrets: list[str] = []
        for value in self.secrets:
            text = " ".join(resolve_secret(value)) if value.startswith(REFERENCES) else value
            secrets += map(_check_secret, text.split() or [""])
        return secrets


def _check_rule(rule: str) -> str:
    if not re.fullmatch(r"(read|edit|execute|fetch|other)(\(.+\))?", rule.strip(), re.DOTALL):
        raise ValueError("write read, edit, execute, fetch or other, with or without a pattern: execute(make *)")
    return rule.strip()


def _name_program(entry: object) -> object:
    return {"program": entry} if isinstance(entry, str) else entry


Protocol = Literal["acp", "stdin"]


class Fallback(Table):
    """`[[runner.fallback]]`: a program that goes on when those before it are paused. Its name alone is enough."""

    program: Annotated[str, Field(min_length=1)]
    """The agent program. It takes the same values as the runner's `program`."""
    arguments: list[str] = []
    """Its command-line arguments. The runner's do not apply."""
    protocol: Protocol | None = None
    """`acp` for the Agent Client Protocol, or `stdin` for a script. By default, the program's name decides."""
    environment: dict[str, str] = {}
    """Variables that are added to the runner's in this program's runs."""


class Runner(Table):
    """`[[runner]]`: an agent program that is started for each todo of some queues."""

    name: AgentName
    """Agent name. With `at_once = 2`, the second agent is `NAME-2`."""
    queues: Annotated[list[QueueName], Field(min_length=1)]
    """Queues to claim todos from."""
    program: str
    """A supported agent program, such as `claude` or `codex`, or any executable that reads the task from stdin."""
    arguments: list[str] = []
    """Extra command-line arguments for the program, such as `["--model", "opus"]` or permission flags."""
    protocol: Protocol | None = None
    """`acp` for the Agent Client Protocol, or `stdin` for a script. By default, the program's name decides."""
    allow_tools: list[Annotated[str, AfterValidator(_check_rule)]] = []
    """What an `acp` program may do when there is no sandbox, such as `edit` and `execute(make *)`."""
    fallback: Annotated[list[Annotated[Fallback, BeforeValidator(_name_program)]], Field(max_length=10)] = []
    """Programs that take over, in this order, at a usage limit, an expired login or an outage."""
    environment: dict[str, str] = {}
    """Extra environment variables for setup, program and check. `env:NAME` is the daemon's variable NAME."""
    instructions: str = ""
    """Text added to every task's prompt."""
    repository: UserPath
    """Git repository in which each subject gets its own branch."""
    serves: list[str] = []
    """Repositories whose todos the runner takes, as `owner/name` or `*`. By default, those of its git remotes."""
    publish_to: str = ""
    """The source whose forge gets the pull requests, even for work that did not come from one of its issues."""
    base: Annotated[str, Field(pattern="^[^-]")] = "HEAD"
    """Revision that each branch starts from."""
    fetch: bool = True
    """Whether to fetch the base and the branch before each run."""
    copy_paths: Annotated[list[str], Field(alias="copy")] = []
    """Ignored files or folders, such as `.env`, to copy into each workspace. They are never committed."""
    directory: Annotated[str, AfterValidator(check_directory)] = ""
    """Subfolder of the repository in which setup, program and check start."""
    reuse_workspace: bool = True
    """Whether a subject keeps its workspace between runs, so that `setup` is repeated only when needed."""
    disk_limit_gb: Annotated[float, Field(gt=0, le=1_000_000)] = 20
    """Disk space for idle workspaces and the sandbox's package caches. The least recently used are deleted first."""
    setup: str = ""
    """Shell command that installs the dependencies, such as `npm ci`. `init` finds it."""
    check: Annotated[str, AfterValidator(check_command)] = ""
    """Shell command that a change must pass, such as `npm test`. `init` finds it, or writes several as `checks`."""
    only: Annotated[str, AfterValidator(check_only)] = ""
    """Shell command that runs just the test files `{files}`, for a test runner that Postroom does not support."""
    coverage: Annotated[str, AfterValidator(check_coverage)] = ""
    """Your own shell command for measuring coverage. It runs `{tests}`, and writes a report to `{coverage}`."""
    checks: Annotated[list[Check], BeforeValidator(parse_checks)] = []
    """Several checks, instead of `check` or after it."""
    unchecked: list[str] = []
    """Folders, or patterns such as `*.js`, that no check tests. A pull request that changes them says so."""
    left_out: dict[str, str] = {}
    """Test files and steps of CI that the checks do not run, as patterns, each with its reason."""
    from_ci: Annotated[dict[str, str], AfterValidator(check_from_ci)] = {}
    """The CI files with which the checks were compared. If they change, the checks are tried out again."""
    provisional: str = ""
    """A checksum that lets newer commands in `.postroom.toml` replace the runner's, unless you have edited them."""
    preview: Annotated[Preview | None, BeforeValidator(parse_preview)] = None
    """How to start the application for screenshots, such as `{ command = "npm run dev", port = 5173 }`."""
    ci: bool = True
    """Whether the checks get `CI=true`, so that tools such as Jest are as strict as in the project's CI. If it is
    not set here, `.postroom.toml` may set it."""
    check_merge: bool = True
    """Whether to check a change merged with its target branch, and again when that branch moves."""
    pause_on_broken_base: bool = True
    """Whether the runner pauses while much of the test suite fails or cannot run on the base."""
    check_rounds: Annotated[int, Field(ge=1, le=20)] = 3
    """Maximum number of turns that the agent gets in one attempt to pass the check."""
    tests: list[str] = []
    """Patterns for the test files, such as `checks/*`. By default, the usual names of folders and files."""
    reviewer: str = ""
    """Agent program that reviews each change in a new conversation, such as `codex`. It may equal `program`."""
    reviewer_arguments: list[str] = []
    """Extra command-line arguments for the reviewer."""
    review_budget_usd: Annotated[float, Field(gt=0, le=10_000)] | None = None
    """Cost at which a review stops, if its program reports costs. It also applies to reviews of pull requests."""
    secret_scanner: str = ""
    """Shell command that reads the unpublished commits as patches from stdin, and fails if they have a secret."""
    author: Annotated[str, AfterValidator(_check_author)] = ""
    """Identity of published commits, as `Name <address>`. By default, git's `user.name` and `user.email`."""
    sign: bool | None = None
    """Whether published commits must be signed. By default, signing is tried if git has `commit.gpgSign`."""
    sign_off: bool | None = None
    """Whether published commits get a `Signed-off-by` trailer. By default, git's `format.signOff` decides."""
    wrapper: list[str] = []
    """Command prefix that runs setup, program and check in a sandbox or container."""
    sandbox: bool = Field(default_factory=lambda values: not values.get("wrapper"))
    """Whether setup, program and check run in bubblewrap, without your files and with only `allow_hosts`."""
    allow_hosts: list[Annotated[str, AfterValidator(_check_host)]] = []
    """Hosts that the sandbox may reach besides the model: `NAME`, `*.NAME` or `NAME:PORT`. `init` adds to them."""
    registry_logins: list[Annotated[str, AfterValidator(_check_host)]] = []
    """Hosts of package registries to which Postroom adds your login, outside the sandbox and for downloads only."""
    personal_files: bool = False
    """Whether the agent gets your instructions, skills and subagents from your home folder and from untracked files in
    your clone."""
    mcp_servers: list[str] = []
    """Your MCP servers that the agent in the sandbox may call. They run outside it, with your rights."""
    install_tools: bool = False
    """Whether the `tools` and `services` that this machine lacks are downloaded from conda-forge."""
    delegate_to: list[QueueName] = []
    """Queues in which todos created by a run are trusted. In other queues, runners wait for approval."""
    at_once: Annotated[int, Field(ge=1, le=20)] = 1
    """Maximum number of concurrent runs. If you set a top-level `at_once`, that is the default, and the maximum."""
    time_limit_s: Annotated[int, Field(ge=1, le=86_400)] = 1800
    """Timeout for the program, in seconds, over all turns of one run."""
    command_limit_s: Annotated[int, Field(ge=1, le=86_400)] = 1800
    """Timeout for each execution of `setup` or `check`, in seconds."""
    silence_limit_s: Annotated[int, Field(ge=1, le=86_400)] | None = None
    """How long the program may print nothing, in seconds. The default is 900, and no limit for a custom program."""
    memory_limit_gb: Limit[Annotated[float, Field(gt=0, le=1_000_000)]] = None
    """Memory limit for each turn, setup, check or preview, including its child processes, or `false` for none. By
    default, the concurrent runs share half of the machine's memory, unless the runner has a `wrapper`."""
    process_limit: Limit[Annotated[int, Field(ge=1)]] = None
    """Maximum number of processes (not threads) in each turn, setup, check or preview, or `false` for no limit. The
    default is 64 per core and at least 512, unless the runner has a `wrapper`."""
    runs_an_hour: Annotated[int, Field(ge=1)] = 20
    """Rate limit: the maximum number of runs started per hour."""
    daily_budget_usd: Limit[Annotated[float, Field(gt=0)]] = None
    """No run starts once the reported cost of the UTC day has reached this amount."""
    daily_budget_tokens: Limit[Annotated[int, Field(gt=0)]] = None
    """No run starts once the input plus output tokens of the UTC day have reached this number, or `false` for no limit.
    By default, only the tokens of programs that report no cost count, up to 100 million. That default goes with the
    daily budgets in dollars, so it is off if there is none."""

    @model_validator(mode="after")
    def _check_boundary(self) -> Self:
        if self.sandbox and self.wrapper:
            raise ValueError("sandbox and wrapper exclude each other")
        return self

    @property
    def disk_limit_bytes(self) -> int:
        return round(self.disk_limit_gb * 10**9)


NotifyEvent = Literal["question", "approval", "runner", "dead", "stuck", "pull_request", "done"]


class NotifyTarget(Table):
    """`[[notify]]`: where a person receives notifications."""

    name: AgentName
    """Name of the target in errors and traces."""
    url: Annotated[str, Field(repr=False)]
    """Apprise URL, such as `ntfys://HOST/TOPIC`, or a reference to one: `env:NAME` or `file:PATH`."""
    events: tuple[NotifyEvent, ...] = ("question", "approval", "runner", "dead", "stuck", "pull_request")
    """Events to send."""
    queues: tuple[QueueName, ...] = ()
    """Limits events about todos to these queues. All queues if empty."""
    base_url: Annotated[str, Field(pattern=r"^(https?://\S+)?$")] = ""
    """Address of the web pages in links. If empty, `pages_url` or else the daemon's local address."""


class Settings(Table):
    """The daemon's settings."""

    data: UserPath = DATA_FOLDER
    """Data folder, which holds the SQLite database, the sockets and the admin token."""
    database: Annotated[str, AfterValidator(check_database_url)] = ""
    """Database URL, such as `postgresql://…`. If empty, SQLite in the data folder is used."""
    pooler: bool = False
    """Whether PostgreSQL is behind a transaction-mode connection pooler such as PgBouncer."""
    machine: AgentName | None = None
    """This machine's name in `status` and on the pages. By default, its host name at the daemon's first start."""
    lost_after_s: Annotated[int, Field(ge=60, le=30 * 86_400)] = 900
    """Seconds that another machine may be offline before this machine redoes its unpublished work."""
    at_once: Limit[Annotated[int, Field(ge=1, le=20)]] = 1
    """Maximum number of concurrent runs of all runners together, or `false` for no limit. The default rises to the sum
    of the runners' own `at_once`, where you have set it."""
    daily_budget_usd: Limit[Dollars] = 50
    """What all runners together may spend in a UTC day, or `false` for no limit. At the limit, the work is saved and
    waits. The default rises to the sum of the runners' own `daily_budget_usd`."""
    issue_budget_usd: Limit[Dollars] = 10
    """What one issue or task may cost, over all attempts and reviews, before Postroom asks whether to go on, or `false`
    for no limit. The default rises to the largest `review_budget_usd`."""
    log: Literal["text", "json"] = "text"
    """Log format: plain text, or one JSON object per line."""
    port: Annotated[int, Field(ge=0, le=65535)] = 7373
    """Loopback port for the HTTP API, MCP and the web pages. 0 picks a free port."""
    hooks_port: Annotated[int, Field(ge=0, le=65535)] = 7374
    """Loopback port that serves only incoming webhooks, for a tunnel or reverse proxy. 0 picks a free port."""
    pages_url: Annotated[str, AfterValidator(_check_pages_url)] = ""
    """Address of the web pages in links for colleagues, such as `https://postroom.example.com`."""
    config: Path
    """Path of the settings file: `postroom.toml` in the data folder unless a flag or variable names another."""
    origin: dict[str, str] = {}
    """Internal: the flag or environment variable that supplied each overridden setting."""
    source: list[dict[str, Any]] = []
    """Forges, trackers and other services that send webhooks or are polled."""
    gita: Gita = Gita()
    """How Postroom uses gita, a registry of repositories."""
    opencode: list[OpencodeServer] = []
    """opencode servers whose sessions receive messages."""
    webhook: Annotated[list[WebhookReceiver], UNIQUE_NAMES] = []
    """Remote agents that receive messages as outgoing webhooks."""
    runner: Annotated[list[Runner], UNIQUE_NAMES] = []
    """Agent programs that are started automatically for todos."""
    notify: Annotated[list[NotifyTarget], UNIQUE_NAMES] = []
    """Targets of notifications."""

    @property
    def database_url(self) -> str:
        """Where the database is."""
        return self.database or f"sqlite:///{self.data / 'postroom.db'}"

    @property
    def browser_url(self) -> str:
        """Where a browser finds the web pages: at `pages_url`, or else on this machine."""
        return self.pages_url or f"http://postroom.localhost:{self.port}"

    @property
    def socket(self) -> Path:
        """The Unix socket for programs on this machine."""
        return self.data / SOCKET

    @property
    def terminal_socket(self) -> Path:
        """The Unix socket for coordination engines, which speak a protocol of their own."""
        return self.data / TERMINAL_SOCKET

    @property
    def capture(self) -> Path:
        """The file with what was changed over that socket."""
        return self.data / "terminal.jsonl"

    @property
    def token_file(self) -> Path:
        """The file with the admin's token."""
        return self.data / ADMIN_TOKEN

    def environment(self) -> dict[str, str]:
        """Return the environment variables that another process needs to load the same settings and secrets."""
        tables = self.model_dump_json(exclude={"config", "data"}, warnings=False)
        names = re.findall(r"\benv:(\w+)", tables)
        secrets = {name: os.environ[name] for name in names if name in os.environ}
        values = self.model_dump(include=set(self.origin))
        return secrets | {variable: str(values[key]) for key, variable in self.origin.items()}
