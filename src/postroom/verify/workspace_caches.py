"""The dependency caches of a check workspace, and when it pays to let the base fill them."""

from collections.abc import Collection
from pathlib import Path

from postroom.core.untrusted import UntrustedFolder
from postroom.verify import caches
from postroom.verify.base_cache import BaseCache
from postroom.verify.inventory import Inventory

COLD_CACHE_BYTES = 10 * 1024 * 1024
"""If a change has added so much to the caches, it pays to let the base fill them."""


class WorkspaceCaches:
    """The caches in the home and in the checkout. Which folders those are depends on the `tracked` files."""

    def __init__(self, folder: Path, *, home: UntrustedFolder, checkout: UntrustedFolder) -> None:
        self._folder = folder
        self._home = home
        self._checkout = checkout
        self._cold_marker = folder / "caches-are-cold"
        self._last_base_file = folder / "last-checked-base"
        self.has_backup = True
        """A workspace that sees only the base can do without the backup, which takes longer than many setups."""

    def save(self, tracked: Collection[str]) -> None:
        for cache in self._open(tracked).values():
            if cache.save() > COLD_CACHE_BYTES:
                self._cold_marker.unlink(missing_ok=True)

    def differences(self, tracked: Collection[str]) -> dict[str, Inventory]:
        return {name: cache.differences() for name, cache in self._open(tracked).items()}

    def restore(self, tracked: Collection[str], *, keep: dict[str, Inventory]) -> bool:
        """Undo what changes have written into the caches. Return whether the entries in `keep` are intact."""
        is_intact = True
        for name, cache in self._open(tracked).items():
            is_intact &= cache.restore(keep.get(name, {}))
            if cache.discarded_bytes > COLD_CACHE_BYTES:
                self._cold_marker.touch()
        return is_intact

    def wants_base_check(self, commit: str, *, starts_cold: bool) -> bool:
        """Return whether the base's checks should fill the caches. That is true only once for a commit."""
        is_first_build = starts_cold and not self._last_base_file.exists()
        if not (is_first_build or self._cold_marker.exists()):
            return False
        self._folder.mkdir(parents=True, exist_ok=True)
        self._cold_marker.unlink(missing_ok=True)
        if self._last_base_file.exists() and self._last_base_file.read_text() == commit:
            return False
        self._last_base_file.write_text(commit)
        return True

    def _open(self, tracked: Collection[str]) -> dict[str, BaseCache]:
        if not self.has_backup:
            return {}
        return {
            "home": BaseCache(self._home, caches.IN_HOME, store=self._folder / "caches/home"),
            "checkout": BaseCache(self._checkout, caches.in_checkout(tracked), store=self._folder / "caches/checkout"),
        }
