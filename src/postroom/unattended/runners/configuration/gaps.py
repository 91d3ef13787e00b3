"""Find what a runner's checks lack or leave untested, for `status` and `doctor`."""

from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from postroom.checking.detect.model import FailedTrial
from postroom.checking.recipes.api import (
    FILE,
    BrokenProject,
    CiChange,
    CiProofs,
    Recipe,
    is_provisional,
    needs_of,
    read_recipe,
)
from postroom.core.checks import TOOLS
from postroom.core.settings import Runner
from postroom.git.repository import Git
from postroom.sandbox import services, toolchain
from postroom.sandbox.environment import Secrets, lacks_program
from postroom.sandbox.tools import ToolProvider, requests_of
from postroom.unattended.runners.configuration.variants import commands_of, isolation_of, tried_commands


@dataclass(frozen=True)
class Gap:
    """What a runner's checks lack or leave untested."""

    what: str
    fix: str
    """A command that helps."""
    stops_runs: bool = False


def find_gaps(runner: Runner, data: Path) -> list[Gap]:
    """Return a runner's gaps, by its base as last fetched. This blocks, but installs and downloads nothing."""
    try:
        recipe = read_recipe(Git(runner.repository), runner.base, commands_of(runner))
        change = CiProofs(data, runner.repository, runner.name).find_change(recipe)
    except BrokenProject as error:
        fix = f"postroom runner try {runner.name}  # once {FILE} is corrected on {runner.base}"
        return [Gap(f"{runner.name} cannot read {error}", fix, stops_runs=True)]
    except OSError:  # a missing repository or base is a fault of its own
        return []
    fix = f"postroom runner try {runner.name}  # once that is corrected"
    typos = [Gap(f"{runner.name}: {typo}", fix) for typo in recipe.typos]
    return [
        *_find_unmet(runner, recipe, data),
        *_find_missing_reviewer(runner),
        *typos,
        *_describe_ci_change(runner, change),
        *_find_overridden(runner, recipe),
        *_find_unchecked(runner, recipe, data),
    ]


def _find_missing_reviewer(runner: Runner) -> Iterator[Gap]:
    if runner.reviewer and not runner.wrapper and lacks_program(runner, runner.reviewer):
        what = f"{runner.name} has no program {runner.reviewer} on its PATH, so its work is not reviewed"
        yield Gap(what, f"postroom init --update --reviewer PROGRAM  # in {runner.repository}")


def _describe_ci_change(runner: Runner, change: CiChange | None) -> Iterator[Gap]:
    if not change:
        return
    what = f"CI has changed ({', '.join(change.paths)}), and the checks of {runner.name}"
    if change.problems:
        fix = f"postroom init --update  # in {runner.repository}"
        yield Gap(f"{what} no longer match it. {' '.join(change.problems)}", fix)
    else:
        yield Gap(
            f"{what} have not been tried against it yet", f"postroom runner try {runner.name}  # or wait for the daemon"
        )


def _find_overridden(runner: Runner, recipe: Recipe) -> Iterator[Gap]:
    names = ", ".join(recipe.overridden)
    if not names:
        return
    fix = f"postroom init --update --write-recipe  # in {runner.repository}, unless you have; then merge the file"
    if not is_provisional(commands_of(runner)):
        fix += "; or remove the runner's own commands"
    yield Gap(f"{runner.name} has settings that override {names} in {FILE}", fix)


def _find_unmet(runner: Runner, recipe: Recipe, data: Path) -> Iterator[Gap]:
    """Yield the services and tools that a run would miss."""
    name = runner.name
    variables = Secrets().environment(runner.environment).variables
    wanted = [service for entry in recipe.entries for service in entry.services]
    if wanted and not isolation_of(runner, data).has_services:
        fix = f"postroom init --update --sandbox  # in {runner.repository}"
        yield Gap(f"{name} has services, which need the sandbox", fix, stops_runs=True)
    provider = ToolProvider(data, variables)
    for request in dict.fromkeys(request for entry in recipe.entries for request in requests_of(needs_of(entry))):
        if request.name in TOOLS:  # the provider would start every installation, and remember the answer
            if provider.store.find(request.packages) or toolchain.is_installed(
                request.name, request.version, variables
            ):
                continue
        elif provider.find(request):
            continue
        title = f"the service {request}" if request.is_implied else str(request)
        what = f"{name} needs {title}, which is not installed"
        download = "postroom init --update --install-tools"
        if runner.install_tools:
            yield Gap(f"{what}; its next run downloads it from conda-forge", f"postroom runner try {name}")
        elif request.is_implied:
            yield Gap(what, f"{services.install_command(request.name)}  # or: {download}", stops_runs=True)
        elif request.name in TOOLS:
            can_download = bool(toolchain.find_installer(request.name, variables))
            if can_download:
                what += "; its next run lets uv try to download it"
            fix = f"{toolchain.install_command(request.name, request.version)}  # or: {download}"
            yield Gap(what, fix, stops_runs=not can_download)
        else:
            yield Gap(what, f"{download}  # in {runner.repository}", stops_runs=True)


def _find_unchecked(runner: Runner, recipe: Recipe, data: Path) -> Iterator[Gap]:
    name = runner.name
    update = f"postroom init --update  # in {runner.repository}"
    failure = FailedTrial(data, name)
    commands = tried_commands(runner)
    if failure.is_partial(commands):
        yield Gap(f"the checks of {name} leave something out: {failure.reason(commands)}", update)
    elif not recipe.checks and recipe.written.check != "":
        yield Gap(f"{name} has no check, so its work is not tested", update)
    elif recipe.checks and recipe.unchecked:
        yield Gap(f"{name} has no check for {', '.join(recipe.unchecked)}", update)
