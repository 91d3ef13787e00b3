"""Keep a change from instructing its reviewer: agent programs load some files of a checkout as their user's word."""

import os
import posixpath
import re
from collections.abc import Collection, Mapping
from fnmatch import translate

from postroom.checking.inventory import parents
from postroom.core.untrusted import UntrustedFolder
from postroom.git.listings import Listings, TreeEntry
from postroom.git.objects import read_blobs
from postroom.git.repository import Git
from postroom.known_programs import KNOWN_PROGRAMS
from postroom.sandbox.shell import Shell

MAX_BYTES = 16 * 1024 * 1024
_NAMES = [name for program in KNOWN_PROGRAMS for name in program.project_files]
_LOADED = re.compile(f"(.*/)?({'|'.join(map(re.escape, _NAMES))})(/.*)?", re.IGNORECASE | re.DOTALL)
_IMPORT = re.compile(r"(?:(?<!\S)@|\{file:)((?:\\ |[^\s}])+)")
"""`@docs/style.md` in Markdown, and `{file:style.txt}` in the settings of opencode."""
_MARKDOWN_NAME = re.compile(r"[\w./*-]+\.mdc?\b")
"""In a settings file, this may name further instructions, also by a glob."""


def restore(shell: Shell, git: Git, *, base: str, commit: str) -> bool:
    """Give a checkout of `commit` the instruction files of `base`. Return whether the commit has other ones.

    That includes what its setup has written. The user's `copy` files stay.
    """
    listings = Listings(git)
    files = UntrustedFolder(shell.area.root)
    on_base = {path: entry for path, entry in listings.entries(base).items() if not entry.is_submodule}
    tracked = listings.files(commit)
    changed = listings.changed(base, commit)
    kept = {posixpath.normpath(path) for path in shell.isolation.config.copy}
    kept |= listings.entries(commit).keys() - tracked - changed  # the base's submodules
    folders = {"", *parents(tracked | kept)}
    present = {posixpath.join(folder, name) for folder in folders for name in files.entries(folder)}
    paths = _find_loaded(git, on_base, (present - folders - kept) | on_base.keys())

    for path in paths - on_base.keys():
        files.delete(path)
    for path, content in _read(git, on_base, paths).items():
        if not on_base[path].is_file:
            files.delete(path)
            files.make_folder(posixpath.dirname(path))
            os.symlink(content, os.fsencode(files.root / path))
        elif not (files.is_file(path) and files.read(path, MAX_BYTES) == content):
            files.delete(path)
            files.write(path, content, int(on_base[path].mode, 8) & 0o777)
    return not paths.isdisjoint(changed)


def _find_loaded(git: Git, on_base: Mapping[str, TreeEntry], paths: set[str]) -> set[str]:
    """Return those of `paths` that a program may load, also because a loaded file of the base refers to them."""
    loaded: set[str] = set()
    new = set(filter(_LOADED.fullmatch, paths))
    while new:
        loaded |= new
        globs = []
        for path, content in _read(git, on_base, new).items():
            globs += _list_references(path, on_base[path], content.decode(errors="replace"))
        referred = re.compile("|".join(map(translate, globs)))
        new = set(filter(referred.fullmatch, paths - loaded))
    return loaded


def _list_references(path: str, entry: TreeEntry, text: str) -> list[str]:
    """Return globs for the files that are loaded with one of the base."""

    def resolve(reference: str) -> str:
        return posixpath.normpath(posixpath.join(posixpath.dirname(path), reference))

    if not entry.is_file:
        return [resolve(text), f"{resolve(text)}/*"]
    globs = [resolve(name.replace("\\ ", " ").rstrip(".,;:)")) for name in _IMPORT.findall(text) if "*" not in name]
    if path.endswith((".json", ".jsonc", ".toml")):
        for name in _MARKDOWN_NAME.findall(text):
            glob = posixpath.normpath(name).replace("**/", "*")
            globs += [glob, f"*/{glob}"]
    return globs


def _read(git: Git, on_base: Mapping[str, TreeEntry], paths: Collection[str]) -> dict[str, bytes]:
    existing = sorted(on_base.keys() & paths)
    contents = read_blobs(git, [on_base[path].id for path in existing], limit=MAX_BYTES)
    return dict(zip(existing, contents, strict=True))
