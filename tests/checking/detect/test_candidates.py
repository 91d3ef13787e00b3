"""What a trial tries, for small projects of each shape."""

import json

import pytest

from postroom.checking.detect.candidates import find_candidates, is_project

VENV = "python3 -m venv .venv"
PIP = f"{VENV} && .venv/bin/pip install"
ACTIVE = f"{VENV} && . .venv/bin/activate &&"
PYTEST = ".venv/bin/python -m pytest"
UNITTEST = ".venv/bin/python -m unittest"
NPM = "npm install --no-package-lock"
PACKAGE = '[build-system]\n[project]\nname = "shop"\n'
TESTS = {"tests/test_cart.py": "def test_total(): ..."}
CASE = "import unittest\nclass Cart(unittest.TestCase): ..."
EXTRAS = TESTS | {"pyproject.toml": f'{PACKAGE}[project.optional-dependencies]\ntest = ["pytest"]\ndev = ["ruff"]'}
GROUPS = TESTS | {"pyproject.toml": f'{PACKAGE}[dependency-groups]\ntests = ["pytest"]\ndev = ["ruff"]\ndocs = ["x"]'}
POETRY = TESTS | {"pyproject.toml": '[tool.poetry.group.test]\noptional = true\ndependencies = {pytest = "^8"}'}
SCRIPT = TESTS | {"setup.py": ""}


def package(test="jest", *, scripts=(), **fields):
    return {"package.json": json.dumps({"scripts": {"test": test, **dict(scripts)}, **fields})}


@pytest.fixture
def candidates(tmp_path):
    def write_and_find(files, tools="", directory=""):
        for name, content in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        return find_candidates(tmp_path / directory, root=tmp_path, is_installed=["make", *tools.split()].__contains__)

    return write_and_find


@pytest.mark.parametrize(
    ("files", "tools", "setup", "check"),
    [
        (EXTRAS, "", f"{PIP} -e '.[test,dev]'", PYTEST),
        (EXTRAS, "uv", "uv venv --seed --allow-existing && uv pip install -p .venv -e '.[test,dev]'", PYTEST),
        (EXTRAS | {"uv.lock": ""}, "uv", "uv sync --locked --extra test --extra dev", "uv run pytest"),
        (GROUPS, "", f"{PIP} -U pip && .venv/bin/pip install -e . --group tests --group dev", PYTEST),
        (GROUPS | {"uv.lock": ""}, "uv", "uv sync --locked --group tests", "uv run pytest"),
        (
            GROUPS | {"uv.lock": ""},
            "",
            f"{ACTIVE} pip install uv && uv sync --locked --group tests --active --inexact",
            PYTEST,
        ),
        (TESTS | {"pyproject.toml": "[project]", "uv.lock": ""}, "uv", "uv sync --locked", "uv run python -m pytest"),
        (POETRY, "poetry", f"{ACTIVE} poetry install --with test", PYTEST),
        (POETRY, "", f"{ACTIVE} pip install uv && uvx poetry install --with test", PYTEST),
        (GROUPS | {"pdm.lock": ""}, "uv", f"{ACTIVE} uvx pdm sync", PYTEST),
        (TESTS | {"Pipfile": "", "Pipfile.lock": ""}, "pipenv", f"{ACTIVE} pipenv sync --dev", PYTEST),
        (
            TESTS | {"pyproject.toml": f'{PACKAGE}[tool.hatch.envs.test]\ndependencies = ["pytest>=8"]'},
            "hatch",
            f"{PIP} -e . 'pytest>=8'",
            PYTEST,
        ),
        (
            SCRIPT
            | {"tox.ini": "[testenv]\ndeps =\n  mock # why\n  py27: six\n  poetry\n  -r{toxinidir}/requirements/ci.txt"}
            | {"requirements/ci.txt": "pytest"},
            "",
            f"{PIP} -e . -r requirements/ci.txt mock",
            PYTEST,
        ),
        (TESTS | {"setup.py": "setup(extras_require={'testing': ['pytest']})"}, "", f"{PIP} -e '.[testing]'", PYTEST),
        (SCRIPT | {"setup.cfg": "[options.extras_require]\ntest =\n  pytest"}, "", f"{PIP} -e '.[test]'", PYTEST),
        (
            TESTS
            | dict.fromkeys(["requirements.txt", "requirements-dev.txt", "docs/requirements.txt", "src/a.py"], ""),
            "",
            f"{PIP} -r requirements.txt -r requirements-dev.txt pytest",
            f"PYTHONPATH=src {PYTEST}",
        ),
        ({"setup.py": "", "test.py": CASE}, "", f"{PIP} -e .", UNITTEST),
        ({"setup.py": "", "test.py": "import pytest"}, "", f"{PIP} -e . pytest", f"{PYTEST} test.py"),
        ({"tests/test_cart.py": CASE, "tests/__init__.py": ""}, "", VENV, UNITTEST),
        ({"tests/cart_test.py": CASE}, "", VENV, f"{UNITTEST} discover -s tests -p '*_test.py'"),
        (
            {"manage.py": "", "requirements.txt": "", "shop/tests.py": CASE},
            "",
            f"{PIP} -r requirements.txt",
            ".venv/bin/python manage.py test",
        ),
    ],
)
def test_python_gets_an_environment_in_the_workspace(candidates, files, tools, setup, check):
    assert candidates(files, tools)[0] == (setup, check)


def test_python_falls_back_to_pip_with_fewer_packages_and_then_to_tox(candidates):
    found = candidates(EXTRAS | {"uv.lock": "", "tox.ini": "[testenv]"}, "uv")
    assert list(dict.fromkeys(each.setup for each in found))[2:] == [f"{PIP} -e '.[test]'", f"{PIP} tox"]
    assert len(found) <= 8


@pytest.mark.parametrize(
    ("files", "tools", "setup", "check"),
    [
        (package(), "", NPM, "npm test"),
        (package() | {"yarn.lock": ""}, "yarn", "yarn install --frozen-lockfile", "yarn test"),
        (package() | {"yarn.lock": ""}, "", "npx -y yarn install --frozen-lockfile", "npx -y yarn test"),
        (package() | {"yarn.lock": "__metadata:\n  version: 8"}, "yarn", "yarn install --immutable", "yarn test"),
        (
            package(packageManager="yarn@4.1.0+sha512.ab") | {"yarn.lock": "", "package-lock.json": ""},
            "",
            "npx -y @yarnpkg/cli-dist@4.1.0 install --immutable",
            "npx -y @yarnpkg/cli-dist@4.1.0 test",
        ),
        (
            package() | {"pnpm-lock.yaml": "lockfileVersion: '6.0'"},
            "",
            "npx -y pnpm@8 install --frozen-lockfile",
            "npx -y pnpm@8 test",
        ),
        (package() | {"bun.lockb": b"\xff\0"}, "bun", "bun install --frozen-lockfile", "bun run test"),
        ({"package.json": "{}", "bun.lock": "", "a_spec.ts": ""}, "bun", "bun install --frozen-lockfile", "bun test"),
        ({"package.json": '{"workspaces": ["a/*"]}'}, "", NPM, "npm run test --workspaces --if-present"),
        (package("vitest", devDependencies={"vitest": "1"}), "", NPM, "CI=true npm test"),
        (package("vitest run", devDependencies={"vitest": "1"}), "", NPM, "npm test"),
        (package("react-scripts test"), "", NPM, "CI=true npm test"),
        (package("ng test"), "", NPM, "npm test -- --watch=false"),
        (package("jest --watchAll --silent"), "", NPM, "npx jest --silent"),
        (package("tsc && jest --watch", scripts={"test:ci": "jest"}), "", NPM, "npm run test:ci"),
        (package("eslint .", scripts={"unit": "mocha"}), "", NPM, "npm run unit"),
        (package("npm run unit", scripts={"unit": "tape", "posttest": "npm audit"}), "", NPM, "npm run unit"),
        (package("run-s lint test:*", scripts={"lint": "xo", "test:a": "ava"}), "", NPM, "npm test"),
    ],
)
def test_node_uses_the_projects_manager_and_a_script_that_ends(candidates, files, tools, setup, check):
    assert candidates(files, tools)[0] == (setup, check)


def test_a_build_is_part_of_the_check(candidates):
    found = candidates(package(scripts={"build": "tsc"}) | {"package-lock.json": ""})
    assert found[:3] == [("npm ci", "npm test"), ("npm ci", "npm run build && npm test"), (NPM, "npm test")]


@pytest.mark.parametrize(
    ("top", "setup"),
    [
        ({"package.json": '{"workspaces": ["./apps/*"]}', "package-lock.json": ""}, "cd ../.. && npm ci"),
        ({"package.json": '{"workspaces": ["libs/*"]}', "package-lock.json": ""}, NPM),
        ({"pnpm-workspace.yaml": "packages:\n\n  - 'apps/**'\n"}, "cd ../.. && pnpm install --no-lockfile"),
        ({"pnpm-workspace.yaml": '{"packages": ["apps/*"]}'}, "cd ../.. && pnpm install --no-lockfile"),
        ({"pnpm-workspace.yaml": "packages:\n  - libs/*\n  # - apps/*\n"}, NPM),
    ],
)
def test_a_member_of_a_workspace_is_installed_from_the_top(candidates, top, setup):
    files = top | {"apps/shop/package.json": package()["package.json"]}
    assert candidates(files, "pnpm", "apps/shop")[0].setup == setup


@pytest.mark.parametrize(
    ("files", "checks"),
    [
        ({"Cargo.toml": "[package]\n[workspace]"}, ["cargo test --workspace", "cargo test"]),
        ({"gradlew": "", "build.gradle.kts": ""}, ["sh ./gradlew test", "gradle test"]),
        ({"pom.xml": ""}, ["mvn test"]),
        ({"Gemfile": "", "spec/cart_spec.rb": ""}, ["bundle exec rspec"]),
        ({"Gemfile": "", "Rakefile": "", "test/cart_test.rb": ""}, ["bundle exec rake test"]),
        ({"Gemfile": "", "index.md": ""}, []),
        ({"spec/cart_spec.rb": ""}, []),
        ({"justfile": "check:\n  cargo clippy\n\ntest *args='':\n  cargo test {{args}}"}, ["just test"]),
        (package() | {"go.mod": "", "a.go": "", "b.go": "", "ui.js": ""}, ["go test ./...", "npm test"]),
    ],
)
def test_other_ecosystems(candidates, files, checks):
    assert list(dict.fromkeys(each.check for each in candidates(files, "just"))) == checks


@pytest.mark.parametrize(
    ("makefile", "checks"),
    [
        ("check: ## before pytest\n\truff check .\ntest:\n\tpytest", ["make test", PYTEST]),
        ("RUN = pytest\ncheck: lint unit\nlint:\n\truff .\nunit:\n\n\t$(RUN) -q", ["make check", PYTEST]),
        ("check: style\nstyle:\n\tpip install pytest\n\tflake8", [PYTEST]),
        ("check:\n\t./verify", [PYTEST, "make check"]),
        ("test:\n\ttox", [PYTEST, "make test"]),
        ("test:\n\tpoetry run pytest", [PYTEST, "make test"]),
    ],
)
def test_a_make_target_comes_first_only_if_it_runs_the_tests_here(candidates, makefile, checks):
    found = candidates(SCRIPT | {"Makefile": makefile, "setup.cfg": "[tool:pytest]\ntestpaths = tests"})
    assert found == [(f"{PIP} -e . pytest", check) for check in checks]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "latin-1"])
def test_files_count_however_they_were_saved(candidates, encoding):
    files = {name: f"# é\n{text}".replace("\n", "\r\n").encode(encoding) for name, text in EXTRAS.items()}
    assert candidates(files)[0] == (f"{PIP} -e '.[test,dev]'", PYTEST)


@pytest.mark.parametrize(
    "content",
    [
        b"\xff\xfe\x00",
        "[" * 5000,
        '{"scripts": {"test": 1}, "workspaces": 2, "packageManager": []}',
        "tool = 1\nproject = []\ndependency-groups = {test = 3}",
        "tool = {poetry = {group = {test = 1}}, uv = {default-groups = 1}, hatch = {envs = {test = {features = 2}}}}",
    ],
    ids=range(5),
)
def test_broken_files_leave_the_other_candidates(candidates, tmp_path, content):
    names = ["package.json", "pyproject.toml", "setup.cfg", "tox.ini", "Makefile", "Cargo.toml", "uv.lock", "Pipfile"]
    (tmp_path / "setup.py").symlink_to("setup.py")
    checks = {each.check for each in candidates(TESTS | dict.fromkeys(names, content))}
    assert checks >= {PYTEST, "cargo test"}


def test_only_a_folder_with_a_manifest_and_tests_is_a_project(candidates, tmp_path):
    names = ["tests/requirements.txt", "src/test_a.py", "api/setup.py", "api/test_a.py"]
    candidates(TESTS | dict.fromkeys(names, "import pytest") | {"docs/requirements.txt": "sphinx"})
    assert [each.name for each in tmp_path.iterdir() if is_project(each)] == ["api"]
