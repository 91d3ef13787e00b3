"""What commands get in a run with a fork's code: the way to tools and to the model, and no other secret."""

import os
import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from pathlib import Path

from postroom.core.redaction import SECRET_NAME, find_in_setting, find_passwords
from postroom.core.untrusted import UntrustedFolder
from postroom.sandbox.profile import CREDENTIALS, MODEL_PREFIXES, SandboxProfile, StateFolder

_SECRET = re.compile(
    r".*(TOKEN|SECRETS?|PASSWORD|PASSWD|CREDENTIALS?|KEY|KEY_ID|_PAT|AUTH|CLIENT_CERT)(_.*)?", re.IGNORECASE
)
_URL_LOGIN = re.compile(rb"://[^/\s]*@")
_ESSENTIAL = re.compile(r"PATH|HOME|(HTTPS?|ALL|NO)_PROXY", re.IGNORECASE)
_OF_THE_MACHINE = re.compile(
    r"LANG|LC_.*|TZ|(DOCKER|CONTAINER)_HOST|SSL_CERT_.*|.*_CA_(BUNDLE|CERTS)|NODE_USE_ENV_PROXY|(JAVA|MAVEN)_HOME"
    r"|(PIP|UV)_(.*INDEX(_URL)?|CONFIG_FILE)|.*_REGISTRY|GOPROXY|.*ENV_ROOT|(RUSTUP|VOLTA)_HOME|(ASDF|MISE)_DATA_DIR",
    re.IGNORECASE,
)
"""Variables with which tools find their installations, mirrors and certificates."""
_OF_A_MODEL = re.compile(rf"({'|'.join(MODEL_PREFIXES)})_.*")
_OF_A_CLOUD = re.compile(r"(AWS|AZURE|GOOGLE|CLOUD_ML)_.*")


def for_project(variables: Mapping[str, str], configured: Collection[str]) -> dict[str, str]:
    """Return the variables for setup, services and checks. `configured` are those of the runner's `environment`."""
    allowed = {}
    for name, value in variables.items():
        is_private = _is_secret(name, value) or bool(_OF_A_MODEL.fullmatch(name))
        if name in configured and not _OF_THE_MACHINE.fullmatch(name):
            is_private = True
        if _ESSENTIAL.fullmatch(name) or not is_private:
            allowed[name] = value
    return allowed


def for_agent(variables: Mapping[str, str], configured: Collection[str], profile: SandboxProfile) -> dict[str, str]:
    """Return the variables for an agent program, which also needs its model and the run's token."""
    in_use = {key for relay in profile.relays.values() for key in relay.keys.values()}
    in_use.update(value.strip() for name, value in profile.variables.items() if name in CREDENTIALS)
    allowed = for_project(variables, configured)
    for name, value in variables.items():
        if not profile.reaches_model:  # it is not known how the program reaches its model
            is_for_model = bool(_OF_A_MODEL.fullmatch(name) or (_OF_A_CLOUD.fullmatch(name) and not profile.is_script))
        else:
            is_for_model = value.strip() in in_use or bool(_OF_A_MODEL.fullmatch(name) and not _is_secret(name, value))
        is_for_own_script = profile.is_script and not (_is_secret(name, value) or find_in_setting(name, value))
        if name == "POSTROOM_TOKEN" or is_for_model or is_for_own_script:
            allowed[name] = value
    return allowed


def without_logins(settings: bytes) -> bytes:
    """Remove users and passwords from the URLs in a package manager's settings."""
    return _URL_LOGIN.sub(b"://", settings)


def lend_login(folder: StateFolder, *, source: Path, target: Path) -> None:
    """Copy the runner's login, unless the program has renewed its copy since. Nothing is ever copied back."""
    original = UntrustedFolder(source / folder.path)
    copy = UntrustedFolder(target / folder.path)
    for name in folder.login_files:
        original_status = original.stat(name)
        copy_status = copy.stat(name)
        if original_status and (not copy_status or copy_status.st_mtime_ns < original_status.st_mtime_ns):
            original.copy_to(copy, name)


def _is_secret(name: str, value: str) -> bool:
    if name.endswith("_CONFIG_FILE"):  # the sandbox would show that file
        with suppress(OSError):
            return bool(_URL_LOGIN.search(Path(value).read_bytes()))
    has_secret_name = _SECRET.fullmatch(name) or SECRET_NAME.search(name)
    return bool(has_secret_name or find_passwords(value) or _URL_LOGIN.search(os.fsencode(value)))
