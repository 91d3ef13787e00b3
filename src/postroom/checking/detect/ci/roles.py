"""Tell what a command of CI is for, from its text and from the scripts that it calls. Nothing is executed."""

import re
import sys
from collections.abc import Iterator
from contextlib import suppress
from typing import Literal, NamedTuple

from postroom.checking.detect.candidates.folder import Folder, table
from postroom.checking.detect.ci.script_steps import list_steps
from postroom.checking.testing import scripts
from postroom.core.shell_syntax import command_start

Role = Literal["deploy", "skip", "browser", "database", "install", "file", "test", "lint", "build", "other"]
MAX_SCRIPTS = 10
_CALL_MARK = "\f"
"""Begins a line that calls a script whose own lines are listed too."""
MANAGERS = ("uv", "poetry", "pdm", "pipenv")
_START = command_start("then", "do", "else", "npx", "time") + r"(?:\S*/)?"
_LANGUAGES = {
    "python": r"python[\d.]*|pip[3x]?|uvx?|poetry|pdm|pipenv|hatch|tox|nox|py\.?test|coverage|manage\.py|django-admin"
    r"|alembic|flask|mypy|pyright|ruff|flake8|black|isort|pylint|pre-commit|prek",
    "node": r"npm|npx|pnpm|yarn|bunx?|node|turbo|nx|jest|vitest|eslint|tsc",
    "ruby": r"bundle|rake|rails|rspec|rubocop",
    "compiled": r"cargo|go|mvnw?|gradlew?",
}
_DEPLOYS = re.compile(
    r"\b((npm|pnpm|yarn|cargo|poetry|uv|hatch|flit|pdm|changeset|lerna) publish|twine upload|(git|docker|gem) push"
    r"|gh (release|pr merge)|(mvnw?|gradlew?) .*(deploy|publish)|(mkdocs|fly|firebase|serverless|wrangler) \S*deploy)\b"
    rf"|{_START}(kubectl|helm|terraform|ansible-playbook|ssh|scp|aws|gcloud|az|heroku|vercel|netlify|flyctl"
    r"|semantic-release|((make|just|\w+ run|yarn|pnpm) +)?(deploy|publish|release)(\.sh|[:-]\S*)?)(\s|$)"
)
_SKIPPED = re.compile(
    r"(set|ls|pwd|env|printenv|which|sleep|exit|true|corepack|pipx|pyenv|nvm|rustup|gh|df|tree)(\s|$)"
    r"|(echo|cat|printf)\b[^>]*$|(source|\.) \S*activate$|uv (venv|python|cache)\b|poetry (config|env|self)\b"
    r"|(npm|pnpm|yarn) (config|cache|store|ls|list|set)\b|npm .*( -\w?g|--global)\b|yarn global"
    r"|git (fetch|config|submodule)"
    r"|(python\S* -m )?pip3? (list|freeze|show)|.* (--version|-VV?)$|(?!pytest|[tn]ox)\w+ -v$"
    r"|(curl|wget) .*\| *(sudo +)?((ba)?sh|python)"
    r"|.*\b(sudo|apt|apt-get|apk|brew|docker|docker-compose|systemctl|coveralls|codecov|pg_isready|wait-for\S*)(\s|$)"
    r"|.*\b(GITHUB_(OUTPUT|PATH|ENV|STEP_SUMMARY)|playwright install|cypress install|(npm|pnpm|yarn|pip)[ -]audit)\b"
    r"|(.* )?coverage (report|xml|html|json|lcov|combine|erase)\b|.*[^&]&$",
    re.DOTALL,
)
_TOOLING = re.compile(rf"-.*|['\"]?({'|'.join(MANAGERS)}|pip|wheel|setuptools|virtualenv)([=<>~].*)?")
_INSTALLS = re.compile(
    r"\b(pip3?|uv pip|uv tool|uv|poetry|pdm|pipenv|bundle) (-\S+ )*(install|sync)\b|\bpre-commit install-hooks|-m venv"
    r"|\b(npm|pnpm|yarn|bun) (--?\S+ (\S+ )?)?(ci|i|install|add|rm|remove|uninstall)(\s|$)"
    r"|\byarn( --[\w-]+( \d+)?)*\s*($|\n)"
    r"|\bgo mod download|\bcargo fetch|setup\.py (install|develop)"
)
_BROWSER = re.compile(r"\b(playwright test|cypress run|wdio|nightwatch|testcafe)\b|(\b|_)e2e(\b|_)")
_NOT_EXECUTED = re.compile(r"\b(install|echo)\b[^\n;&|]*|--(ignore|exclude|deselect)\S*( [^\s-]\S*)?|not \w+")
_DATABASE = re.compile(rf"{_START}(psql|createdb|createuser|mysql|mariadb|redis-cli)\s|\b(migrate|alembic|db:\w+)\b")
_TASK_RUNNERS = re.compile(r"\b(turbo|nx|lerna|workspaces|pnpm( run)? (-r|--recursive))\b.* (test\b|coverage$)")
"""What these run is not looked up, so the task's name decides."""
_FILES = re.compile(r"(cp|mv|mkdir|touch|ln|chmod|echo|cat|printf)\s")


class Purpose(NamedTuple):
    """What a command is for, and the languages whose tools it starts."""

    role: Role
    languages: frozenset[str]
    text: str
    """The command, and all that it calls."""


def examine(command: str, folder: Folder) -> Purpose:
    text = _expand(command, folder)
    languages = (name for name, programs in _LANGUAGES.items() if re.search(rf"{_START}({programs})(\s|$)", text))
    return Purpose(_role(command, text), frozenset(languages), text)


def has_browser_tests(script: str) -> bool:
    return bool(_BROWSER.search(_NOT_EXECUTED.sub("", script)))


def _role(command: str, text: str) -> Role:
    if _DEPLOYS.search(re.sub(r"\b(echo|printf)\b.*", "", text)):
        return "deploy"
    if _SKIPPED.match(command) or _installs_manager(command) or _describes_python(command):
        return "skip"
    if _FILES.match(command):
        return "file"
    if _INSTALLS.search(command):
        return "install"
    executed = _NOT_EXECUTED.sub("", text)
    if has_browser_tests(text) and not scripts.only_lints(executed):
        return "browser"
    if re.search(r"\btwine check|--exit-zero|\b(tox|nox)\b.* -[es] ?(docs|(build|pkg|package)\s*$)", executed):
        return "skip"
    if re.search(r"\btox\b.* --notest\b", command):  # it makes the environment for `tox --skip-pkg-install`
        return "other"
    if re.search(r"\b(tox|nox)\b", command) and scripts.only_lints(command):
        return "lint"
    if scripts.runs_tests(without_calls(executed)) or _TASK_RUNNERS.search(executed):
        return "test"
    if re.search(r"(?<![\w/-])build(?![\w/])", command) and not scripts.only_lints(command):
        return "build"
    if any(map(scripts.only_lints, (without_calls(executed), command))):
        return "lint"
    if _DATABASE.search(executed):
        return "database"
    return "install" if _INSTALLS.search(text) else "other"


def _installs_manager(command: str) -> bool:
    """Return whether a command only installs a package manager. This machine's own is used, or else one is fetched."""
    match = re.fullmatch(r"(?:python\S* -m )?pip3? install (.*)", command)
    if not match or not any(manager in command for manager in MANAGERS):
        return False
    return all(map(_TOOLING.fullmatch, match[1].split()))


def _describes_python(command: str) -> bool:
    """Return whether a command gives a standard module nothing to work on, as `python -m site` does."""
    match = re.fullmatch(r"(?:\w+ run )?\S*python[\d.]* -[A-Z]*m (\w+)", command)
    if not match:
        return False
    return match[1] in sys.stdlib_module_names and not scripts.runs_tests(command)


def without_calls(text: str) -> str:
    """Remove the lines that only call a known script.

    A script that is called `test` may only lint. What counts is what it runs, if that was found.
    """
    return re.sub(rf"(?m)^{_CALL_MARK}.*", "", text)


def _expand(command: str, folder: Folder) -> str:
    """Return one line for each program that runs."""
    lines = [command]
    with suppress(ValueError):
        steps = list_steps(command, folder)
        lines = [_CALL_MARK + step.text if step.is_call else step.text for step in steps]
    seen: list[str] = []
    for number, line in enumerate(lines):  # grows during the loop
        for name, text in _find_scripts(line, folder):
            if text and name not in seen and len(seen) < MAX_SCRIPTS:
                seen.append(name)
                lines[number] = _CALL_MARK + line
                lines += [inner.strip() for inner in text.splitlines() if not inner.lstrip().startswith("#")]
    return "\n".join(lines)


def _find_scripts(line: str, folder: Folder) -> Iterator[tuple[str, str]]:
    """Yield the shell scripts that a command names, and what it has Bun or another package's folder run."""
    if line.startswith(_CALL_MARK):
        return
    words = re.findall(r"(?<![\w./$-])[\w.][\w./:-]*", line)
    for word in words:
        if "/" in word or word.endswith(".sh"):
            content = folder.text(word)
            if word.endswith(".sh") or re.match(r"#!.*sh\b", content):
                yield word, content
    if {"npm", "pnpm", "yarn", "bun"}.isdisjoint(words):
        return
    default = "." if "bun" in words else ""
    package = next((word for word in words if folder.first(f"{word}/package.json")), default)
    if package:
        script = table(folder.json(f"{package}/package.json"), "scripts").get(words[-1])
        if isinstance(script, str):
            yield f"{package} {words[-1]}", script
