"""Plan what `init` writes into the settings: one source, queue and runner for each repository."""

import asyncio
import json
import re
from contextlib import suppress
from pathlib import Path

from postroom.core import settings_loader
from postroom.core.settings import Runner
from postroom.errors import Invalid, NotFound
from postroom.forges.connect import connect, locate
from postroom.forges.credentials import Credential, resolve
from postroom.forges.errors import Denied, ForgeError
from postroom.forges.forge import Forge
from postroom.forges.model import ForgeKind, Location
from postroom.forges.standalone import StandaloneTracker
from postroom.git.remotes import find_upstream
from postroom.git.repository import Repository
from postroom.sources import saved_tokens
from postroom.sources.settings_file import SettingsFile, load_settings_file
from postroom.sources.trust import plan_label_for
from postroom.unattended.onboarding import document
from postroom.unattended.onboarding.checkout import Checkout
from postroom.unattended.onboarding.runner_plan import RunnerPlan
from postroom.unattended.onboarding.team import Team

KINDS: dict[str, ForgeKind] = {"github": "github", "gitlab": "gitlab", "gitea": "gitea", "forgejo": "gitea"}
LABEL = "postroom"
LABEL_DESCRIPTION = "Postroom works on this issue"


class Plan(RunnerPlan):
    """What the settings already have for a repository, and what is to be added."""

    def __init__(self, *, file: Path, data: Path, location: Location, team: Team | None = None) -> None:
        settings = read_settings(file)
        self._team = team or Team()
        self.location = location
        self.data = data
        self.sources_on_forge = [source for source in settings.source if source.base_url == location.url]
        self.source = next((source for source in self.sources_on_forge if source.polls(location.repository)), None)
        """The source that the settings already have for the repository."""
        self.team_source = self._team.find_source(location)
        """The settings with which other machines poll the repository."""
        if self.team_source:
            self._check_team_name(settings, file)

        name = free_name(location.repository, settings)
        self.source_name = name
        """The name of a new source."""
        if self.source:
            queue = self.source.queue
            publish_to = self.source.name if self.source.publish else ""
        elif self.team_source:
            self.source_name = self.team_source["name"]
            queue = self.team_source.get("queue", "inbox")
            publish_to = self.source_name if self.team_source.get("publish") else ""
        else:
            queue = name
            publish_to = name
        super().__init__(
            file=file,
            name=self._team.name_runner(name),
            queue=queue,
            runner=next((runner for runner in settings.runner if queue in runner.queues), None),
            serves=[location.repository],
            publish_to=publish_to,
        )
        self.label = self.source.trigger_label if self.source else self.team_source.get("trigger_label", LABEL)
        self.has_notifications = bool(settings.notify)
        self.token_file = saved_tokens.file_for(data, self.source_name)

    def add_source(self, credential: Credential) -> None:
        token = credential.reference or f"file:{self.token_file}"
        if self.team_source:
            self.tables["source"] = {"name": self.source_name, **self.team_source, "token": token}
            return
        table: dict[str, object] = {
            "name": self.source_name,
            "provider": self.location.kind,
            "url": self.location.url,
            "repositories": [self.location.repository],
        }
        if self.location.fork:
            table["fork"] = self.location.fork
        table.update(token=token, queue=self.queue, require_label=True, poll=True, publish=True, replies=True)
        self.tables["source"] = table

    def adopt_team_recipe(self) -> None:
        """Give a new runner the setup and checks of the other machines, if they have written any."""
        recipe = self._team.recipes.get(self.queue, {})
        has_one_repository = len(self.team_source.get("repositories", [])) == 1
        if has_one_repository and not self.has_runner and (recipe.get("check") or recipe.get("checks")):
            self.set_runner(**recipe)
            self.has_team_recipe = True

    def compare_with_team(self) -> str:
        """Return a note if this machine's earlier settings for the source differ from the other machines'."""
        if not (self.source and self.team_source):
            return ""
        own = json.loads(self.source.team_settings)
        different = [key for key in sorted(own | self.team_source) if own.get(key) != self.team_source.get(key)]
        if not different:
            return ""
        return f"The other machines' source has different values for {', '.join(different)}. Each machine uses its own."

    def _check_team_name(self, settings: SettingsFile, file: Path) -> None:
        """Raise Invalid unless the source can be named as on the other machines. Two names would double all work."""
        name = self.team_source["name"]
        if self.source and self.source.name != name:
            hint = f"rename it in {file}, also in the runner's publish_to"
            raise Invalid(f"the source {self.source.name} is called {name} on the other machines", hint=hint)
        if not self.source and name in settings.sources:
            hint = f"add {self.location.repository} to its repositories in {file}, or rename it"
            raise Invalid(
                f"another machine polls this repository as {name}, and you have a source of that name", hint=hint
            )

    def begin_update(self) -> None:
        if self.source:
            self.tables["source"] = {"name": self.source.name}
        super().begin_update()

    def write(self, credential: Credential) -> None:
        """Save the token, then the tables."""
        self.token_file.parents[1].mkdir(0o700, parents=True, exist_ok=True)
        if not credential.reference:
            settings_loader.write(self.token_file, f"{credential.token}\n")
        document.store(self.file, self.changes)


async def create_labels(tracker: Forge | StandaloneTracker, trigger_label: str) -> None:
    await tracker.ensure_label(trigger_label, description=LABEL_DESCRIPTION)
    with suppress(Denied):  # it is optional
        description = f"Add together with {trigger_label} to get a plan first"
        await tracker.ensure_label(plan_label_for(trigger_label), description=description)


def read_settings(file: Path) -> SettingsFile:
    try:
        return load_settings_file(file, resolve_secrets=False)
    except ValueError as error:
        raise Invalid(str(error), hint=f"correct {file}") from None


async def fetch_variables(file: Path, runner: Runner) -> dict[str, str]:
    """Return git's variables for the token of the source that feeds a runner, if there is one."""
    with suppress(OSError, ValueError, ForgeError, NotFound):  # the user's own credentials may still work
        upstream = find_upstream(Repository(runner.repository), runner.base)
        checkout = Checkout.find(runner.repository, upstream[0] if upstream else None)
        for source in load_settings_file(file, resolve_secrets=False).source:
            if source.is_forge and source.token and source.queue in runner.queues:
                location = await locate(checkout.url, kind=KINDS[source.provider], url=source.base_url)
                credential = await asyncio.to_thread(resolve, source.token, location)
                async with connect(location, credential.token) as forge:
                    return forge.git_environment(instead_of=checkout.url)
    return {}


def name_for(repository: str) -> str:
    """Return `acme-shop` for `acme/shop`. An interactive agent in that folder is already called `shop`."""
    return re.sub(r"[^a-z0-9]+", "-", repository.lower())[-50:].strip("-") or "repository"


def list_names(settings: SettingsFile) -> set[str]:
    """Return the names of all sources, runners and their queues."""
    names: set[str] = set()
    for source in settings.source:
        names.update([source.name, source.queue])
    for runner in settings.runner:
        names.update([runner.name, *runner.queues])
    return names


def free_name(repository: str, settings: SettingsFile) -> str:
    """Return the name for a repository, with a number if the settings use it already."""
    stem = name_for(repository)
    taken = list_names(settings)
    name = stem
    number = 1
    while name in taken:
        number += 1
        name = f"{stem}{number}"
    return name
