"""What a change costs when some tests already fail, and that no saving lets a new failure pass.

The project's tests note each start of the runner, and the tests that it has run, in a file outside the checkout.
"""

import json
import os
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from cli.in_process import invoke
from postroom.checking.change.verification import build_verifier
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Log
from processes import wait_until
from unattended.runners.repositories import sh

pytestmark = pytest.mark.slow

PYTEST = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -m pytest"
CONFTEST = """\
import os, time
def note(text): print(text, end="", file=open(os.environ["OUTSIDE"] + "/runs", "a"))
def pytest_sessionstart():
    note("\\n")
    while os.path.exists(os.environ["OUTSIDE"] + "/hold") and "test_fix" not in open("test_cart.py").read():
        time.sleep(0.02)
def pytest_runtest_call(item): note(item.name.removeprefix("test_") + " ")
"""
CART = """\
import os
def total():
    return 1
def tax(): return 7
def mail(): return 200 if os.path.exists(os.environ["OUTSIDE"] + "/server") else 500
"""
FILES = {
    ".gitignore": "__pycache__\n.pytest_cache\n.env\nnode_modules\n",
    "conftest.py": CONFTEST,
    "cart.py": CART,
    "test_a_mail.py": "import cart\ndef test_mail(): assert cart.mail() == 200\ndef test_sender(): pass\n",
    "test_cart.py": "import cart\ndef test_cart(): assert cart.total()\n",
    "test_tax.py": "import cart\ndef test_tax(): assert cart.tax() == 7\n",
}
FIX = "sed -i 's/return 1/return 2/' cart.py; echo 'def test_fix(): assert cart.total() == 2' >> test_cart.py"
BREAK_TAX = "sed -i 's/return 7/return 8/' cart.py"
BREAK_MAIL = "sed -i 's/return 200/return 500/' cart.py"
CHANGE = "mail sender cart fix tax"
BASE = "mail sender cart tax"


class Shop:
    """A clone whose `test_mail` fails while a server outside is missing."""

    def __init__(self, folder):
        self.folder = folder
        self.clone = folder / "shop"
        self.clone.mkdir()
        for name, text in FILES.items():
            (self.clone / name).write_text(text)
        sh(self.clone, "git init -qb main; git add .; git commit -qm Start")
        self.variables = {**os.environ, "POSTROOM_DATA": str(folder / "data"), "OUTSIDE": str(folder)}

    def branch(self, script, *, name="ann", base="main"):
        sh(
            self.clone,
            f"git worktree add -qb {name} ../{name} {base}; cd ../{name}; {script}; git add .; git commit -m Work",
        )
        return self.folder / name

    def verify(self, folder, *options, check=PYTEST, **variables):
        """Return the report, and the tests of each run."""
        (self.folder / "runs").write_text("")
        options = options or ["--local"]
        result = invoke(
            "verify", *options, "--check", check, "--json", variables=self.variables | variables, folder=folder
        )
        assert result.stdout, result.stderr
        return json.loads(result.stdout), self.read_runs()

    def read_runs(self):
        return [line.strip() for line in (self.folder / "runs").read_text().split("\n")[1:]]


@pytest.fixture
def shop(tmp_path):
    return Shop(tmp_path)


@pytest.fixture
def known_shop(shop):
    """The base has a stored result, from another worktree."""
    report, _ = shop.verify(shop.branch("touch README.md", name="bob"))
    assert report["outcome"] == "old_failures"
    return shop


def statuses(report):
    return {test["name"]: test["new"] or test["old"] for test in report["tests"]}


@pytest.mark.parametrize("options", [["--local"], ["--no-sandbox", "--setup="]], ids=["local", "clean"])
def test_only_the_first_change_pays_for_learning_the_old_failures(shop, options):
    report, runs = shop.verify(shop.branch(FIX), *options)
    assert report["outcome"] == "old_failures"
    assert runs == [CHANGE, BASE, CHANGE, "cart fix", "cart fix"]
    assert [file["path"] for file in report["lines"] if file["run"]] == ["cart.py"]

    report, runs = shop.verify(shop.branch(FIX.replace("== 2", "> 1"), name="bob"), *options, TMUX_PANE="%7")
    assert statuses(report)["test_mail"] == "still_fails"
    assert statuses(report)["test_fix"] == "fails_without_fix"
    assert runs == [CHANGE, "mail", "cart fix", "cart fix"]


def test_a_change_is_the_base_of_the_next(shop):
    shop.verify(shop.branch(FIX))
    _, runs = shop.verify(shop.branch("touch README.md", name="bob", base="ann"), "--local", "--base", "ann")
    assert runs == [CHANGE, "mail"]


def test_before_a_change_is_blamed_its_failing_tests_run_on_the_base(known_shop):
    report, runs = known_shop.verify(known_shop.branch(BREAK_TAX))
    assert statuses(report)["test_tax"] == "newly_fails"
    assert runs == [BASE, "mail tax", "tax"]


@pytest.mark.parametrize(
    ("check", "change"),
    [
        (f"{PYTEST} -x", BREAK_TAX),
        (f"{PYTEST} && grep -q 'tax(): return 7$' cart.py", "sed -i 's/return 7/return 7 + 0/' cart.py"),
        (PYTEST, "echo 'import missing' >> test_tax.py"),
        (PYTEST, "echo 'import missing' >> conftest.py"),
        (PYTEST, "sed -i 's/else 500/else 404/' cart.py"),
    ],
    ids=["an early stop", "a later command", "a file that does not load", "a crash at the start", "another value"],
)
def test_an_old_failure_hides_no_new_one(shop, check, change):
    for name in ("ann", "bob"):  # the second one meets a stored base
        report, _ = shop.verify(shop.branch(f"{change}; touch {name}", name=name), check=check)
        assert report["outcome"] == "failed"


@pytest.mark.parametrize("template", ["{neighbour} && {tests}", "{tests} && {neighbour}"], ids=["before", "after"])
def test_a_neighbour_during_the_first_run_does_not_make_an_old_failure_new(shop, template):
    neighbour = '{ test -e "$OUTSIDE/gone" || ! touch "$OUTSIDE/gone"; }'
    report, _ = shop.verify(shop.branch(FIX), check=template.format(neighbour=neighbour, tests=PYTEST))
    assert report["outcome"] == "old_failures"


def test_a_stored_failure_that_the_base_no_longer_has_excuses_nothing(known_shop):
    (known_shop.folder / "server").touch()
    report, _ = known_shop.verify(known_shop.branch(BREAK_MAIL))
    assert report["outcome"] == "failed"
    assert statuses(report)["test_mail"] == "newly_fails"


def test_no_change_gets_the_credit_for_what_the_machine_has_repaired(known_shop):
    (known_shop.folder / "server").touch()
    report, _ = known_shop.verify(known_shop.branch(FIX))
    assert report["outcome"] == "passed"
    assert statuses(report)["test_mail"] != "repaired"


def test_a_stored_pass_blames_nobody_for_what_the_machine_has_broken(shop):
    (shop.folder / "server").touch()
    shop.verify(shop.branch(FIX))
    (shop.folder / "server").unlink()
    report, _ = shop.verify(shop.branch("touch README.md", name="bob", base="ann"), "--local", "--base", "ann")
    assert report["outcome"] == "no_verdict"
    assert report["cause"] == "shared_state"


@pytest.mark.parametrize(
    ("script", "variables"),
    [("true", {"LOCALE": "de"}), ("echo A=1 > .env", {}), ("mkdir -p node_modules/left-pad", {})],
    ids=["a variable", "a settings file", "a package"],
)
def test_a_base_from_another_environment_is_not_used(known_shop, script, variables):
    _, runs = known_shop.verify(known_shop.branch(f"{script}; touch more"), **variables)
    assert runs == [BASE, BASE, BASE]  # the change runs again, now past its old failure


def test_a_stored_result_has_no_secret(shop):
    secret = "d41c7be09a5f4e13b6a8"
    test = """
import os, pytest
@pytest.mark.parametrize("key", [os.environ["API_KEY"]])
def test_key(key): assert not key
"""
    (shop.clone / "test_key.py").write_text(test)
    shop.verify(shop.clone, check=f"API_KEY={secret} {PYTEST}")
    stored = "".join(file.read_text() for file in (shop.folder / "data/results").iterdir())
    assert "test_key" in stored
    assert secret not in stored


def test_cases_that_fail_at_random_on_both_sides_are_not_blamed_on_the_change(shop):
    test = """
import os, pytest
@pytest.mark.parametrize("case", range(9))
def test_pager(case): assert case != open(os.environ["OUTSIDE"] + "/runs").read().count("\\n")
"""
    (shop.clone / "test_pager.py").write_text(test)
    sh(shop.clone, "touch ../server; git add .; git commit -m Pager")
    report, _ = shop.verify(shop.branch(FIX))
    assert report["outcome"] == "old_failures"
    assert statuses(report)["test_pager"] == "flaky"


def test_a_check_that_is_killed_on_the_base_leaves_no_result_and_no_lock(shop):
    folder = shop.branch(FIX)
    (shop.folder / "hold").touch()
    (shop.folder / "runs").touch()
    command = [sys.executable, "-m", "postroom", "verify", "--local", "--check", PYTEST]
    with subprocess.Popen(command, cwd=folder, env=shop.variables, stderr=subprocess.DEVNULL) as process:
        wait_until(lambda: len(shop.read_runs()) == 2)
        process.send_signal(signal.SIGKILL)
    (shop.folder / "hold").unlink()
    report, runs = shop.verify(folder)
    assert report["outcome"] == "old_failures"
    assert BASE in runs


def test_two_checks_that_need_the_base_at_once_wait_for_one_run(shop):
    (shop.folder / "runs").touch()
    (shop.folder / "hold").touch()
    config = SandboxConfig(data=str(shop.folder / "data"), repository=str(shop.clone), sandbox=False)
    recipe = Recipe.of(Project(check=f"OUTSIDE={shop.folder} {PYTEST}"))
    base = sh(shop.clone, "git rev-parse main")
    waiting = threading.Event()

    def check_base(name):
        place = shop.folder / "data" / name
        place.mkdir(parents=True)
        verifier = build_verifier(
            config,
            recipe,
            place,
            base=base,
            environment=Environment(variables=shop.variables, secrets={}),
            log=Log(),
            quarantine=None,
        )
        if name == "second":
            verifier = replace(verifier, shell=replace(verifier.shell, interruption=lambda: waiting.set()))
        return verifier.verify_base(base)

    with ThreadPoolExecutor() as pool:
        first = pool.submit(check_base, "first")
        wait_until(lambda: shop.read_runs() or first.done())
        second = pool.submit(check_base, "second")
        wait_until(lambda: waiting.is_set() or second.done())
        (shop.folder / "hold").unlink()
    assert first.result().failures.keys() == second.result().failures.keys() != set()
    assert shop.read_runs().count(BASE) == 1


def test_an_old_failure_beside_the_new_test_is_not_repeated_either(shop):
    _, runs = shop.verify(shop.branch(FIX.replace("test_cart.py", "test_a_mail.py")))
    assert runs[-3:] == ["mail sender fix cart tax", "mail sender fix", "mail sender fix"]


@pytest.mark.parametrize("option", ["", "-x"])
@pytest.mark.parametrize("has_old_failure", [False, True])
def test_a_command_does_not_go_on_after_a_new_failure(shop, has_old_failure, option):
    if not has_old_failure:
        (shop.folder / "server").touch()
    check = f'{PYTEST} {option} && cat cart.py >> "$OUTSIDE/deployed"'
    for name in ("ann", "bob"):  # the second check knows the base's result
        report, _ = shop.verify(shop.branch(BREAK_TAX, name=name), check=check)
        assert report["outcome"] == "failed"
    assert "return 8" not in (shop.folder / "deployed").read_text()


@pytest.mark.parametrize(("slow_runs", "outcome"), [(3, "passed"), (99, "failed")])
def test_a_failure_about_time_is_repeated_more_often_and_named_as_flaky(shop, slow_runs, outcome):
    (shop.folder / "server").touch()
    test = f"""
import os
def test_speed():
    with open(os.environ["OUTSIDE"] + "/load", "a") as load:
        load.write("x")
        seconds = 0.9 if load.tell() <= {slow_runs} else 0.1
    assert seconds < 0.5
"""
    (shop.folder / "test_speed.py").write_text(test)
    report, _ = shop.verify(shop.branch("cp ../test_speed.py ."))
    assert report["outcome"] == outcome
    assert statuses(report)["test_speed"] == ("flaky" if outcome == "passed" else "fails")
