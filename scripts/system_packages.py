"""The system packages that tests and benchmarks need, and their installation. Uses only the standard library."""

import argparse
import os
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterable
from dataclasses import dataclass
from glob import glob

INSTALL_TIMEOUT_S = 900
CONDA_ROOT = os.path.expanduser("~/.cache/postroom-tests")


@dataclass(frozen=True, kw_only=True)
class Package:
    """A Debian or conda-forge package, and the program that shows whether it is installed."""

    name: str
    program: str
    directories: str = ""
    """A glob pattern of where Debian puts the program, if that is not on a user's PATH."""
    daemon: str = ""
    """The system service that Debian starts at the installation. Tests start servers of their own."""
    conda_version: str = ""
    """For a program that Debian lacks: the version to install from conda-forge, under CONDA_ROOT."""
    newer_of: str = ""
    """The name on conda-forge, if this is a newer version of a program that the machine has too."""

    @property
    def conda_name(self) -> str:
        return self.newer_of or self.name

    @property
    def conda_prefix(self) -> str:
        return f"{CONDA_ROOT}/{self.conda_name}-{self.conda_version}"

    def find(self) -> str | None:
        """Return the program's path, or None if it is missing."""
        if self.conda_version:
            installed = shutil.which(self.program, path=f"{self.conda_prefix}/bin")
            return installed if self.newer_of else installed or shutil.which(self.program)
        fallback = os.pathsep.join(sorted(glob(self.directories), reverse=True))
        return shutil.which(self.program) or shutil.which(self.program, path=fallback)


PACKAGES = [
    Package(name="actionlint", program="actionlint", conda_version="1.7"),
    Package(name="bubblewrap", program="bwrap"),
    Package(name="caddy", program="caddy", conda_version="2.11"),
    Package(name="cargo", program="cargo"),
    Package(name="chromium", program="chromium"),
    Package(name="curl", program="curl"),
    Package(name="gcc", program="cc"),
    Package(name="git", program="git"),
    Package(name="git-crypt", program="git-crypt"),
    Package(name="git-lfs", program="git-lfs"),
    Package(name="git-newest", program="git", conda_version="2.56", newer_of="git"),
    Package(name="gitea", program="gitea", conda_version="1.25.5"),
    Package(name="golang-go", program="go"),
    Package(name="mariadb-server", program="mariadbd", directories="/usr/sbin", daemon="mariadb"),
    Package(name="micromamba", program="micromamba", conda_version="2.9"),
    Package(name="nodejs", program="node"),
    Package(name="npm", program="npm"),
    Package(name="ntfy", program="ntfy", conda_version="2.21"),
    Package(name="openssh-client", program="ssh-keygen"),
    Package(name="pgbouncer", program="pgbouncer", directories="/usr/sbin"),
    Package(name="postgresql", program="initdb", directories="/usr/lib/postgresql/*/bin"),
    Package(name="pre-commit", program="pre-commit"),
    Package(name="procps", program="ps"),
    Package(name="redis-server", program="redis-server", daemon="redis-server"),
    Package(name="strace", program="strace"),
    Package(name="tmux", program="tmux"),
]


def lookup(name: str) -> Package:
    """Return a package by its own name or its program's."""
    for package in PACKAGES:
        if name in (package.name, package.program):
            return package
    raise LookupError(f"add {name} to PACKAGES in scripts/system_packages.py")


def in_ci() -> bool:
    return os.environ.get("CI", "").lower() not in ("", "0", "false")


def missing(packages: Iterable[Package]) -> list[str]:
    return [package.name for package in packages if not package.find()]


def install_command(names: Iterable[str]) -> str:
    """Return the command to suggest to the user."""
    debian, conda = _by_source(names)
    apt = [f"{'sudo ' if os.geteuid() else ''}apt-get install {' '.join(debian)}"] if debian else []
    return " && ".join([*apt, *map(shlex.join, conda)])


def _by_source(names: Iterable[str]) -> tuple[list[str], list[list[str]]]:
    """Return the names of the Debian packages, and a command that installs each of the others."""
    wanted = set(names)
    conda = [package for package in PACKAGES if package.conda_version and package.name in wanted]
    create = ["micromamba", "create", "-y", "--override-channels", "-c", "conda-forge", "-p"]
    commands = [[*create, package.conda_prefix, f"{package.conda_name}={package.conda_version}"] for package in conda]
    return sorted(wanted - {package.name for package in conda}), commands


def install(names: list[str]) -> None:
    """Install packages if their installer exists and needs no password. The caller checks what is still missing."""
    debian, conda = _by_source(names)
    if debian:
        _install_debian(debian)
    for command in conda if shutil.which("micromamba") else ():
        print(f"Installing from conda-forge: {command[-1]}", flush=True)
        _succeeds(command)


def _install_debian(names: list[str]) -> None:
    sudo = ["sudo", "-n"] if os.geteuid() else []
    if not shutil.which("apt-get") or (sudo and not _succeeds([*sudo, "true"], quiet=True)):
        return
    print(f"Installing system packages: {' '.join(names)}", flush=True)
    apt = [*sudo, "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"]
    _succeeds([*apt, "update"])
    command = [*apt, "install", "-y", "--no-install-recommends"]
    if not _succeeds([*command, *names]) and len(names) > 1:
        for name in names:  # one unavailable package makes apt-get install none
            _succeeds([*command, name])
    for daemon in (package.daemon for package in PACKAGES if package.daemon and package.name in names):
        if not _succeeds([*sudo, "systemctl", "disable", "--now", daemon], quiet=True):
            _succeeds([*sudo, "service", daemon, "stop"], quiet=True)


def _succeeds(command: list[str], *, quiet: bool = False) -> bool:
    null = subprocess.DEVNULL
    try:
        subprocess.check_call(
            command, stdin=null, stdout=null, stderr=null if quiet else None, timeout=INSTALL_TIMEOUT_S
        )
    except (FileNotFoundError, subprocess.SubprocessError):
        return False
    return True


def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser(description="Install missing system packages, where no password is needed.")
    parser.add_argument("packages", nargs="*", type=lookup, default=PACKAGES, help="default: all")
    parser.add_argument(
        "--optional", action="store_true", help="succeed even if packages are still missing, except in CI"
    )
    options = parser.parse_args(arguments)
    if names := missing(options.packages):
        install(names)
    if (names := missing(options.packages)) and (in_ci() or not options.optional):
        sys.exit(f"System packages are missing. On Debian and Ubuntu: {install_command(names)}")


if __name__ == "__main__":
    main(sys.argv[1:])
