"""Which changes of CI a recipe has to follow, and how."""

import json
import shutil
from dataclasses import replace

import pytest

from checking.detect.projects import WORKFLOW
from checking.detect.trial import Trial
from postroom.checking.detect import ci_history
from postroom.checking.detect.amendment import Amendment
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.recipes.ci_record import CiProofs, read_ids
from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check, Service
from postroom.git.repository import Git

OURS = Check(setup="our-install", command="pytest tests --junitxml={report}", environment={"TZ": "UTC", "DB": "mine"})
LINTER = Check(command="ruff check")
VARIABLES = {"TZ": "UTC", "DB": "theirs", "OMITTED": "1"}


def workflow(*commands, python=("3.12",), env=None, **job):
    setup = {"uses": "actions/setup-python@v5", "with": {"python-version": "${{ matrix.python }}"}}
    job["steps"] = [setup, *({"run": command} for command in commands or ["pytest tests"])]
    job["strategy"] = {"matrix": {"python": python}}
    return json.dumps({"on": "push", "env": VARIABLES | (env or {}), "jobs": {"test": job}})


def amendment_for(text, folder):
    root = Folder(folder, folder, shutil.which)
    (folder / WORKFLOW).parent.mkdir(parents=True)
    states = []
    for content in (workflow(), text):
        (folder / WORKFLOW).write_text(content)
        states.append(ci_history.read_present(root, [WORKFLOW]).checks)
    return Amendment(
        recipe=Recipe([OURS, LINTER], left_out={"mysql": "SQLite will do"}),
        old=states[0],
        new=states[1],
        root=root,
        provided=["OF_RUNNER"],
        is_default=lambda tool, version, directory: version == "3.12",
    )


@pytest.mark.parametrize(
    ("text", "gap", "changes"),
    [
        (workflow(env={"STRICT": "1"}), "the variable STRICT", {"environment": OURS.environment | {"STRICT": "1"}}),
        (workflow("export A=1\npytest tests"), "the variable A", {"environment": OURS.environment | {"A": "1"}}),
        (workflow(env={"TZ": "CET"}), "another value of TZ", {"environment": OURS.environment | {"TZ": "CET"}}),
        (workflow(env={"KEY": "${{ secrets.KEY }}"}), "KEY (which cannot be copied)", {}),
        (workflow(services={"a": {"image": "redis:7"}}), "the service redis", {"services": [Service(name="redis")]}),
        (workflow(services={"a": {"image": "acme/search:8"}}), "acme/search", {}),
        (workflow(env={"URL": "live"}, environment="production"), "URL (which cannot be copied)", {}),
        (workflow(python=["3.13"]), "python 3.13", {"tools": {"python": "3.13"}}),
        (workflow("pytest tests more"), "pytest tests more", {"command": "pytest tests more --junitxml={report}"}),
        (workflow("pytest"), "`pytest` instead", {"command": "pytest --junitxml={report}"}),
    ],
    ids=lambda value: value[:30] if isinstance(value, str) and not value.startswith("{") else "",
)
def test_what_the_tests_of_ci_gain_is_a_gap(tmp_path, text, gap, changes):
    amendment = amendment_for(text, tmp_path)
    assert amendment.amend(LINTER) == LINTER
    amended = amendment.amend(OURS)
    assert amended == replace(OURS, **changes)
    [sentence] = amendment.gaps
    assert gap in sentence
    assert amendment.amend(amended) == amended
    assert amendment.additions([amended]) == []


@pytest.mark.parametrize(
    "job",
    [
        {"timeout-minutes": "5"},
        {"python": ["3.13", "3.12"]},
        {"env": {"DB": "other", "OF_RUNNER": "1", "FORCE_COLOR": "1", "CODECOV": "${{ secrets.CODECOV_TOKEN }}"}},
        {"services": {"db": {"image": "mysql"}}},
    ],
)
def test_other_changes_are_harmless(tmp_path, job):
    amendment = amendment_for(workflow(**job), tmp_path)
    assert amendment.amend(OURS) == OURS
    assert amendment.gaps == []


def test_a_new_step_shares_the_setup_of_its_neighbour(tmp_path):
    [added] = amendment_for(workflow("pytest tests", "pytest more"), tmp_path).additions([OURS, LINTER])
    assert added.command == "pytest more"
    assert added.setup == OURS.setup


@pytest.mark.parametrize(
    "files",
    [
        {".gitlab-ci.yml": "include: ci/test.yml", "ci/test.yml": "test: {script: pytest old}"},
        {
            WORKFLOW: "{on: push, jobs: {test: {steps: [{uses: ./.github/test}]}}}",
            ".github/test/action.yml": "runs: {steps: [{run: pytest old}]}",
        },
    ],
)
def test_included_files_are_recorded(tmp_path, files):
    trial = Trial(tmp_path)
    trial.commit(files)
    git = Git(trial.repository)
    root = Folder(trial.repository, trial.repository, shutil.which)
    recipe = Recipe([OURS], from_ci=read_ids(git, "HEAD", ci_history.read_present(root, files).files), base="HEAD")
    proofs = CiProofs(tmp_path, trial.repository, "shop")
    assert proofs.find_change(recipe) is None

    included = list(files)[1]
    trial.commit({included: files[included].replace("old", "new")})
    assert proofs.find_change(recipe).paths == [included]
    assert proofs.find_change(replace(recipe, from_ci={})) is None
    [former] = ci_history.read_recorded(root, git, recipe.from_ci).checks
    assert former.check.command == "pytest old"
