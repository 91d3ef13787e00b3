"""Run git with a deadline, and without the hooks and helpers that an agent could have written."""

import os
import shlex
import signal
import subprocess
import tempfile
import threading
from collections.abc import Iterable
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import IO, Self

TIMEOUT_S = 600.0
FETCH_TIMEOUT_S = 120.0
ERROR_BYTES = 1000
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


class Git:
    """Git commands in one folder, with extra settings and environment variables."""

    def __init__(self, folder: str | Path, settings: dict[str, str] | None = None, /, **variables: str) -> None:
        self.folder = Path(folder)
        self._settings = settings or {}
        self._variables = variables

    def using(self, **variables: str) -> "Git":
        return Git(self.folder, self._settings, **self._variables | variables)

    def configured(self, settings: dict[str, str]) -> Self:
        return type(self)(self.folder, self._settings | settings, **self._variables)

    def by(self, author: str) -> "Git":
        """Commit under an agent's name."""
        email = author + DOMAIN
        return self.using(
            GIT_AUTHOR_NAME=author, GIT_AUTHOR_EMAIL=email, GIT_COMMITTER_NAME=author, GIT_COMMITTER_EMAIL=email
        )

    def __call__(self, *arguments: str, stdin: str = "", timeout_s: float = TIMEOUT_S) -> str:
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
        self, *arguments: str, stdin: str = "", timeout_s: float = TIMEOUT_S, limit: int = -1, ok: Iterable[int] = (0,)
    ) -> bytes:
        """Return the raw output, and stop git after `limit` bytes."""
        with tempfile.TemporaryFile() as source, tempfile.TemporaryFile() as errors:
            source.write(os.fsencode(stdin))
            source.seek(0)
            with subprocess.Popen(
                ["git", "-C", self.folder, *arguments],
                env=self._environment(),
                stdin=source,
                stdout=subprocess.PIPE,
                stderr=errors,
                start_new_session=True,
            ) as process:
                assert process.stdout
                deadline = threading.Timer(timeout_s, _kill, [process.pid])
                deadline.start()
                try:
                    output: bytes = process.stdout.read(limit)
                    if len(output) == limit or process.wait() in ok:
                        return output
                finally:
                    deadline.cancel()
                    if process.poll() is None:
                        _kill(process.pid)
            if process.returncode == -signal.SIGKILL:
                raise GitError(f"git {arguments[0]} did not finish within {timeout_s:g} s")
            raise GitError(f"git {arguments[0]}: {_read_ends(errors).decode(errors='replace').strip()}")

    def resolve(self, revision: str) -> str:
        """Return the id of a commit, or "" if there is none."""
        return self.query("rev-parse", "--quiet", "--verify", "--end-of-options", f"{revision}^{{commit}}")

    def contains(self, commit: str, ancestor: str) -> bool:
        return commit == ancestor or not self("rev-list", "-1", ancestor, f"^{commit}", "--")

    def refs(self, *patterns: str) -> dict[str, str]:
        """Map full ref names to object ids."""
        lines = self("for-each-ref", "--format=%(refname) %(objectname)", *patterns).split("\n")
        return dict(line.split(" ") for line in lines if line)

    def commit(self, tree: str, parents: Iterable[str], message: str) -> str:
        """Create a commit without moving any ref."""
        options = [word for parent in dict.fromkeys(parents) if parent for word in ("-p", parent)]
        return self("commit-tree", *options, f"{tree}^{{tree}}", stdin=message.replace("\0", "") + "\n")

    def _environment(self) -> dict[str, str]:
        variables = {name: value for name, value in os.environ.items() if name not in _IGNORED_VARIABLES}
        variables |= {"GIT_TERMINAL_PROMPT": "0", "GIT_LITERAL_PATHSPECS": "1", **self._variables}
        first = int(variables.get("GIT_CONFIG_COUNT") or 0)
        for number, (key, value) in enumerate((_SETTINGS | self._settings).items(), first):
            variables |= {f"GIT_CONFIG_KEY_{number}": key, f"GIT_CONFIG_VALUE_{number}": value}
            variables["GIT_CONFIG_COUNT"] = str(number + 1)
        return variables


class Repository(Git):
    """A repository that a sandboxed agent cannot write to, so its configuration is trusted."""

    @property
    def has_credentials(self) -> bool:
        """Whether its commands carry a forge's token."""
        return "GIT_CONFIG_COUNT" in self._variables

    @cached_property
    def git_dir(self) -> Path:
        return Path(self("rev-parse", "--path-format=absolute", "--git-common-dir"))

    @cached_property
    def config(self) -> dict[str, str]:
        """The user's settings. Git lists our own overrides last."""
        records = self.records("config", "--list")[: -len(_SETTINGS | self._settings)]
        return dict(record.partition("\n")[::2] for record in records)

    def is_set(self, key: str) -> bool:
        """Whether the user has turned a setting on. The key is in lower case."""
        return self.config.get(key, "no").lower() in ("", "true", "yes", "on", "1")

    def working_on(self, folder: Path) -> Git:
        """Apply this repository's configuration to an agent's files, without running any of those files.

        Filters must still run, since they may encrypt. They start in this repository, so a relative path names the
        user's copy of a script. Git LFS runs no scripts and needs the real folder.
        """
        settings = {}
        for key, command in self.config.items():
            if key.startswith("filter.") and key.endswith((".clean", ".smudge", ".process")):
                if command and not command.startswith(("git-lfs ", "git lfs ")):
                    settings[key] = f"cd {shlex.quote(str(self.folder.absolute()))} || exit; {command}"
            elif key.startswith("merge.") and key.endswith(".driver") and command != "true":
                settings[key] = "git merge-file %A %O %B"
        return Git(folder, settings, GIT_DIR=str(self.git_dir), GIT_WORK_TREE=str(folder))

    def advance(self, branch: str, commit: str) -> bool:
        """Create or fast-forward a branch. Return False if it has diverged or is checked out."""
        ref = f"refs/heads/{branch}"
        old = self.resolve(ref)
        if old == commit:
            return True
        if old and (not self.contains(commit, old) or self("for-each-ref", "--format=%(worktreepath)", ref)):
            return False
        self("update-ref", "-m", "postroom: save", ref, commit, old)
        return True


def _read_ends(errors: IO[bytes]) -> bytes:
    """A server's reason comes first, and git's verdict last."""
    size = errors.seek(0, os.SEEK_END)
    errors.seek(0)
    start = errors.read(ERROR_BYTES)
    errors.seek(max(len(start), size - ERROR_BYTES))
    return start + (b"\n[...]\n" if size > 2 * ERROR_BYTES else b"") + errors.read()


def _kill(group: int) -> None:
    with suppress(ProcessLookupError, PermissionError):
        os.killpg(group, signal.SIGKILL)
