"""A trial adds a `coverage` command only if it works."""

import sys

import pytest

from detect.trial import Trial
from postroom.detect.coverage import COVERAGE_PY

UNITTEST = f"{sys.executable} -m unittest"
TEST = "import cart, unittest\nclass Cart(unittest.TestCase):\n    def test_total(self): pass\n"


@pytest.fixture
def trial(tmp_path):
    trial = Trial(tmp_path)
    trial.commit({"cart.py": "total = 1\n", "test_cart.py": TEST})
    return trial


def test_a_check_gets_a_coverage_command_unless_that_is_turned_off(trial):
    assert trial.run(setup="", check=UNITTEST).recipe.written.coverage == COVERAGE_PY
    assert trial.run(setup="", check=UNITTEST, coverage="").recipe.written.coverage == ""


def test_of_a_written_list_only_the_tests_get_one(trial):
    outcome = trial.run(checks=[{"command": UNITTEST}, {"command": "echo lint"}])
    assert outcome.settings["checks"] == [{"command": UNITTEST, "coverage": COVERAGE_PY}, {"command": "echo lint"}]


def test_a_command_that_measures_nothing_is_left_out_and_named(trial):
    outcome = trial.run(setup="", check=f"mkdir built && cp *.py built && cd built && {UNITTEST}")
    assert not outcome.recipe.written.coverage
    assert "no source file was seen to run" in outcome.notes[-1]


def test_the_users_own_command_is_kept_with_a_warning(trial):
    outcome = trial.run(setup="", check=UNITTEST, coverage="true {coverage}")
    assert outcome.verdict == "proved"
    assert outcome.recipe.written.coverage == "true {coverage}"
    assert "the coverage report is missing" in trial.warnings[-1]
