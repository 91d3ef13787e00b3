"""Name a workspace's files in a warning."""

from collections.abc import Sequence

from postroom.core.text import some_of


def list_paths(paths: Sequence[str]) -> str:
    return some_of([repr(path) for path in paths])
