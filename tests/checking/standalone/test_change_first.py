"""`postroom verify` starts with the change, and turns to the base only for what goes wrong."""

import json
import shlex
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from checking.detect.projects import NODE, WORKFLOW, workflow
from checking.detect.trial import QUICK_PYTHON
from cli.in_process import Keyboard
from requirements import require
from unattended.runners.repositories import sh

UNITTEST = f"{sys.executable} -B -m unittest"
TEST = "import unittest, cart\nclass Cart(unittest.TestCase):\n    def test_total(self):\n        assert cart.total()\n"
BASE = {"cart.py": "def total():\n    return 1\n", "test_cart.py": TEST}
FIX = {"cart.py": "def total():\n    return 2\n"}


@pytest.fixture(autouse=True)
def quick_python(put_on_path):
    put_on_path("python3", QUICK_PYTHON)


def list_checks(result):
    return [line.partition(":")[0].strip() for line in result.stderr.splitlines() if line.startswith("  check")]


def write_runner(tmp_path, settings):
    (tmp_path / "data").mkdir()
    runner = f'[[runner]]\nname = "fixer"\nqueues = ["inbox"]\nrepository = "{tmp_path}/project"\n{settings}'
    (tmp_path / "data/postroom.toml").write_text(runner)


def test_the_result_on_the_change_is_shown_before_any_test_runs_on_the_base(check_change):
    result = check_change(BASE | workflow("python -m unittest"), FIX, "--verbose")
    assert result.returncode == 0
    assert list_checks(result) == ["check", "check on some tests of the base"]
    assert result.stderr.index("1 passed") < result.stderr.index("check on some tests")
    assert " s  check on some tests of the base" in result.stderr.partition("Where the time went:")[2]


def test_a_linter_that_cannot_run_is_named_and_the_tests_are_not_repeated(check_change, put_on_path, verify, tmp_path):
    put_on_path("flake8", "echo no plugin; exit 2")
    result = check_change(BASE | workflow("python -m unittest", "flake8"), FIX)
    assert result.returncode == 0
    assert "In CI, but not run here: flake8" in result.stdout
    assert list_checks(result).count("check tests") == 1
    assert "check tests on the base" not in list_checks(result)

    again = verify("--verbose", folder=tmp_path / "project")
    assert "flake8" not in again.stderr
    assert "flake8" in again.stdout


def test_a_linter_whose_preparation_fails_on_the_base_is_named(check_change):
    result = check_change(BASE | workflow("python -m unittest", "python absent.py", "flake8"), FIX)
    assert result.returncode == 0, result.stderr
    assert "check tests on the base" not in list_checks(result)
    assert "flake8" in result.stdout.partition("In CI, but not run here:")[2]


def test_a_linter_behind_tox_leaves_no_doubt_about_a_line_that_did_not_run(check_change, put_on_path):
    put_on_path("tox", "true")
    change = {"cart.py": "def total(n=0):\n    if n:\n        return 3\n    return 2\n"}
    result = check_change(BASE | workflow("python -m unittest", "tox -e lint"), change, "--json")
    [lines] = json.loads(result.stdout)["lines"]
    assert lines["not_run"] == [[3, 3]]
    assert "check tox lint" in list_checks(result)
    assert not [step for step in list_checks(result) if "crashes" in step]


def test_a_red_linter_in_front_of_the_tests_still_counts_when_they_get_their_own_check(check_change, put_on_path):
    put_on_path("flake8", "! grep -n unused *.py")
    files = BASE | {"Makefile": "ci:\n\tflake8\n\tpython -m unittest\n", "tax.py": "unused = 1\n"}
    result = check_change(files | workflow("make ci"), {"cart.py": FIX["cart.py"] + "unused = 2\n"})
    assert result.returncode == 1, result.stderr
    assert "1 test passes" in result.stdout
    assert "cart.py: unused = 2" in result.stdout


def test_a_wrong_guess_is_explained_and_replaced_for_good(check_change, verify, tmp_path):
    makefile = {"Makefile": f"test:\n\t{UNITTEST}\n"}
    result = check_change(BASE | makefile | workflow("python -m unittest discover -s absent"), FIX)
    assert result.returncode == 0, result.stderr
    assert result.stderr.index("fails on the base") < result.stderr.index("Trying the likely commands")
    search = result.stderr.partition("Trying the likely commands")[2]
    assert not [line for line in search.splitlines() if line.startswith("  check") and "-s absent" in line]
    assert not list_checks(verify(folder=tmp_path / "project"))


def test_a_guess_that_fails_after_its_tests_gives_way_to_one_with_another_setup(check_change):
    makefile = {"Makefile": f"install:\n\ttrue\nci:\n\t{UNITTEST}\n\tfalse\n"}
    result = check_change(BASE | makefile | workflow("make install", "make ci"), FIX)
    assert "`make ci` fails on the base" in result.stderr
    assert result.returncode == 0, result.stderr
    assert list_checks(result).count("check on the base") == 1


def test_a_check_of_an_old_installed_copy_gives_no_verdict(check_change, verify, tmp_path):
    (tmp_path / "site-packages").mkdir()
    (tmp_path / "site-packages/cart.py").write_text(BASE["cart.py"])
    base = {"src/cart.py": BASE["cart.py"], "test_cart.py": TEST}
    check = f"PYTHONPATH={tmp_path}/site-packages {UNITTEST}"
    result = check_change(base, {"src/cart.py": "def total():\n    return 0\n"}, "--setup=", f"--check={check}")
    assert result.returncode == 3
    assert "every source file is broken" in result.stderr
    assert not result.stdout

    sh(tmp_path / "project", "git rm src/cart.py")
    assert verify("--setup=", f"--check={check}", folder=tmp_path / "project").returncode == 3


def test_a_new_failure_that_the_command_ignores_is_named(check_change):
    check = f"--check={UNITTEST}; {sys.executable} cart.py"
    result = check_change(BASE, {"cart.py": "def total():\n    return 0\n"}, "--setup=", check)
    assert result.returncode == 1
    assert "test_total fails, although" in result.stdout


def test_a_change_is_not_blamed_for_a_missing_server(check_change):
    cart = "def total():\n    raise OSError('localhost:5432: Connection refused')\n"
    flags = ["--setup=", f"--check={UNITTEST}"]
    assert check_change(BASE | {"cart.py": cart}, {"README": ""}, *flags).returncode == 3


def test_a_file_that_no_test_imports_does_not_make_the_check_blind(check_change):
    result = check_change(BASE, {"tax.py": "def rate():\n    return 7\n"}, "--setup=", f"--check={UNITTEST}")
    assert result.returncode == 0
    assert "Not run: tax.py" in result.stdout


@pytest.mark.slow
def test_a_suite_that_hangs_ends_with_that_cause_and_the_other_results(check_change, tmp_path):
    write_runner(tmp_path, 'program = "sh"\ncommand_limit_s = 2\nchecks = [{command = "sleep 99"}, {command = "true"}]')
    result = check_change(BASE, FIX)
    assert result.returncode == 3
    assert "sleep 99 did not finish: it took longer than 2 s" in result.stdout
    assert "✅ true passes" in result.stdout


@pytest.mark.parametrize("sandbox", [False, True])
def test_the_agent_needs_consent_and_cannot_read_the_change(check_change, verify, tmp_path, sandbox):
    if sandbox:
        require("bwrap")
    recipe = shlex.quote(f'check = "{sys.executable} -B judge.py"')
    search = "git for-each-ref; git cat-file --batch --batch-all-objects | grep -a 'return [0-9]'"
    script = f"{search}; echo {recipe} > .postroom.toml"
    write_runner(tmp_path, f"program = 'sh'\narguments = ['-c', '''{script}''']")
    in_script = check_change({"cart.py": BASE["cart.py"], "judge.py": "import cart\n"}, FIX)
    assert in_script.returncode == 3
    assert "asking" not in in_script.stderr

    result = verify(folder=tmp_path / "project", typed=Keyboard("y\n"), sandbox=sandbox)
    assert result.returncode == 0, result.stderr
    assert "return 1" in result.stderr
    assert "return 2" not in result.stderr
    assert "refs/" not in result.stderr
    assert sh(tmp_path / "project", "git branch --show-current") == "change"


@pytest.fixture
def requested(variables):
    """The URLs that have left the sandbox, for a proxy on loopback which answers them itself."""
    urls = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            urls.append(self.path)
            self.send_response_only(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=[0.01]).start()
        variables["http_proxy"] = f"http://127.0.0.1:{server.server_port}"
        yield urls
        server.shutdown()


def test_a_refused_host_is_learned_from_the_base_and_never_from_the_change(shop, verify, requested):
    require("bwrap")
    sh(shop, "git switch main; commit tests/price 'curl -f http://192.0.2.1/'; git switch -C fix; commit price 2")
    result = verify("--strict", sandbox=True)
    assert result.returncode == 0, result.stderr
    assert "may also connect to 192.0.2.1" in result.stderr

    sh(shop, "commit tests/price 'curl -f http://192.0.2.2/'")
    for _ in range(2):
        result = verify(sandbox=True)
        assert result.returncode == 1
        assert "The sandbox refused 192.0.2.2" in result.stdout
    assert set(requested) == {"http://192.0.2.1:80/"}


def test_a_file_that_ci_starts_is_named_only_if_no_check_has_run_it(check_change):
    steps = workflow("python -m unittest", "python test_cart.py", "python tests/load.py")
    result = check_change(BASE | steps | {"tests/load.py": "import cart\n"}, FIX, "--json")
    [finding] = [finding for finding in json.loads(result.stdout)["findings"] if finding["kind"] == "ci_checks_not_run"]
    assert finding["names"] == ["tests/load.py"]


def test_a_missing_version_is_named_only_beside_a_failure(check_change, verify, tmp_path):
    python = {"uses": "actions/setup-python@v5", "with": {"python-version": "3.99"}}
    result = check_change(BASE | workflow(python, "python -m unittest"), FIX)
    assert "3.99" not in result.stderr
    sh(tmp_path / "project", "commit cart.py broken")
    assert "3.99" in verify(folder=tmp_path / "project").stderr


@pytest.mark.parametrize("words", [[], ["--redetect"]], ids=["guessed", "proved"])
def test_a_missing_node_of_nvmrc_is_named_only_beside_a_failure(check_change, verify, put_on_path, tmp_path, words):
    require("node")
    put_on_path("npm", 'test "$1" != test || exec node --test')
    result = check_change(NODE | {".nvmrc": "99\n"}, {"cart.js": "exports.total = 1\n"}, *words)
    assert result.returncode == 0, result.stderr
    assert "Node 99" not in result.stderr
    sh(tmp_path / "project", "commit cart.js broken")
    result = verify(folder=tmp_path / "project")
    assert result.returncode == 1
    assert "Node 99" in result.stderr


@pytest.mark.parametrize("install", [[], ["python3 -m venv .venv"]], ids=["before the tests", "in setup"])
def test_a_job_that_edits_tests_loses_to_one_that_does_not(check_change, install):
    disable = "sed -i s/test_total/off_total/ test_cart.py"
    scripts = {"a": [disable, *install, "python -m unittest"], "b": ["python -m unittest -b"]}
    jobs = {name: {"steps": [{"run": line} for line in lines]} for name, lines in scripts.items()}
    files = {WORKFLOW: json.dumps({"on": "push", "jobs": jobs}), "test_cart.py": f"{TEST}    def test_b(self): pass\n"}
    result = check_change(BASE | files, {"cart.py": "def total():\n    return 0\n"})
    assert result.returncode == 1, result.stderr
    assert "unittest -b" in result.stdout
    assert "✓" not in result.stderr


def test_a_step_that_cannot_run_does_not_cost_the_whole_suite_of_the_base(check_change):
    result = check_change(BASE | workflow("python -m unittest", "python -m nox -s integration"), FIX)
    assert "That check is left out" in " ".join(result.stderr.split())
    assert "check tests on the base" not in list_checks(result)
