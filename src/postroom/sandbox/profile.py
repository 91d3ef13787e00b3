"""What an agent program gets in the sandbox, in place of the user's home and keys."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from postroom.known_programs import KNOWN_PROGRAMS

PROXY_PORT = 31280
"""Where the proxy and its relays listen inside."""
LOGIN_MOUNT_POINT = "/run/postroom/login"
"""Where an agent finds the folder with the runner's login."""
ANTHROPIC_KEYS = ("ANTHROPIC_API_KEY", "ANTHROPIC_AUTH_TOKEN")
OPENAI_KEYS = ("OPENAI_API_KEY", "CODEX_API_KEY")
CREDENTIALS = (
    *ANTHROPIC_KEYS,
    *OPENAI_KEYS,
    *(name for program in KNOWN_PROGRAMS for name in program.variables.credentials),
)
"""Variables that reach the sandbox only through a profile, even if the runner's `environment` has them."""
MODEL_PREFIXES = (
    "ANTHROPIC", "OPENAI", "OPENROUTER", "DEEPSEEK", "GROQ", "MISTRAL", "OLLAMA", "XAI",
    *(program.variables.prefix for program in KNOWN_PROGRAMS if program.variables.prefix),
)  # fmt: skip
"""How the variables of model providers and of agent programs begin."""


@dataclass(frozen=True, kw_only=True)
class Relay:
    """A model's API, whose key is added outside."""

    url: str
    keys: Mapping[str, str] = field(repr=False)
    """The real keys by their placeholders."""
    headers: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The user's additional headers, which may be secret too."""


@dataclass(frozen=True, kw_only=True)
class StateFolder:
    """A folder in the home with a program's state. Each conversation has its own; setup and checks see none."""

    path: str
    variable: str = ""
    """A variable that tells the program where the folder is."""
    login_files: Sequence[str] = ()
    login_locks: Sequence[str] = ()
    account_keys: Sequence[str] = ()
    """These three are as in the program's `Login`."""
    other_paths: Sequence[str] = ()
    """Further folders in the home from which the program loads settings, instructions or skills."""
    conversation: str
    """Commands with the same name here share all these folders."""
    is_resumed: bool = False


@dataclass(frozen=True, kw_only=True)
class SandboxProfile:
    """The mounts, variables and relays of an agent program."""

    command: Sequence[str] = ()
    """Files that its words name, such as a script, are mounted."""
    variables: Mapping[str, str] = field(default_factory=dict, repr=False)
    files: Mapping[str, str] = field(default_factory=dict)
    """Contents by their paths in the sandbox's home."""
    read_only: Sequence[Path] = ()
    mounts: Mapping[str, Path] = field(default_factory=dict)
    """Read-only folders that have another path inside, by that path."""
    links: Mapping[str, str] = field(default_factory=dict)
    """Targets by their paths in the sandbox's home. They stay there, and dangle for commands without the mounts."""
    urls: Sequence[str] = ()
    """Their hosts are reached through the proxy, which adds nothing."""
    relays: Mapping[str, Relay] = field(default_factory=dict)
    """By the first segment of their path."""
    state_folder: StateFolder | None = None
    reaches_model: bool = False
    """Whether the profile has all that the program needs to reach its model."""
    is_script: bool = False
    """Whether the program is the user's own, and may read any variable."""

    @property
    def model_keys(self) -> set[str]:
        """The secrets that the relays add outside. No variable with one of these values gets inside."""
        keys: set[str] = set()
        for relay in self.relays.values():
            keys.update(relay.keys.values(), relay.headers.values())
        return keys
