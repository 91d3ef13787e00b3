"""Map local paths to a repository name that all its checkouts share, and to paths relative to its root.

The edit hook uses this before every edit, so it reads git's files instead of starting git.
"""

import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from postroom.core.files import decode
from postroom.core.machine import machine_id
from postroom.errors import Invalid

MAX_CONFIG_BYTES = 1024 * 1024
MAX_LOCAL_REMOTES = 5
"""How far a chain of local clones is followed. Two clones can be each other's origin."""

_URL = re.compile(r"(?:https?|ssh|git|git\+ssh)://(?:[^/]*@)?(\[[^]/]+\]|[^/:]+)(?::\d*)?/(.+)")
_SCP_URL = re.compile(r"(?:[^/@]+@)?([^/:@]+):(?!//)(.+)")
_SECTION = re.compile(r'\s*\[([\w.-]+)(?:\s+"(.*)")?\]')
_ENTRY = re.compile(r'\s*([\w-]+)\s*=\s*(?:"((?:\\.|[^"\\])*)"|([^#;]*))')


class Located(NamedTuple):
    """Paths relative to a repository's root. Folders end with a slash."""

    repository: str
    paths: list[str]


def locate(paths: Sequence[str], directory: str | Path = ".", repository: str | None = None) -> Located:
    """Resolve paths or globs as typed in `directory`; raise Invalid if they are in several repositories.

    With `repository`, the paths are already relative to its root.
    """
    if repository is not None:
        return Located(repository, list(paths))
    roots, relative = {}, []
    for typed in paths or ["."]:
        if not typed.strip() or "\0" in typed:
            raise Invalid(f"{typed!r} is not a path", field="paths")
        path = Path(os.path.realpath(Path(os.path.expanduser(directory), os.path.expanduser(typed.strip()))))
        root = find_root(path)
        roots[root] = typed
        relative.append(f"{path.relative_to(root)}{'/' if typed.strip().endswith('/') or os.path.isdir(path) else ''}")
    names = {repository_name(root): typed for root, typed in roots.items()}
    if len(names) > 1:
        first, second, *_ = names.values()
        raise Invalid(f"{first} and {second} are not in the same repository", field="paths")
    return Located(next(iter(names)), relative if paths else [])


def find_repository(directory: str, *, or_folder: bool) -> str:
    """Return the name of the repository that a folder is in. Outside git it is the folder's own, or empty."""
    root = find_root(Path(directory))
    if os.path.exists(root / ".git"):
        return repository_name(root)
    return f"{machine_id()}{directory}" if or_folder else ""


def repository_name(root: Path) -> str:
    """Return the name of a checkout or git directory: `postroom.repository`, its remote, or else `MACHINE/PATH`."""
    for _ in range(MAX_LOCAL_REMOTES):
        git_dir = find_common_dir(root)
        root = git_dir.parent if git_dir.name == ".git" else git_dir
        config = _read_config(git_dir / "config")
        if name := config.get("postroom.repository"):
            return canonical_name(name)
        remotes = (value for key, value in config.items() if key.startswith("remote.") and key.endswith(".url"))
        url = config.get("remote.origin.url") or next(remotes, "")
        if not url:
            break
        if canonical_name(url) != url:
            return canonical_name(url)
        root = root / url.removeprefix("file://")
    return f"{machine_id()}{root}"


def canonical_name(name: str) -> str:
    """Return a clone URL as `host/owner/name`, without credentials. Any other name is unchanged."""
    if url := _URL.fullmatch(name) or _SCP_URL.fullmatch(name):
        return f"{url[1].replace(':', '-')}/{url[2].strip('/').removesuffix('.git')}".lower()
    return name


def check_directory(directory: str) -> str:
    """Return a subfolder in its plain form; raise ValueError if it could lead out of the repository."""
    path = Path(directory.strip())
    if path.is_absolute() or {"..", ".git"} & set(path.parts) or "\0" in directory:
        raise ValueError("directory must be a relative path inside the repository")
    return "/".join(path.parts)


def find_root(path: Path) -> Path:
    """Return the nearest checkout. Files outside git belong to the file system's root."""
    return next((folder for folder in (path, *path.parents) if os.path.exists(folder / ".git")), Path("/"))


def find_common_dir(root: Path) -> Path:
    git_dir = root / ".git"
    if not os.path.isdir(git_dir):  # a worktree, a submodule or a bare repository
        git_dir = root / _read(git_dir).removeprefix("gitdir: ")
    return Path(os.path.realpath(git_dir / _read(git_dir / "commondir")))


def _read_config(file: Path) -> dict[str, str]:
    config: dict[str, str] = {}
    section = ""
    for line in _read(file).splitlines():
        if header := _SECTION.match(line):
            section = ".".join(filter(None, (header[1].lower(), header[2])))
        elif entry := _ENTRY.match(line):
            value = (entry[2] or entry[3] or "").strip()
            config.setdefault(f"{section}.{entry[1].lower()}", re.sub(r"\\(.)", r"\1", value))
    return config


def _read(file: Path) -> str:
    if not (os.path.isfile(file) and os.access(file, os.R_OK)):
        return ""
    with file.open("rb") as opened:
        return decode(opened.read(MAX_CONFIG_BYTES), errors="replace").replace("\0", "").strip()
