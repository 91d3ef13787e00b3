"""What commands get in a run with a fork's code: the way to tools and to the model, and no other secret."""

import re
from collections.abc import Collection, Mapping
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.runners.programs import Program
from postroom.runners.redaction import find_in_setting, find_passwords

_SECRET = re.compile(r".*(TOKEN|SECRETS?|PASSWORD|PASSWD|CREDENTIALS?|KEY|KEY_ID|_PAT|_PASS|AUTH)(_.*)?", re.IGNORECASE)
_ESSENTIAL = re.compile(r"PATH|HOME|(HTTPS?|ALL|NO)_PROXY", re.IGNORECASE)
_OF_THE_MACHINE = re.compile(
    r"LANG|LC_.*|TZ|(DOCKER|CONTAINER)_HOST|SSL_CERT_.*|.*_CA_(BUNDLE|CERTS)|NODE_USE_ENV_PROXY|(JAVA|MAVEN)_HOME"
    r"|(PIP|UV)_.*INDEX(_URL)?|.*_REGISTRY|GOPROXY",
    re.IGNORECASE,
)
"""Variables with which tools find their mirrors and certificates."""
_OF_A_MODEL = re.compile(
    r"(ANTHROPIC|CLAUDE|OPENAI|CODEX|GEMINI|COPILOT|QWEN|OPENCODE|OPENROUTER|DEEPSEEK|GROQ|MISTRAL|OLLAMA|XAI)_.*"
)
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


def for_agent(
    variables: Mapping[str, str], configured: Collection[str], program: Program, logins: Path
) -> dict[str, str]:
    """Return the variables for an agent program, which also needs its model and the run's token."""
    outfit = program.outfit(variables, logins)
    model_keys = {key for relay in outfit.relays.values() for key in relay.keys.values()}
    may_use_cloud = program.is_known and outfit.needs_login
    allowed = for_project(variables, configured)
    for name, value in variables.items():
        is_model_setting = _OF_A_MODEL.fullmatch(name) and not (model_keys and _is_secret(name, value))
        is_for_model = (
            is_model_setting or value.strip() in model_keys or (may_use_cloud and _OF_A_CLOUD.fullmatch(name))
        )
        is_for_own_script = not (program.is_known or _is_secret(name, value) or find_in_setting(name, value))
        if name == "POSTROOM_TOKEN" or is_for_model or is_for_own_script:
            allowed[name] = value
    return allowed


def without_logins(settings: bytes) -> bytes:
    """Remove users and passwords from the URLs in a package manager's settings."""
    return re.sub(rb"://[^/\s]*@", b"://", settings)


def lend_login(program: Program, *, source: Path, target: Path) -> None:
    """Copy the runner's login, unless the program has renewed its copy since. Nothing is ever copied back."""
    if not program.login:
        return
    original = UntrustedFolder(source / program.login.folder)
    copy = UntrustedFolder(target / program.login.folder)
    for name in program.login.files:
        original_status = original.stat(name)
        copy_status = copy.stat(name)
        if original_status and (not copy_status or copy_status.st_mtime_ns < original_status.st_mtime_ns):
            original.copy_to(copy, name)


def _is_secret(name: str, value: str) -> bool:
    return bool(_SECRET.fullmatch(name) or find_passwords(value))
