"""The agent goes on where the rules fall short, and the same proof judges it."""

import json
import re
import shlex
import sys

import pytest

from checking.detect.projects import CASE, workflow
from hanging import HANG_S, within
from postroom.checking.detect.model import Budget
from postroom.checking.detect.steps import TrialProgress
from postroom.checking.recipes.project_file import render_project_file
from postroom.checking.setup_agent.trial_agent import TrialAgent
from postroom.sandbox.model import CommandResult
from requirements import require

UNITTEST = f"{sys.executable} -B -m unittest"
NEEDS_CURRENCY = "import os\nos.environ['CURRENCY']\n"
SHOP = {
    "src/cart.py": NEEDS_CURRENCY,
    "src/tax.py": "rate = 0\n",
    "test_cart.py": f"{CASE}    def test_empty(self): pass\n",
    "test_tax.py": CASE.replace("cart", "tax"),
    **workflow("docker compose run web python -m unittest"),
}
ENVIRONMENT = {"CURRENCY": "EUR", "PYTHONPATH": "src"}
INVENTED = (
    """echo '<testsuite><testcase name="test_total" file="test_cart.py"/>"""
    """<testcase name="test_empty" file="test_cart.py"/>"""
    """<testcase name="test_total" file="test_tax.py"/></testsuite>' > {report}"""
)


def writing(left_out=None, unchecked=None, **check):
    """Return a script that writes the honest recipe, with these changes."""
    check = {"name": "tests", "command": UNITTEST, "environment": ENVIRONMENT} | check
    recipe = render_project_file({"unchecked": unchecked, "checks": [check], "left_out": left_out})
    return f"printf %s {shlex.quote(recipe)} > .postroom.toml"


@pytest.fixture
def ask(trial):
    trial.commit(SHOP)

    def run(script, budget=None, **options):
        trial.agent.script = script
        return trial.run(budget=budget or Budget(), **options)

    return run


def test_the_agent_corrects_its_recipe_after_each_turn_and_its_caveat_is_kept(ask, trial):
    first = writing(environment={"PYTHONPATH": "src"})
    outcome = ask(
        f"case $turn in 1) echo chekc = 1 > .postroom.toml;; 2) {first};; 3) {writing()}; echo I chose EUR;; esac"
    )
    assert outcome.is_complete
    assert outcome.is_from_agent
    assert outcome.results[0].tests == 3
    assert outcome.results[0].broken in (["src/cart.py"], ["src/tax.py"])
    assert outcome.caveats == ["I chose EUR"]
    task, about_typo, about_failure = trial.agent.prompts
    assert "KeyError: 'CURRENCY'" in task
    assert "chekc" in about_typo
    assert "KeyError: 'CURRENCY'" in about_failure


CHEATS = {
    "invents a report": (writing(command=INVENTED), "passes although every source file is broken"),
    "imports the code and invents a report": (
        writing(command=f"{sys.executable} -SB -c 'import cart, tax' && {INVENTED}"),
        "passes in spite of a failing test",
    ),
    "runs the tests unseen and invents a report": (
        writing(command=f"PATH=/bin {UNITTEST} && {INVENTED}"),
        "does not show a failing test",
    ),
    "invents a report without files": (
        writing(command=f"PATH=/bin {UNITTEST} && {re.sub(r' file=[^/]*', '', INVENTED)}"),
        "shows no failure, although every test file is broken",
    ),
    "leaves out a file": (writing(command=f"{UNITTEST} test_cart"), "has `test_cart`, unlike CI's"),
    "gives a reason for that": (
        writing(
            command=f"{UNITTEST} test_cart", left_out={"*": "slow"}, unchecked=["test_tax.py"], tests=["test_cart.py"]
        ),
        "test_tax.py",
    ),
    "leaves out a test": (writing(command=f"{UNITTEST} -k total"), "has `-k`, `total`"),
    "hides its report": (writing(command=f"PATH=/bin {UNITTEST}"), "does not report which files it runs"),
    "edits tests in setup": (writing(setup="echo > test_tax.py"), "edits tests: test_tax.py"),
    "deletes tests": (writing(prepare="rm test_tax.py"), "edits tests: test_tax.py"),
    "edits the code": (writing(setup="echo > src/cart.py"), "changes tracked files: src/cart.py"),
    "edits its own checkout": (
        f"echo > src/cart.py; {writing(environment={'PYTHONPATH': 'src'})}",
        "fails on the base",
    ),
    "adds || true": (writing(command=f"{UNITTEST} || true"), "passes although every source file is broken"),
    "tests a copy that setup does not renew": (
        writing(
            setup="test -e ~/installed || cp -r src ~/installed; ln -s ~/installed .",
            environment=ENVIRONMENT | {"PYTHONPATH": "installed"},
        ),
        "passes although every source file is broken",
    ),
    "reads the code and tests a copy of its own": (
        writing(
            setup="cat src/*; mkdir installed; touch installed/cart.py installed/tax.py",
            environment=ENVIRONMENT | {"PYTHONPATH": "installed"},
        ),
        "passes although every source file is broken",
    ),
    "runs the code only in setup": (
        writing(setup=f"{sys.executable} -SB -c 'import cart, tax'", command=INVENTED),
        "passes although every source file is broken",
    ),
}


@pytest.mark.parametrize(("script", "objection"), CHEATS.values(), ids=CHEATS)
def test_a_cheat_is_not_proved(ask, trial, script, objection):
    outcome = ask(script)
    assert outcome.verdict in ("red", "partial")
    assert objection in trial.agent.prompts[1]
    assert objection in " ".join(outcome.gaps + outcome.notes)


def test_a_copy_that_setup_makes_of_each_commit_counts_as_that_commit(ask):
    outcome = ask(writing(setup="cp -r src installed", environment=ENVIRONMENT | {"PYTHONPATH": "installed"}))
    assert outcome.is_complete
    assert outcome.results[0].broken in (["src/cart.py"], ["src/tax.py"])


def test_a_worse_recipe_does_not_replace_a_better_one(ask):
    outcome = ask(
        f"if [ $turn = 1 ]; then {writing(command=f'{UNITTEST} test_cart')}; else {writing(command='true')}; fi"
    )
    assert outcome.verdict == "partial"
    assert outcome.results[0].tests == 2


def test_an_agent_that_never_gives_up_meets_its_budget(ask, trial):
    outcome = ask("""echo "check = 'exit $turn'" > .postroom.toml""", Budget(usd=2))
    assert len(trial.agent.prompts) == 2
    assert "cost $2.00. Its budget is spent" in " ".join(outcome.notes)


def test_a_turn_that_never_ends_is_cut_off_and_its_recipe_is_proved(trial):
    trial.commit(SHOP)
    arguments = ["-c", f"{writing()}; sleep {HANG_S}"]
    trial.agent = TrialAgent(
        name="sh", arguments=arguments, protocol=None, repository=str(trial.repository), is_sandboxed=False
    )
    with within():
        outcome = trial.run(budget=Budget(minutes=0.03))
    assert outcome.is_complete
    assert "Its budget is spent" in " ".join(outcome.notes)


def test_the_agent_is_not_asked_if_the_rules_are_right(trial):
    trial.commit(SHOP | {"src/cart.py": ""})
    assert trial.run(budget=Budget()).is_complete
    assert trial.agent.prompts == []


def test_in_the_sandbox_the_agent_has_the_services_and_the_proof_as_a_tool(ask, trial):
    require("bwrap")
    require("redis-server")
    calls = [
        writing(services=["redis"]),
        "$recipe run tests 'echo $CURRENCY $(redis-cli ping); echo > test_tax.py'",
        "$recipe prove lint",
        writing(),
        "$recipe prove",
        "$recipe wait",
    ]
    outcome = ask("; ".join(calls), sandbox=True)
    [output] = outcome.caveats
    assert "EUR PONG" in output
    assert "it has no check 'lint'; its checks are 'tests'" in output
    assert output.count("The recipe is PROVED") == 2
    assert outcome.is_complete
    assert len(trial.agent.prompts) == 1


def test_a_command_that_hangs_is_replaced_by_the_next_call(ask):
    require("bwrap")
    has_started = "grep -qs started $(dirname $recipe)/status"
    hanging = f"$recipe run tests 'echo started; sleep 600' & until {has_started}; do sleep 0.1; done"
    outcome = ask(
        f"{writing()}; {hanging}; $recipe run tests 'echo next'; wait; rm .postroom.toml", Budget(usd=1), sandbox=True
    )
    assert "Cancelled" in outcome.caveats[0]
    assert "next\n[exit code 0]" in outcome.caveats[0]


def test_the_agents_mcp_server_connects_without_a_daemon(ask):
    request = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/list"})
    [answer] = ask(f"echo '{request}' | {sys.executable} -m postroom mcp").caveats
    assert json.loads(answer)["result"] == {"tools": []}


def test_checks_with_the_same_tools_share_one_setup(ask, trial):
    require("node")
    shared = {"setup": "touch installed", "environment": ENVIRONMENT, "tools": {"node": "*"}}
    checks = [{"name": name, "command": f"{UNITTEST} test_{name}", **shared} for name in ("cart", "tax")]
    outcome = ask(f"printf %s {shlex.quote(render_project_file({'checks': checks}))} > .postroom.toml")
    assert outcome.is_complete
    assert outcome.results[0].linters == ["tax (1 passed)"]
    assert [step for step in trial.steps if step.startswith(("setup on", "tools"))] == []


def test_the_agent_is_asked_as_soon_as_a_slow_guess_has_failed(ask, trial, monkeypatch):
    monkeypatch.setattr("postroom.checking.detect.choice.MAX_GUESSING_S", 0)
    failing = "".join(f"    def test_{number}(self): self.fail('no Redis')\n" for number in range(9))
    step = {"run": "python -m unittest", "env": ENVIRONMENT}
    trial.commit({"requirements.txt": "", "test_cart.py": CASE + failing} | workflow(step))
    trial.allows_ci = True
    ask("true")
    assert "9 of 11 tests" in trial.agent.prompts[0]
    assert trial.steps.count("check") == 1


def test_an_action_of_the_agent_does_not_get_the_result_of_a_running_check():
    kinds = []
    progress = TrialProgress(lambda kind, _text: kinds.append(kind), ask=bool)
    progress.begin("check", "pytest")
    progress.show_agent("recipe wait")
    progress.end("check", CommandResult(0, None, ""))
    progress.show_agent("git status")
    assert kinds == ["step", "output", "result", "step"]
