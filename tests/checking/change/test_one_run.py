"""Which tests and commands run for one report. Each notes its own start in a file outside the checkout."""

import sys

import pytest

from checking.cart import check_change, kinds, lines, statuses
from requirements import require
from unattended.runners.repositories import sh

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest"
FIX = "sed -i 's/return 1/return 2/' cart.py\n"
NEW_TEST = "echo 'def test_fix(): assert cart.total() == 2' >> test_cart.py\n"


@pytest.fixture
def starts(shop, tmp_path):
    file = tmp_path / "starts"
    commit(
        shop,
        cart="RATES = [5, 7]\ndef total():\n    return 1\n",
        test_cart="import cart\ndef test_total(): assert cart.total()\n",
        test_slow=f"def test_slow(): print('slow', file=open('{file}', 'a'))\n",
    )
    return file


def commit(shop, **modules):
    for name, text in modules.items():
        (shop / f"{name}.py").write_text(text)
    sh(shop, "git add -A; git commit -qm more")


AS_IN_0_6 = {"command": f"{PYTEST} --junitxml={{report}}", "coverage": "postroom-coverage-py {coverage} {tests}"}


@pytest.mark.parametrize("tests", [{"command": PYTEST}, AS_IN_0_6], ids=["plain", "with a coverage command"])
def test_the_whole_report_needs_the_unchanged_tests_and_the_linter_once(shop, starts, tests):
    checks = [{"name": "tests", **tests}, {"name": "lint", "command": f"echo lint >> {starts}"}]
    report = check_change(shop, FIX + NEW_TEST + r"printf 'def fee():\n    return 0\n' >> cart.py", checks=checks)
    assert starts.read_text().split() == ["slow", "lint"]
    assert statuses(report) == {
        "test_total": "as_on_base",
        "test_fix": "fails_without_fix",
        "test_slow": "not_compared",
    }
    assert "Not run: `cart.py:5 (function fee)`" in lines(report)[0]
    assert "since it passes here, 1 of the unchanged test functions was not also run on `main`" in report.to_markdown()


def test_a_merged_change_is_the_stored_base_of_the_next_whatever_its_linters(shop, starts):
    check_change(shop, FIX, checks=[{"name": "tests", "command": PYTEST}, {"command": "echo lint"}])
    sh(shop, "git branch -f main")
    report = check_change(shop, "echo More > README.md", check=PYTEST)
    assert statuses(report)["test_slow"] == "as_on_base"
    assert starts.read_text().split() == ["slow", "slow"]


def test_a_pass_is_not_reused_without_the_build_that_came_before_it(shop):
    test = {"name": "tests", "command": "test -e out"}
    assert check_change(shop, "touch new", checks=[{"command": "mkdir out"}, test]).has_passed
    assert not check_change(shop, "touch new", checks=[test]).has_passed


def test_a_failed_check_gets_its_build_on_the_base_too(shop):
    checks = [{"command": "mkdir out"}, {"name": "tests", "command": "test -e out -a ! -e new"}]
    for _ in range(2):
        assert "❌ `tests` fails, and passes on `main`" in lines(check_change(shop, "touch new", checks=checks))


def test_beside_a_check_without_a_report_the_linters_run_only_on_the_change(shop, starts):
    checks = [{"command": f"env -i {PYTEST}"}, *({"command": f"echo {name} >> {starts}"} for name in ("ruff", "mypy"))]
    check_change(shop, FIX + NEW_TEST, checks=checks)
    assert [word for word in starts.read_text().split() if word != "slow"] == ["ruff", "mypy"]


def test_the_code_cannot_remove_or_skip_unchanged_tests_unnoticed(shop, starts):
    generated = "import cart\nfor rate in cart.RATES:\n    globals()[f'test_{rate}'] = lambda: None\n"
    skipped = (
        "import cart, pytest\ndef test_fee(): pass\nif 7 not in cart.RATES: test_fee = pytest.mark.skip(test_fee)\n"
    )
    commit(shop, test_rates=generated, test_slow=(shop / "test_slow.py").read_text() + skipped)
    report = check_change(shop, "sed -i 's/, 7//' cart.py", check=PYTEST)
    assert statuses(report)["test_7"] == "gone"
    assert statuses(report)["test_fee"] == "skipped"
    assert starts.read_text().split() == ["slow"]


def test_a_test_that_a_new_setting_leaves_out_is_found_without_the_whole_base(shop, starts):
    (shop / "pytest.py").unlink()
    commit(shop, test_tax="def test_tax(): pass\ndef test_fee(): pass\n")
    report = check_change(shop, """printf '[pytest]\\naddopts = -k "not test_fee"' > pytest.ini""", check=PYTEST)
    assert statuses(report)["test_fee"] == "gone"
    assert starts.read_text().split() == ["slow"]


def test_an_unknown_old_failure_costs_the_base_and_a_second_run_of_the_change(shop, starts):
    commit(shop, test_old="def test_old(): assert 0\n")
    assert check_change(shop, FIX + NEW_TEST, check=f"{PYTEST} && true").has_passed
    assert starts.read_text().split() == ["slow", "slow", "slow"]


def test_a_test_that_fails_on_the_base_only_when_it_runs_alone_is_not_excused(shop, starts):
    commit(
        shop,
        test_cart="import cart\ndef test_add(): cart.RATES.append(cart.total())\n",
        test_later="import cart\ndef test_added(): assert 1 in cart.RATES\n",
    )
    report = check_change(shop, FIX, check=PYTEST)
    assert not report.has_passed
    assert statuses(report)["test_added"] == "newly_fails"


def test_a_command_that_ignores_failed_tests_fails(shop, starts):
    report = check_change(shop, NEW_TEST, check=f"{PYTEST} || true")
    assert report.outcome == "failed"
    assert "ignored_failures" in kinds(report)
    assert "flaky" not in kinds(report)


@pytest.mark.parametrize(
    "command",
    ["test -e {stamp} || ({pytest} && touch {stamp})", '{pytest} && rm -r "$postroom_watch/records"'],
    ids=["a cache of passes", "deleted records"],
)
def test_an_exit_code_that_was_held_back_is_not_lost(shop, starts, tmp_path, command):
    check = command.format(pytest=PYTEST, stamp=tmp_path / "passed")
    assert not check_change(shop, NEW_TEST, check=check).has_passed


def test_a_test_that_passes_only_with_its_own_leftovers_fails(shop, starts):
    test = "import os\ndef test_again():\n    old = os.path.exists('out')\n    open('out', 'w')\n    assert old"
    assert not check_change(shop, f'echo "{test}" > test_again.py', check=PYTEST).has_passed


def test_the_change_and_the_base_are_each_installed_once(shop, starts):
    check_change(shop, FIX + NEW_TEST, setup=f"ls; cat cart.py; echo setup >> {starts}", check=PYTEST)
    assert starts.read_text().split() == ["setup", "slow", "setup"]
    check_change(
        shop,
        f"{FIX}{NEW_TEST}echo >> cart.py; echo >> test_cart.py",
        setup=f"ls; cat cart.py; echo setup >> {starts}",
        check=PYTEST,
    )
    assert starts.read_text().split().count("setup") == 3


def test_a_build_does_not_show_that_a_red_linter_hides_no_tests(shop):
    commit(shop, tax="")
    checks = [{"command": "mkdir out"}, {"command": "sh -c 'echo tax.py:1: lint error; exit 1'"}]
    assert not check_change(shop, "touch new", checks=checks).has_passed


def test_a_runner_that_cannot_list_its_tests_runs_those_that_import_the_change(shop):
    require("node")
    (shop / "rates.js").write_text("module.exports = [5, 7]\n")
    test = "const test = require('node:test')\nfor (const rate of require('./rates'))\n  test(`rate ${rate}`, () => {})"
    (shop / "rates.test.js").write_text(test)
    commit(shop)
    assert statuses(check_change(shop, "sed -i 's/, 7//' rates.js", check="node --test"))["rate 7"] == "gone"


def test_a_linter_that_fails_on_what_the_tests_write_does_not_pass_without_them(shop):
    checks = [{"command": PYTEST}, {"command": "echo lint; test ! -e out"}]
    change = """echo 'open("out", "w")' >> cart.py"""
    for _ in range(2):
        assert not check_change(shop, change, checks=checks).has_passed


@pytest.mark.parametrize("is_first_stored", [False, True])
def test_a_suite_is_not_excused_for_lack_of_an_earlier_one_on_the_base(shop, is_first_stored):
    later = "import os\ndef test_out(): assert os.path.exists('out')\ndef test_other(): pass\n"
    commit(shop, cart="total = 1\nopen('out', 'w')\n", test_later=later)
    checks = [{"command": f"{PYTEST} test_cart.py"}, {"command": f"{PYTEST} test_later.py"}]
    if is_first_stored:
        check_change(shop, "touch pytest.ini", checks=checks[:1])
    assert not check_change(shop, "echo 'total = 1' > cart.py", checks=checks).has_passed


def test_no_run_meets_what_an_earlier_one_has_left_in_the_environment_of_tox(shop, starts):
    check = f"mkdir .tox || echo left >> {starts}; {PYTEST}"
    check_change(shop, FIX + NEW_TEST + "sed -i 's/total()$/total() > 0/' test_cart.py", setup="true", check=check)
    assert starts.read_text().split() == ["slow"]


def test_the_control_returns_to_the_setup_of_the_change_after_two_others(shop, starts):
    setup = f"cat cart.py test_cart.py | cksum >> {starts}"
    check_change(shop, FIX + NEW_TEST + "sed -i 's/total()$/total() > 0/' test_cart.py", setup=setup, check=PYTEST)
    trees = starts.read_text().splitlines()
    assert trees.count(trees[0]) == 1


def test_a_stored_pass_does_not_outlive_a_package_of_the_user(shop, tmp_path, monkeypatch):
    package = tmp_path / "env/lib/python3.11/site-packages/iniconfig"
    sh(tmp_path, f"mkdir -p env/bin {package}; touch env/pyvenv.cfg")
    monkeypatch.setenv("PATH", f"{tmp_path}/env/bin", prepend=":")
    assert check_change(shop, "touch new", setup="true", check=f"ls {package}").has_passed
    package.rmdir()
    assert not check_change(shop, "touch new", setup="true", check=f"ls {package}").has_passed


def test_without_setup_and_sandbox_the_change_always_runs(shop, tmp_path):
    assert check_change(shop, "touch new", check=f"mkdir {tmp_path}/once").has_passed
    assert not check_change(shop, "touch new", check=f"mkdir {tmp_path}/once").has_passed


def test_an_installer_that_asks_git_for_the_version_runs_once(shop, starts, tmp_path):
    pip = tmp_path / "pip"
    pip.write_text(f"#!/bin/sh\ngit describe --always --dirty; echo setup >> {starts}\n")
    pip.chmod(0o755)
    report = check_change(shop, FIX + NEW_TEST, setup=f"{pip} install", check=PYTEST)
    assert statuses(report)["test_fix"] == "fails_without_fix"
    assert starts.read_text().split() == ["setup", "slow"]


def test_a_linter_is_not_excused_for_lack_of_what_the_tests_write_on_the_base(shop):
    commit(shop, cart="total = 1\nopen('out', 'w')\n")
    checks = [{"command": PYTEST}, {"command": "sh -c 'test -e out || ! echo test_cart.py:1: lint error'"}]
    assert not check_change(shop, "echo 'total = 1' > cart.py", checks=checks).has_passed


def test_the_output_of_prepare_is_no_finding_of_the_linter(shop):
    lint = {"prepare": "echo cart.py:1: $(wc -c < cart.py) bytes", "command": "! echo test_cart.py:1: lint error"}
    assert check_change(shop, "echo >> cart.py", checks=[{"command": PYTEST}, lint]).has_passed


def test_a_failure_for_lack_of_a_build_is_forgotten_once_the_recipe_has_one(shop):
    checks = [{"command": PYTEST}, {"command": "test -e out || ! echo cart.py:1: lint error"}]
    check_change(shop, "touch new", checks=checks)
    checks[0]["prepare"] = "test -e broken || touch out"
    assert not {"flaky", "base_fails"}.intersection(kinds(check_change(shop, "touch new", checks=checks)))
    assert not check_change(shop, "touch broken", checks=checks).has_passed


def test_an_old_failure_for_lack_of_a_server_is_excused_with_that_cause(shop):
    require("bwrap")
    tests = "def test_total(self): pass\n    def test_store(self): socket.create_connection(('127.0.0.1', 5432))"
    commit(shop, test_cart=f"import socket, unittest\nclass Cart(unittest.TestCase):\n    {tests}\n")
    report = check_change(shop, "touch new", check="python3 -m unittest", sandbox=True)
    assert report.has_passed
    assert "services" in next(line for line in lines(report) if "test_store" in line)


def test_neither_a_pass_nor_a_setup_outlasts_a_new_tag(shop):
    commands = {"setup": "git tag > version", "check": "! grep v3 version"}
    assert check_change(shop, "touch new", **commands).has_passed
    assert not check_change(shop, "git tag v3; touch new", **commands).has_passed
