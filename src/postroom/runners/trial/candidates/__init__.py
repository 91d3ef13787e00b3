"""Guess a project's setup and check commands from its files. Nothing is executed."""

import json
import re
from contextlib import suppress
from pathlib import Path

from postroom.core.files import read_text
from postroom.runners.trial.model import Commands

NODE_INSTALLS = {
    "pnpm-lock.yaml": "pnpm install --frozen-lockfile",
    "yarn.lock": "yarn install --frozen-lockfile",
    "bun.lock": "bun install --frozen-lockfile",
    "package-lock.json": "npm ci",
}
CHECKS = {
    "Cargo.toml": "cargo test",
    "go.mod": "go test ./...",
    "gradlew": "./gradlew test",
    "mvnw": "./mvnw test",
    "pom.xml": "mvn test",
}


def find(folder: Path, *, root: Path) -> list[Commands]:
    """Return what to try in a project's folder, best first. `root` is that of its repository."""
    return [found] if (found := _guess(folder)).check else []


def is_project(folder: Path) -> bool:
    """Return whether a folder has a project's own manifest or test target."""
    return bool(_guess(folder).check)


def _guess(root: Path) -> Commands:
    """Prefer a Makefile's target, since it is the project's own idea of a check."""
    found = _node(root) or _python(root) or Commands(check=_by_file(root, CHECKS))
    makefile = "\n".join(_read(root / name) for name in ("GNUmakefile", "makefile", "Makefile"))
    for target in ("check", "test"):
        if re.search(rf"^(?:[\w.-]+ +)*{target}(?: +[\w.-]+)* *:(?!:?=)", makefile, re.MULTILINE):
            return found._replace(check=f"make {target}")
    return found


def _node(root: Path) -> Commands | None:
    with suppress(ValueError):
        match json.loads(_read(root / "package.json")):
            case {"scripts": {"test": str(script)}} if "no test specified" not in script:
                setup = _by_file(root, NODE_INSTALLS) or "npm install --no-package-lock"
                manager = setup.split()[0]
                return Commands(setup=setup, check="bun run test" if manager == "bun" else f"{manager} test")
    return None


def _python(root: Path) -> Commands | None:
    if not any("pytest" in _read(root / name) for name in ("pyproject.toml", "pytest.ini", "setup.cfg", "tox.ini")):
        return None
    setup = _by_file(root, {"uv.lock": "uv sync --locked", "poetry.lock": "poetry install"})
    return Commands(setup=setup, check=f"{setup.split()[0]} run pytest" if setup else "python3 -m pytest")


def _by_file(root: Path, commands: dict[str, str]) -> str:
    return next((command for name, command in commands.items() if (root / name).exists()), "")


def _read(file: Path) -> str:
    try:
        return read_text(file)
    except (OSError, ValueError):
        return ""
