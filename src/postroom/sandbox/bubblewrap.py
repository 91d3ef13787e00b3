"""The command line of bubblewrap, and whether it can run here."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

from postroom.core.scratch import ScratchFolder
from postroom.sandbox.mounts import SYSTEM, outermost

PROBE_TIMEOUT_S = 10
NOBODY = 65534
"""The user that root is inside. Claude Code skips no permissions for root, and PostgreSQL does not start."""
_PROCESSORS = Path("/sys/devices/system/cpu")
"""MongoDB aborts without this."""
_CONTAINER_MARKS = ("/.dockerenv", "/run/.containerenv", "/run/secrets/kubernetes.io")
_CONTAINER_REMEDY = (
    "A container must be allowed to create user namespaces and to mount /proc. "
    "For Podman: --security-opt 'unmask=/proc/*', and with SELinux also --security-opt label=disable. For Docker: "
    "--security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined"
)
_REMEDIES = {
    "/proc/sys/kernel/apparmor_restrict_unprivileged_userns": (
        "1",
        "AppArmor restricts user namespaces. To give bubblewrap a profile that allows them, run: "
        "echo 'abi <abi/4.0>, profile bwrap {program} flags=(unconfined) {{ userns, }}' "
        "| sudo tee /etc/apparmor.d/bwrap && sudo apparmor_parser --replace /etc/apparmor.d/bwrap",
    ),
    "/proc/sys/kernel/unprivileged_userns_clone": ("0", "Run: sudo sysctl kernel.unprivileged_userns_clone=1"),
    "/proc/sys/user/max_user_namespaces": ("0", "Run: sudo sysctl user.max_user_namespaces=15000"),
}


class Mount(NamedTuple):
    """A place in the sandbox, and the option of bubblewrap that fills it."""

    place: Path
    option: list[str]


def command(
    *,
    folder: Path,
    read_only: Iterable[Path] = (),
    writable: Sequence[Path] = (),
    hidden: Iterable[Path] = (),
    others: Iterable[Mount] = (),
    may_be_root: bool = False,
) -> list[str]:
    """Return the prefix for a command that starts in `folder`. Each path is mounted at itself.

    `hidden` matters where a private place lies in one that is shown, such as settings in /etc.
    """
    words = [shutil.which("bwrap") or "bwrap", "--unshare-all", "--unshare-user", "--die-with-parent"]
    words += ["--cap-drop", "ALL", "--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp", "--tmpfs", "/var/tmp"]
    if os.getuid() == 0 and not may_be_root:
        words += ["--uid", str(NOBODY), "--gid", str(NOBODY)]
    hidden = list(hidden)
    read_only = _without_inner_links([*SYSTEM, _PROCESSORS, *read_only], hidden)
    shown = [*read_only, *writable]
    hidden = outermost(path for path in hidden if path.exists() and any(map(path.is_relative_to, shown)))
    mounts = list(others)
    mounts += [Mount(path, ["--tmpfs"] if path.is_dir() else ["--ro-bind", os.devnull]) for path in hidden]
    mounts += [Mount(path, ["--ro-bind-try", str(path)]) for path in dict.fromkeys(read_only)]
    mounts += [Mount(path, ["--dev-bind" if path.is_relative_to("/dev") else "--bind", str(path)]) for path in writable]
    for place, option in sorted(mounts, key=lambda mount: len(mount.place.parts)):
        words += [*option, str(place)]
    return [*words, "--chdir", str(folder)]


def _without_inner_links(paths: list[Path], hidden: list[Path]) -> list[Path]:
    """Replace a link that another mount shows already by its target. Bubblewrap refuses to mount on a link."""
    outer = set(outermost(paths))
    return [
        path if path in outer or any(map(path.is_relative_to, hidden)) else Path(os.path.realpath(path))
        for path in paths
    ]


@contextmanager
def showing(files: Mapping[str, bytes]) -> Iterator[list[str]]:
    """Yield further options, which put read-only files with this content at these paths."""
    with ScratchFolder("files") as scratch:
        words = []
        for number, (path, content) in enumerate(files.items()):
            file = Path(scratch, str(number))
            file.write_bytes(content)
            words += ["--ro-bind", str(file), path]
        yield words


def find_obstacle() -> str | None:
    """Start an empty sandbox. Return why that fails, and the remedy."""
    if sys.platform != "linux":
        return "the sandbox needs Linux; elsewhere, run Postroom in its container: see docs/operations/container.md"
    if not shutil.which("bwrap"):
        return "bubblewrap is not installed. Install it, as with: sudo apt install bubblewrap"
    try:
        probe = [*command(folder=Path("/")), "/bin/sh", "-c", ":"]
        process = subprocess.run(
            probe, capture_output=True, text=True, timeout=PROBE_TIMEOUT_S, stdin=subprocess.DEVNULL
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        return f"bubblewrap does not start: {error}"
    if process.returncode:
        return f"bubblewrap does not start ({process.stderr.strip()[:200]}). {describe_remedy()}"
    return None


def describe_remedy() -> str:
    """Name every obstacle. A container sees its host's switches, and has restrictions of its own."""
    remedies = []
    for file, (blocking, remedy) in _REMEDIES.items():
        with suppress(OSError):
            if Path(file).read_text().strip() == blocking:
                remedies.append(remedy.format(program=os.path.realpath(shutil.which("bwrap") or "/usr/bin/bwrap")))
    on_host = ". ".join(remedies)
    if any(map(os.path.exists, _CONTAINER_MARKS)):
        return f"{_CONTAINER_REMEDY}. On its host: {on_host}" if on_host else _CONTAINER_REMEDY
    return on_host or f"Allow unprivileged user namespaces. {_CONTAINER_REMEDY}"
