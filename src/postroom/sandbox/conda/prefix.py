"""A folder with a package and its dependencies, and the part of it that commands get to see first.

A dependency, such as OpenSSL or another Python, must not replace the machine's own in a project's commands.
"""

import hashlib
import json
import shlex
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from postroom.core.files import write_atomically
from postroom.sandbox.toolchain import write_launcher

VIEW = "postroom"
"""The subfolder with the programs, headers and libraries of only the named packages."""
MANIFEST = "postroom.json"
"""Is written last. A folder without it is not installed."""


@dataclass(frozen=True, kw_only=True)
class Prefix:
    """A complete installation."""

    path: Path
    versions: dict[str, str]
    """Of the packages that were named."""
    digest: str
    """Identifies the builds of all its packages."""
    variables: dict[str, str]

    @classmethod
    def read(cls, path: Path) -> "Prefix":
        return cls(path=path, **json.loads((path / MANIFEST).read_text()))

    @property
    def programs(self) -> Path:
        return self.path / VIEW / "bin"

    @property
    def has_libraries(self) -> bool:
        return (self.path / VIEW / "lib").exists()

    def activate(self, variables: dict[str, str]) -> dict[str, str]:
        """Return the variables with which shells, compilers and linkers find the packages."""
        view = self.path / VIEW
        result = variables | self.variables
        result["PATH"] = f"{self.programs}:{variables['PATH']}:{self.path / 'bin'}"

        def prepend(name: str, value: object, separator: str = ":") -> None:
            result[name] = f"{value}{separator}{result[name]}" if result.get(name) else str(value)

        if (view / "include").exists():
            prepend("CPATH", view / "include")
        if (view / "lib/pkgconfig").exists():
            prepend("PKG_CONFIG_PATH", self.path / "lib/pkgconfig")
        if self.has_libraries:
            prepend("LIBRARY_PATH", view / "lib")
            prepend("CMAKE_PREFIX_PATH", view)
            prepend("LD_RUN_PATH", self.path / "lib")
            prepend("LDFLAGS", shlex.quote(f"-Wl,-rpath,{self.path / 'lib'}"), " ")
        return result


def complete(path: Path, names: Collection[str], *, certificates: str | None) -> Prefix:
    """Add the view and the manifest to a folder that micromamba has filled."""
    files = sorted(path.glob("conda-meta/*.json"))
    records = [json.loads(file.read_bytes()) for file in files]
    versions = {record["name"]: record["version"] for record in records if record["name"] in names}
    # conda-forge splits a project into packages of one version, such as gettext and gettext-tools.
    own_files = [file for record in records if record["version"] in versions.values() for file in record["files"]]
    _write_view(path, own_files)

    bundle = path / "ssl/cacert.pem"
    if certificates and bundle.exists():  # it lacks the authority of a company's proxy
        bundle.unlink()
        bundle.symlink_to(certificates)
    manifest = {
        "versions": versions,
        "digest": hashlib.sha256(" ".join(file.name for file in files).encode()).hexdigest(),
        "variables": {"JAVA_HOME": str(path / "lib/jvm")} if "openjdk" in names else {},
    }
    write_atomically(path / MANIFEST, json.dumps(manifest), durable=True)
    return Prefix.read(path)


def _write_view(path: Path, files: list[str]) -> None:
    view = path / VIEW
    view.mkdir()
    entries = {tuple(file.split("/")[:2]) for file in files if "/" in file}
    for folder, name in entries:
        target = path / folder / name
        if folder in ("bin", "sbin"):
            (view / "bin").mkdir(exist_ok=True)
            write_launcher(view / "bin" / name, [str(target)])
        elif folder == "include" or (folder == "lib" and name.startswith(("lib", "pkgconfig"))):
            (view / folder).mkdir(exist_ok=True)
            (view / folder / name).symlink_to(target)
