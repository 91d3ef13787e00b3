"""An agent's private clone: its own refs, stash and configuration, with objects borrowed from the source."""

import hashlib
import os
import re
import shutil
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal

from postroom.core.files import warn_on_error
from postroom.core.machine_limits import count_usable_cores
from postroom.core.repository import repository_name
from postroom.core.untrusted import UntrustedFolder
from postroom.git import commit_cache, conversions, hooks
from postroom.git.filters import Filters
from postroom.git.gitdir import GitDirectory
from postroom.git.intake import Intake
from postroom.git.outside_links import OutsideLinks
from postroom.git.repository import DOMAIN, Git, Repository, is_lfs
from postroom.git.work_tree import WorkTreeGit

SHARED_REFS = ("refs/heads", "refs/remotes", "refs/tags")
_NOT_COPIED = (
    *("include.", "includeif.", "extensions."),
    *("core.repositoryformatversion", "core.worktree", "core.hookspath"),
)
_BYPRODUCTS = ("__pycache__", "*.egg-info")
"""Folders that are ignored, except where they are tracked."""
_UNCOMPRESSED_INDEXES = (b"dirc\0\0\0\2", b"dirc\0\0\0\3")
"""How an index that spells out each path begins, in lower case."""

Settings = Literal["copied", "included", "hidden"]
"""How the agent's git gets the repository's `.git/config`, which may hold credentials.

An included file can be hidden by a wrapper, but Claude Code then leaves the git status out of its context.
"""


class Clone:
    """A work tree and a git directory that untrusted commands can change.

    With `indexes`, a folder out of the agent's reach, Postroom keeps an index of its own there.
    """

    def __init__(
        self, *, source: Repository, folder: Path, git_dir: Path, indexes: Path | None = None, is_inner: bool = False
    ) -> None:
        self.source = source
        self.folder = folder
        self.work_tree = UntrustedFolder(folder, trusts_parents=False)
        self.git_dir = git_dir
        self.files = GitDirectory(git_dir)
        self.intake = Intake(source, git_dir / "objects")
        self.filters = Filters(source)
        self._indexes = indexes
        self._is_inner = is_inner
        self.index = self.index_of(folder) or git_dir / "index"
        self.git = WorkTreeGit.of(source.working_on(folder))
        """The clone's files under the source's configuration, refs and objects."""
        self.indexed = self.git.using(GIT_INDEX_FILE=str(self.index))
        self.written_trees: dict[str, str] = {}
        """The trees that snapshots have stored in the source, by the digest of their index."""
        self._forks: dict[tuple[str, str], str] = {}

    def inner(self, *, source: Repository, folder: Path, git_dir: Path) -> "Clone":
        """Return the clone of a submodule or nested repository."""
        return Clone(source=source, folder=folder, git_dir=git_dir, indexes=self._indexes, is_inner=True)

    def index_of(self, folder: Path) -> Path | None:
        """Return where our index of this clone, or of one inside it, is kept."""
        if not self._indexes:
            return None
        return self._indexes / hashlib.sha256(os.fsencode(folder)).hexdigest()

    def as_new(self, author: str) -> Git:
        """Return a git that moves the clone's own refs. Only for a git directory that `create` has just written."""
        objects = str(self.source.git_dir / "objects")
        return self.indexed.using(GIT_DIR=str(self.git_dir), GIT_OBJECT_DIRECTORY=objects).by(author)

    def fork(self, base: str, commit: str) -> str:
        """Return the newest commit of a base that `commit` contains, or else the base. Both are given by id."""
        if base in commit_cache.history_of(commit):
            return base
        if (base, commit) not in self._forks:
            self._forks[base, commit] = self.git.query("merge-base", base, commit) or base
        return self._forks[base, commit]

    def commit(self, tree: str, parents: list[str], message: str, *, author: str) -> str:
        return self.git.by(author).commit(tree, parents, message)

    def create(self, *, head: str, refs: dict[str, str], settings: Settings = "included", committer: str = "") -> None:
        """Write the git directory. `git clone` would drop the user's remotes, settings and local branches.

        With a `committer`, the agent's commits are provisional, and get their signature when they are published.
        """
        shared = self.source.git_dir
        self.files.folder.make_folder("refs")
        self.index.parent.mkdir(parents=True, exist_ok=True)
        for name in ("shallow", "info/attributes"):
            if (shared / name).exists():
                self.files.folder.write(name, (shared / name).read_bytes())
        # A git in the sandbox has another home, and would commit what this file ignores.
        user_ignore = _user_file(self.source, "core.excludesfile", "ignore")
        self._write("info/exclude", map(_read_patterns, (user_ignore, shared / "info/exclude")))
        self._write_config(settings, committer)
        self._write("packed-refs", (f"{commit} {ref}" for ref, commit in refs.items()))
        self._write("HEAD", [head])
        self._write("objects/info/alternates", [str(shared / "objects")])
        self.work_tree.make_folder("")
        if self.git_dir != self.folder / ".git":
            self.work_tree.write(".git", os.fsencode(f"gitdir: {os.path.relpath(self.git_dir, self.folder)}\n"))

    def check_out(self, commit: str, *, index: Path | None = None) -> None:
        """Write the files of a commit, unless an `index` says that they are there already."""
        if index:
            self.adopt_index(index)
        else:
            workers = self.source.config.get("checkout.workers", str(min(count_usable_cores(), 8)))
            self.indexed.configured({"checkout.workers": workers})("read-tree", "--reset", "-u", commit)
            self.settle()

    def settle(self) -> None:
        """Make the index fit for the agent's git, and give it a copy. Call this after git has written files."""
        if self.may_have_attributes():
            conversions.settle(self.indexed, self.index)
        self.files.replace_index(self.index)

    def may_have_attributes(self, paths: Collection[str] = ()) -> bool:
        """Whether there is a file with attributes: a tracked one, one of the user's, or a new one above these paths."""
        if self._may_track(".gitattributes") or any(map(os.path.exists, _attribute_files(self.source))):
            return True
        folders: set[Path] = set()
        for path in paths:
            folders.update(Path(path).parents)
        return any(self.work_tree.stat(f"{folder}/.gitattributes") for folder in folders)

    def adopt_index(self, index: Path, *, share: bool = True) -> None:
        """Make a snapshot's index ours and, with `share`, the agent's."""
        self.index.parent.mkdir(exist_ok=True)
        Path(shutil.copy2(index, self.index.with_suffix(".new"))).replace(self.index)
        if share:
            self.files.replace_index(index)

    def ignore_byproducts(self) -> None:
        """Make the clone's git ignore Python's build folders, except for the tracked ones."""
        suffixes = [f"{name.lstrip('*')}/" for name in _BYPRODUCTS]
        files = []
        if self._may_track(*suffixes):
            globs = [f"*{suffix}*" for suffix in suffixes]
            files = self.indexed.using(GIT_LITERAL_PATHSPECS="0").records("ls-files", "--", *globs)
        tracked: set[str] = set()
        for file in files:
            tracked.update(str(folder) for folder in Path(file).parents if any(map(folder.match, _BYPRODUCTS)))
        patterns = [*(f"{name}/" for name in _BYPRODUCTS), *(f"!{_pattern(path)}" for path in sorted(tracked))]
        self._write("info/exclude", [*patterns, self.files.read("info/exclude")])

    def borrowed(self, of_submodules: Iterable[str]) -> list[Path]:
        """Return the object directories that the clone's git reads, given those of its submodules' sources."""
        objects = [self.source.git_dir / "objects", *map(Path, of_submodules)]
        for directory in objects:
            with suppress(FileNotFoundError):
                lines = (directory / "info/alternates").read_text().splitlines()
                objects += {(directory / line).resolve() for line in lines} - set(objects)
        objects += [directory.parent / "lfs/objects" for directory in objects]  # Git LFS borrows from them too
        return [path for path in objects if path.exists()]

    def relative(self, paths: Iterable[Path]) -> set[str]:
        return {str(path.relative_to(self.folder)) for path in paths}

    def reclaim(self) -> None:
        """Take the git directory over from the agent, so that no path in it leads elsewhere."""
        self.files.reclaim()
        self.intake.forget_refusals()
        self._write("objects/info/alternates", [str(self.source.git_dir / "objects")])

    def cut_outside_links(self) -> None:
        """Make files that commands have written safe for git to search. The outermost clone covers those in it."""
        if not self._is_inner:
            OutsideLinks(folder=self.folder, git_dir=self.git_dir, placeholder=self.index.with_name("empty.git")).cut()

    def _may_track(self, *texts: str) -> bool:
        """Whether a path in our index may contain one of these texts. If not, git need not be asked for such paths."""
        index = self.index.read_bytes().lower() if self.index.exists() else b""
        return not index.startswith(_UNCOMPRESSED_INDEXES) or any(text.encode() in index for text in texts)

    def _write_config(self, settings: Settings, committer: str) -> None:
        shared = self.source.git_dir
        config = self.source.config
        is_copied = settings == "copied"
        defaults = {
            "core.repositoryFormatVersion": "1",
            "extensions.objectFormat": config.get("extensions.objectformat"),
            "lfs.storage": str(shared / "lfs") if is_copied else None,
            "include.path": str(shared / "config") if settings == "included" else None,
        }
        overrides = {
            "postroom.repository": repository_name(self.source.folder),  # for file reservations
            "user.name": config.get("user.name"),
            "user.email": config.get("user.email"),
            "committer.email": committer + DOMAIN if committer else None,
            "commit.gpgSign": "false" if committer else None,
            "core.hooksPath": hooks.provide(self.source, self.git_dir, copy=is_copied),
            "core.bare": "false",
            "core.logAllRefUpdates": "true",
            "core.splitIndex": "false",
            "gc.auto": "0",
        }
        if is_copied:  # a filter looks for its keys in the user's git directory
            overrides |= {key: command for key, command in self.source.filters.items() if not is_lfs(config[key])}
        copied = self._local_settings() if is_copied else []
        entries = [*defaults.items(), *copied, *overrides.items()]
        self._write("config", (_config_entry(key, value) for key, value in entries if value is not None))

    def _local_settings(self) -> list[tuple[str, str]]:
        """Return what including the source's configuration would add. A key without a value means true."""
        settings = []
        for record in self.source.records("config", "--local", "--includes", "--list"):
            key, separator, value = record.partition("\n")
            if not key.startswith(_NOT_COPIED):
                settings.append((key, value if separator else "true"))
        return settings

    def _write(self, name: str, lines: Iterable[str]) -> None:
        self.files.write(name, "".join(f"{line}\n" for line in lines))


def ignore(git_dir: Path, paths: Sequence[str]) -> None:
    """Make a clone's git ignore these paths."""
    if paths:
        GitDirectory(git_dir).append("info/exclude", "".join(f"\n{_pattern(path)}\n" for path in paths))


def exclude_options(git_dir: Path, scratch: Path) -> list[str]:
    """Return the options with which our `ls-files` ignores what the clone's own git does."""
    (scratch / "exclude").write_bytes(os.fsencode(GitDirectory(git_dir).read("info/exclude")))
    return ["--exclude-standard", f"--exclude-from={scratch / 'exclude'}"]


def _user_file(source: Repository, key: str, name: str) -> Path:
    """Return the file that a setting names, or else the one of this name in the user's folder for git."""
    default = f"{os.environ.get('XDG_CONFIG_HOME') or '~/.config'}/git/{name}"
    return source.folder / os.path.expanduser(source.config.get(key, default))


def _attribute_files(source: Repository) -> list[Path]:
    """Return the files outside a work tree from which git reads attributes."""
    installation = Path(shutil.which("git") or "/").parent.parent
    return [
        source.git_dir / "info/attributes",
        _user_file(source, "core.attributesfile", "attributes"),
        Path("/etc/gitattributes"),
        installation / "etc/gitattributes",
    ]


def _read_patterns(file: Path) -> str:
    with warn_on_error(__name__, f"cannot read {file}, so its patterns ignore nothing"):
        return os.fsdecode(file.read_bytes())
    return ""


def _pattern(path: str) -> str:
    return "/" + re.sub(r"([\\*?\[ ])", r"\\\1", path).replace("\n", "?")


def _config_entry(key: str, value: str) -> str:
    section, *parts, name = key.split(".")
    header = f"{section} {_quote('.'.join(parts))}" if parts else section
    return f"[{header}]\n\t{name} = {_quote(value)}"


def _quote(text: str) -> str:
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n") + '"'
