"""Codex's settings in the sandbox: the user's model and provider, without keys, hooks or MCP servers."""

import base64
import json
import tomllib
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from postroom.core.files import read_text
from postroom.programs.arguments import option_value, option_values
from postroom.programs.events import Event, merged, read_json
from postroom.programs.model import Account
from postroom.programs.profile_builder import CHATGPT_URLS, OPENAI_URL, HostEnvironment, ProfileBuilder, placeholder

PREFERENCES = (
    "model",
    "review_model",
    "model_reasoning_effort",
    "model_reasoning_summary",
    "model_verbosity",
    "service_tier",
    "model_context_window",
    "model_auto_compact_token_limit",
    "model_supports_reasoning_summaries",
    "personality",
    "model_provider",
    "oss_provider",
    "web_search",
    "developer_instructions",
    "project_doc_fallback_filenames",
)
PROVIDER_OPTIONS = (
    "name",
    "base_url",
    "wire_api",
    "query_params",
    "requires_openai_auth",
    "supports_websockets",
    "request_max_retries",
    "stream_max_retries",
    "stream_idle_timeout_ms",
)
FIXED = {
    "cli_auth_credentials_store": "file",
    "allow_login_shell": False,  # /etc/profile would reset the PATH
    "check_for_update_on_startup": False,
    "analytics": {"enabled": False},
    "features": {"plugins": False, "apps": False},  # these would ask github.com and chatgpt.com
}
KEY = "POSTROOM_MODEL_KEY"


def read_settings(home: Path, arguments: Sequence[str]) -> Event:
    layers = [] if "--ignore-user-config" in arguments else [read_file(home / "config.toml")]
    if profile := option_value(arguments, "--profile", "-p"):
        layers.append(read_file(home / f"{profile}.config.toml"))
    return merged(*layers, *map(_read_override, option_values(arguments, "-c", "--config")))


def find_accounts(host: HostEnvironment, arguments: Sequence[str]) -> Iterator[Account]:
    """Yield the accounts in the order of `codex exec`: CODEX_API_KEY beats the login, and OPENAI_API_KEY is ignored."""
    home = host.path("CODEX_HOME", ".codex")
    user = read_settings(home, arguments)
    name = user["model_provider"].text or "openai"
    if "--oss" in arguments:
        name = "oss"
    provider = user["model_providers"][name]
    if name != "openai" and not provider["requires_openai_auth"]:
        variable = provider["env_key"].text
        description = f"its provider {name}"
        if variable:
            description += f", with the key in {variable}"
        identity = (name, provider["base_url"].text, host.variables.get(variable, ""))
        yield Account(description=description, identity=identity)
    yield from host.key_accounts("CODEX_API_KEY")
    file = home / "auth.json"
    login = read_json(file)
    key = login["OPENAI_API_KEY"].text
    if key and not login["tokens"]:
        yield replace(Account.of_key(str(file), key, is_exported=False), is_login=True)
    yield Account.of_login(file, "ChatGPT subscription", _name_user(login["tokens"]))


def _name_user(tokens: Event) -> str:
    with suppress(ValueError, IndexError):
        claims = base64.urlsafe_b64decode(tokens["id_token"].text.split(".")[1] + "==")
        return Event(json.loads(claims))["email"].text or "its user"
    return "its user" if tokens else ""


def configure_sandbox(builder: ProfileBuilder, arguments: Sequence[str]) -> None:
    """Pass on the model and the provider."""
    home = builder.host.path("CODEX_HOME", ".codex")
    user = read_settings(home, arguments)
    if profile := option_value(arguments, "--profile", "-p"):
        builder.files[f".codex/{profile}.config.toml"] = ""
    settings = user.pick(*PREFERENCES) | FIXED
    name = user["model_provider"].text or "openai"
    if provider := user["model_providers"][name]:
        settings["model_providers"] = {name: _configure_provider(builder, provider, home)}
    elif name == "openai":
        url = user["openai_base_url"].text or builder.host.variables.get("OPENAI_BASE_URL") or OPENAI_URL
        provider = Event({"name": "OpenAI", "base_url": url, "requires_openai_auth": True})
        table = _configure_provider(builder, provider, home)
        if builder.relays:
            settings["openai_base_url"] = table["base_url"]
            builder.variables["CODEX_API_KEY"] = placeholder()
        elif url != OPENAI_URL:
            settings["openai_base_url"] = url
    builder.files[".codex/config.toml"] = "".join(f"{key} = {_as_toml(value)}\n" for key, value in settings.items())


def _configure_provider(builder: ProfileBuilder, provider: Event, home: Path) -> dict[str, Any]:
    """Return the provider's table for the sandbox."""
    table = provider.pick(*PROVIDER_OPTIONS)
    url = provider["base_url"].text or OPENAI_URL
    headers = {name: value.text for name, value in provider["http_headers"].members.items()}
    for name, variable in provider["env_http_headers"].members.items():
        if value := builder.host.variables.get(variable.text):
            headers[name] = value
    key = builder.host.variables.get(provider["env_key"].text) or provider["experimental_bearer_token"].text
    needs_openai_auth = bool(provider["requires_openai_auth"])
    if needs_openai_auth:
        key = key or _find_openai_key(builder, home)
    if needs_openai_auth and not key:
        builder.allow_urls("openai", url, *CHATGPT_URLS)
        builder.reaches_model = builder.is_logged_in
        return table
    if not key and (provider["env_key"] or provider["auth"]):  # Codex names the variable; `auth` is a command
        return table | {"env_key": provider["env_key"].text or KEY}
    builder.variables[KEY] = placeholder()
    table["base_url"] = builder.relay("openai", url, [key] if key else [], headers)
    table["requires_openai_auth"] = False
    if key:
        table["env_key"] = KEY
    return table


def _find_openai_key(builder: ProfileBuilder, home: Path) -> str:
    """Return the API key to relay. OPENAI_API_KEY comes last, so that it does not replace a subscription."""
    key = builder.host.variables.get("CODEX_API_KEY", "")
    if key or builder.is_logged_in:
        return key
    login = read_json(home / "auth.json")
    if login["tokens"]:
        return ""
    return login["OPENAI_API_KEY"].text or builder.host.variables.get("OPENAI_API_KEY", "")


def read_file(file: Path) -> Event:
    try:
        return Event(tomllib.loads(read_text(file)) if file.exists() else None)
    except (OSError, ValueError) as error:
        raise ValueError(f"{file} cannot be read: {error}") from None


def _read_override(text: str) -> Event:
    """Read a `-c KEY=VALUE` option. As in Codex, a value that is no TOML is a string."""
    key, _, value = text.partition("=")
    try:
        result = tomllib.loads(f"value = {value}")["value"]
    except ValueError:
        result = value
    for part in reversed(key.strip().split(".")):
        result = {part: result}
    return Event(result)


def _as_toml(value: object) -> str:
    if isinstance(value, dict):
        return "{" + ", ".join(f"{_as_toml(key)} = {_as_toml(member)}" for key, member in value.items()) + "}"
    return json.dumps(value, ensure_ascii=False)
