"""What a team pays for tests that already fail, and what its claims know of the check."""

import pytest

from terminal.checker.support import CHECK, do_step, feature, result_of
from unattended.runners.repositories import sh

OLD_TESTS = """\
import unittest
class Old(unittest.TestCase):
    def test_mail(self): self.assertEqual({status}, 200)
    def test_suite(self): print("whole", file=open({runs!r}, "a"))
"""


@pytest.fixture
def runs(tmp_path):
    return tmp_path / "runs"


def commit_old_tests(team, runs, *, status):
    team.share(runs.parent)
    (team.clone / "test_old.py").write_text(OLD_TESTS.format(status=status, runs=str(runs)))
    sh(team.clone, "git add .; git commit -qm Old")


@pytest.mark.matrix
def test_a_plan_of_four_steps_costs_five_whole_suites(team, runs):
    commit_old_tests(team, runs, status=500)
    lead = team.await_start(team.start("lead"))
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    plan, tax, fee, vat, merge = team.plan(tax=[], fee=[], vat=["tax"], merge=["fee", "vat"])
    for agent, id, script in [(ann, tax, feature("tax")), (bob, fee, feature("fee")), (bob, vat, feature("vat"))]:
        assert do_step(agent, id, script)["verdict"] == "old_failures"
    starts_from_merge = 1  # bob has added ann's step to his own
    assert len(runs.read_text().split()) == 4 + starts_from_merge

    check = lead.claim(merge)["check"]
    assert check["command"] == CHECK
    assert check["known_failures"] == ["Old::test_mail"]
    do_step(lead, merge, ":")
    assert len(runs.read_text().split()) == 5 + starts_from_merge
    assert result_of(team, plan)["status"] == "tested"


def test_a_claim_knows_the_duration_from_the_run_on_the_starting_commit(team, runs):
    commit_old_tests(team, runs, status=200)
    team.await_start(team.start("ann", "--worktree", check=f"sleep 0.2; {CHECK}"))
    bob = team.start("bob", "--worktree", check=f"sleep 0.2; {CHECK}")
    check = bob.claim(team.create("Fee"))["check"]
    assert check["usual_s"] >= 0.2
    assert check["known_failures"] == []


def test_an_old_failure_with_a_random_value_blames_nobody_and_is_a_warning(team):
    test = "    def test_order(self): self.assertEqual(__import__('time').time_ns(), 0)"
    (team.clone / "test_order.py").write_text(f"import unittest\nclass Order(unittest.TestCase):\n{test}\n")
    sh(team.clone, "git add .; git commit -qm Order")
    work = do_step(team.start("ann", "--worktree"), team.create("Add a tax"), feature("tax"))
    assert work["verdict"] == "old_failures"
    assert work["warnings"] == ["Order::test_order fails with other values in each run, which could hide a new failure"]
