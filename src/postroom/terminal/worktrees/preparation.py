"""Give an agent's worktree its databases and the values of `--env`, and run `--prepare` there once."""

import os
import sys
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from postroom.core.console import say, warn
from postroom.core.dotenv import is_settings_file, replace_values
from postroom.core.fingerprint import digest
from postroom.core.redaction import Redactor
from postroom.core.scratch import ScratchFolder
from postroom.core.text import some_of
from postroom.errors import Unavailable
from postroom.git.repository import Repository
from postroom.provisioning.confinement import Confinement, Surroundings
from postroom.provisioning.databases.addresses import Server
from postroom.provisioning.databases.copies import CheckDatabases, Database, Entry, Ledger, open_session, provide_copy
from postroom.provisioning.installed import list_ignored
from postroom.provisioning.refusals import describe_network, describe_services
from postroom.provisioning.settings import read_secret_files
from postroom.provisioning.templates import NAME, Templates
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.isolation import Area
from postroom.sandbox.local import LocalSandbox
from postroom.sandbox.shell import Shell
from postroom.sandbox.transcript import Transcript
from postroom.terminal.worktrees.provenance import PREPARED_FILE, recording_preparation

STATISTICS_DELAY_S = 3
POLL_S = 0.1
_SHARED_GIT_FILES = ("objects", "refs", "packed-refs", "HEAD", "shallow")
"""The clone's `config` is not among them, since it may have a login."""


class _Terminal(Transcript):
    def begin(self, step: str, script: str) -> None:
        self.write(f"Preparing the worktree: {script}\n")

    def write(self, text: str) -> None:
        super().write(text)
        print(text, end="", file=sys.stderr, flush=True)


def prepare_worktree(
    worktree: Repository,
    templates: Templates,
    values: dict[str, str],
    sandbox: SandboxConfig,
    secrets: dict[str, str],
    *,
    confinement: Confinement,
    databases: CheckDatabases,
) -> None:
    """Run the command in the present folder, unless it has passed for the same database. Raise PostroomError."""
    filled = templates.fill(values)
    for path in filter(is_settings_file, list_ignored(worktree)):
        replace_values(worktree.folder / path, filled.for_file(path))
    has_new_copy = _copy_databases(databases)
    if not templates.prepare:
        return

    record = worktree.own_git_dir / PREPARED_FILE
    addresses = sorted(value for value in templates.environment.values() if NAME.search(value))
    state = digest(templates.prepare, addresses, values.get("{name}"))
    if record.exists() and record.read_text() == state and not has_new_copy:
        return
    record.unlink(missing_ok=True)
    with ScratchFolder("prepare") as name:
        scratch = Path(name).resolve()
        isolation = Surroundings(confinement, sandbox, worktree.folder).isolate(
            replace(sandbox, repository=str(worktree.folder)),
            os.environ | filled.environment,
            configured=filled.environment,
            scratch=scratch,
            databases=databases,
        )
        terminal = _Terminal(scratch / "output.log")
        # Git outside trusts the worktree's `.git`, so the command must not replace it.
        git_files = [worktree.folder / ".git", worktree.own_git_dir]
        git_files += [worktree.git_dir / name for name in _SHARED_GIT_FILES]
        shell = Shell(
            isolation=isolation,
            area=Area(worktree.folder, read_only=git_files),
            redactor=Redactor(secrets | filled.secrets | read_secret_files(worktree)),
            log=terminal,
        )
        directory = "/".join(Path.cwd().relative_to(worktree.folder).parts)
        counts = None if confinement.is_sandboxed else _count_transactions(databases)
        with recording_preparation(worktree):
            result = shell.run(filled.prepare, step="prepare", directory=directory)
        if result.failure:
            refused = []
            if isinstance(isolation, LocalSandbox):
                refused = describe_services(isolation, databases, terminal.read()) + describe_network(isolation)
            hint = ". ".join(refused) or "repair that, and launch the agent again. Its worktree stays"
            raise Unavailable(f"--prepare failed in {worktree.folder} ({result.failure})", hint=hint)
    if counts:
        _require_use(databases, counts)
    record.write_text(state)


def forget_preparation(worktree: Repository, ledger: Ledger, originals: Sequence[Database]) -> None:
    """Drop an agent's databases, so that `prepare_worktree` begins anew. Raise OSError."""
    (worktree.own_git_dir / PREPARED_FILE).unlink(missing_ok=True)
    for database in originals:
        with open_session(database.server) as session:
            ledger.drop(session, Entry(database.server, database.name_for(ledger.owner)))


def _copy_databases(databases: CheckDatabases) -> bool:
    """Give the agent the copies that it lacks, and return whether there were any."""
    has_copied = False
    for database in databases.databases:
        name = database.name_for(databases.ledger.owner)
        try:
            way = provide_copy(databases.ledger, database, name) if database.source else ""
        except OSError as error:
            warn(f"your database {database.source} could not be copied, so the agent has no database: {error}.")
            continue
        if way:
            say(f"In place of your database {database.source}, the agent has {name}, {way}.")
            has_copied = True
    return has_copied


def _count_transactions(databases: CheckDatabases) -> dict[Server, Counter[int]]:
    counts = {}
    for server in {database.server for database in databases.databases}:
        with open_session(server) as session:
            counts[server] = session.count_transactions()
    return counts


def _require_use(databases: CheckDatabases, before: dict[Server, Counter[int]]) -> None:
    """Without a sandbox, a command that has not used the agent's database has probably used the user's."""
    deadline = time.monotonic() + STATISTICS_DELAY_S
    names = {database.name_for(databases.ledger.owner): database.server for database in databases.databases}
    while time.monotonic() < deadline:
        for name, server in names.items():
            with open_session(server) as session:
                id = session.find_id(name)
                if id and session.count_transactions()[id] > before[server][id]:
                    return
        time.sleep(POLL_S)
    hint = "let it take the address from the environment or from .env, and not from a file such as alembic.ini"
    problem = f"--prepare has not used the copy {some_of(list(names))}, so it may have used your database"
    raise Unavailable(problem, hint=hint)
