"""The tables that `init` appends to the settings: one source, queue and runner for each repository."""

import re
import shutil
from itertools import chain, count
from pathlib import Path
from typing import Any

import tomlkit

from postroom.cli.onboarding.checkout import Checkout
from postroom.cli.onboarding.commands import Commands
from postroom.cli.onboarding.credentials import Credential
from postroom.core import settings
from postroom.core.files import read_text
from postroom.errors import Invalid, NotFound
from postroom.forges.model import Location
from postroom.runners.programs import KNOWN, program_for
from postroom.sources.settings import SettingsFile, load_settings_file

LABEL = "postroom"
POLL_INTERVAL_S = 8
"""With the time of the poll itself, a label is seen within ten seconds."""


class Plan:
    """What the settings already have for a repository, and what is to be added."""

    def __init__(self, *, file: Path, data: Path, location: Location) -> None:
        try:
            known = load_settings_file(file, resolve_secrets=False)
        except ValueError as error:
            raise Invalid(str(error), hint=f"correct {file}") from None
        self.file = file
        self.location = location
        self.neighbours = [source for source in known.sources.values() if source.base_url == location.url]
        """The sources on the same forge."""
        self.source = next((source for source in self.neighbours if source.polls(location.repository)), None)
        self.name = _free_name(location.repository, known)
        self.queue = self.source.queue if self.source else self.name
        self.label = self.source.trigger_label if self.source else LABEL
        self.has_runner = any(self.queue in runner.queues for runner in known.runner)
        self.token_file = data.absolute() / "tokens" / self.name
        self.tables: dict[str, dict[str, Any]] = {}

    def add_source(self, credential: Credential) -> None:
        self.tables["source"] = {
            "name": self.name,
            "provider": self.location.kind,
            "url": self.location.url,
            "repositories": [self.location.repository],
            "token": credential.reference or f"file:{self.token_file}",
            "queue": self.queue,
            **dict.fromkeys(("require_label", "poll", "publish", "replies"), True),
            "respond_to": "comments",
            "poll_interval_s": POLL_INTERVAL_S,
        }

    def add_runner(self, checkout: Checkout, *, program: str | None, commands: Commands) -> None:
        """Without `program`, take the first known one that is installed."""
        names = [program] if program else list(KNOWN)
        if not (found := next(filter(shutil.which, names), None)):
            hint = "install an agent program, or name one: postroom init --program PATH"
            raise NotFound(f"there is no {' or '.join(names)} on the PATH", hint=hint)
        table = {
            "name": self.name,
            "queues": [self.queue],
            "repository": str(checkout.root),
            "serves": [self.location.repository],
            "base": checkout.base,
            "program": str(Path(found).absolute()) if "/" in found else found,
            "arguments": program_for(found).suggest_arguments(commands.check),
            **commands._asdict(),
        }
        self.tables["runner"] = {key: value for key, value in table.items() if value}

    @property
    def text(self) -> str:
        """The new tables as TOML."""
        return tomlkit.dumps({name: [table] for name, table in self.tables.items()})

    def write(self, credential: Credential) -> None:
        """Save the token, then append the tables. The rest of the file stays as it is."""
        document = tomlkit.parse(read_text(self.file) if self.file.exists() else "")
        for name, table in self.tables.items():
            if not document.get(name):
                document.pop(name, None)
                document[name] = tomlkit.aot()
            document[name].append(table)
        self.token_file.parents[1].mkdir(0o700, parents=True, exist_ok=True)
        if not credential.reference:
            settings.write(self.token_file, f"{credential.token}\n")
        settings.write(self.file, tomlkit.dumps(document))


def _free_name(repository: str, known: SettingsFile) -> str:
    """Return `acme-shop` for `acme/shop`. An interactive agent in that folder is already called `shop`."""
    taken = {name for source in known.sources.values() for name in (source.name, source.queue)}
    taken |= {name for runner in known.runner for name in (runner.name, *runner.queues)}
    name = re.sub(r"[^a-z0-9]+", "-", repository.lower())[-50:].strip("-") or "repository"
    return next(each for each in chain([name], (f"{name}{number}" for number in count(2))) if each not in taken)
