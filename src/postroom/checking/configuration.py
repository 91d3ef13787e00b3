"""What the user's settings, if there are any, say about a clone."""

from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from postroom.checking.recipes.project import RUNNER_SETTINGS
from postroom.core.address import data_folder
from postroom.core.machine_limits import MachineLimits
from postroom.git.repository import GitError, Repository
from postroom.sandbox.config import Environment, SandboxConfig, sandbox_config_of
from postroom.sandbox.environment import Secrets

if TYPE_CHECKING:
    from postroom.core.settings import Runner, Settings


@dataclass(frozen=True, kw_only=True)
class Configuration:
    """The settings of the clone's first runner, or the defaults."""

    sandbox: SandboxConfig
    environment: Environment
    commands: dict[str, Any] = field(default_factory=dict)
    base: str | None = None
    withheld: list[str] = field(default_factory=list)
    """The runner's `copy` files."""
    runner: "Runner | None" = None
    sources: list[dict[str, Any]] = field(default_factory=list, repr=False)
    """The tables `[[source]]`, which may have a token for the clone's forge."""


def configure(git: Repository, settings: "Settings | None") -> Configuration:
    secrets = Secrets()
    data = data_folder()
    runner = None
    sources = []
    if settings:
        from postroom.core.settings_loader import read  # without settings, pydantic need not be loaded

        sources = read(settings.config).get("source", [])
        secrets = Secrets.of(settings)
        data = settings.data
        runners = map(MachineLimits.of(settings).apply_to, settings.runner)
        runner = next((runner for runner in runners if _is_same_clone(git, runner.repository)), None)
    if not runner:
        sandbox = SandboxConfig(data=str(data.resolve()), repository=str(git.folder), private=sorted(secrets.files))
        return Configuration(sandbox=sandbox, environment=secrets.environment({}), sources=sources)
    from postroom.programs.personal.server_variables import reserve_for_servers  # slow to load

    sandbox = sandbox_config_of(runner, data.resolve(), private=secrets.files)
    return Configuration(
        sandbox=replace(sandbox, name="", repository=str(git.folder), copy=[]),
        environment=reserve_for_servers(secrets.environment(runner.environment), runner),
        commands=runner.model_dump(include=RUNNER_SETTINGS, exclude_unset=True),
        base=None if runner.base == "HEAD" else runner.base,
        withheld=runner.copy_paths,
        runner=runner,
        sources=sources,
    )


def _is_same_clone(git: Repository, folder: Path) -> bool:
    """A linked worktree belongs to its clone."""
    try:
        return Repository(folder).git_dir == git.git_dir
    except GitError:
        return False
