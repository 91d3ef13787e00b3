"""Find the scripts through which a check runs, by following what its command names on the base."""

import json
import posixpath
import re
from contextlib import suppress

from postroom.checking.evidence.changes import Changes
from postroom.checking.recipes.recipe import Recipe, is_test
from postroom.core.shell_syntax import find_programs
from postroom.git import objects

_WORD = re.compile(r"[\w./@+-]+(?::[\w.-]+)*")
_COMMENT = re.compile(r"(?m)^\s*#.*")
_TASK_FILE = re.compile(r"(GNU)?[Mm]akefile|\.?[Jj]ustfile")
_TASK = re.compile(r"(?m)^@?(\w[^\n:=]*)[:=](.*(?:\n(?:[ \t].*)?$)*)")
"""The targets of a rule or the name of a variable, and all that belongs to it."""
_WITHOUT_TASK = re.compile(r"(?m)\b(make|just)( +-\S+)* *($|[;&|)])")
"""Any task may be the default one."""
_SHELL_SCRIPT = re.compile(r"#!.*sh\b")
_INTERPRETED = re.compile(r"\b(?:python[\d.]*|node|tsx|ruby|perl|run)(?: +-\S+)* +(?=([\w./-]+))")


def find_scripts(changes: Changes, recipe: Recipe) -> set[str]:
    """Return the files that the checks run through the tasks of make, just or npm, and through shell scripts."""
    folders = {posixpath.dirname(path) for path in changes.old_files}
    scripts = set()
    for check in recipe.checks:
        command = f"{check.prepare}\n{check.command}"
        named = {posixpath.normpath(posixpath.join(check.directory, word)) for word in _WORD.findall(command)}
        for folder in {check.directory} | (named & folders):  # as in `cd web && npm test`
            scripts |= _follow(folder, command, changes, recipe)
    return scripts


def _follow(directory: str, command: str, changes: Changes, recipe: Recipe) -> set[str]:
    tasks = _read_tasks(changes, directory)
    scripts: set[str] = set()
    pending = [("", command)]
    if _WITHOUT_TASK.search(command):
        pending.append(("", "\n".join(tasks.values())))
    while pending:
        caller, text = pending.pop()
        text = _COMMENT.sub("", text)
        executed = {word.lstrip("@+-") for word in [*find_programs(text), *_INTERPRETED.findall(text)]}
        for word in set(_WORD.findall(text)):
            word = word.lstrip("@+-")
            if word in tasks:
                pending.append(("", tasks.pop(word)))
            for path in _list_meanings(word, directory, caller).intersection(changes.old_files) - scripts:
                if shell_script := _read_shell_script(changes, path):
                    scripts.add(path)
                    if not is_test(path, recipe):  # what a test runs is the code under test
                        pending.append((path, shell_script))
                elif word in executed and (not caller or _are_neighbours(path, caller)):
                    scripts.add(path)
    return scripts


def _list_meanings(word: str, directory: str, caller: str) -> set[str]:
    """A path may begin with a variable, as `$HERE/lint.sh` does, and may be relative to the script that has it."""
    names = {word, word.partition("/")[2]} - {""}
    folders = {directory, posixpath.dirname(caller) if caller else directory}
    return {posixpath.normpath(posixpath.join(folder, name)) for folder in folders for name in names}


def _are_neighbours(path: str, other: str) -> bool:
    """A program in a folder of scripts belongs to the check. Elsewhere it may be the code under test."""
    return posixpath.dirname(path) == posixpath.dirname(other) != ""


def _read_shell_script(changes: Changes, path: str) -> str:
    """Return "" for any other file."""
    suffix = posixpath.splitext(path)[1]
    if suffix not in ("", ".sh", ".bash"):
        return ""
    text = _read(changes, path)
    return text if suffix or _SHELL_SCRIPT.match(text) else ""


def _read_tasks(changes: Changes, directory: str) -> dict[str, str]:
    """Return the text of each task in a folder, by its name."""
    tasks: dict[str, str] = {}
    for path in changes.old_files:
        folder, name = posixpath.split(path)
        if folder != directory:
            continue
        entries = []
        if name == "package.json":
            with suppress(ValueError, LookupError, TypeError, AttributeError):  # then npm runs nothing either
                entries = list(json.loads(_read(changes, path))["scripts"].items())
        elif _TASK_FILE.fullmatch(name):
            entries = _TASK.findall(_read(changes, path))
        for names, text in entries:
            for task in names.rstrip("?+").split():
                tasks[task] = f"{tasks.get(task, '')}\n{text}"
    return tasks


def _read(changes: Changes, path: str) -> str:
    [text] = objects.read_texts(changes.git, [changes.old_files[path]])
    return text
