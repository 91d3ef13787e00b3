"""What stays in the check workspace from one tree to the next, and what does not."""

import os
import sys
from dataclasses import replace

import pytest

from postroom.checking.change.verification import open_verifier
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import Environment, SandboxConfig
from postroom.sandbox.model import Interrupted, Log
from requirements import require
from unattended.runners.repositories import sh

INSTALL = "mkdir -p env; for name in $(cat requirements.txt); do echo ok > env/$name; done"
LIST = "find . -path ./.git -prune -o -print | sort | xargs"


class Steps(Log):
    def __init__(self):
        self.names = []

    def announce(self, step):
        self.names.append(step)

    def begin(self, step, script):
        self.names.append(step)


class Slot:
    """A repository and its check workspace. The smallest of wrappers gives commands the workspace's home."""

    def __init__(self, root):
        self.root = root
        self.shop = root / "shop"
        self.log = Steps()
        self.isolation = {"wrapper": ["env", "HOME={state}"]}
        sh(root, "git init -qb main shop; cd shop; mkdir src; echo cart > cart; echo a b > requirements.txt")
        sh(self.shop, "git add .; commit src/code")

    def check(self, command, setup=INSTALL, *, change=":", stop=lambda: None, base=None, **settings):
        """Commit a change, and check it with new objects, as a new run would. By default it counts as merged."""
        commit = sh(self.shop, f"{change}; git add -A; git commit --allow-empty -qm x; git rev-parse HEAD").split()[-1]
        config = SandboxConfig(data=f"{self.root}/data", repository=str(self.shop), **self.isolation, **settings)
        recipe = Recipe.of(Project(setup=setup, check=command))
        environment = Environment(variables=os.environ | {"HOME": f"{self.root}/home"}, secrets={})
        with open_verifier(config, recipe, base=base or commit, environment=environment, log=self.log) as verifier:
            self.folder = verifier.shell.isolation.home.parent
            verifier = replace(verifier, shell=replace(verifier.shell, interruption=stop))
            if base:
                verifier.warm_caches(base)
            [result] = verifier.run(commit).results.values()
        return result.command.tail if result.has_passed else f"{result.step} failed: {result.command.tail}"

    @property
    def setups(self):
        return self.log.names.count("setup")


@pytest.fixture
def slot(tmp_path):
    return Slot(tmp_path)


@pytest.fixture
def in_sandbox(slot):
    require("bwrap")
    slot.isolation = {"sandbox": True}


FRESH = ". ./cart ./env ./env/a ./env/b ./requirements.txt ./src ./src/code"


@pytest.mark.usefixtures("in_sandbox")
def test_what_a_check_leaves_is_gone_and_setup_is_not_repeated(slot):
    slot.check("mkdir -p out/empty ~/.cache/pip ~/.local; touch env/c src/junk ~/.cache/pip/wheel ~/.local/junk")
    slot.check("echo tarc > cart; touch -r requirements.txt cart; rm -r src; ln -s /tmp src; git config x.y z")
    assert slot.check(f"{LIST}; cat cart; git status -s; git config x.y; ls -A ~/.cache/pip; test ! -e ~/.local") == (
        f"{FRESH}\ncart\n?? env/\nwheel"
    )
    assert slot.setups == 1


def test_files_folders_and_links_take_each_others_places(slot):
    before = slot.check(LIST, setup="")
    moved = "git rm -qr src cart; mkdir -p cart/in; touch cart/in/x; ln -s cart src"
    after = slot.check(f"{LIST}; git status -s", setup="", change=moved)
    assert after == ". ./cart ./cart/in ./cart/in/x ./requirements.txt ./src"
    assert slot.check(LIST, setup="", change="git revert -n HEAD") == before


@pytest.mark.parametrize(
    "damage",
    ["echo no > env/a", "rm env/a", "cp -p env/a old; echo no > env/a; touch -r old env/a", "echo no > ~/tool"],
)
def test_setup_is_repeated_if_a_check_has_changed_its_work(slot, damage):
    setup = f"{INSTALL}; echo ok > ~/tool"
    slot.check(damage, setup)
    assert (slot.check("cat env/a ~/tool", setup), slot.setups) == ("ok\nok", 2)


def test_setup_starts_from_empty_when_a_manifest_changes(slot):
    slot.check(":")
    assert slot.check("ls env", change="echo a > requirements.txt") == "a"
    assert "running setup again, since 'requirements.txt' has changed" in slot.log.names
    assert (slot.check("cat env/a", change="mkdir env; echo mine > env/a"), slot.setups) == ("ok", 3)


def test_a_setup_that_builds_follows_the_sources_that_it_reads(slot):
    setup = "cp -r src out"
    slot.check(":", setup)
    assert (slot.check("cat out/code", setup, change="echo new > cart; touch test_new.py"), slot.setups) == (
        "src/code",
        1,
    )
    assert slot.check("cat out/code", setup, change="echo new > src/code") == "new"
    assert slot.check("ls out | xargs", setup, change="touch src/more") == "code more"
    assert slot.check("ls out", setup, change="rm src/code") == "more"


def test_a_setup_that_looks_for_packages_follows_the_folders(slot):
    setup = 'test "$(echo */)" = src/'
    slot.check(":", setup)
    assert slot.check("echo fine", setup, change="mkdir other; touch other/code") == "setup failed: "


@pytest.mark.parametrize(
    ("script", "change", "expected"),
    [
        ("ls src", "touch src/new", "code new"),
        ("ls src", "touch src/test_new.py", "code test_new.py"),
        ("ls src", "mv src/code src/renamed", "renamed"),
        ("test ! -e src/new || echo found", "touch src/new", "found"),
        ("test ! -x src/code || echo executable", "chmod +x src/code", "executable"),
        ("echo tests/*", "mkdir tests; touch tests/test_new.py", "tests/test_new.py"),
        ("test ! -e conftest.py || echo found", "touch conftest.py", "found"),
        ("git ls-files src", "touch src/test_new.py", "src/code src/test_new.py"),
        ("git show HEAD:src/code", "echo new > src/code", "new"),
    ],
)
def test_setup_runs_again_if_it_may_have_seen_the_change(slot, script, change, expected):
    setup = "sh install > index"
    slot.check(":", setup, change=f"echo '{script}' > install")
    assert slot.check("xargs < index", setup, change=change) == expected


def test_a_failed_or_interrupted_setup_is_not_built_on(slot):
    setup = f"test ! -e half && touch half && test -e {slot.root}/data/shared/online"
    assert slot.check(":", setup) == "setup failed: "
    with pytest.raises(Interrupted):
        slot.check(
            ":", f"{setup}; touch begun; sleep 60", stop=lambda: any(slot.folder.glob("checkout/*/begun")) and "stop"
        )
    (slot.root / "data/shared/online").touch()
    assert slot.check("echo fine", setup) == "fine"


@pytest.mark.parametrize(
    "damage", ["rm -r checkout", "rm -r indexes", "echo x > state.json", 'rm -r "$PWD"', "rm -r git"]
)
def test_a_damaged_workspace_is_made_again(slot, damage):
    slot.check(":")
    sh(slot.folder, damage)
    assert slot.check(f"{LIST}; git diff --quiet HEAD", change="echo new > cart") == FRESH


def test_a_workspace_that_is_deleted_during_the_check_is_made_again(slot):
    slot.check(":")
    delete_once = f"test -e {slot.root}/deleted || {{ touch {slot.root}/deleted; rm -r {slot.folder}; }}"
    assert slot.check(f"{delete_once}; cat cart") == "cart"


@pytest.mark.usefixtures("in_sandbox")
@pytest.mark.parametrize("accident", ["echo No space left on device; exit 1", "kill -9 $$"])
def test_a_full_workspace_or_a_killed_setup_gets_a_second_try(slot, accident):
    slot.check("mkdir -p ~/.cache/pip; touch ~/.cache/pip/huge")
    assert slot.check("echo fine", f"if test -e ~/.cache/pip/huge; then {accident}; fi") == "fine"


@pytest.mark.usefixtures("in_sandbox")
def test_copies_and_submodules_are_there_and_follow_their_sources(slot):
    sh(slot.root, "git init -qb main lib; cd lib; commit code; cd ../shop; git submodule add ../lib")
    sh(slot.shop, "echo .env > .gitignore; echo 1 > .env")
    assert slot.check("cat .env lib/code; echo x | tee .env > lib/code", copy=[".env"]) == "1\ncode"
    assert slot.check("cat .env lib/code", copy=[".env"]) == "1\ncode"
    assert slot.check("cat .env lib/code", copy=[".env"], change="echo 22 > .env") == "22\ncode"
    assert slot.check("cat lib/code", copy=[".env"], change="(cd lib; commit code new)") == "new"


def test_cargo_keeps_its_dependencies_and_forgets_the_project(slot):
    id = "0123456789abcdef"
    made = f"deps/libserde-{id}.rlib .fingerprint/serde-{id}/x .fingerprint/shop-{id}/x shop"
    build = f"for each in {made}; do mkdir -p target/debug/$(dirname $each); touch target/debug/$each; done"
    slot.check(build, "", change="""echo 'name = "shop"' > Cargo.toml""")
    assert slot.check("cd target/debug; find * .f* -type f | xargs", "") == " ".join(made.split()[:2])


@pytest.mark.parametrize("cache", ["~/.cache/huggingface", "target/debug/deps"])
@pytest.mark.parametrize(
    "damage", ["echo branch > new", "echo branch > model", "rm model; mkfifo model", 'rm -r "$PWD"; ln -s ~ "$PWD"']
)
def test_only_what_the_base_writes_into_a_cache_reaches_other_changes(slot, cache, damage):
    slot.check(f"mkdir -p {cache}; echo base > {cache}/model", change="touch Cargo.toml")
    base = sh(slot.shop, "git rev-parse HEAD")
    assert slot.check(f"cd {cache} && {damage}", change="echo one > cart", base=base) == ""
    assert slot.check(f"cd {cache}; test -f model && cat *", change="echo two > cart", base=base) == "base"
    assert slot.setups == 1


def test_what_the_setup_of_a_change_downloads_lasts_as_long_as_that_setup(slot):
    setup = "mkdir -p ~/.npm; for name in $(cat requirements.txt); do touch ~/.npm/$name; done"
    slot.check(":", setup)
    base = sh(slot.shop, "git rev-parse HEAD")
    slot.check("touch ~/.npm/junk", setup, change="echo c > requirements.txt", base=base)
    assert slot.check("ls ~/.npm | xargs; rm ~/.npm/c", setup, change="echo new > cart", base=base) == "a b c"
    assert slot.setups == 2
    assert slot.check("ls ~/.npm | xargs", setup, base=base) == "a b c"
    assert slot.check("ls ~/.npm | xargs", setup, change="echo d > requirements.txt", base=base) == "a b d"


def test_a_setup_takes_its_downloads_when_it_becomes_the_spare_and_back(slot):
    setup = "for name in $(cat requirements.txt); do mkdir -p ~/.npm/$name; touch ~/.npm/$name/x; done"
    look = "cd ~/.npm; echo */x"
    slot.check(":", setup)
    base = sh(slot.shop, "git rev-parse HEAD")
    for _ in range(2):
        assert slot.check(look, setup, change="echo c > requirements.txt", base=base) == "a/x b/x c/x"
        assert slot.check(look, setup, change="echo a b > requirements.txt", base=base) == "a/x b/x"
    assert slot.setups == 2


@pytest.mark.usefixtures("in_sandbox")
def test_asking_git_for_the_version_reads_no_file(slot):
    installer = "echo 'git describe --always --dirty' > pip; chmod +x pip"
    slot.check(":", "./pip install", change=installer)
    slot.check(":", "./pip install", change="echo new > cart")
    assert slot.setups == 1


def test_a_worktree_uses_the_setup_of_its_clone(slot):
    slot.check(":")
    sh(slot.shop, "git worktree add ../other")
    slot.shop = slot.root / "other"
    assert slot.check("cat cart", change="echo new > cart") == "new"
    assert slot.setups == 1


def test_only_the_bytecode_of_the_base_is_kept(slot):
    setup = "mkdir -p env/site-packages/tax"
    bytecode = "env/site-packages/tax/__pycache__"
    slot.check(f"mkdir {bytecode}; touch {bytecode}/kept.pyc {bytecode}/changed.pyc", setup)
    base = sh(slot.shop, "git rev-parse HEAD")
    slot.check(f"echo branch | tee {bytecode}/new.pyc {bytecode}/changed.pyc", setup, base=base)
    assert slot.check(f"ls {bytecode}", setup, base=base) == "kept.pyc"
    assert slot.setups == 1


def test_the_base_is_checked_to_fill_a_cache_that_changes_have_missed(slot):
    check = "test -e ~/go/pkg/big || { echo download; mkdir -p ~/go/pkg; truncate -s 11M ~/go/pkg/big; }"
    base = sh(slot.shop, "git rev-parse HEAD")
    outputs = [slot.check(check, base=base) for _ in range(4)]
    assert outputs == ["download", "download", "", ""]
    assert slot.log.names.count("check on the base, to fill the caches") == 1


VENV = f"{sys.executable} -m venv --without-pip .venv"
PACKAGES = '$(python -c "import site; print(*site.getsitepackages()[:1])")'


@pytest.mark.parametrize("is_sandboxed", [True, False])
def test_the_virtual_environment_works_and_is_in_no_linters_way(slot, is_sandboxed):
    if is_sandboxed:
        require("bwrap")
    slot.isolation = {"sandbox": is_sandboxed}
    setup = f"{VENV} && . .venv/bin/activate && echo 'print(1)' > {PACKAGES}/library.py"
    look = "python -m library; .venv/bin/python -m library; find . -name '*.py'; git status --short"
    assert slot.check(f"{look}; touch {PACKAGES}/junk.py", setup, change="echo .venv/ > .gitignore") == "1\n1"
    assert slot.check(f"test ! -e {PACKAGES}/junk.py && echo 'print(2)' > {PACKAGES}/library.py", setup) == ""
    assert slot.setups == 1
    assert slot.check(look, setup) == "1\n1"


@pytest.mark.parametrize("command", [VENV, "sh make-environment"])
def test_a_check_may_make_the_virtual_environment_again(slot, command):
    slot.isolation = {}
    change = ":" if command == VENV else f"echo '{VENV}' > make-environment"
    assert slot.check(command, VENV, change=change) == ""
