"""Find a user's instructions, skills and subagents, and the files that belong to each.

Skills are often downloaded, so no link in one may bring an unrelated file into the sandbox.
"""

import os
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path

from postroom.core.files import read_text
from postroom.programs.personal.model import OWN_NAME, Location

MAX_FILES = 2000
MAX_MIB = 20
"""Both limits apply to each item."""
SKILL_FILE = "SKILL.md"
_SKIPPED = {".git", ".claude-plugin", "__pycache__", ".venv"}
"""A remote's URL may hold a token, a manifest turns a skill into a plugin, and the others work only in their place."""
_CODE = re.compile(r"```.*?```|`[^`\n]*`", re.DOTALL)
_IMPORT = re.compile(r"(?<!\S)@(\S+\.md)\b")


class _Refused(Exception):
    """An item cannot be brought. The message says why."""


@dataclass(frozen=True)
class Item:
    """A file of instructions, or one entry of a folder of skills or the like."""

    location: Location
    files: dict[str, Path] = field(default_factory=dict)
    """The originals, by their paths in the sandbox's home or the workspace."""
    problem: str = ""
    """Why it is left out."""

    def copy_to(self, folder: Path) -> None:
        for parent in sorted(set(map(os.path.dirname, self.files))):
            os.makedirs(f"{folder}/{parent}", exist_ok=True)
        for path, source in self.files.items():  # `shutil.copy` needs many more system calls
            with open(source, "rb", buffering=0) as original, open(f"{folder}/{path}", "wb") as copy:
                copy.write(original.readall())
                if os.access(source, os.X_OK):
                    os.fchmod(copy.fileno(), 0o700)


def find_items(locations: Iterable[Location], *, home: Path | None) -> list[Item]:
    """Return what is in these locations, and what it imports. Pass the `home` unless they are in a clone."""
    pending = [entry for location in locations for entry in _list_entries(location)]
    items: dict[str, Item] = {}
    while pending:
        location = pending.pop(0)
        if any(f"{location.path}/".startswith(f"{path}/") for path in items):  # the first item decides about a path
            continue
        item = _read_item(location)
        items[location.path] = item
        if location.kind == "instructions" and item.files:
            pending += _find_imports(location, home)
    return list(items.values())


def _list_entries(location: Location) -> list[Location]:
    if location.kind == "instructions":
        return [location] if os.path.lexists(location.source) else []
    entries = []
    for source in sorted(location.source.glob("[!.]*")):
        is_stray_file = source.is_file() and (location.kind == "skills" or source.suffix != location.suffix)
        if not is_stray_file and source.name != OWN_NAME:
            entries.append(location._replace(source=source, path=f"{location.path}/{source.name}"))
    return entries


def _find_imports(location: Location, home: Path | None) -> Iterator[Location]:
    """Yield the Markdown files that instructions include with `@path`."""
    text = _CODE.sub("", read_text(location.source, errors="replace"))
    for name in _IMPORT.findall(text):
        if name.startswith("~/"):
            source = (home or Path.home()) / name.removeprefix("~/")
            path = name.removeprefix("~/") if home else str(source)
        else:
            source = location.source.resolve().parent / name
            if not source.is_file():
                source = location.source.parent / name
            path = os.path.join(os.path.dirname(location.path), name)
        if source.is_file():
            yield Location("instructions", source, os.path.normpath(path))


def _read_item(location: Location) -> Item:
    item = Item(location)
    if location.path.startswith(("/", "../")):
        return replace(item, problem="it is imported by a path that a run may not have")
    try:
        files = _select_files(location)
        if sum(file.stat().st_size for file in files) > MAX_MIB * 2**20:
            raise _Refused(f"it is larger than {MAX_MIB} MiB")
        for file in files:
            if not os.access(file, os.R_OK):
                raise _Refused(f"{file.name} is not readable")
    except _Refused as error:
        return replace(item, problem=str(error))
    except OSError as error:
        return replace(item, problem=f"it cannot be read ({error.strerror})")
    root = str(location.source)
    return replace(item, files={location.path + str(file).removeprefix(root): file for file in files})


def _select_files(location: Location) -> list[Path]:
    """Return the files of the skills in an entry or, for other kinds, its files of the right type."""
    candidates = _walk(location.source)
    if location.kind == "skills":
        return _select_skill_files(candidates, location.source)
    files = [file for file in candidates if file.suffix == location.suffix]
    if not files or (location.kind == "instructions" and location.source.is_dir()):
        raise _Refused(f"it has no {location.suffix} file")
    for file in files:
        if not candidates[file].endswith(location.suffix):
            raise _Refused(f"{file.name} links to another kind of file")
    return files


def _select_skill_files(candidates: dict[Path, str], entry: Path) -> list[Path]:
    """An entry is a skill, or a folder of skills. Tools for dotfiles link to its folder, or to each of its files."""
    skills = []
    real_folders = []
    for file in candidates:
        if file.name == SKILL_FILE and os.path.basename(candidates[file]) == SKILL_FILE:
            skills.append(f"{file.parent}/")
            real_folders += [f"{os.path.dirname(candidates[file])}/", f"{os.path.realpath(file.parent)}/"]
    if not skills:
        raise _Refused(f"it has no {SKILL_FILE}")
    files = [file for file in candidates if str(file).startswith(tuple(skills))]
    for file in files:
        if not candidates[file].startswith(tuple(real_folders)):
            raise _Refused(f"{file.relative_to(entry).parts[0]} has a link that leads out of the skill")
    return files


def _walk(root: Path) -> dict[Path, str]:
    """Return the regular files at or below a path, also those behind links, each with its real path."""
    if root.is_file():
        return {root: os.path.realpath(root)}
    files = {}
    folders = [(root, os.path.realpath(root))]
    count = 0
    while folders:
        folder, real_folder = folders.pop()
        with os.scandir(folder) as entries:
            for entry in entries:
                count += 1
                if count > MAX_FILES:
                    raise _Refused(f"it has more than {MAX_FILES} files")
                if entry.name in _SKIPPED:
                    continue
                real_path = os.path.realpath(entry) if entry.is_symlink() else f"{real_folder}/{entry.name}"
                if entry.is_dir():
                    folders.append((folder / entry.name, real_path))
                elif entry.is_file():
                    files[folder / entry.name] = real_path
    return files
