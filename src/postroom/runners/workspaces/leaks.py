"""Search unpublished commits for secrets. No result holds the value that was found."""

import os
import signal
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from tempfile import TemporaryDirectory, TemporaryFile
from typing import NamedTuple

from postroom.runners.redaction import Redactor
from postroom.runners.workspaces import lfs, objects
from postroom.runners.workspaces.git import GitError, Repository

SCANNER_TIMEOUT_S = 120
MAX_REPORT = 4000
MAX_COMPARED = 100
"""So many values are looked for in the published files. Further ones count as new."""


class Leak(NamedTuple):
    what: str
    """As in "a GitHub token in .env"."""
    report: str = ""
    """The output of the user's scanner, which is only for the agent."""


@dataclass(frozen=True, kw_only=True)
class Search:
    secrets: Sequence[str] = field(default=(), repr=False)
    scanner: str = ""
    """A shell command that reads patches, and fails if they have a secret."""

    def find(self, git: Repository, commit: str, *, published: Sequence[str]) -> list[Leak]:
        """Search every new file and message. A value that the published files have already is no leak."""
        redactor, places = Redactor(self.secrets), dict[str, list[Leak]]()
        for place, content in _read_texts(git, commit, published):
            for kind, value in redactor.find(content.replace(b"\0", b"").decode(errors="replace")):  # also UTF-16
                places.setdefault(value, []).append(Leak(f"{kind} in {redactor.text(place)}"))
        old = {value for value in list(places)[:MAX_COMPARED] if _is_published(git, value, published)}
        leaks = {leak for value in places.keys() - old for leak in places[value]}
        return sorted(leaks) + (self._scan(git, commit, published) if self.scanner else [])

    def _scan(self, git: Repository, commit: str, published: Sequence[str]) -> list[Leak]:
        """Start the scanner in an empty folder, where no file of the agent can configure it."""
        options = ("--patch", "--cc", "--text", "--no-ext-diff", "--no-textconv", "--no-color", "--format=%B")
        patches = git.read("log", *options, "--ignore-missing", "--stdin", stdin=objects.revisions(commit, published))
        with TemporaryDirectory() as folder, TemporaryFile() as report:
            scanner = subprocess.Popen(
                ["/bin/sh", "-c", self.scanner],
                cwd=folder,
                stdin=subprocess.PIPE,
                stdout=report,
                stderr=report,
                start_new_session=True,
            )
            try:
                scanner.communicate(patches, timeout=SCANNER_TIMEOUT_S)
            except subprocess.TimeoutExpired:
                os.killpg(scanner.pid, signal.SIGKILL)
                scanner.wait()
                return [Leak(f"no answer from `secret_scanner` within {SCANNER_TIMEOUT_S} s")]
            report.seek(0)
            what = f"an objection of `secret_scanner` (exit code {scanner.returncode})"
            return [Leak(what, report.read(MAX_REPORT).decode(errors="replace"))] if scanner.returncode else []


def _read_texts(git: Repository, commit: str, published: Sequence[str]) -> Iterator[tuple[str, bytes]]:
    for each in objects.read_new(git, commit, published=published):
        yield {"commit": "a commit message", "tree": "a file name"}.get(each.kind, each.path), each.content
        if id := lfs.pointed_to(each.content):
            yield from ((each.path, part) for part in lfs.read(git, id))


def _is_published(git: Repository, value: str, published: Sequence[str]) -> bool:
    with suppress(GitError):  # a partial clone may lack the files
        return bool(published and git.read("grep", "-lF", "-f", "-", *published, "--", stdin=value, ok=(0, 1)))
    return False
