"""Carry the ignored files of a workspace over to the one that replaces it."""

from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from typing import Self

from postroom.core.untrusted import UntrustedFolder
from postroom.runners.workspaces.clone import Clone, exclude_options
from postroom.runners.workspaces.generated import is_environment
from postroom.runners.workspaces.submodules import list_submodules


@dataclass(frozen=True)
class KeptFiles:
    """Ignored files, while they wait beside the workspace."""

    folder: UntrustedFolder

    @classmethod
    def take_from(cls, clone: Clone) -> Self:
        workspace = clone.work_tree
        folder = UntrustedFolder(Path(mkdtemp(dir=clone.folder.parent, prefix=f"{clone.folder.name}.kept-")))
        for path in sorted(_list_ignored(clone)):
            if workspace.stat(path):  # git also lists what is in a folder that has only ignored files
                workspace.move_to(folder, path)
        return cls(folder)

    def restore(self, workspace: UntrustedFolder) -> None:
        """Move back all that the workspace lacks. Folders of installed packages are never mixed."""
        pending = list(self.folder.entries(""))
        for path in pending:
            if not workspace.stat(path):
                self.folder.move_to(workspace, path)
            elif workspace.is_dir(path) and not is_environment(workspace.root / path):
                pending.extend(f"{path}/{name}" for name in self.folder.entries(path))
        self.folder.delete("")


def _list_ignored(clone: Clone) -> list[str]:
    with TemporaryDirectory() as scratch:
        options = exclude_options(clone.git_dir, Path(scratch))
        paths = clone.indexed.records("ls-files", "--others", "--ignored", "--directory", *options)
    for submodule in list_submodules(clone):
        folder = clone.folder / submodule
        inner = clone.inner(source=clone.source, folder=folder, git_dir=folder / ".git")
        if inner.index.is_file() and clone.work_tree.is_dir(submodule):
            paths += [f"{submodule}/{path}" for path in _list_ignored(inner)]
    return paths
