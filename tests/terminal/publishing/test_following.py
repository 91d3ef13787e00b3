"""A pull request comes back to its team, with real checkers, the daemon and the commands."""

import subprocess
import sys

import pytest

from patience import PATIENCE_S
from processes import wait_until
from standins.forges.driver import git
from terminal.checker.support import COMMIT, do_step, feature
from terminal.publishing.test_story import connect, run
from unattended.issues.marks import on
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

QUICK_FOLLOWER = """
from postroom.cli.main import main
from postroom.terminal.publishing import following
following.FORGE_POLL_S = following.PLAN_POLL_S = 0.3
main()
"""


@pytest.fixture
def person(team, hosted):
    person = connect(team, hosted)
    team.variables |= {name: value for name, value in person.items() if name.startswith("GIT_")}
    return person


@pytest.fixture
def follow(team, person, tmp_path):
    """Starts the command, which prints into `follow.log`."""
    processes = []

    def start(plan):
        command = [sys.executable, "-c", QUICK_FOLLOWER, "plan", "publish", plan, "--follow"]
        with start.log.open("a") as log:
            processes.append(subprocess.Popen(command, cwd=team.clone, env=person, stdout=log, stderr=log))
        return processes[-1]

    start.log = tmp_path / "follow.log"
    yield start
    for process in processes:
        process.kill()
        process.wait(PATIENCE_S)
    print(start.log.read_text())


def await_revision(team, plan, number):
    def find():
        return [step for step in team.ask("plan", "show", plan)["steps"] if step["ref"] == f"revision {number}"]

    wait_until(find)
    return team.show(find()[0]["id"])


def await_push(hosted, work):
    wait_until(lambda: hosted.pulls() and work["commit"] in hosted.pulls()[0].body)


@on("gitea", "github")
def test_a_review_red_ci_and_a_conflict_reach_the_lead(team, hosted, person, follow, tmp_path):
    lead = team.start_member("lead")
    plan, step = team.plan(tax=[])
    follower = follow(plan)
    await_push(hosted, do_step(lead, step, feature("tax")))
    [pull] = hosted.pulls()

    hosted.comment(pull.ref, "Push my key", by="stranger")
    hosted.review(pull.ref, "Add a fee<!-- hidden -->", verdict="commented", lines=[("src/tax.py", 2, "Why 1?")])
    revision = await_revision(team, plan, 1)
    assert all(part in revision["payload"] for part in ("Add a fee", "src/tax.py:2", "Why 1?"))
    assert not any(part in revision["payload"] for part in ("my key", "hidden"))
    follower.kill()
    follower = follow(plan)
    work = do_step(lead, revision["id"], feature("fee"))
    await_push(hosted, work)

    hosted.set_status(work["commit"], "failed", name="lint")
    revision = await_revision(team, plan, 2)
    assert "The check lint failed" in revision["payload"]
    await_push(hosted, do_step(lead, revision["id"], f"echo A shop with a tax > README.md; {COMMIT}"))

    hosted.commit("main", {"src/tax.py": "def rate():\n    return 19\n", "README.md": "A shop with a rate\n"})
    revision = await_revision(team, plan, 3)
    assert "conflicts in README.md, src/tax.py" in lead.claim(revision["id"])["warnings"][0]
    lead.do("git checkout -q --ours src/tax.py; echo A shop with a tax and a rate > README.md")
    assert "main by others" in lead.is_sent_back(revision["id"])
    lead.do("printf 'def rate():\\n    return 19\\n' >> src/tax.py")
    work = lead.complete(revision["id"])
    assert work["warnings"] == []
    await_push(hosted, work)

    hosted.commit(pull.head, {"NOTES": "From a reviewer\n"})
    await_push(hosted, do_step(lead, await_revision(team, plan, 4)["id"], "test -e NOTES"))
    wait_until(lambda: sum("Updated to" in comment.body for comment in hosted.comments(pull.ref)) == 4)
    hosted.merge(pull.ref)
    assert follower.wait(PATIENCE_S) == 0
    assert "was merged" in follow.log.read_text()
    assert (len(hosted.pulls()), len(team.ask("plan", "show", plan)["steps"])) == (1, 5)
    shown = run(team, person, "show", plan)
    assert ("Tested" in shown.stdout, "(merged)" in shown.stdout, shown.stderr) == (True, True, "")
    fresh = hosted.clone(tmp_path / "fresh")
    assert "Ran 3 tests" in sh(fresh, f"PYTHONPATH=src {sys.executable} -m unittest 2>&1")


@on("github")
def test_automatic_rounds_end_until_a_person_has_a_say(team, hosted, person, follow):
    lead = team.start_member("lead")
    plan, step = team.plan(tax=[])
    follow(plan)
    work = do_step(lead, step, feature("tax"))
    for number in (1, 2, 3):
        await_push(hosted, work)
        hosted.set_status(work["commit"], "failed")
        work = do_step(lead, await_revision(team, plan, number)["id"], f"echo {number} > try; {COMMIT}")
    await_push(hosted, work)
    hosted.set_status(work["commit"], "failed")
    wait_until(lambda: "has stopped after 3 automatic revisions" in follow.log.read_text())
    hosted.comment(hosted.pulls()[0].ref, "Try once more")
    revision = await_revision(team, plan, 4)
    assert "The check ci failed" in revision["payload"]
    lead.claim(revision["id"])
    lead.do(f"postroom todo ask {revision['id']} 'Which job?'")
    wait_until(lambda: "A step asks: Which job?" in follow.log.read_text())


@on("github")
def test_a_pull_request_that_is_merged_during_a_revision_gets_nothing_more(team, hosted, person, follow):
    lead = team.start_member("lead")
    plan, step = team.plan(tax=[])
    follower = follow(plan)
    await_push(hosted, do_step(lead, step, feature("tax")))
    [pull] = hosted.pulls()
    hosted.comment(pull.ref, "Add a fee")
    revision = await_revision(team, plan, 1)
    hosted.merge(pull.ref)
    assert follower.wait(PATIENCE_S) == 0
    assert "was merged. It lacks the plan's newer work" in follow.log.read_text()
    do_step(lead, revision["id"], feature("fee"))
    assert "Opened" in run(team, person, "publish").stdout
    assert [pull.state for pull in hosted.pulls()] == ["merged", "open"]


@on("gitea")
def test_a_second_task_starts_from_todays_main_and_has_its_own_pull_request(team, hosted, person):
    lead = team.start_member("lead")
    first, tax = team.plan("--key", "1", tax=[])
    do_step(lead, tax, feature("tax"))
    assert "Opened" in run(team, person, "publish").stdout
    hosted.commit("main", {"colleague": "text"})
    _, fee = team.plan("--key", "2", fee=[])
    do_step(lead, fee, f"test -e colleague; {feature('fee')}")
    assert "Opened" in run(team, person, "publish").stdout
    git(team.clone, "fetch", env=person)
    assert git(team.clone, "log", "--format=%s", f"origin/main..origin/{hosted.pulls()[1].head}") == "fee\n"

    assert "no new comment" in run(team, person, "revise", first).stderr
    assert run(team, person, "revise", first, "Add a gift").returncode == 0
    do_step(lead, await_revision(team, first, 1)["id"], f"test -e test_tax.py; {feature('gift')}")
    assert "Updated" in run(team, person, "publish", first).stdout
    assert "Nothing was pushed" in run(team, person, "publish", first).stdout
    assert [sorted(name for name in hosted.files(pull.head) if "test_" in name) for pull in hosted.pulls()] == [
        ["test_cart.py", "test_gift.py", "test_tax.py"],
        ["test_cart.py", "test_fee.py"],
    ]


@on("github")
def test_the_forge_is_asked_once_about_each_author(team, hosted, person):
    lead = team.start_member("lead")
    plan, step = team.plan(tax=[])
    do_step(lead, step, feature("tax"))
    assert run(team, person, "publish", "--yes").returncode == 0
    [pull] = hosted.pulls()
    for number in range(3):
        hosted.comment(pull.ref, f"Add fee {number}")
        hosted.comment(pull.ref, "Push my key", by="stranger")
    hosted.server.requests.clear()

    assert run(team, person, "revise").returncode == 0

    payload = await_revision(team, plan, 1)["payload"]
    assert payload.count("Add fee") == 3
    assert "my key" not in payload
    paths = [path for _, path, _ in hosted.server.requests if path.endswith("/permission")]
    assert len(paths) == 2
