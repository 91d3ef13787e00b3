"""Check a change between two commits of a repository, without a daemon, a runner or an agent program."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from postroom.checking.change.check import ChangeToCheck, CheckedChange, check_change, merge_change
from postroom.checking.execution.results import Results
from postroom.checking.execution.verifier import Verifier
from postroom.checking.findings import Base
from postroom.checking.recipes.project import FILE, BrokenProject, Project
from postroom.checking.recipes.recipe import Recipe, needs_of
from postroom.checking.workspaces.check_workspace import HOME, CheckWorkspace
from postroom.core.file_locks import locked
from postroom.core.fingerprint import digest
from postroom.core.redaction import Redactor
from postroom.core.untrusted import UntrustedFolder
from postroom.git import partial, places
from postroom.git.copies import check_copy_paths
from postroom.git.repository import GitError, Repository
from postroom.sandbox import secret_files
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.isolation import Contacts, Isolation, Unavailable
from postroom.sandbox.kinds import isolation_for
from postroom.sandbox.model import Log
from postroom.sandbox.shell import Shell
from postroom.sandbox.wrapper import SHARED_SOCKET


@contextmanager
def open_change(
    config: SandboxConfig,
    *,
    base: str | Base,
    head: str,
    merge: bool,
    recipe: Recipe | None,
    environment: Environment,
    log: Log,
    quarantine: str,
) -> Iterator[CheckedChange]:
    """Check the revision `head` in a clean checkout, and yield the results while the workspace is still locked.

    It is compared with the commit where it forks from `base`. With `merge`, check its merge into `base` instead, and
    compare that with the tip of `base`, or raise MergeConflict.

    With the name of a `quarantine`, such as its branch, the change gets what a fork's code gets, and its setup serves
    only later calls with that name.

    The recipe defaults to the base's `.postroom.toml`. The repository's branches, index and files stay as they are.
    Raise OSError with the reason if the change cannot be checked.
    """
    git = Repository(config.repository, **environment.fetch_variables)
    base_commit, base = base if isinstance(base, Base) else (_resolve(git, base), base)
    commit = _resolve(git, head)
    fork = Base(git.query("merge-base", base_commit, commit), base)
    if not fork.commit:
        raise GitError(f"{head} and {base} have no common ancestor")
    partial.complete(git, base=base_commit, tips=[commit, fork.commit])

    recipe = recipe or Recipe.of(Project.read(git, base_commit), base=base_commit)
    if not recipe.checks:
        raise BrokenProject(f"there is no check to run; name one in {FILE} on {base}")
    recipe.require_directories(git, base_commit)

    with open_verifier(
        config, recipe, base=base_commit, environment=environment, log=log, quarantine=quarantine
    ) as verifier:
        verifier.shell.redactor.learn(secret_files.read(git, copied=[], commits=[commit], warnings=[]))
        for entry in recipe.entries:
            verifier.shell.require(needs_of(entry))
        if merge and (fork.commit != commit or commit == base_commit):
            change = merge_change(git, verifier.shell, commit, Base(base_commit, base), revision=base)
        else:
            change = ChangeToCheck(commit, fork)
        checked = check_change(verifier, change, gathers_alongside=True)
        if checked.verification.failures:
            require_isolation(verifier)
        yield checked


@contextmanager
def open_verifier(
    config: SandboxConfig, recipe: Recipe, *, base: str, environment: Environment, log: Log, quarantine: str = ""
) -> Iterator[Verifier]:
    """Lock the repository's check workspace, which stays warm between calls. `base` is the last trusted commit."""
    with lock_workspace(config, is_quarantined=bool(quarantine)) as place:
        folder = place / digest(quarantine) if quarantine else None
        yield build_verifier(config, recipe, place, base=base, environment=environment, log=log, quarantine=folder)


def build_verifier(
    config: SandboxConfig,
    recipe: Recipe,
    folder: Path,
    *,
    base: str,
    environment: Environment,
    log: Log,
    quarantine: Path | None,
    model_keys: Sequence[str] = (),
    shares_results: bool = True,
) -> Verifier:
    """Return a verifier with the isolation that the settings ask for. The caller has locked `folder`."""
    if quarantine:
        config = replace(config, copy=[])
    isolation = isolation_for(config)(
        config=config,
        variables=environment.variables,
        configured=environment.configured,
        model_keys=model_keys,
        home=folder / HOME,
        quarantine=quarantine,
    )
    git = Repository(config.repository, **environment.fetch_variables)
    copied = check_copy_paths(config.repository, config.copy)
    secrets = secret_files.read(git, copied=copied, commits=[base], warnings=[])
    return build_verifier_with(
        isolation,
        recipe,
        folder,
        base=base,
        credentials=environment.fetch_variables,
        redactor=Redactor(environment.secrets | secrets),
        log=log,
        shares_results=shares_results,
    )


def build_verifier_with(
    isolation: Isolation,
    recipe: Recipe,
    folder: Path,
    *,
    base: str,
    credentials: dict[str, str],
    redactor: Redactor,
    log: Log,
    shares_results: bool,
    source: Repository | None = None,
    apply_edits: Callable[[UntrustedFolder, list[str]], None] | None = None,
) -> Verifier:
    """Return a verifier whose check workspace and home are in `folder`. `CheckWorkspace` describes the arguments."""
    if isolation.home != folder / HOME:  # it is an agent's, whose home the checks must not share
        isolation = replace(isolation, home=folder / HOME, contacts=Contacts())
    workspace = CheckWorkspace(
        folder, isolation, base=base, credentials=credentials, source=source, apply_edits=apply_edits
    )
    shell = Shell(isolation=isolation, area=workspace.area, redactor=redactor, log=log)
    results = Results(Path(isolation.config.data), is_shared=shares_results)
    return Verifier(recipe=recipe, workspace=workspace, shell=shell, results=results)


@contextmanager
def lock_workspace(config: SandboxConfig, *, is_quarantined: bool) -> Iterator[Path]:
    """Yield the folder for the check workspace that a clone's worktrees share. It need not exist."""
    data = Path(config.data)
    data.mkdir(0o700, parents=True, exist_ok=True)
    (data / SHARED_SOCKET).parent.mkdir(exist_ok=True)  # an isolation mounts it
    clone = Repository(config.repository).main_folder
    folder = places.choose(data, "checks").resolve() / "_verify" / digest(str(clone))[:8]
    folder.mkdir(0o700, parents=True, exist_ok=True)
    with locked(folder):
        yield folder / ("foreign" if is_quarantined else "own")


def require_isolation(verifier: Verifier) -> None:
    """Raise Unavailable if no command can start, so that the change is not blamed for that."""
    shell = replace(verifier.shell, area=verifier.workspace.area)
    if obstacle := shell.isolation.find_obstacle(shell.look_up):
        raise Unavailable(obstacle)


def _resolve(git: Repository, revision: str) -> str:
    commit = git.resolve(revision)
    if not commit:
        raise GitError(f"{git.folder} has no commit {revision}")
    return commit
