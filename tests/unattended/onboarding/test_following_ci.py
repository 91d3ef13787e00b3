"""After `init`, CI changes: the recipe is proved again, and `init --update` follows."""

import json
import re
import sys
import tomllib

import pytest

from checking.detect.projects import WORKFLOW
from postroom.checking.recipes.project import FILE
from postroom.core.request import call
from postroom.core.settings import Runner
from postroom.unattended.onboarding.sharing import recipe_of
from postroom.unattended.runners.configuration.gaps import find_gaps
from postroom.unattended.runners.rechecks import reproving
from processes import wait_until
from requirements import require
from standins.forges.driver import git

RUN = f"{sys.executable} -B -m unittest tests/test_cart.py"
TEST = "import os, socket, unittest, cart\nclass Cart(unittest.TestCase):\n    def test_total(self): {}\n"
RECIPE = f"""\
[[checks]]
name = "ours"  # by the shop team
command = "POSTROOM_OUTPUT={{report}} {RUN} -v"
environment = {{ MINE = "1" }}
"""


def workflow(*commands, checkout="v4", **job):
    steps = [{"uses": f"actions/checkout@{checkout}"}, *({"run": command} for command in commands or [RUN])]
    return {WORKFLOW: json.dumps({"on": "push", "jobs": {"test": {"steps": steps, **job}}})}


SHOP = {"cart.py": "def total():\n    return 0\n", "tests/test_cart.py": TEST.format("cart.total()")} | workflow()
FOLDER = {"integration/test_total.py": TEST.format("assert cart.total() == 0")}
STRICT = TEST.format("assert cart.total() == 0 or 'STRICT' not in os.environ")
WITH_REDIS = TEST.format("socket.create_connection(('127.0.0.1', 6379)).close(); assert cart.total() == 0")
CHANGES = {
    "integration": FOLDER | workflow(f"{RUN} integration/test_total.py"),
    "test_total.py": FOLDER | workflow(RUN, RUN.replace("tests/test_cart", "integration/test_total")),
    "STRICT": {"tests/test_cart.py": STRICT} | workflow(env={"STRICT": "1"}),
    "redis": {"tests/test_cart.py": WITH_REDIS} | workflow(services={"cache": {"image": "redis:7"}}),
}


@pytest.fixture
def connect(begin, github, tmp_path):
    """Set the shop up with a recipe that a person has written, and that records today's CI."""

    def run(place, sandbox):
        _, runner = begin(SHOP, "--no-trial", "--setup", "", "--check", "", "--program", "fixer", sandbox)
        tree = git(tmp_path / "shop", "rev-parse", "HEAD:.github/workflows")[:12]
        recipe = f'from_ci = {{ ".github/workflows" = "{tree}" }}\n{RECIPE}'
        if place == "file":
            github.commit("main", {FILE: recipe})
            recipe = ""
        settings = tmp_path / "d/postroom.toml"
        text = settings.read_text().replace('setup = ""\n', "").replace('check = ""\n', "")
        settings.write_text(text.replace("[[source]]", recipe.replace("[[checks", "[[runner.checks") + "[[source]]"))
        return runner["name"]

    return run


@pytest.fixture
def change(github, tmp_path):
    def commit(files):
        github.commit("main", files)
        git(tmp_path / "shop", "pull", "--quiet")

    return commit


def gaps(tmp_path):
    [runner] = tomllib.loads((tmp_path / "d/postroom.toml").read_text())["runner"]
    return " ".join(f"{gap.what}: {gap.fix}" for gap in find_gaps(Runner(**runner), tmp_path / "d"))


@pytest.mark.parametrize(
    ("gain", "place"),
    [
        ("STRICT", "file"),
        pytest.param("integration", "settings", marks=pytest.mark.matrix),
        pytest.param("test_total.py", "file", marks=pytest.mark.matrix),
        pytest.param("redis", "settings", marks=pytest.mark.matrix),
    ],
)
def test_update_follows_ci_and_then_broken_code_fails(connect, change, begin, init, tmp_path, gain, place):
    require("bwrap")
    if gain == "redis":
        require("redis-server")
    shop = tmp_path / "shop"
    name = connect(place, "--sandbox")
    change(CHANGES[gain])
    assert "have not been tried against it yet" in gaps(tmp_path)
    init(shop, "try", name, name="runner")
    assert gain in gaps(tmp_path)
    assert "postroom init --update" in gaps(tmp_path)

    output, runner = begin({}, "--update", "--write-recipe" if place == "file" else "--no-write-recipe")
    assert "Looking for checks" not in output
    assert "CI has changed" not in gaps(tmp_path)
    check = recipe_of(Runner(**runner)).written.checks[0]
    assert check.name == "ours"
    assert check.environment["MINE"] == "1"
    if place == "file":
        text = (shop / FILE).read_text()
        assert 'name = "ours"  # by the shop team' in text
        git(shop, "checkout", FILE)
        change({FILE: text})
    assert gaps(tmp_path) == ""

    (shop / "cart.py").write_text("def total():\n    return 1\n")
    code, output = init(shop, name="verify")
    assert code == 1, output
    assert re.search(r"❌ .*test_total\S* fails", output)


@pytest.mark.matrix
def test_a_plain_check_in_the_file_becomes_a_list_without_repeating_its_setup(begin, change, tmp_path):
    require("bwrap")
    file = tmp_path / "shop" / FILE
    begin(SHOP | {FILE: f'setup = "true"\ncheck = "{RUN}"\n'}, "--sandbox", "--write-recipe")
    text = file.read_text()
    git(file.parent, "checkout", FILE)
    change({FILE: text} | CHANGES["STRICT"])
    _, runner = begin({}, "--update")
    project = recipe_of(Runner(**runner)).written
    assert not project.setup
    assert project.checks[0].setup == "true"
    assert project.checks[0].environment == {"STRICT": "1"}
    assert file.read_text() == text
    assert "--write-recipe" in gaps(tmp_path)


def test_verify_compares_the_recipe_once_and_its_report_says_what_is_missing(connect, change, init, tmp_path):
    connect("file", "--no-sandbox")
    change(CHANGES["STRICT"])
    (tmp_path / "shop/README").write_text("Shop")
    for is_first in (True, False):
        _, output = init(tmp_path / "shop", "--no-sandbox", name="verify")
        assert ("Running setup" in output) == is_first
        assert "the checks no longer match it; to update them, run postroom init --update" in output


@pytest.mark.matrix
def test_an_update_that_cannot_follow_keeps_the_warning(connect, change, begin, tmp_path):
    connect("settings", "--no-sandbox")
    change(CHANGES["STRICT"])
    output, _ = begin({}, "--update")
    assert "run init without --yes" in output
    assert "CI has changed" in gaps(tmp_path)


@pytest.mark.matrix
def test_the_daemon_proves_each_change_once(connect, github, daemon, init, monkeypatch, tmp_path):
    monkeypatch.setattr(reproving, "FIRST_WAIT_S", 0)
    monkeypatch.setattr(reproving, "INTERVAL_S", 0.2)
    name = connect("settings", "--no-sandbox")
    proof = tmp_path / f"d/proofs/{name}.json"
    with daemon():
        github.commit("main", CHANGES["STRICT"])
        wait_until(lambda: "the variable STRICT" in str(call("GET", "/v1/runners")))
        proved_at = proof.stat().st_mtime_ns
        _, output = init(tmp_path / "shop", "Fix it", name="do")
        assert "the checks no longer match it" in github.pulls()[0].body, output
        assert proof.stat().st_mtime_ns == proved_at

        github.commit("main", workflow(checkout="v5"))
        wait_until(lambda: "CI has changed" not in str(call("GET", "/v1/runners")))
