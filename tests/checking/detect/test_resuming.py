"""`init` repeats nothing that it has observed."""

import json

import pytest

from checking.detect.projects import IMPORT_CART, PYTHON, SHOP, workflow
from postroom.checking.detect.journal import Journal, recipes_folder
from postroom.checking.detect.model import Budget, TrialOutcome
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import with_findings
from postroom.git.repository import Git
from postroom.sandbox.config import SandboxConfig
from postroom.sandbox.model import Interrupted
from standins.forges.driver import git

TESTS = {"name": "tests", "command": "python3 -B -m unittest && touch measured"}
LINTER = {"name": "lint", "command": "! grep teh cart.py # lint"}


@pytest.fixture
def config(trial):
    return SandboxConfig(data=f"{trial.folder}/data", repository=str(trial.repository))


def test_an_interrupted_trial_goes_on_and_still_knows_its_hosts(trial, config):
    trial.commit(PYTHON)
    trial.interrupts_at = "check lint"
    with pytest.raises(Interrupted):
        trial.run(resumes=True, checks=[TESTS, LINTER])
    journal = Journal.open(config)
    [circumstances] = journal.checks.values()
    circumstances["hosts"] = ["mirror.example"]
    journal.save()

    trial.interrupts_at = None
    assert trial.run(resumes=True, checks=[TESTS, LINTER]).reached == ["mirror.example"]
    assert trial.steps.count("check tests") == 1

    trial.steps.clear()
    assert trial.run(resumes=True, checks=[TESTS]).is_complete
    assert trial.steps == ["fetch", "stored result"]


def test_a_guess_whose_results_are_stored_needs_no_setup(trial):
    trial.commit(PYTHON | workflow("python -m unittest"))
    trial.allows_ci = True
    trial.run(resumes=True)
    assert "setup" in trial.steps

    trial.steps.clear()
    assert trial.run(resumes=True).is_complete
    assert trial.steps == ["fetch", "stored result"]


def test_a_suite_of_an_unknown_runner_is_not_repeated_for_the_linter_after_it(trial):
    files = {"requirements.txt": "", "lint.sh": "python3 -m ast cart.py\n"}
    trial.commit(SHOP | files | workflow("sh lint.sh"))
    trial.allows_ci = True
    assert len(trial.run().recipe.checks) == 2
    assert trial.steps.count("check tests") == 1


def test_an_added_check_gets_the_files_of_a_suite_whose_result_is_stored(trial):
    trial.commit(PYTHON)
    trial.run(resumes=True, checks=[TESTS])
    assert trial.run(resumes=True, checks=[TESTS, {"command": "cat measured"}]).has_passed


def test_a_pass_does_not_outlast_the_build_before_it(trial):
    trial.commit(SHOP)
    checks = [{"command": "touch built"}, {"command": "cat built"}]
    assert trial.run(resumes=True, checks=checks).has_passed
    assert trial.run(resumes=True, checks=checks[1:]).verdict == "red"


def test_the_agents_recipe_survives_an_interrupt_of_its_proof(trial):
    trial.commit({"cart.py": ""})
    trial.agent.script = f'echo "check = \\"{IMPORT_CART}\\"" > .postroom.toml; echo It only imports.'
    trial.interrupts_at = "check"
    with pytest.raises(Interrupted):
        trial.run(resumes=True, budget=Budget())
    trial.interrupts_at = None
    assert trial.run(resumes=True).verdict == "no_check"  # outside the sandbox, the user has to agree

    trial.allows_ci = True
    outcome = trial.run(resumes=True)
    assert outcome.is_complete
    assert outcome.caveats == ["It only imports."]


@pytest.mark.parametrize("is_on_base", [True, False])
def test_the_recipe_that_the_agent_of_verify_has_found_on_the_base_comes_first(trial, config, is_on_base):
    trial.commit(PYTHON | {"Makefile": "test:\n\tpython3 -m unittest\n"})
    trial.commit({"notes": ""})
    commit = Git(trial.repository).resolve("HEAD")
    if not is_on_base:
        git(trial.repository, "reset", "--hard", "HEAD~")
    recipe = with_findings(Recipe([]), setup="python3 -m venv .venv", check=".venv/bin/python -m unittest")
    outcome = TrialOutcome(verdict="unproved", recipe=recipe, is_from_agent=True)
    trial.allows_ci = True
    recipes_folder(config).mkdir(parents=True)
    (recipes_folder(config) / "key.json").write_text(json.dumps([commit, outcome.as_json()]))
    assert trial.run(resumes=True).recipe.summary == (recipe.summary if is_on_base else "make test")
