"""Run the clone's `pre-push` hook on a plan's files. It may run the agents' code, so it is confined like a check."""

import os
import shlex
import shutil
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from postroom.checking.configuration import Configuration
from postroom.checking.local_copy.api import LocalCopy, lock_local_folder
from postroom.checking.recipes.api import Project, Recipe
from postroom.core.folders import delete
from postroom.errors import Forbidden
from postroom.git.borrowing import borrow
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Surroundings
from postroom.provisioning.templates import parse_templates
from postroom.terminal.checker.launch.sandbox_consent import choose_sandbox
from postroom.terminal.checker.launch.start import FIRST_RUN_LIMIT_S
from postroom.terminal.launching.confining import plan_launch

HOOK = "pre-push"


class HookOptions(NamedTuple):
    """What the team's checks get."""

    env: Sequence[str] = ()
    prepare: str | None = None
    allow: Sequence[str] = ()
    wants_sandbox: bool = True


class Push(NamedTuple):
    """What git tells the hook."""

    remote: str
    url: str
    commit: str
    branch: str
    tip: str
    """The remote's commit, or "" for a new branch."""


def has_hook(git: Repository) -> bool:
    return os.access(_find_folder(git) / HOOK, os.X_OK) or bool(_list_configured(git))


def run_hook(git: Repository, push: Push, configuration: Configuration, options: HookOptions) -> None:
    """Raise Forbidden if the hook refuses."""
    is_sandboxed = options.wants_sandbox and choose_sandbox(git)
    templates = parse_templates(options.env, options.prepare)
    plan = plan_launch(git, templates, options.allow, is_sandboxed=is_sandboxed, has_worktree=True)
    sandbox = replace(configuration.sandbox, command_limit_s=FIRST_RUN_LIMIT_S)
    surroundings = Surroundings(plan.confinement, sandbox, git.folder)
    with lock_local_folder(Path(sandbox.data), git.folder, while_waiting=lambda _: None) as folder:
        copy = LocalCopy(folder, git, borrow(git, folder / "source"), push.commit, surroundings=surroundings)
        try:
            recipe = Recipe.of(Project(check=_write_script(git, push, copy, folder / "hooks")))
            secrets = configuration.environment.secrets
            verifier = copy.build_verifier(recipe, sandbox, secrets, templates=plan.templates, agent="publish")
            [result] = verifier.run(push.commit).results.values()
            refusals = copy.list_refusals(verifier, has_failures=True, is_users=False) if result.command.failure else []
        finally:
            copy.close()
    if result.command.failure:
        place = " in the sandbox" if is_sandboxed else ""
        problem = f"nothing was pushed, since the {HOOK} hook has failed on the plan's files{place}"
        hint = 'postroom plan revise "TEXT"'
        if is_sandboxed:
            own_push = shlex.join(["git", "push", push.remote, f"{push.commit[:12]}:refs/heads/{push.branch}"])
            hint += f"  # or, if only the sandbox is in its way: {own_push}, and publish again"
        raise Forbidden("\n".join([f"{problem}:", result.command.tail.strip(), *refusals]), hint=hint)


def _write_script(git: Repository, push: Push, copy: LocalCopy, copied_hooks: Path) -> str:
    """A hook among the project's files runs in the plan's version. Any other gets a copy of its folder."""
    commands = _list_configured(git)
    hooks = _find_folder(git)
    if os.access(hooks / HOOK, os.X_OK):
        if hooks.is_relative_to(git.folder) and not hooks.is_relative_to(git.git_dir):
            commands.append(shlex.quote(f"./{hooks.relative_to(git.folder) / HOOK}"))
        else:
            delete(copied_hooks)
            shutil.copytree(hooks, copied_hooks, ignore_dangling_symlinks=True)
            copy.workspace.share(writable=[], read_only=[copied_hooks])
            commands.append(shlex.quote(str(copied_hooks / HOOK)))
    update = f"HEAD {push.commit} refs/heads/{push.branch} {push.tip or '0' * len(push.commit)}"
    lines = ["set -e", "export GIT_LFS_SKIP_PUSH=1"]  # the push itself uploads those objects
    for command in commands:
        call = shlex.join(["sh", "-c", f'{command} "$@"', HOOK, push.remote, push.url])
        lines.append(f"echo {shlex.quote(update)} | {call}")
    return "\n".join(lines)


def _find_folder(git: Repository) -> Path:
    setting = git.config.get("core.hookspath") or git.git_dir / "hooks"
    return Path(os.path.normpath(git.folder / os.path.expanduser(setting)))


def _list_configured(git: Repository) -> list[str]:
    """Return the commands of the hooks that git's settings define."""
    sections = [
        key.removesuffix(".event") for key, event in git.config.items() if key.startswith("hook.") and event == HOOK
    ]
    return [git.config[f"{section}.command"] for section in sections if f"{section}.command" in git.config]
