"""Load and edit the settings file, with its sources validated."""

from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Annotated, Any, Self

import tomlkit
from pydantic import ValidationInfo, model_validator
from tomlkit.items import AoT

from postroom.core import settings, settings_loader
from postroom.errors import Invalid
from postroom.sources.settings import Source


class SettingsFile(settings.Settings):
    """Everything in the settings file, with the sources validated too."""

    source: Annotated[list[Source], settings.UNIQUE_NAMES] = []  # type: ignore[assignment]  # noqa: RUF012
    """Sources of incoming webhooks."""

    @model_validator(mode="after")
    def _check_hosts(self) -> Self:
        hosts = [each.name for each in self.source if each.is_forge]
        for each in self.runner:
            if each.publish_to and each.publish_to not in hosts:
                raise ValueError(f"publish_to of the runner {each.name} must name the source of a forge")
        return self

    @model_validator(mode="after")
    def _check_references(self, info: ValidationInfo) -> Self:
        if (info.context or {}).get("resolve_secrets"):
            for receiver in self.webhook:
                receiver.read_secrets()
            for server in self.opencode:
                server.read_password()
        return self

    @property
    def sources(self) -> dict[str, Source]:
        """The sources by name."""
        return {source.name: source for source in self.source}


def load_settings_file(file: Path, *, resolve_secrets: bool = True) -> SettingsFile:
    """Validate the whole file, for startup, reload and `doctor`. Raise ValueError with each error's line and key.

    Pass `resolve_secrets=False` to validate outside the daemon's environment; such sources must not receive requests.
    """
    return _check(settings_loader.read(file), file, resolve_secrets=resolve_secrets)


def load_sources(file: Path) -> dict[str, Source]:
    """Return the sources by name. Raise ValueError if any part of the file is invalid."""
    return load_settings_file(file).sources


def edit_sources(file: Path, data: Path, change: Callable[[AoT], None]) -> dict[str, Source]:
    """Let `change` edit the tables, and return the sources. From then on only the owner can read the file.

    Raise Invalid if the file has a mistake, or would have one.
    """
    try:
        document = settings_loader.open_document(file, data)
        if not document.get("source"):
            document.pop("source", None)
            document["source"] = tomlkit.aot()
        before = [each.get("name") for each in document["source"]]
        change(document["source"])
        after = [each.get("name") for each in document["source"]]
        drop_hosts(document, [name for name in before if name and name not in after])
        text = tomlkit.dumps(document)
        values = tomlkit.parse(text).unwrap()
        del values["format"]
        sources = _check(values, file).sources
        settings_loader.write(file, text)
    except (OSError, ValueError) as error:
        raise Invalid(str(error)) from None
    return sources


def drop_hosts(document: Mapping[str, Any], removed: Collection[str]) -> None:
    """Remove each runner's `publish_to` that names one of these sources."""
    for runner in document.get("runner", []):
        if runner.get("publish_to") in removed:
            del runner["publish_to"]


def _check(values: dict[str, Any], file: Path, *, resolve_secrets: bool = True) -> SettingsFile:
    context = {"resolve_secrets": resolve_secrets}
    return settings_loader.check(SettingsFile, values | {"config": file}, file, context=context)
