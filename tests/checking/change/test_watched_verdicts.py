"""Reports on commands that are run as they are written, and watched."""

import random
import sys

import pytest

from checking.cart import FIX, add_test, check_change, kinds, lines, statuses
from postroom.checking.execution import check_command
from unattended.runners.repositories import sh

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest"
RUFF = f"{sys.executable} -m ruff check --isolated --no-cache --select F"
NEW_TEST = add_test("test_fix", "assert cart.total == 2")


def commit(shop, files):
    for name, text in files.items():
        (shop / name).parent.mkdir(exist_ok=True)
        (shop / name).write_text(text)
    sh(shop, "git add -A; git commit -qm more")


def test_a_script_of_the_project_gets_names_and_lines(shop):
    commit(shop, {"cart.py": "def total():\n    return 1\n", "check.sh": PYTEST})
    commit(shop, {"test_cart.py": "import cart\ndef test_zero(): pass\n"})
    fix = r"printf 'def total():\n    return 2\ndef fee():\n    return 1 / 0\n' > cart.py;"
    report = check_change(shop, fix + add_test("test_fix", "assert cart.total() == 2"), check="sh check.sh")
    assert lines(report)[1:3] == ["✅ `sh check.sh`: 2 tests pass", "✅ `test_fix` fails without the fix"]
    assert "Not run: `cart.py:" in lines(report)[0]


def test_an_edited_table_of_cases_is_compared_beside_a_changed_test_file(shop):
    test = (
        "import cart, cases, pytest\n"
        "@pytest.mark.parametrize('total', cases.TOTALS)\n"
        "def test_table(total): assert cart.total == total\n"
    )
    (shop / "pytest.py").unlink()
    commit(shop, {"tests/cases.py": "TOTALS = [1]\n", "tests/test_table.py": test})
    edit = "echo 'TOTALS = [2, 2.0]' > tests/cases.py;"
    report = check_change(shop, edit + FIX + NEW_TEST, check=PYTEST)
    [entry] = [entry for entry in report.tests if entry.name == "test_table"]
    assert entry.old == "expectation_changed"
    assert entry.new == "fails_without_fix"


def test_an_edited_expectation_is_compared_in_the_test_files_that_import_it(shop):
    user = "import cart, test_shared\ndef test_user(): assert cart.total == test_shared.TOTAL\n"
    commit(shop, {"test_shared.py": "TOTAL = 1\ndef test_own(): pass\n", "test_user.py": user})
    report = check_change(shop, FIX + "sed -i s/1/2/ test_shared.py", check=PYTEST)
    [test] = [test for test in report.tests if test.name == "test_user"]
    assert test.old == "expectation_changed"
    assert test.new == "fails_without_fix"


def test_a_wrapper_that_stops_at_an_old_failure_hides_no_later_one(shop):
    script = f"set -e\n{PYTEST} test_old.py\n{PYTEST} test_cart.py"
    commit(shop, {"test_old.py": "def test_old(): assert 0", "check.sh": script})
    report = check_change(shop, FIX, check="sh check.sh", coverage="")
    assert report.has_passed
    assert statuses(report) == {"test_old": "still_fails", "test_zero": "as_on_base"}

    report = check_change(shop, "echo 'total = 99' > cart.py", check="sh check.sh")
    assert not report.has_passed
    assert statuses(report)["test_zero"] == "newly_fails"


def test_an_old_failure_is_excused_although_the_setup_of_another_check_fails(shop):
    commit(shop, {"test_old.py": "def test_old(): assert 0", "web/index.html": ""})
    checks = [{"name": "tests", "command": PYTEST}, {"name": "web", "directory": "web", "setup": ":", "command": ":"}]
    report = check_change(shop, "git mv web site", checks=checks)
    assert not report.has_passed
    assert "▫️ `tests`: 1 test passes, and 1 fails as on `main`" in lines(report)


def test_tests_behind_a_new_failure_are_not_called_gone(shop):
    script = f"set -e\n{PYTEST} test_cart.py\n{PYTEST} test_tax.py"
    commit(shop, {"test_tax.py": "def test_tax(): pass", "check.sh": script})
    report = check_change(shop, "echo 'import absent' > cart.py", check="sh check.sh")
    assert statuses(report)["test_tax"] == "not_compared"


@pytest.mark.parametrize("check", [PYTEST, f"env -i {PYTEST} --junitxml={{report}}"], ids=["watched", "report file"])
def test_an_old_failure_of_one_subtest_excuses_no_other(shop, check):
    test = """
import cart, unittest
class Cart(unittest.TestCase):
    def test_limits(self):
        for limit in (0, 5, 9):
            with self.subTest(limit=limit):
                self.assertTrue(cart.total < limit)
"""
    (shop / "pytest.py").unlink()
    commit(shop, {"test_cart.py": test + "    def test_other(self): pass\n"})
    report = check_change(shop, "echo 'total = 10' > cart.py", check=check)
    assert not report.has_passed
    assert "Cart::test_limits fails differently here than on main" in report.explanation


def test_a_linter_that_fails_on_the_base_is_judged_by_its_new_findings(shop):
    commit(shop, {"cart.py": "import os\ntotal = 1\n"})
    checks = [{"name": "ruff", "command": RUFF}]
    report = check_change(shop, "sed -i '1i # The cart' cart.py", checks=checks)
    assert report.has_passed
    assert lines(report)[0] == "▫️ `ruff` fails here and on `main`, with no new finding (1 old)"
    assert not report.has_warnings

    report = check_change(shop, "echo 'fee = absent' >> cart.py", checks=checks)
    assert not report.has_passed
    assert lines(report)[0].startswith("❌ `ruff` has findings that `main` does not have: ")
    assert "Undefined name" in lines(report)[0]
    assert "unused" not in lines(report)[0]


def test_a_red_linter_says_what_it_may_hide_or_that_it_cannot_be_compared(shop):
    commit(shop, {"cart.py": "import os\ntotal = 1\n", "lint.sh": RUFF})
    checks = [{"name": "lint", "command": "sh lint.sh"}, {"name": "tests", "command": PYTEST}]
    assert "later_linters_unobserved" in kinds(check_change(shop, "echo >> cart.py", checks=checks))

    report = check_change(shop, "echo 'import re' >> cart.py", check="sh lint.sh | sed -n '1,2p;/^Found/p'; false")
    assert not report.has_passed
    assert "2 in total, instead of 1" in lines(report)[0]

    report = check_change(shop, "echo >> cart.py", check="sh lint.sh >/dev/null")
    assert not report.has_passed
    assert lines(report)[0].endswith("`main` fails too, perhaps for another reason: the outputs cannot be compared")


def test_a_linter_that_gives_up_on_the_base_too_gets_a_warning(shop):
    commit(shop, {"old.py": 'print "hi"\n'})
    report = check_change(shop, "echo 'fee: str = 1' >> cart.py", check=f"{sys.executable} -m mypy old.py cart.py")
    assert report.has_passed
    assert report.has_warnings
    assert lines(report)[0].endswith("may hide new findings: `it gave up at a syntax error`")


def test_a_red_linter_in_front_of_the_only_tests_is_not_excused(shop):
    commit(shop, {"cart.py": "import os\ntotal = 1\n", "Makefile": f"lint:\n\t{RUFF}\ntest:\n\t{PYTEST}\n"})
    report = check_change(shop, "echo 'total = 99' >> cart.py", check="make lint test")
    assert not report.has_passed
    assert "later steps may not have run" in report.explanation


def test_a_red_formatter_is_excused_only_for_the_files_that_are_not_edited(shop):
    commit(shop, {"cart.py": "total=1\n", "tax.py": "rate=1\n"})
    check = f"{sys.executable} -m ruff format --isolated --no-cache --check"
    report = check_change(shop, "echo 'fee=1' >> cart.py", check=check)
    assert not report.has_passed
    assert kinds(report)["linter_unclear"] == ["cart.py"]
    assert "Fix all of them" in report.explanation

    assert check_change(shop, FIX + "git mv tax.py rates.py", check=check).has_passed


def test_a_crash_inside_the_old_code_is_a_failure_without_the_fix(shop):
    (shop / "pytest.py").unlink()
    commit(shop, {"cart.py": "total = 1\ndef label(item):\n    return item.name\n"})
    fix = "sed -i 's/item.name/str(item)/' cart.py; echo 'fee = 1' >> cart.py;"
    tests = add_test("test_label", "cart.label(object())") + add_test("test_fee", "cart.fee")
    report = check_change(shop, fix + tests, check=PYTEST, coverage="")
    assert statuses(report)["test_label"] == "fails_without_fix"
    assert statuses(report)["test_fee"] == "lacks_api"


def test_behind_a_cleared_environment_the_report_says_that_no_test_was_seen(shop):
    report = check_change(shop, FIX + NEW_TEST, checks=[{"name": "tests", "command": f"env -i {PYTEST}"}])
    assert [line for line in lines(report) if line.startswith("✅")] == ["✅ `tests` passes"]
    assert "▫️ No test was seen in `tests`, so only its exit code counts" in lines(report)


@pytest.mark.parametrize("seed", range(4))
def test_no_good_news_outlasts_the_record_that_it_came_from(shop, monkeypatch, seed):
    """Each check of a tree has two records. Some lose one record, or one file of a record, or all."""
    commit(shop, {"test_tax.py": "import cart\ndef test_tax(): pass\n"})
    command = f"{PYTEST} test_cart.py && {PYTEST} test_tax.py"
    script = FIX + NEW_TEST + add_test("test_rate", "assert cart.total == 2", "test_tax.py")
    generator = random.Random(seed)
    read_records = check_command.read_records
    seen = []

    def read_with_losses(watch, paths):
        for record in sorted((watch / "records").iterdir()):
            loss = generator.choice(["nothing", "nothing", "nothing", "record", "file", "end"])
            events = record.read_text().splitlines(keepends=True)
            if loss == "record":
                record.unlink()
            elif loss != "nothing":
                record.write_text("".join(events[:-1] if loss == "end" else [events[0], events[-1]]))
        seen.append([])
        recording = read_records(watch, paths)
        seen[-1] = recording.report.cases if recording else []
        return recording

    monkeypatch.setattr(check_command, "read_records", read_with_losses)
    report = check_change(shop, script, check=command, coverage="")
    on_change = seen[0]
    failed = {case.function for cases in seen for case in cases if case.outcome == "failed"}
    for finding in report.findings:
        if finding.kind == "check_passes":
            assert finding.number == len(on_change)
        elif finding.level == "good":
            assert set(finding.tests) <= failed & {case.function for case in on_change}
    reported = {file.path for file in report.test_files if file.status == "reported"}
    assert reported == {case.file for case in on_change}
