"""An agent's private clone: its own refs, stash and configuration, with objects borrowed from the source."""

import os
import re
import shutil
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Literal

from postroom.core.repository import repository_name
from postroom.runners.workspaces import conversions
from postroom.runners.workspaces.git import DOMAIN, Git, GitError, Repository

SHARED_REFS = ("refs/heads", "refs/remotes", "refs/tags")
_UPLOAD_PACK = "GIT_ALLOW_PROTOCOL= git -c core.fsmonitor=false upload-pack --strict"
_NOT_COPIED = ("include.", "includeif.", "extensions.", "core.repositoryformatversion", "core.worktree")
_BYPRODUCTS = ("__pycache__", "*.egg-info")
"""Folders that are ignored, except where they are tracked."""

Settings = Literal["copied", "included", "hidden"]
"""How the agent's git gets the repository's `.git/config`, which may hold credentials.

An included file can be hidden by a wrapper, but Claude Code then leaves the git status out of its context.
"""


class Clone:
    def __init__(self, *, source: Repository, folder: Path, git_dir: Path) -> None:
        self.source = source
        self.folder = folder
        self.git_dir = git_dir
        self.untrusted = Git(git_dir, GIT_DIR=str(git_dir), GIT_WORK_TREE=str(git_dir), GIT_ALLOW_PROTOCOL="")
        """Reads the agent's configuration, so it is only for plumbing on refs, which starts no other program."""
        self.git = source.working_on(folder).using(GIT_OBJECT_DIRECTORY=str(git_dir / "objects"))
        """The clone's files and objects under the source's configuration and refs."""
        self.indexed = self.git.using(GIT_INDEX_FILE=str(git_dir / "index"))

    def create(self, *, head: str, refs: dict[str, str], settings: Settings = "included", committer: str = "") -> None:
        """Write the git directory. `git clone` would drop the user's remotes, settings and local branches.

        With a `committer`, the agent's commits are provisional, and get their signature when they are published.
        """
        shared, config = self.source.git_dir, self.source.config
        for name in ("objects/info", "refs", "info"):
            (self.git_dir / name).mkdir(parents=True, exist_ok=True)
        for name in ("shallow", "info/exclude", "info/attributes"):
            if (shared / name).exists():
                shutil.copyfile(shared / name, self.git_dir / name)
        defaults = {
            "core.repositoryFormatVersion": "1",
            "extensions.objectFormat": config.get("extensions.objectformat"),
            "core.hooksPath": config.get("core.hookspath", str(shared / "hooks")),
            "lfs.storage": str(shared / "lfs"),
            "include.path": str(shared / "config") if settings == "included" else None,
        }
        overrides = {
            "postroom.repository": repository_name(self.source.folder),  # for file reservations
            "user.name": config.get("user.name"),
            "user.email": config.get("user.email"),
            "committer.email": committer + DOMAIN if committer else None,
            "commit.gpgSign": "false" if committer else None,
            "core.bare": "false",
            "core.logAllRefUpdates": "true",
            "core.splitIndex": "false",
            "gc.auto": "0",
        }
        entries = [*defaults.items(), *(self._local_settings() if settings == "copied" else []), *overrides.items()]
        self._write("config", (_config_entry(key, value) for key, value in entries if value is not None))
        self._write("packed-refs", (f"{commit} {ref}" for ref, commit in refs.items()))
        self._write("HEAD", [head])
        self._write("objects/info/alternates", [str(shared / "objects")])
        self.folder.mkdir(parents=True, exist_ok=True)
        if self.git_dir != self.folder / ".git":
            (self.folder / ".git").write_text(f"gitdir: {os.path.relpath(self.git_dir, self.folder)}\n")

    def check_out(self, commit: str, *, index: Path | None = None) -> None:
        """Write the files of a commit, unless an `index` says that they are there already."""
        if index:
            index.rename(self.git_dir / "index")
        else:
            git = self.source.working_on(self.folder).using(GIT_INDEX_FILE=str(self.git_dir / "index"))
            workers = self.source.config.get("checkout.workers", str(min(os.cpu_count() or 1, 8)))
            git.configured({"checkout.workers": workers})("read-tree", "--reset", "-u", commit)
            self.settle()

    def settle(self) -> None:
        """Call this after git has written files."""
        conversions.settle(self.indexed, self.git_dir / "index")

    def ignore_byproducts(self) -> None:
        globs = [f"*{name.lstrip('*')}/*" for name in _BYPRODUCTS]
        files = self.indexed.using(GIT_LITERAL_PATHSPECS="0").records("ls-files", "--", *globs)
        tracked = {str(each) for file in files for each in Path(file).parents if any(map(each.match, _BYPRODUCTS))}
        patterns = [*(f"{name}/" for name in _BYPRODUCTS), *(f"!{_pattern(path)}" for path in sorted(tracked))]
        self._write("info/exclude", [*patterns, self.read("info/exclude")])

    def reclaim(self) -> None:
        """Take the git directory over from the agent: drop stale locks, and refuse links that lead elsewhere."""
        for parent, folders, files in os.walk(self.git_dir):
            for path in (Path(parent, name) for name in folders + files):
                is_plain = not path.is_symlink() and (path.is_file() or path.is_dir())
                if path == self.git_dir / "commondir" or not (is_plain or path.parent == self.git_dir / "hooks"):
                    raise GitError(f"{path} is a link or special file, so {self.folder} is not saved")
                if path.suffix == ".lock" and path.is_file():
                    path.unlink()
        self._write("objects/info/alternates", [str(self.source.git_dir / "objects")])

    def read(self, name: str) -> str:
        """Return a file of the git directory, or "" if it is missing."""
        path = self.git_dir / name
        return os.fsdecode(path.read_bytes()).strip() if path.is_file() else ""

    def export(self, *commits: str) -> None:
        """Copy commits into the source repository."""
        options = ("--quiet", "--no-tags", "--no-write-fetch-head", "--stdin", f"--upload-pack={_UPLOAD_PACK}")
        self.source.using(GIT_ALLOW_PROTOCOL="file")("fetch", *options, str(self.git_dir), stdin="\n".join(commits))
        # Fetch only warns when it rejects incomplete history.
        self.source("rev-list", "--quiet", *commits, "--not", "--branches", "--remotes", "--")

    def unsaved(self, commits: Iterable[str], known: Iterable[str]) -> list[str]:
        """Return the fewest of `commits` that cover all history missing from `known` and the source's branches."""
        revisions = "".join([*(f"{commit}\n" for commit in commits if commit), *(f"^{commit}\n" for commit in known)])
        listed = self.git(
            "rev-list", "--parents", "--ignore-missing", "--stdin", "--not", "--branches", stdin=revisions
        )
        rows = [line.split() for line in listed.splitlines()]
        parents = {parent for row in rows for parent in row[1:]}
        return [row[0] for row in rows if row[0] not in parents]

    def rescue(self, *, prefix: str, commit: str, known: Sequence[str], author: str) -> list[str]:
        """Put `commit` and all else that exists only here on new branches of the source, and return their names.

        Each branch and stash entry gets a branch. Commits that were amended, reset or abandoned share one.
        """
        stashes = [line.split()[1] for line in self.read("logs/refs/stash").split("\n") if line]
        stashes += [self.read(name) for name in ("MERGE_AUTOSTASH", "rebase-merge/autostash", "rebase-apply/autostash")]
        fetched = self.untrusted.refs("refs/remotes").values()
        branches = [tip for tip in self.untrusted.refs("refs/heads").values() if tip not in fetched]
        tips = self.unsaved([commit, *branches, *stashes], known)
        rescued = {f"{prefix}-saved-{tip[:10]}": tip for tip in tips}
        visited = self.untrusted("rev-list", "--no-walk", "--all", "--reflog").split()
        if dropped := self.unsaved(visited, [*known, *tips, *fetched]):
            tip = self.git.by(author).commit(dropped[0], dropped, "Keep commits that were amended, reset or abandoned")
            rescued[f"{prefix}-reflog-{tip[:10]}"] = tip
        for branch, tip in rescued.items():
            self.export(tip)
            self.source("update-ref", f"refs/heads/{branch}", tip, "")
        return list(rescued)

    def _local_settings(self) -> list[tuple[str, str]]:
        """Return what including the source's configuration would add. A key without a value means true."""
        records = [
            record.partition("\n") for record in self.source.records("config", "--local", "--includes", "--list")
        ]
        return [(key, value if sign else "true") for key, sign, value in records if not key.startswith(_NOT_COPIED)]

    def _write(self, name: str, lines: Iterable[str]) -> None:
        (self.git_dir / name).write_bytes(os.fsencode("".join(f"{line}\n" for line in lines)))


def ignore(git_dir: Path, paths: Sequence[str]) -> None:
    """Make a clone's git ignore these paths."""
    if paths and (file := _exclude_file(git_dir)):
        with file.open("ab") as output:
            output.write(os.fsencode("".join(f"\n{_pattern(path)}\n" for path in paths)))


def exclude_options(git_dir: Path) -> list[str]:
    """Return the options with which our `ls-files` ignores what the clone's own git does."""
    file = _exclude_file(git_dir)
    return ["--exclude-standard", *([f"--exclude-from={file}"] if file else [])]


def _exclude_file(git_dir: Path) -> Path | None:
    file = git_dir / "info/exclude"
    return file if file.is_file() and file.resolve() == file else None


def _pattern(path: str) -> str:
    return "/" + re.sub(r"([\\*?\[ ])", r"\\\1", path).replace("\n", "?")


def _config_entry(key: str, value: str) -> str:
    section, *parts, name = key.split(".")
    header = f"{section} {_quote('.'.join(parts))}" if parts else section
    return f"[{header}]\n\t{name} = {_quote(value)}"


def _quote(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
