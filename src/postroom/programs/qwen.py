"""Qwen Code, run as `qwen --acp`."""

import json
from collections.abc import Iterator
from typing import NamedTuple

from postroom.programs.acp.program import AcpProgram
from postroom.programs.arguments import option_value
from postroom.programs.events import Event, read_jsonc
from postroom.programs.model import Account
from postroom.programs.profile_builder import ANTHROPIC_URL, OPENAI_URL, HostEnvironment, ProfileBuilder, placeholder

URLS = {"openai": OPENAI_URL, "anthropic": ANTHROPIC_URL}
NO_SIDE_REQUESTS = {
    "memory": {"enableManagedAutoMemory": False, "enableAutoSkill": False},
    "ui": {"enableFollowupSuggestions": False},
}


class _Model(NamedTuple):
    """The model that the user has chosen, and how to reach it."""

    protocol: str
    name: str
    url: str
    variable: str
    key: str
    entry: Event


class Qwen(AcpProgram):
    """Alibaba's Qwen Code. It has only API keys, also for a subscription."""

    def _options(self) -> list[str]:
        """Turn off its automatic mode, in which a model would decide instead of the runner's rules."""
        has_mode = option_value(self.arguments, "--approval-mode") or {"--yolo", "-y"} & set(self.arguments)
        return [] if has_mode else ["--approval-mode", "default"]

    def _find_accounts(self, host: HostEnvironment) -> Iterator[Account]:
        model = self._find_model(host)
        if model.key:
            yield Account(description=f"the key in {model.variable}", identity=(model.url, model.key))
        yield from super()._find_accounts(host)

    def _configure_sandbox(self, builder: ProfileBuilder) -> None:
        user = _read_settings(builder.host)
        model = self._find_model(builder.host)
        settings = {
            **NO_SIDE_REQUESTS,
            "permissions": user["permissions"].pick("deny"),
            "general": {"enableAutoUpdate": False},
            "privacy": {"usageStatisticsEnabled": False},
        }
        if model.key and model.url:
            entry = model.entry.pick("name", "wireApi") | {"id": model.name, "envKey": "POSTROOM_MODEL_KEY"}
            entry["baseUrl"] = builder.relay(model.protocol, model.url, [model.key])
            entry["generationConfig"] = model.entry["generationConfig"].pick(
                "contextWindowSize", "modalities", "samplingParams"
            )
            builder.variables["POSTROOM_MODEL_KEY"] = placeholder()
            settings |= {
                "modelProviders": {model.protocol: [entry]},
                "model": {"name": model.name},
                "security": {"auth": {"selectedType": model.protocol}},
            }
        builder.files[".qwen/settings.json"] = json.dumps(settings)

    def _find_model(self, host: HostEnvironment) -> _Model:
        user = _read_settings(host)
        variables = {name: value.text for name, value in user["env"].members.items()} | dict(host.variables)
        auth = user["security"]["auth"]
        protocol = option_value(self.arguments, "--auth-type") or auth["selectedType"].text or "openai"
        prefix = protocol.upper()
        name = option_value(self.arguments, "--model", "-m") or user["model"]["name"].text
        name = name or variables.get(f"{prefix}_MODEL", "")
        entries = user["modelProviders"][protocol].items
        entry = next((entry for entry in entries if entry["id"].text == name), Event(None))
        variable = entry["envKey"].text or f"{prefix}_API_KEY"
        url = (
            entry["baseUrl"].text
            or variables.get(f"{prefix}_BASE_URL")
            or auth["baseUrl"].text
            or URLS.get(protocol, "")
        )
        key = variables.get(variable) or auth["apiKey"].text
        return _Model(protocol, name, url, variable, key, entry)


def _read_settings(host: HostEnvironment) -> Event:
    return read_jsonc(host.path("QWEN_HOME", ".qwen") / "settings.json")
