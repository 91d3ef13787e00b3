"""Record an agent's files as a git tree, in an index of our own.

`git add` would not do: it runs `git status` in submodules, under configuration that the agent can write, and it
records a nested repository as a pointer to a commit that is about to be deleted.
"""

import shutil
from collections.abc import Container, Iterable, Sequence
from pathlib import Path

from postroom.runners.workspaces import conversions
from postroom.runners.workspaces.clone import exclude_options
from postroom.runners.workspaces.git import Git, GitError
from postroom.runners.workspaces.submodules import GITLINK, declared_urls

_ORDINARY = ("H 10", "H 12")
"""How `ls-files --stage -v` begins for a file or link without a conflict or a flag."""


class Snapshot:
    """The tracked and unignored files of a folder, except the paths in `omit`. Those in `skip` stay as staged."""

    def __init__(self, git: Git, *, git_dir: Path, scratch: Path, omit: Sequence[str], skip: Iterable[str]) -> None:
        self.index = scratch / "index"
        if (git_dir / "index").is_file() and not (git_dir / "index").is_symlink():
            shutil.copy2(git_dir / "index", self.index)  # git compares its mtime with those of the files
        self._git = git.using(GIT_INDEX_FILE=str(self.index))
        self._omit = tuple(f"{path}/" for path in omit)
        self._skip = set(skip)
        self._unmerged: dict[str, dict[str, str]] = {}
        self.submodules: list[str] = []
        self.nested: list[str] = []
        """Repositories that are not submodules. Their files are recorded as ordinary files."""
        self.worktrees: list[str] = []
        """Linked worktrees that the agent added. Their files are not recorded."""
        self._hides_files = False
        self._tree = ""
        self._add_tracked()
        self._add_untracked(exclude_options(git_dir))

    def tree(self) -> str:
        self._tree = self._tree or self._git("write-tree")
        return self._tree

    def switch(self, commit: str, *, keep: Container[Path]) -> None:
        """Turn the folder's files into those of a commit. Of the skipped files, only those in `keep` stay."""
        if self._hides_files:
            raise GitError("the index hides changes to some files")
        inner = tuple(f"{path}/" for path in self.submodules)
        dropped = [path for path in self._skip if self._git.folder / path not in keep and not path.startswith(inner)]
        self._update(["--add", "--remove", "--replace", "--stdin"], dropped)
        if self.tree() != self._git("rev-parse", f"{commit}^{{tree}}"):
            self._git("read-tree", "-m", "-u", self.tree(), commit)
            conversions.settle(self._git, self.index)

    def set_submodule(self, path: str, commit: str) -> None:
        self._update(["--index-info"], [f"{GITLINK} {commit}\t{path}"])

    def conflicts(self, *, since: Sequence[str]) -> list[str]:
        """List the files with an unresolved conflict, ignoring markers that the commits in `since` already had.

        Editing a file resolves its conflict even without `git add`, which some sandboxes forbid.
        """
        tree = self.tree()
        found = self.new_markers(tree, since=since) | self._with_markers(tree, set(self._unmerged))
        for path, stages in self._unmerged.items():  # a binary or deleted file gets no markers
            blob = self._git.query("rev-parse", "--quiet", "--verify", f"{tree}:{path}")
            if blob == stages.get("2", stages.get("3")) and (
                {"2", "3"} - stages.keys() or not self._git.records("grep", "-Il", "", tree, "--", path)
            ):
                found.add(path)
        return sorted(found)

    def new_markers(self, tree: str, *, since: Sequence[str]) -> set[str]:
        """Find existing files that have gained conflict markers. A new file with markers is likely a test fixture."""
        edited = self._git.records(
            "diff-tree", "-r", "--name-only", "--diff-filter=M", "-G^<{7} ", since[0], tree, "--"
        )
        found = self._with_markers(tree, set(edited))
        for commit in since:
            found -= self._with_markers(commit, found)
        return found

    def _with_markers(self, tree: str, paths: set[str]) -> set[str]:
        found = self._git.records("grep", "--no-color", "-IlE", "^<{7} ", tree, "--", *paths) if paths else []
        return {name.removeprefix(f"{tree}:") for name in found}

    def _add_tracked(self) -> None:
        links, collapsed = set(), []
        listed = self._git.records("ls-files", "--stage", "-v")
        for record in [record for record in listed if not record.startswith(_ORDINARY)]:
            entry, path = record.split("\t", 1)
            tag, mode, blob, stage = entry.split()
            self._hides_files |= tag not in "HM"  # assume-unchanged or skip-worktree
            if stage != "0":
                self._unmerged.setdefault(path, {})[stage] = blob
                collapsed.append(f"{mode} {blob}\t{path}")
            is_omitted = f"{path}/".startswith(self._omit)
            if mode == GITLINK and not is_omitted and (self._git.folder / path / ".git").exists():
                links.add(path)
        self._update(["--index-info"], collapsed)
        if self._omit:
            omitted = self._git.records("ls-files", "--", *(path[:-1] for path in self._omit))
            self._update(["--force-remove", "--stdin"], omitted)
        self._skip -= self._unmerged.keys()  # setup may have resolved a lock file's conflict
        changes = self._git.changes("diff-files", "--ignore-submodules=dirty")
        deleted = {path for path, kind in changes.items() if kind == "D"} - self._skip
        self._update(["--force-remove", "--stdin"], deleted)
        edited = changes.keys() - deleted - self._skip
        self._update(["--remove", "--replace", "--stdin"], edited - conversions.unedited(self._git, edited))
        if links := links - deleted:
            self.submodules = sorted(links & declared_urls(self._git, self.tree()).keys())
            self._update(["--force-remove", "--stdin"], links - set(self.submodules))

    def _add_untracked(self, options: list[str]) -> None:
        placeholders: list[str] = []
        while True:
            listed = self._git.records("ls-files", "--others", *options)
            paths = [path for path in listed if path not in self._skip and not f"{path}/".startswith(self._omit)]
            repositories = {path[:-1] for path in paths if path.endswith("/")} - {*self.nested, *self.worktrees}
            if not repositories:
                break
            # Git descends into a nested repository once the index has an entry below it.
            empty = self._git("hash-object", "-w", "--stdin")
            for path in sorted(repositories):
                if (self._git.folder / path / ".git").is_file():
                    self.worktrees.append(path)
                else:
                    self.nested.append(path)
                    placeholders.append(f"{path}/.postroom-placeholder")
            self._update(["--index-info"], [f"100644 {empty}\t{path}" for path in placeholders])
        self._update(["--add", "--replace", "--stdin"], [path for path in paths if not path.endswith("/")])
        self._update(["--force-remove", "--stdin"], placeholders)

    def _update(self, options: list[str], records: Iterable[str]) -> None:
        if stdin := "".join(f"{record}\0" for record in records):
            self._git("update-index", "-z", *options, stdin=stdin)
            self._tree = ""
