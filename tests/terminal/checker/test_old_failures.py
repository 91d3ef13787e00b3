"""What a team pays for tests that already fail, and what its claims know of the check."""

import pytest

from terminal.checker.support import CHECK, COMMIT, do_step, feature, result_of
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

OLD_TESTS = """\
import unittest
class Old(unittest.TestCase):
    def test_mail(self): self.assertEqual({status}, 200)
    def test_suite(self): print("whole", file=open({runs!r}, "a"))
"""
REPAIRED_TEST = """\
import unittest
from os.path import exists
def works(name): return exists("one") and exists("two") and name == ("b" if exists("off") else "a")
class Old(unittest.TestCase):
    def test_login(self): Old.has_user = True
    def test_mail(self): {test}
"""


@pytest.fixture
def runs(tmp_path):
    return tmp_path / "runs"


def commit_old_tests(team, runs, *, status):
    team.share(runs.parent)
    (team.clone / "test_old.py").write_text(OLD_TESTS.format(status=status, runs=str(runs)))
    sh(team.clone, "git add .; git commit -qm Old")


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


def begin_last_step(team, first, second):
    """Return an agent that has merged two parallel steps with these scripts, and the id of its step."""
    ann = team.await_start(team.start("ann", "--worktree"))
    bob = team.start("bob", "--worktree")
    _, one, other, last = team.plan(one=[], other=[], last=["one", "other"])
    do_step(ann, one, f"{first}; {COMMIT}")
    do_step(bob, other, f"{second}; {COMMIT}")
    bob.do(bob.claim(last)["merge_command"])
    return bob, last


def test_a_last_step_with_work_of_its_own_runs_the_whole_suite_once(team, runs):
    commit_old_tests(team, runs, status=500)
    bob, last = begin_last_step(team, feature("tax", commits=False), feature("fee", commits=False))
    bob.do(feature("vat"))
    runs.write_text("")
    assert bob.complete(last)["verdict"] == "old_failures"
    assert runs.read_text().split() == ["whole"]


@pytest.mark.parametrize(
    "test",
    [
        "self.assertTrue(exists('one') and exists('two') and not exists('off'))",
        "self.assertTrue(exists('one') and not exists('off') and hasattr(Old, 'has_user'))",
        "\n        for name in 'ab':\n            with self.subTest(name): self.assertTrue(works(name))",
    ],
    ids=["by two steps together", "but it fails alone", "in one of its cases"],
)
def test_the_last_step_is_blamed_for_breaking_a_test_that_was_repaired(team, test):
    (team.clone / "test_old.py").write_text(REPAIRED_TEST.format(test=test))
    sh(team.clone, COMMIT)
    bob, last = begin_last_step(team, "touch one", "touch two")
    bob.do(f"touch off; {COMMIT}")
    assert "test_mail" in bob.is_sent_back(last)
    assert team.show(last)["work"]["verdict"] == "failed"


def test_a_test_that_one_predecessor_has_repaired_is_no_old_failure_any_more(team, runs):
    commit_old_tests(team, runs, status=500)
    ann = team.await_start(team.start("ann", "--worktree"))
    bob = team.start("bob", "--worktree")
    _, fix, fee, last = team.plan(fix=[], fee=[], last=["fix", "fee"])
    do_step(ann, fix, f"sed -i s/500/200/ test_old.py; {COMMIT}")
    do_step(bob, fee, feature("fee"))
    claimed = bob.claim(last)
    assert claimed["check"]["known_failures"] == []

    bob.do(claimed["merge_command"])
    bob.do(f"sed -i 's/(200,/(500,/' test_old.py; {COMMIT}")
    assert "test_mail fails; the check passes on the code before this step" in bob.is_sent_back(last)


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
