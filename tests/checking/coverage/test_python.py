"""The account of changed lines in Python."""

import json
import subprocess
import sys

import pytest

from checking.coverage.project import COVERAGE_PY, PYTEST, lines_in
from requirements import require

WITH_PYTEST = {"check": PYTEST, "only": f"{PYTEST} {{files}}", "coverage": COVERAGE_PY}
WITH_SCRIPT = {"check": f"{sys.executable} test_cart.py", "coverage": COVERAGE_PY}
CART = '''
    """The cart."""
    from __future__ import annotations
    from typing import TYPE_CHECKING  # run

    if TYPE_CHECKING:  # run
        import decimal

    def total(prices):  # run
        """Add up.

        Nothing is rounded.
        """
        result: int  # run
        try:  # run
            result = sum(  # run
                # a comment
                prices,  # run
            )  # run
        except TypeError:  # not_run
            raise ValueError(  # not_run
                "no prices"  # not_run
            )  # not_run
        if result:  # run
            return result  # run
        else:  # not_run
            return None  # pragma: no cover  # not_run

    @staticmethod  # run
    def unused():  # run
        for price in [1]:  # not_run
            return price / 0  # not_run
'''
TEST = "import cart\ndef test_total():\n    assert cart.total([1]) == 1\n"
OWN_MEASUREMENT = (
    "import coverage; own = coverage.Coverage(branch=True); own.start(); cart.total([]); own.stop(); own.save()"
)
SMALL = "def total(prices):\n    return sum(prices)\n"


def test_each_line_is_accounted_for_and_an_unchanged_tree_runs_nothing(shop):
    others = {"new.py": "rate = 1\n", "cart.html": "<p>\n", "migrations/0007.py": "ban = 1\n", "README.md": "Cart\n"}
    shop.commit({"cart.py": CART, "test_cart.py": TEST, **others})
    files = shop.account(WITH_PYTEST)
    shop.assert_as_marked(files["cart.py"])
    assert files["cart.py"].gaps == [(30, 31)]
    assert files["new.py"].not_run == [(1, 1)]
    assert files["cart.html"].not_measured == [(1, 1)]
    assert files["migrations/0007.py"].not_measured == [(1, 1)]
    assert files["README.md"].no_code == [(1, 1)]
    assert "test_cart.py" not in files

    assert shop.account(WITH_PYTEST) == files
    assert shop.log.steps == []


def test_the_changed_tests_suffice_if_they_run_all_that_can_be_measured(shop):
    shop.commit({"cart.py": SMALL, "test_cart.py": TEST, "cart.js": "show()\n"})
    files = shop.account(WITH_PYTEST)
    assert files["cart.py"].run == [(1, 2)]
    assert files["cart.js"].reason == "it is not in the coverage report"
    assert shop.log.steps == ["check on some test files, with coverage"]


@pytest.mark.parametrize(
    "call",
    [
        "subprocess.check_call([sys.executable, '-c', CODE])",
        "import os; cart.total([]); os.execvp('true', ['true'])",
        "multiprocessing.get_context('fork').Process(target=cart.total, args=[[]]).start()",
        OWN_MEASUREMENT,
    ],
)
def test_other_processes_and_the_projects_own_measurement_count(shop, call):
    test = f"import cart, multiprocessing, subprocess, sys\nCODE = 'import cart; cart.total([])'\n{call}"
    shop.commit({"cart.py": SMALL, "test_cart.py": test})
    assert shop.account(WITH_SCRIPT)["cart.py"].run == [(1, 2)]


def test_code_in_an_unmeasured_process_is_not_called_not_run(shop):
    call = "subprocess.check_call([sys.executable, '-E', '-c', 'import cart; cart.total([])'])"
    shop.commit({"cart.py": SMALL, "test_cart.py": f"import cart, subprocess, sys\n{call}"})
    file = shop.account(WITH_SCRIPT)["cart.py"]
    assert file.not_measured == [(2, 2)]
    assert "subprocess" in file.reason


def test_an_installed_copy_is_not_measured_and_hides_no_other_gap(shop):
    shop.commit({"cart.py": SMALL, "src/tax.py": "rate = 1\n", "test_cart.py": "import cart, tax"})
    files = shop.account(WITH_SCRIPT | {"setup": "cp src/tax.py ."})
    assert files["src/tax.py"].not_measured == [(1, 1)]
    assert files["cart.py"].not_run == [(2, 2)]


def test_an_environment_without_coverage_is_measured_in_the_sandbox(shop):
    require("bwrap")
    shop.commit({"api/src/cart.py": SMALL, "api/test_cart.py": "import cart"})
    settings = {"setup": "python3 -m venv --without-pip .venv", "check": "PYTHONPATH=src .venv/bin/python test_cart.py"}
    file = shop.account(WITH_SCRIPT | settings | {"directory": "api"}, sandbox=True)["api/src/cart.py"]
    assert file.run == [(1, 1)]
    assert file.not_run == [(2, 2)]
    assert "setup" not in " ".join(shop.log.steps)


def test_a_test_that_fails_only_with_coverage_leaves_the_rest_unknown(shop):
    test = "import cart, sys\nassert 'postroom_watch.lines' not in sys.modules\ncart.total([])"
    shop.commit({"cart.py": SMALL, "test_cart.py": test})
    file = shop.account(WITH_SCRIPT)["cart.py"]
    assert file.not_measured == [(2, 2)]
    assert file.reason == "some tests did not pass during the measurement"


@pytest.mark.matrix
def test_a_linter_that_objects_to_the_planted_crash_is_passed_over(shop):
    shop.commit({"cart.py": CART, "test_cart.py": TEST})
    shop.assert_as_marked(shop.account(WITH_PYTEST | {"check": f"! grep __import__ cart.py && {PYTEST}"})["cart.py"])


@pytest.mark.matrix
@pytest.mark.parametrize("kind", ["xml", "lcov"])
def test_diff_cover_agrees_on_each_line_that_it_knows(shop, kind):
    shop.base = shop.commit({"cart.py": "def total(prices):  # run\n    pass\n"})
    shop.commit({"cart.py": CART, "test_cart.py": "import cart\ncart.total([1])"})
    python = sys.executable
    command = f"{python} -m coverage run test_cart.py && {python} -m coverage {kind} -o {{coverage}}"
    file = shop.account(WITH_SCRIPT | {"coverage": command})["cart.py"]

    compare = f"{python} -m diff_cover.diff_cover_tool out.{kind} --compare-branch {shop.base} --format json:out.json"
    subprocess.run(f"{command.format(coverage=f'out.{kind}')} && {compare}", shell=True, cwd=shop.root, check=True)
    theirs = json.loads((shop.root / "out.json").read_text())["src_stats"]["cart.py"]
    continuation_lines = [21, 22]
    assert lines_in(file.not_run) == sorted(theirs["violation_lines"] + continuation_lines)
    no_code = {2, 9}  # the import from __future__, and a docstring
    assert set(theirs["covered_lines"]) - set(lines_in(file.run)) <= no_code


def test_the_lines_of_another_greenlet_are_not_credited_to_the_project(shop):
    source = "def total(other):\n    other.switch()\n    return 1\ndef unused():\n" + "    1 / 0\n" * 3
    test = """
        import cart, greenlet, unittest
        def elsewhere():
            first = greenlet.getcurrent().parent
            for _ in range(2):
                first.switch()
                assert first
                assert first
        class Cart(unittest.TestCase):
            def test_total(self):
                other = greenlet.greenlet(elsewhere)
                other.switch()
                cart.total(other)
        Cart().test_total()
    """
    shop.commit({"cart.py": source, "test_cart.py": test})
    file = shop.account({"check": f"{sys.executable} -m coverage run -m unittest"})["cart.py"]
    assert file.run == [(1, 4)]
    assert file.not_run == [(5, 7)]
