"""Build a program's `SandboxProfile` from the user's variables and settings."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

from postroom.programs.model import Account
from postroom.sandbox.profile import ANTHROPIC_KEYS, OPENAI_KEYS, PROXY_PORT, Relay, SandboxProfile, StateFolder

ANTHROPIC_URL = "https://api.anthropic.com"
OPENAI_URL = "https://api.openai.com/v1"
CHATGPT_URLS = ("https://chatgpt.com", "https://auth.openai.com")


@dataclass(frozen=True)
class HostEnvironment:
    """The variables that a program gets outside the sandbox, which lead to the user's settings and keys."""

    variables: Mapping[str, str] = field(repr=False)

    def path(self, variable: str, default: str) -> Path:
        """Return the path that a variable names, or else `default` in the user's home."""
        if value := self.variables.get(variable):
            return Path(value)
        return self.home / default

    @property
    def home(self) -> Path:
        return Path(self.variables.get("HOME") or Path.home())

    def pick(self, names: Iterable[str]) -> dict[str, str]:
        """Return those of these variables that are set and not empty."""
        return {name: self.variables[name] for name in names if self.variables.get(name)}

    def key_accounts(self, *names: str, url_variable: str = "") -> list[Account]:
        """Return an account for each of these variables that has a key."""
        url = self.variables.get(url_variable, "")
        return [Account.of_key(name, key, url) for name, key in self.pick(names).items()]


class ProfileBuilder:
    """Collects the parts of a `SandboxProfile`, which documents them. Each adapter adds its own."""

    def __init__(self, host: HostEnvironment, *, is_logged_in: bool) -> None:
        self.host = host
        self.is_logged_in = is_logged_in
        """Whether `postroom runner login` has stored a login."""
        self.variables: dict[str, str] = {}
        self.files: dict[str, str] = {}
        self.read_only: list[Path] = []
        self.urls: list[str] = []
        self.relays: dict[str, Relay] = {}
        self.reaches_model = False

    def build(self, *, command: Sequence[str], state_folder: StateFolder | None, is_script: bool) -> SandboxProfile:
        return SandboxProfile(
            command=command,
            variables=self.variables,
            files=self.files,
            read_only=self.read_only,
            urls=self.urls,
            relays=self.relays,
            state_folder=state_folder,
            reaches_model=self.reaches_model,
            is_script=is_script,
        )

    def relay(self, name: str, url: str, keys: Iterable[str], headers: Mapping[str, str] | None = None) -> str:
        """Relay an API, and return its URL inside the sandbox. There, each key's `placeholder` stands for it."""
        headers = headers or {}
        real_keys = {placeholder(number): key.strip() for number, key in enumerate(keys)}
        for value in (*real_keys.values(), *headers.values()):
            if not (value.isascii() and value.isprintable()):
                raise ValueError(f"a key or header for {name} has a character that HTTP does not allow")
        _check_url(name, url)
        self.relays[name] = Relay(url=url, keys=real_keys, headers=headers)
        self.reaches_model = True
        return f"http://127.0.0.1:{PROXY_PORT}/{name}"

    def relay_variables(
        self,
        name: str,
        url_variable: str,
        default_url: str,
        key_variables: Iterable[str],
        headers: Mapping[str, str] | None = None,
    ) -> bool:
        """Relay an API that the program finds in its variables. Return False if no key is set."""
        keys = self.host.pick(key_variables)
        if not keys:
            return False
        url = self.host.variables.get(url_variable) or default_url
        self.variables[url_variable] = self.relay(name, url, keys.values(), headers)
        for number, variable in enumerate(keys):
            self.variables[variable] = placeholder(number)
        return True

    def allow_urls(self, name: str, *urls: str) -> None:
        """Let the program reach a provider's hosts, with credentials of its own."""
        for url in urls:
            _check_url(name, url)
        self.urls += urls

    def relay_sdk_variables(self) -> None:
        """Relay the APIs in the variables that the providers' SDKs read."""
        self.relay_variables("anthropic", "ANTHROPIC_BASE_URL", ANTHROPIC_URL, ANTHROPIC_KEYS)
        self.relay_variables("openai", "OPENAI_BASE_URL", OPENAI_URL, OPENAI_KEYS)


def parse_headers(text: str) -> dict[str, str]:
    lines = (line.partition(":") for line in text.splitlines())
    return {name.strip(): value.strip() for name, colon, value in lines if colon}


def placeholder(number: int = 0) -> str:
    return f"postroom-placeholder-{number}"


def _check_url(name: str, url: str) -> None:
    parts = urlsplit(url)
    if parts.scheme not in ("http", "https") or not parts.hostname:
        raise ValueError(f"the base URL for {name} is not a web address")
