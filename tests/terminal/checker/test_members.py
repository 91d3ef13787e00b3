"""The worktree of a team's member follows the plan of each step."""

import sqlite3
from contextlib import closing

import pytest

from terminal.checker.support import COMMIT, append_feature, do_step, feature, result_of
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

KEEP_BOTH = "sed -i '/^[<=>]\\{7\\}/d' src/cart.py test_cart.py"


def files_of(team, revision):
    return set(sh(team.clone, f"git ls-tree --name-only {revision}").split()) - {".gitignore", "src", "test_cart.py"}


def test_each_plan_has_only_its_own_work_and_keeps_its_result(team):
    ann = team.start_member("ann")
    first, tax = team.plan("--key", "1", tax=[])
    do_step(ann, tax, feature("tax", commits=False))
    sh(team.clone, feature("later"))
    second, fee = team.plan("--key", "2", fee=[])
    assert ann.claim(fee)["warnings"] == []
    ann.do(feature("fee"))
    ann.complete(fee)

    results = [result_of(team, plan) for plan in (first, second)]
    assert [result["status"] for result in results] == ["tested", "tested"]
    assert [files_of(team, result["branch"]) for result in results] == [
        {"test_tax.py"},
        {"test_fee.py", "test_later.py"},
    ]
    assert files_of(team, "agent/ann") == {"test_fee.py", "test_later.py"}
    assert ann.do("git status --short") == ""
    patch = team.run("plan", "show", second, "--diff")
    assert ("+++ b/src/fee.py" in patch, "later" in patch) == (True, False)
    sh(team.clone, f"git branch -D {results[0]['branch']}")
    assert result_of(team, first)["status"] == "tested"


def test_only_a_conflict_is_left_to_an_agent_that_cannot_use_git(team):
    hook = team.clone / ".git/hooks/post-merge"
    hook.write_text(f"#!/bin/sh\ntouch '{team.clone}/hooked'\n")
    hook.chmod(0o755)
    ann = team.start_member("ann")
    plan, *steps, last = team.plan(a=[], b=[], c=[], tax=[], merge=["a", "b", "c", "tax"])
    for id, script in zip(steps, [*map(append_feature, "abc"), feature("tax")], strict=True):
        do_step(ann, id, script)

    claimed = ann.claim(last)

    assert "A merge has left conflicts in src/cart.py" in claimed["warnings"][0]
    assert (ann.folder / "test_tax.py").exists()
    assert "still has conflict markers" in ann.is_sent_back(last)
    ann.do(KEEP_BOTH)
    assert "A merge has left conflicts" in ann.is_sent_back(last)
    ann.do(KEEP_BOTH)
    assert ann.complete(last)["warnings"] == []
    assert "has the work of all 5 steps. 5 tests pass" in result_of(team, plan)["text"]
    assert not (team.clone / "hooked").exists()


@pytest.mark.parametrize(
    "script",
    ["echo idea > notes", f"echo idea > notes; {COMMIT}; git switch -q --detach"],
    ids=["uncommitted", "detached"],
)
def test_unfinished_work_is_kept_and_comes_back_with_its_step(team, script):
    ann = team.start_member("ann")
    _, tax = team.plan("--key", "1", tax=[])
    _, fee = team.plan("--key", "2", fee=[])
    ann.claim(tax)
    ann.do(script)
    status = ann.do("git status --short | cut -c4-")
    assert f"holds {tax} of another plan" in ann.attempt(f"postroom todo claim {fee}").text
    assert (team.show(fee)["state"], team.show(fee)["attempt"]) == ("pending", 0)
    ann.do(f"postroom todo release {tax}")
    ann.claim(tax)
    ann.do(f"test -e notes; postroom todo release {tax}")

    [warning] = ann.claim(fee)["warnings"]

    assert f"not handed over: notes. It is kept as refs/postroom/kept/ann/{tax}" in warning
    ann.do(f"test ! -e notes; {feature('fee')}")
    ann.complete(fee)
    ann.claim(tax)
    assert ann.do("cat notes; test ! -e test_fee.py; git branch --show-current") == "idea\nagent/ann\n"
    assert ann.do("git status --short | cut -c4-") == status


def test_the_uncommitted_files_of_a_finished_todo_were_handed_over(team):
    ann = team.start_member("ann")
    tax = team.create("Tax")
    do_step(ann, tax, feature("tax", commits=False))
    _, fee = team.plan(fee=[])

    [warning] = ann.claim(fee)["warnings"]

    kept = f"refs/postroom/kept/ann/{tax}"
    assert warning == f"The files of your last todo are no part of this step. They are kept as {kept}"
    assert "test_tax.py" in files_of(team, kept)


def test_a_worktree_in_the_middle_of_a_merge_is_moved_too(team):
    ann = team.start_member("ann")
    _, a, b, last = team.plan("--key", "1", a=[], b=[], merge=["a", "b"])
    do_step(ann, a, append_feature("a"))
    do_step(ann, b, append_feature("b"))
    ann.claim(last)
    ann.do(f"postroom todo release {last}")
    _, fee = team.plan("--key", "2", fee=[])
    do_step(ann, fee, f'test -z "$(git status --short)"; {feature("fee")}')
    ann.claim(last)
    ann.do(KEEP_BOTH)
    assert ann.complete(last)["tests"]["passed"] == 3


def test_a_step_that_revises_another_may_change_its_work(team):
    ann = team.start_member("ann")
    lead = team.start_member("lead")
    plan, tax, last = team.plan(tax=[], merge=["tax"])
    do_step(ann, tax, feature("tax"))
    lead.claim(last)
    lead.do(f"postroom todo create inbox 'Return 2' --revises {tax}")
    step = team.ask("plan", "show", plan)["steps"][-1]
    assert (step["title"], team.show(last)["blocked"], team.show(last)["attempt"]) == ("Return 2", "dependency", 0)

    do_step(ann, step["id"], f"sed -i 's/ 1$/ 2/' src/tax.py test_tax.py; {COMMIT}")

    assert do_step(lead, last, "grep 'return 2' src/tax.py")["warnings"] == []
    assert result_of(team, plan)["is_green"]


def test_a_todo_after_two_plans_keeps_what_the_second_has_changed_of_the_first(team):
    ann = team.start_member("ann")
    bob = team.start_member("bob")
    first, tax = team.plan("--key", "1", tax=[])
    do_step(ann, tax, feature("tax"))
    sh(team.clone, f"git merge -q {result_of(team, first)['branch']}")
    _, rate = team.plan("--key", "2", rate=[])
    bob.claim(rate)
    bob.do(f"sed -i 's/ 1$/ 2/' src/tax.py test_tax.py; {COMMIT}")
    bob.do(f"postroom todo complete {rate} --result 'test_tax expects the new rate'")
    both = team.create("Both", "--after", tax, "--after", rate)

    assert do_step(ann, both, ":")["warnings"] == []
    assert result_of(team, both)["status"] == "tested"


def test_a_last_step_whose_files_have_passed_runs_no_test(team):
    ann = team.await_start(team.start_member("ann"))
    lead = team.start_member("lead")
    plan, tax, last = team.plan(tax=[], merge=["tax"])
    do_step(ann, tax, feature("tax"))
    do_step(lead, last, ":")
    assert "has the work of both steps. 2 tests pass, 1 of them new." in result_of(team, plan)["text"]
    assert "Ran " not in (team.data / "checkers/lead.log").read_text()


def test_a_plan_from_before_the_upgrade_goes_on_where_it_is(team):
    ann = team.start_member("ann")
    plan, tax = team.plan(tax=[])
    with closing(sqlite3.connect(team.data / "postroom.db")) as database, database:
        database.execute("update plans set start = ''")  # as the migration does
    ann.do("echo begun > notes")
    do_step(ann, tax, f"test -e notes; {feature('tax')}")
    assert result_of(team, plan)["text"].startswith("Tested: agent/ann")


def test_a_plan_from_before_the_upgrade_gets_no_commit_of_a_later_task(team):
    ann = team.start_member("ann")
    old, tax, docs = team.plan("--key", "1", tax=[], docs=["tax"])
    with closing(sqlite3.connect(team.data / "postroom.db")) as database, database:
        database.execute("update plans set start = ''")
    do_step(ann, tax, feature("tax"))
    _, fee = team.plan("--key", "2", fee=[])
    do_step(ann, fee, feature("fee"))

    do_step(ann, docs, f"echo Shop > README.md; {COMMIT}")

    result = result_of(team, old)
    assert result["status"] == "tested"
    assert files_of(team, result["commit"]) == {"test_tax.py", "README.md"}


def test_the_worktree_of_a_plain_run_is_never_moved(team):
    ann = team.start("ann", "--worktree")
    _, tax = team.plan("--key", "1", tax=[])
    _, fee = team.plan("--key", "2", fee=[])
    do_step(ann, tax, feature("tax"))
    ann.claim(fee)
    assert (ann.folder / "test_tax.py").exists()
