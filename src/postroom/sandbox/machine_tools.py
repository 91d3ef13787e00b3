"""Find the machine's own installation of a tool.

Only the tools listed here are looked for. A program with a package's name need not be that package, or all of it.
"""

import os
import shutil
from collections.abc import Iterator, Mapping
from glob import glob
from itertools import product
from pathlib import Path

from postroom.sandbox import toolchain

PROGRAMS = {
    "postgresql": ["initdb"],
    "redis": ["redis-server", "valkey-server"],
    "mysql": ["mariadbd", "mysqld"],
    "mongodb": ["mongod"],
    "gettext": ["msgfmt"],
    **{name: [name] for name in ("uv", "poetry", "pdm", "pnpm", "yarn", "bun", "go", "ruby", "make", "pkg-config")},
}
"""The programs that show an installation."""
_FOLDERS = {
    "postgresql": ["/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin", "/usr/local/pgsql/bin"],
    "mysql": ["/usr/sbin", "/usr/libexec", "/usr/local/mysql/bin"],
}
"""Where they may be besides the PATH."""


def find(name: str, version: str, variables: Mapping[str, str]) -> Path | None:
    """Return the program of the first installation that has this version. Python and Node are in `toolchain.py`."""
    for program in _candidates(name, variables):
        if "corepack" in program.resolve().parts:  # which would only download the tool
            continue
        if version == "*" and program.parent.name != "shims":
            return program
        release = toolchain.read_version([str(program), "version" if name == "go" else "--version"], variables)
        if release and toolchain.matches(release, version):
            return program
    return None


def _candidates(name: str, variables: Mapping[str, str]) -> Iterator[Path]:
    """Yield the first program on the PATH, which hides later ones, and then those in the usual folders."""
    path = list(filter(os.path.isabs, variables.get("PATH", os.defpath).split(":")))
    others = [folder for pattern in _FOLDERS.get(name, ()) for folder in glob(pattern)]
    others.sort(key=toolchain.parse_version, reverse=True)
    for folders in (path, *([folder] for folder in others)):
        for folder, program in product(folders, PROGRAMS.get(name, ())):
            if file := shutil.which(program, path=folder):
                yield Path(file).resolve().with_name(program) if name == "postgresql" else Path(file)
                break
