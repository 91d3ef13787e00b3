"""Keep the installations from conda-forge in the data folder, for all runners and repositories."""

import fcntl
import hashlib
import os
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path

from postroom.core.folders import delete
from postroom.sandbox.conda.prefix import MANIFEST, Prefix, complete
from postroom.sandbox.model import Interrupted
from postroom.sandbox.toolchain import MissingTool

KEEP_UNUSED_S = 30 * 24 * 3600
LOCK_TIMEOUT_S = 3600


class PackageStore:
    """Has one prefix for each request, which is a table of package names and versions.

    Packages have their prefix's path built in, so they are installed in place, by one process at a time.
    """

    def __init__(self, data: Path) -> None:
        self._root = data.resolve() / "tools/conda"
        self.prefixes = self._root / "envs"

    def find(self, packages: Mapping[str, str]) -> Prefix | None:
        """Return the prefix if it is installed, and note that it is still in use."""
        path = self._path(packages)
        with suppress(FileNotFoundError):
            os.utime(path / MANIFEST)
            return Prefix.read(path)
        return None

    def install(
        self, packages: Mapping[str, str], variables: Mapping[str, str], interruption: Callable[[], str | None]
    ) -> Prefix:
        """Return the complete prefix, or leave none; raise OSError or Interrupted."""
        from postroom.sandbox.conda.micromamba import Micromamba, find_certificates  # slow to load

        self.prefixes.mkdir(parents=True, exist_ok=True)
        with self._lock(interruption) as lock:
            if prefix := self.find(packages):  # another process was quicker
                return prefix
            self._clean_up()
            path = self._path(packages)
            micromamba = Micromamba(root=self._root, variables=variables, lock=lock, interruption=interruption)
            try:
                micromamba.create(path, packages)
                return complete(path, packages, certificates=find_certificates({}))
            finally:
                self._clean_up()

    def _path(self, packages: Mapping[str, str]) -> Path:
        key = repr([str(self._root), *sorted(packages.items())])  # a moved data folder needs new prefixes
        return self.prefixes / f"{max(packages)}-{hashlib.sha256(key.encode()).hexdigest()[:10]}"

    def _clean_up(self) -> None:
        """Delete the prefixes that are incomplete or long unused, and all downloads but the channel's index."""
        for path in self.prefixes.iterdir():
            manifest = path / MANIFEST
            if manifest.exists() and manifest.stat().st_mtime < time.time() - KEEP_UNUSED_S:
                manifest.unlink()
            if not manifest.exists():
                delete(path)
        for path in self._root.glob("pkgs/*"):
            if path.name != "cache":
                delete(path)

    @contextmanager
    def _lock(self, interruption: Callable[[], str | None]) -> Iterator[int]:
        """Wait for other installations, and yield the descriptor that holds the lock."""
        deadline = time.monotonic() + LOCK_TIMEOUT_S
        with (self._root / "lock").open("w") as file:
            while True:
                with suppress(BlockingIOError):
                    fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
                    break
                if reason := interruption():
                    raise Interrupted(reason)
                if time.monotonic() > deadline:
                    raise MissingTool(
                        f"timed out waiting for another installation of tools, which holds the lock {file.name}"
                    )
                time.sleep(0.1)
            yield file.fileno()
