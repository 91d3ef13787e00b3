"""Decide at a launch what an agent, its checks and its `--prepare` may reach."""

import os
from collections.abc import Sequence
from typing import NamedTuple

from postroom.errors import Invalid
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Confinement
from postroom.provisioning.databases.plan import plan_databases
from postroom.provisioning.settings import list_settings
from postroom.provisioning.sharing import refuse_unsafe_prepare, refuse_ways_back
from postroom.provisioning.templates import PLACEHOLDER, Templates
from postroom.sandbox.allowances import Allowances
from postroom.terminal.worktrees.provenance import AGENT_FILE


class LaunchPlan(NamedTuple):
    """What is decided before anything is made."""

    templates: Templates
    """The options, and the new addresses of the databases."""
    confinement: Confinement
    warnings: list[str]


def plan_launch(
    git: Repository, options: Templates, allow: Sequence[str], *, is_sandboxed: bool, has_worktree: bool
) -> LaunchPlan:
    """Raise Invalid if the user's data would not be safe."""
    clone = git
    if has_worktree and (git.own_git_dir / AGENT_FILE).exists():  # its files already name an agent's databases
        clone = git.find_main_checkout() or git
    allowances = Allowances.parse(allow)
    settings = list_settings(clone, options.environment)
    databases = plan_databases(settings, options, allowances)
    if not is_sandboxed or allowances.entries or databases.ports:
        refuse_unsafe_prepare(clone, databases.templates, needs_name=not is_sandboxed)
    if not is_sandboxed:
        refuse_ways_back(clone, [setting for setting in settings if not PLACEHOLDER.search(setting.value)], allowances)
    elif has_worktree:
        refuse_ways_back(clone, settings, allowances)
    if options.prepare and databases.databases and not (is_sandboxed or has_worktree):
        problem = "without the sandbox, --prepare needs a worktree, to test that it uses a copy of your database"
        raise Invalid(problem, hint="add --name NAME --worktree")

    warnings = list(databases.warnings)
    if is_sandboxed and databases.ports:
        ports = ", ".join(map(str, sorted(set(databases.ports))))
        warnings.append(f"--env names a database on port {ports}, so the checks can reach that whole server")
    confinement = Confinement(
        is_sandboxed=is_sandboxed,
        allow=allowances.entries,
        databases=databases.databases,
        ports=databases.ports,
        clone=str(clone.folder),
        search_path=os.environ.get("PATH", os.defpath),
    )
    return LaunchPlan(databases.templates, confinement, warnings)
