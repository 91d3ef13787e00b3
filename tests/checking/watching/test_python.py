"""What is particular to the hooks for pytest, unittest and Django."""

import os
import subprocess
import sys
import sysconfig

import pytest

from checking.watching.project import failure, outcomes
from checking.watching.runners import PYTHON, UNITTEST

PYTEST = f"{PYTHON} -m pytest"
PASSES = {"test_cart.py": "def test_a(): pass"}
SEEN = {("test_cart.py", "test_a"): "passed"}
EXIT = "pytest.exit('no printer', returncode=0)"
PYTEST_TESTS = """
import pytest
@pytest.fixture
def database(): raise RuntimeError("no database")
@pytest.mark.parametrize("price", ["1", "a::b[c].d"])
def test_price(price): assert price == "1"
class TestCart:
    def test_total(self): pass
def test_saves(database): pass
@pytest.mark.xfail
def test_rounds(): assert False
"""
SUBTESTS = """
import unittest
class Cart(unittest.TestCase):
    def test_prices(self):
        for price in (1, 2):
            with self.subTest(price=price):
                self.assertEqual(price, 1)
"""


def test_pytest_behind_make_in_a_subfolder(project):
    project.write({"api/Makefile": f"test:\n\t{PYTEST} -q tests\n", "api/tests/test_cart.py": PYTEST_TESTS})
    result = project.run("make -C api test")
    assert [case[1:4] for case in result.report.cases] == [
        ("test_price", "[1]", "passed"),
        ("test_price", "[a::b[c].d]", "failed"),
        ("TestCart::test_total", "", "passed"),
        ("test_saves", "", "error"),
        ("test_rounds", "", "skipped"),
    ]
    assert {case.file for case in result.report.cases} == {"api/tests/test_cart.py"}
    assert failure(result).startswith("AssertionError: assert 'a::b[c].d' == '1'")


@pytest.mark.parametrize("runner", ["pytest", "unittest"])
def test_each_subtest_is_recorded(project, runner):
    project.write({"test_cart.py": SUBTESTS})
    result = project.run(f"{PYTHON} -m {runner}")
    subtests = {case.parameters: case.outcome for case in result.report.cases if case.is_subtest}
    assert subtests == {" (price=1)": "passed", " (price=2)": "failed"}
    assert failure(result).startswith("AssertionError: 2 != 1")


@pytest.mark.parametrize(
    ("files", "unloaded"),
    [
        ({"conftest.py": "import absent"}, ["conftest.py"]),
        ({"test_a.py": "def test_a(): raise KeyboardInterrupt"}, []),
        ({"test_a.py": "import absent"}, ["test_a.py"]),
    ],
)
def test_pytest_ends_before_any_result(project, files, unloaded):
    project.write(files)
    result = project.run(PYTEST, keeps_going=True)
    assert result.report.cases == []
    assert [case.file for case in result.report.unloaded] == unloaded
    assert result.report.is_partial
    assert not result.is_runner_alone


@pytest.mark.parametrize(
    ("files", "unfinished"),
    [
        ({"test_z.py": f"import pytest\ndef test_b(): {EXIT}\ndef test_c(): assert 0"}, ["test_b", "test_c"]),
        ({"conftest.py": f"import pytest\ndef pytest_collection(): {EXIT}"}, []),
    ],
)
def test_pytest_is_ended_with_exit_code_0(project, files, unfinished):
    project.write(PASSES | files)
    result = project.run(PYTEST, keeps_going=True)
    assert result.has_passed
    assert result.report.is_partial
    assert result.unfinished == unfinished


@pytest.mark.matrix
@pytest.mark.parametrize("options", ["-k test_a", "-p xdist -n 1 -k test_a", "--keep-duplicates . ."])
def test_a_choice_of_tests_leaves_the_record_whole(project, options):
    project.write(PASSES | {"test_fee.py": "def test_b(): pass"})
    assert not project.run(f"{PYTEST} {options}").report.is_partial


def test_a_run_that_stops_at_a_failure_is_partial(project):
    project.write({"test_cart.py": PYTEST_TESTS})
    assert project.run(f"{PYTEST} -x").report.is_partial


@pytest.mark.parametrize("options", [{"keeps_going": True}, {"test_files": ["test_cart.py"]}])
def test_a_failure_that_the_hook_holds_back_is_not_shown_as_a_pass(project, options):
    project.write({"test_cart.py": SUBTESTS})
    project.run(f"{PYTHON} -m unittest", **options)
    assert project.progress["result"].startswith("exit code 1")


def test_a_missed_threshold_is_not_hidden_with_the_failed_tests(project):
    plugin = "import pytest\n@pytest.hookimpl(wrapper=True)\ndef pytest_runtestloop(session):\n"
    plugin += "    yield\n    session.testsfailed += 1"  # as pytest-cov does
    project.write({"conftest.py": plugin, "test_cart.py": "def test_a(): assert 0"})
    assert not project.run(PYTEST, keeps_going=True).is_runner_alone


def test_a_failed_fixture_of_a_class_leaves_the_run_incomplete(project):
    project.write({"test_cart.py": f"{SUBTESTS}    @classmethod\n    def setUpClass(cls): 1 / 0"})
    result = project.run(f"{PYTHON} -m unittest", keeps_going=True)
    assert outcomes(result) == {("test_cart.py", "Cart::setUpClass"): "error"}
    assert not result.is_runner_alone


@pytest.mark.matrix
def test_a_runner_that_a_test_starts_is_left_alone(project):
    outer = """
import pytest, subprocess, sys
def test_a():
    assert subprocess.call([sys.executable, "-m", "pytest", "inner/sample.py"]) == 1
    assert pytest.main(["inner/sample.py"]) == 1
"""
    project.write({"test_cart.py": outer, "inner/sample.py": "def test_inner(): assert 0"})
    assert outcomes(project.run(PYTEST, keeps_going=True)) == SEEN


def test_the_projects_own_startup_code_and_strict_warnings_work(project, monkeypatch):
    test = "import os, sys\ndef test_a():\n    assert sys.is_customized\n    assert os.environ['PYTHONPATH'] == 'lib'"
    project.write({"lib/sitecustomize.py": "import sys; sys.is_customized = True", "test_cart.py": test})
    monkeypatch.setenv("PATH", os.path.dirname(sys.executable), prepend=os.pathsep)
    result = project.run("PYTHONPATH=lib python -X dev -W error -m pytest -W error")
    assert outcomes(result) == SEEN


def test_the_projects_own_environment_is_watched_whatever_starts_it(project):
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", project.root / ".venv"], check=True)
    project.write(PASSES)
    result = project.run(f"PYTHONPATH={sysconfig.get_path('purelib')} .venv/bin/python -m pytest")
    assert outcomes(result) == SEEN
    assert not list(project.root.rglob("*.pth"))


def test_a_wrapper_that_passes_on_only_some_variables_is_watched(project):
    wrapper = """
import os, subprocess, sys
variables = {name: os.environ[name] for name in ("PATH", "PYTEST_DISABLE_PLUGIN_AUTOLOAD")}
subprocess.check_call([sys.executable, "-m", "pytest"], env=variables)
os.execvpe(sys.executable, [sys.executable, "-m", "pytest"], variables)
"""
    project.write(PASSES | {"tasks.py": wrapper})
    assert outcomes(project.run(f"{PYTHON} tasks.py")) == SEEN | {("test_cart.py", "test_a (run 2)"): "passed"}


def test_behind_a_cleared_environment_only_the_exit_code_counts(project):
    project.write(PASSES)
    result = project.run(f"env -i PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {PYTEST}")
    assert result.has_passed
    assert result.report is None


@pytest.mark.matrix
def test_a_test_that_fails_only_when_watched_is_flaky(project):
    test = "import os\ndef test_a(): assert not os.environ.get('NODE_OPTIONS'), os.environ['NODE_OPTIONS']"
    project.write({"test_cart.py": test})
    result = project.run(PYTEST)
    assert result.has_passed
    assert [case.is_flaky for case in result.report.cases] == [True]


@pytest.mark.matrix
def test_django_in_parallel(project):
    other = "import unittest\nclass Fee(unittest.TestCase):\n def test_fee(_): pass"
    project.write(UNITTEST["files"] | {"tests/test_fee.py": other})
    command = f"{PYTHON} manage.py test --parallel 2 -k fee -k rate"
    assert list(outcomes(project.run(command)).values()) == ["passed", "passed"]
    result = project.run(command, test_files=["tests/test_fee.py"])
    assert outcomes(result) == {("tests/test_fee.py", "Fee::test_fee"): "passed"}


def test_a_failure_shows_its_difference_once(project):
    project.write({"test_cart.py": "def test_cart(): assert {'a': 1} == {'a': 2}"})
    result = project.run(f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest")
    assert result.report.cases[0].message.count("Differing items") == 1
