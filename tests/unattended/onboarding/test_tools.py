"""`init` downloads tools only after consent, and names programs that do not start."""

import pytest

from postroom.checking.recipes.recipe import Recipe
from postroom.core.checks import Check
from postroom.core.settings import Runner
from postroom.unattended.onboarding.startup import find_browser_obstacle
from postroom.unattended.onboarding.tools import describe_dropped
from requirements import require
from sandbox.support import write_script
from standins.conda_channel import CondaChannel

PROJECT = {".postroom.toml": '[[checks]]\ncommand = "pear"\ntools = { pear = "1" }\n'}


@pytest.fixture
def mirror(tmp_path):
    channel = CondaChannel(tmp_path / "mirror")
    channel.add("pear", "1.2")
    return channel.variables


@pytest.mark.parametrize("flag", ["--install-tools", "--ask-agent"])
def test_yes_alone_downloads_nothing_and_names_the_flag(begin, mirror, tmp_path, flag):
    output, runner = begin(PROJECT, "--no-sandbox", **mirror)
    assert "--install-tools" in output
    assert "install_tools" not in runner
    assert not (tmp_path / "d/tools").exists()

    output, runner = begin({}, "--update", flag, **mirror)
    assert "download pear 1 from conda-forge" in output
    assert "from conda-forge: pear 1.2" in output
    assert runner["install_tools"]


def test_verify_downloads_only_with_the_flag(github, init, mirror, tmp_path):
    github.commit("main", PROJECT)
    shop = github.clone(tmp_path / "shop")
    (shop / "basket").write_text("pears")
    code, output = init(shop, "--no-sandbox", name="verify", **mirror)
    assert code == 3
    assert "postroom verify --install-tools" in output
    code, output = init(shop, "--no-sandbox", "--install-tools", name="verify", **mirror)
    assert code == 0, output


def test_a_version_that_new_checks_lack_is_named():
    before = Recipe([Check(tools={"node": "22", "python": "3.12"})])
    [note] = describe_dropped(before, Recipe([Check(tools={"python": "3.12"})]))
    assert "node 22" in note


@pytest.mark.parametrize(
    ("script", "flag", "message"),
    [
        ("echo no module >&2; exit 1", "--sandbox", "codex does not start in the sandbox (no module)"),
        ("test $1 = --version || ! echo bwrap: denied", "--no-sandbox", "own sandbox does not start (bwrap: denied)"),
    ],
)
def test_an_agent_program_that_cannot_work_is_named(begin, init, tmp_path, script, flag, message):
    require("bwrap")
    write_script(tmp_path / "bin/codex", script)
    output, _ = begin({"cart": ""}, "--no-trial", "--program=codex", flag)
    assert message in output
    _, output = init(tmp_path, name="doctor")
    assert message in output


def test_one_browser_has_to_start_in_the_sandbox(tmp_path):
    require("bwrap")
    path = {"PATH": str(tmp_path / "bin")}
    runner = Runner(name="a", queues=["a"], program="sh", repository=tmp_path / "shop", sandbox=True, environment=path)
    write_script(tmp_path / "bin/chromium", "echo cannot reach snapd >&2; exit 1")
    assert "does not start in the sandbox (cannot reach snapd)" in find_browser_obstacle(runner, tmp_path / "d")
    write_script(tmp_path / "bin/google-chrome", "echo 140")
    assert not find_browser_obstacle(runner, tmp_path / "d")
