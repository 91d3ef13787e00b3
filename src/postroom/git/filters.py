"""Store each filtered file as the user's git would: through its clean filter, and only once.

The agent's git may lack the filters, so it commits plain text, and checks out what is encrypted.
"""

import hashlib
import os
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from postroom.core.scratch import ScratchFolder
from postroom.core.text import some_of
from postroom.core.untrusted import UntrustedFolder
from postroom.git import objects
from postroom.git.raw_diff import read_raw_diff
from postroom.git.repository import Git, GitError, Repository, is_lfs

MAX_DECRYPTED_BYTES = 1024 * 1024
"""So much of each decrypted file is read."""
_ATTRIBUTES = ".gitattributes"
_PROBE = "Text that no filter has stored.\n"


class Filters:
    """The filters that the user has configured, and the paths to which attributes assign them."""

    def __init__(self, source: Repository) -> None:
        self._source = source
        commands = {key: source.config[key] for key in source.filters}
        self.names = {_name(key) for key in commands if not key.endswith(".smudge")}
        self.lfs = {_name(key) for key, command in commands.items() if is_lfs(command)}
        restoring = {_name(key) for key, command in commands.items() if not key.endswith(".clean") and command != "cat"}
        self._decrypting = restoring - self.lfs

    def of(self, git: Git, paths: Collection[str], *, cached: bool = True) -> dict[str, str]:
        """Map the filtered ones of these paths to their filters, by the attributes in the index or else the folder."""
        if not (paths and self.names):
            return {}
        stdin = "".join(f"{path}\0" for path in paths)
        options = ["--cached"] if cached else []
        fields = git("check-attr", "-z", "--stdin", *options, "filter", stdin=stdin).split("\0")
        return {path: name for path, name in zip(fields[::3], fields[2::3], strict=False) if name in self.names}

    def at(self, commit: str, paths: Collection[str]) -> dict[str, str]:
        """Map the filtered ones of these paths to their filters, by the attributes of a commit."""
        if not (paths and self.names):
            return {}
        with self._index_of(commit) as git:
            return self.of(git, paths)

    def clean(self, git: Git, tree: str, *, saved: str, base: str) -> tuple[bool, str]:
        """Correct the entries of an index, whose `tree` follows the commit `saved`, from the files in the folder.

        Return whether the index was written, and a sentence for the agent if a filter cannot be applied.
        """
        changes = read_raw_diff(git, "diff-tree", "-r", saved, tree) if self.names else {}
        has_new_attributes = any(os.path.basename(path) == _ATTRIBUTES for path in changes)
        if not (has_new_attributes or self.of(git, changes)):
            return False, ""
        beyond_base = changes if base == saved else read_raw_diff(git, "diff-tree", "-r", base, tree)
        filtered = self.of(git, [path for path, change in beyond_base.items() if change.new.is_file])
        before = self.at(saved, filtered) if has_new_attributes else filtered
        in_base = self.at(base, filtered) if has_new_attributes or base != saved else filtered
        entries = []
        paths = []
        for path, name in filtered.items():
            has_same_filter = before.get(path) == name
            if has_same_filter and path not in changes:
                continue
            change = beyond_base[path]
            known = set()
            if has_same_filter:
                known.add(changes[path].old.id)
            if path in in_base:
                known.add(change.old.id)
            stored = "" if name in self.lfs else self._stored_form(git, path, like=change.new.id, known=known)
            # The entry has no file times, so that git reads the file again.
            entries.append(f"{change.new.mode} {stored or change.new.id}\t{path}\0")
            if not stored:
                paths.append(path)
        applied = self.of(git, paths, cached=False)
        if hidden := [path for path in paths if applied.get(path) != filtered[path]]:
            return False, f"A {_ATTRIBUTES} that is not saved changes the filter of {some_of(hidden)}. Undo that."
        if entries:
            git("update-index", "-z", "--index-info", stdin="".join(entries))
            git("update-index", "-z", "--remove", "--stdin", stdin="".join(f"{path}\0" for path in paths))
        return bool(entries), ""

    def are_touched(self, commit: str, *, known: Sequence[str], final: str) -> bool:
        """Whether a commit's new history changes a path that is filtered in the commit `final`."""
        if not self.names:
            return False
        options = ("-z", "--format=", "--name-only", "-c", "--root", "--no-renames", "--no-show-signature")
        listed = self._source("log", *options, "--ignore-missing", "--stdin", stdin=objects.revisions(commit, known))
        return bool(self.at(final, set(listed.split("\0")) - {""}))

    def lost(self, commits: Iterable[str]) -> dict[str, str]:
        """Return the files of the first of these commits that takes a filter away, with the filters they had."""
        if not self.names:
            return {}
        git = self._source.using(GIT_LITERAL_PATHSPECS="0")
        command = ("diff-tree", "--stdin", "-r", "-m", "-s", "--format=%H %P", "--", f":(glob)**/{_ATTRIBUTES}")
        output = git(*command, stdin="".join(f"{commit}\n" for commit in commits))
        for line in dict.fromkeys(output.splitlines()):
            commit, *parents = line.split()
            with self._index_of(commit) as indexed:
                paths = indexed.records("ls-files")
                now = self.of(indexed, paths)
            sides = [set(self.at(parent, paths).items()) for parent in parents]
            expected = set.intersection(*sides)
            if added := set.union(*sides) - expected:  # or removed, on one side of a merge
                fork = git.query("merge-base", "--octopus", *parents)
                expected |= added - set(self.at(fork, paths).items() if fork else ())
            if lost := dict(expected - set(now.items())):
                return lost
        return {}

    def decrypted(self, commit: str) -> Iterator[tuple[str, str]]:
        """Yield the paths of a commit's files whose filter hides their content, with the lines that it hides."""
        if not self._decrypting:
            return
        with self._index_of(commit) as git:
            entries = (record.split("\t", 1) for record in git.records("ls-files", "--stage"))
            ids = {path: entry.split()[1] for entry, path in entries if entry.startswith("100")}
            paths = [path for path, name in self.of(git, ids).items() if name in self._decrypting]
            if paths:
                git("checkout-index", "-z", "--stdin", stdin="\0".join(paths))
            for path in paths:
                plain = UntrustedFolder(git.folder).read(path, MAX_DECRYPTED_BYTES)
                stored = set(git.read("cat-file", "blob", ids[path], limit=2 * MAX_DECRYPTED_BYTES).splitlines())
                if lines := [line for line in plain.splitlines() if line not in stored]:
                    yield path, objects.as_text(b"\n".join(lines))

    @contextmanager
    def _index_of(self, commit: str) -> Iterator[Git]:
        """Yield a git with an empty folder, whose index has the files of a commit."""
        with ScratchFolder("filters") as scratch:
            folder = Path(scratch, "files")
            folder.mkdir()
            git = self._source.working_on(folder).using(GIT_INDEX_FILE=f"{scratch}/index")
            git("read-tree", commit)
            yield git

    def _stored_form(self, git: Git, path: str, *, like: str, known: Collection[str]) -> str:
        """Return the id of a file's content if that has been through the filter already, or else ""."""
        work_tree = UntrustedFolder(git.folder)
        if not work_tree.is_file(path):
            return ""
        with work_tree.open(path) as content:
            size = os.fstat(content.fileno()).st_size
            header = hashlib.new("sha1" if len(like) == 40 else "sha256", b"blob %d\0" % size)
            id = hashlib.file_digest(content, lambda: header).hexdigest()
        if id in known:
            return id
        if not _survives(git, path, id):
            return ""
        probe = git("hash-object", "-w", "--stdin", stdin=_PROBE)
        return "" if _survives(git, path, probe) else id


def _survives(git: Git, path: str, blob: str) -> bool:
    """Whether a blob exists, and comes back unchanged from a checkout and a commit."""
    offline = git.using(GIT_NO_LAZY_FETCH="1")
    try:
        with offline.stream("cat-file", "--filters", f"--path={path}", blob) as plain:
            return git("hash-object", "--stdin", f"--path={path}", stdin=plain) == blob
    except GitError as error:
        if error.exit_code is None:  # a git that was killed has not answered, and the file might be saved unfiltered
            raise
        return False


def _name(key: str) -> str:
    return key.removeprefix("filter.").rpartition(".")[0]
