"""Which checks of CI a report names as not run."""

import json

import pytest

from checking.detect.projects import WORKFLOW, workflow
from postroom.checking.detect.omissions import with_omissions
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check
from postroom.git.repository import Git

FILES = {
    "tests/test_cart.py": "",
    "Makefile": "all:\n\tmypy shop\n\tpytest\nci:\n\tuv run ruff check\n\tpytest\nreview:\n\tpostroom verify HEAD\n",
    "bin/unit": "#!/bin/sh\npytest\n",
    "web/package.json": json.dumps({"scripts": {"test": "vitest run"}}),
}
SHARDS = [f"node --test --test-shard={number}/3" for number in (1, 2, 3)]


@pytest.fixture
def omitted(trial):
    def find(files, *checks, **settings):
        trial.commit(FILES | files)
        git = Git(trial.repository)
        entries = [Check(command=check) if isinstance(check, str) else check for check in checks]
        recipe = with_omissions(git, Recipe(entries, base=git.resolve("HEAD"), **settings))
        return list(recipe.omissions)

    return find


@pytest.mark.parametrize(
    ("steps", "check", "names"),
    [
        (["pytest", "pyright", {"uses": "acme/scan@v2"}], "pytest", ["pyright", "acme/scan"]),
        (["pip install .", "rm -rf build", {"uses": "actions/setup-go@v5"}, "pytest --cov"], "python -m pytest", []),
        (["python -VV", "pytest"], "pytest", []),
        (["python -m site", "uv run python3 -Im sysconfig", "pytest"], "pytest", []),
        (["python -m unittest", "python -m shop", "pytest"], "pytest", ["python -m unittest", "python -m shop"]),
        (["python -m doctest README.md", "pytest"], "pytest", ["python -m doctest README.md"]),
        (["pytest tests/"], "pytest", []),
        (["pytest", "pytest --run-slow", "npx jest"], "pytest", ["pytest --run-slow", "npx jest"]),
        (["pytest", {"run": "Invoke-Pester\n-CI", "shell": "pwsh"}], "pytest", ["pwsh: Invoke-Pester -CI"]),
        (["postroom verify", {"run": "import shop", "shell": "python {0}"}], "pytest", ["python: import shop"]),
        ([{"run": "pytest", "shell": "/bin/bash -e {0}"}, {"run": "mypy", "shell": "${{ 'sh' }}"}], "pytest", ["mypy"]),
        (["make all"], "pytest", ["mypy"]),
        (["make ci"], "pytest", ["ruff"]),
        (["make all"], "make all", []),
        (["bin/unit"], "pytest", []),
        (["cd web && npm test"], Check(directory="web", command="npx vitest run"), []),
        (SHARDS, SHARDS[0], SHARDS[1:]),
        (SHARDS, "node --test", []),
        (["lefthook run gate", "npx playwright test"], "pytest", ["lefthook run gate", "npx playwright test"]),
        (["docker compose run api pytest"], "pytest", ["docker compose run api pytest"]),
        (["pytest", "postroom verify HEAD --check pytest", "make review"], "pytest", []),
    ],
)  # fmt: skip
def test_the_steps_that_no_check_runs_are_named(omitted, steps, check, names):
    assert omitted(workflow(*steps), check) == names


def test_a_job_that_never_runs_on_linux_is_named(omitted):
    matrix = {"matrix": {"os": ["macos-15", "ubuntu-24.04"]}}
    jobs = {
        "test": {"runs-on": "${{ matrix.os }}", "strategy": matrix, "steps": [{"run": "pytest"}]},
        "lint": {"runs-on": "macos-15", "steps": [{"run": "ruff check"}]},
    }
    assert omitted({WORKFLOW: json.dumps({"on": "push", "jobs": jobs})}, "pytest") == ["job lint in ci.yml"]


def test_a_reason_does_not_hide_a_step(omitted):
    assert omitted(workflow("pytest", "mypy ."), "pytest", left_out={"mypy *": "slow"}) == ["mypy ."]


def test_what_cannot_be_read_is_named_and_a_deployment_is_not(omitted):
    jobs = {
        "shared": {"uses": "acme/shared/.github/workflows/test-and-publish.yml@v1"},
        "npm": {"uses": "acme/shared/.github/workflows/publish.yml@v1"},
        "types": {"steps": [{"uses": "jakebailey/pyright-action@v2"}]},
        "site": {"steps": [{"run": "mkdocs build"}, {"uses": "actions/deploy-pages@v4"}]},
    }
    files = {WORKFLOW: json.dumps({"on": "push", "jobs": jobs}), "Jenkinsfile": ""}
    assert omitted(files, "pytest") == [
        "jakebailey/pyright-action",
        "Jenkinsfile",
        "job shared in ci.yml",
        "job npm in ci.yml",
    ]


def test_without_ci_nothing_is_named(omitted):
    assert omitted({}, "pytest") == []


@pytest.mark.parametrize(("step", "names"), [("./changelog.sh", []), ("pyright", ["pyright"])])
def test_of_a_job_that_runs_only_after_the_merge_only_known_checks_count(omitted, step, names):
    later = {"on": {"push": {"branches": ["main"]}}, "jobs": {"later": {"steps": [{"run": step}]}}}
    assert omitted(workflow("pytest") | {".github/workflows/later.yml": json.dumps(later)}, "pytest") == names
