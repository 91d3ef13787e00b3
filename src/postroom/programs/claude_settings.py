"""The user's settings for Claude Code that a workspace or a sandbox would lack."""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from postroom.core.files import write_atomically
from postroom.core.untrusted import UntrustedFolder
from postroom.programs.events import Event, read_json
from postroom.programs.model import Account
from postroom.programs.profile_builder import ANTHROPIC_URL, HostEnvironment, ProfileBuilder, parse_headers
from postroom.sandbox.profile import ANTHROPIC_KEYS, LOGIN_MOUNT_POINT

MAX_SETTINGS_BYTES = 2 * 1024 * 1024
REJECTED = "disabledMcpjsonServers"
SUBSCRIPTION = "CLAUDE_CODE_OAUTH_TOKEN"
SANDBOXED = "CLAUDE_CODE_SANDBOXED"
AT_A_TERMINAL = {SANDBOXED: "1", "CLAUDE_CODE_DISABLE_OFFICIAL_MARKETPLACE_AUTOINSTALL": "1"}
"""For a person's session in the sandbox. The first answers the question about trusting the folder."""
HEADERS = "ANTHROPIC_CUSTOM_HEADERS"
PREFERENCES = (
    "model",
    "fallbackModel",
    "modelOverrides",
    "effortLevel",
    "alwaysThinkingEnabled",
    "attribution",
    "includeCoAuthoredBy",
    "language",
)
_MODEL_VARIABLE = re.compile(
    r"(ANTHROPIC|CLAUDE_CODE)_(\w*(MODEL|BASE_URL|PROJECT_ID|TOKENS|EFFORT_LEVEL)|(USE|DISABLE)_\w+)"
    r"|API_TIMEOUT_MS|MAX_THINKING_TOKENS|(AWS|CLOUD_ML)_REGION"
)
_CLOUDS = {
    "CLAUDE_CODE_USE_BEDROCK": ("Amazon Bedrock", "AWS_PROFILE"),
    "CLAUDE_CODE_USE_VERTEX": ("Google Vertex AI", "ANTHROPIC_VERTEX_PROJECT_ID"),
    "CLAUDE_CODE_USE_FOUNDRY": ("Microsoft Foundry", "ANTHROPIC_FOUNDRY_RESOURCE"),
}
"""By its switch, each provider's name and the variable that chooses an account there."""
_PATH_RULE = re.compile(r"(Read|Edit|Write)\((~?/.*)\)")


class ProjectFolders(NamedTuple):
    """The folders that Claude Code's settings refer to: the user's clone, and the workspace."""

    clone: Path
    workspace: Path
    start: Path
    """Where the program starts: the workspace, or a folder in it."""

    @property
    def levels(self) -> list[Path]:
        """The folders from the root down to `start`, as relative paths."""
        below = self.start.relative_to(self.workspace)
        return [*reversed(below.parents), below]


def of_repository(folders: ProjectFolders, environment: Mapping[str, str]) -> dict[str, Any]:
    """Return the rules in the user's clone. Without an `environment`, the clone counts as not trusted.

    Claude Code ignores the allow rules of the workspace's tracked settings, since its trust does not extend to a clone.
    """
    home = environment.get("CLAUDE_CONFIG_DIR") or environment.get("HOME")
    projects = read_json(Path(home, ".claude.json"))["projects"] if home else Event(None)
    settings: dict[str, Any] = {}
    is_trusted = False
    for level in folders.levels:
        project = projects[str(folders.clone / level)]
        anchor = folders.workspace / level
        is_trusted = is_trusted or bool(project["hasTrustDialogAccepted"])
        shared = read_json(folders.clone / level / ".claude/settings.json")
        local = read_json(folders.clone / level / ".claude/settings.local.json")
        kinds = ("deny", "ask", "allow") if is_trusted else ("deny", "ask")
        rules = {kind: _rules(shared, kind, anchor, folders) + _rules(local, kind, anchor, folders) for kind in kinds}
        settings = combine(settings, {"permissions": rules, REJECTED: _texts(local[REJECTED], project[REJECTED])})
    return settings


def of_argument(value: str, folders: ProjectFolders) -> dict[str, Any]:
    """Return the settings of a `--settings` argument, which is JSON or a file."""
    file = folders.start / value
    is_inline = value.lstrip().startswith("{")
    try:
        settings = Event(json.loads(value if is_inline else _read_argument(value, folders)))
    except (OSError, ValueError) as error:
        raise ValueError(f"--settings cannot be read: {error}") from None
    anchor = folders.start if is_inline else file.parent
    rules = {kind: _rules(settings, kind, anchor, folders) for kind in ("allow", "deny", "ask")}
    permissions = settings["permissions"].as_dict() | rules
    return settings.as_dict() | {"permissions": permissions}


def _read_argument(name: str, folders: ProjectFolders) -> bytes:
    """Read the file that `--settings` names: one of the user's by its absolute path, or else one in the workspace."""
    file = folders.start / name
    if not file.is_relative_to(folders.workspace) and Path(name).is_absolute():
        return file.read_bytes()
    workspace = UntrustedFolder(folders.workspace)
    try:
        path = workspace.resolve(str(file))
    except OSError:
        raise ValueError("it leads out of the workspace") from None
    return workspace.read(path, MAX_SETTINGS_BYTES)


def combine(first: dict[str, Any], second: dict[str, Any]) -> dict[str, Any]:
    """Add the lists of `second` to those of `first`, and leave out what stays empty."""
    result = dict(first)
    for key, value in second.items():
        combined: dict[str, Any] | list[Any]
        if isinstance(value, dict):
            combined = combine(result.get(key) or {}, value)
        else:
            earlier = result.get(key) or []
            combined = list(dict.fromkeys([*earlier, *value]))
        if combined:
            result[key] = combined
    return result


def local_instructions(folders: ProjectFolders) -> str:
    """Return the text of the CLAUDE.local.md files that the clone has and the workspace lacks."""
    texts = []
    for level in folders.levels:
        name = level / "CLAUDE.local.md"
        file = folders.clone / name
        if file.is_file() and not (folders.workspace / name).exists():
            texts.append(f"Your user's instructions in {name}:\n{file.read_text('utf-8', 'replace')}")
    return "\n".join(texts)


def read_user_settings(host: HostEnvironment) -> tuple[Event, dict[str, str]]:
    """Return the user's settings and the variables in them, which replace those of the environment."""
    user = read_json(host.path("CLAUDE_CONFIG_DIR", ".claude") / "settings.json")
    return user, {name: str(value.value) for name, value in user["env"].members.items()}


def find_accounts(host: HostEnvironment) -> Iterator[Account]:
    """Yield the accounts in Claude Code's order.

    With `-p`, a key beats the subscription even if the user has declined it in the terminal.
    """
    user, from_settings = read_user_settings(host)
    variables = {**host.variables, **from_settings}
    for provider, name in _enabled_clouds(variables):
        detail = f" ({name}={variables[name]})" if variables.get(name) else ""
        yield Account(description=f"{provider}{detail}, billed by use", identity=(provider, detail))
    for name in reversed(ANTHROPIC_KEYS):
        if key := variables.get(name):
            is_exported = name not in from_settings
            source = name if is_exported else f"Claude Code's settings.json ({name})"
            yield Account.of_key(source, key, variables.get("ANTHROPIC_BASE_URL", ""), is_exported=is_exported)
    if helper := user["apiKeyHelper"].text:
        yield Account.of_key("the output of its apiKeyHelper", helper, is_exported=False)
    if token := variables.get(SUBSCRIPTION):
        yield Account(description=f"the Claude subscription in {SUBSCRIPTION}", identity=(token,), is_subscription=True)
    yield _find_login(host)


def _find_login(host: HostEnvironment) -> Account:
    file = host.path("CLAUDE_CONFIG_DIR", "") / ".claude.json"
    state = read_json(file)
    credentials = read_json(host.path("CLAUDE_CONFIG_DIR", ".claude") / ".credentials.json")
    user = state["oauthAccount"]["emailAddress"].text
    if not user and credentials["claudeAiOauth"]:
        user = "its user"
    if state["primaryApiKey"]:
        login = Account.of_login(file, "Console account, billed by use,", user)
        return replace(login, is_subscription=False)
    return Account.of_login(file, "Claude subscription", user)


def _enabled_clouds(variables: Mapping[str, str]) -> list[tuple[str, str]]:
    return [cloud for switch, cloud in _CLOUDS.items() if variables.get(switch, "") not in ("", "0")]


def configure_sandbox(builder: ProfileBuilder, repository: str | None) -> None:
    """Pass on the model, the provider and what the user forbids."""
    user, from_settings = read_user_settings(builder.host)
    state = read_json(builder.host.path("CLAUDE_CONFIG_DIR", "") / ".claude.json")
    project = state["projects"][repository or ""]
    variables = {**builder.host.variables, **from_settings}
    builder.host = HostEnvironment(variables)
    builder.variables |= {name: value for name, value in from_settings.items() if _MODEL_VARIABLE.fullmatch(name)}
    builder.variables["CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC"] = "1"
    builder.variables["CLAUDE_SECURESTORAGE_CONFIG_DIR"] = LOGIN_MOUNT_POINT  # all runs take one lock to renew it
    settings = user.pick(*PREFERENCES) | {
        "permissions": user["permissions"].pick("deny", "ask"),
        REJECTED: _texts(user[REJECTED], project[REJECTED]),
        "skipWebFetchPreflight": True,  # it asks Anthropic, whereas here the proxy decides
        "skipDangerousModePermissionPrompt": True,
    }
    builder.files[".claude/settings.json"] = json.dumps(settings)
    headers = parse_headers(variables.get(HEADERS, ""))
    if not builder.relay_variables("anthropic", "ANTHROPIC_BASE_URL", ANTHROPIC_URL, ANTHROPIC_KEYS, headers):
        builder.variables |= builder.host.pick([SUBSCRIPTION, HEADERS])
        builder.reaches_model = builder.is_logged_in or bool(variables.get(SUBSCRIPTION))
        url = variables.get("ANTHROPIC_BASE_URL") or ANTHROPIC_URL
        builder.allow_urls("anthropic", url, ANTHROPIC_URL, "https://platform.claude.com")
    if _enabled_clouds(variables):
        builder.reaches_model = False


def skip_onboarding(variables: Mapping[str, str]) -> None:
    """Answer what a first start at a terminal asks in the sandbox: the login, and whether to use the relayed key."""
    folder = variables.get("CLAUDE_CONFIG_DIR")
    if not (variables.get(SANDBOXED) and folder):
        return
    file = Path(folder, ".claude.json")
    state = read_json(file)
    key = variables.get("ANTHROPIC_API_KEY", "")[-20:]
    answers = {"hasCompletedOnboarding": True, "customApiKeyResponses": {"approved": [key], "rejected": []}}
    if state.pick(*answers) != answers:
        write_atomically(file, json.dumps(state.as_dict() | answers))


def _rules(settings: Event, kind: str, anchor: Path, folders: ProjectFolders) -> list[str]:
    """Return rules that mean the same on the command line.

    The path `/x` lies in `anchor`, and a rule about the clone's files is repeated for those of the workspace.
    """
    rules = []
    for rule in _texts(settings["permissions"][kind]):
        match = _PATH_RULE.fullmatch(rule)
        if not match:
            rules.append(rule)
            continue
        tool, path = match.groups()
        if path.startswith(("//", "~")):
            rules.append(rule)
            with suppress(ValueError):
                relative = Path(path.removeprefix("/")).expanduser().relative_to(folders.clone)
                rules.append(f"{tool}(/{folders.workspace / relative})")
        else:
            rules.append(f"{tool}(/{anchor}{path})")
    return rules


def _texts(*arrays: Event) -> list[str]:
    return [text for array in arrays for text in array.texts]
