"""What `init` writes and says for a project with several parts. The trial's outcomes are given."""

import tomllib
from dataclasses import replace
from unittest.mock import MagicMock

import pytest

from postroom.checking.detect.model import Budget, PartResult, TrialOutcome
from postroom.checking.detect.problems import describe_problems, name_problems
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.recipes.resolution import resolve_recipe, with_findings
from postroom.core import settings_loader
from postroom.errors import Invalid
from postroom.forges.credentials import Credential
from postroom.forges.model import Location
from postroom.unattended.onboarding import document, proof, summary
from postroom.unattended.onboarding.plan import Plan
from postroom.unattended.onboarding.recipe_planner import RecipePlanner
from postroom.unattended.onboarding.sharing import recipe_of
from standins.forges.driver import git


def finding(**settings):
    """Return a recipe with nothing but these settings."""
    return Recipe.of(Project.of(settings))


PREVIEW = {"command": "npm run dev", "port": 5173}
BACKEND = {
    "name": "backend",
    "setup": '\nuv sync \\\n  --locked\necho """\'$HOME\'"',
    "command": "pytest",
    "environment": {"DATABASE_URL": "postgres://db/test"},
    "tools": {"python": "3.12"},
    "services": ["redis", {"name": "postgresql", "host": "db"}],
}
FRONTEND = {"name": "frontend", "command": "npm test"}
PASSED = PartResult(name="backend", verdict="proved", command="pytest", tests=412, uses=["redis"], linters=["mypy"])
FAILED = PartResult(name="frontend", verdict="no_setup", reason="it needs Node 22", remedy="Install Node 22.")
PARTIAL = TrialOutcome(
    verdict="partial",
    reason=FAILED.reason,
    recipe=finding(checks=[BACKEND], unchecked=["frontend"]),
    results=[PASSED, FAILED],
)
WHOLE = TrialOutcome(verdict="proved", recipe=finding(checks=[BACKEND, FRONTEND], preview=PREVIEW))
AS_WRITTEN = TrialOutcome(verdict="partial", results=[PASSED, PartResult(name="frontend", verdict="no_check")])


@pytest.fixture
def file(tmp_path):
    git(tmp_path, "init", "--quiet")
    source = 'name = "shop"\nprovider = "github"\nrepositories = ["acme/shop"]\npoll = true\ntoken = "gh"\nqueue = "q"'
    runner = f'name = "shop"\nqueues = ["q"]\nprogram = "claude"\nrepository = "{tmp_path}"\ncheck = "mine"  # old'
    (file := tmp_path / "postroom.toml").write_text(
        f"format = 2\n\n[[runner]]\nsandbox = false\n{runner}\n\n[[source]]\n{source}\n"
    )
    return file


@pytest.fixture
def update(file, monkeypatch):
    """Update the runner with the outcomes of its trials. Return the outcome, the text shown, and what is written."""

    def run(*outcomes):
        left = list(outcomes)

        def run_trial(request, *_, **__):
            outcome = left.pop(0)
            findings = {name: value for name, value in vars(outcome.recipe.written).items() if value}
            return replace(outcome, recipe=with_findings(resolve_recipe(Project(), request.commands), **findings))

        monkeypatch.setattr(proof, "run_trial", run_trial)
        loaded = settings_loader.load({"data": file.parent}, {})
        location = Location(kind="github", url="https://github.com", repository="acme/shop")
        plan = Plan(file=file, data=file.parent, location=location)
        plan.begin_update()
        planner = RecipePlanner(
            plan=plan, settings=loaded, flags={}, dialog=MagicMock(), ask_agent=False, budget=Budget()
        )
        outcome = planner.prove({}, token="token")
        assert left == []
        plan.write(Credential(token="token", origin="gh", reference="gh"))
        proof.record(plan.planned_runner, outcome, loaded)
        return outcome, plan.text, tomllib.loads(file.read_text())["runner"][0]

    return run


def test_a_part_is_searched_for_until_it_is_proved(update):
    _, shown, runner = update(TrialOutcome(verdict="red"), PARTIAL)
    assert runner["checks"] == [BACKEND]
    assert runner["unchecked"] == ["frontend"]
    assert "check" not in runner
    assert "[[runner.checks]]" in shown
    assert '#   check = "mine"' in shown

    outcome, _, runner = update(AS_WRITTEN, replace(PARTIAL, recipe=finding(checks=[BACKEND | {"command": "other"}])))
    assert outcome.verdict == "partial"
    assert outcome.results == [PASSED, FAILED]
    assert runner["checks"] == [BACKEND]

    _, _, runner = update(AS_WRITTEN, WHOLE)
    assert runner["checks"] == [BACKEND, FRONTEND]
    assert runner["preview"] == PREVIEW
    assert "unchecked" not in runner
    assert "Bash(npm *)" in runner["arguments"]
    assert update(TrialOutcome(verdict="proved"))[2] == runner

    _, _, runner = update(
        TrialOutcome(verdict="red"), TrialOutcome(verdict="proved", recipe=finding(check="make test"))
    )
    assert runner["check"] == "make test"
    assert "checks" not in runner


@pytest.mark.parametrize("verdict", ["proved", "red"])
def test_a_better_recipe_keeps_what_only_the_former_one_had_if_that_passes(update, file, verdict):
    licences = {"command": "make licences"}
    old = {"checks": [BACKEND, licences], "left_out": {"e2e": "slow"}, "from_ci": {"ci.yml": "0123456789ab"}}
    document.store(file, {"runner": {"name": "shop", "check": None, **old}})
    found = {"name": "backend", "setup": "uv sync", "command": "pytest all"}
    outcome, _, runner = update(
        TrialOutcome(verdict="proved", gaps=["A test file is in no report."]),
        TrialOutcome(verdict="proved", recipe=finding(checks=[found])),
        TrialOutcome(verdict=verdict, reason="make fails"),
    )
    if verdict == "proved":
        assert runner["checks"] == [BACKEND | {"command": "pytest all"}, licences]
        assert runner["left_out"] == old["left_out"]
    else:
        assert runner["checks"] == [found]
        assert "make fails" in outcome.notes[-1]


@pytest.mark.parametrize("former_command", ["pytest -k fast", "./run-some", "./broken {report}"])
def test_a_better_check_of_the_tests_replaces_the_former_one(update, file, former_command):
    former = [{"command": former_command, "environment": {"TZ": "UTC"}}, {"command": "make licences"}]
    document.store(file, {"runner": {"name": "shop", "check": None, "checks": former, "from_ci": {"ci": "0" * 12}}})
    some = PartResult(name="", verdict="proved", command="./run-some", tests=1)
    every = PartResult(name="", verdict="proved", command="./run-all", tests=9)
    _, _, runner = update(
        TrialOutcome(verdict="partial", results=[some]),
        TrialOutcome(verdict="proved", recipe=finding(check="./run-all"), results=[every]),
        TrialOutcome(verdict="proved"),
    )
    assert runner["checks"] == [{"command": "./run-all", "environment": {"TZ": "UTC"}}, {"command": "make licences"}]


def test_the_summary_has_each_part_and_its_remedy(update, file):
    outcome, _, _ = update(TrialOutcome(verdict="red"), PARTIAL)
    [runner] = settings_loader.load({"data": file.parent}, {}).runner
    said = str(summary.describe_checks(outcome, recipe_of(runner)))
    assert all(each in said for each in ("412 tests; with redis", "mypy", "✗ setup fails", "unchecked")), said
    assert describe_problems(outcome, runner) == [("frontend", "it needs Node 22."), ("", "Install Node 22.")]
    assert not summary.is_proved(outcome)
    assert name_problems(outcome) == "The checks leave something out"


def test_a_report_is_adopted_and_old_failures_are_named(update):
    result = PartResult(name="", verdict="proved", old_failures=["test_printer"])
    found = TrialOutcome(verdict="proved", recipe=finding(check="mine {report}"), results=[result])
    outcome, _, runner = update(found)
    assert runner["check"] == "mine {report}"
    rows = summary.describe_checks(outcome, Recipe([]))
    assert ("check", "✓ passes apart from old failures, and fails on broken code") in rows
    assert ("", "already failing on the base, as pull requests will say: test_printer") in rows


def test_settings_with_checks_stay_editable(file):
    document.store(file, {"runner": {"name": "shop", "checks": [BACKEND, FRONTEND]}})
    document.store(file, {"runner": {"name": "blog", "checks": [FRONTEND], "base": "main"}, "source": {"name": "blog"}})
    for name in ("shop", "blog"):
        document.store(file, {"runner": {"name": name, "allow_hosts": ["pypi.org"], "preview": PREVIEW}})
    shop, blog = tomllib.loads(file.read_text())["runner"]
    assert shop["checks"] == [BACKEND, FRONTEND]
    assert shop["allow_hosts"] == ["pypi.org"]
    assert blog["checks"] == [FRONTEND]
    assert 'check = "mine"  # old' in file.read_text()
    assert file.read_text().count("[[runner.checks]]") == 3
    document.remove(file, {"runner": ["shop"], "source": ["shop"]})
    assert tomllib.loads(file.read_text()) == {"format": 2, "runner": [blog], "source": [{"name": "blog"}]}


def test_a_runner_that_is_spread_over_the_file_is_never_damaged(file):
    file.write_text(text := f'{file.read_text()}\n[[runner.checks]]\ncommand = "lint"\n')
    try:
        document.store(file, {"runner": {"name": "shop", "base": "main"}})
    except Invalid:
        assert file.read_text() == text
    else:
        assert tomllib.loads(file.read_text())["runner"] == [tomllib.loads(text)["runner"][0] | {"base": "main"}]
