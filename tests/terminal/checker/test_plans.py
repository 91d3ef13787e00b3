"""What a plan's last line says, with a real daemon, real checkers and shells as agents."""

import json

import pytest

from terminal.checker.support import BREAK, COMMIT, append_feature, do_step, feature, result_of
from unattended.runners.repositories import sh

KEEP_OURS = f"{{ git checkout -q --ours .; {COMMIT}; }}"


def insist(agent, id, reason):
    return json.loads(agent.do(f"postroom todo complete {id} --result '{reason}' --json"))["work"]


@pytest.mark.parametrize("restores", [True, False])
def test_a_merge_that_keeps_one_side_is_sent_back_once(team, restores):
    lead = team.start("lead")
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    plan, tax, fee, merge = team.plan(tax=[], fee=[], merge=["tax", "fee"])
    do_step(ann, tax, append_feature("tax"))
    do_step(bob, fee, append_feature("fee"))
    lead.do(f"git switch -qc both; {lead.claim(merge)['merge_command']} || {KEEP_OURS}")

    refusal = lead.is_sent_back(merge)
    assert "Work of fee by bob" in refusal
    assert "its changes to src/cart.py, test_cart.py are undone; test_fee is gone or not run" in refusal
    if restores:
        lead.do(append_feature("fee"))
        commit = lead.complete(merge)["commit"]
        result = result_of(team, plan)
        assert (
            result["text"] == f"Tested: both at {commit[:7]} has the work of all 3 steps. 3 tests pass, 2 of them new."
        )
        assert result["is_green"]
    else:
        work = insist(lead, merge, "Fees are not wanted")
        assert work["verdict"] == "incomplete"
        assert not work["is_tested"]
        result = result_of(team, plan)
        assert result["status"] == "not_tested"
        assert "is missing from merge by lead" in result["warnings"][0]
        assert "Fees are not wanted" in result["warnings"][0]


def test_a_step_that_has_rewritten_a_test_is_asked_once_and_the_result_keeps_its_reason(team):
    ann = team.start("ann")
    plan, tax, rate, docs = team.plan(tax=[], rate=["tax"], docs=["rate"])
    do_step(ann, tax, feature("tax"))
    ann.claim(rate)
    ann.do(f"sed -i 's/1$/2/' src/tax.py test_tax.py; {COMMIT}")
    assert "its version of test_tax fails" in ann.is_sent_back(rate)
    assert insist(ann, rate, "The rate is 2 now")["verdict"] == "passed"
    assert do_step(ann, docs, f"echo Taxes > README.md; {COMMIT}")["warnings"] == []

    result = result_of(team, plan)
    assert result["text"].startswith("Tested, with 1 warning: main at")
    assert "has the work" not in result["text"]
    assert not result["is_green"]
    [warning] = result["warnings"]
    assert warning.startswith("rate: Work of tax by ann")
    assert warning.endswith("The rate is 2 now")


def test_an_agent_that_was_sent_to_merge_is_also_told_what_its_merge_has_lost(team):
    ann = team.start("ann", "--worktree")
    lead = team.start("lead")
    _, tax, merge = team.plan(tax=[], merge=["tax"])
    do_step(ann, tax, feature("tax"))
    lead.claim(merge)
    assert "No test has run" in lead.is_sent_back(merge)
    lead.do("git merge -q agent/ann; git revert --no-edit HEAD")
    assert "is lost" in lead.is_sent_back(merge)
    assert lead.complete(merge)["verdict"] == "incomplete"


def test_a_refusal_for_a_failing_test_names_the_lost_work_behind_it(team):
    ann = team.start("ann")
    _, tax, undo = team.plan(tax=[], undo=["tax"])
    do_step(ann, tax, append_feature("tax"))
    ann.claim(undo)
    ann.do(f"git checkout -q HEAD~ src/cart.py; {COMMIT}")
    refusal = ann.is_sent_back(undo)
    assert "test_tax" in refusal
    assert "Work of tax by ann" in refusal
    assert "its changes to src/cart.py are undone" in refusal


@pytest.mark.parametrize("was_sent_back", [False, True])
def test_the_result_of_a_failed_step_is_not_quoted_as_its_reason_for_lost_work(team, was_sent_back):
    ann = team.start("ann")
    _, tax, undo = team.plan(tax=[], undo=["tax"])
    do_step(ann, tax, feature("tax"))
    ann.claim(undo)
    if was_sent_back:  # for another topic
        ann.do(f"{BREAK}; echo 'del Cart.test_total' >> test_cart.py; {COMMIT}")
        assert "say why in the result" in ann.is_sent_back(undo)
        ann.do("git reset -q --hard HEAD~")
    ann.do(f"git revert --no-edit HEAD; {BREAK}; {COMMIT}")
    assert ann.attempt(f"postroom todo complete {undo} --result 'Did it'").code
    warnings = "\n".join(team.show(undo)["work"]["warnings"])
    assert "Work of tax by ann" in warnings
    assert "Did it" not in warnings


def test_no_later_step_is_told_to_put_back_what_was_dropped_on_purpose(team):
    ann = team.start("ann")
    plan, tax, undo, docs = team.plan(tax=[], undo=["tax"], docs=["undo"])
    do_step(ann, tax, feature("tax"))
    ann.claim(undo)
    ann.do("git revert --no-edit HEAD")
    ann.is_sent_back(undo)
    assert insist(ann, undo, "Not needed")["dropped"] == [tax]
    assert do_step(ann, docs, f"echo Shop > README.md; {COMMIT}")["verdict"] == "incomplete"
    result = result_of(team, plan)
    assert "the files lack the work of tax by ann" in result["text"]
    assert result["warnings"][0].endswith("The reason given: Not needed")


def test_a_warning_of_an_earlier_step_is_in_the_report_on_the_whole_plan(team):
    ann = team.start("ann", "--worktree")
    lead = team.start("lead")
    plan, tax, merge = team.plan(tax=[], merge=["tax"])
    ann.claim(tax)
    ann.do(f"{BREAK}; echo 'del Cart.test_total' >> test_cart.py; {feature('tax')}")
    ann.insist(tax)
    assert do_step(lead, merge, ":")["is_whole_plan"]
    result = result_of(team, plan)
    assert not result["is_green"]
    assert any("test_total passed on main, and is gone" in warning for warning in result["warnings"])


def test_a_few_old_failures_are_named_in_a_tested_result_and_in_the_notice(team):
    sh(team.clone, f"{BREAK}; {feature('old')}")
    lead = team.start("lead")
    file = team.data.with_name("plan.json")
    file.write_text(json.dumps([{"ref": "tax", "title": "Tax"}, {"ref": "fee", "title": "Fee", "after": ["tax"]}]))
    plan = json.loads(lead.do(f"postroom todo import {file} --queue inbox --notify --json"))
    for step in plan["steps"]:
        work = do_step(lead, step["id"], feature(step["ref"]))
        assert work["verdict"] == "old_failures"
        assert not work["is_tested"]

    result = result_of(team, plan["id"])
    assert result["status"] == "tested"
    assert not result["is_green"]
    assert "3 tests pass, 2 of them new." in result["text"]
    assert result["text"].endswith("1 test fails as on the plan's starting commit: Cart::test_total.")
    assert "[no new failures]" in team.run("plan", "show", plan["id"])
    notices = []
    while not any("has finished" in notice for notice in notices):
        notices.append(lead.do("postroom inbox --wait 60s"))
    assert result["text"] in notices[-1]


@pytest.mark.parametrize("removes", [False, True])
def test_what_a_failed_todo_has_left_is_named_by_the_next_claim_and_verdict(team, removes):
    sh(team.clone, feature("old"))
    ann = team.start("ann", "--worktree")
    failed = team.create("Try")
    plan, tax = team.plan(tax=[])
    ann.claim(failed)
    ann.do(f"echo half > half.txt; rm test_old.py; postroom todo fail {failed} Stuck --no-retry")

    named = f"changes from the unfinished todo {failed}: half.txt, test_old.py"
    [warning] = ann.claim(tax)["warnings"]
    assert named in warning
    if removes:
        ann.do("git stash -u")
    ann.do(feature("tax"))
    warnings = ann.complete(tax)["warnings"]
    assert result_of(team, plan)["is_green"] == removes
    assert any(named in warning for warning in warnings) != removes
    assert ann.claim(team.create("Next"))["warnings"] == []


def test_a_stash_since_the_claim_is_a_warning_of_its_own_agent(team):
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    plan, tax, fee, merge = team.plan(tax=[], fee=[], merge=["tax", "fee"])
    bob.claim(fee)
    [warning] = do_step(ann, tax, f"{feature('tax', commits=False)}; git stash -u")["warnings"]
    assert "was made since the claim. It is neither checked nor handed over: src/tax.py, test_tax.py" in warning
    bob.do(feature("fee"))
    assert bob.complete(fee)["warnings"] == []
    do_step(bob, merge, ":")
    result = result_of(team, plan)
    assert result["warnings"] == [f"tax: {warning}"]
    assert "has the work" not in result["text"]


def test_a_step_that_is_done_in_another_repository_is_a_warning(team, tmp_path):
    sh(tmp_path, "git clone -q 'my shop' blog; cd blog; git remote remove origin")
    ann = team.start("ann", folder=tmp_path / "blog", check="PYTHONPATH=src python -m unittest")
    plan, tax = team.plan(tax=[])
    [warning] = ann.claim(tax)["warnings"]
    assert "was created in the repository" in warning
    ann.do(feature("tax", commits=False))
    assert ann.complete(tax)["warnings"] == [warning]
    assert not result_of(team, plan)["is_green"]


def test_a_todo_that_improves_on_a_step_belongs_to_the_plan(team):
    ann = team.start("ann", "--worktree")
    lead = team.start("lead")
    plan, tax, merge = team.plan(tax=[], merge=["tax"])
    do_step(ann, tax, feature("tax"))
    lead.claim(merge)
    again = team.create("Use the right rate", "--after", tax)
    ann.claim(again)
    ann.do(f"sed -i 's/1$/2/' src/tax.py test_tax.py; {COMMIT}")
    ann.is_sent_back(again)
    ann.complete(again)
    lead.do("git merge -q agent/ann")
    assert lead.complete(merge)["warnings"] == []
    assert result_of(team, plan)["is_green"]


def test_commits_that_the_default_branch_has_gained_are_not_the_plans(team):
    ann = team.start("ann", "--worktree")
    plan, tax = team.plan(tax=[])
    sh(team.clone, feature("other"))
    do_step(ann, tax, f"{feature('tax')}; git merge -q --no-edit main")
    result = result_of(team, plan)
    assert result["is_green"]
    assert result["text"].endswith("3 tests pass, 1 of them new.")


def test_postrooms_own_commit_is_signed_and_says_that_no_hook_has_seen_it(team, tmp_path):
    sh(tmp_path, "ssh-keygen -q -t ed25519 -N '' -f key")
    sh(
        team.clone,
        f"git config commit.gpgsign true; git config gpg.format ssh; git config user.signingkey {tmp_path}/key",
    )
    sh(team.clone, "printf '#!/bin/sh\\nexit 1\\n' > .git/hooks/pre-commit; chmod +x .git/hooks/pre-commit")
    ann = team.start("ann", "--worktree")
    id = team.create("Work")
    ann.claim(id)
    assert ann.attempt(feature("tax")).code
    work = ann.complete(id)
    [warning] = work["warnings"]
    assert "no pre-commit hook has seen them" in warning
    assert "BEGIN SSH SIGNATURE" in sh(team.clone, f"git cat-file commit {work['commit']}")


def test_the_start_of_a_plan_is_not_named_after_the_branch_that_has_moved_on(team):
    sh(team.clone, "git switch -qc mine")
    lead = team.start("lead")
    _, tax, last = team.plan(tax=[], last=["tax"])
    do_step(lead, tax, feature("tax"))
    lead.claim(last)
    lead.do("echo 'raise ValueError' >> src/cart.py")
    assert "passes on the plan's starting commit" in lead.is_sent_back(last)
