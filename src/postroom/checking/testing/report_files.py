"""Find the report files that Maven and Gradle write unasked during one command."""

from collections.abc import Collection
from pathlib import Path

from postroom.checking import inventory
from postroom.checking.testing import reports
from postroom.core.untrusted import UntrustedFolder


class ConventionalReports:
    """Notes the files that exist before a `script` runs in `folder`. They may be old, or a test's fixtures."""

    def __init__(self, script: str, folder: Path, *, root: Path, tracked: Collection[str]) -> None:
        self._script = script
        self._folder = folder
        self._checkout = UntrustedFolder(root)
        for path in self._take_stamps():
            if "/build/test-results/" in f"/{path}" and path not in tracked:
                self._checkout.append(path, b"\n")  # while its reports are unchanged, Gradle skips the tests
        self._earlier_stamps = self._take_stamps()

    def list_written(self) -> list[Path]:
        stamps = self._take_stamps()
        return [self._checkout.root / path for path in stamps if stamps[path] != self._earlier_stamps.get(path)]

    def _take_stamps(self) -> inventory.Inventory:
        stamps = {}
        for file in reports.find_conventional(self._script, self._folder, root=self._checkout.root):
            path = str(file.relative_to(self._checkout.root))
            stamps[path] = inventory.stamp_of(self._checkout, path)
        return stamps
