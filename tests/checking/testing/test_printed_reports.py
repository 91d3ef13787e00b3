"""Runners whose output is their report: the real unittest, Django, Go and Cargo."""

import sys

import pytest

from checking.watching.project import Project
from requirements import require

PYTHON_TESTS = '''
import sys, unittest
class Cart(unittest.TestCase):
    def test_adds(self):
        """Adds up ... all."""
        print("noise", end="", file=sys.stderr)
    def test_later(self):
        print("looks ok", file=sys.stderr)
        self.skipTest("later")
    def test_prices(self):
        for price in (1, 2):
            with self.subTest(price=price):
                self.assertEqual(price, 1)
    @unittest.expectedFailure
    def test_rounds(self): 1 / 0
'''
MANAGE = """
from django.conf import settings
from django.core.management import execute_from_command_line
settings.configure()
execute_from_command_line()
"""
GO_HEAD = 'package shop\nimport "testing"\n'
GO_TESTS = """
func TestPrice(t *testing.T) {
    t.Run("too low", func(t *testing.T) { t.Parallel(); t.Error("1 is not 2") })
    t.Run("right", func(t *testing.T) { t.Parallel(); t.Log("fine") })
}
func TestLater(t *testing.T) { print("noise"); t.Skip() }
"""
RUST_TESTS = """
/// ```ignore
/// total()
/// ```
pub fn total() {}
#[cfg(test)] mod tests {
    #[test] #[ignore = "slow"] fn later() {}
    #[test] #[should_panic] fn refuses() { panic!() }
    #[test] fn adds() { println!("test other ... ok"); panic!("1 is not 2") }
}
"""


@pytest.fixture
def run(tmp_path):
    """Write files, and run a command. Those with `{report}` replace the PATH, so that they are not watched."""
    project = Project(tmp_path)

    def run(command, files, only=(), for_files=""):
        project.write(files)
        result = project.run(command, only=for_files, test_files=only)
        assert result.is_watched == ("{report}" not in command)
        return result.report

    return run


def outcomes(report):
    return {(case.file, case.function + case.parameters): case.outcome for case in report.cases}


def failure(report):
    [message] = [case.message for case in report.cases if case.outcome == "failed"]
    return message


@pytest.mark.parametrize("arguments", ["-m unittest -v", "manage.py test --verbosity=2"])
def test_unittest_and_django(run, arguments):
    command = f"POSTROOM_OUTPUT={{report}} PATH=/bin {sys.executable} {arguments}"
    for_files = f"{command} {{files}}"
    cart = "tests/test_cart.py"
    new = "tests/test_new.py"
    report = run(command, {"manage.py": MANAGE, "tests/__init__.py": "", cart: PYTHON_TESTS, new: "import absent"})
    assert outcomes(report) == {
        (cart, "Cart::test_adds"): "passed",
        (cart, "Cart::test_later"): "skipped",
        (cart, "Cart::test_prices (price=2)"): "failed",
        (cart, "Cart::test_rounds"): "skipped",
    }
    assert failure(report).startswith("AssertionError: 2 != 1\n")
    assert [case.file for case in report.unloaded] == [new]
    assert not report.is_partial

    alone = run(command, {}, only=[cart], for_files=for_files)
    assert outcomes(alone) == outcomes(report)
    assert not alone.unloaded

    [unloaded] = run(command, {new: "absent"}, only=[new], for_files=for_files).unloaded
    assert unloaded.file == new
    assert unloaded.message.startswith("NameError")


@pytest.mark.matrix
def test_go(run):
    require("go")
    files = {
        "Makefile": "test:\n\tgo test -vet=off ./...\n",
        "go.mod": "module example.com/shop\ngo 1.19",
        "cart_test.go": GO_HEAD + GO_TESTS,
        "tax/tax_test.go": GO_HEAD + "func TestTax(t *testing.T) { absent() }",
    }
    report = run("make test", files)
    assert outcomes(report) == {
        ("cart_test.go", "TestPrice/too_low"): "failed",
        ("cart_test.go", "TestPrice/right"): "passed",
        ("cart_test.go", "TestLater"): "skipped",
    }
    assert failure(report) == "cart_test.go:5: 1 is not 2"
    [unloaded] = report.unloaded
    assert unloaded.file == "tax/tax_test.go"
    assert "undefined: absent" in unloaded.message
    assert not report.is_partial

    crash = {"tax/tax_test.go": GO_HEAD + 'func TestTax(t *testing.T) { panic("no rate") }'}
    report = run("make test", crash, only=["tax/tax_test.go"])
    assert outcomes(report) == {("tax/tax_test.go", "TestTax"): "failed"}
    assert failure(report).startswith("panic: no rate")
    assert report.is_partial


@pytest.mark.matrix
@pytest.mark.parametrize("options", ["--workspace", "--verbose -- --test-threads=1"])
def test_cargo(run, options):
    require("cargo")
    command = f"cargo test {options}"
    files = {
        "Cargo.toml": '[workspace]\nmembers = ["core"]',
        "core/Cargo.toml": '[package]\nname = "shop-core"\nversion = "0.1.0"',
        "core/src/lib.rs": "pub mod cart;",
        "core/src/cart.rs": RUST_TESTS,
        "core/tests/tax.rs": "#[test] fn rate() {}",
    }
    report = run(command, files)
    assert outcomes(report) == {
        ("core/src/cart.rs", "cart::tests::later"): "skipped",
        ("core/src/cart.rs", "cart::tests::refuses"): "passed",
        ("core/src/cart.rs", "cart::tests::adds"): "failed",
        ("core/src/cart.rs", "cart::total (doctest) (line 2)"): "skipped",
        ("core/tests/tax.rs", "rate"): "passed",
    }
    assert "1 is not 2" in failure(report)
    assert not report.is_partial

    assert outcomes(run(command, {}, only=["core/tests/tax.rs"])) == {("core/tests/tax.rs", "rate"): "passed"}

    [unloaded] = run(command, {"core/tests/tax.rs": "#[test] fn rate() { absent() }"}).unloaded
    assert unloaded.file == "core/tests/tax.rs"
    assert "cannot find function `absent`" in unloaded.message
