"""What a trial learns from CI, for small repositories of each shape."""

import json
import textwrap

import pytest

from postroom.checking.detect.ci import expressions
from postroom.checking.detect.versions import satisfies
from postroom.checking.testing.scripts import only_lints
from postroom.core.checks import parse_checks

WORKFLOW = ".github/workflows/ci.yml"
VENV = "python3 -m venv .venv && . .venv/bin/activate"
SHOP = {"requirements.txt": "pytest", "cart.py": "", "tests/test_cart.py": "def test_total(): ..."}
PIP = "pip install -r requirements.txt"


def under(folder, files):
    return {f"{folder}/{name}": text for name, text in files.items()}


def web(**scripts):
    return {"package.json": json.dumps({"scripts": scripts}), "package-lock.json": "{}", "a.test.ts": ""} | {
        f"src/{number}.ts": "" for number in range(5)
    }


def workflow(*steps, on="pull_request", **job):
    """JSON is YAML too."""
    steps = [{"run": each} if isinstance(each, str) else each for each in steps]
    return {WORKFLOW: json.dumps({"on": on, "jobs": {"test": {"steps": steps, **job}}})}


APPLICATION = """
    on: [push, pull_request]
    env: &shared
      SECRET_KEY: dummy
    jobs:
      backend:
        runs-on: ${{ matrix.os }}
        strategy:
          matrix:
            os: [windows-latest, ubuntu-latest]
            python: [3.10, 3.12]
            include: [{python: 3.10, database: shop}]
        defaults: {run: {working-directory: ./backend}}
        services:
          db:
            image: postgres:16
            env: {POSTGRES_USER: shop, POSTGRES_PASSWORD: sesame, POSTGRES_DB: "${{ matrix.database }}"}
            ports: ["5433:5432"]
          search: {image: "elasticsearch:8"}
        env:
          <<: *shared
          DATABASE_URL: postgres://shop@localhost:5433/${{ matrix.database || 'other' }}
        steps:
          - uses: actions/checkout@v4
          - uses: actions/setup-python@v5
            with: {python-version: "${{ matrix.python }}"}
          - run: |
              sudo apt-get install -y libpq-dev  # for the driver
              pip install \\
                -r requirements.txt
              mv .env.example .env
          - run: python manage.py migrate
          - run: ruff check .
          - run: pytest
          - run: coveralls
            env: {COVERALLS_REPO_TOKEN: "${{ secrets.COVERALLS }}"}
          - run: ./deploy.sh
            if: github.ref == 'refs/heads/main'
      frontend:
        steps:
          - run: cd frontend && npm ci && npm run build && npm test && npm run types
      types:
        steps:
          - {run: pip install mypy && mypy ., working-directory: backend}
"""


@pytest.mark.parametrize("save", [str.encode, lambda text: text.replace("\n", "\r\n").encode("utf-8-sig")])
def test_each_part_gets_what_its_job_has(propose, save):
    files = under("backend", SHOP) | under("frontend", web(test="vitest", build="vite build", types="tsc"))
    found = propose(files | {WORKFLOW: save(textwrap.dedent(APPLICATION))})
    assert found.tests == {
        "backend": {
            "directory": "backend",
            "setup": f"{VENV} && {PIP} && cp .env.example .env",
            "prepare": "python manage.py migrate",
            "command": "pytest",
            "environment": {"SECRET_KEY": "dummy", "DATABASE_URL": "postgres://shop@localhost:5433/shop"},
            "services": [
                {"name": "postgresql", "port": 5433, "user": "shop", "password": "sesame", "database": "shop"}
            ],
        },
        "frontend": {
            "directory": "frontend",
            "setup": "npm ci",
            "command": "npm test",
            "environment": {"CI": "true", "SECRET_KEY": "dummy"},
        },
    }
    assert parse_checks([*found.tests.values()])
    assert [(each.get("setup"), each["command"]) for each in found.linters["backend"]] == [
        (None, "ruff check ."),
        (".venv/bin/pip install mypy", "mypy ."),
    ]
    assert [each["command"] for each in found.linters["frontend"]] == ["npm run types"]
    assert found.options["frontend"].tests[1].check.prepare == "npm run build"
    assert (found.runs[0].definition.tools, found.options["backend"].packages) == ({"python": "3.10"}, ["libpq-dev"])
    assert "Postroom cannot run it outside CI: elasticsearch:8" in found.notes


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        (workflow("pytest", "twine upload dist/*"), "it deploys or publishes"),
        (workflow("pytest", {"uses": "pypa/gh-action-pypi-publish@v1"}), "it deploys or publishes"),
        (workflow("pytest", environment="production"), "it deploys or publishes"),
        (workflow("make ci") | {"Makefile": "ci:\n\tpytest\n\tgit push\n"}, "it deploys or publishes"),
        (workflow("./ci.sh") | {"ci.sh": "pytest\nkubectl apply -f ."}, "it deploys or publishes"),
        (workflow("pytest", env={"KEY": "${{ secrets.STRIPE }}"}), "it needs the secret STRIPE"),
        (workflow("pip install ${{ secrets.WHEEL }}", "pytest"), "it needs the secret WHEEL"),
        (workflow("pytest ${{ steps.split.outputs.files }}"), "${{ steps.split.outputs.files }} is not known"),
        (workflow(uses="acme/shared/.github/workflows/test.yml@v1"), "is not in this repository"),
        (workflow(uses=f"./{WORKFLOW}"), "is nested more than 3 deep"),
        (workflow("pytest", strategy={"matrix": {each: [*"0123456789"] for each in "abcdefghi"}}), "too large"),
        (workflow("pytest tests/e2e"), "end-to-end tests"),
        ({WORKFLOW: "on: push\njobs:\n  test: [\n"}, "not valid YAML (line 4"),
        ({WORKFLOW: "on: &on [*on]"}, "not valid YAML"),
        ({WORKFLOW: "a0: &a0 x\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(60))}, "values"),
        ({".gitlab-ci.yml": "test: {script: pytest, environment: staging}"}, "it deploys or publishes"),
        ({".gitlab-ci.yml": "test: {script: pytest, variables: {KEY: $STRIPE}}"}, "it needs the secret STRIPE"),
        ({".gitlab-ci.yml": "test: {script: pytest, extends: test}"}, "are circular"),
        ({".gitlab-ci.yml": "include: {template: Python.gitlab-ci.yml}"}, "Python.gitlab-ci.yml"),
    ],
)
def test_a_job_that_cannot_be_used_is_named_with_the_reason(propose, files, reason):
    found = propose(SHOP | files)
    assert (found.origins, reason in found.notes) == (set(), True), found.notes
    assert found.tests[""]["command"]


@pytest.mark.parametrize("on", ["schedule", {"push": {"tags": ["v*"]}}, {"pull_request": {"types": ["closed"]}}])
def test_only_what_runs_for_a_change_counts(propose, on):
    assert propose(SHOP | workflow("pytest -x", on=on)).runs == []


@pytest.mark.parametrize("odd", [None, 7, "text", ["a", {}], {"a": [None]}])
def test_a_value_of_an_unexpected_shape_is_no_error(propose, odd):
    keys = "env services strategy container defaults if runs-on with shell working-directory continue-on-error"
    step = {"run": "pytest", **dict.fromkeys(keys.split(), odd)}
    keys += " variables extends rules only image parallel before_script include ports environment"
    others = {".gitlab-ci.yml": json.dumps({"test": {"script": "pytest", **dict.fromkeys(keys.split(), odd)}})}
    others["compose.yml"] = json.dumps({"services": {"db": {**dict.fromkeys(keys.split(), odd), "image": "redis"}}})
    assert propose(SHOP | others | workflow(step, {**step, "uses": "a/b"}, [odd], **step)).tests[""]


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        (["uv run --extra db pytest"], {"setup": "uv sync --extra db"}),
        (["pip install -U uv wheel", "uv run pytest"], {"setup": "uv sync"}),
        (["uv pip install --system .", "pytest"], {"setup": f"{VENV} && uv pip install ."}),
        (["poetry install", "poetry run pytest"], {"setup": f"{VENV} && uvx poetry install", "command": "pytest"}),
        ([PIP, "export MODE=test\npytest"], {"environment": {"MODE": "test"}}),
        (['echo "MODE=a b" >> $GITHUB_ENV', "pytest"], {"environment": {"MODE": "a b"}}),
        (["export PYTHONPATH=$PWD\npytest"], {"command": "export PYTHONPATH=$PWD && pytest"}),
        (['A=$(cat a)\necho "STORE=$(pnpm store path)" >> $GITHUB_ENV', "pytest"], {"command": "pytest"}),
        (["A=$(cat a)\npytest $A"], {"command": "export A=$(cat a) && pytest $A"}),
        (
            [{"run": "pytest", "env": {"SLACK": "${{ secrets.SLACK_WEBHOOK }}", "FORCE_COLOR": 1}}],
            {"environment": None},
        ),
        (["docker run -d -p 6380:6379 redis:7", "pytest"], {"services": [{"name": "redis", "port": 6380}]}),
        ([{"uses": "supercharge/redis-github-action@1"}, "pytest"], {"services": ["redis"]}),
        (
            ["sudo systemctl start postgresql", "sudo -u postgres createdb shop", PIP, "pytest"],
            {"services": ["postgresql"], "prepare": "createdb -U postgres shop", "setup": f"{VENV} && {PIP}"},
        ),
        ([PIP, {"run": "mkdir conf", "working-directory": ".."}, "pytest"], {"prepare": "(cd .. && mkdir -p conf)"}),
        ([{"run": "pytest", "env": {"A": "${{ secrets.A || 'none' }}"}}], {"environment": {"A": "none"}}),
        ([{"run": "pytest", "env": {"GITHUB_TOKEN": "${{ secrets.GITHUB_TOKEN }}"}}], {"environment": None}),
    ],
)
def test_commands_are_fitted_to_a_workspace(propose, steps, expected):
    found = propose(SHOP | workflow(*steps)).tests[""]
    assert {key: found.get(key) for key in expected} == expected


@pytest.mark.parametrize(
    ("files", "step", "command"),
    [
        (SHOP, "flake8 . --count", "flake8 --extend-exclude=.venv . --count"),
        (web(test="jest"), "biome ci", "npx -y @biomejs/biome ci"),
    ],
)
def test_a_linter_is_fitted_to_a_workspace(propose, files, step, command):
    assert [each["command"] for each in propose(files | workflow(step)).linters[""]] == [command]


def test_a_program_that_the_project_installs_gets_its_setup_and_a_second_checkout_is_named(propose):
    samples = {"uses": "actions/checkout@v4", "with": {"repository": "acme/samples", "path": "samples"}}
    found = propose(SHOP | workflow("pip install -e .", samples, "shop-manage test"))
    assert found.tests[""]["setup"] == f"{VENV} && pip install -e ."
    assert "the checkout of acme/samples" in found.notes


@pytest.mark.parametrize("needs", ["django", "django\npytest"])
def test_a_django_project_without_pytest_django_is_tested_by_django(propose, needs):
    files = {"requirements.txt": needs, "manage.py": "import django", "api/tests.py": "class TestBase:\n    pass\n"}
    assert propose(files | workflow("gulp coverage")).tests[""]["command"] == ".venv/bin/python manage.py test"


def test_tests_that_ci_runs_in_a_container_get_the_database_and_variables_of_compose(propose):
    files = {
        "Makefile": "network:\n\tdocker network create shop\ntests:\n\tdocker compose run api pytest\n",
        "compose.yml": "services: {db: {image: postgres}}",
        ".env": "DATABASE_HOST=db\n",
    }
    checks = [check for check, _ in propose(SHOP | files | workflow("make network", "make tests")).options[""].tests]
    assert {each.prepare for each in checks} == {""}
    assert any(each.services and each.environment == {"DATABASE_HOST": "db"} for each in checks)


def test_the_job_that_tests_all_workspaces_comes_before_that_for_one(propose):
    jobs = {"all": {"steps": [{"run": "yarn test"}]}, "one": {"steps": [{"run": "yarn workspace cart test"}]}}
    files = web(test="yarn workspaces foreach -A run test") | {WORKFLOW: json.dumps({"on": "push", "jobs": jobs})}
    assert propose(files).tests[""]["command"] == "yarn test"


def test_a_leftover_lock_file_makes_no_part_of_a_workspace_member(propose):
    root = {"package.json": json.dumps({"workspaces": ["packages/*"], "scripts": {"test": "jest"}}), "yarn.lock": ""}
    assert [*propose(root | under("packages/cart", web(test="jest"))).tests] == [""]


@pytest.mark.parametrize(("name", "option"), [("Cart", ""), ("my-shop", " --no-root")])
def test_poetry_is_not_asked_to_install_a_package_that_does_not_exist(propose, name, option):
    files = {"pyproject.toml": f'[tool.poetry]\nname = "{name}"', "poetry.lock": ""}
    found = propose(SHOP | files | workflow("poetry install", "pytest"), installed="poetry").options[""].tests
    assert {each.check.setup for each in found[:3]} == {f"{VENV} && poetry install{option}"}


def test_a_reusable_workflow_and_a_composite_action_of_the_repository_are_followed(propose):
    files = workflow(uses="./.github/workflows/shared.yml", **{"with": {"folder": "tests"}})
    files[".github/workflows/shared.yml"] = """
        on: {workflow_call: {inputs: {folder: {}, flags: {default: -q}}}}
        jobs:
          unit:
            steps: [{uses: ./.github/actions/install}, {run: "pytest ${{ inputs.flags }} ${{ inputs.folder }}"}]
    """
    files[".github/actions/install/action.yml"] = f"runs: {{using: composite, steps: [{{run: {PIP}, shell: bash}}]}}"
    assert propose(SHOP | files).tests[""] == {"setup": f"{VENV} && {PIP}", "command": "pytest -q tests"}


COMPOSE = {
    "compose.yml": """
        services:
          db: {image: "postgres:18", environment: ["POSTGRES_PASSWORD=${PASSWORD:?unset}", POSTGRES_DB=app]}
          admin: {image: dpage/pgadmin4}
          cache: {image: redis}
    """,
    "compose.override.yml": 'services: {db: {ports: ["127.0.0.1:${PORT:-5433}:5432"]}}',
    ".env.example": "PASSWORD='sesame'",
}
DATABASE = {"name": "postgresql", "port": 5433, "password": "sesame", "database": "app"}


def test_a_job_gets_the_services_that_it_starts_with_compose(propose):
    assert propose(SHOP | COMPOSE | workflow("docker compose up -d db", "pytest")).tests[""]["services"] == [DATABASE]


def test_without_a_job_the_services_of_compose_are_the_second_try(propose):
    first, second, *_ = (each.check for each in propose(SHOP | COMPOSE).options[""].tests)
    assert (first.services, [each.host for each in second.services]) == ([], ["db", "cache"])
    assert second.prepare == "test -e .env || cp .env.example .env"


def test_without_the_sandbox_nothing_of_a_job_with_services_is_tried(propose):
    files = SHOP | COMPOSE | workflow("make reset", "ruff check", "pytest", services={"db": {"image": "mariadb"}})
    found = propose(files, sandbox=False)
    assert (found.tests, found.linters, found.options[""].needs_sandbox) == ({"": None}, {"": []}, ["mysql"])


def test_gitlab(propose):
    files = {
        ".gitlab-ci.yml": """
            include: [{local: /ci/base.yml}]
            variables: {POSTGRES_DB: shop, DATABASE_URL: "postgres://db/$POSTGRES_DB", PIP_CACHE_DIR: .cache}
            default: {image: "python:3.12-slim"}
            test:
              extends: .python
              services: [{name: "postgres:16", alias: db}, redis]
              script: [!reference [.migrate, script], pytest]
            lint: {extends: .python, script: ruff check, rules: [{if: '$CI_PIPELINE_SOURCE == "merge_request_event"'}]}
            nightly: {script: pytest --slow, only: [schedules]}
            tag: {script: pytest --all, rules: [{if: $CI_COMMIT_TAG}]}
        """,
        "ci/base.yml": f".python: {{before_script: [{PIP}]}}\n.migrate: {{script: [alembic upgrade head]}}",
    }
    found = propose(SHOP | files)
    assert found.tests[""] == {
        "setup": f"{VENV} && {PIP}",
        "prepare": "alembic upgrade head",
        "command": "pytest",
        "environment": {"POSTGRES_DB": "shop", "DATABASE_URL": "postgres://db/shop"},
        "services": [{"name": "postgresql", "host": "db", "database": "shop"}, {"name": "redis", "host": "redis"}],
    }
    assert [(each.definition.name, each.definition.tools) for each in found.runs] == [
        (name, {"python": "3.12"}) for name in ("test", "lint")
    ]


@pytest.mark.parametrize(
    ("files", "patterns"),
    [
        (SHOP | {"docs/package.json": "{}", "static/app.js": ""}, {"": ["*.py"]}),
        (SHOP | web(test="jest") | {"src/App.vue": ""}, {"node": ["*.ts", "*.vue"], "python": ["*.py"]}),
        (SHOP | under("web", web(test="tsc")), {"web": ["web"], "python": ["*.py"]}),
        (web(test="jest") | {"packages/a/package.json": "{}", "packages/a/a.ts": ""}, {"": ["*.ts"]}),
        (web(test="jest") | under("api", web(test="jest")), {"node": ["src"], "api": ["api"]}),
        (under("api", SHOP) | {"pyproject.toml": "", "hooks/after.py": ""}, {"": ["api"]}),
        (web(test="jest") | {f"app/{number}.php": "" for number in range(9)}, {"node": ["*.ts"], "other": ["*.php"]}),
    ],
)
def test_a_part_is_a_folder_and_a_language(propose, files, patterns):
    assert {name: each.part.patterns for name, each in propose(files).options.items()} == patterns


@pytest.mark.parametrize(
    "files",
    [
        workflow({"run": "npm test", "working-directory": "web"}) | under("web", web(test="tsc && oxfmt --check")),
        under("web", web(test="playwright test")),
        under("web", web(test="tsc", build="vite build")),
        under("web", {"package.json": "{}", "bun.lock": ""} | {f"test_mail{each}.tsx": "" for each in "12"})
        | under("web", {f"{each}.ts": "" for each in range(5)}),
    ],
)
def test_a_script_called_test_that_runs_no_unit_test_is_none(propose, files):
    assert propose(SHOP | files).tests["web"] is None


@pytest.mark.parametrize(
    ("step", "adapted"),
    [
        ("pip install --group dev .", "(pip install -U pip && pip install --group dev .)"),
        ("uv tool install --python 3.14 tox --with tox-uv", "uv pip install tox tox-uv"),
        ("echo -e a > .coveragerc", "bash -ec 'echo -e a > .coveragerc'"),
    ],
)
def test_a_step_gets_the_shell_and_the_installer_that_it_has_in_ci(propose, step, adapted):
    assert propose(SHOP | workflow(PIP, step, "pytest")).tests[""]["setup"] == f"{VENV} && {PIP} && {adapted}"


def test_tox_without_tests_only_prepares_them(propose):
    check = propose(SHOP | workflow(PIP, "tox -e py --notest", "tox -e py --skip-pkg-install")).tests[""]
    assert check["prepare"] == "tox -e py --notest"
    assert check["command"] == "tox -e py --skip-pkg-install"


@pytest.mark.parametrize(
    ("command", "is_linter"),
    [
        ("python -m tox -e types", True),
        ("tox run -vv --skip-missing-interpreters false -e style -- --all", True),
        ("nox -s lint", True),
        ("tox -e lint,py", False),
        ("tox -e py -e lint", False),
        ("nox -s lint tests", False),
        ("tox -e lint && tox", False),
    ],
)
def test_an_environment_of_tox_may_be_a_linter(command, is_linter):
    assert only_lints(command) == is_linter


def test_a_job_that_restores_its_packages_from_a_cache_gets_a_setup(propose):
    files = web(test="jest") | workflow({"uses": "actions/cache/restore@v4"}, "npm run test")
    check = propose(files).tests[""]
    assert check["setup"] == "npm ci"
    assert check["command"] == "npm run test"


@pytest.mark.parametrize("command", ["pnpm run -r test", "pnpm run -r coverage"])
def test_a_recursive_run_of_pnpm_tests_a_workspace(propose, command):
    files = {"package.json": "{}", "pnpm-workspace.yaml": "packages: [a]"} | under("a", web(test="mocha"))
    [check] = propose(files | workflow("pnpm install", "pnpm run -r build", command)).tests.values()
    assert check["prepare"] == "pnpm run -r build"
    assert check["command"] == command


def test_the_name_of_a_folder_makes_no_linter(propose):
    assert not propose(SHOP | workflow(PIP, "pytest", "sed -i s/a/b/ shoplint/__init__.py")).linters[""]


def test_all_steps_use_the_package_manager_that_setup_has_fetched(propose):
    manifest = {"packageManager": "pnpm@9.1.0", "scripts": {"test": "jest", "lint": "eslint .", "gen": "node gen.js"}}
    files = {"package.json": json.dumps(manifest), "pnpm-lock.yaml": "", "a.ts": "", "a.test.ts": ""}
    proposed = propose(files | workflow("pnpm install", "pnpm gen", "pnpm lint", "pnpm test"))
    options = proposed.options[""]
    check = next(check for check, _ in options.tests if check.setup.startswith("npx"))
    [(_, linter)] = proposed.proposer.linters(options, check)
    assert check.prepare == "npx -y pnpm@9.1.0 gen"
    assert linter.command == "npx -y pnpm@9.1.0 lint"


@pytest.mark.parametrize(
    ("expression", "value"),
    [
        ("matrix.db == 'SQLite' && 'file' || 'server'", "file"),
        ("!(matrix.db != 'sqlite') && matrix.missing", ""),
        ("format('{0}-{1}', matrix['db'], 'it''s')", "sqlite-it's"),
        ("contains(fromJSON('[3.10]'), '3.10')", "true"),
        ("steps.cache.outputs.cache-hit != 'true'", "true"),
        ("needs.changes.outputs.any && failure()", "false"),
        ("hashFiles('a')", None),
        ("matrix.db ==", None),
    ],
)
def test_expressions(expression, value):
    text = f"${{{{ {expression} }}}}"
    assert expressions.fill(text, {"matrix": {"db": "sqlite"}}) == (text if value is None else value)


@pytest.mark.parametrize(
    ("tool", "wanted", "fitting"),
    [
        ("python", "3.12.4", "3.12"),
        ("python", ">=3.11,<3.13", "3.11 3.12"),
        ("python", "~=3.12", "3.12 3.13"),
        ("python", "~=3.12.0", "3.12"),
        ("python", "==3.12.*", "3.12"),
        ("python", "^3.12, !=3.12.1", "3.13"),
        ("python", "3.x", "3.11 3.12 3.13"),
        ("python", "==3.12.0", ""),
        ("node", "^18.17 || ^20.1 || >=22", "20 22"),
        ("node", "20.x", "20"),
        ("node", "18 - 20", "18 20"),
        ("node", "lts/*", "18 20 22"),
    ],
)
def test_ranges_of_versions(tool, wanted, fitting):
    versions = {"python": ["3.11", "3.12", "3.13"], "node": ["18", "20", "22"]}[tool]
    assert [each for each in versions if satisfies((*map(int, each.split(".")), 1), wanted, tool)] == fitting.split()
