"""Recognize the files that declare dependencies, and tell those from the settings that the files also hold."""

import json
import posixpath
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from fnmatch import translate
from typing import Any, NamedTuple

from postroom.core.files import parse_toml

Key = tuple[str, ...]

_MANIFESTS = """
    .tool-versions .*-version mise.toml .mise.toml
    pyproject.toml setup.py setup.cfg Pipfile tox.ini tox.toml hatch.toml uv.toml poetry.toml pdm.toml pixi.toml
    pylock*.toml *requirements*.txt *requirements*.in *constraints*.txt environment*.yml environment*.yaml
    package.json pnpm-workspace.yaml .npmrc .nvmrc .yarnrc* .pnpmfile.* bunfig.toml deno.json*
    patches/*.patch Cargo.toml rust-toolchain* go.mod go.work* Gemfile *.gemspec composer.json mix.exs
    pom.xml *.gradle *.gradle.kts gradle*.properties *.versions.toml *.sbt *.csproj *.fsproj Directory.*.props
    Package.swift Package.resolved Podfile pubspec.yaml CMakeLists.txt meson.build conanfile.* vcpkg.json
    Makefile GNUmakefile justfile
"""
_MANIFEST = re.compile(f"(.*/)?({'|'.join(map(translate, _MANIFESTS.split()))})", re.IGNORECASE)
_DEPENDENCY_KEY = re.compile(r"[\w-]*[dD]ependencies|dependency-groups|requires")
_COMPOSER_KEYS = ("require", "require-dev")
"""These count only at the top. Further down, `require` is a setting of Mocha, or a condition of `exports`."""
_OTHER_INSTALL_KEY = re.compile(r"tool\.(uv|pdm)\b|tool\.poetry\.source|(overrides|resolutions|pnpm|patch|features)\b")
_METADATA_KEY = re.compile(
    r"(project|package|build-system|tool\.(poetry|setuptools|flit|bump\w*)|name|version|description|keywords|authors?"
    r"|contributors|license|repository|homepage|bugs|funding|engines|files|main|module|types|exports|bin)\b"
)
_OTHER_LOCK_FILE = re.compile(r"(\.lock(b|file|ed)?|[.-]lock\.(json|ya?ml|toml|hcl|txt)|\bgo\.sum)$", re.IGNORECASE)
"""Not every name with `lock` is one: `file-lock.ts` is source code."""
_REQUIREMENT = re.compile(r"\w+\+?\w*://\S+|\w[\w.-]*")
_GO_MODULE = re.compile(r"(?m)^(?:require |\t)(\S+) v\S+$")


class LockFile(NamedTuple):
    """A package manager's lock file: the manifest that it belongs to, and the commands that install from it."""

    manifest: str
    install: str
    """For a person's checkout. It may update the lock file."""
    frozen_install: str = ""
    """For a recipe's setup. Only Node's follows from the lock file alone."""


LOCK_FILES = {
    "uv.lock": LockFile("pyproject.toml", "uv sync --inexact"),
    "poetry.lock": LockFile("pyproject.toml", "poetry install"),
    "pdm.lock": LockFile("pyproject.toml", "pdm install"),
    "Pipfile.lock": LockFile("Pipfile", "pipenv install --dev"),
    "pnpm-lock.yaml": LockFile("package.json", "pnpm install", "pnpm install --frozen-lockfile"),
    "yarn.lock": LockFile("package.json", "yarn install", "yarn install --frozen-lockfile"),
    "bun.lock": LockFile("package.json", "bun install", "bun install --frozen-lockfile"),
    "bun.lockb": LockFile("package.json", "bun install", "bun install --frozen-lockfile"),
    "package-lock.json": LockFile("package.json", "npm install", "npm ci"),
    "npm-shrinkwrap.json": LockFile("package.json", "npm install", "npm ci"),
    "Gemfile.lock": LockFile("Gemfile", "bundle install"),
    "composer.lock": LockFile("composer.json", "composer install"),
    "mix.lock": LockFile("mix.exs", "mix deps.get"),
}
"""Go, Cargo and Maven are missing, since their test commands install what they need."""
NODE_LOCK_FILES = {name: lock for name, lock in LOCK_FILES.items() if lock.manifest == "package.json"}


@dataclass
class Manifest:
    """What a manifest says, apart from the project's own name, version and description."""

    names: set[str] = field(default_factory=set)
    """Of the direct dependencies."""
    dependencies: set[tuple[Key, str]] = field(default_factory=set)
    settings: set[tuple[Key, str]] = field(default_factory=set)


def has_manifest(paths: Iterable[str], command: str) -> bool:
    """Return whether one of the files declares dependencies, or is named in a setup command."""
    named = {posixpath.basename(word) for word in re.findall(r"[\w./@+-]+", command)}
    return any(is_manifest(path) or posixpath.basename(path) in named for path in paths)


def is_manifest(path: str) -> bool:
    return bool(_MANIFEST.match(path)) or is_lock_file(path)


def is_lock_file(path: str) -> bool:
    return posixpath.basename(path) in LOCK_FILES or bool(_OTHER_LOCK_FILE.search(path))


def parse(path: str, text: str) -> Manifest | None:
    """Return None for a format that is not known, or a file that is broken. An empty text has no entries."""
    name = posixpath.basename(path)
    try:
        if name in ("pyproject.toml", "Cargo.toml"):
            return _from_table(parse_toml(text))
        if name in ("package.json", "composer.json"):
            return _from_table(json.loads(text or "{}"))
    except (ValueError, RecursionError):
        return None
    if name == "go.mod":
        return Manifest(set(_GO_MODULE.findall(text)), {((), text)})
    if "requirements" in path and name.endswith((".txt", ".in")):
        lines = [line.partition("#")[0].strip() for line in text.splitlines()]
        return _from_table({"dependencies": [line for line in lines if line]})
    return None


def _from_table(table: Any) -> Manifest:
    manifest = Manifest()
    for key, value in _flatten(table, ()):
        position = _find_dependency_list(key)
        if position is not None:
            manifest.names.add(_dependency_name(key[position:], value))
        if position is not None or _OTHER_INSTALL_KEY.match(".".join(key)):
            manifest.dependencies.add((key, value))
        elif not _METADATA_KEY.match(".".join(key)):
            manifest.settings.add((key, value))
    manifest.names.discard("")
    return manifest


def _find_dependency_list(key: Key) -> int | None:
    """Return the position of the part of a key that names a list of dependencies."""
    if not key or key[0] in ("scripts", "exports"):
        return None
    if key[0] in _COMPOSER_KEYS:
        return 0
    return next((index for index, part in enumerate(key) if _DEPENDENCY_KEY.fullmatch(part)), None)


def _dependency_name(key: Key, value: str) -> str:
    """Python lists requirements, perhaps in groups. The others have a table by name."""
    if len(key) > 1 and key[0] not in ("optional-dependencies", "dependency-groups"):
        return key[1]
    requirement = _REQUIREMENT.match(value)
    if not requirement or key[-1] == "include-group":
        return ""
    return requirement[0].lower().replace("_", "-")


def _flatten(value: Any, key: Key) -> Iterator[tuple[Key, str]]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _flatten(member, (*key, name))
    elif isinstance(value, list):
        for member in value:
            yield from _flatten(member, key)
    else:
        yield key, str(value)
