"""A trial finds checks, and proves that they pass on the base and fail on broken code."""

import json
import os
import sys

import pytest
import tomlkit

from checking.detect.projects import CASE, IMPORT_CART, NODE, PYTHON, SHOP, WORKFLOW, under, workflow
from postroom.checking.testing.linters import is_one_linter
from postroom.unattended.onboarding.summary import describe_checks
from requirements import require

LINT = "python3 -m ast cart.py"
QUICK_NPM = 'case $1 in ci) echo "npm error stale lock file"; exit 1;; test) exec node cart.js;; esac'


def test_a_check_is_found_and_its_result_is_stored(trial):
    trial.commit(SHOP)
    outcome = trial.run()
    assert outcome.verdict == "proved"
    assert outcome.settings["check"] == "make test"
    assert not outcome.recipe.unchecked
    assert any(trial.folder.glob("data/results/*"))


@pytest.mark.parametrize(
    ("setup", "check", "verdict", "reason"),
    [
        ("", "! grep raise cart.py", "unproved", "was not seen to run it"),
        ("", "true", "blind", "passes although every source file is broken"),
        ("", "echo cart.py:1: lint; false", "blind", "has no new failure although"),
        ("", "false", "red", "fails on the base"),
        ("false", "true", "no_setup", "false"),
        ("false", "", "no_setup", "false"),
        ("", "", "no_check", "there is no check"),
    ],
)
def test_commands_that_prove_nothing_get_their_verdict(trial, setup, check, verdict, reason):
    trial.commit(SHOP)
    outcome = trial.run(setup=setup, check=check)
    assert outcome.verdict == verdict
    assert reason in outcome.reason
    assert any(trial.folder.glob("data/results/*")) == (verdict in ("unproved", "blind"))


def test_a_broken_project_file_makes_the_trial_impossible(trial):
    trial.commit({".postroom.toml": "chekc = 1"})
    outcome = trial.run()
    assert outcome.verdict == "impossible"
    assert "chekc" in outcome.reason


def test_make_is_watched_and_a_base_with_a_failing_test_is_accepted(trial):
    tests = "import cart\ndef test_total(): pass\ndef test_printer(): assert False\n"
    trial.commit(SHOP | {"Makefile": f"test:\n\t{sys.executable} -m pytest\n", "test_cart.py": tests})
    outcome = trial.run(setup="", check="make test")
    [result] = outcome.results
    assert result.verdict == "proved"
    assert result.tests == 1
    assert result.old_failures == ["test_printer"]


def reporting(*files):
    """Return a command that reports a passing test in each of these files."""
    cases = "".join(f'<testcase name="test_total" file="{file}"/>' for file in files)
    return f"echo '<testsuite>{cases}</testsuite>' > {{report}}"


@pytest.mark.parametrize(
    ("only", "faults"),
    [
        (reporting("test_cart.py"), []),
        ("pytst", ["it reports no test for test_cart.py"]),
        (reporting("test_cart.py", "test_tax.py"), ["it runs more than test_cart.py"]),
        (f"{reporting('test_cart.py')}; false", ["it fails for test_cart.py"]),
    ],
    ids=["works", "no report", "too much", "fails"],
)
def test_an_only_that_does_not_work_is_named(trial, only, faults):
    settings = {"setup": "", "check": reporting("test_cart.py", "test_tax.py"), "only": f": {{files}}; {only}"}
    trial.commit(PYTHON | {"test_tax.py": CASE, ".postroom.toml": tomlkit.dumps(settings)})
    assert trial.run().is_check_fixed
    assert [warning.rpartition(": ")[2] for warning in trial.warnings] == faults


def test_a_part_that_fails_is_not_proved_by_another(trial):
    require("node")
    trial.install("npm", QUICK_NPM)
    trial.commit(NODE | PYTHON | {"requirements.txt": "", "test_cart.py": f"import lost\n{CASE}"})
    outcome = trial.run()
    assert outcome.verdict == "partial"
    assert outcome.recipe.unchecked == ["*.py"]
    assert outcome.settings["check"] == "npm test"
    [failed] = [result for result in outcome.results if not result.has_passed]
    assert "No module named 'lost'" in failed.output


def test_a_check_of_the_users_gets_a_verdict_for_each_part(trial):
    trial.commit(NODE | PYTHON | {"requirements.txt": ""})
    assert trial.run(setup="", check=IMPORT_CART).recipe.unchecked == ["*.js"]


def test_the_linter_of_a_part_without_tests_is_named(trial):
    trial.install("mypy", LINT)
    trial.install("pytest", IMPORT_CART)
    part = PYTHON | {"requirements.txt": ""}
    recipe = 'checks = [{directory = "api", command = "pytest"}, {directory = "web", command = "mypy"}]'
    trial.commit(under("api", part) | under("web", part) | {".postroom.toml": recipe})
    [web] = [result for result in trial.run().results if result.name == "web"]
    assert web.verdict == "no_check"
    assert web.linters == ["mypy"]


def test_each_part_gets_the_tests_and_the_linters_of_its_ci_that_pass(trial):
    for name, script in {"mypy": LINT, "flake8": "echo error: too long; false", "pylint": "echo >> cart.py"}.items():
        trial.install(name, script)
    trial.install("pytest", f"exec {sys.executable} -B -m unittest")
    part = PYTHON | {"requirements.txt": ""}
    commands = [("api", "pytest"), *(("web", name) for name in ("pytest", "mypy", "flake8", "pylint"))]
    steps = [{"run": command, "working-directory": folder} for folder, command in commands]
    trial.commit(under("api", part) | under("web", part) | workflow(*steps))
    trial.allows_ci = True
    outcome = trial.run()
    assert outcome.verdict == "proved"
    assert [check["name"] for check in outcome.settings["checks"]] == ["api tests", "web tests", "web mypy"]
    assert {result.origin for result in outcome.results} == {WORKFLOW}
    assert [result.linters for result in outcome.results] == [[], ["mypy"]]
    assert outcome.recipe.left_out == {
        "flake8": "it fails on the base, with output that cannot be compared: error: too long",
        "pylint": "it changes files when it runs on the base",
    }
    assert trial.steps.count("check web tests") == 1


def test_tests_that_ci_starts_beside_the_code_are_not_tried(trial):
    trial.install("shop-manage", f"touch {trial.folder}/ran")
    trial.commit(PYTHON | workflow("mkdir apart", {"run": "shop-manage test", "working-directory": "apart"}))
    trial.allows_ci = True
    outcome = trial.run()
    assert "unittest" in outcome.settings["check"]
    assert "shop-manage" not in str(outcome.recipe)
    assert not (trial.folder / "ran").exists()


def test_outside_the_sandbox_no_command_of_ci_runs_unseen(trial):
    trial.commit(PYTHON | workflow(f"touch {trial.folder}/ran", "python -m unittest"))
    outcome = trial.run()
    [question] = trial.questions
    assert f"touch {trial.folder}/ran" in question
    assert not (trial.folder / "ran").exists()
    assert outcome.settings["check"] == ".venv/bin/python -m unittest"
    assert "CI's commands are not used" in outcome.notes[0]


def test_in_the_sandbox_the_commands_of_ci_run_unasked(trial):
    require("bwrap")
    trial.commit({"rspec": "true"} | workflow("sh rspec"))
    outcome = trial.run(sandbox=True)
    assert outcome.has_passed
    assert outcome.results[0].command == "sh rspec"
    assert trial.questions == []


@pytest.mark.parametrize("npm", ["scripted", pytest.param("real", marks=pytest.mark.matrix)])
def test_a_stale_lock_file_is_named_with_its_error(trial, npm):
    require("npm")
    if npm == "scripted":
        trial.install("npm", QUICK_NPM)
    package = json.loads(NODE["package.json"]) | {"dependencies": {"tax": "file:tax"}}
    files = {
        "package.json": json.dumps(package),
        "package-lock.json": '{"lockfileVersion": 3}',
        "tax/package.json": "{}",
    }
    trial.commit(NODE | files)
    outcome = trial.run()
    assert outcome.settings["setup"] == "npm install --no-package-lock"
    assert "Setup `npm ci` failed" in outcome.notes[0]
    assert "may install other versions" in outcome.notes[0]


def test_the_users_pre_commit_hook_becomes_a_check(trial):
    trial.commit(SHOP)
    hook = trial.repository / ".git/hooks/pre-commit"
    hook.parent.mkdir()
    hook.write_text("#!/bin/sh\n! git diff --cached | grep '^+.*breakpoint'\n")
    hook.chmod(0o755)
    checks = trial.run().settings["checks"]
    assert [check["name"] for check in checks] == ["tests", "pre-commit hook"]

    hook.unlink()
    trial.commit({"notes.txt": "breakpoint()\n"})
    outcome = trial.run(checks=checks)
    assert outcome.verdict == "red"
    assert "+breakpoint()" in outcome.results[0].output


def test_a_failed_setup_is_not_repeated_for_another_check(trial):
    calls = trial.folder / "calls"
    trial.install("bundle", f"echo $1 >> {calls}; exit 1")
    trial.commit({"Gemfile": "", "Rakefile": "", "cart.rb": "1", "spec/cart_spec.rb": "", "test/cart_test.rb": ""})
    assert trial.run().verdict == "no_setup"
    assert calls.read_text().split() == ["config"]


def test_a_base_on_which_most_tests_fail_is_not_excused(trial):
    failing = "".join(f"    def test_{number}(self): self.fail('no Redis')\n" for number in range(9))
    trial.commit(PYTHON | {"test_cart.py": CASE + failing})
    outcome = trial.run(setup="", check="python3 -m unittest")
    assert outcome.verdict == "red"
    assert "9 of 10 tests" in outcome.reason


def test_one_shard_is_partly_proved_and_in_the_users_own_recipe_that_is_a_note(trial):
    job = {
        "strategy": {"matrix": {"shard": ["cart", "tax"]}},
        "steps": [{"run": "python -m unittest test_${{ matrix.shard }}"}],
    }
    trial.commit(PYTHON | {"test_tax.py": CASE, WORKFLOW: json.dumps({"on": "push", "jobs": {"test": job}})})
    trial.allows_ci = True
    guessed = trial.run()
    assert guessed.verdict == "partial"
    assert "test_tax.py" in guessed.reason

    written = trial.run(setup=guessed.settings.get("setup", ""), check=guessed.settings["check"])
    assert written.verdict == "proved"
    assert "test_tax.py" in written.gaps[0]


def test_a_linter_is_kept_only_if_it_can_fail_and_a_right_guess_runs_once(trial):
    trial.install("flake8", LINT)
    trial.install("mypy", LINT)
    trial.commit(PYTHON | workflow("python -m unittest", "set -o pipefail\nflake8 | tail -n 50", "mypy || true"))
    trial.allows_ci = True
    outcome = trial.run()
    assert outcome.is_complete
    assert [check["name"] for check in outcome.settings["checks"]] == ["tests", "flake8"]
    assert outcome.recipe.left_out == {"mypy || true": "it was not seen to fail on broken code"}
    assert trial.steps.count("setup") == 1
    assert [step for step in trial.steps if "tests" in step] == [
        "check tests",
        "check tests on deliberately broken cart.py",
    ]


def test_a_folder_without_tests_is_not_tried_and_is_named_as_unchecked(trial):
    theme = {f"theme/color{number}.py": "" for number in range(5)} | {
        "theme/pyproject.toml": "# pytest",
        "theme/tests/__init__.py": "",
    }
    trial.commit(under("api", PYTHON | {"requirements.txt": ""}) | theme)
    outcome = trial.run()
    assert outcome.is_complete
    assert outcome.recipe.unchecked == ["theme"]
    assert trial.steps.count("setup") == 1


def test_failing_tests_cause_no_other_installer(trial):
    require("node")
    trial.install("npm", "test $1 = ci || exec node --test")
    failing = "require('node:test')('port', () => { throw Error('closed') })\n"
    trial.commit(NODE | {"package-lock.json": "{}", "port.test.js": failing})
    assert trial.run().results[0].old_failures == ["port"]
    assert trial.steps.count("setup") == 1


@pytest.mark.matrix
def test_vitest_reports_although_its_settings_name_another_file(trial):
    require("npm")
    trial.variables |= os.environ | {"npm_config_offline": "false"}
    manifest = {"scripts": {"test": "vitest run --globals"}, "devDependencies": {"vitest": "3.2.7", "vite": "6"}}
    tests = "describe('cart', () => { test('total', () => {}); test('tax', () => { throw Error('old') }) })"
    files = {
        "package.json": json.dumps(manifest),
        "vitest.config.mjs": "export default { test: { reporters: [['junit', { outputFile: 'own.xml' }]] } }",
        "cart.js": "export const total = 0\n",
        "cart.test.js": f"import './cart'\n{tests}\n",
    }
    trial.commit(files)
    outcome = trial.run()
    assert outcome.is_complete
    assert outcome.results[0].old_failures == ["cart > tax"]


def test_linters_of_other_files_are_proved_and_a_script_that_ignores_their_result_is_not(trial):
    trial.install("yamllint", "! grep -r brokn .github")
    trial.install("shellcheck", "! grep unused bin/run")
    tasks = '#!/bin/sh\nunit() { pytest; }\nspell() { ! grep -q RuntimeError cart.py && ! grep teh cart.py; }\n"$@"\n'
    trial.commit(PYTHON | workflow("python -m unittest") | {"lint.sh": "yamllint || true\n", "bin/run": tasks})
    commands = {
        "tests": "python3 -m unittest",
        "yaml": "yamllint",
        "shell": "shellcheck",
        "task": "sh bin/run spell",
        "script": "sh lint.sh",
    }
    [gap] = trial.run(checks=[{"name": name, "command": command} for name, command in commands.items()]).gaps
    assert "`sh lint.sh` passes" in gap


def test_an_unknown_step_and_tests_in_a_container_are_both_named(trial):
    steps = workflow("lefthook run gate", "docker compose run --rm api")
    trial.commit(PYTHON | steps | {"api_tests/test_orders.py": CASE, "api_tests/vendors/test_list.py": CASE})
    outcome = trial.run()
    assert outcome.verdict == "partial"
    assert "`lefthook run gate`, `docker compose run --rm api`" in outcome.reason
    assert "api_tests/test_orders.py, api_tests/vendors/test_list.py" in outcome.reason


def node_test(title, body=""):
    return f"require('../cart')\nrequire('node:test')('{title}', () => {{ {body} }})\n"


def test_one_shard_of_four_is_partly_proved_and_all_four_are_proved(trial):
    require("node")
    tests = {f"test/{name}.test.js": node_test(name) for name in "abcd"}
    tests["test/b.test.js"] = "require('../cart')\nconst { test } = require('node:test')\ntest('b', () => {})\n"
    job = {
        "strategy": {"matrix": {"shard": [1, 2, 3, 4]}},
        "steps": [{"run": "node --test --test-shard=${{ matrix.shard }}/4"}],
    }
    files = {"package.json": "{}", "cart.js": "", WORKFLOW: json.dumps({"on": "push", "jobs": {"test": job}})}
    trial.commit(files | tests)
    trial.allows_ci = True
    guessed = trial.run()
    assert guessed.verdict == "partial"
    assert sum(path in guessed.reason for path in tests) == 3
    assert trial.run(checks=[{"command": f"node --test --test-shard={shard}/4"} for shard in "1234"]).is_complete


def test_a_check_that_leaves_no_record_is_partly_proved(trial):
    trial.commit(SHOP | PYTHON)
    [gap] = trial.run(setup="", check="make test", left_out={"*": "they run"}).gaps
    assert "does not report which files it runs" in gap
    assert "test_cart.py" in gap


@pytest.mark.parametrize("option", ["", " --test-reporter=junit --test-reporter-destination={report}"])
def test_a_check_is_not_blamed_for_a_file_that_it_was_not_seen_to_run(trial, option):
    require("node")
    cases = "".join(f"require('node:test')(`case ${{{number}}}`, () => {{}})\n" for number in range(20))
    browser = "import { test } from '@playwright/test'\ntest('case 1', async () => {})\n"
    files = {"test/cart.test.js": node_test("old", "throw Error('old')") + cases, "tests_ui/login.spec.js": browser}
    trial.commit(files | {"package.json": "{}", "cart.js": ""})
    outcome = trial.run(setup="", check=f"node --test{option} test/cart.test.js")
    assert outcome.is_complete, outcome.reason
    assert outcome.results[0].old_failures == ["old"]


@pytest.mark.parametrize(
    ("linter", "fault"),
    [("ruff check", "import os\n"), pytest.param("mypy cart.py", "rate: int = ''\n", marks=pytest.mark.matrix)],
)
def test_a_linter_that_fails_on_the_base_is_kept(trial, linter, fault):
    name = linter.split()[0]
    trial.install(name, f'exec {sys.executable} -m {name} "$@"')
    trial.commit(PYTHON | {"cart.py": fault} | workflow("python -m unittest", linter))
    trial.allows_ci = True
    outcome = trial.run()
    assert outcome.is_complete
    assert [check["name"] for check in outcome.settings["checks"]] == ["tests", name]
    assert f"`{name}` fails on the base. It is kept, and only its new findings fail a change." in outcome.notes


def test_linters_do_not_run_after_the_tests_have_failed(trial):
    trial.commit(PYTHON | {"cart.py": "import lost\n"})
    assert trial.run(checks=[{"command": "python3 -m unittest"}, {"command": "mypy"}]).verdict == "red"
    assert "check mypy" not in trial.steps


def test_a_linter_as_the_check_causes_no_install_of_a_test_runner(trial):
    trial.install("mypy", "false")
    trial.commit(PYTHON)
    trial.run(check="mypy cart.py")
    assert trial.steps.count("setup") == 1


def test_a_failed_download_is_named_at_once_and_a_second_one_ends_the_search(trial):
    trial.install("python3", "echo Could not resolve host: mirror; false")
    trial.commit(PYTHON | {"tox.ini": "[testenv]"})
    assert trial.run().verdict == "no_setup"
    assert trial.warnings[0] == "A download has failed: Could not resolve host: mirror"
    assert trial.steps.count("setup") == 2


def test_a_python_that_the_checks_do_not_need_is_no_problem(trial):
    trial.commit(PYTHON | {".python-version": "3.99", "requirements.txt": ""})
    outcome = trial.run()
    assert trial.warnings == []
    assert outcome.missing == []
    assert "Python 3.99" in outcome.notes[0]


def test_the_summary_names_a_test_step_of_ci_that_was_dropped_unless_it_has_a_reason(trial):
    trial.install("tox", "exit 1")
    trial.commit(PYTHON | workflow("tox -e py"))
    trial.allows_ci = True
    outcome = trial.run()
    rows = dict(describe_checks(outcome, outcome.recipe))
    assert rows["trial"] == "! partly proved: no check runs these test steps of CI: `tox -e py`"

    outcome = trial.run(**outcome.settings, left_out={"tox *": "it only starts unittest"})
    rows = dict(describe_checks(outcome, outcome.recipe))
    assert rows["trial"].startswith("✓ proved")


def test_the_tox_of_ci_comes_before_a_makefile(propose):
    proposed = propose(SHOP | PYTHON | workflow("pip install tox", "tox -e py"))
    assert proposed.tests[""]["command"] == "tox -e py"


def test_all_environments_of_tox_come_after_a_plain_runner(propose):
    files = PYTHON | workflow("pip install tox", "tox")
    assert propose(files).tests[""]["command"] != "tox"
    assert propose(SHOP | files).tests[""]["command"] == propose(files).tests[""]["command"]


def test_a_verbose_pytest_is_no_question_for_its_version(propose):
    assert propose(PYTHON | workflow("pytest -v")).tests[""]["command"] == "pytest -v"


def test_only_a_workspace_is_built_before_the_first_try_of_its_tests(propose):
    files = NODE | workflow("npm run build", "npm test")
    assert not propose(files).tests[""].get("prepare")
    assert propose(files | {"pnpm-workspace.yaml": "packages: [tax]"}).tests[""]["prepare"] == "npm run build"


def test_the_environment_of_tox_that_builds_the_package_is_no_test(propose):
    assert propose(PYTHON | workflow("tox -e build", "tox -e tests")).tests[""]["command"] == "tox -e tests"


def test_an_action_of_the_same_repository_may_be_named_with_a_dollar(propose):
    action = {"install/action.yml": "runs: {steps: [{run: npm ci}]}"}
    assert propose(NODE | action | workflow({"uses": "$/install"}, "npm test")).tests[""]["setup"] == "npm ci"


def test_a_script_without_a_shebang_runs_in_bash_as_in_ci(propose):
    files = PYTHON | workflow("./locales.sh", "pytest") | {"locales.sh": "cp de{.po,.mo}"}
    assert propose(files).tests[""]["prepare"] == "bash -ec ./locales.sh"


def test_no_other_installer_is_tried_for_a_preparation_that_has_failed_twice_alike(trial):
    trial.install("python3", "mkdir -p .venv/bin; touch .venv/bin/activate; ln -s /bin/true .venv/bin/pip")
    trial.commit(PYTHON | workflow("./locales.sh", "pytest") | {"tox.ini": "[testenv]"})
    trial.allows_ci = True
    trial.run()
    assert trial.steps.count("prepare") == 2


def test_the_variables_of_an_example_are_the_second_guess(propose):
    proposed = propose(PYTHON | {".env.example": "CURRENCY=EUR\nURL=$HOST/shop\n"})
    assert proposed.options[""].tests[1].check.environment == {"CURRENCY": "EUR"}


def test_the_command_of_ci_gets_the_variables_of_an_example_before_another_installer_is_tried(propose):
    first, second, *_ = propose(PYTHON | workflow("pytest") | {".env.example": "CURRENCY=EUR"}).options[""].tests
    assert second.check.setup == first.check.setup
    assert second.check.environment == {"CURRENCY": "EUR"}


def test_a_command_that_stops_at_a_red_linter_is_proved_as_that_linter(trial):
    trial.install(
        "flake8",
        "echo cart.py:1: old; for f in *.py; do python3 -m ast $f >/dev/null 2>&1 || echo $f:1: bad; done; false",
    )
    trial.commit(PYTHON | workflow("make ci") | {"Makefile": "ci:\n\tflake8\n\tpython -m unittest\n"})
    trial.allows_ci = True
    assert trial.run().recipe.checks[1].command == "make ci"


def test_a_linter_that_is_left_out_for_a_missing_program_says_what_to_install(trial):
    trial.install("pytest", f"exec {sys.executable} -B -m unittest")
    trial.commit(PYTHON | workflow("pytest", "shoplint"))
    trial.allows_ci = True
    assert "Install shoplint" in " ".join(trial.run().notes)


def test_a_job_whose_tests_need_an_artifact_is_not_tried(propose):
    download = {"uses": "actions/download-artifact@v4"}
    assert not propose(PYTHON | workflow(download, "rm -rf src", "pytest")).origins
    assert propose(PYTHON | workflow("pytest", download)).origins
    pipeline = "build: {script: make, artifacts: {paths: [dist]}}\ntest: {script: pytest, needs: [build]}"
    assert "needs another job's artifact" in propose(PYTHON | {".gitlab-ci.yml": pipeline}).notes


def test_a_side_job_does_not_stand_in_for_one_that_needs_an_artifact(propose):
    jobs = {
        "tests": {"steps": [{"uses": "actions/download-artifact@v4"}, {"run": "tox -e py"}]},
        "colors": {"steps": [{"run": "tox -e color"}]},
    }
    assert "unittest" in propose(PYTHON | {WORKFLOW: json.dumps({"on": "push", "jobs": jobs})}).tests[""]["command"]


def test_a_pre_commit_hook_that_runs_the_tests_is_no_second_check(trial):
    trial.commit(PYTHON)
    hook = trial.repository / ".git/hooks/pre-commit"
    hook.parent.mkdir()
    hook.write_text("#!/bin/sh\npython3 -m unittest\n")
    hook.chmod(0o755)
    assert len(trial.run().recipe.checks) == 1


def test_a_later_job_uninstalls_no_linter(propose):
    scripts = {"test": "pytest", "lint": "pip install flake8\nflake8", "docs": "cd docs\nuv sync\nuv run codespell"}
    jobs = {name: {"steps": [{"run": script}]} for name, script in scripts.items()}
    linters = propose(PYTHON | {WORKFLOW: json.dumps({"on": "push", "jobs": jobs})}).linters[""]
    assert linters[1]["setup"] == "uv sync --inexact"


def test_the_ruff_of_an_action_is_no_package_of_the_environment(propose):
    [ruff] = propose(PYTHON | workflow("uv sync", "uv run pytest", {"uses": "astral-sh/ruff-action@v3"})).linters[""]
    assert ruff["setup"] == "uv pip install --target .venv/opt ruff"
    assert is_one_linter(ruff["command"])


@pytest.mark.parametrize(("test", "is_noted"), [("false", True), (None, False)])
def test_a_service_that_is_not_started_is_named(trial, test, is_noted):
    compose = "services: {db: {image: 'mongo:7'}, web: {build: ., image: shop}, admin: {image: adminer}}"
    makefile = {"Makefile": f"test:\n\t{test}\n"} if test else {}
    trial.commit(SHOP | makefile | {"compose.yml": compose})
    outcome = trial.run()
    assert "does not start these Compose services: mongo:7." in trial.warnings[0]
    assert (trial.warnings[0] in outcome.notes) == is_noted
