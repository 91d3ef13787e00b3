"""`init` writes the recipe into the repository, which then owns it."""

import tomllib

import pytest

from checking.detect.projects import SHOP
from cli.in_process import Keyboard
from postroom.checking.recipes.project import FILE
from postroom.core.settings import Runner
from postroom.unattended.onboarding.sharing import recipe_of
from postroom.unattended.runners.configuration.gaps import find_gaps
from standins.forges.driver import git

WRITE = ("--no-trial", "--no-sandbox", "--write-recipe")


def test_the_file_replaces_the_runners_copy_once_it_is_on_the_base(begin, github, tmp_path):
    shop = tmp_path / "shop"
    output, _ = begin(SHOP, "--no-sandbox", "--no-trial")
    assert "postroom init --update --write-recipe" in output
    assert git(shop, "status", "--porcelain") == ""

    output, runner = begin({}, "--update", "--write-recipe")
    text = (shop / FILE).read_text()
    assert tomllib.loads(text) == {"setup": "", "check": "make test"}
    assert recipe_of(Runner(**runner)).summary == "make test"

    github.commit("main", {FILE: text.replace("make test", "make -s test")})
    git(shop, "fetch", "--quiet")
    assert recipe_of(Runner(**runner)).summary == "make -s test"
    assert find_gaps(Runner(**runner), tmp_path / "d") == []
    _, runner = begin({}, "--update")
    assert not runner.keys() & {"setup", "check", "provisional"}


def test_a_colleague_gets_no_copy_and_an_override_is_shown(begin, tmp_path):
    files = SHOP | {FILE: 'setup = ""\ncheck = "make test"\nleft_out = { e2e = "slow" }'}
    output, runner = begin(files, "--no-sandbox")
    assert not runner.keys() & {"setup", "check", "left_out", "provisional"}
    assert "--write-recipe" not in output
    assert "Looking for checks" not in output
    _, runner = begin({}, "--update", "--no-trial", "--check", "make mine")
    assert recipe_of(Runner(**runner)).summary == "make mine"
    [gap] = find_gaps(Runner(**runner), tmp_path / "d")
    assert f"override check, left_out in {FILE}" in gap.what


@pytest.mark.parametrize("answer", ["y", "n"])
def test_a_person_sees_the_file_and_is_asked(init, tmp_path, answer):
    shop = tmp_path / "shop"
    git(tmp_path, "init", "--quiet", shop)
    git(shop, "commit", "--quiet", "--allow-empty", "-m", "Begin")
    flags = ("--no-service", "--no-sandbox", "--no-trial", "--program", "fixer", "--check", "make")
    _, output = init(shop, *flags, typed=Keyboard(f"y\n{answer}\n"))
    assert 'check = "make" Write .postroom.toml into your clone?' in output
    assert (shop / FILE).exists() == (answer == "y")


def test_uncommitted_edits_are_never_lost(begin, tmp_path):
    begin(SHOP | {FILE: 'check = "make old"\n'}, "--no-trial", "--no-sandbox")
    file = tmp_path / "shop" / FILE
    for text in ('check = "make mine"\n', "check = "):
        file.write_text(text)
        output, runner = begin({}, "--update", *WRITE, "--check", "make new")
        assert f"{FILE} was not written" in output
        assert file.read_text() == text
        assert runner["check"] == "make new"
    file.write_bytes(b'check = "make old"  # mine\r\nci = true\r\n')
    for command in ("make new", "make newer"):
        output, _ = begin({}, "--update", *WRITE, "--check", command)
        assert f'check = "{command}"  # mine\r\nci = true\r\n'.encode() in file.read_bytes()


@pytest.mark.parametrize(
    ("check", "reason"),
    [
        ("make KEY={token}", "the value of"),
        ("API_TOKEN=Tr0ub4dor make", "what looks like a secret"),
        ("psql postgres://shop:Tr0ub4dor@db/shop", "what looks like a secret"),
        ("{home}/missing/pytest", "the path"),
        ("PATH=$PATH:{outside} make", "the path"),
        ("API_TOKEN=Pub1icValue /bin/sh ./ci/test >/dev/null", ""),
    ],
)
def test_no_secret_and_no_path_of_this_machine_is_written(begin, github, tmp_path, check, reason):
    check = check.format(token=github.tokens["bot"], home=tmp_path, outside=tmp_path.parent)
    output, _ = begin({"README": "Pub1icValue"}, *WRITE, "--check", check)
    assert (tmp_path / "shop" / FILE).exists() == (not reason)
    assert (f"`check` has {reason}" in output) == bool(reason)
