"""Changes whose results could fall between two rules, with the real test runners."""

import shutil
import sys

import pytest

from checking.cart import check_change, kinds, lines, statuses
from requirements import require
from unattended.runners.repositories import sh

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest"
FIX = "sed -i 's/return 1/return 2/' cart.py; echo 'def test_fix(): assert cart.total() == 2' >> test_cart.py\n"
NODE = "const test = require('node:test'); const assert = require('node:assert')\n"


def write(shop, files):
    for name, text in files.items():
        (shop / name).parent.mkdir(parents=True, exist_ok=True)
        (shop / name).write_text(text)


def commit(shop, files):
    (shop / "pytest.py").unlink()
    write(shop, {"cart.py": "def total():\n    return 1\n", "test_cart.py": "import cart\ndef test_old(): pass\n"})
    write(shop, files)
    sh(shop, "git add -A; git commit -qm more")


def test_a_runner_that_exits_early_with_0_gets_a_warning(shop):
    commit(shop, {})
    tests = "def test_a(): pass\ndef test_b(): pytest.exit('no printer', returncode=0)\ndef test_c(): assert 0\n"
    write(shop, {"test_z.py": f"import pytest\n{tests}"})
    assert "ended_early" in kinds(check_change(shop, FIX, check=PYTEST))


def test_a_file_that_ends_its_process_under_node_is_named_and_does_not_pass(shop):
    require("node")
    commit(shop, {"rate.js": "module.exports = 5", "rate.test.js": f"{NODE}test('old', () => {{}})"})
    tests = "test('a', () => {})\ntest('b', () => process.exit(0))\ntest('c', () => assert.fail())\n"
    write(shop, {"exit.test.js": NODE + tests})
    report = check_change(shop, "sed -i s/5/6/ rate.js", check="node --test")
    assert "⚠️ `node --test` exits with 0, but has no result for `exit.test.js`" in lines(report)
    assert "exit.test.js" not in statuses(report)
    assert "passes_either_way" not in kinds(report)


def test_a_report_without_files_is_matched_by_the_titles(shop):
    require("node")
    commit(shop, {"rate.js": "module.exports = 5", "rate.test.js": f"{NODE}test('old', () => {{}})\n"})
    fix = "sed -i s/5/6/ rate.js; echo \"test('new', () => assert.equal(require('./rate'), 6))\" >> rate.test.js"
    unwatched = f"env -i {shutil.which('node')} --test --test-reporter=junit --test-reporter-destination={{report}}"
    assert "✅ `new` fails without the fix" in lines(check_change(shop, fix, check=unwatched))


def test_a_changed_row_is_found_among_tests_with_one_title(shop):
    require("node")
    test = "for (const [a, b] of [[1, 5], [2, 7]]) test('rate', () => assert.equal(require('./rate')(a), b))"
    commit(shop, {"rate.js": "module.exports = (a) => a == 1 ? 5 : 7", "rate.test.js": NODE + test})
    report = check_change(shop, "sed -i s/7/8/ rate.js rate.test.js", check="node --test")
    assert "⚠️ The previous version of `rate` fails on this change" in lines(report)


@pytest.mark.parametrize("module", ["shop/tool_spec", "shop/test_mode"])
def test_an_uncalled_function_is_named_in_a_module_that_only_tests_import(shop, module):
    commit(shop, {f"{module}.py": "", "test_tool.py": f"import {module.replace('/', '.')}\ndef test_tool(): pass"})
    write(shop, {f"{module}.py": "def rotate():\n    return 1 / 0\n"})
    assert kinds(check_change(shop, FIX, check=PYTEST))["lines_not_run"] == [f"{module}.py"]


def test_a_fix_in_a_package_named_spec_is_a_fix(shop):
    require("node")
    test = f"{NODE}const cart = require('./cart')\ntest('old', () => {{}})\n"
    commit(shop, {"packages/spec/src/cart.js": "exports.total = () => 1\n", "packages/spec/src/cart.test.js": test})
    code = "exports.total = () => 2\nfunction fee() {\n  return absent\n}\n"
    test += "test('new', () => assert.equal(cart.total(), 2))\n"
    write(shop, {"packages/spec/src/cart.js": code, "packages/spec/src/cart.test.js": test})
    report = check_change(shop, "", check="node --test")
    assert statuses(report)["new"] == "fails_without_fix"
    assert "lines_not_run" in kinds(report)


def test_a_file_in_which_the_runner_finds_tests_is_a_test_file(shop):
    commit(shop, {"checks.py": "import cart\ndef test_one(): assert cart.total() == 1\n"})
    report = check_change(shop, "sed -i s/1/2/ cart.py checks.py", check=f"{PYTEST} checks.py")
    assert "old_tests_fail" in kinds(report)


def test_the_code_without_the_fix_has_the_new_settings_of_the_tests(shop):
    commit(shop, {})
    test = "def test_new(pytestconfig): assert pytestconfig.option.verbose"
    write(shop, {"pytest.ini": "[pytest]\naddopts = -v", "test_new.py": test})
    assert statuses(check_change(shop, FIX, check=PYTEST))["test_new"] == "passes_either_way"


def test_a_missing_special_method_is_no_failure_without_the_fix(shop):
    commit(shop, {"cart.py": "class Cart:\n    pass\n"})
    code = "class Cart:\n    def __enter__(self): pass\n    def __exit__(self, *_): pass\n"
    write(shop, {"cart.py": code, "test_cart.py": "import cart\ndef test_old():\n    with cart.Cart(): pass\n"})
    assert statuses(check_change(shop, "", check=PYTEST))["test_old"] == "lacks_api"


def test_a_table_that_a_fixture_takes_from_a_test_file_is_compared(shop):
    files = {
        "test_table.py": "TOTALS = [1]\ndef test_own(): pass\n",
        "conftest.py": "import pytest\nfrom test_table import TOTALS\n@pytest.fixture\ndef totals(): return TOTALS\n",
        "test_user.py": "import cart\ndef test_user(totals): assert cart.total() in totals\n",
    }
    commit(shop, files)
    report = check_change(shop, "sed -i s/1/2/ cart.py test_table.py", check=PYTEST)
    [test] = [test for test in report.tests if test.name == "test_user"]
    assert test.old == "expectation_changed"
    assert test.new == "fails_without_fix"


@pytest.mark.parametrize("code", ["import absent\n", "def total():\n    import absent\n"])
def test_a_module_that_all_tests_lack_is_not_blamed_on_a_new_test(shop, code):
    commit(shop, {"cart.py": code, "test_cart.py": "import cart\ndef test_old(): cart.total()\n"})
    assert "cannot be judged" in check_change(shop, FIX + "cp test_cart.py test_more.py", check=PYTEST).obstacle


@pytest.mark.parametrize(
    ("tests", "reason"),
    [
        (
            "import pytest\n@pytest.fixture\ndef till(): yield; raise OSError\ndef test_pay(till): pass\n",
            "code outside the tests fails, such as a fixture, which could hide a new failure of test_pay",
        ),
        (
            "".join(f"def test_{number}(): raise OSError\n" for number in range(4)),
            "4 of 6 tests fail, which suggests a broken environment",
        ),
    ],
    ids=["fixture", "many"],
)
def test_old_failures_that_leave_no_verdict_are_named_as_its_cause(shop, tests, reason):
    commit(shop, {"test_till.py": tests})
    assert check_change(shop, FIX, check=PYTEST, ci=True).obstacle == reason


def test_a_fixture_that_fails_only_on_the_base_is_named_as_the_cause_of_no_verdict(shop):
    fixture = "import cart, pytest\n@pytest.fixture\ndef till(): yield; assert cart.total() == 2\n"
    commit(shop, {"test_till.py": fixture + "def test_pay(till): pass\ndef test_print(): raise OSError\n"})
    obstacle = check_change(shop, FIX, check=PYTEST).obstacle
    assert obstacle.startswith("on main, code outside the tests fails, such as a fixture of test_pay, so")
