"""The JUnit files of the real pytest and `node --test`, for commands with `{report}`."""

import json
import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from postroom.checking.testing.model import SuiteReport
from postroom.checking.testing.reports import read

PYTEST = f"{shlex.quote(sys.executable)} -m pytest"
PYTHON_TESTS = """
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
NODE_TESTS = """
const { test, describe, it, after, beforeEach } = require('node:test');
describe('cart', () => {
  it('keeps <b> & "q"', () => {});
  it('adds up', () => { throw new Error('\\x1b[31m1 is not 2\\x1b[0m'); });
  it.todo('rounds', () => { throw new Error('later'); });
});
describe('each', () => { beforeEach(() => { throw new Error('no user'); }); it('greets', () => {}); });
describe('cleanup', () => { after(() => { throw new Error('still open'); }); it('closes', () => {}); });
"""


def write(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def run(command: str, root: Path, *files: str, directory: str = "") -> tuple[int, SuiteReport]:
    report = root / "report"
    report.unlink(missing_ok=True)
    tracked = [str(each.relative_to(root)) for each in root.rglob("*")]
    done = subprocess.run(
        ["sh", "-c", command.replace("{report}", str(report)).replace("{files}", shlex.join(files))],
        cwd=root / directory,
        env=os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "npm_config_update_notifier": "false"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    return done.returncode, read([report], root=root, directory=directory, tracked=tracked, output=done.stdout[-6000:])


def test_pytest_from_make(tmp_path):
    makefile = f"test: lint\n\t{PYTEST} -q tests\nlint:\n\t@true\n"
    write(tmp_path / "api", {"Makefile": makefile, "tests/test_cart.py": PYTHON_TESTS})
    code, report = run("PYTEST_ADDOPTS=--junitxml={report} make test", tmp_path, directory="api")
    assert [each[1:4] for each in report.cases] == [
        ("test_price", "[1]", "passed"),
        ("test_price", "[a::b[c].d]", "failed"),
        ("TestCart::test_total", "", "passed"),
        ("test_saves", "", "error"),
        ("test_rounds", "", "skipped"),
    ]
    assert {each.file for each in report.cases} == {"api/tests/test_cart.py"}
    assert report.cases[1].message.startswith("AssertionError: assert 'a::b[c].d' == '1'")
    assert (code, report.unloaded, report.is_partial) == (2, [], False)


def test_only_goes_on_where_pytest_would_stop(tmp_path):
    write(tmp_path, {"pytest.ini": "[pytest]\naddopts = -x", "tests/test_cart.py": PYTHON_TESTS})
    command = f"{PYTEST} --junitxml={{report}}"
    only = f"{command} --continue-on-collection-errors --maxfail=0 {{files}}"
    _, report = run(command, tmp_path)
    assert (len(report.cases), report.is_partial) == (2, True)

    write(tmp_path, {"tests/test_new one.py": "import absent", "tests/test_other.py": "def test_other(): pass"})
    _, report = run(only, tmp_path, "tests/test_new one.py", "tests/test_cart.py")
    assert (len(report.cases), report.is_partial) == (5, False)
    [unloaded] = report.unloaded
    assert unloaded.file == "tests/test_new one.py"
    assert unloaded.message.startswith("ModuleNotFoundError: No module named 'absent'\n")


@pytest.mark.parametrize(
    ("name", "text", "unloaded"),
    [("conftest.py", "import absent", ["conftest.py"]), ("test_a.py", "def test_a(): raise KeyboardInterrupt", [])],
)
def test_pytest_ends_before_any_result(tmp_path, name, text, unloaded):
    write(tmp_path, {name: text})
    _, report = run(f"{PYTEST} --junitxml={{report}}", tmp_path)
    assert (report.cases, [each.file for each in report.unloaded], report.is_partial) == ([], unloaded, True)


@pytest.mark.skipif(not shutil.which("npm"), reason="needs npm")
def test_node_from_a_script(tmp_path):
    package = json.dumps({"scripts": {"test": "node --test test/*.js"}})
    write(tmp_path, {"package.json": package, "test/cart.js": NODE_TESTS, "test/bad.js": "require('absent')"})
    options = "--test-reporter=junit --test-reporter-destination={report}"
    options += " --test-reporter=spec --test-reporter-destination=stdout"
    command = f'NODE_OPTIONS="{options}" npm test'
    only = f"node --test {options} {{files}}"
    code, report = run(command, tmp_path)
    assert [(each.function, each.outcome) for each in report.cases] == [
        ('cart > keeps <b> & "q"', "passed"),
        ("cart > adds up", "failed"),
        ("cart > rounds", "skipped"),
        ("each > greets", "error"),
        ("cleanup > closes", "passed"),
        ("cleanup", "error"),
    ]
    assert report.cases[1].message.startswith("Error: 1 is not 2\n")
    assert (code, [each.file for each in report.unloaded], report.is_partial) == (1, ["test/bad.js"], False)

    _, report = run(only, tmp_path, "test/bad.js")
    assert report.cases == []
    assert "Cannot find module 'absent'" in report.unloaded[0].message
