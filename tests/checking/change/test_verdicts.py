"""What the reviewer of a change reads, and what its author is told."""

import os
import subprocess

import pytest

from checking.cart import FIX, PYTEST, add_test, check_change, checks_with, kinds, lines, statuses
from postroom.checking.outcome import Outcome
from postroom.checking.testing import reports
from postroom.core.text import plain
from sandbox.support import write_script
from unattended.runners.repositories import sh


def test_old_failures_are_excused_unless_the_command_may_fail_for_another_reason(shop):
    sh(shop, add_test("test_printer", "assert cart.total == 3") + "git commit -qam red")
    report = check_change(shop, FIX)
    assert report.has_passed
    assert lines(report)[:2] == [
        "▫️ `tests`: 1 test passes, and 1 fails as on `main`",
        "▫️ `test_printer` fails here and on `main`",
    ]
    assert check_change(shop, FIX, checks=checks_with(f"{PYTEST} && true")).has_passed

    report = check_change(shop, FIX, checks=checks_with(f"{PYTEST} && grep -q 1 cart.py"))
    assert not report.has_passed
    assert "something else fails too" in report.explanation


def test_a_new_failure_is_explained_in_the_words_of_the_real_pytest_without_its_colors(shop):
    sh(shop, add_test("test_printer", "assert cart.total == 3") + "git rm pytest.py; git commit -am red")
    report = check_change(shop, "echo 'total = 3' > cart.py; sed -i s/9/3/ test_cart.py")
    assert not report.has_passed
    assert lines(report)[1] == "❌ `test_zero` fails here, and not on `main`"
    assert "test_cart.py::test_zero\nassert 3 < 3" in report.explanation
    assert "x1B" not in report.explanation
    assert "\x1b" not in report.explanation


@pytest.mark.parametrize(("value", "is_excused"), [("__import__('time').time_ns()", True), ("cart.total", False)])
def test_an_old_failure_may_have_other_values_only_if_they_change_from_run_to_run(shop, value, is_excused):
    (shop / "test_order.py").write_text(f"import cart\ndef test_order(): assert {value} == 0\n")
    sh(shop, "git rm pytest.py; git add .; git commit -m red")
    report = check_change(shop, FIX)
    assert report.has_passed == is_excused
    assert ("unstable_failures" in kinds(report)) == is_excused


def test_stale_build_output_decides_nothing(shop):
    sh(shop, "mkdir src; commit src/tax.py 'rate = 1'; commit cart.py 'from out.tax import rate as total'")
    build = "mkdir -p out; cp src/* out"
    checks = [{"name": "tests", "prepare": build, "command": PYTEST}]
    new_test = add_test("test_fee", 'assert __import__("os").path.exists("out/fee.py")')
    report = check_change(shop, f"touch src/fee.py; {build}; {new_test}", checks=checks)
    assert "✅ `test_fee` fails without the fix" in lines(report)
    report = check_change(shop, "mv src/tax.py src/other.py", checks=checks)
    assert not report.has_passed
    assert "out.tax" in report.explanation


def test_a_change_that_breaks_prepare_fails_whatever_fails_on_the_base(shop):
    checks = [{"name": "tests", "prepare": "! test -e broken", "command": "false"}]
    report = check_change(shop, "touch broken", checks=checks)
    assert report.outcome is Outcome.FAILED
    assert "base_fails" not in kinds(report)


def test_a_failure_of_prepare_is_seen_again_before_the_change_is_blamed(shop, tmp_path):
    checks = [{"name": "tests", "prepare": f"test -e {tmp_path}/up || ! touch {tmp_path}/up", "command": PYTEST}]
    report = check_change(shop, FIX, checks=checks)
    assert report.has_passed
    assert "flaky" in kinds(report)


def test_a_test_file_that_no_report_has_is_not_run(shop):
    report = check_change(shop, FIX + """mkdir -p web/test; echo "test('sums', () => {" > web/test/sum.test.js""")
    assert lines(report)[0] == "⚠️ Not run, as far as the test reports show: `web/test/sum.test.js`"
    assert not any("without the fix" in line for line in lines(report))


def test_a_test_that_only_imports_a_new_name_gets_a_neutral_note(shop):
    test = "echo 'from cart import fee' > test_fee.py\n" + add_test("test_fee", "pass", "test_fee.py")
    report = check_change(shop, f"echo 'fee = 1' >> cart.py; {test}")
    assert lines(report)[1].startswith("▫️ Without the fix, `test_fee` cannot run")


def test_a_failure_of_the_base_is_repeated(shop, tmp_path):
    failed = tmp_path / "failed"
    report = check_change(shop, FIX, check=f"grep -q 2 cart.py || test -e {failed} || ! touch {failed}")
    assert failed.exists()
    assert "base_passes" in kinds(report)
    assert "fails" not in lines(report)[0]


@pytest.mark.parametrize(
    ("command", "reason"),
    [("true {report}", "it is missing"), ("echo '<testsuite><testcase name=\"a\"/>' > {report}", "it is cut off")],
)
def test_without_its_report_there_is_no_verdict(shop, command, reason):
    report = check_change(shop, FIX, checks=checks_with(command))
    assert report.outcome == "no_verdict"
    assert lines(report)[0] == "❌ `tests` gives no verdict"
    assert lines(report)[1].endswith(f"`{reason}`")


@pytest.mark.parametrize("change", ["echo true > test_old.sh", "rm test_old.sh; echo true > test_x.sh"])
def test_a_failing_assertion_that_was_removed_shows(shop, change):
    sh(shop, "commit test_old.sh false")
    report = check_change(shop, change, check="cat test_*.sh | sh -e")
    assert kinds(report)["old_tests_still_fail"] == ["test_old.sh"]
    assert {"base_fails", "only_tests"} <= kinds(report).keys()


def test_the_same_command_has_a_result_in_each_directory(shop):
    sh(shop, "mkdir backend frontend; commit backend/test true; commit frontend/test true")
    checks = [{"directory": "frontend", "command": "sh test"}]
    report = check_change(shop, "echo false > backend/test", directory="backend", check="sh test", checks=checks)
    assert not report.has_passed
    assert lines(report)[:3] == [
        "❌ `sh test in backend` fails, and passes on `main`",
        "⚠️ Changes files that may configure the check (`backend/test`)",
        "✅ `sh test in frontend` passes",
    ]


@pytest.mark.parametrize("change", ["mv backend server", "mv backend server; ln -s $PWD backend"])
def test_a_check_fails_without_its_directory(shop, change):
    sh(shop, "mkdir backend; commit backend/code")
    report = check_change(shop, change, checks=[{"name": "backend", "directory": "backend", "command": "true"}])
    assert lines(report)[0].startswith("❌ `backend` fails")
    assert "there is no directory backend" in report.explanation


@pytest.mark.parametrize(
    "upgrade", ["echo 22.0.0 > version", "sed -i 's/$(cat .*)/22.0.0/' node"], ids=["shim", "program"]
)
def test_a_stored_pass_does_not_outlive_the_default_runtime(shop, tmp_path, monkeypatch, upgrade):
    tools = tmp_path / "bin"
    write_script(tools / "node", f"echo $(cat {tools}/version) {tools}/node")
    (tools / "version").write_text("20.0.0")
    monkeypatch.setenv("PATH", str(tools), prepend=os.pathsep)
    assert check_change(shop, "touch fix", check="node | grep ^20").has_passed
    sh(tools, upgrade)
    assert not check_change(shop, "touch fix", check="node | grep ^20").has_passed


def test_each_new_test_is_accounted_for(shop):
    tests = add_test("test_fix", "assert cart.total == 2") + add_test("test_api", "cart.fee")
    tests += add_test("test_a", "assert 1") + add_test("test_b", "assert 2")
    tests += "printf 'import pytest\\n@pytest.mark.xfail\\n' >> test_cart.py;" + add_test("test_later", "assert 0")
    tests += """echo 'import pytest; pytest.importorskip("absent")' > test_extra.py\n"""
    tests += add_test("test_extra", "pass", "test_extra.py")
    sh(shop, "git rm pytest.py; git commit -m real")
    report = check_change(shop, f"{FIX} echo 'fee = 1' >> cart.py; {tests}")
    assert lines(report)[:3] == [
        "⚠️ New or changed: `test_extra.py`, `test_later` are skipped, or expected to fail",
        "✅ `tests`: 5 tests pass (2 skipped)",
        "✅ `test_fix` fails without the fix",
    ]
    assert {"unloaded_without_fix", "passes_either_way", "lines_not_measured"} <= kinds(report).keys()
    assert statuses(report)["test_zero"] == "as_on_base"
    assert statuses(report)["test_api"] == "lacks_api"


def test_an_old_failure_with_another_cause_is_not_excused(shop):
    sh(shop, add_test("test_rate", "assert cart.rate == 19") + "git commit -qam red")
    report = check_change(shop, "echo 'rate = 0' >> cart.py")
    assert not report.has_passed
    assert "test_rate fails differently here than on main" in report.explanation
    assert "has no attribute 'rate'" in report.explanation.partition("The failure on main was:")[2]


def test_a_traceback_is_shown_once_and_later_output_is_kept(shop):
    sh(shop, add_test("test_rate", 'assert cart.total < 3, "the total is too high"') + "git commit -qam rate")
    checks = checks_with(f"{PYTEST}; echo 'cart.py is badly formatted'; exit 1")
    report = check_change(shop, "echo 'total = 3' > cart.py", checks=checks)
    messages, _, tail = report.explanation.partition("The end of the output:")
    assert "the total is too high" in messages
    assert "the total is too high" not in tail
    assert "cart.py is badly formatted" in tail


@pytest.mark.parametrize("failing_run", [1, 2], ids=["in the check", "beside it"])
def test_a_test_that_was_seen_to_fail_and_to_pass_is_flaky(shop, tmp_path, failing_run):
    body = f'assert cart.total == 2; runs = open("{tmp_path}/runs", "a"); runs.write("x"); runs.flush()'
    script = FIX + add_test("test_new", f"{body}; assert runs.tell() != {failing_run}")
    check_change(shop, script)
    report = check_change(shop, script)
    assert statuses(report)["test_new"] == "flaky"
    assert lines(report)[0].startswith("⚠️ `test_new` is flaky")


def test_a_value_that_changes_in_code_and_fixture_is_a_changed_expectation(shop):
    test = add_test("test_fee", 'assert cart.total == int(open("fixtures/fee.txt").read())')
    sh(shop, f"{test} git add .; mkdir fixtures; commit fixtures/fee.txt 1")
    report = check_change(shop, FIX + "echo 2 > fixtures/fee.txt")
    assert "⚠️ The previous version of `test_fee` fails on this change" in lines(report)


@pytest.mark.parametrize("change", ["mv test_cart.py test_sum.py", "sed -i s/test_zero/test_range/ test_cart.py"])
def test_a_moved_or_renamed_test_gets_no_warning(shop, change):
    report = check_change(shop, FIX + change)
    assert set(statuses(report).values()) == {"renamed"}
    assert not report.has_warnings


def test_a_test_that_another_file_inherits_has_run(shop):
    heir = r"printf 'from tests.base import Base\nclass TestCart(Base): pass' > test_cart.py"
    sh(
        shop,
        f"git rm pytest.py; {heir}; git add .; mkdir tests; commit tests/base.py 'class Base:\n def test_a(_): pass'",
    )
    report = check_change(shop, FIX + "echo ' def test_b(_): import cart; assert cart.total == 2' >> tests/base.py")
    assert statuses(report)["TestCart::test_b"] == "fails_without_fix"
    assert not report.has_warnings


@pytest.mark.parametrize(("edit", "warns"), [(FIX, True), ("echo '# In cents' | tee -a cart.py README.md\n", False)])
def test_a_new_test_has_to_need_the_change_only_if_that_has_code(shop, edit, warns):
    report = check_change(shop, edit + add_test("test_more", "assert cart.total"))
    assert statuses(report)["test_more"] == "passes_either_way"
    assert report.has_warnings is warns


def test_each_test_file_is_accounted_for(shop):
    sh(shop, "mkdir slow web; cp test_cart.py slow/test_big.py; cp test_cart.py web/test_ui.py; git add .; commit more")
    report = check_change(shop, "touch conftest.py", checks=checks_with(), unchecked=["web"])
    assert {file.path: file.status for file in report.test_files} == {
        "conftest.py": "support",
        "slow/test_big.py": "not_run",
        "test_cart.py": "reported",
        "web/test_ui.py": "left_out",
    }
    assert kinds(report)["other_files_not_run"] == ["slow/test_big.py"]


def run_pytest(shop):
    """Return all that a verdict depends on."""
    file = shop.parent / "report.xml"
    process = subprocess.run(PYTEST.format(report=file), shell=True, cwd=shop, capture_output=True, text=True)
    report = reports.read([file], root=shop, directory="", tracked=os.listdir(shop), output=plain(process.stdout))
    cases = [case._replace(message="") for case in report.cases]
    return process.returncode, cases, [case.file for case in report.unloaded], report.is_partial


@pytest.mark.parametrize(
    "tests",
    ["import pytest\n@pytest.mark.skip\ndef test_skipped(): pass\ndef test_fails(): assert 0", "from cart import fee"],
    ids=["loaded", "not loaded"],
)
def test_the_stand_in_reports_what_the_real_pytest_does(shop, tests):
    (shop / "test_more.py").write_text(tests)
    of_stand_in = run_pytest(shop)
    (shop / "pytest.py").unlink()
    assert of_stand_in == run_pytest(shop)


def test_a_change_that_only_satisfies_the_formatter_gets_no_warning(shop):
    sh(shop, "git rm pytest.py; sed -i 's/ < /</' test_cart.py; git commit -am Compress")
    change = "sed -i 's/</ < /' test_cart.py; echo 'total = (1)' > cart.py"
    report = check_change(shop, change, check=f"grep -q ' < ' test_cart.py && {PYTEST.partition(' --junitxml')[0]}")
    assert report.outcome == "passed"
    assert not report.has_warnings
    assert "has no result on main: it fails before any test is seen" in report.to_text(verbose=True)
    assert "it fails on main" not in report.to_text()
