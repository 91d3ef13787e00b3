"""Guess a project's setup and check commands from its files. Nothing is executed."""

import shutil
from collections.abc import Callable, Iterable
from pathlib import Path

from postroom.checking.detect.candidates import compiled, node, python, ruby, tasks
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.model import Commands

ECOSYSTEMS = {"node": node, "python": python, "ruby": ruby, "compiled": compiled}
_MANIFESTS = [*tasks.FILES, *(name for ecosystem in ECOSYSTEMS.values() for name in ecosystem.MANIFESTS)]


def find_candidates(
    folder: Path,
    *,
    root: Path,
    is_installed: Callable[[str], object] = shutil.which,
    languages: Iterable[str] = ECOSYSTEMS,
) -> list[Commands]:
    """Return what to try in a project's folder, best first. `root` is that of its repository."""
    project = Folder(folder, root, is_installed)
    native = _find_native(project, languages)
    setup = native[0].setup if native else ""
    preferred_targets, other_targets = tasks.find(project)
    preferred = [Commands(setup, check) for check in preferred_targets]
    others = [Commands(setup, check) for check in other_targets]
    with_same_setup = [commands for commands in native if commands.setup == setup]  # these share a workspace
    return list(dict.fromkeys([*preferred, *with_same_setup, *others, *native]))


def _find_native(project: Folder, languages: Iterable[str]) -> list[Commands]:
    """Return the commands of the languages' own tools, those of the main language first."""

    def count_files(language: str) -> int:
        return sum(path.suffix in ECOSYSTEMS[language].SUFFIXES for path in project.files)

    by_language = {language: ECOSYSTEMS[language].find(project) for language in languages}
    present = [language for language, commands in by_language.items() if commands]
    if len(present) > 1:
        present.sort(key=count_files, reverse=True)
    return [commands for language in present for commands in by_language[language]]


def language_of(path: str) -> str:
    return next((name for name, ecosystem in ECOSYSTEMS.items() if path.endswith(ecosystem.SUFFIXES)), "")


def is_project(folder: Path, *, root: Path | None = None) -> bool:
    """Return whether a folder has a project's own manifest or test target. `root` is that of its repository."""
    root = root or folder
    has_manifest = Folder(folder, root, shutil.which).first(*_MANIFESTS)
    return bool(has_manifest and folder.name not in python.TEST_FOLDERS and find_candidates(folder, root=root))
