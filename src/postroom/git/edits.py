"""Make a commit that differs from another in some files, without reading all files into an index."""

import os
import re
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

from postroom.core.scratch import ScratchFolder
from postroom.git import commit_cache
from postroom.git.listings import Listings
from postroom.git.objects import read_blobs
from postroom.git.repository import DOMAIN, Git

MAX_EDITED_BYTES = 16 * 1024 * 1024
_REF = "refs/postroom/unused"
"""`fast-import` needs a ref for a commit. It is reset at the end, and so is never written."""


def commit_with(git: Git, parent: str, entries: Mapping[str, str], message: str) -> str:
    """Return a child of `parent` with these entries, each "MODE ID" by its path. Mode 0 deletes a file."""
    deleted = {path for path, entry in entries.items() if entry.startswith("000000")}
    script = [
        f"commit {_REF}",
        "mark :1",
        f"committer postroom <postroom{DOMAIN}> now",
        f"data {len(os.fsencode(message)) + 1}",
        message,
        f"from {parent}",
        *(f"D {_quote(path)}" for path in deleted),  # first, since a folder may take a file's place
        *(f"M {entry} {_quote(path)}" for path, entry in entries.items() if path not in deleted),
        'ls ""',
        "",
        "get-mark :1",
        f"reset {_REF}",
        "",
    ]
    importer = git.configured({"core.ignoreCase": "false"})
    output = importer("fast-import", "--quiet", "--date-format=now", stdin="\n".join(script))
    tree_entry, commit = output.splitlines()
    commit_cache.add(commit, tree=tree_entry.split()[2], parents=[parent])
    return commit


def commit_edited(git: Git, parent: str, paths: Sequence[str], edit: Callable[[str, bytes], bytes]) -> str:
    """Return a child of `parent` in which files are edited. No branch has it, and links are skipped."""
    entries = Listings(git).entries(parent)
    files = [path for path in paths if entries[path].is_file]
    with ScratchFolder("edits") as scratch:
        copies = [Path(scratch, str(number)) for number in range(len(files))]
        contents = read_blobs(git, [entries[path].id for path in files], limit=MAX_EDITED_BYTES)
        for copy, path, content in zip(copies, files, contents, strict=True):
            copy.write_bytes(edit(path, content))
        blobs = git("hash-object", "-w", "--no-filters", "--stdin-paths", stdin="\n".join(map(str, copies))).split()
    edited = {path: f"{entries[path].mode} {blob}" for path, blob in zip(files, blobs, strict=True)}
    return commit_with(git, parent, edited, "Edit files")


def _quote(path: str) -> str:
    escaped = re.sub(r'["\\\n]', lambda match: f"\\{ord(match[0]):03o}", path)
    return f'"{escaped}"'
