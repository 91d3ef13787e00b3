"""What `init` writes into the settings: one source, queue and runner for each repository."""

import asyncio
import re
import shutil
from collections.abc import Sequence
from contextlib import suppress
from itertools import chain, count
from pathlib import Path
from typing import Any

from postroom.core import settings
from postroom.core.checks import as_table
from postroom.core.settings import Runner
from postroom.errors import Invalid, NotFound
from postroom.forges.connect import connect, locate
from postroom.forges.errors import ForgeError
from postroom.forges.model import ForgeKind, Location
from postroom.onboarding import document
from postroom.onboarding.checkout import Checkout
from postroom.onboarding.commands import Commands
from postroom.onboarding.credentials import Credential, resolve
from postroom.runners.lineup import commands_of, program_of, variants
from postroom.runners.programs import KNOWN, Program, program_for
from postroom.runners.project import Project
from postroom.runners.recipe import Recipe
from postroom.runners.workspaces.git import Repository
from postroom.runners.workspaces.remotes import find_upstream
from postroom.sources import saved_tokens
from postroom.sources.settings import SettingsFile, load_settings_file

KINDS: dict[str, ForgeKind] = {"github": "github", "gitlab": "gitlab", "gitea": "gitea", "forgejo": "gitea"}
LABEL = "postroom"
POLL_INTERVAL_S = 8
"""With the time of the poll itself, a label is seen within ten seconds."""
NEWER_FOR_SOURCE = {
    "respond_to": "comments",
    "poll_interval_s": POLL_INTERVAL_S,
    "branch": "postroom/{number}-{topic}",
    "max_open_pull_requests": 10,
    "yield_to_pull_requests": True,
    "wait_for_blockers": True,
}
NEWER_FOR_RUNNER = {"reuse_workspace": True, "clean_check": True, "evidence": True}


class Plan:
    """What the settings already have for a repository, and what is to be added."""

    def __init__(self, *, file: Path, data: Path, location: Location) -> None:
        known = read_settings(file)
        self.file = file
        self.location = location
        self.neighbours = [source for source in known.sources.values() if source.base_url == location.url]
        """The sources on the same forge."""
        self.source = next((source for source in self.neighbours if source.polls(location.repository)), None)
        self.name = _free_name(location.repository, known)
        self.queue = self.source.queue if self.source else self.name
        self.label = self.source.trigger_label if self.source else LABEL
        self.runner = next((runner for runner in known.runner if self.queue in runner.queues), None)
        self.notifies = bool(known.notify)
        self.has_runner = self.runner is not None
        self.token_file = saved_tokens.file_for(data, self.name)
        self.tables: dict[str, dict[str, Any]] = {}
        """The new tables, or the changes to those that exist. A value of None removes a setting."""
        self._suggested: list[list[str]] = []
        """The arguments that this plan has chosen, and so may replace."""

    def add_source(self, credential: Credential) -> None:
        self.tables["source"] = {
            "name": self.name,
            "provider": self.location.kind,
            "url": self.location.url,
            "repositories": [self.location.repository],
            **({"fork": self.location.fork} if self.location.fork else {}),
            "token": credential.reference or f"file:{self.token_file}",
            "queue": self.queue,
            **dict.fromkeys(("require_label", "poll", "publish", "replies"), True),
            **NEWER_FOR_SOURCE,
        }

    def offer_newer_settings(self) -> None:
        """Add to existing tables the settings that `init` would write today. What the user has written stays."""
        for kind, table, newer in (
            ("source", self.source, NEWER_FOR_SOURCE),
            ("runner", self.runner, NEWER_FOR_RUNNER | self._host),
        ):
            if table:
                missing = {key: value for key, value in newer.items() if key not in table.model_fields_set}
                self.tables[kind] = {"name": table.name, **missing}

    @property
    def _host(self) -> dict[str, str]:
        return {} if self.source and not self.source.publish else {"publish_to": (self.source or self).name}

    @property
    def planned_runner(self) -> Runner:
        """The runner's settings once the plan is written."""
        before = self.runner.model_dump(exclude_unset=True, by_alias=True) if self.runner else {}
        values = before | self.tables.get("runner", {})
        return Runner(**{key: value for key, value in values.items() if value is not None})

    def set_runner(self, **values: Any) -> None:
        """Plan settings of the runner, as far as they are changes."""
        before = _written(self.runner)
        table = self.tables["runner"] | values
        self.tables["runner"] = {
            key: value for key, value in table.items() if key == "name" or value != before.get(key)
        }

    def set_permissions(self, recipe: Recipe) -> None:
        """Allow what these commands need, unless the user has chosen the arguments."""
        runner, before = self.planned_runner, self.runner
        programs, (check, setup) = [program_of(each) for each in variants(runner)], _commands(recipe)
        old = _commands(Recipe.of(Project.of(commands_of(before) if before else {})))

        def suggest(program: Program) -> list[str]:
            is_chosen = (
                before
                and program.arguments
                and not (program.is_suggested(program.arguments, *old) or program.arguments in self._suggested)
            )
            arguments = (
                program.arguments if is_chosen else [] if runner.sandbox else program.suggest_arguments(check, setup)
            )
            self._suggested += [arguments] * (not is_chosen)
            return arguments

        self.set_runner(arguments=suggest(programs[0]) or None)
        if runner.fallback:
            entries = [
                each.model_dump(exclude_unset=True, exclude={"arguments"})
                | ({"arguments": arguments} if arguments else {})
                for each, arguments in zip(runner.fallback, map(suggest, programs[1:]), strict=True)
            ]
            self.set_runner(fallback=entries)
        if not (before and before.allow_tools) or before.allow_tools in [each.suggest_tools(*old) for each in programs]:
            tools = [] if runner.sandbox else max((each.suggest_tools(check, setup) for each in programs), key=len)
            self.set_runner(allow_tools=tools or None)

    def add_runner(self, checkout: Checkout, *, program: str | None, commands: Commands) -> None:
        """Without `program`, take the first known one that is installed."""
        found = find_program([program] if program else list(KNOWN))
        table = {
            "name": self.name,
            "queues": [self.queue],
            "repository": str(checkout.root),
            "serves": [self.location.repository],
            "base": checkout.base,
            "program": found,
            "protocol": program_for(found).protocol == "acp" and "acp",  # so that it stays with `arguments`
            "arguments": program_for(found).suggest_arguments(commands.check, commands.setup),
            "directory": checkout.directory,
            **self._host,
            **NEWER_FOR_RUNNER,
            **commands._asdict(),
        }
        self.tables["runner"] = {key: value for key, value in table.items() if value}

    @property
    def changes(self) -> dict[str, dict[str, Any]]:
        return {kind: table for kind, table in self.tables.items() if table.keys() - {"name"}}

    @property
    def text(self) -> str:
        """The changes as TOML, with the values that they replace."""
        return document.render(self.changes, before={"runner": _written(self.runner)}, new=not self.has_runner)

    def write(self, credential: Credential) -> None:
        """Save the token, then the tables."""
        self.token_file.parents[1].mkdir(0o700, parents=True, exist_ok=True)
        if not credential.reference:
            settings.write(self.token_file, f"{credential.token}\n")
        document.store(self.file, self.changes)


def read_settings(file: Path) -> SettingsFile:
    try:
        return load_settings_file(file, resolve_secrets=False)
    except ValueError as error:
        raise Invalid(str(error), hint=f"correct {file}") from None


def _written(runner: Runner | None) -> dict[str, Any]:
    """Return a runner's settings as a person would write them."""
    values = runner.model_dump(exclude_unset=True) if runner else {}
    if runner and runner.checks:
        values["checks"] = [as_table(each) for each in runner.checks]
    if runner and runner.preview:
        values["preview"] = as_table(runner.preview)
    return values


def _commands(recipe: Recipe) -> tuple[str, str]:
    return recipe.summary, "; ".join(each.setup for each in recipe.setups)


def find_program(names: Sequence[str], flag: str = "--program") -> str:
    """Return the first of these that is installed."""
    if not (found := next(filter(shutil.which, names), None)):
        hint = f"install an agent program, or name one: postroom init {flag} PATH"
        raise NotFound(f"there is no {' or '.join(names)} on the PATH", hint=hint)
    return str(Path(found).absolute()) if "/" in found else found


async def fetch_variables(file: Path, runner: Runner) -> dict[str, str]:
    """Return git's variables for the token of the source that feeds a runner, if there is one."""
    with suppress(OSError, ValueError, ForgeError, NotFound):  # the user's own credentials may still work
        upstream = find_upstream(Repository(runner.repository), runner.base)
        checkout = Checkout.find(runner.repository, upstream[0] if upstream else None)
        for source in load_settings_file(file, resolve_secrets=False).sources.values():
            if source.is_forge and source.token and source.queue in runner.queues:
                location = await locate(checkout.url, kind=KINDS[source.provider], url=source.base_url)
                async with connect(location, (await asyncio.to_thread(resolve, source.token, location)).token) as forge:
                    return forge.git_environment(instead_of=checkout.url)
    return {}


def name_for(repository: str) -> str:
    """Return `acme-shop` for `acme/shop`. An interactive agent in that folder is already called `shop`."""
    return re.sub(r"[^a-z0-9]+", "-", repository.lower())[-50:].strip("-") or "repository"


def list_names(known: SettingsFile) -> set[str]:
    taken = {name for source in known.sources.values() for name in (source.name, source.queue)}
    return taken | {name for runner in known.runner for name in (runner.name, *runner.queues)}


def _free_name(repository: str, known: SettingsFile) -> str:
    name, taken = name_for(repository), list_names(known)
    return next(each for each in chain([name], (f"{name}{number}" for number in count(2))) if each not in taken)
