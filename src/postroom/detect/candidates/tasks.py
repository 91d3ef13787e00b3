"""The test targets of make and just, which are the project's own idea of a check."""

import re

from postroom.detect.candidates import task_files
from postroom.detect.candidates.folder import Folder
from postroom.verify.testing import scripts

FILES = [name for names in task_files.FILES.values() for name in names]
_TARGETS = ("check", "test", "tests")
_VARIABLE = re.compile(r"^(?:export +)?(\w+) *[:?+]*= *(.*)", re.MULTILINE)
_RULE = re.compile(r"^@?([\w.][^:\n#]*):(?!:?=)(.*(?:\n+(?:[ \t]|ifn?eq|ifn?def|else|endif).*)*)", re.MULTILINE)
_MANAGERS = re.compile(r"\b(uv|poetry|pdm|hatch|pipenv|pnpm|yarn|bun)\b")


def find(folder: Folder) -> tuple[list[str], list[str]]:
    """Return the checks to try before those of the project's language, and those to try after them."""
    preferred: list[str] = []
    others: list[str] = []
    for program, names in task_files.FILES.items():
        rules = _read_rules(folder.text(folder.first(*names)), program)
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


def _read_rules(text: str, program: str) -> dict[str, str]:
    """Map each target to its prerequisites and recipe, with the variables filled in."""
    text = re.sub(r"(?m)(^|[ \t])#.*|\\\n", "", text)
    variables = dict(_VARIABLE.findall(text))
    rules: dict[str, str] = {}
    for head, body in _RULE.findall(text):
        script = re.sub(r"(?:\$[({]|\{\{ *)(\w+)(?:[)}]| *\}\})", lambda use: variables.get(use[1], use[0]), body)
        targets = head.split()
        if program == "just":  # the other words are parameters
            targets = targets[:1]
        for target in targets:
            rules[target] = rules.get(target, "") + script
    return rules
