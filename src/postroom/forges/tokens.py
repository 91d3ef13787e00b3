"""Resolve a token reference: `env:NAME`, `file:PATH`, `gh` or `gh:ACCOUNT`."""

import os
import re
import subprocess
from contextlib import suppress
from urllib.parse import urlsplit

from postroom.core.files import expand_path, read_text
from postroom.forges.errors import BadToken

GH = "gh"
GH_TIMEOUT_S = 10
_ACCOUNT = r"\w[\w-]{0,38}"


def check_reference(reference: str) -> str:
    """Raise ValueError for anything but a reference. The value is not quoted, since it may be a pasted token."""
    reference = reference.strip()
    if not re.fullmatch(rf"|{GH}(:{_ACCOUNT})?|(env|file):.+|app:[\w.]+:.+", reference):
        raise ValueError("write env:NAME, file:PATH, app:ID:PATH or gh here, not the token itself")
    return reference


def is_gh(reference: str) -> bool:
    return reference.partition(":")[0] == GH


def is_app(reference: str) -> bool:
    """Return whether a reference names a GitHub App, whose tokens come from `github_app.log_in`."""
    return reference.startswith("app:")


def pin_gh(token: str, url: str) -> str:
    """Return the reference to gh's active token that survives `gh auth switch`. Before 2.40, gh has one account."""
    host = urlsplit(url).netloc
    with suppress(BadToken):
        account = _ask_gh("config", "get", "user", "--host", host)
        if account != token and re.fullmatch(_ACCOUNT, account) and _gh_token(host, account) == token:
            return f"{GH}:{account}"
    return GH


def read_token(reference: str, url: str) -> str:
    """Return the token for the service at `url`, or raise BadToken."""
    kind, _, place = (part.strip() for part in reference.partition(":"))
    if kind == GH:
        return _gh_token(urlsplit(url).netloc, place)
    if kind == "env":
        text, hint = os.environ.get(place, ""), f"Set {place} in the daemon's environment, and restart the daemon."
    else:
        hint = f"Save the token in {place}."
        try:
            text = re.sub(r"(?<!\S)#.*", "", read_text(expand_path(place)))
        except (OSError, ValueError) as error:
            raise BadToken(f"the token in {reference} cannot be read: {error}", hint=hint) from None
    words = text.split()
    if len(words) != 1:
        raise BadToken(f"{reference} contains {'more than a' if words else 'no'} token", hint=hint)
    return words[0]


def _gh_token(host: str, account: str) -> str:
    if token := _ask_gh("auth", "token", "--hostname", host, *(("--user", account) if account else ())):
        return token
    owner = f"{account} on {host}" if account else host
    raise BadToken(f"gh has no token for {owner}", hint=f"Run: gh auth login --hostname {host}")


def _ask_gh(*arguments: str) -> str:
    """Return gh's output, or "" if it fails."""
    command = [GH, *arguments]
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=GH_TIMEOUT_S)
    except OSError as error:
        hint = 'Put gh on the PATH of the daemon, or use token = "file:PATH".'
        raise BadToken(f"gh cannot be started: {error.strerror}", hint=hint) from None
    except subprocess.TimeoutExpired:
        raise BadToken(f"gh auth token did not finish within {GH_TIMEOUT_S} s", hint="Unlock the keyring.") from None
    return "" if done.returncode else done.stdout.strip()
