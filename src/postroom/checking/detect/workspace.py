"""The check workspace of a trial."""

from collections.abc import Iterator
from contextlib import contextmanager

from postroom.checking.recipes.recipe import Recipe
from postroom.checking.workspaces.check_workspace import CheckWorkspace


class TrialWorkspace(CheckWorkspace):
    """Lets checks be started one by one, each on the files that the last has left."""

    _keeps_files = False

    @contextmanager
    def keeping_files(self) -> Iterator[None]:
        self._keeps_files = True
        try:
            yield
        finally:
            self._keeps_files = False

    def checkout(self, commit: str, recipe: Recipe, *, is_narrowed: bool = False) -> None:
        if self._keeps_files:
            self.is_set_up = True
            return
        if commit != self._base and not self.backs_up_caches:  # broken code must not stay in them
            self.backs_up_caches = True
            self._save_caches()
        super().checkout(commit, recipe, is_narrowed=is_narrowed)

    def renew(self) -> bool:
        self._keeps_files = False
        return super().renew()
