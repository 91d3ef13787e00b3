"""Search unpublished commits for secrets. No result holds the value that was found."""

import os
import shutil
import signal
import subprocess
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import groupby, islice
from tempfile import TemporaryFile
from typing import NamedTuple

from postroom.core.redaction import Redactor, find_in_file, is_placeholder
from postroom.core.scratch import ScratchFolder
from postroom.git import lfs, objects
from postroom.git.filters import Filters
from postroom.git.repository import GitError, Repository
from postroom.sandbox.secret_files import MAX_VALUES

SCANNER_TIMEOUT_S = 120
MAX_REPORT = 4000
MAX_FOUND = 20_000
"""With more matches, the search ends, and that is a finding."""
SAMPLE_LINES = 100
SAMPLE_WIDTH = 200


class Leak(NamedTuple):
    """A secret in a commit."""

    what: str
    """As in "a GitHub token in .env"."""
    report: str = ""
    """The output of the user's scanner, which is only for the agent."""
    object_id: str = ""
    """The file, folder or commit in which a value was found."""


class _Samples:
    """The longest lines of the decrypted files, by which a copy of such a file is recognized."""

    def __init__(self) -> None:
        self._origins: dict[str, set[tuple[str, int]]] = {}
        """For each line, the paths of the files that have it, each with the number of its samples."""

    def add(self, path: str, text: str) -> None:
        lines = sorted(_lines(text), key=lambda line: (-len(line), line))[:SAMPLE_LINES]
        for line in lines:
            self._origins.setdefault(line, set()).add((path, len(lines)))

    def lines_in(self, text: str) -> set[str]:
        if not self._origins:
            return set()
        return _lines(text) & self._origins.keys()

    def copied_files(self, lines: set[str]) -> Iterator[tuple[str, list[str]]]:
        """Yield the files that have most of their samples among these lines, each with those samples."""
        by_origin = defaultdict(list)
        for line in lines:
            for origin in self._origins[line]:
                by_origin[origin].append(line)
        for (path, total), copied in by_origin.items():
            if len(copied) > total / 2:
                yield path, copied


@dataclass(frozen=True, kw_only=True)
class Search:
    """Searches commits for known secrets and for patterns, and runs the user's scanner."""

    secrets: Collection[str] = field(default=(), repr=False)
    """The values, or a mapping of them to their sources. The search reads the decrypted files itself."""
    scanner: str = ""
    """A shell command that reads patches, and fails if they have a secret."""

    def find(self, git: Repository, commit: str, *, published: Sequence[str]) -> list[Leak]:
        """Search every new file and message. A value that the published files have already is no leak."""
        filters = Filters(git)
        redactor = Redactor(self.secrets)
        values, samples = _read_decrypted(filters, [commit, *published])
        redactor.learn(values)

        matches: set[tuple[str, str]] = set()
        commits = []
        object_ids: dict[str, str] = {}
        new_parts = objects.read_new(git, commit, published=published)
        for (id, kind, path), parts in groupby(new_parts, lambda part: (part.id, part.kind, part.path)):
            if kind == "commit":
                commits.append(id)
            place = {"commit": "a commit message", "tree": "a file name"}.get(kind, path)
            found: set[tuple[str, str]] = set()
            sampled: set[str] = set()
            for text in _texts(git, parts):
                if len(matches) + len(found) <= MAX_FOUND:
                    found |= {(value, f"{what} in {place}") for what, value in redactor.find(text)}
                    sampled |= samples.lines_in(text)
            for origin, lines in samples.copied_files(sampled):
                found |= {(line, f"the decrypted content of {origin} in {place}") for line in lines}
            matches |= found
            object_ids |= {redactor.text(what): id for what in {what for _, what in found}}

        new = _unpublished(git, {value for value, _ in matches if not is_placeholder(value)}, published)
        leaks = {what for value, what in matches if value in new}
        if len(matches) > MAX_FOUND:
            leaks.add(f"more than {MAX_FOUND:,} possible secrets")
        leaks |= {f"{path} without its filter {name}" for path, name in filters.lost(reversed(commits)).items()}
        scanned = self._scan(git, commit, published) if self.scanner else []
        descriptions = sorted(set(map(redactor.text, leaks)))
        return [Leak(what, object_id=object_ids.get(what, "")) for what in descriptions] + scanned

    def _scan(self, git: Repository, commit: str, published: Sequence[str]) -> list[Leak]:
        """Start the scanner in an empty folder, where no file of the agent can configure it."""
        options = ("--patch", "--cc", "--text", "--no-ext-diff", "--no-textconv", "--no-color", "--format=%B")
        with ScratchFolder("leaks") as folder, TemporaryFile() as patches, TemporaryFile() as report:
            revisions = objects.revisions(commit, published)
            with git.stream("log", *options, "--ignore-missing", "--stdin", stdin=revisions) as output:
                shutil.copyfileobj(output, patches)
            patches.seek(0)
            scanner = subprocess.Popen(
                ["/bin/sh", "-c", self.scanner],
                cwd=folder,
                stdin=patches,
                stdout=report,
                stderr=report,
                start_new_session=True,
            )
            try:
                scanner.wait(SCANNER_TIMEOUT_S)
            except subprocess.TimeoutExpired:
                os.killpg(scanner.pid, signal.SIGKILL)
                scanner.wait()
                return [Leak(f"no answer from `secret_scanner` within {SCANNER_TIMEOUT_S} s")]
            report.seek(0)
            what = f"an objection of `secret_scanner` (exit code {scanner.returncode})"
            return [Leak(what, report.read(MAX_REPORT).decode(errors="replace"))] if scanner.returncode else []


def _read_decrypted(filters: Filters, commits: Sequence[str]) -> tuple[dict[str, str], _Samples]:
    """Return the secrets in the decrypted files of these commits, and samples of those files."""
    values: dict[str, str] = {}
    samples = _Samples()
    for commit in dict.fromkeys(commits):
        for path, text in filters.decrypted(commit):
            values.update(islice(find_in_file(path, text, is_confidential=True).items(), MAX_VALUES))
            samples.add(path, text)
    return values, samples


def _texts(git: Repository, parts: Iterable[objects.ObjectPart]) -> Iterator[str]:
    """Yield the text of an object and, for a pointer of Git LFS, of the file that it stands for."""
    for part in parts:
        yield objects.as_text(part.content)
        if id := lfs.pointed_to(part.content):
            yield from map(objects.as_text, lfs.read(git, id))


def _lines(text: str) -> set[str]:
    """Return the lines by which a file is recognized. Brackets and the like say nothing."""
    lines = (line.strip()[:SAMPLE_WIDTH] for line in text.splitlines())
    return {line for line in lines if len(line) > 3}


def _unpublished(git: Repository, values: set[str], published: Sequence[str]) -> set[str]:
    """Return the values that no published file has. Of two that overlap, git shows only one at a time."""
    options = ("--text", "-ohF", "--no-color", "--no-line-number", "--no-column", "-f", "-")
    with suppress(GitError):  # a partial clone may lack the files
        while values and published:
            with git.stream("grep", *options, *published, "--", stdin="\n".join(values), ok=(0, 1)) as output:
                old = {line[:-1].decode(errors="replace") for line in output} & values
            if not old:
                break
            values = values - old
    return values
