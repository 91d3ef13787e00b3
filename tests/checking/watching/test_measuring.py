"""The hooks for Python and Go measure lines without changing a result, and note what they may have missed."""

import subprocess

import pytest

from checking.watching.runners import PYTHON
from postroom.checking.coverage.formats import CoverageReader
from postroom.checking.coverage.measuring import read_watched
from postroom.checking.model import Instrument
from postroom.checking.testing.paths import Paths
from postroom.core.untrusted import UntrustedFolder
from requirements import require

CART = '''"""The cart."""
from __future__ import annotations
def total(price):
    """Add up."""
    if price:
        return 1
    return (
        0
        if price == 0
        else None
    )
'''
RARE_LINE = 6
START = "import cart, os, subprocess, sys, unittest\n"


def measure(project, command, source="cart.py", **options):
    def read(watch):
        reader = CoverageReader(Paths(project.root, "", project.tracked), {source: 99}, {"shop": str(project.root)})
        return read_watched(reader, UntrustedFolder(watch))

    result = project.run(command, instrument=Instrument([source], lambda script, _: script, read, **options))
    assert result.has_passed
    return result


def test_the_figures_of_the_projects_own_coverage_stay_the_same(project):
    project.write({"cart.py": CART, "check.py": f"{START}cart.total(0)\nassert cart.__doc__ and cart.total.__doc__"})
    command = f"{PYTHON} -m coverage run --branch check.py && {PYTHON} -m coverage report -m"
    plain = subprocess.check_output(command, shell=True, cwd=project.root, text=True)
    result = measure(project, command)
    assert result.command.tail.strip() == plain.strip()
    assert result.coverage.missed["cart.py"] == [RARE_LINE, 10]


def test_cached_bytecode_neither_hides_lines_nor_gets_probes(project):
    project.write({"cart.py": CART})
    result = measure(project, f"{PYTHON} -m compileall cart.py && {PYTHON} -c 'import cart; cart.total(1)'")
    assert RARE_LINE in result.coverage.run["cart.py"]
    [cached] = project.root.glob("__pycache__/*")
    assert b"postroom probe" not in cached.read_bytes()


def test_a_killed_process_loses_nothing(project):
    child = "import cart, os; cart.total(1); os.kill(os.getpid(), 9)"
    check = f"{START}subprocess.call([sys.executable, '-c', {child!r}])\nsubprocess.call(['git', '--version'])"
    project.write({"cart.py": CART, "check.py": check})
    coverage = measure(project, f"{PYTHON} check.py").coverage
    assert RARE_LINE in coverage.run["cart.py"]
    assert coverage.escapes == {}


def test_a_script_is_measured(project):
    project.write({"cart.py": f"{CART}total(1)"})
    assert RARE_LINE in measure(project, f"{PYTHON} cart.py").coverage.run["cart.py"]


@pytest.mark.parametrize(
    "action",
    [
        "os.system(f'{sys.executable} -E -c \"import cart; cart.total(1)\"')",
        "import runpy; sys.settrace(lambda *_: None); runpy.run_path('cart.py')['total'](1)",
        "del sys.modules['cart']; sys.path.insert(0, 'site-packages'); import cart; cart.total(1)",
    ],
    ids=["without hooks", "another loader", "differing copy"],
)
def test_a_line_that_runs_unseen_is_noted(project, action):
    project.write({"cart.py": CART, "site-packages/cart.py": f"{CART}version = 1", "check.py": START + action})
    coverage = measure(project, f"{PYTHON} check.py").coverage
    assert RARE_LINE in coverage.run["cart.py"] or "cart.py" in coverage.escapes


@pytest.mark.matrix
@pytest.mark.parametrize(
    ("options", "only_measures", "is_measured"), [("", False, True), ("-cover", False, False), ("-cover", True, True)]
)
def test_go_with_its_own_coverage_is_measured_in_a_separate_run(project, options, only_measures, is_measured):
    require("go")
    test = 'package cart\nimport "testing"\nfunc TestTotal(t *testing.T) { Total() }\n'
    source = "package cart\nfunc Total() int { return 1 }\n"
    project.write({"go.mod": "module shop\n", "cart.go": source, "cart_test.go": test})
    coverage = measure(project, f"go test {options} ./...", "cart.go", only_measures=only_measures).coverage
    assert bool(coverage.run) == is_measured
    assert bool(coverage.problem) != is_measured
    assert not coverage.escapes
