"""Read the registries and logins in pnpm's `config.yaml`, and in the variable that stands for its `_auth`."""

import json
import re
from typing import Any

CONFIG = ".config/pnpm/config.yaml"
AUTH_INI = ".config/pnpm/auth.ini"
AUTH_VARIABLE = re.compile("pnpm_config__auth", re.IGNORECASE)
_COPIED = ("registry", "registries", "namedRegistries", "ca", "cafile", "strictSsl")
"""Other settings may hold a secret at any depth, or name a folder that the sandbox lacks."""
_UNREADABLE = b"[ # Postroom cannot parse your settings for pnpm\n"
"""pnpm stops at this line, as it does outside. Without the file, it would ask the public registry."""


def config_as_npmrc(text: str) -> str:
    """Return the logins and the certificates of `config.yaml` as lines of an `.npmrc`."""
    settings = _parse(text) or {}
    lines = [f"{name}={settings[name]}" for name in ("ca", "cafile") if name in settings]
    return "\n".join([*lines, _as_npmrc(settings.get("_auth"))])


def variable_as_npmrc(value: str) -> str:
    return _as_npmrc(_parse(value))


def name_auth_file(config: bytes) -> str:
    """Return the file that pnpm reads in place of `~/.npmrc`, as `config.yaml` writes it, or else ""."""
    return str((_parse(config) or {}).get("npmrcAuthFile") or "")


def copy_config(content: bytes) -> bytes:
    """Return what `config.yaml` says about registries, without its tokens."""
    settings = _parse(content)
    if settings is None:
        return _UNREADABLE
    copy = {name: settings[name] for name in _COPIED if name in settings}
    if "_auth" in settings:
        copy["_auth"] = _without_tokens(settings["_auth"])
    return json.dumps(copy, default=str).encode()


def copy_variable(value: str) -> str:
    """Return the variable without its tokens."""
    auth = _parse(value)
    return _UNREADABLE.decode() if auth is None else json.dumps(_without_tokens(auth))


def _parse(content: str | bytes) -> dict[str, Any] | None:
    """Return the mapping in a YAML or JSON text, or None if it has none."""
    import yaml  # slow to load

    try:
        value = json.loads(content)  # which may be indented with tabs, unlike YAML
    except ValueError:
        try:
            value = yaml.safe_load(content) or {}
        except (ValueError, yaml.YAMLError):
            return None
    return value if isinstance(value, dict) else None


def _items(value: Any) -> list[tuple[str, Any]]:
    return [(str(key), item) for key, item in value.items()] if isinstance(value, dict) else []


def _as_npmrc(auth: Any) -> str:
    lines = []
    for url, scopes in _items(auth):
        address = url.partition(":")[2].rstrip("/")
        lines.append(f"registry={url}")
        for scope, login in _items(scopes):
            key = "_authToken" if scope == "@" else f"{scope}:_authToken"
            if token := dict(_items(login)).get("authToken"):
                lines.append(f'{address}/:{key}="{token}"')
    return "\n".join(lines)


def _without_tokens(auth: Any) -> dict[str, Any]:
    """Keep each entry, since it also tells pnpm which registry has that scope."""
    return {url: {scope: {"authToken": ""} for scope, _ in _items(scopes)} for url, scopes in _items(auth)}
