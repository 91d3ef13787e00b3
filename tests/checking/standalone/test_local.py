"""`postroom verify --local`, with real environments."""

import errno
import hashlib
import json
import os
import socket
import subprocess
import sys

import pytest

from checking.watching import node_projects
from checking.watching.listeners import listening
from cli.in_process import invoke
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.standalone.local_recipe import choose_recipe
from postroom.provisioning import installed
from postroom.provisioning.relocation import Relocation
from requirements import require
from unattended.runners.repositories import sh

PACKAGES = f"lib/python3.{sys.version_info.minor}/site-packages"
TEST = "import unittest\nfrom cart import total\nclass Cart(unittest.TestCase):\n    def test_old(self): total([1])\n"
NEW_TEST = "    def test_empty(self): self.assertEqual(total([]), 0)\n"
FIXED = "def total(prices):\n    return sum(prices)\n"
UNITTEST = "python -m unittest"
PROOF = "test_empty fails without the fix"


def make_environment(folder, *, editable):
    sh(folder.parent, f"'{sys.executable}' -m venv --without-pip '{folder}'")
    if editable:
        (folder / PACKAGES / "cart.pth").write_text(f"{editable}\n")


def make_project(clone):
    """Return a clone on its default branch, with a fix and its test that are not committed."""
    (clone / "src").mkdir(parents=True)
    (clone / "src/cart.py").write_text("def total(prices):\n    return sum(prices[1:], prices[0])\n")
    (clone / "test_cart.py").write_text(TEST)
    (clone / ".gitignore").write_text(".venv\ndata\nnode_modules\ndist\n")
    sh(clone, "git init -qb main; git add .; git commit -m Start")
    (clone / "src/cart.py").write_text(FIXED)
    (clone / "test_cart.py").write_text(TEST + NEW_TEST)
    return clone


@pytest.fixture
def clone(tmp_path):
    clone = make_project(tmp_path / "my shop")
    make_environment(clone / ".venv", editable=clone / "src")
    return clone


@pytest.fixture
def web(tmp_path):
    web = tmp_path / "web"
    sh(tmp_path, "git init -qb main web; cd web; commit .gitignore dist; commit package.json {}")
    sh(web, "commit rate.js 'module.exports = () => 5'")
    require("npm")
    return web


@pytest.fixture
def local(clone, variables):
    def run(*words, folder=clone, **more):
        others = {name: value for name, value in variables.items() if name != "VIRTUAL_ENV"}
        return invoke("verify", "--local", *words, variables=others | more, folder=folder)

    return run


def digest_of(folder):
    files = {}
    for path in folder.rglob("*"):
        content = os.readlink(path).encode() if path.is_symlink() else path.is_file() and path.read_bytes()
        files[str(path)] = content and hashlib.sha256(content).hexdigest()
    return files


def test_uncommitted_work_is_checked_with_the_manifests_command_and_the_clone_stays_as_it_is(clone, local):
    before = digest_of(clone)
    result = local("--strict")
    assert result.returncode == 0, result.stderr
    assert "python3 -m unittest" in result.stderr
    assert "shop/.venv/bin/python3" in result.stderr
    head = sh(clone, "git rev-parse HEAD")[:7]
    assert f"at {head} plus uncommitted work, with the installed environment" in result.stdout
    assert PROOF in result.stdout
    assert "Tests cover 1 of 1 changed line" in result.stdout
    assert digest_of(clone) == before


def test_a_second_call_sees_edits_and_packages_and_remembers_the_command(clone, local):
    assert local("--check", f"python -c 'import cart' && {UNITTEST}").returncode == 0
    assert local("--check", "pytset").returncode == 3
    (clone / "src/cart.py").write_text(f"import tax\n{FIXED}")
    assert local().returncode == 1
    (clone / ".venv" / PACKAGES / "tax.py").touch()
    assert "import cart" in local().stdout
    (clone / ".venv" / PACKAGES / "tax.py").unlink()
    assert local().returncode == 1


def test_a_server_of_another_worktree_is_named_also_if_the_tests_fail(clone, local, tmp_path):
    sh(clone, "git worktree add -q ../bob")
    with listening(tmp_path / "bob") as port:
        probe = f"    def test_served(self): assert __import__('socket').socket().connect_ex(('localhost', {port}))\n"
        (clone / "test_cart.py").write_text(TEST + probe)
        result = local("--check", UNITTEST)
    assert result.returncode == 1
    assert f"⚠️ The tests talked to a server that runs the code in {tmp_path}/bob (port {port})" in result.stdout


def test_no_run_meets_what_another_has_written_and_git_does_not_lead_back(clone, local):
    (clone / "data").mkdir()
    (clone / "data/count").write_text("1")
    sh(clone, "git remote add origin ../elsewhere")
    before = digest_of(clone)
    traces = 'grep -x 1 data/count && echo 2 > data/count && mkdir out && git tag mine && test -z "$(git remote)"'
    result = local("--check", f"{traces} && {UNITTEST}", GIT_INDEX_FILE=str(clone / ".git/index"))
    assert PROOF in result.stdout, result.stderr
    assert digest_of(clone) == before


def test_an_environment_outside_the_clone_runs_the_copy_and_is_not_written(tmp_path, local):
    clone = make_project(tmp_path / "shop")
    environment = tmp_path / "shop-env"
    make_environment(environment, editable=clone / "src")
    (environment / PACKAGES / "tax.py").touch()
    before = digest_of(environment)
    active = {"VIRTUAL_ENV": str(environment), "PATH": f"{environment}/bin:{os.environ['PATH']}"}
    result = local("--check", f"python -c 'import tax' && {UNITTEST}", folder=clone, **active)
    assert PROOF in result.stdout, result.stderr
    assert digest_of(environment) == before

    result = local("--check", f"echo $PWD/src > {environment}/{PACKAGES}/cart.pth", folder=clone, **active)
    assert "a check has installed its copy of the project into your environment" in result.stderr


def test_meson_python_is_pointed_at_the_build_folder_of_the_copy(tmp_path, clone, local):
    environment = (clone / ".venv").rename(tmp_path / "environment")
    finder = f"class Finder:\n    _build_path = '{clone}/dist'\n    def find_spec(*_): pass\n"
    (environment / PACKAGES / "editable.py").write_text(f"import sys\n{finder}sys.meta_path.append(hook := Finder())")
    (environment / PACKAGES / "editable.pth").write_text("import editable\n")
    sh(clone, "mkdir dist; touch dist/build.ninja")
    build = """python -c 'import editable; open(editable.hook._build_path + "/log", "w")'"""
    assert PROOF in local("--check", f"{build} && {UNITTEST}", UV_PROJECT_ENVIRONMENT=str(environment)).stdout
    assert not (clone / "dist/log").exists()


def test_a_file_that_no_test_loads_gets_a_warning(clone, local):
    (clone / "src/tax.py").write_text("def rate():\n    return 7\n")
    assert "Not run: src/tax.py:1-2 (function rate)" in local("--check", UNITTEST).stdout


@pytest.mark.matrix
@pytest.mark.parametrize("preparation", ["true", "ln -s ../../.venv", "ln -s ../../.venv; git add -f .venv"])
def test_a_worktree_gets_the_environment_of_its_clone(clone, local, preparation):
    sh(clone, f"git stash; git worktree add -b fix data/fix; cd data/fix; git stash pop; {preparation}")
    assert PROOF in local("--check", UNITTEST, folder=clone / "data/fix").stdout


@pytest.mark.parametrize("is_current", [True, False])
def test_a_package_that_is_installed_as_a_copy_gets_no_verdict(clone, local, is_current):
    (clone / ".venv" / PACKAGES / "cart.pth").unlink()
    (clone / ".venv" / PACKAGES / "cart.py").write_text(FIXED if is_current else f"{FIXED}# older\n")
    result = local("--check", UNITTEST)
    assert result.returncode == 3
    assert "✅" not in result.stdout
    assert "pip install -e ." in result.stderr


def test_a_stale_build_gets_no_verdict_until_the_command_builds(web, local):
    test = "require('node:test')('{}', () => require('assert').equal(require('./dist/rate.js')(), {}))\n"
    (web / "rate.test.js").write_text(test.format("is seven", 7))
    sh(web, "sed -i s/5/7/ rate.js; mkdir dist; cp rate.js dist")
    assert local("--check", "node --test", folder=web).returncode == 3
    assert "is seven fails without the fix" in local("--check", "cp rate.js dist && node --test", folder=web).stdout


@pytest.mark.matrix
def test_a_proof_in_one_package_does_not_excuse_the_installed_copy_of_another(clone, local):
    sh(clone, f"mkdir rates; echo 'RATE = 7' > rates/tax.py; cp rates/tax.py .venv/{PACKAGES}")
    (clone / "test_tax.py").write_text("import tax\n")
    result = local("--check", UNITTEST)
    assert result.returncode == 3
    assert "rates/tax.py" in result.stderr
    assert PROOF in local("--check", f"cp -p rates/*.py .venv/{PACKAGES}; {UNITTEST}").stdout


@pytest.mark.matrix
def test_a_module_with_the_name_of_an_installed_one_is_no_copy(clone, local):
    sh(clone, f"mkdir src/own; cd src/own; touch __init__.py; echo 'A = 7' | tee tax.py ../../.venv/{PACKAGES}/tax.py")
    (clone / "test_tax.py").write_text("import tax, own.tax\n")
    result = local("--check", UNITTEST)
    assert PROOF in result.stdout
    assert "copy" not in result.stdout


def test_a_failure_in_an_old_copy_gets_a_remedy(clone, local):
    sh(clone, f"rm .venv/{PACKAGES}/cart.pth; git show HEAD:src/cart.py > .venv/{PACKAGES}/cart.py")
    assert "an installed copy of src/cart.py; to rule that out" in local("--check", UNITTEST).stdout


@pytest.mark.matrix
def test_a_changed_extension_gets_no_verdict_until_the_command_compiles_it(clone, local):
    require("gcc")
    build = "cc -shared -o dist/tax.so src/tax.c"
    sh(clone, f"mkdir dist; echo 'int rate() {{ return 7; }}' > src/tax.c; {build}; sed -i s/7/8/ src/tax.c")
    (clone / "test_tax.py").write_text("import ctypes\nassert ctypes.CDLL('dist/tax.so').rate()\n")
    result = local("--check", UNITTEST)
    assert result.returncode == 3
    assert "src/tax.c" in result.stderr
    assert local("--check", f"{build} && {UNITTEST}").returncode == 0


@pytest.mark.matrix
def test_a_test_of_the_source_does_not_excuse_another_of_its_old_build(web, local):
    test = "require('node:test')('is seven', () => require('assert').equal(require('{}')(), 7))\n"
    node_projects.install(web)
    build = "node_modules/.bin/esbuild rate.js --sourcemap --outdir=dist"
    (web / "source.test.js").write_text(test.format("./rate.js"))
    (web / "build.test.js").write_text(test.format("./dist/rate.js"))
    sh(web, f"sed -i s/5/7/ rate.js; {build}; cp rate.js dist/built-from")
    assert local("--check", "node --test source.test.js && node --test build.test.js", folder=web).returncode == 3
    assert local("--check", f"cmp rate.js dist/built-from || {build}; node --test", folder=web).returncode == 0


@pytest.mark.matrix
@pytest.mark.parametrize(("loaded", "exit_code"), [("./rate.js", 0), ("./dist/rate.js", 3)])
@pytest.mark.parametrize("runner", ["jest", "vitest run --globals --coverage"])
def test_a_build_counts_only_if_the_tests_load_it(web, local, runner, loaded, exit_code):
    node_projects.install(web)
    load = "require" if runner == "jest" else "await import"
    (web / "rate.test.js").write_text(f"test('loads', async () => {{ {load}('{loaded}') }})\n")
    sh(web, "mkdir dist; cp rate.js dist; echo 'exports.untested = () => 1' > tax.js")
    assert local("--check", f"node_modules/.bin/{runner}", folder=web).returncode == exit_code


def test_a_neighbour_is_found_and_a_tracked_link_does_not_lead_back(clone, local):
    sh(clone, 'mkdir ../library; touch ../library/file; ln -s "$PWD/src" link; git add link; git commit -m Link')
    before = digest_of(clone)
    assert PROOF in local("--check", f"cat ../library/file && touch link/new && {UNITTEST}").stdout
    assert digest_of(clone) == before


@pytest.mark.matrix
def test_make_repeats_only_what_depends_on_a_file_that_differs_from_the_clone(clone, local):
    rules = "data: Makefile; false\ndist/cart.py: src/cart.py; cp $< $@\n"
    (clone / "Makefile").write_text(f"test: data dist/cart.py; PYTHONPATH=dist {UNITTEST}\n{rules}")
    sh(clone, "git add Makefile; git commit -m Make; touch data; mkdir dist; make dist/cart.py")
    assert PROOF in local("--check", "make test").stdout


def test_an_inner_project_with_its_own_environment_gets_its_own_command(clone, local):
    inner = make_project(clone / "plugin")
    make_environment(inner / ".venv", editable=inner / "src")
    sh(inner, "cp src/cart.py test_cart.py .venv; git checkout .; rm -rf .git; touch requirements.txt")
    sh(inner, "git add --all; git commit -m Plugin; mv .venv/cart.py src; mv .venv/test_cart.py .")
    result = local()
    assert PROOF in result.stdout, result.stderr
    assert "plugin/.venv/bin/python3" in result.stderr


@pytest.mark.parametrize(
    ("elsewhere", "command"), [("none", "tox -e py311"), ("pytest", "PYTHONPATH=src python3 -m unittest")]
)
def test_tox_is_chosen_if_nothing_else_has_pytest(tmp_path, clone, monkeypatch, elsewhere, command):
    sh(clone, f"mkdir -p .tox/py311/bin ../bin; touch .tox/py311/bin/pytest .venv/bin/{elsewhere}")
    sh(tmp_path, "touch bin/tox; chmod +x bin/tox; ln -s $(command -v git) bin")
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    recipe = choose_recipe(Recipe([]), memory=tmp_path / "none", root=clone, changed=["src/cart.py"], dialog=None)
    assert [check.command for check in recipe.checks] == [command]


def test_a_sparse_checkout_needs_no_content_of_its_other_files(clone, local):
    sh(clone, "mkdir art; echo large > art/logo.gif; git add art; git commit -m Logo; git sparse-checkout set src")
    blob = sh(clone, "git rev-parse HEAD:art/logo.gif")
    (clone / ".git/objects" / blob[:2] / blob[2:]).unlink()
    result = local()
    assert PROOF in result.stdout, result.stderr


@pytest.mark.matrix
def test_an_old_build_that_cannot_be_ruled_out_fails_a_strict_check(web, local):
    test = "require('node:test')('is seven', () => require('assert').equal(require('./rate.js')(), 7))\n"
    (web / "rate.test.js").write_text(f"require('./dist/rate.js')\n{test}")
    sh(web, "mkdir dist; cp rate.js dist; sed -i s/5/7/ rate.js")
    result = local("--strict", "--check", "node --test", folder=web)
    assert "⚠️ Some tests may have run an old build" in result.stdout
    assert result.returncode == 1


def test_a_command_that_names_the_clone_runs_in_the_copy(clone, local):
    assert PROOF in local("--check", f"cd '{clone}' && touch trace && {UNITTEST}").stdout
    assert not (clone / "trace").exists()


@pytest.mark.matrix
@pytest.mark.parametrize("tool", ["uv", "pipenv"])
def test_an_environment_is_found_where_its_tool_has_put_it(tmp_path, clone, local, tool):
    (clone / ".venv").rename(tmp_path / "environment")
    if tool == "pipenv":
        (clone / ".venv").write_text(f"{tmp_path}/environment\n")
    variables = {"UV_PROJECT_ENVIRONMENT": f"{tmp_path}/environment"} if tool == "uv" else {}
    assert PROOF in local(**variables).stdout


def test_cargo_does_not_build_into_a_folder_outside_the_clone(tmp_path, clone, local):
    cargo = sh(clone, f"rustup which cargo || echo {require('cargo')}")
    (clone / "Cargo.toml").write_text('[package]\nname = "shop"\nversion = "0.1.0"\n')
    sh(clone, "touch src/lib.rs; git add Cargo.toml src/lib.rs; git commit -m Rust")
    variables = {"CARGO_TARGET_DIR": f"{tmp_path}/shared", "PATH": f"{os.path.dirname(cargo)}:{os.environ['PATH']}"}
    assert PROOF in local("--check", f"cargo check --offline && {UNITTEST}", **variables).stdout
    assert not (tmp_path / "shared").exists()


def test_it_works_in_an_agents_sandbox(tmp_path, clone, variables):
    (tmp_path / "scratch").mkdir()
    (clone / ".bashrc").touch()
    mounts = ["--ro-bind", "/", "/", "--dev-bind", "/dev", "/dev", "--ro-bind", tmp_path, tmp_path]
    mounts += ["--ro-bind", "/dev/null", clone / ".bashrc"]
    mounts += ["--bind", tmp_path / "scratch", tmp_path / "scratch", "--setenv", "TMPDIR", tmp_path / "scratch"]
    command = [require("bubblewrap"), *mounts, sys.executable, "-m", "postroom", "verify", "--local"]
    result = subprocess.run(command, cwd=clone, env=variables, capture_output=True, text=True, timeout=120, check=False)
    assert PROOF in result.stdout, result.stderr


def test_a_full_disk_is_named_and_relieved(tmp_path, local, monkeypatch):
    def fail(*_):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr(Relocation, "copy", fail)
    result = local()
    assert result.returncode == 3
    folder = result.stderr.partition("the disk is full, so the copy in ")[2].partition(" was removed")[0]
    assert os.listdir(folder) == []


def test_an_edit_during_the_check_does_not_reach_it(clone, local):
    sh(clone, "mkdir data; echo old > data/file; ln -s 'my shop' ../editor")
    edit = "echo new | tee data/file ../editor/data/file ../editor/src/cart.py"
    result = local("--check", f"! grep new data/file && {edit} && {UNITTEST}")
    assert PROOF in result.stdout
    assert "changed in your clone during the check: data/file" in result.stderr


def test_what_is_not_copied_is_named_when_a_check_fails(clone, local, monkeypatch):
    monkeypatch.setattr(installed, "MAX_BYTES", 1_000_000)
    sh(clone, "mkdir data dist node_modules; truncate -s 50G data/all; git worktree add dist/other")
    monkeypatch.chdir(clone)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind("node_modules/socket")
    result = local("--check", "cat data/all")
    assert "data (over the limit of" in result.stderr
    assert "dist/other (another worktree)" in result.stderr
    assert "node_modules/socket (a socket" in result.stderr


def test_a_data_folder_that_cannot_be_written_and_a_changed_manifest(tmp_path, clone, local, monkeypatch):
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    (clone / "requirements.txt").write_text("tax\n")
    result = local("--check", UNITTEST, "--json", POSTROOM_DATA="/proc/postroom")
    kinds = [finding["kind"] for finding in json.loads(result.stdout)["findings"]]
    assert "installed_may_be_old" in kinds
    assert "clean_checkout" not in kinds
    assert (tmp_path / f"postroom-local-{os.getuid()}").stat().st_mode & 0o777 == 0o700


@pytest.mark.parametrize("words", [["main"], ["--setup", "true"], ["--review"]])
def test_other_peoples_code_and_installing_are_refused(local, words):
    result = local(*words)
    assert result.returncode == 2
    assert "--local takes no" in result.stderr


def test_a_test_that_has_passed_on_the_base_is_no_old_failure(local, clone, tmp_path):
    database = tmp_path / "database"
    database.touch()
    (clone / "test_cart.py").write_text(f"{TEST}    def test_stored(self): open({str(database)!r}).close()\n")
    assert local("--check", UNITTEST, "--base", "HEAD").returncode == 0

    sh(clone, "git commit -am Store; echo 'TAX = 1' >> src/cart.py")
    database.unlink()
    result = local("--check", UNITTEST, "--base", "HEAD", "--json")
    report = json.loads(result.stdout)
    assert result.returncode == 3
    assert report["cause"] == "shared_state"
    assert "now fails in the same way, in Cart::test_stored" in report["explanation"].splitlines()[0]
