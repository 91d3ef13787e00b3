"""Give an agent's worktree the values of `--env`, and run `--prepare` there once."""

import os
import sys
from dataclasses import replace
from pathlib import Path

from postroom.checking.local_copy.copy import read_secret_files
from postroom.checking.local_copy.templates import NAME, Templates
from postroom.checking.verify.environment.installed import list_ignored
from postroom.core.dotenv import is_settings_file, replace_values
from postroom.core.fingerprint import digest
from postroom.core.redaction import Redactor
from postroom.errors import Unavailable
from postroom.git.repository import Repository
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.isolation import Area
from postroom.sandbox.model import Log
from postroom.sandbox.shell import Shell
from postroom.sandbox.unconfined import Unconfined
from postroom.terminal.worktrees.provenance import PREPARED_FILE


class _Terminal(Log):
    def begin(self, step: str, script: str) -> None:
        self.write(f"Preparing the worktree: {script}\n")

    def write(self, text: str) -> None:
        print(text, end="", file=sys.stderr, flush=True)


def prepare_worktree(
    worktree: Repository, templates: Templates, values: dict[str, str], sandbox: SandboxConfig, secrets: dict[str, str]
) -> None:
    """Run the command in the present folder, unless it has passed for the same database. Raise Unavailable."""
    filled = templates.fill(values)
    for path in filter(is_settings_file, list_ignored(worktree)):
        replace_values(worktree.folder / path, filled.environment)
    if not templates.prepare:
        return

    record = worktree.own_git_dir / PREPARED_FILE
    databases = sorted(value for value in templates.environment.values() if NAME.search(value))
    state = digest(templates.prepare, databases, values["{name}"])
    if record.exists() and record.read_text() == state:
        return
    config = replace(sandbox, repository=str(worktree.folder), sandbox=False, wrapper=[])
    shell = Shell(
        isolation=Unconfined(config=config, variables=os.environ | filled.environment),
        area=Area(worktree.folder),
        redactor=Redactor(secrets | filled.secrets | read_secret_files(worktree)),
        log=_Terminal(),
    )
    directory = "/".join(Path.cwd().relative_to(worktree.folder).parts)
    result = shell.run(filled.prepare, step="prepare", directory=directory)
    if result.failure:
        hint = "repair that, and launch the agent again. Its worktree stays"
        raise Unavailable(f"--prepare failed in {worktree.folder} ({result.failure})", hint=hint)
    record.write_text(state)
