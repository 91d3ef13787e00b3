"""Tell from its text what a script of make, just or npm does."""

import re
from collections.abc import Mapping

from postroom.core.shell_syntax import find_programs, program_name

_TESTS = re.compile(
    r"\b(py\.?test|unittest|nose2|tox|nox|jest|vitest|_?mocha|ava|tape?|uvu|jasmine|karma|bnt|rspec|ctest|bats|phpunit"
    r"|nextest|gotestsum)\b(?![.-]\w)|\s--test\b|\b(go|cargo|bun|deno|mix|dotnet|swift|hatch|rake|ng|\w+\.py|mvnw?"
    r"|gradlew?|npm|pnpm|yarn|\w+-scripts)\)? +(run +)?test\b|\b(manage|django|django-admin)\b.* test\b|\bruntests\b",
    re.IGNORECASE,
)
_LINTS = re.compile(
    r"lint(?![\w.-]*/)"  # not in the name of a folder
    r"|\b(ruff|flake8|pyflakes|pycodestyle|black|isort|mypy|pyright|pre-commit|twine|prettier|biome|xo|standard"
    r"|tsc|clippy|vet|(go|rust)?fmt|rubocop|shellcheck|pyrefly|basedpyright|prek|oxfmt|svelte-check|vulture"
    r"|codespell|bandit|format[:-]check|makemigrations .*--check)\b|\b(cargo|poetry|ty|\w+\.py) check\b"
    r"|type-?check|check[:-]types",
    re.IGNORECASE,
)
_LINT_ENVIRONMENT = re.compile(
    r"(?m)\b[tn]ox( run| r| -[^es\s]\S*( true| false)?)* -[es] ?(lint|style|typ|mypy|flake|ruff|pre-commit)[\w-]*"
    r"(?=( -[^es\s]\S*)* *($|[;&|)]|-- ))"
)
"""A call of tox or nox with one environment, whose name is that of a linter."""
_LAUNCHER = re.compile(r"\b((uv( tool)?|poetry|pdm|pipenv) run|uvx|npx|bunx|pnpm exec|python[\d.]* -m)( +-\S+)* +")
_UNFIT = re.compile(r"\b(docker|podman|sudo|tox|nox|audit|playwright|cypress|ptw|nodemon|(xdg-)?open)\b(?![.-])")


def expand(name: str, scripts: Mapping[str, str], reference: str) -> str:
    """Return a script with all that it refers to. The pattern `reference` finds the names, which may end in `*`."""
    names = [name]
    for current in names:  # grows during the loop
        for word in re.findall(reference, scripts.get(current, "")):
            start, star, _ = word.partition("*")
            referenced = [other for other in scripts if other.startswith(start)] if star and start else [word]
            names += [other for other in referenced if other in scripts and other not in names]
    return "\n".join(scripts.get(current, "") for current in names)


def runs_tests(script: str) -> bool:
    return bool(find_test_call(script))


def find_test_call(script: str) -> str:
    """Return a script from its first test runner on, or ""."""
    executed = re.sub(r"\b(install|echo)\b[^\n;&|]*", "", script)
    match = _TESTS.search(executed)
    return executed[match.start() :].strip() if match else ""


def only_lints(script: str) -> bool:
    script = _LINT_ENVIRONMENT.sub("lint", script)
    return bool(_LINTS.search(script)) and not runs_tests(script)


def find_linters(script: str) -> set[str]:
    """Return the programs of a script that are known linters."""
    programs = map(program_name, find_programs(_LAUNCHER.sub("", script)))
    return {program for program in programs if _LINTS.search(program)}


def is_unfit(script: str) -> bool:
    """Whether it needs more than a workspace, such as containers or every Python, or can fail without a change."""
    return bool(_UNFIT.search(script))
