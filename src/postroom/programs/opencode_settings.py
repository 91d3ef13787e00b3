"""opencode's settings in the sandbox: the user's models and providers, without keys, plugins or MCP servers."""

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import yaml

from postroom.core.files import read_text
from postroom.programs.events import Event, merged, parse_jsonc, read_json, read_jsonc
from postroom.programs.model import Account
from postroom.programs.profile_builder import (
    ANTHROPIC_URL,
    CHATGPT_URLS,
    OPENAI_URL,
    HostEnvironment,
    ProfileBuilder,
    placeholder,
)

CONFIG = "OPENCODE_CONFIG_CONTENT"
PREFERENCES = (
    "model",
    "small_model",
    "enabled_providers",
    "disabled_providers",
    "default_agent",
    "permission",
    "tools",
    "snapshot",
    "compaction",
)
AGENT_PREFERENCES = ("model", "variant", "mode", "description", "temperature", "reasoningEffort", "permission", "tools")
PROVIDERS = {
    "anthropic": (f"{ANTHROPIC_URL}/v1", "ANTHROPIC_API_KEY"),
    "openai": (OPENAI_URL, "OPENAI_API_KEY"),
    "openrouter": ("https://openrouter.ai/api/v1", "OPENROUTER_API_KEY"),
    "google": ("https://generativelanguage.googleapis.com/v1beta", "GOOGLE_GENERATIVE_AI_API_KEY", "GEMINI_API_KEY"),
    "groq": ("https://api.groq.com/openai/v1", "GROQ_API_KEY"),
    "mistral": ("https://api.mistral.ai/v1", "MISTRAL_API_KEY"),
    "xai": ("https://api.x.ai/v1", "XAI_API_KEY"),
    "cerebras": ("https://api.cerebras.ai/v1", "CEREBRAS_API_KEY"),
}
"""The URL and the variables of common providers. opencode's catalog has the others, but no URL for most of these."""
DISABLED_FEATURES = ("AUTOUPDATE", "LSP_DOWNLOAD", "MODELS_FETCH", "SHARE")
INSTALLED = {
    "node_modules/.keep": "",
    "package-lock.json": '{"packages": {"": {"dependencies": {"@opencode-ai/plugin": "*"}}}}',
}
"""In each folder of settings, this keeps opencode from asking npm for a package that Postroom's plugin does not use."""
MANAGED = Path("/etc/opencode")
_FILES = ("opencode.json", "opencode.jsonc")
_FRONT_MATTER = re.compile(r"\s*---\s*\n(.*?\n)---", re.DOTALL)
_RULE_FIELDS = re.compile(r"^(?:permission|tools|mode) *:.*\n(?:[ \t#].*\n|\n)*", re.MULTILINE)
"""Other fields, such as a description with a colon, are often no valid YAML, which opencode tolerates."""
_SECRET = re.compile(r"headers|.*(key|token|secret|password|credentials?)", re.IGNORECASE)


@dataclass(frozen=True, kw_only=True)
class _Provider:
    """What the user's files and opencode's catalog say about one provider of models."""

    name: str
    settings: Event
    login: Event
    default_url: str
    key_variables: list[str]
    is_chosen: bool
    """Whether the arguments or the settings name one of its models."""


def find_accounts(host: HostEnvironment, repository: str | None, model: str | None) -> Iterator[Account]:
    """Yield the accounts of the model's provider. A stored login beats the provider's variable."""
    settings = merged(read_user_settings(host), *_read_project_settings(repository))
    name = _provider_of(model or settings["model"].text)
    options = settings["provider"][name]["options"]
    url = expand(options["baseURL"].text, host)
    if key := expand(options["apiKey"].text, host):
        yield Account.of_key(f"its settings for {name}", key, url, is_exported=False)
    file = _logins_file(host)
    logins = read_json(file)
    if logins[name]["type"].text == "oauth":
        yield Account.of_login(file, "subscription", name)
    elif key := logins[name]["key"].text:
        yield replace(Account.of_key(f"{file} for {name}", key, url, is_exported=False), is_login=True)
    if name in PROVIDERS:
        _, *key_variables = PROVIDERS[name]
        yield from host.key_accounts(*key_variables)
    description = f"its provider {name}" if name else "the provider that it chooses"
    yield Account(
        description=description, identity=(str(file), name, url), is_login=True, is_found=bool(name or logins)
    )


def configure_sandbox(builder: ProfileBuilder, repository: str | None, model: str | None) -> None:
    """Pass on the models, agents and providers. `model` is the one in the runner's arguments."""
    user = read_user_settings(builder.host)
    settings = user.pick(*PREFERENCES)
    for name, agent in user["agent"].members.items():
        table = agent.pick(*AGENT_PREFERENCES)
        if agent["prompt"]:
            table["prompt"] = expand(agent["prompt"].text, builder.host)
        settings.setdefault("agent", {})[name] = table
    chosen = _find_chosen_providers(model, [Event(settings), *_read_project_settings(repository)])
    settings["provider"] = _configure_providers(builder, user["provider"], chosen)
    if builder.is_logged_in:
        builder.reaches_model = True
    for folder in (".config/opencode", ".opencode"):
        builder.files |= {f"{folder}/{name}": text for name, text in INSTALLED.items()}
    builder.files[".config/opencode/opencode.json"] = json.dumps(settings)
    builder.variables |= {f"OPENCODE_DISABLE_{name}": "1" for name in DISABLED_FEATURES}
    rules = merge_rules(read_overrides(builder.host, [Path(repository)] if repository else []))
    inline = merged(Event(rules), _read_inline_settings(builder.host)).as_dict()
    inline.pop("provider", None)
    builder.variables[CONFIG] = json.dumps(inline)


def settings_folder(host: HostEnvironment) -> Path:
    return host.path("XDG_CONFIG_HOME", ".config") / "opencode"


def _logins_file(host: HostEnvironment) -> Path:
    return host.path("XDG_DATA_HOME", ".local/share") / "opencode/auth.json"


def _read_inline_settings(host: HostEnvironment) -> Event:
    return parse_jsonc(host.variables.get(CONFIG) or "{}", CONFIG)


def read_user_settings(host: HostEnvironment) -> Event:
    """Merge the model that the user has last used, their files, and the settings in the variable."""
    defaults = {}
    state = read_json(host.path("XDG_STATE_HOME", ".local/state") / "opencode/model.json")
    if recent := state["recent"].items:
        defaults["model"] = f"{recent[0]['providerID'].text}/{recent[0]['modelID'].text}"
    return merged(Event(defaults), *read_user_files(host), _read_inline_settings(host))


def read_user_files(host: HostEnvironment) -> list[Event]:
    files = [settings_folder(host) / name for name in ("config.json", *_FILES)]
    if path := host.variables.get("OPENCODE_CONFIG"):
        files.append(Path(path))
    return [read_jsonc(file) for file in files]


def read_overrides(host: HostEnvironment, levels: Sequence[Path]) -> list[Event]:
    """Return what opencode reads after the user's files, in its order. `levels` lead from a clone's root downwards."""
    layers = [read_jsonc(level / name) for level in levels for name in _FILES]
    layers += _read_agent_files(settings_folder(host))
    folders = [level / ".opencode" for level in reversed(levels)]
    folders.append(host.home / ".opencode")
    folders += map(Path, host.pick(["OPENCODE_CONFIG_DIR"]).values())
    for folder in folders:
        layers += [read_jsonc(folder / name) for name in _FILES]
        layers += _read_agent_files(folder)
    layers.append(_read_inline_settings(host))
    layers += [read_jsonc(MANAGED / name) for name in _FILES]
    for name, text in host.pick(["OPENCODE_PERMISSION"]).items():
        layers.append(Event({"permission": parse_jsonc(text, name).value}))
    return layers


def _read_agent_files(folder: Path) -> Iterator[Event]:
    """Yield the rules of the agents that are defined in Markdown, as if they were in a file of settings."""
    for parent in (folder / "agent", folder / "agents", folder / "mode", folder / "modes"):
        for file in filter(Path.is_file, sorted(parent.rglob("*.md"))):
            front_matter = _FRONT_MATTER.match(read_text(file, errors="replace"))
            fields = "".join(_RULE_FIELDS.findall(front_matter[1])) if front_matter else ""
            try:
                agent = yaml.safe_load(fields)
            except yaml.YAMLError as error:
                raise ValueError(f"{file} cannot be read: {error}") from None
            yield Event({"agent": {str(file.relative_to(parent).with_suffix("")): agent or {}}})


def merge_rules(layers: Sequence[Event]) -> dict[str, Any]:
    """Return only what these settings allow and forbid, in general and for each agent."""
    rules = []
    for layer in layers:
        rules.append(Event(layer.pick("tools")))
        if layer["permission"]:
            rules.append(Event({"permission": _as_table(layer["permission"]).value}))
        for name, agent in merged(layer["agent"], layer["mode"]).members.items():
            if permissions := list_permissions(agent):
                rules.append(Event({"agent": {name: {"permission": permissions.value}}}))
    return merged(*rules).as_dict()


def list_permissions(settings: Event) -> Event:
    """Return the rules in `permission`, after those in its older form, `tools`."""
    switches = {}
    for name, is_on in settings["tools"].members.items():
        switches["edit" if name in ("write", "patch") else name] = "allow" if is_on else "deny"
    return merged(Event(switches), _as_table(settings["permission"]))


def _as_table(permission: Event) -> Event:
    return Event({"*": permission.text}) if permission.text else permission


def _read_project_settings(repository: str | None) -> list[Event]:
    if not repository:
        return []
    return [read_jsonc(Path(repository, name)) for name in _FILES]


def _provider_of(model: str) -> str:
    return model.partition("/")[0]


def _find_chosen_providers(model: str | None, layers: list[Event]) -> set[str]:
    """Return the providers of `model`, and of the models that the settings or their agents name."""
    models = [model]
    for layer in layers:
        for table in (layer, *layer["agent"].items):
            models += [table["model"].text, table["small_model"].text]
    return {_provider_of(name) for name in models if name}


def _mount_catalog(builder: ProfileBuilder) -> Event:
    """Show opencode's catalog of providers in the sandbox, and return it."""
    cache = builder.host.path("XDG_CACHE_HOME", ".cache") / "opencode"
    file = Path(builder.host.variables.get("OPENCODE_MODELS_PATH") or cache / "models.json")
    if file.is_file():
        builder.read_only.append(file)
        builder.variables["OPENCODE_MODELS_PATH"] = str(file)
    return read_json(file)


def _configure_providers(builder: ProfileBuilder, configured: Event, chosen: set[str]) -> dict[str, Any]:
    """Return the tables of the chosen providers or, if there is no choice, of all that have an API key."""
    common = Event({name: {"api": url, "env": variables} for name, (url, *variables) in PROVIDERS.items()})
    catalog = merged(_mount_catalog(builder), common, configured)
    logins = read_json(_logins_file(builder.host))
    tables = {}
    for name in sorted(chosen or catalog.members):
        provider = _Provider(
            name=name,
            settings=configured[name],
            login=logins[name],
            default_url=catalog[name]["api"].text,
            key_variables=[variable.text for variable in catalog[name]["env"].items],
            is_chosen=name in chosen,
        )
        options = _connect(builder, provider)
        table = _without_secrets(provider.settings.as_dict())
        if options:
            tables[name] = merged(Event(table), Event({"options": options})).value
        elif provider.settings:
            tables[name] = table
    return tables


def _connect(builder: ProfileBuilder, provider: _Provider) -> dict[str, str]:
    """Make a provider reachable if it is in use. If that takes a relay, return the options that lead there."""
    url = _find_url(builder.host, provider)
    key = _find_key(builder, provider)
    is_used = provider.is_chosen or key or provider.settings
    if not url or "${" in url or not is_used:
        return {}
    options = provider.settings["options"]
    headers = {name: expand(value.text, builder.host) for name, value in options["headers"].members.items()}
    relay_name = re.sub(r"[^\w-]", "-", provider.name)
    if key:
        return {"baseURL": builder.relay(relay_name, url, [key], headers), "apiKey": placeholder()}
    if options["baseURL"] and not provider.key_variables and not builder.is_logged_in:
        return {"baseURL": builder.relay(relay_name, url, [], headers)}
    builder.allow_urls(provider.name, url)
    if provider.name == "openai":
        builder.allow_urls(provider.name, *CHATGPT_URLS)
    return {}


def _find_url(host: HostEnvironment, provider: _Provider) -> str:
    url = expand(provider.settings["options"]["baseURL"].text, host)
    if not url and provider.name in PROVIDERS:
        url = host.variables.get(f"{provider.name.upper()}_BASE_URL", "")
    return url or provider.default_url


def _find_key(builder: ProfileBuilder, provider: _Provider) -> str:
    """Return the API key to relay. Only a key in the settings replaces a subscription or the sandbox's login."""
    if key := expand(provider.settings["options"]["apiKey"].text, builder.host):
        return key
    if builder.is_logged_in or provider.login["type"].text == "oauth":
        return ""
    if key := provider.login["key"].text:
        return key
    for variable, key in builder.host.pick(provider.key_variables).items():
        if variable.endswith("_KEY") or (provider.is_chosen and "TOKEN" in variable):
            return key
    return ""


def _without_secrets(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    kept = {}
    for key, member in value.items():
        is_secret = isinstance(member, str | dict) and _SECRET.fullmatch(key)
        if not is_secret:
            kept[key] = _without_secrets(member)
    return kept


def expand(text: str, host: HostEnvironment) -> str:
    """Fill in `{env:NAME}` and `{file:PATH}`, which refer to what is outside the sandbox."""

    def read(match: re.Match[str]) -> str:
        kind, name = match.groups()
        if kind == "env":
            return host.variables.get(name, "")
        folder = host.path("HOME", "") if name.startswith("~/") else settings_folder(host)
        file: Path = folder / name.removeprefix("~/")
        try:
            return file.read_text().strip()
        except OSError as error:
            raise ValueError(f"opencode's settings name {file}: {error.strerror}") from None

    return re.sub(r"\{(env|file):([^}]+)\}", read, text)
