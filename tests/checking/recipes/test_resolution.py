"""Which source supplies each setting of a recipe."""

import pytest

from postroom.checking.recipes import provisional
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.provisional import provisional_mark
from postroom.checking.recipes.recipe import Origin, Recipe
from postroom.checking.recipes.resolution import RUNNER_DEFAULTS, overrides_of, resolve_recipe, with_findings

LINT = [{"command": "lint"}]
CI_IDS = {"ci.yml": "0123456789ab"}
PREVIEW = {"command": "serve", "port": 8000}
OF_THE_CHECK = {
    "check": "theirs",
    "only": "theirs {files}",
    "coverage": "theirs {coverage}",
    "checks": LINT,
    "unchecked": ["docs"],
    "left_out": {"e2e": "slow"},
    "from_ci": CI_IDS,
}
OF_THE_PROJECT = {"setup": "install", "directory": "app", "tests": ["t/*"], "preview": PREVIEW, "ci": True}
IN_FILE = OF_THE_CHECK | OF_THE_PROJECT


@pytest.mark.parametrize(
    ("runner", "expected"),
    [
        ({}, IN_FILE),
        ({"setup": "mine"}, IN_FILE | {"setup": "mine"}),
        ({"setup": ""}, IN_FILE | {"setup": ""}),
        ({"ci": False}, IN_FILE | {"ci": False}),
        ({"coverage": ""}, IN_FILE | {"coverage": ""}),
        ({"left_out": {"db": "no server"}}, IN_FILE | {"left_out": {"db": "no server"}}),
        ({"check": "mine"}, OF_THE_PROJECT | {"check": "mine"}),
        ({"check": ""}, OF_THE_PROJECT | {"check": ""}),
        ({"checks": [{"command": "mine"}]}, OF_THE_PROJECT | {"checks": [{"command": "mine"}]}),
        ({"checks": []}, OF_THE_PROJECT | {"checks": []}),
    ],
)
def test_a_runner_overrides_the_file_and_its_check_brings_none_of_the_files(runner, expected):
    assert resolve_recipe(Project.of(IN_FILE), runner).written == Project.of(expected)


@pytest.mark.parametrize(
    ("edits", "in_file", "expected"),
    [
        ({}, {"check": "old"}, {"setup": "install", "check": "new", "ci": True}),
        ({}, {"tests": ["t"]}, {"setup": "install", "check": "new", "ci": True, "tests": ["t"]}),
        ({}, {"check": "theirs"}, {"check": "theirs", "ci": True}),
        ({}, {"check": "theirs", "ci": False}, {"check": "theirs", "ci": False}),
        ({"check": "mine"}, {"check": "theirs"}, {"setup": "install", "check": "mine", "ci": True}),
    ],
)
def test_an_unedited_copy_gives_way_to_the_next_recipe_in_the_file(edits, in_file, expected):
    copy = {"setup": "install", "check": "new", "ci": True}
    copy["provisional"] = provisional_mark(Project.of(copy), Project(check="old"))
    assert resolve_recipe(Project.of(in_file), copy | edits).written == Project.of(expected)


@pytest.mark.parametrize(
    ("own", "in_file", "mark"),
    [
        ({"check": "make test"}, {}, "c7a1122c-44136fa3"),
        ({"check": "make test", "ci": True}, {"instructions": "Be brief."}, "c7a1122c-44136fa3"),
        ({"setup": "", "check": "make test"}, {"check": ""}, "c7ffb6a4-02ca3105"),
        ({"checks": [{"command": "make test"}]}, {"checks": []}, "59640687-27b3cc1f"),
        (
            {"checks": [{"command": "prüfe", "services": ["redis"], "tools": {"node": "22"}}]},
            IN_FILE,
            "5f4f5736-f6edcef4",
        ),
    ],
)
def test_the_marks_that_release_0_6_wrote_still_match(own, in_file, mark):
    assert provisional_mark(Project.of(own), Project.of(in_file)) == mark
    assert provisional.is_provisional(own | {"provisional": mark})
    assert not provisional.is_superseded(own | {"provisional": mark}, Project.of(in_file))


def test_each_setting_of_the_file_that_is_not_used_gets_a_warning():
    in_file = Project(setup="install", check="theirs", only="theirs {files}", from_ci=CI_IDS)
    recipe = resolve_recipe(in_file, {"setup": "install", "check": "mine"})
    assert recipe.warnings == [
        "The `check` of the runner or command line is used instead of the one in .postroom.toml.",
        "`only` in .postroom.toml is not used, since the runner or --check names another check.",
    ]


@pytest.mark.parametrize(
    ("flags", "origins"),
    [
        ({}, {"setup": Origin.RUNNER, "check": Origin.RUNNER, "tests": Origin.FILE}),
        ({"setup": "flag"}, {"setup": Origin.FLAG, "check": Origin.RUNNER, "tests": Origin.FILE}),
        ({"check": "flag"}, {"setup": Origin.FILE, "check": Origin.FLAG, "tests": Origin.FILE}),
    ],
)
def test_flags_come_first_and_a_check_among_them_takes_nothing_from_the_runner(flags, origins):
    in_file = Project(setup="file", check="file", only="file {files}", tests=["t/*"])
    recipe = resolve_recipe(in_file, {"setup": "runner", "check": "runner"}, flags=flags)
    assert recipe.origins == origins
    assert overrides_of(recipe) == {name: origin.value for name, origin in origins.items() if origin != Origin.FILE}


@pytest.mark.parametrize(
    ("in_file", "runner", "measures_lines"),
    [
        ({}, {}, True),
        ({"coverage": ""}, {}, False),
        ({"coverage": "measure {coverage}"}, {"coverage": ""}, False),
        ({"coverage": ""}, {"check": "mine"}, True),
    ],
)
def test_an_empty_coverage_command_turns_measuring_off(in_file, runner, measures_lines):
    assert resolve_recipe(Project.of(in_file), runner).measures_lines == measures_lines


@pytest.mark.parametrize(
    ("findings", "overrides"),
    [
        ({"setup": "install", "check": "theirs"}, {"ci": False}),
        ({"unchecked": ["web"]}, {"ci": False, "unchecked": ["web"]}),
        ({"check": "found", "left_out": {"e2e": "slow"}}, {"ci": False, "check": "found", "left_out": {"e2e": "slow"}}),
    ],
)
def test_a_recipe_with_a_trials_findings_is_what_a_runner_with_them_gets(findings, overrides):
    in_file = Project.of(IN_FILE)
    recipe = with_findings(resolve_recipe(in_file, {"ci": False}), **findings)
    assert overrides_of(recipe) == overrides
    assert recipe == resolve_recipe(in_file, overrides)
    copy = Recipe.from_json(recipe.as_json())
    assert copy == recipe
    assert copy.origins == recipe.origins


@pytest.mark.parametrize(
    ("in_file", "runner", "ci", "origin"),
    [
        ({}, {}, True, Origin.DEFAULT),
        ({"ci": False}, {}, False, Origin.FILE),
        ({"ci": True}, {"ci": False}, False, Origin.RUNNER),
    ],
)
def test_a_runners_checks_get_ci_unless_a_setting_says_otherwise(in_file, runner, ci, origin):
    recipe = resolve_recipe(Project.of(in_file), runner, defaults=RUNNER_DEFAULTS)
    assert recipe.ci == ci
    assert recipe.origins["ci"] == origin
