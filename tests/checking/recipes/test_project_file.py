"""The text of `.postroom.toml`, and which recipe counts once it is on the base."""

import tomllib

import pytest

from postroom.checking.recipes.project import Project
from postroom.checking.recipes.project_file import edit_project_file

COMMENTED = '''# Ask the shop team
instructions = """Say "#1"."""  # for the prompt
check = "make # all"  # slow

# The backend
[[checks]]
command = "pytest"  # quick
[checks.environment]
TZ = "UTC"  # for dates

# Style
[[checks]]
command = "ruff check"
'''
PYTEST = {"command": "pytest", "environment": {"TZ": "UTC"}}
RECIPES = [
    {"setup": 'a \\\n"""b"', "check": "make", "unchecked": ["é"], "preview": {"command": "run", "port": 8000}},
    {"checks": [PYTEST | {"tools": {"python": "3.12"}, "services": ["redis", {"command": "x", "port": 2000}]}]},
    {"checks": [PYTEST | {"tools": {"python": "3.12.1"}}]},
    {"checks": [PYTEST | {"tools": {"go": "1.23"}}]},
    {"checks": [PYTEST | {"services": ["mongodb"]}]},
    {"checks": [PYTEST | {"services": [{"name": "redis", "version": "7"}]}]},
    {"checks": [PYTEST | {"coverage": "c {coverage}"}]},
    {"check": "make", "left_out": {"e2e/*": "needs a browser"}},
    {"check": "make", "from_ci": {".gitlab-ci.yml": "0123456789ab"}},
    {"preview": {"command": "run", "port": 8000, "login": [{"go": "/"}, {"click": "Log in"}]}},
]


@pytest.mark.parametrize(
    "changes",
    [
        {"check": "make test", "setup": "npm ci"},
        {"check": None, "checks": [{"command": "pytest -x", "environment": {"A": "b"}, "services": ["redis"]}] * 3},
        {"checks": None},
        *RECIPES,
    ],
)
def test_an_edit_keeps_comments_and_other_settings(changes):
    text = edit_project_file(COMMENTED, changes)
    expected = tomllib.loads(COMMENTED) | changes
    assert tomllib.loads(text) == {name: value for name, value in expected.items() if value is not None}
    for comment in ("Ask the shop team", "for the prompt", "slow", "The backend", "quick", "for dates", "Style"):
        assert text.count(f"# {comment}") == 1
    assert edit_project_file(text, changes) == text


@pytest.mark.parametrize("record", [{"../ci.yml": "0123456789ab"}, {"ci.yml": "--help"}, {"": "0123456789ab"}])
def test_a_damaged_record_of_ci_is_named(record):
    with pytest.raises(ValueError, match="from_ci needs"):
        Project.of({"from_ci": record})
