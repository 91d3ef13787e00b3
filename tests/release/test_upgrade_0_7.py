"""What the real release 0.7 has begun goes on after an upgrade in place, with its settings and programs."""

import json
import os
import subprocess
from contextlib import closing

import pytest

from patience import PATIENCE_S
from release.upgrading import Installation, daemon, merge, status
from terminal.checker.support import Agent, make_shop
from unattended.issues.feedback.waiting import wait_for, wait_for_update

pytestmark = [pytest.mark.journey, pytest.mark.matrix, pytest.mark.no_tables]
CLAUDE = """#!/usr/bin/env python3
import json, pathlib, sys

if "--version" in sys.argv:
    sys.exit()
with open(pathlib.Path(__file__).with_name("budgets"), "a") as budgets:
    print(sys.argv[sys.argv.index("--max-budget-usd") + 1], file=budgets)
is_review = "Add pears" in sys.stdin.read()
with open("cart", "a") as cart:
    print("pears" if is_review else "apples", file=cart)
cost = 3 if is_review else 4
print(json.dumps({"type": "result", "result": "Added.", "is_error": False, "total_cost_usd": cost}))
"""


@pytest.fixture
def installation(tmp_path):
    return Installation(tmp_path / "venv", "0.7.0")


@pytest.fixture
def data(tmp_path):
    return tmp_path / "data"


@pytest.fixture
def variables(installation, data, tmp_path):
    return {"PATH": f"{installation.bin}:{os.environ['PATH']}", "HOME": str(tmp_path), "POSTROOM_DATA": str(data)}


def run(command, folder, variables):
    """Return the output and the errors of a command that has to succeed."""
    process = subprocess.run(
        command, shell=True, cwd=folder, env=variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert process.returncode == 0, process.stdout + process.stderr
    return process.stdout + process.stderr


def read_inbox(agent):
    return [message["body"] for message in json.loads(agent.do("postroom inbox --json"))]


def test_an_attached_agent_keeps_its_todo_and_mail_and_finishes_the_plan(
    installation, data, variables, database_url, tmp_path
):
    shop = make_shop(tmp_path / "shop")
    steps = {
        "table": {"queue": "inbox", "title": "Add the table"},
        "api": {"queue": "inbox", "title": "Add the API", "after": ["table"]},
        "mail": {"queue": "inbox", "title": "Send the mail", "after": ["api"]},
    }
    with daemon(data, database_url, python=installation.python) as admin:
        assert admin.request("GET", "/v1/status")["version"] == "0.7.0"
        ann = Agent("ann", [], folder=shop, variables=variables, python=installation.python)
        plan = admin.create_plan("Gift cards", steps)
        table, api, mail = (step.id for step in plan.steps)
        ann.do(f"postroom todo claim {table}; postroom todo complete {table} --result gift_cards")
        ann.claim(api)
        admin.request("POST", "/v1/messages", {"recipient": "ann", "body": "Amounts are in cents"})

    installation.upgrade()

    with closing(ann), daemon(data, database_url, python=installation.python) as admin:
        claimed = admin.get(api)
        assert claimed.owner == "ann"
        assert claimed["after"][0]["result"] == "gift_cards"
        assert "Amounts are in cents" in read_inbox(ann)
        ann.do(f"postroom todo complete {api}")
        wait_for(lambda: any(mail in body for body in read_inbox(ann)))
        ann.do(f"postroom todo claim {mail}; postroom todo complete {mail}")
        assert admin.request("GET", f"/v1/plans/{plan.id}")["state"] == "done"
        assert [admin.get(step.id).attempt for step in plan.steps] == [1, 1, 1]
        assert admin.request("GET", "/v1/status")["problems"] == []


def test_a_pull_request_in_review_goes_on_with_the_rest_of_its_budget(
    installation, data, variables, database_url, gitea, tmp_path
):
    program = tmp_path / "claude"
    program.write_text(CLAUDE)
    program.chmod(0o700)
    variables |= {"GITEA_TOKEN": gitea.tokens["bot"], "ANTHROPIC_API_KEY": "none"}
    init = f"postroom init --yes --no-service --no-trial --no-sandbox --program={program} --check='test -f README.md'"
    run(init, gitea.clone(tmp_path / "shop"), variables)
    settings = (data / "postroom.toml").read_text()
    assert "issue_budget_usd = 10" in settings
    name = gitea.name.replace("/", "-")
    issue = gitea.open_issue(body="The cart is empty")
    gitea.label(issue)

    with daemon(data, database_url, python=installation.python, HOME=str(tmp_path)) as admin:
        wait_for(lambda: "ready for review" in status(gitea, issue))
        [pull] = gitea.pulls()
        admin.request("PATCH", f"/v1/queues/{name}", {"paused": True})
        gitea.review(pull.ref, "Add pears")
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "feedback" in {todo.kind for todo in admin.list_todos().todos})

    installation.upgrade()

    with daemon(data, database_url, python=installation.python, HOME=str(tmp_path)) as admin:
        admin.request("PATCH", f"/v1/queues/{name}", {"paused": False})
        wait_for_update(gitea, pull, 1)
        merge(gitea, pull)
        admin.request("POST", f"/v1/sources/{name}/poll")
        wait_for(lambda: "Postroom: merged" in status(gitea, issue))
        assert "$7.00" in run("postroom issues", tmp_path, variables)
        assert "$43.00" in run("postroom runner costs", tmp_path, variables)
        assert admin.request("GET", "/v1/status")["problems"] == []

    assert [float(budget) for budget in (tmp_path / "budgets").read_text().split()] == [10, 6]
    assert gitea.read("main", "cart") == "apples\npears\n"
