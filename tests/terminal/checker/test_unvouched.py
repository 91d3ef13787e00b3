"""What a check cannot vouch for keeps a plan's result from being green."""

import pytest

from checking.watching.listeners import listening
from terminal.checker.support import COMMIT, do_step, feature, result_of
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

SERVED_TEST = """import socket, unittest, urllib.request
class Served(unittest.TestCase):
    def test_total(self):
        with socket.socket() as probe:
            is_running = probe.connect_ex(("127.0.0.1", {port})) == 0
        address = "http://127.0.0.1:{port}/src/cart.py"
        with urllib.request.urlopen(address) if is_running else open("src/cart.py", "rb") as page:
            self.assertIn(b"return sum(prices)", page.read())
"""
BREAK_FOR_SERVER = f"sed -i 's/return sum(prices)/return 3/' src/cart.py; {COMMIT}"


def test_tests_that_reach_the_server_of_the_clone_give_no_verdict_and_are_not_stored(team, shop, data):
    with listening(shop) as port:
        team.options = ["--allow", str(port)]
        (shop / "test_served.py").write_text(SERVED_TEST.format(port=port))
        sh(shop, COMMIT)
        ann = team.start("ann", "--worktree")
        _, step = team.plan(total=[])
        ann.claim(step)
        ann.do(BREAK_FOR_SERVER)
        refusal = ann.is_sent_back(step)
        assert f"no verdict: the tests talked to a server that runs the code in {shop} (port {port})" in refusal
        assert "does not count toward your three tries" in refusal
    assert not [file for file in data.glob("results/*") if file.suffix != ".lock"]
    assert not list(data.glob("history/*"))


def test_a_pass_with_such_a_server_is_not_reused_after_its_end(team, shop):
    team.leave_sandbox()
    with listening(shop) as port:
        (shop / "test_served.py").write_text(SERVED_TEST.format(port=port))
        sh(shop, COMMIT)
        ann = team.start("ann", "--worktree")
        todo = team.create("Total")
        ann.claim(todo)
        ann.do(BREAK_FOR_SERVER)
        assert "talked to a server" in ann.verify()
    assert "test_total fails" in ann.is_sent_back(todo)


def test_a_migration_that_nothing_runs_gets_a_warning(team):
    ann = team.start("ann", "--worktree")
    plan, step = team.plan(tax=[])
    migration = "mkdir migrations; echo 'raise SystemExit(1)' > migrations/0002.py"
    work = do_step(ann, step, f"{migration}; {feature('tax')}")
    assert work["warnings"] == ["No test ran the new migration migrations/0002.py"]
    assert not result_of(team, plan)["is_green"]
