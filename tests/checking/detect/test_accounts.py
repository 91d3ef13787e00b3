"""Each test file and each step of CI is run, or left out with a reason. The reports are given."""

import pytest

from checking.detect.projects import workflow
from postroom.checking.detect import ci
from postroom.checking.detect.candidates.folder import Folder
from postroom.checking.detect.ci.model import Notes
from postroom.checking.detect.proof.ci_steps import UNEXPLAINED, account_for_steps
from postroom.checking.detect.proof.probes import find_importers
from postroom.checking.detect.proof.suite import SuiteAccountant
from postroom.checking.detect.survey import Survey
from postroom.checking.evidence.tally import Tally
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.testing.model import Case, SuiteReport
from postroom.core.checks import Check

TEST = "def test_total(): pass\n"
RAN = Case("tests/unit/test_cart.py", "test_total", "", "passed")
OTHER = "tests/slow/test_tax.py"


@pytest.fixture
def read_ci(tmp_path):
    def read(steps):
        files = workflow(*steps)
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        root = Folder(tmp_path, tmp_path, bool)
        return root, ci.read_all(root, files, Notes())

    return read


@pytest.fixture
def account(read_ci):
    def run(steps, command, *, other=OTHER, text=TEST, cases=(RAN,), left_out=None, **settings):
        root, jobs = read_ci(steps)
        files = {RAN.file: TEST, other: text}
        tox = "commands = pytest -m 'not slow' {posargs}"
        survey = Survey(directory="", parts=[], test_files=files, jobs=jobs, task_definitions=tox, ci_notes=Notes())
        recipe = Recipe([Check(name="tests", command=command, **settings)], left_out=left_out or {})
        tallies = {"tests": Tally(SuiteReport(list(cases), [], False), {})}
        return SuiteAccountant(survey, root, recipe, tallies).account(recipe.checks)

    return run


@pytest.mark.parametrize(
    ("steps", "command"),
    [
        (["pytest"], ".venv/bin/python -m pytest -q -n 2 --junitxml={report}"),
        (["pytest tests/unit/"], "pytest tests/unit --anything"),
        (["docker compose run --rm web pytest --cov shop -m 'not slow'"], 'uv run pytest -m "not slow"'),
        (["coverage run manage.py test --exclude-tag slow"], "python manage.py test --exclude-tag=slow --verbosity=2"),
        (["tox"], "pytest -m 'not slow'"),
        (["pytest", "ruff check tests", "docker build -t test ."], "pytest"),
        ([], "pytest"),
    ],
)
def test_a_file_that_cis_own_command_does_not_run_needs_only_a_reason(account, steps, command):
    assert list(account(steps, command).gaps.values()) == [[OTHER]]
    result = account(steps, command, left_out={OTHER: "CI does not run it"})
    assert result.gaps == {}
    assert result.excused == {"CI does not run it": [OTHER]}


@pytest.mark.parametrize("file", ["api_tests/test_orders.py", "api_tests/vendors/test_orders.py"])
@pytest.mark.parametrize(
    "step",
    [
        "docker compose run --rm api pytest",
        "docker compose run api",
        "docker compose up api",
        "lefthook run gate",
        "tox",
    ],
)
def test_a_file_that_a_step_may_run_out_of_sight_is_named_with_that_step(account, step, file):
    [(problem, files)] = account(["pytest", step], "pytest", other=file).gaps.items()
    assert files == [file]
    assert f"`{step}`" in problem


def test_examples_that_no_step_may_run_need_no_reason(account):
    result = account(["docker compose up -d", "pytest"], "pytest", other="examples/test_shop.py")
    assert result.gaps == {}
    assert list(result.excused.values()) == [["examples/test_shop.py"]]


@pytest.mark.parametrize(
    ("steps", "command", "settings"),
    [
        (["pytest"], "pytest tests/unit", {}),
        (["pytest --ignore docs"], "pytest --ignore docs --ignore tests/slow", {}),
        (["pytest tests/unit", "pytest tests/slow"], "pytest tests/unit", {}),
        (["pytest", "pytest --run-slow"], "pytest", {}),
        (["pytest --shard=1/2", "pytest --shard=2/2"], "pytest --shard=1/2", {}),
        ([{"run": "pytest -k $K", "env": {"K": k}} for k in "ab"], "pytest -k $K", {"environment": {"K": "a"}}),
        (["pytest"], "pytest", {"environment": {"PYTEST_ADDOPTS": "--ignore tests/slow"}}),
        (["pytest"], 'PYTEST_ADDOPTS="-k cart" pytest', {}),
        (["pytest"], "pytest", {"setup": "echo 'collect_ignore = [\"tests/slow\"]' > conftest.py"}),
        (["tox"], "pytest -k cart", {}),
        (["python quicktest.py"], "pytest", {}),
        ([], "pytest -k cart", {}),
    ],
)
def test_no_reason_excuses_a_file_that_ci_may_run(account, steps, command, settings):
    result = account(steps, command, left_out={OTHER: "slow"}, **settings)
    assert list(result.gaps.values()) == [[OTHER]]


def test_the_tests_of_another_language_need_a_check_if_ci_runs_them_and_else_a_reason(account):
    web = {"other": "web/cart.test.js", "text": "test('total', () => {})"}
    assert account(["pytest"], "pytest", **web).gaps
    assert not account(["pytest"], "pytest", left_out={"web": "unmaintained"}, **web).gaps
    assert account(["pytest", "npx jest"], "pytest", left_out={"web": "unmaintained"}, **web).gaps


def test_tests_in_a_browser_are_excused(account):
    result = account(["pytest"], "pytest tests/unit", text=f"from selenium import webdriver\n{TEST}")
    assert result.gaps == {}
    assert result.excused == {"end-to-end tests": [OTHER]}


@pytest.mark.parametrize(
    ("skipped", "reason", "has_gap"), [(2, "", False), (9, "", True), (9, "for Oracle", False), (30, "no Redis", True)]
)
def test_many_skipped_tests_need_a_reason_and_most_have_no_excuse(account, skipped, reason, has_gap):
    cases = [RAN] * 20 + [RAN._replace(file=OTHER, outcome="skipped")] * skipped
    assert bool(account(["pytest"], "pytest", cases=cases, left_out={OTHER: reason}).gaps) == has_gap


def test_each_step_of_ci_is_used_or_named(read_ci):
    used = ["pip install .", "npm rm eslint", "pytest", "uv run ruff check .", "docker compose run web mypy shop"]
    used.append("docker exec web pip install flake8 pytest")
    root, jobs = read_ci(
        [*used, "python quicktest.py", "coverage report --fail-under=95", "./lint.sh", {"uses": "acme/scan@v1"}]
    )
    checks = [Check(command=command) for command in ("pytest", "ruff check .", "mypy shop")]
    result = account_for_steps(jobs, Recipe(checks, left_out={"./lint.sh": "needs Docker"}), root, directory="")
    assert result.gaps == {UNEXPLAINED: ["`python quicktest.py`"]}
    assert result.excused == {
        "a coverage threshold": ["`coverage report --fail-under=95`"],
        "needs Docker": ["`./lint.sh`"],
        "Postroom cannot run it outside CI": ["acme/scan"],
    }


@pytest.mark.parametrize(
    ("test", "text", "imported"),
    [
        ("tests/test_a.py", "import json, shop.cart", {"src/shop/__init__.py", "src/shop/cart.py"}),
        ("tests/test_a.py", "from shop import (\n    cart,\n)", {"src/shop/__init__.py", "src/shop/cart.py"}),
        ("src/shop/tests/test_a.py", "from ..cart import total", {"src/shop/cart.py"}),
        ("web/a.test.ts", "import {\n a,\n} from './lib/cart.js'", {"web/lib/cart.ts"}),
        ("web/a.test.ts", "import a from '@/lib/cart'", {"web/lib/cart.ts"}),
        ("web/a.test.ts", "import type { A } from './lib/cart'", set()),
        ("web/a.test.ts", "import a from './lib/cart'\nvi.mock('./lib/cart')", set()),
        ("test/a.js", "var shop = require('..')", {"index.js"}),
    ],
)
def test_the_sources_to_break_are_those_that_tests_import(test, text, imported):
    sources = {"src/shop/__init__.py", "src/shop/cart.py", "src/shop/json.py", "web/lib/cart.ts", "index.js"}
    assert find_importers({test: text}, sources).keys() == imported


def test_a_step_for_another_shell_is_a_gap_unless_it_has_a_reason(read_ci):
    steps = [{"run": name, "shell": "pwsh", "continue-on-error": name == "Try"} for name in ("Gate", "Sign", "Try")]
    root, jobs = read_ci(steps)
    result = account_for_steps(jobs, Recipe([], left_out={"pwsh: Sign": "needs a key"}), root, directory="")
    assert result.gaps == {UNEXPLAINED: ["`pwsh: Gate`"]}
    assert result.excused == {"needs a key": ["`pwsh: Sign`"], "CI lets it fail": ["`pwsh: Try`"]}


def test_a_step_counts_if_a_later_one_fails_in_its_place(read_ci):
    linters = [{"id": name, "run": f"{name} .", "continue-on-error": True} for name in ("mypy", "flake8")]
    root, jobs = read_ci([*linters, {"if": "steps.mypy.outcome == 'failure'", "run": "exit 1"}])
    result = account_for_steps(jobs, Recipe([]), root, directory="")
    assert result.gaps == {UNEXPLAINED: ["`mypy .`"]}
    assert result.excused == {"CI lets it fail": ["`flake8 .`"]}


@pytest.mark.parametrize("step", ["flake8 --exit-zero", "twine check dist/*", "npm audit", "tox -e docs"])
def test_a_check_that_the_rules_never_try_is_named(read_ci, step):
    root, jobs = read_ci(["pytest", step])
    result = account_for_steps(jobs, Recipe([Check(command="pytest")]), root, directory="")
    assert result.gaps == {}
    assert list(result.excused.values()) == [[f"`{step}`"]]


def test_a_linter_in_the_script_that_runs_the_tests_is_named(read_ci, tmp_path):
    (tmp_path / "ci.sh").write_text("mypy shop\nruff check\npytest\n")
    root, jobs = read_ci(["sh ci.sh"])
    result = account_for_steps(jobs, Recipe([Check(command="pytest && ruff check")]), root, directory="")
    assert list(result.excused.values()) == [["`mypy`"]]


@pytest.mark.parametrize("step", ["lefthook run gate", "./ci.sh", "docker compose run api", "docker compose up api"])
def test_an_unknown_step_is_a_gap_whatever_its_job_is_called(tmp_path, step):
    (tmp_path / ".gitlab-ci.yml").write_text(f"gate: {{script: {step}}}")
    root = Folder(tmp_path, tmp_path, bool)
    jobs = ci.read_all(root, [".gitlab-ci.yml"], Notes())
    result = account_for_steps(jobs, Recipe([Check(command="pytest")]), root, directory="")
    assert result.gaps == {UNEXPLAINED: [f"`{step}`"]}


@pytest.mark.parametrize(
    "step",
    ["rm -rf build", "go install acme.io/gen@v1", "docker compose up --wait db", "docker run --name db -d postgres"],
)
def test_a_step_that_prepares_the_machine_is_no_gap(read_ci, step):
    root, jobs = read_ci([step, "pytest"])
    assert account_for_steps(jobs, Recipe([Check(command="pytest")]), root, directory="").gaps == {}


def test_a_tox_that_another_command_replaces_is_named(read_ci):
    root, jobs = read_ci(["tox"])
    result = account_for_steps(jobs, Recipe([Check(command="pytest")]), root, directory="")
    assert list(result.excused.values()) == [["`tox`"]]
