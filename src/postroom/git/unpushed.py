"""Find the commits of submodules that a change points to, and that a recursive clone could not get."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from postroom.core.scratch import ScratchFolder
from postroom.git.raw_diff import read_raw_diff
from postroom.git.remotes import default_remote, fetch
from postroom.git.repository import Git, Repository
from postroom.git.submodules import absolute_url, declared_urls, source_of

ASK_TIMEOUT_S = 30.0


class UnpushedCommit(NamedTuple):
    """The commit of the submodule at `path`."""

    path: str
    commit: str
    folder: Path | None
    """The repository on this machine that has it, if any."""
    remote: str
    """A remote of that repository, or a URL without credentials."""


def find_unpushed(parent: Repository, base: str, head: str) -> Iterator[UnpushedCommit]:
    """Search the submodules that differ between two commits, also nested ones. No URL comes from `head`."""
    urls = declared_urls(parent, base)
    parent_url = parent.config.get(f"remote.{default_remote(parent)}.url", str(parent.folder))
    for path, change in read_raw_diff(parent, "diff-tree", "-r", "--ignore-submodules=none", base, head).items():
        if not change.new.is_submodule:
            continue
        commit = change.new.id
        source = source_of(parent, path)
        is_here = bool(source.resolve(commit))
        remote = default_remote(source)
        url = source.config[f"remote.{remote}.url"] if remote else absolute_url(urls.get(path, ""), parent_url)
        if not (is_here or url):  # a new submodule, which nobody has checked out here
            continue
        if not ((is_here and _was_fetched(source, commit, remote or "origin")) or _can_fetch(source, url, commit)):
            destination = remote or re.sub(r"://[^/\s]*@", "://", url) or "origin"
            yield UnpushedCommit(path, commit, source.folder if is_here else None, destination)
        if is_here and change.old.is_submodule and source.resolve(change.old.id):
            for inner in find_unpushed(source, change.old.id, commit):
                yield inner._replace(path=f"{path}/{inner.path}")


def _was_fetched(source: Repository, commit: str, remote: str) -> bool:
    """Whether a known branch of the remote has the commit, or a shallow clone begins with it."""
    shallow = source.git_dir / "shallow"
    if shallow.exists() and commit in shallow.read_text().split():
        return True
    return not source("rev-list", "-1", commit, "--not", f"--remotes={remote}", "--")


def _can_fetch(source: Repository, url: str, commit: str) -> bool:
    """Ask the remote as a clone would. Git asks for nothing that a repository has, so this needs an empty one."""
    if not url or url.startswith("-"):
        return False
    with ScratchFolder("submodule") as folder:
        object_format = source.config.get("extensions.objectformat", "sha1")
        Git(folder)("init", "--quiet", "--bare", "--template=", f"--object-format={object_format}")
        empty = Repository(folder, GIT_DIR=folder, GIT_PROTOCOL_FROM_USER="0")
        return not fetch(empty, url, "--depth=1", "--filter=tree:0", commit, timeout_s=ASK_TIMEOUT_S)
