"""For which changes the result of a setup still holds."""

import pytest

from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.workspaces.setups import reason_to_repeat, runs_only_package_managers
from postroom.git.listings import Listings
from postroom.git.repository import Git
from unattended.runners.repositories import sh

FILES = """
mkdir src tests
echo code > src/cart.py
echo test > tests/test_cart.py
echo 'cd tests; test -e test_slow.py && echo slow' > install
touch src/flags requirements.txt
"""
COMMIT = "git add -A; git commit --allow-empty -qm change; git rev-parse HEAD"


def setup_holds(recipe, listings, **arguments):
    return not reason_to_repeat(recipe, listings, **arguments)


@pytest.mark.parametrize(
    ("change", "read", "holds"),
    [
        (":", None, True),
        ("echo more >> src/cart.py", ["install"], True),
        ("echo more >> src/cart.py", ["src"], False),
        ("echo more >> src/cart.py", ["src/cart.py"], False),
        ("echo more >> src/cart.py", None, False),
        ("echo six > requirements.txt", [], False),
        ("echo : > install", [], False),
        ("echo new > src/tax.py", [], False),
        ("chmod +x src/cart.py", [], False),
        ("echo on > src/flags", [], False),
        ("echo test > test_tax.py", ["install"], True),
        ("echo test > tests/test_tax.py", ["install"], False),
        ("echo test > tests/test_tax.py", ["tests"], False),
        ("echo test > tests/test_slow.py", ["install"], False),
        ("echo data > tests/prices.csv", [], False),
        ("mkdir tests/web; echo test > tests/web/test_tax.py", [], False),
    ],
)
def test_setup_holds_unless_it_may_have_seen_the_change(tmp_path, change, read, holds):
    old = sh(tmp_path, f"git init -q {FILES} {COMMIT}")
    new = sh(tmp_path, f"{change}; {COMMIT}")
    recipe = Recipe.of(Project(setup="sh install", check="pytest"))
    assert setup_holds(recipe, Listings(Git(tmp_path)), old=old, new=new, read=read) is holds


@pytest.mark.parametrize("is_in_script", [False, True])
@pytest.mark.parametrize(
    ("command", "change"),
    [
        ("wc -c src/* > sizes", "echo more >> src/cart.py"),
        ("perl -e 'print -s q(src/cart.py)'", "echo more >> src/cart.py"),
        ("ruby -e 'p File.size(File.join(:src.name, ARGV[0]))' $MAIN", "echo more >> src/cart.py"),
        ("node -p 'fs.existsSync(`tests/test` + `_tax.py`)'", "echo test > tests/test_tax.py"),
        ("du src > sizes", "echo more >> src/cart.py"),
        ("find src -size +1k > large", "echo more >> src/cart.py"),
        ("for part in tax; do test -e tests/test_$part.py; done", "echo test > tests/test_tax.py"),
    ],
)
def test_a_setup_that_asks_about_files_without_reading_them_runs_again(tmp_path, command, change, is_in_script):
    (tmp_path / "measure").write_text(command)
    old = sh(tmp_path, f"git init -q {FILES} {COMMIT}")
    new = sh(tmp_path, f"{change}; {COMMIT}")
    recipe = Recipe.of(Project(setup="sh measure" if is_in_script else command, check="pytest"))
    read = ["measure"] if is_in_script else []
    assert not setup_holds(recipe, Listings(Git(tmp_path)), old=old, new=new, read=read)


@pytest.mark.parametrize(
    ("setup", "holds"),
    [
        ("python3 -m venv .venv && .venv/bin/pip install -e '.[tests]'", True),
        ("npm ci", True),
        ("npx -y pnpm@10 install", True),
        ("npx -y pnpm@10 build", False),
        ("npm ci && npm run index", False),
        ("uv sync; index-files", False),
    ],
)
def test_only_a_package_manager_may_list_a_changed_file_without_running_again(tmp_path, setup, holds):
    old = sh(tmp_path, f"git init -q {FILES} {COMMIT}")
    new = sh(tmp_path, f"echo more >> src/cart.py; echo test > tests/test_tax.py; {COMMIT}")
    recipe = Recipe.of(Project(setup=setup, check="pytest"))
    assert setup_holds(recipe, Listings(Git(tmp_path)), old=old, new=new, read=["", "src"]) is holds


@pytest.mark.parametrize(
    ("setup", "files", "is_plain"),
    [
        ("pip install uv && uv sync --locked", ":", True),
        ("npm ci", """echo '{"scripts": {"test": "jest"}}' > package.json""", True),
        ("python3 -m venv .venv && . .venv/bin/activate && pip install -e .", ":", True),
        ("yarn --immutable", ":", True),
        ("yarn && yarn measure", ":", False),
        ("npm ci", """echo '{"scripts": {"postinstall": "measure"}}' > package.json""", False),
        ("pip install -e .", "touch setup.py", False),
        ("make install", ":", False),
        ("uv sync; measure", ":", False),
    ],
)
def test_a_package_manager_may_start_other_programs(tmp_path, setup, files, is_plain):
    commit = sh(tmp_path, f"git init -q {FILES} {files}; {COMMIT}")
    recipe = Recipe.of(Project(setup=setup, check="pytest"))
    assert runs_only_package_managers(recipe, Listings(Git(tmp_path)), commit) is is_plain


@pytest.mark.parametrize(
    ("setup", "added", "read", "holds"),
    [
        ("npm ci", "src/tax.js", ["", "package.json"], True),
        ("npm ci", "src/tax.js", ["src"], False),
        ("npm ci", "src/tax.js", [".git"], False),
        ("npm ci", "README.md", [""], False),
        ("echo x >> LOG", "fix.txt", [], True),
        ("uv sync", "tests/test_tax.py", ["tests", ".git"], True),
        ("uv sync", "tests/test_tax.py", ["tests", "tests/test_cart.py"], False),
        ("npm ci", "src/binding.gyp", [], False),
        ("npm ci", "src/.npmignore", [], False),
        ("uv sync", "src/__init__.py", [], False),
        ("npm ci && npm run index", "src/tax.js", [], False),
    ],
)
def test_a_package_manager_runs_again_only_for_a_new_file_that_it_may_look_for(tmp_path, setup, added, read, holds):
    manifests = """echo '{"bin": "src/shop"}' > package.json; echo {} > tests/package.json"""
    old = sh(tmp_path, f"git init -q {FILES} {manifests}; {COMMIT}")
    new = sh(tmp_path, f"echo new > {added}; {COMMIT}")
    recipe = Recipe.of(Project(setup=setup, check="npm test"))
    assert setup_holds(recipe, Listings(Git(tmp_path)), old=old, new=new, read=read) is holds


@pytest.mark.parametrize(
    ("setup", "change", "is_narrowed", "reason"),
    [
        ("uv sync", "echo More >> README.md; echo more >> src/cart.py", False, ""),
        ("uv sync", "echo Other > README.md", False, "'README.md' has changed"),
        ("uv sync", "echo Other > README.md", True, ""),
        ("uv sync", r"printf '\344\n' >> README.md", False, "'README.md' has changed"),
        ("uv sync", "rm README.md", True, "'README.md' has changed"),
        ("make", "echo More >> README.md", False, "'README.md' has changed"),
        ("pip install git+file://$PWD", "echo more >> src/cart.py", False, "it may have read any file"),
    ],
)
def test_the_version_and_the_description_of_a_package(tmp_path, setup, change, is_narrowed, reason):
    old = sh(tmp_path, f"git init -q {FILES} echo Cart > README.md; {COMMIT}")
    new = sh(tmp_path, f"{change}; {COMMIT}")
    recipe = Recipe.of(Project(setup=setup, check="pytest"))
    listings = Listings(Git(tmp_path))
    read = ["README.md", ".git"]
    assert reason_to_repeat(recipe, listings, old=old, new=new, read=read, is_narrowed=is_narrowed) == reason
