"""The same small project for each test runner.

The file `cart` has a test that passes, one that is skipped, and one that fails with "1 is not 2". The file `tax` has
one test that passes, and calls the first of the two functions in `source`.
"""

import shlex
import sys
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from checking.watching import node_projects
from requirements import require
from standins import small_pytest

PYTHON = shlex.quote(sys.executable)


@dataclass(kw_only=True)
class Sample:
    command: str
    files: dict[str, str]
    cart: str
    tax: str
    names: tuple[str, str, str, str]
    """Of the tests that pass, are skipped and fail in `cart`, and of the one in `tax`."""
    unloadable: str
    """A text with which `tax` cannot be loaded, for lack of something called `absent`."""
    early_exit: str = ""
    """A text for `tax`, which ends the process with 0 before a test that would fail."""
    equal_titles: str = ""
    """A text for `tax`, with two tests of one name, of which the second fails."""
    snapshot_test: str = ""
    """A text for `tax`, which reads `package.json`, and passes with the `snapshots`."""
    snapshots: dict[str, str] = field(default_factory=dict)
    bail: str = ""
    """The command that stops at the first failure."""
    source: str = ""
    lines: tuple[int, int] = (2, 4)
    """A line of `source` that runs, and one that does not."""
    install: Callable[[Path], object] = lambda root: None


RATES = "def rate():\n    return 19\ndef unused():\n    return 7\n"
PYTEST_FILES = {
    "rates.py": RATES,
    "test_cart.py": """
import pytest
def test_a(): pass
@pytest.mark.skip
def test_b(): pass
def test_c(): raise AssertionError("1 is not 2")
""",
    "test_tax.py": "import rates\ndef test_rate(): rates.rate()",
}
PYTEST = {
    "cart": "test_cart.py",
    "tax": "test_tax.py",
    "names": ("test_a", "test_b", "test_c", "test_rate"),
    "early_exit": "import os\ndef test_a(): os._exit(0)\ndef test_b(): assert 0",
    "unloadable": "import absent",
    "source": "rates.py",
}
UNITTEST = {
    "files": {
        "rates.py": RATES,
        "manage.py": """
from django.conf import settings
from django.core.management import execute_from_command_line
settings.configure()
if __name__ == "__main__":
    execute_from_command_line()
""",
        "tests/__init__.py": "",
        "tests/test_cart.py": """
import unittest
class Cart(unittest.TestCase):
    def test_a(self): pass
    def test_b(self): self.skipTest("later")
    def test_c(self): self.fail("1 is not 2")
""",
        "tests/test_tax.py": "import rates, unittest\nclass Tax(unittest.TestCase):\n def test_rate(_): rates.rate()",
    },
    "cart": "tests/test_cart.py",
    "tax": "tests/test_tax.py",
    "names": ("Cart::test_a", "Cart::test_b", "Cart::test_c", "Tax::test_rate"),
    "early_exit": """
import sys, unittest
def setUpModule(): sys.exit(0)
class Tax(unittest.TestCase):
    def test_rate(self): self.fail()
""",
    "unloadable": "import absent",
    "source": "rates.py",
}
GO = Sample(
    command="go test -vet=off ./...",
    bail="go test -vet=off -failfast ./...",
    files={
        "go.mod": "module example.com/shop\ngo 1.19",
        "cart_test.go": """package shop
import "testing"
func TestC(t *testing.T) { t.Error("1 is not 2") }
func TestA(t *testing.T) {}
func TestB(t *testing.T) { t.Skip() }
""",
        "tax/rates.go": "package tax\nfunc Rate() int { return 19 }\n\nfunc Unused() int { return 7 }\n",
        "tax/tax_test.go": 'package tax\nimport "testing"\nfunc TestRate(t *testing.T) { Rate() }',
    },
    cart="cart_test.go",
    tax="tax/tax_test.go",
    names=("TestA", "TestB", "TestC", "TestRate"),
    unloadable='package tax\nimport "testing"\nfunc TestRate(t *testing.T) { absent() }',
    early_exit="""package tax
import ("os"; "testing")
func TestMain(m *testing.M) { os.Exit(0) }
func TestRate(t *testing.T) { t.Fail() }
""",
    equal_titles="""package tax
import "testing"
func TestRate(t *testing.T) { t.Run("row", func(*testing.T) {}); t.Run("row", (*testing.T).Fail) }
""",
    source="tax/rates.go",
    install=lambda root: require("go"),
)
CARGO = Sample(
    command="cargo test --all-targets",
    files={
        "Cargo.toml": '[package]\nname = "shop"\nversion = "0.1.0"',
        "src/lib.rs": "",
        "tests/cart.rs": '#[test] fn a() {}\n#[test] #[ignore] fn b() {}\n#[test] fn c() { panic!("{} is not 2", 1) }',
        "tests/tax.rs": "#[test] fn rate() {}",
    },
    cart="tests/cart.rs",
    tax="tests/tax.rs",
    names=("a", "b", "c", "rate"),
    unloadable="#[test] fn rate() { absent() }",
    early_exit="#[test] fn a() { std::process::exit(0) }",
    install=lambda root: require("cargo"),
)
SNAPSHOT_TESTS = {
    "node": "t.assert.snapshot(19); t.assert.fileSnapshot(7, 'rate.txt');",
    "vitest": "t.expect(19).toMatchSnapshot(); await t.expect('7').toMatchFileSnapshot('../rate.txt');",
    "jest": "expect(19).toMatchSnapshot();",
}
SNAP = "// Jest Snapshot v1, https://jestjs.io/docs/snapshot-testing\n\nexports[`rate 1`] = `19`;\n"
SNAPSHOTS = {
    "node": {"test/tax.test.js.snapshot": "exports[`rate 1`] = `\n19\n`;\n", "rate.txt": "7"},
    "vitest": {"test/__snapshots__/tax.test.js.snap": SNAP, "rate.txt": "7"},
    "jest": {"test/__snapshots__/tax.test.js.snap": SNAP},
}


def node_sample(runner: node_projects.NodeRunner) -> Sample:
    cart = """describe('cart', () => {
      it('c', () => { throw new Error('1 is not 2'); });
      it('a', () => {});
      it.skip('b', () => {});
    });"""
    rates = "globalThis.rate = () => {\n  return 19;\n};\nglobalThis.unused = () => {\n  return 7;\n};\n"
    load = "import '../rates.js';" if runner is node_projects.VITEST else "require('../rates.js');"
    command = runner.command if runner is node_projects.NODE else f"node_modules/.bin/{runner.command}"
    return Sample(
        command=command,
        bail=f"{command} {runner.bail}",
        files={
            "package.json": "{}",
            "rates.js": rates,
            "test/cart.test.js": runner.test_file(cart),
            "test/tax.test.js": runner.test_file(f"{load} it('rate', () => {{ rate(); }});"),
        },
        cart="test/cart.test.js",
        tax="test/tax.test.js",
        names=("cart > a", "cart > b", "cart > c", "rate"),
        unloadable="require('absent');",
        early_exit=runner.test_file("it('a', () => { process.exit(0); }); it('b', () => { assert(false); });"),
        equal_titles=runner.test_file("for (const row of [1, 0]) it('rate', () => { assert(row); });"),
        snapshot_test=runner.test_file(f"""it('rate', async function () {{
          const [t] = arguments;
          require('fs').readFileSync('package.json');
          await require('fs').promises.readFile('package.json');
          {SNAPSHOT_TESTS.get(runner.name, "")}
        }});"""),
        snapshots=SNAPSHOTS.get(runner.name, {}),
        source="rates.js",
        lines=(2, 5),
        install=(lambda root: require("npm")) if runner is node_projects.NODE else node_projects.install,
    )


PYTEST_ROWS = "import pytest\n@pytest.mark.parametrize('row', [1, 0], ids=['a', 'a'])\ndef test_rate(row): assert row"
QUICK = {
    "pytest": Sample(
        command=f"{PYTHON} -m pytest",
        bail=f"{PYTHON} -m pytest -x",
        files=PYTEST_FILES,
        equal_titles=PYTEST_ROWS,
        **PYTEST,
    ),
    "stand-in for pytest": Sample(
        command=f"{PYTHON} -m pytest",
        files=PYTEST_FILES | {"pytest.py": Path(small_pytest.__file__).read_text()},
        **PYTEST,
    ),
    "unittest": Sample(command=f"{PYTHON} -m unittest", bail=f"{PYTHON} -m unittest -f", **UNITTEST),
    "node --test": node_sample(node_projects.NODE),
}
HEAVY = {
    "pytest with xdist": Sample(command=f"{PYTHON} -m pytest -p xdist -n 2", files=PYTEST_FILES, **PYTEST),
    "django": Sample(command=f"{PYTHON} manage.py test", bail=f"{PYTHON} manage.py test --failfast", **UNITTEST),
    "vitest": node_sample(node_projects.VITEST),
    "jest": node_sample(node_projects.JEST),
    "mocha": node_sample(node_projects.MOCHA),
    "go": GO,
    "cargo": CARGO,
}
