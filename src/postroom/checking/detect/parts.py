"""Divide a repository into parts: a folder and a language each, with a verdict of its own."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from posixpath import dirname, join, splitext
from typing import NamedTuple

from postroom.checking.detect import candidates
from postroom.checking.detect.candidates import find_candidates, node
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.roles import examine
from postroom.checking.evidence import mutation
from postroom.checking.manifests import LOCK_FILES

FEW_FILES = 5
"""With fewer source files and no tests, a folder beside others is not worth a verdict."""
_SERVED = re.compile(r"(^|/)(static|assets|public|templates|media|www)/")


class Location(NamedTuple):
    """A folder and a language. The language "" stands for the files that no manifest explains."""

    directory: str
    language: str


@dataclass(frozen=True, kw_only=True)
class ProjectPart:
    """The source files of one language in one folder, such as a back end."""

    name: str
    directory: str
    language: str
    sources: list[str]
    patterns: list[str]
    """What `unchecked` needs to name it."""


def find_parts(
    root: Folder, tracked: Collection[str], *, start: str, tested: Collection[tuple[str, str]], tests: Sequence[str]
) -> list[ProjectPart]:
    """Return at least one part, the largest first. `tested` has the folders and languages that CI tests."""
    tested_in_ci = {Location(directory, language) for directory, language in tested}
    paths = sorted(path.removeprefix(f"{start}/") for path in tracked if is_within(path, start))
    globs = [glob.removeprefix(f"{start}/") for glob in tests]
    sources = [join(start, path) for path in mutation.find_sources(paths, tests=globs)]
    projects: list[Location] = []
    for location in sorted(_find_manifests([join(start, path) for path in paths], start, tested_in_ci)):
        outer = find_enclosing(location, projects)
        if not outer or not _includes(root, outer, location, tested_in_ci):
            projects.append(location)
    groups = _group_sources(sources, projects, start)

    def is_significant(location: Location) -> bool:
        count = len(groups[location])
        if not location.language:
            return count >= len(sources) / 4 and (count >= FEW_FILES or count == len(sources))
        if count == 0:
            return False
        if count >= FEW_FILES or location in tested_in_ci:
            return True
        has_inner = any(find_enclosing(other, [location]) for other in projects if other != location)
        return not has_inner and _has_tests(root, location)

    ranked = sorted(groups, key=lambda location: -len(groups[location]))
    kept = list(filter(is_significant, ranked)) or ranked[:1] or [Location(start, "")]
    suffixes = {splitext(path)[1] for path in paths}
    return [_describe(location, groups.get(location, []), kept, suffixes) for location in kept]


def is_within(path: str, directory: str) -> bool:
    return not directory or f"{path}/".startswith(f"{directory}/")


def overlap(first: str, second: str) -> bool:
    """Return whether one of two folders is within the other."""
    return is_within(first, second) or is_within(second, first)


def find_enclosing(location: Location, locations: Collection[Location]) -> Location | None:
    """Return the innermost of the locations that holds this one, in the same language."""
    enclosing = [
        other
        for other in locations
        if other.language == location.language and is_within(location.directory, other.directory)
    ]
    return max(enclosing, default=None)


def folder_of(root: Folder, directory: str) -> Folder:
    return replace(root, path=root.path / directory)


def _find_manifests(paths: Sequence[str], start: str, tested: Collection[Location]) -> set[Location]:
    """Return the locations that have a manifest. Where CI tests a language that has none, that location counts too."""
    locations = set()
    for path in paths:
        name = path.rpartition("/")[2]
        for language, ecosystem in candidates.ECOSYSTEMS.items():
            if name in ecosystem.MANIFESTS and mutation.is_in_source_folder(path.removeprefix(f"{start}/")):
                locations.add(Location(dirname(path), language))
    languages = {location.language for location in locations}
    for location in tested:
        if location.language not in languages and is_within(location.directory, start):
            locations.add(location)
    return locations


def _group_sources(sources: Sequence[str], projects: Sequence[Location], start: str) -> dict[Location, list[str]]:
    """Assign each file to its project. Static files beside a project belong to none."""
    groups: dict[Location, list[str]] = {project: [] for project in projects}
    for path in sources:
        if owner := find_enclosing(Location(dirname(path), candidates.language_of(path)), projects):
            groups[owner].append(path)
        elif not (projects and _SERVED.search(path)):
            groups.setdefault(Location(start, ""), []).append(path)
    return groups


def _includes(root: Folder, outer: Location, inner: Location, tested: Collection[Location]) -> bool:
    """Return whether a project is tested together with the one around it, as in a workspace."""
    folder = folder_of(root, inner.directory)
    is_member = inner.language == "node" and node.find_workspace(folder) is not folder
    if inner in tested or (folder.first(*LOCK_FILES) and not is_member):
        return False
    has_only_settings = outer.language == "python" and not folder_of(root, outer.directory).first(*LOCK_FILES)
    return outer in tested or (not has_only_settings and _has_tests(root, outer))


def _has_tests(root: Folder, location: Location) -> bool:
    folder = folder_of(root, location.directory)
    guesses = find_candidates(folder.path, root=root.path, languages=[location.language])
    return any(examine(guess.check, folder).role not in ("lint", "browser") for guess in guesses)


def _describe(location: Location, sources: list[str], locations: Sequence[Location], suffixes: set[str]) -> ProjectPart:
    directory, language = location
    inner = [other for other in locations if other != location and is_within(other.directory, directory)]
    if len(locations) == 1:
        name = ""
    elif not directory or any(other.directory == directory for other in inner):
        name = f"{directory} {language or 'other'}"
    else:
        name = directory

    if any(other.language == language for other in inner):
        patterns = _paths_outside(inner, directory, sources)
    elif inner or not directory:
        part_suffixes = {suffix for suffix in suffixes if language and candidates.language_of(suffix) == language}
        part_suffixes |= {splitext(path)[1] for path in sources}
        patterns = {join(directory, f"*{suffix}") for suffix in part_suffixes}
    else:
        patterns = {directory}
    return ProjectPart(
        name=name.strip(), directory=directory, language=language, sources=sources, patterns=sorted(patterns)
    )


def _paths_outside(inner: Sequence[Location], directory: str, sources: Sequence[str]) -> set[str]:
    """Return paths that cover the sources but no inner part: whole entries of `directory`, or else single files."""
    entries = {join(directory, path.removeprefix(f"{directory}/").partition("/")[0]) for path in sources}
    entries = {entry for entry in entries if not any(is_within(other.directory, entry) for other in inner)}
    return entries | {path for path in sources if not any(is_within(path, entry) for entry in entries)}
