"""Decide whether the result of a setup still holds for another commit."""

import posixpath
import re
from collections.abc import Collection, Iterable
from fnmatch import translate
from pathlib import PurePosixPath

from postroom.git.listings import Listings, TreeEntry
from postroom.verify.inventory import parents
from postroom.verify.recipe import Recipe, is_test
from postroom.verify.shell_syntax import find_programs, program_name

_MANIFESTS = """
    *.lock *.lockb *.lockfile *.locked *-lock.* *.lock.* .tool-versions .*-version mise.toml .mise.toml
    pyproject.toml setup.py setup.cfg Pipfile tox.ini tox.toml hatch.toml uv.toml poetry.toml pdm.toml pixi.toml
    pylock*.toml *requirements*.txt *requirements*.in *constraints*.txt environment*.yml environment*.yaml
    package.json npm-shrinkwrap.json pnpm-workspace.yaml .npmrc .nvmrc .yarnrc* .pnpmfile.* bunfig.toml deno.json*
    patches/*.patch Cargo.toml rust-toolchain* go.mod go.sum go.work* Gemfile *.gemspec composer.json mix.exs
    pom.xml *.gradle *.gradle.kts gradle*.properties *.versions.toml *.sbt *.csproj *.fsproj Directory.*.props
    Package.swift Package.resolved Podfile pubspec.yaml CMakeLists.txt meson.build conanfile.* vcpkg.json
    Makefile GNUmakefile justfile
"""
_MANIFEST = re.compile(f"(.*/)?({'|'.join(map(translate, _MANIFESTS.split()))})", re.IGNORECASE)
_TEST_MODULE = re.compile(r"^test|[_.-](test|spec)\.|Tests?\.")
_UNTRACED_QUERY = r"\b(wc +-\w*c|(du|stat) +\S|ls +-\w*[lsS]|getsize|st_size|statSync)| -size |test_[$%{]"
"""Asks for a file's size, or computes the name of a test module. Access times show neither."""
_INSTALLER = re.compile(
    r"uv|pip[\d.]*|venv|virtualenv|poetry|pdm|pipenv|hatch|npm|pnpm|yarn|bun|corepack|go|cargo|bundle|composer|make"
    r"|cd|export|mkdir|echo|true"
)
"""Package managers and the commands around them. They list folders to find packages, and read what they build."""
_ACTIVATION = re.compile(r"(?<!\S)(\.|source) +\.?venv/bin/activate\b")
_FETCHED_MANAGER = re.compile(r"\bnpx -y @?(pnpm|yarn|bun)(pkg/cli-dist)?(@\S+)? ")
_PYTHON_MODULE = re.compile(r"\S*python[\d.]* +-m +")
_RUNS_PROGRAM = re.compile(
    r" (run|run-script|exec|dlx|generate) |\b(?<!install )(npm|pnpm|yarn|bun|pdm|composer) +(?!(ci|i|install|sync)\b)\w"
)
_BUILD_SCRIPT = re.compile(r"(.*/)?(setup\.py|(\w+_)?build\.py|build\.rs|binding\.gyp|extconf\.rb|\.pnpmfile\.\w+)")
_INSTALL_HOOK = r'"((pre|post)?(install|prepare)|prepublish|(pre|post)-[a-z-]+-(cmd|dump|install))" *:'
"""Package managers run the project's build scripts, and these hooks of npm and Composer."""
_DATA_SUFFIXES = (".md", ".rst", ".txt", ".toml", ".cfg", ".json", ".yaml", ".lock")
_MAX_SEARCHED_FILES = 1000


def setup_holds(recipe: Recipe, listings: Listings, *, old: str, new: str, read: Collection[str] | None) -> bool:
    """Return whether a setup that ran on the commit `old` would give the same result on `new`.

    `read` has the files that it has read and the folders that it has listed, or is None if that is unknown.
    """
    if not recipe.setups:
        return True
    changed = listings.changed(old, new)
    if not changed:
        return True
    if read is None or changed.intersection(read):
        return False
    if listings.changes_submodule(old, new) or has_manifest(changed, recipe.setup_script):
        return False

    # Asking whether a path exists, or is empty or executable, leaves no trace. So assume that setup has asked.
    before = listings.entries(old)
    after = listings.entries(new)
    if parents(before) != parents(after):
        return False
    probed = [path for path in changed if _metadata(before.get(path)) != _metadata(after.get(path))]
    sources = [path for path in probed if not is_test_module(path, recipe)]
    if sources and _may_look_for(recipe, listings, new, sources):
        return False

    return not _may_have_asked(recipe, listings, old, read=read, changed=changed, probed=probed)


def differs_in_unread_tests(
    recipe: Recipe, listings: Listings, *, old: str, new: str, read: Collection[str] | None
) -> bool:
    """Return whether two commits differ only in test modules that a setup has not read."""
    if read is None:
        return False
    return all(is_test_module(path, recipe) and path not in read for path in listings.changed(old, new))


def runs_only_package_managers(recipe: Recipe, listings: Listings, commit: str) -> bool:
    """Return whether setup starts no other program. What such a program asks about a file can only be guessed."""
    if not recipe.setups:
        return True
    script = recipe.setup_script
    if not only_installs(script) or "make" in map(program_name, find_programs(script)):
        return False
    files = listings.files(commit)
    if any(map(_BUILD_SCRIPT.fullmatch, files)):
        return False
    packages = [path for path in files if path.endswith(("package.json", "composer.json"))]
    return not _may_match(listings, commit, files=packages, patterns=[_INSTALL_HOOK])


def _may_look_for(recipe: Recipe, listings: Listings, commit: str, paths: Collection[str]) -> bool:
    """Return whether setup may ask for one of the paths by convention, without having read or listed its name.

    Any program may. A package manager's conventions end with the files beside a manifest, and with Python's packages.
    """
    if not runs_only_package_managers(recipe, listings, commit):
        return True
    package_roots = {""} | {posixpath.dirname(path) for path in listings.files(commit) if is_manifest(path)}
    for path in paths:
        folder, name = posixpath.split(path)
        if folder in package_roots or name.startswith((".", "__init__.")):
            return True
    return False


def _may_have_asked(
    recipe: Recipe,
    listings: Listings,
    commit: str,
    *,
    read: Collection[str],
    changed: Collection[str],
    probed: Collection[str],
) -> bool:
    """Return whether setup may have asked for the size of a `changed` file, or whether a `probed` one exists.

    There are countless ways to ask, but each needs the path. So it counts if setup can have learned that.
    """
    script = recipe.setup_script
    is_installer = only_installs(script)
    if any(posixpath.dirname(path) in read for path in (probed if is_installer else changed)):
        return True
    in_any_file = [_UNTRACED_QUERY, *(_as_word(PurePosixPath(path).stem) for path in probed)]
    in_programs = [_as_word(posixpath.basename(path)) for path in changed]
    if not is_installer:  # a program can put a path together
        in_programs += [_as_word(part) for path in changed for part in posixpath.splitext(path)[0].split("/")]
    if any(re.search(pattern, script) for pattern in in_any_file + in_programs):
        return True
    files = listings.entries(commit).keys() & read
    if _may_match(listings, commit, files=files, patterns=in_any_file):
        return True
    programs = [file for file in files if not file.endswith(_DATA_SUFFIXES)]
    return _may_match(listings, commit, files=programs, patterns=set(in_programs))


def only_installs(script: str) -> bool:
    script = _ACTIVATION.sub("true", script)
    script = _FETCHED_MANAGER.sub(r"\1 ", script)
    programs = map(program_name, find_programs(_PYTHON_MODULE.sub("", script)))
    return all(map(_INSTALLER.fullmatch, programs)) and not _RUNS_PROGRAM.search(script)


def _as_word(name: str) -> str:
    """Return a pattern that both Python and git understand."""
    return r"(^|\W)" + re.sub(r"[^\w-]", ".", name) + r"(\W|$)"


def has_manifest(paths: Iterable[str], command: str) -> bool:
    """Return whether one of the files declares dependencies, or is named in a setup command."""
    named = {posixpath.basename(word) for word in re.findall(r"[\w./@+-]+", command)}
    return any(is_manifest(path) or posixpath.basename(path) in named for path in paths)


def is_manifest(path: str) -> bool:
    return bool(_MANIFEST.match(path))


def _metadata(entry: TreeEntry | None) -> tuple[str, bool] | None:
    return (entry.mode, entry.is_empty) if entry else None


def is_test_module(path: str, recipe: Recipe) -> bool:
    """Return whether a file holds tests, unlike the fixtures and helpers beside it."""
    return is_test(path, recipe) and bool(_TEST_MODULE.search(posixpath.basename(path)))


def _may_match(listings: Listings, commit: str, *, files: Collection[str], patterns: Collection[str]) -> bool:
    """Return whether the text of one of a commit's `files` may match one of the regular expressions."""
    if len(files) > _MAX_SEARCHED_FILES:
        return True
    entries = listings.entries(commit)
    blobs = [entries[file].id for file in files if not entries[file].is_submodule]
    search = ("grep", "--files-with-matches", "--extended-regexp", "-f", "-", *blobs, "--")
    return bool(blobs and listings.git.read(*search, stdin="\n".join(patterns), ok=(0, 1)))
