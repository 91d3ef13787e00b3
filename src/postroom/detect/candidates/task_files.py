"""Read what a target of make or a recipe of just runs. Nothing is executed."""

import re
import shlex
from collections.abc import Iterable
from pathlib import Path

from postroom.verify.testing.files import read_settings

FILES = {"make": ("GNUmakefile", "makefile", "Makefile"), "just": ("justfile", "Justfile", ".justfile")}
UNKNOWN = "${?}"
"""Stands for a value that only make or just can compute."""

_MAX_EXPANDED = 1_000_000
"""How many characters all variables may expand to."""
_MAX_NESTING = 20
_VARIABLE = re.compile(r"(export +|override +)?([\w.-]++) *+([:?+!]*)= *(.*)")
_RULE = re.compile(r"@?([^\s:=#][^:=#]*+)::?(?!=)([^#]*).*")
_UNCLEAR = re.compile(
    r"(-?include|import|define|set|mod)\b|export *$|\.(ONESHELL|IGNORE|EXPORT_ALL)|MAKEFLAGS|\[(?!group|doc|priv)"
)
_USE = {
    "make": re.compile(r"\$(?:[({]([\w.-]+)[)}]|\((?:[^()]|\([^()]*+\))*+\)|.)"),
    "just": re.compile(r"\{\{([^{}]*)\}\}"),
}


class TaskFile:
    """A folder's Makefile or justfile. `overrides` are the variables from the command line."""

    def __init__(self, folder: Path, program: str, overrides: Iterable[tuple[str, str]]) -> None:
        self._program = program
        self._variables = {"MAKE": "make", "CURDIR": "$${PWD}"}
        self._exported: list[str] = []
        self._prerequisites: dict[str, list[str]] = {}
        self._recipes: dict[str, list[list[str]]] = {}
        self._characters_left = _MAX_EXPANDED
        self._is_unclear = False
        """Whether variables may be defined in a way that is not read."""
        contents = (read_settings(folder, name) for name in FILES[program])
        self._read(next(filter(None, contents), ""))
        self._variables.update(overrides)

    def __contains__(self, target: str) -> bool:
        return target in self._prerequisites

    def prerequisites(self, target: str) -> list[str]:
        return [word for word in self._expand(" ".join(self._prerequisites[target])).split() if word != "|"]

    def lines(self, target: str) -> list[str]:
        lines = (self._expand(line).lstrip("@+- \t") for recipe in self._recipes[target] for line in recipe)
        return [line for line in lines if line and not line.startswith("#")]

    def environment(self) -> list[str]:
        """Return the exported variables as the shell's assignments."""
        values = {name: self._expand(self._variables.get(name, UNKNOWN)) for name in self._exported}
        return [
            f'{name}="{value}"' if "$" in value else f"{name}={shlex.quote(value)}" for name, value in values.items()
        ]

    def _read(self, text: str) -> None:
        recipe: list[str] = []
        conditions = 0
        for line in re.sub(r"\\\n\s*", " ", text).split("\n"):
            if self._prerequisites and line.startswith("\t" if self._program == "make" else ("\t", " ")):
                recipe.append(f"{UNKNOWN} {line.strip().lstrip('@')}" if conditions else line.strip())
                continue
            line = line.strip()
            if condition := re.match(r"ifn?(eq|def)\b|endif\b", line):
                conditions += -1 if condition[0] == "endif" else 1
            elif _UNCLEAR.match(line):
                self._is_unclear = True
            elif variable := _VARIABLE.match(line):
                self._assign(*variable.groups(""), is_conditional=bool(conditions))
            elif line.startswith("export "):
                self._exported += line.split()[1:]
            elif rule := _RULE.match(line if self._program == "make" else re.sub(r"""=(""|'')""", "", line)):
                recipe = self._add_rule(rule[1].split(), rule[2])

    def _assign(self, export: str, name: str, kind: str, value: str, *, is_conditional: bool) -> None:
        value = value.partition("#")[0].strip()
        if self._program == "just":
            value = value[1:-1] if re.fullmatch(r"""'[^']*'|"[^"\\]*\"""", value) else UNKNOWN
        if is_conditional or kind == "!":
            value = UNKNOWN
        if kind == "+":
            value = f"{self._variables.get(name, '')} {value}"
        else:  # as in `PATH := bin:$(PATH)`
            value = value.replace(f"$({name})", UNKNOWN if name in self._variables else f"$${{{name}}}")
        if kind != "?" or name not in self._variables:
            self._variables[name] = value
        if export.startswith("export") or name == "PATH":
            self._exported.append(name)

    def _add_rule(self, targets: list[str], prerequisites: str) -> list[str]:
        """Record a rule, and return the list for the lines that follow."""
        recipe: list[str] = []
        if self._program == "just":  # the other words are parameters
            self._variables |= {name[1:]: "" for name in targets[1:] if name.startswith("*")}
            targets = targets[:1]
        # a variable for this target, a line, or what just runs afterwards
        is_unclear = re.search(r"[=;&]", prerequisites)
        for target in targets:
            self._recipes.setdefault(target, []).append(recipe)
            self._prerequisites.setdefault(target, []).append("" if is_unclear else prerequisites)
        return recipe

    def _expand(self, text: str, depth: int = 0) -> str:
        """Replace the variables. One that make does not define comes from the environment, as in the shell."""

        def value(use: re.Match[str]) -> str:
            name = (use[1] or "").strip()
            if use[0] == "$$":
                return "$"
            if name in self._variables:
                return self._expand(self._variables[name], depth + 1)
            is_inherited = name.isidentifier() and self._program == "make" and not self._is_unclear
            return f"${{{name}}}" if is_inherited else UNKNOWN

        self._characters_left -= 10 + len(text)
        if self._characters_left < 0:
            raise ValueError("the variables are too long")
        return _USE[self._program].sub(value, text) if depth < _MAX_NESTING else UNKNOWN
