"""The folders in which package managers and test tools keep their downloads. None of them has a login."""

import os
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from postroom.sandbox.version_managers import home_of


class _Place(NamedTuple):
    variable: str
    """Names the folder."""
    default: str
    """The folder without that variable, relative to the home."""
    parts: tuple[str, ...] = ("",)
    """Patterns of what is taken from the folder. The tool can write to the rest, as for its locks."""


_GRADLE = _Place("GRADLE_USER_HOME", ".gradle", ("wrapper/dists/*/*/*/", "wrapper/dists/*/*/*.ok", "jdks/*/"))
_IN_CACHE_HOME = (
    *("ms-playwright", "puppeteer", "Cypress", "selenium", "node/corepack", "prisma", "mongodb-binaries"),
    *("deno", "coursier", "huggingface/hub"),
)
_PLACES = (
    _Place("GOMODCACHE", "go/pkg/mod"),
    _Place("GOPATH", "go", ("pkg/mod",)),
    _Place("CARGO_HOME", ".cargo", ("registry", "git")),
    _Place("", ".m2", ("repository", "wrapper")),
    _GRADLE,
    _Place("XDG_CACHE_HOME", ".cache", _IN_CACHE_HOME),
    _Place("PLAYWRIGHT_BROWSERS_PATH", ".cache/ms-playwright"),
    _Place("COREPACK_HOME", ".cache/node/corepack"),
    _Place("PNPM_HOME", ".local/share/pnpm", (".tools",)),
    _Place("", ".yarn/berry/cache"),
    _Place("NUGET_PACKAGES", ".nuget/packages"),
    _Place("GEM_HOME", ".gem/ruby"),
    _Place("", ".local/share/gem/ruby"),
    _Place("MIX_HOME", ".mix", ("archives", "elixir")),
)


def list_caches(variables: Mapping[str, str]) -> list[Path]:
    """Return those that exist."""
    caches: list[Path] = []
    for place in _PLACES:
        folder = _locate(place, variables)
        for pattern in place.parts:
            caches += folder.glob(pattern) if pattern else [folder]
    return [path for path in dict.fromkeys(caches) if path.exists()]


def find_gradle_modules(variables: Mapping[str, str]) -> Path | None:
    """Gradle writes to this cache even if it downloads nothing, but can read it from a second place."""
    folder = _locate(_GRADLE, variables) / "caches/modules-2"
    return folder if folder.is_dir() else None


def _locate(place: _Place, variables: Mapping[str, str]) -> Path:
    named = variables.get(place.variable, "").partition(":")[0]
    return Path(named) if os.path.isabs(named) else home_of(variables) / place.default
