"""Run git with a deadline, and without the hooks and helpers that an agent could have written."""

import os
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import cached_property
from pathlib import Path
from typing import IO, Self

from postroom.core.repository import find_common_dir
from postroom.git import commit_cache

TIMEOUT_S = 600.0
FETCH_TIMEOUT_S = 120.0
WATCH_EVERY_S = 0.002
"""Shorter than git needs to connect to a server."""
ERROR_BYTES = 1000
MAX_OUTPUT_BYTES = 128 * 1024 * 1024
DOMAIN = "@postroom.localhost"
"""Ends the address of a committer whose commits are provisional. See `commits.py`."""
_SETTINGS = {
    "core.hooksPath": os.devnull,
    "core.fsmonitor": "false",
    "core.quotePath": "false",
    "core.safecrlf": "false",
    "core.sparseCheckout": "false",
    "core.splitIndex": "false",
    "core.untrackedCache": "false",
    "commit.gpgSign": "false",
    "fetch.recurseSubmodules": "false",
    "gc.auto": "0",
    "maintenance.auto": "false",
    "merge.verifySignatures": "false",
    "protocol.version": "2",
    "submodule.recurse": "false",
    # Hooks that the user's configuration defines, which `core.hooksPath` does not cover.
    **{f"hook.{event}.enabled": "false" for event in ("pre-push", "reference-transaction")},
}
_IGNORED_VARIABLES = {
    "GIT_CONFIG",
    "GIT_CONFIG_PARAMETERS",
    "GIT_DIR",
    "GIT_COMMON_DIR",
    "GIT_WORK_TREE",
    "GIT_INDEX_FILE",
    "GIT_OBJECT_DIRECTORY",
}


class GitError(OSError):
    """A git operation failed or was refused; the message gives the reason."""

    exit_code: int | None = None


class Git:
    """Git commands in one folder, with extra settings and environment variables."""

    _command: tuple[str, ...] = ("git",)

    def __init__(self, folder: str | Path, settings: dict[str, str] | None = None, /, **variables: str) -> None:
        self.folder = Path(folder)
        self._settings = settings or {}
        self._variables = variables

    def using(self, **variables: str) -> "Git":
        """Return a git with further environment variables."""
        return Git(self.folder, self._settings, **self._variables | variables)

    def configured(self, settings: dict[str, str]) -> Self:
        """Return a git with further settings."""
        return type(self)(self.folder, self._settings | settings, **self._variables)

    def by(self, author: str) -> "Git":
        """Return a git that commits under an agent's name."""
        email = author + DOMAIN
        return self.using(
            GIT_AUTHOR_NAME=author, GIT_AUTHOR_EMAIL=email, GIT_COMMITTER_NAME=author, GIT_COMMITTER_EMAIL=email
        )

    def __call__(self, *arguments: str, stdin: str | IO[bytes] = "", timeout_s: float = TIMEOUT_S) -> str:
        """Return the output without its final newline, or raise GitError."""
        return os.fsdecode(self.read(*arguments, stdin=stdin, timeout_s=timeout_s)).removesuffix("\n")

    def query(self, *arguments: str) -> str:
        """Run a command for which exit code 1 means "nothing found"."""
        return os.fsdecode(self.read(*arguments, ok=(0, 1))).removesuffix("\n")

    def records(self, command: str, *arguments: str) -> list[str]:
        """Run a query with `-z`, which allows any character in a path."""
        return self.query(command, "-z", *arguments).split("\0")[:-1]

    def changes(self, command: str, *arguments: str) -> dict[str, str]:
        """Map the paths of a diff to their status letters."""
        records = self.records(command, "--name-status", *arguments)
        return dict(zip(records[1::2], records[::2], strict=True))

    def read(
        self,
        *arguments: str,
        stdin: str | IO[bytes] = "",
        timeout_s: float = TIMEOUT_S,
        limit: int | None = None,
        ok: Iterable[int] = (0,),
    ) -> bytes:
        """Return the raw output, and stop git after `limit` bytes. Without a limit, too much output is an error."""
        with self.stream(*arguments, stdin=stdin, timeout_s=timeout_s, ok=ok) as pipe:
            output = pipe.read(MAX_OUTPUT_BYTES if limit is None else limit)
            if limit is None and len(output) == MAX_OUTPUT_BYTES:
                raise GitError(f"git {arguments[0]} printed more than {MAX_OUTPUT_BYTES // 2**20} MiB")
            if len(output) == limit:
                pipe.close()
        return output

    @contextmanager
    def stream(
        self,
        *arguments: str,
        stdin: str | IO[bytes] = "",
        timeout_s: float = TIMEOUT_S,
        ok: Iterable[int] = (0,),
        only_while: Callable[[], bool] | None = None,
    ) -> Iterator[IO[bytes]]:
        """Yield the output as a pipe. Read it to its end, or close it to stop git without an error.

        Git is killed as soon as `only_while` returns False.
        """
        with _open_unnamed(stdin if isinstance(stdin, str) else "") as text, _open_unnamed("") as errors:
            with subprocess.Popen(
                [*self._command, "-C", self.folder, *arguments],
                env=self._environment(),
                stdin=text if isinstance(stdin, str) else stdin,
                stdout=subprocess.PIPE,
                stderr=errors,
                start_new_session=True,
            ) as process:
                assert process.stdout
                ends_at = time.monotonic() + timeout_s
                deadline = threading.Timer(timeout_s, _kill, [process.pid])
                deadline.start()
                if only_while:
                    threading.Thread(target=_watch, args=[process, only_while]).start()
                try:
                    yield process.stdout
                    if process.stdout.closed or process.wait() in ok:
                        return
                finally:
                    deadline.cancel()
                    if process.poll() is None:
                        _kill(process.pid)
            if process.returncode == -signal.SIGKILL:
                if only_while and time.monotonic() < ends_at:
                    raise GitError(f"git {arguments[0]} was interrupted")
                raise GitError(f"git {arguments[0]} did not finish within {timeout_s:g} s")
            error = GitError(f"git {arguments[0]}: {_read_ends(errors).decode(errors='replace').strip()}")
            error.exit_code = process.returncode
            raise error

    def resolve(self, revision: str) -> str:
        """Return the id of a commit, or "" if there is none."""
        return self.query("rev-parse", "--quiet", "--verify", "--end-of-options", f"{revision}^{{commit}}")

    def tree_of(self, commit: str) -> str:
        """Return the id of a commit's tree."""
        tree = commit_cache.tree_of(commit)
        if not tree:
            id, tree = self("rev-list", "-1", "--format=%T", commit, "--").removeprefix("commit ").split()
            commit_cache.add(id, tree=tree)
        return tree

    def contains(self, commit: str, ancestor: str) -> bool:
        """Whether `ancestor` is in the history of `commit`."""
        if ancestor in commit_cache.history_of(commit):
            return True
        if commit in commit_cache.history_of(ancestor):
            return False
        return not self("rev-list", "-1", ancestor, f"^{commit}", "--")

    def independent(self, commits: Iterable[str]) -> list[str]:
        """Return those commits that no other of them contains, in their order. They are given by id."""
        commits = list(dict.fromkeys(commits))
        needed = self("merge-base", "--independent", *commits).split() if len(commits) > 1 else commits
        return [commit for commit in commits if commit in needed]

    def refs(self, *patterns: str) -> dict[str, str]:
        """Map full ref names to object ids."""
        lines = self("for-each-ref", "--format=%(refname) %(objectname)", *patterns).split("\n")
        return dict(line.split(" ") for line in lines if line)

    def commit(self, tree: str, parents: Iterable[str], message: str) -> str:
        """Create a commit without moving any ref. The tree and the parents are given by their ids."""
        parents = [parent for parent in dict.fromkeys(parents) if parent]
        commit = self("commit-tree", *parent_options(parents), tree, stdin=message.replace("\0", "") + "\n")
        commit_cache.add(commit, tree=tree, parents=parents)
        return commit

    def _environment(self) -> dict[str, str]:
        variables = {name: value for name, value in os.environ.items() if name not in _IGNORED_VARIABLES}
        variables |= {"GIT_TERMINAL_PROMPT": "0", "GIT_LITERAL_PATHSPECS": "1", **self._variables}
        first = int(variables.get("GIT_CONFIG_COUNT") or 0)
        for number, (key, value) in enumerate((_SETTINGS | self._settings).items(), first):
            variables |= {f"GIT_CONFIG_KEY_{number}": key, f"GIT_CONFIG_VALUE_{number}": value}
            variables["GIT_CONFIG_COUNT"] = str(number + 1)
        return variables


class Confined(Git):
    """A git for data that an agent wrote. It has little memory and no network, and uses no cache beside the objects."""

    def __init__(self, source: "Repository", *, memory_mib: int = 1024, **variables: str) -> None:
        self._command = ("/bin/sh", "-c", f'ulimit -d {memory_mib * 1024} 2>/dev/null; exec git "$@"', "git")
        settings = dict.fromkeys(("core.commitGraph", "core.multiPackIndex", "pack.useBitmaps"), "false")
        offline = {"GIT_ALLOW_PROTOCOL": "", "GIT_NO_LAZY_FETCH": "1", "GIT_NO_REPLACE_OBJECTS": "1"}
        super().__init__(source.folder, settings, GIT_DIR=str(source.git_dir), **offline, **variables)

    def kinds(self, ids: Iterable[str]) -> dict[str, str]:
        """Map those of these objects that exist to their types."""
        stdin = "".join(f"{id}\n" for id in ids)
        lines = self("cat-file", "--batch-check=%(objectname) %(objecttype)", stdin=stdin) if stdin else ""
        return {id: kind for id, kind in map(str.split, lines.splitlines()) if kind != "missing"}


class Repository(Git):
    """A repository that a sandboxed agent cannot write to, so its configuration is trusted."""

    @property
    def has_credentials(self) -> bool:
        """Whether its commands carry a forge's token."""
        return "GIT_CONFIG_COUNT" in self._variables

    @cached_property
    def git_dir(self) -> Path:
        usual = self.folder / self._variables.get("GIT_DIR", ".git")
        if "GIT_DIR" not in self._variables and usual.is_file():  # a worktree or a submodule
            usual = find_common_dir(self.folder)
        if (usual / "HEAD").is_file() and (usual / "objects").is_dir() and not (usual / "commondir").exists():
            return usual.resolve()
        return Path(self("rev-parse", "--path-format=absolute", "--git-common-dir"))

    @cached_property
    def own_git_dir(self) -> Path:
        """Where the index and the HEAD of this worktree are."""
        return Path(self("rev-parse", "--absolute-git-dir"))

    def find_main_checkout(self) -> "Repository | None":
        """Return the clone of a linked worktree, unless that is bare."""
        if self.main_folder != self.folder and (self.main_folder / ".git/index").exists():
            return Repository(self.main_folder)
        return None

    @property
    def main_folder(self) -> Path:
        """The folder of the clone, which is the same for all its worktrees."""
        return self.git_dir.parent if self.git_dir.name == ".git" else self.git_dir

    @cached_property
    def config(self) -> dict[str, str]:
        """The user's settings. Git lists our own overrides last."""
        records = self.records("config", "--list")[: -len(_SETTINGS | self._settings)]
        return parse_config(records)

    def is_set(self, key: str) -> bool:
        """Whether the user has turned a setting on. The key is in lower case."""
        return self.config.get(key, "no").lower() in ("", "true", "yes", "on", "1")

    def keeping_sparse(self) -> Self:
        """Return a git that follows the user's patterns for a sparse checkout."""
        return self.configured({"core.sparseCheckout": str(self.is_set("core.sparsecheckout"))})

    @cached_property
    def filters(self) -> dict[str, str]:
        """The user's filter commands by their keys, changed so that they read no script or setting of a workspace.

        They start in this repository, so a relative path names the user's copy of a script. Git LFS starts in an
        empty folder, since it takes a file's size from whatever has that name there.
        """
        commands = {}
        for key, command in self.config.items():
            if command and key.startswith("filter.") and key.endswith((".clean", ".smudge", ".process")):
                start = f"cd {shlex.quote(str(self.folder.absolute()))}"
                if is_lfs(command):
                    empty = shlex.quote(str(self.git_dir / "postroom/empty"))
                    git_dir = shlex.quote(str(self.git_dir))
                    start = f"mkdir -p {empty} && cd {empty} && export GIT_DIR={git_dir} GIT_WORK_TREE={empty}"
                commands[key] = f"unset {' '.join(sorted(_IGNORED_VARIABLES))}; {start} || exit; {command}"
        return commands

    def working_on(self, folder: Path) -> Git:
        """Apply this repository's configuration to an agent's files, without running any of those files.

        Filters must still run, since they may encrypt.
        """
        settings = dict(self.filters)
        for key, command in self.config.items():
            if key.startswith("merge.") and key.endswith(".driver") and command != "true":
                settings[key] = "git merge-file %A %O %B"
            elif key.startswith("hook.") and key.endswith(".event"):
                settings[f"{key.removesuffix('.event')}.enabled"] = "false"
            elif key.startswith("filter.") and key.endswith(".required"):
                settings[key] = command or "true"
        return Git(folder, settings, GIT_DIR=str(self.git_dir), GIT_WORK_TREE=str(folder))

    def advance(self, branch: str, commit: str) -> bool:
        """Create or fast-forward a branch. Return False if it has diverged or is checked out."""
        ref = f"refs/heads/{branch}"
        if not os.path.exists(self.git_dir / ref):  # most likely a new branch
            with suppress(GitError):
                self("update-ref", "-m", "postroom: save", ref, commit, "")
                return True
        listed = self("for-each-ref", "--format=%(refname) %(objectname) %(worktreepath)", ref).split(" ", 2)
        old, worktree = listed[1:] if listed[0] == ref else ("", "")
        if old == commit:
            return True
        if old and (worktree or not self.contains(commit, old)):
            return False
        self("update-ref", "-m", "postroom: save", ref, commit, old)
        return True

    def is_checked_out(self, ref: str) -> bool:
        """Whether a branch is checked out in any worktree."""
        return bool(self("for-each-ref", "--format=%(worktreepath)", ref))


class EncryptedRepository(Repository):
    """A repository whose filtered files are checked out as they are stored. Only Git LFS still applies."""

    def working_on(self, folder: Path) -> Git:
        settings = {}
        for key in self.filters:
            section, _, kind = key.rpartition(".")
            if kind == "clean" or is_lfs(self.config[key]):
                continue
            if kind == "smudge":
                settings[key] = "cat"
            else:  # one process serves both directions
                settings[key] = ""
                settings[f"{section}.required"] = "false"
        return super().working_on(folder).configured(settings)


def is_lfs(command: str) -> bool:
    """Whether a filter's command is that of Git LFS."""
    return command.startswith(("git-lfs ", "git lfs "))


def parent_options(parents: Iterable[str]) -> list[str]:
    """Return the options with which `commit-tree` gets these parents."""
    options = []
    for parent in parents:
        options += ["-p", parent]
    return options


def parse_config(records: Iterable[str]) -> dict[str, str]:
    """Map the keys that `git config -z` has listed to their last values."""
    config = {}
    for record in records:
        key, _, value = record.partition("\n")
        config[key] = value
    return config


def _read_ends(errors: IO[bytes]) -> bytes:
    """Return the start and the end of git's error output. A server's reason comes first, and git's verdict last."""
    size = errors.seek(0, os.SEEK_END)
    errors.seek(0)
    start = errors.read(ERROR_BYTES)
    errors.seek(max(len(start), size - ERROR_BYTES))
    gap = b"\n[...]\n" if size > 2 * ERROR_BYTES else b""
    return start + gap + errors.read()


def _watch(process: subprocess.Popen[bytes], only_while: Callable[[], bool]) -> None:
    while process.returncode is None:
        if not only_while():
            _kill(process.pid)
            return
        time.sleep(WATCH_EVERY_S)


@contextmanager
def _open_unnamed(text: str) -> Iterator[IO[bytes]]:
    """Yield a temporary file with a text. On Linux it is in memory if the disk is full, so that git can free some."""

    def fill(file: IO[bytes]) -> IO[bytes]:
        file.write(os.fsencode(text))
        file.seek(0)
        return file

    with ExitStack() as stack:
        try:
            with ExitStack() as attempt:
                file = fill(attempt.enter_context(tempfile.TemporaryFile()))
                stack.push(attempt.pop_all())
        except OSError:
            if sys.platform != "linux":
                raise
            # Not os.memfd_create, which conda-forge's Python lacks.
            file = fill(stack.enter_context(tempfile.TemporaryFile(dir="/dev/shm")))
        yield file


def _kill(group: int) -> None:
    with suppress(ProcessLookupError, PermissionError):
        os.killpg(group, signal.SIGKILL)
