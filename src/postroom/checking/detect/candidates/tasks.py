"""The test targets of make and just, which are the project's own idea of a check."""

import re

from postroom.checking.detect.candidates import task_files
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.testing import scripts

FILES = [name for names in task_files.FILES.values() for name in names]
_TARGETS = ("check", "test", "tests")
_MANAGERS = re.compile(r"\b(uv|poetry|pdm|hatch|pipenv|pnpm|yarn|bun)\b")


def find(folder: Folder) -> tuple[list[str], list[str]]:
    """Return the checks to try before those of the project's language, and those to try after them."""
    preferred: list[str] = []
    others: list[str] = []
    for program in task_files.FILES:
        file = task_files.TaskFile(folder, program)
        rules = {target: "\n".join(file.prerequisites(target) + file.lines(target)) for target in file.targets}
        for target in _TARGETS:
            if target not in rules:
                continue
            script = scripts.expand(target, rules, r"[\w.-]+")
            if target == "check" and scripts.only_lints(script):
                continue
            may_test = scripts.runs_tests(script) or (target != "check" and script.strip())
            can_run = all(map(folder.is_installed, [program, *_MANAGERS.findall(script)]))
            leaves_workspace = re.search(r"\b(hatch|pipenv)\b", script)  # their environments are under the home
            if may_test and can_run and not (leaves_workspace or scripts.is_unfit(script)):
                preferred.append(f"{program} {target}")
            else:
                others.append(f"{program} {target}")
    return preferred, others
