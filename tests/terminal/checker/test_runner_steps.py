"""Plans with steps of runners and of terminals, with a real daemon, real supervisors and real checkers."""

import json
import sys
from pathlib import Path

import pytest
import tomlkit

from processes import wait_until
from terminal.checker.support import COMMIT, append_feature, do_step, feature, result_of
from unattended.runners.repositories import sh

pytestmark = [pytest.mark.journey, pytest.mark.matrix]

TAKE_OURS = f"git checkout -q --ours . 2>/dev/null; {COMMIT}"


@pytest.fixture
def steps(team, data, shop):
    """Return a function that creates a plan. A step with a script is the runner's, and the others are in `inbox`."""

    def create(clone=shop, check=True, **steps):
        cases = [f"*'# Step {ref}'*) echo {ref} > $TURN;;" for ref in steps]
        (data / "agent").write_text(
            'task=$(cat); echo "$task" >> "$DATA/prompts"; TURN="$DATA/turn"\n'
            f'case "$task" in {" ".join(cases)} esac\n'
            'export GIT_AUTHOR_NAME=a GIT_AUTHOR_EMAIL=a@b.c; . "$DATA/script-$(cat $TURN)"'
        )
        runner = {"name": "fixer", "queues": ["fixes"], "program": "sh", "arguments": [str(data / "agent")]}
        runner |= {
            "repository": str(clone),
            "fetch": False,
            "sandbox": False,
            "environment": {"DATA": str(data), "PYTHONPATH": "src"},
        }
        if check:
            runner["check"] = f"{sys.executable} -m unittest"
        (data / "postroom.toml").write_text(tomlkit.dumps({"runner": [runner]}))
        listed = []
        for ref, (after, script) in steps.items():
            (data / f"script-{ref}").write_text(script or "")
            queue = "fixes" if script else "inbox"
            listed.append({"ref": ref, "title": f"Step {ref}", "after": after, "queue": queue, "max_attempts": 1})
        (data / "plan.json").write_text(json.dumps(listed))
        plan = team.ask("todo", "import", str(data / "plan.json"))
        return plan["id"], *(step["id"] for step in plan["steps"])

    return create


def finished(team, id):
    wait_until(lambda: team.show(id)["state"] == "done" or team.ask("todo", "list", "--state", "dead"))
    todo = team.show(id)
    assert todo["state"] == "done", [log.read_text()[-1500:] for log in team.data.glob("runs/*.log")]
    return todo["work"]


def test_a_lead_gets_the_commits_of_a_runner_and_has_to_merge_both(team, steps):
    lead = team.start("lead")
    plan, tax, fee, merge = steps(tax=([], feature("tax")), fee=([], feature("fee")), merge=(["tax", "fee"], None))
    first = finished(team, tax)
    second = finished(team, fee)
    assert first["verdict"] == "passed"
    claimed = lead.claim(merge)
    assert [step["work"]["commit"] for step in claimed["after"]] == [first["commit"], second["commit"]]

    lead.do(f"git switch -qc both; git merge -q {first['commit']}")
    assert "fee by fixer" in lead.is_sent_back(merge)
    lead.do(claimed["merge_command"])
    commit = lead.complete(merge)["commit"]
    text = result_of(team, plan)["text"]
    assert text == f"Tested: both at {commit[:7]} has the work of all 3 steps. 3 tests pass, 2 of them new."


@pytest.mark.parametrize("has_own_clone", [False, True])
def test_a_runner_starts_with_the_work_of_terminals(team, steps, shop, tmp_path, has_own_clone):
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    clone = shop
    if has_own_clone:
        clone = tmp_path / "second"
        sh(tmp_path, "git clone -q --no-local 'my shop' second")
    script = f"test -e src/tax.py -a -e src/fee.py || exit 1; {feature('tip', commits=False)}"
    plan, tax, fee, tip = steps(clone, tax=([], None), fee=([], None), tip=(["tax", "fee"], script))
    do_step(ann, tax, feature("tax"))
    do_step(bob, fee, feature("fee", commits=False))

    work = finished(team, tip)
    assert sh(clone, f"git diff --name-only {work['base']} {work['commit']}").split() == ["src/tip.py", "test_tip.py"]
    result = result_of(team, plan)
    assert result["text"].endswith(f"{work['commit'][:7]} has the work of all 3 steps. 4 tests pass, 3 of them new.")
    assert result["is_green"]


@pytest.mark.parametrize("restores", [False, True])
def test_a_runner_that_takes_one_side_is_sent_back_once(team, steps, data, restores):
    second_turn = append_feature("fee") if restores else "echo Fees are not wanted"
    script = f'case "$task" in *"is lost"*) {second_turn};; *) {TAKE_OURS};; esac'
    plan, _, _, merge = steps(
        tax=([], append_feature("tax")), fee=([], append_feature("fee")), merge=(["tax", "fee"], script)
    )
    work = finished(team, merge)
    assert (data / "prompts").read_text().count("Work of fee by fixer") == 1
    result = result_of(team, plan)
    if restores:
        assert result["is_green"], result
        return
    assert work["verdict"] == "incomplete"
    assert result["status"] == "not_tested"
    [warning] = result["warnings"]
    assert "is missing from merge by fixer" in warning
    assert warning.endswith("Fees are not wanted")
    [run] = team.ask("runner", "runs", merge)
    assert "lost_work" in [finding["kind"] for finding in run["evidence"]]


def test_a_rewritten_test_is_a_warning_in_the_result_of_a_plan_of_runners(team, steps):
    script = "sed -i 's/1$/2/' src/tax.py test_tax.py; echo The rate is 2 now"
    plan, *_, docs = steps(tax=([], feature("tax")), rate=(["tax"], script), docs=(["rate"], "echo Taxes > README.md"))
    finished(team, docs)
    result = result_of(team, plan)
    assert result["status"] == "tested"
    [warning] = result["warnings"]
    assert warning.startswith("rate: Work of tax by fixer")
    assert "its version of test_tax fails" in warning


def test_a_follow_up_replaces_the_work_of_its_step(team, steps):
    plan, tax = steps(check=False, tax=([], "echo more >> rates"))
    first = finished(team, tax)
    assert result_of(team, plan)["text"].startswith("Not tested as a whole")
    follow_up = team.ask("todo", "follow-up", tax, "Again")["id"]
    assert finished(team, follow_up) is None
    wait_until(lambda: team.show(tax)["work"]["commit"] != first["commit"])
    assert team.show(tax)["work"]["base"] == first["base"]


def test_a_runner_goes_on_from_a_step_that_was_committed_on_its_base(team, steps):
    ann = team.start("ann")
    plan, tax, fee = steps(tax=([], None), fee=(["tax"], "rm -f src/tax.py test_tax.py"))
    do_step(ann, tax, feature("tax"))
    assert finished(team, fee)["verdict"] == "incomplete"
    assert result_of(team, plan)["status"] == "not_tested"


def test_the_last_step_names_what_no_step_has_made(team, steps):
    ann = team.start("ann", "--worktree")
    plan, tax, fee = steps(tax=([], None), fee=(["tax"], feature("fee")))
    ann.do(f"echo mine > notes; {COMMIT}")
    do_step(ann, tax, feature("tax"))
    finished(team, fee)
    assert result_of(team, plan)["warnings"] == ["fee: Some changes since main come from no step of the plan: notes"]


def test_a_lead_is_told_how_to_get_work_that_comes_after_a_strangers(team, data):
    ann = team.start("ann", "--worktree", check=None)
    lead = team.start("lead")
    listed = [
        {"ref": "tax", "title": "tax", "trusted": False},
        {"ref": "fee", "title": "fee", "after": ["tax"]},
        {"ref": "merge", "title": "merge", "after": ["fee"]},
    ]
    (data / "plan.json").write_text(json.dumps(listed))
    plan = team.ask("todo", "import", str(data / "plan.json"), "--queue", "inbox")
    tax, fee, merge = (step["id"] for step in plan["steps"])
    do_step(ann, tax, feature("tax"))
    commit = do_step(ann, fee, feature("fee"))["commit"]

    claimed = lead.claim(merge)
    assert claimed["merge_command"] is None
    assert f"postroom todo approve {tax}" in claimed["warnings"][0]
    assert f"postroom todo approve {tax}" in lead.verify()
    team.run("todo", "approve", tax)
    assert commit[:12] in lead.is_sent_back(merge)


def test_a_runner_says_what_to_do_if_a_terminals_commit_is_gone(team, steps, tmp_path):
    sh(tmp_path, "git clone -q --no-local 'my shop' second")
    ann = team.start("ann", check=None, folder=tmp_path / "second")
    _, tax, _, fee = steps(tax=([], None), wait=(["tax"], None), fee=(["wait"], "true"))
    do_step(ann, tax, f"git config user.name ann; git config user.email ann@shop; {feature('tax')}")
    sh(tmp_path, "rm -rf second")
    team.run("todo", "claim-next", "inbox")
    team.run("todo", "complete", "@last")
    assert "Push its branch main from" in team.await_todo(fee, lambda todo: todo["state"] == "failed")["note"]


def test_a_plan_is_published_with_the_report_of_its_last_run(team, steps, shop, tmp_path):
    remote = tmp_path / "remote.git"
    sh(shop, f"git clone -q --bare . {remote}; git remote add origin {remote}")
    _, _, fee = steps(tax=([], feature("tax")), fee=(["tax"], feature("fee")))
    commit = finished(team, fee)["commit"]
    publication = team.ask("plan", "publish")
    assert sh(remote, f"git rev-parse {publication['branch']}").strip() == commit
    assert publication["own_commits"] == []
    assert "3 tests pass" in Path(publication["description_file"]).read_text()
