"""Let programs in the sandbox load a package's libraries by name, as if they were installed on the machine.

LD_LIBRARY_PATH would put them before the machine's own, and so break its programs. The loader's cache puts them last.
"""

import hashlib
import subprocess
from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from postroom.sandbox import bubblewrap
from postroom.sandbox.conda.prefix import VIEW, Prefix
from postroom.sandbox.toolchain import MissingTool

TIMEOUT_S = 60
_CACHE = Path("/etc/ld.so.cache")
_MACHINE = ("include /etc/ld.so.conf", "/lib64", "/usr/lib64", "/lib", "/usr/lib")


def loader_options(prefixes: Sequence[Prefix]) -> list[str]:
    """Return the options with which bubblewrap shows a loader's cache that has these prefixes too."""
    folders = sorted({prefix.path / "lib" for prefix in prefixes if prefix.has_libraries})
    if not (folders and _CACHE.exists()):
        return []
    key = repr([_CACHE.stat().st_mtime_ns, *sorted({prefix.digest for prefix in prefixes}), *folders])
    cache = folders[0].with_name(VIEW) / f"ld-{hashlib.sha256(key.encode()).hexdigest()[:12]}.cache"
    if not cache.exists():
        _write_cache(cache, folders)
    return ["--ro-bind", str(cache), str(_CACHE.resolve())]


def _write_cache(cache: Path, folders: list[Path]) -> None:
    with TemporaryDirectory(dir=cache.parent) as scratch:
        draft = Path(scratch)
        (draft / "conf").write_text("".join(f"{line}\n" for line in (*_MACHINE, *folders)))
        sandbox = bubblewrap.command(folder=draft, read_only=folders, writable=[draft])
        command = [*sandbox, "/sbin/ldconfig", "-X", "-f", f"{draft}/conf", "-C", f"{draft}/cache"]
        try:
            subprocess.run(
                command, env={}, stdin=subprocess.DEVNULL, capture_output=True, timeout=TIMEOUT_S, check=True
            )
        except (subprocess.CalledProcessError, subprocess.TimeoutExpired) as error:
            output = (error.stderr or b"no answer").decode(errors="replace").strip()
            raise MissingTool(f"ldconfig cannot list the libraries of the tools: {output}") from None
        (draft / "cache").rename(cache)
