"""The text of `.postroom.toml`, and which recipe counts once it is on the base."""

import json
import subprocess
import tomllib

import pytest

from patience import PATIENCE_S
from postroom.verify.project import Project
from postroom.verify.project_file import NEEDS_0_6, edit
from releases import released_python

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
PARSE_WITH_0_5 = """
import json, sys
from postroom.runners.project import Project
for text in json.load(sys.stdin):
    try:
        Project.parse(text.encode())
        print("accepted")
    except ValueError:
        print("refused")
"""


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
    text = edit(COMMENTED, changes)
    expected = tomllib.loads(COMMENTED) | changes
    assert tomllib.loads(text) == {name: value for name, value in expected.items() if value is not None}
    for comment in ("Ask the shop team", "for the prompt", "slow", "The backend", "quick", "for dates", "Style"):
        assert text.count(f"# {comment}") == 1
    assert edit(text, changes) == text


@pytest.mark.matrix
def test_a_file_says_that_it_needs_0_6_exactly_if_0_5_refuses_it():
    texts = [edit("", recipe) for recipe in RECIPES]
    command = [released_python("0.5.0"), "-I", "-c", PARSE_WITH_0_5]
    output = subprocess.check_output(command, input=json.dumps(texts), text=True, timeout=PATIENCE_S)
    assert output.split() == ["refused" if NEEDS_0_6 in text else "accepted" for text in texts]


@pytest.mark.parametrize("record", [{"../ci.yml": "0123456789ab"}, {"ci.yml": "--help"}, {"": "0123456789ab"}])
def test_a_damaged_record_of_ci_is_named(record):
    with pytest.raises(ValueError, match="from_ci needs"):
        Project.of({"from_ci": record})
