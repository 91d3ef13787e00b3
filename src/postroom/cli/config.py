"""`postroom config`: show every effective setting, and where it comes from."""

import shlex
from collections.abc import Iterator, Mapping
from operator import itemgetter
from pathlib import Path
from typing import Any, NamedTuple

import click
from pydantic import BaseModel

from postroom.checking.recipes.api import COMMAND_SETTINGS, FILE, Origin, Project, Recipe, read_recipe, resolve_recipe
from postroom.cli import output
from postroom.cli.command import BadSettings, Command
from postroom.cli.masking import mask_setting
from postroom.cli.output import Column
from postroom.cli.settings import load_settings
from postroom.core.machine_limits import MachineLimits
from postroom.core.redaction import Redactor
from postroom.core.settings import Runner, Settings
from postroom.git.repository import Git
from postroom.sandbox.environment import Secrets
from postroom.sources.settings_file import load_settings_file
from postroom.unattended.runners.configuration.variants import commands_of

DEFAULT = "default"
_FIRST_SETTINGS = ("data", "config", "database", "pooler", "port", "hooks_port", "log")


class Setting(NamedTuple):
    """One effective value."""

    path: tuple[str, ...]
    """Such as `("runner", "shop", "check")`."""
    value: Any
    origin: str


@click.command(cls=Command)
def config() -> None:
    """Show every setting, and where it comes from.

    A runner's settings include those in .postroom.toml on its base branch, as last fetched.
    Secrets are shown as an ellipsis.
    """
    settings = load_settings({})
    try:
        sources = load_settings_file(settings.config, resolve_secrets=False).source
    except ValueError as error:
        raise BadSettings(str(error)) from None
    file = str(settings.config)
    effective = list(_list_daemon(settings))
    effective += _flatten(("source",), sources, file)
    for runner in settings.runner:
        effective += _list_runner(runner, MachineLimits.of(settings), file)

    redactor = _build_redactor(settings)
    rows = []
    for path, value, origin in effective:
        text = str(value) if isinstance(value, Path) else mask_setting(path, _format(value), redactor)
        rows.append({"setting": ".".join(path), "value": text, "from": origin})
    columns = [
        Column("SETTING", itemgetter("setting")),
        Column("VALUE", itemgetter("value"), text=True),
        Column("FROM", lambda row: row["from"].replace(file, settings.config.name)),
    ]
    output.table(rows, columns, "")


def _list_daemon(settings: Settings) -> Iterator[Setting]:
    """Yield all settings but the sources and the runners."""
    names = dict.fromkeys([*_FIRST_SETTINGS, *Settings.model_fields])
    limits = MachineLimits.of(settings)._asdict()
    for name in names:
        if name in ("origin", "source", "runner"):
            continue
        is_in_file = name in settings.model_fields_set and name != "config"
        origin = settings.origin.get(name) or (str(settings.config) if is_in_file else DEFAULT)
        value = settings.database_url if name == "database" else getattr(settings, name)
        if name in limits:
            value = limits[name] or False
        yield from _flatten((name,), value, origin)


def _list_runner(runner: Runner, limits: MachineLimits, file: str) -> Iterator[Setting]:
    """Yield a runner's settings. Those for setup and checks are the ones that a run would use."""
    limited = limits.apply_to(runner)
    recipe = _read_recipe(runner)
    written = recipe.written.as_table()
    origins = {
        Origin.RUNNER: file,
        Origin.PROVISIONAL: f"{file} (provisional)",
        Origin.FILE: f"{FILE} on {runner.base}",
        Origin.DEFAULT: DEFAULT,
    }
    for name, field in Runner.model_fields.items():
        path = ("runner", runner.name, field.alias or name)
        if getattr(limited, name) != getattr(runner, name):
            yield Setting(path, getattr(limited, name), "the top-level at_once" if name == "at_once" else DEFAULT)
        elif name not in COMMAND_SETTINGS:
            yield from _flatten(path, getattr(runner, name), file if name in runner.model_fields_set else DEFAULT)
        elif name in written:
            yield from _flatten(path, written[name], origins[recipe.origins[name]])
        else:
            yield from _flatten(path, field.default, DEFAULT)
    if recipe.instructions:  # these are added to the runner's own
        yield Setting(("runner", runner.name, "repository_instructions"), recipe.instructions, origins[Origin.FILE])


def _read_recipe(runner: Runner) -> Recipe:
    try:
        return read_recipe(Git(runner.repository), runner.base, commands_of(runner))
    except OSError as error:
        output.warn(f"The settings that {runner.name} takes from its repository are not shown: {error}")
        return resolve_recipe(Project(), commands_of(runner))


def _flatten(path: tuple[str, ...], value: Any, origin: str) -> Iterator[Setting]:
    """Yield a setting, or each setting in a table or in a list of tables."""
    if isinstance(value, BaseModel):
        for name, field in type(value).model_fields.items():
            field_origin = origin if name in value.model_fields_set else DEFAULT
            yield from _flatten((*path, field.alias or name), getattr(value, name), field_origin)
    elif isinstance(value, Mapping) and value:
        for name, item in value.items():
            yield from _flatten((*path, name), item, origin)
    elif isinstance(value, list) and any(isinstance(item, BaseModel | Mapping) for item in value):
        for number, item in enumerate(value, 1):
            yield from _flatten((*path, getattr(item, "name", "") or str(number)), item, origin)
    else:
        yield Setting(path, value, origin)


def _format(value: Any) -> str:
    if isinstance(value, list | tuple):
        return shlex.join(str(item) for item in value)
    if value is None or isinstance(value, Mapping):
        return ""
    return str(value)


def _build_redactor(settings: Settings) -> Redactor:
    """Return a redactor for the secrets that a run's log would not show either."""
    secrets = Secrets.of(settings)
    redactor = Redactor(secrets.environment({}).secrets)
    for runner in settings.runner:
        redactor.learn(secrets.environment(runner.environment).secrets)
    return redactor
