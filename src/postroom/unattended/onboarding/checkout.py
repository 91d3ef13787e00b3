"""The git repository that `init` runs in."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from postroom.checking.detect.api import is_project
from postroom.errors import NotFound
from postroom.git.remotes import default_remote
from postroom.git.repository import Git, GitError, Repository


@dataclass(frozen=True, kw_only=True)
class Checkout:
    """A user's clone, with one of its remotes."""

    root: Path
    remote: str
    """Empty if it has none."""
    url: str = field(repr=False)
    """The remote's address, which may contain a password."""
    base: str
    """The remote's default branch as far as the clone knows it, such as `origin/main`."""
    directory: str = ""
    """The subfolder with the project, if `init` runs in one."""

    @classmethod
    def find(cls, folder: Path, remote: str | None = None) -> Self:
        """Return the repository around a folder; raise NotFound if there is none, or it lacks the remote."""
        try:
            git = Repository(Git(folder)("rev-parse", "--show-toplevel"))
        except GitError as error:
            raise NotFound(str(error), hint="cd YOUR-REPOSITORY && postroom init") from None
        if remote and f"remote.{remote}.url" not in git.config:
            raise NotFound(f"{git.folder} has no git remote {remote}", hint="git remote --verbose")
        directory = _project_around(folder.resolve(), git.folder)
        remote = remote or default_remote(git)
        if not remote:
            return cls(root=git.folder, remote="", url="", base="HEAD", directory=directory)
        base = git.query("symbolic-ref", "--quiet", "--short", f"refs/remotes/{remote}/HEAD") or f"{remote}/main"
        url = git("remote", "get-url", "--", remote)
        return cls(root=git.folder, remote=remote, url=url, base=base, directory=directory)


def _project_around(folder: Path, root: Path) -> str:
    """Return the nearest subfolder that can be tested by itself. In `src`, a person means the whole repository."""
    for candidate in (folder, *folder.parents):
        if root in candidate.parents and is_project(candidate, root=root):
            return str(candidate.relative_to(root))
    return ""
