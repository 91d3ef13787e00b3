"""Decide which of the daemon's variables a run inherits, and which values are redacted from its output."""

import os
import re
import shutil
from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Self

from postroom.core.caller import CHILD_MARKERS, SESSIONS
from postroom.core.files import expand_path, read_text
from postroom.core.redaction import SECRET_NAME, Redactor, find_in_setting, find_in_variable, find_passwords
from postroom.sandbox.config import Environment

if TYPE_CHECKING:
    from postroom.core.settings import Runner, Settings

_WITHHELD = re.compile(
    r"POSTROOM_.*|PG[A-Z]+|APPRISE_.*|.*WEBHOOK.*|SSH_AUTH_SOCK|(GIT|SSH)_ASKPASS|TMUX|TMUX_PANE"
    r"|(.*_)?(GH|GITHUB|GL|GLAB|GITLAB|CI|GITEA|FORGEJO|BITBUCKET|SLACK|LINEAR|SENTRY|NTFY)"
    r"(_.*)?_(TOKEN|PAT|SECRET|PASSWORD|KEY)"
)
_COMMENT_OR_PEM_MARKER = re.compile(r"(?<!\S)#+(?!\S).*|-----[A-Z ]+-----")


class Secrets:
    """The secrets that the daemon's settings hold or refer to. Those of earlier settings are remembered."""

    def __init__(self) -> None:
        self._values: dict[str, str] = {}
        self._variables: set[str] = set()
        self.files: set[str] = set()
        """The files that hold secrets."""

    @classmethod
    def of(cls, settings: "Settings") -> Self:
        """Return what a daemon with these settings would keep from a run."""
        from postroom.core.settings_loader import read  # without settings, pydantic need not be loaded

        secrets = cls()
        secrets.learn(read(settings.config) | {"database": settings.database})
        secrets.files.add(str(settings.config.absolute()))
        return secrets

    def learn(self, setting: Any, path: str = "") -> None:
        """Collect the secrets in the content of a settings file."""
        match setting:
            case dict():
                for key, value in setting.items():
                    if path or key != "runner":
                        self.learn(value, f"{path}.{key}")
            case list():
                for value in setting:
                    self.learn(value, path)
            case str() if SECRET_NAME.search(path) or path.endswith(("url", "urls", ".database")):
                for value in self._resolve(setting):
                    self._learn_value(value, path)

    def environment(self, configured: Mapping[str, str]) -> Environment:
        """Return what a run gets, given its runner's `environment` setting."""
        resolved = {name: resolve_value(value) for name, value in configured.items()}
        secrets = dict(self._values)
        for name, value in (*os.environ.items(), *resolved.items()):
            values = find_in_setting(name, value) if name in resolved else find_in_variable(name, value)
            secrets |= dict.fromkeys(values, f"the value of the variable {name}")
        return Environment(variables=self._inherited() | resolved, secrets=secrets, configured=list(resolved))

    def _inherited(self) -> dict[str, str]:
        """Return the daemon's variables, except for those that have its secrets or belong to its session."""
        redactor = Redactor(self._values)
        inherited = {}
        for name, value in os.environ.items():
            if _WITHHELD.fullmatch(name) or name in (*SESSIONS, *CHILD_MARKERS) or name in self._variables:
                continue
            if name in ("PATH", "HOME") or redactor.text(value) == value:
                inherited[name] = value
        return inherited

    def _learn_value(self, value: str, path: str) -> None:
        secrets = list(find_passwords(value))
        if SECRET_NAME.search(path) or path.startswith((".notif", ".database")):
            secrets.append(value)
            secrets += re.findall(r"^[^\s:]+@[^\s:]+:(\S+)$", value)  # Jira's is EMAIL:API_TOKEN
        self._values |= dict.fromkeys(secrets, f"the value of the setting {path[1:]}")

    def _resolve(self, setting: str) -> list[str]:
        """Return the values that a setting holds or refers to, and remember their variable or file."""
        kind, _, source = setting.partition(":")
        if kind == "env":
            self._variables.add(source)
            return [os.environ.get(source, "")]
        if kind == "app":  # a GitHub App's id and key
            kind = "file"
            source = source.partition(":")[2]
        if kind == "file":
            with suppress(OSError, ValueError):  # the part that owns the setting reports this
                file = expand_path(source)
                self.files.add(str(file.absolute()))
                return _COMMENT_OR_PEM_MARKER.sub("", read_text(file)).split()
        return [setting]


def lacks_program(runner: "Runner", executable: str) -> bool:
    """Return whether a run would not find a program. One in the workspace cannot be looked for yet."""
    path = resolve_value(runner.environment.get("PATH", "env:PATH"), os.defpath)
    is_in_workspace = "/" in executable and not executable.startswith("/")
    return not is_in_workspace and not shutil.which(executable, path=path)


def resolve_value(value: str, default: str = "") -> str:
    """Return a value of a runner's `environment`, in which `env:NAME` refers to a variable of the daemon."""
    if value.startswith("env:"):
        return os.environ.get(value.removeprefix("env:"), default)
    return value


def find_unset(configured: Mapping[str, str]) -> list[str]:
    """Return the variables that `env:NAME` values refer to and that the daemon lacks."""
    names = [value.removeprefix("env:") for value in configured.values() if value.startswith("env:")]
    return [name for name in names if name not in os.environ]


def variables_outside(variant: "Runner") -> dict[str, str]:
    """Return all variables of this process, and those of a runner's `environment`."""
    return os.environ | {name: resolve_value(value) for name, value in variant.environment.items()}
