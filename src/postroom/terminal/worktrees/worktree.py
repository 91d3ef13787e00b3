"""`postroom run --worktree`: an ordinary git worktree for an agent, with a copy of what is installed in the clone."""

import os
import shutil
import stat
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from postroom.core.file_locks import LockBusy, locked
from postroom.core.files import write_atomically
from postroom.core.folders import delete
from postroom.core.text import some_of
from postroom.errors import Conflict
from postroom.git.borrowing import find_keys
from postroom.git.generated import is_environment
from postroom.git.repository import GitError, Repository
from postroom.git.worktree_submodules import check_out_submodules
from postroom.provisioning.installed import copy_installed, list_ignored, list_installed
from postroom.provisioning.links import Follows
from postroom.provisioning.relocation import Relocation
from postroom.terminal.worktrees.provenance import AGENT_FILE, UNFINISHED_FILE, record_copy, record_worktree

BRANCH_PREFIX = "agent/"


def provide_worktree(
    clone: Repository, name: str, *, say: Callable[[str], None], follows: Follows | None = None
) -> Repository:
    """Make the worktree and the branch for an agent's name, or return the ones that it has."""
    try:
        with locked(clone.git_dir):  # `git worktree add` fails beside another one
            folder = find_worktree(clone, name)
            worktree = Repository(folder or _usual_folder(clone, name))
            if folder is None or (worktree.own_git_dir / UNFINISHED_FILE).exists():
                unlock_branch(clone, name)
            if folder is None:
                remove_abandoned(clone, worktree.folder)
                _add_worktree(clone, name, worktree)
        _restrict_access(worktree.folder, like=clone.folder)
        if (worktree.own_git_dir / UNFINISHED_FILE).exists():
            say(f"Copying the ignored files of {clone.folder} into {name}'s worktree…")
            _copy_environment(clone, worktree, say, follows)
    except (GitError, LockBusy) as error:
        raise Conflict(f"there is no worktree for {name}: {error}", hint="git worktree list") from None

    say(f"{name} works in {worktree.folder}, on {worktree.query('branch', '--show-current') or 'a detached HEAD'}.")
    if folder is None:
        say("Once its work is merged, `postroom team clean` removes it.")
        if clone.using(GIT_OPTIONAL_LOCKS="0").query("status", "--porcelain", "--untracked-files=no"):
            say(f"It lacks the uncommitted changes in {clone.folder}.")
    if missing := int(worktree("rev-list", "--count", f"HEAD..{clone.resolve('HEAD')}")):
        say(f"It lacks {missing:,} commit{'s' if missing > 1 else ''} of {clone.folder}.")
    return worktree


def find_worktree(clone: Repository, name: str) -> Path | None:
    """Return an agent's folder. The agent may have switched its branch, and its folder or the clone may have moved."""
    usual_folder = _usual_folder(clone, name)
    if is_abandoned(clone, usual_folder):
        return None
    if (usual_folder / ".git").is_file() and Repository(usual_folder).git_dir == clone.git_dir:
        return usual_folder
    for git_dir, moved in list_worktrees(clone).items():
        marker = git_dir / AGENT_FILE
        if marker.exists() and marker.read_text() == name and (moved / ".git").is_file():
            return moved
    folder = clone("for-each-ref", "--format=%(worktreepath)", f"refs/heads/{BRANCH_PREFIX}{name}")
    return Path(folder) if folder and os.path.isdir(folder) else None


def list_worktrees(clone: Repository) -> dict[Path, Path]:
    """Map the git directory of each linked worktree to its folder, which may be gone."""
    files = clone.git_dir.glob("worktrees/*/gitdir")
    return {file.parent: (file.parent / file.read_text().removesuffix("\n")).parent.resolve() for file in files}


def is_abandoned(clone: Repository, folder: Path) -> bool:
    """Return whether a launch was killed before it marked its new worktree. The folder then has no file to lose."""
    if folder.is_symlink() or not folder.is_dir() or set(os.listdir(folder)) - {".git"}:
        return False
    link = folder / ".git"
    if not link.exists():
        return True
    own_git_dir = _find_git_dir(clone, folder)
    return own_git_dir is not None and not any((own_git_dir / name).exists() for name in ("index", UNFINISHED_FILE))


def remove_abandoned(clone: Repository, folder: Path) -> None:
    """git may have been killed too, and would then neither use nor remove what it has begun."""
    if is_abandoned(clone, folder):
        own_git_dir = _find_git_dir(clone, folder)
        delete(folder)
        if own_git_dir:
            delete(own_git_dir)


def unlock_branch(clone: Repository, name: str) -> None:
    """Remove the lock that a killed git has left on the branch of an agent that has no whole worktree."""
    (clone.git_dir / "refs/heads" / f"{BRANCH_PREFIX}{name}.lock").unlink(missing_ok=True)


def _find_git_dir(clone: Repository, folder: Path) -> Path | None:
    """Return a worktree's part of the clone's git directory. git writes this reference before anything else."""
    for reference in clone.git_dir.glob("worktrees/*/gitdir"):
        target = reference.parent / os.fsdecode(reference.read_bytes()).removesuffix("\n")
        if target.resolve() == folder.resolve() / ".git":
            return reference.parent
    return None


def _usual_folder(clone: Repository, name: str) -> Path:
    project = clone.main_folder.name.removesuffix(".git")
    if clone.main_folder == clone.git_dir and project.startswith("."):  # as in `store/.bare`
        project = clone.main_folder.parent.name
    return clone.main_folder.with_name(f"{project}-{name}")


def _add_worktree(clone: Repository, name: str, worktree: Repository) -> None:
    branch = BRANCH_PREFIX + name
    folder = str(worktree.folder)
    if os.path.lexists(folder):
        hint = "move it away, and repeat this command"
        raise Conflict(f"{folder} exists, and is not a worktree of {clone.main_folder}", hint=hint)
    has_branch = bool(clone.resolve(f"refs/heads/{branch}"))
    arguments = [folder, branch] if has_branch else ["-b", branch, folder, "HEAD"]
    try:
        os.mkdir(folder, stat.S_IMODE(clone.folder.stat().st_mode) | stat.S_IRWXU)  # before it has any file
    except OSError as error:
        raise Conflict(f"the worktree {folder} cannot be made: {error.strerror}") from None
    try:
        record_worktree(clone, worktree, name, has_made_branch=not has_branch)
        # Without `--force`, git refuses a folder that was deleted by hand and is still listed.
        clone.keeping_sparse()("worktree", "add", "--force", "--no-checkout", *arguments)
        write_atomically(worktree.own_git_dir / AGENT_FILE, name)
        (worktree.own_git_dir / UNFINISHED_FILE).touch()
        _check_out(clone, worktree)
    except BaseException:
        with suppress(GitError):  # git may not have got that far
            clone("worktree", "remove", "--force", folder)
        delete(worktree.folder)
        if not has_branch:
            clone.query("branch", "--delete", "--force", branch)
        raise


def _check_out(clone: Repository, worktree: Repository) -> None:
    if keys := find_keys(clone):  # through a link, `git-crypt lock` would delete the clone's keys
        shutil.copytree(keys, worktree.own_git_dir / "git-crypt", dirs_exist_ok=True)
    worktree.keeping_sparse()("reset", "--quiet", "--hard")


def _restrict_access(folder: Path, *, like: Path) -> None:
    """Take from other users the rights to a folder that they lack for its original."""
    with suppress(FileNotFoundError, PermissionError):  # another branch lacks the original, or the folder is not ours
        original = like.stat()
        status = folder.stat()
        allowed = original.st_mode
        if status.st_gid != original.st_gid:  # to the original, the members of this group are others
            allowed &= ~stat.S_IRWXG | (allowed & stat.S_IRWXO) << 3
        denied = (stat.S_IRWXG | stat.S_IRWXO) & ~allowed
        if status.st_mode & denied:
            folder.chmod(stat.S_IMODE(status.st_mode) & ~denied)


def _copy_environment(
    clone: Repository, worktree: Repository, say: Callable[[str], None], follows: Follows | None
) -> None:
    for lock in worktree.own_git_dir.glob("*.lock"):  # no agent has worked here yet, so a killed launch has left it
        lock.unlink()
    if not (worktree.own_git_dir / "index").exists():  # a launch was killed during the checkout
        _check_out(clone, worktree)
    submodules = list(check_out_submodules(clone, worktree))
    inner = _list_ignored_in(clone, submodules)
    installed = list_installed(clone, clone, clone.resolve("HEAD"), inner=inner, follows=follows)
    for path in [*list_ignored(worktree), *_list_ignored_in(worktree, submodules)]:  # an interrupted copy's
        delete(worktree.folder / path)
    for folder in sorted(installed.versions):
        (worktree.folder / folder).mkdir(parents=True, exist_ok=True)
        for origin in {clone.folder, installed.origin}:
            _restrict_access(worktree.folder / folder, like=origin / folder)
    relocation = Relocation({clone.folder, installed.origin}, worktree.folder, installed.followed)
    copy_installed(installed, relocation, worktree.folder)
    _ignore_environments(worktree, installed.tops)
    record_copy(worktree, installed.tops)
    (worktree.own_git_dir / UNFINISHED_FILE).unlink()
    if installed.left_out:
        say(f"Not copied into the worktree: {some_of(installed.left_out)}")


def _ignore_environments(worktree: Repository, paths: Iterable[str]) -> None:
    """Keep `git add -A` from committing a copied `.venv` or `node_modules` that the project does not ignore."""
    untracked = set(worktree.records("ls-files", "--others", "--directory", "--exclude-standard"))
    for path in paths:
        file = worktree.folder / path / ".gitignore"
        if f"{path}/" in untracked and is_environment(file.parent) and not os.path.lexists(file):
            file.write_text("*\n")


def _list_ignored_in(git: Repository, submodules: list[str]) -> list[str]:
    return [f"{folder}/{path}" for folder in submodules for path in list_ignored(Repository(git.folder / folder))]
