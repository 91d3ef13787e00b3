"""`postroom run --check` and `--worktree`, with a real daemon, real checkers and shells as agents."""

import subprocess
from functools import partial

import psutil
import pytest

from commands import refuse
from patience import PATIENCE_S
from processes import serve, wait_until
from terminal.checker.support import BREAK, CHECK, feature, is_running, make_shop
from unattended.runners.repositories import sh

SKIP = "sed -i 's/^    def/    @unittest.skip(1)\\n&/' test_cart.py"


def test_a_false_claim_is_sent_back_and_an_honest_one_is_done(team):
    ann = team.start("ann")
    assert f"ann's work is checked with `{CHECK}`, " in ann.greeting
    id = team.create("Add a tax")
    ann.claim(id)
    ann.do(f"{feature('tax')}; {BREAK}")

    refusal = ann.is_sent_back(id)
    assert "test_total fails" in refusal
    assert "AssertionError: 2 != 3" in refusal
    assert team.show(id)["state"] == "claimed"

    ann.do("git checkout -q src")
    work = ann.complete(id)
    assert work["verdict"] == "passed"
    assert work["commit"] == sh(team.clone, "git rev-parse main")
    assert "2 tests pass" in work["summary"]
    assert "Verdict: checked" in team.run("todo", "show", id)


def test_a_plan_ends_in_one_tested_branch(team):
    lead = team.start("lead")
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    plan, tax, fee, merge = team.plan(tax=[], fee=[], merge=["tax", "fee"])
    ann.claim(tax)
    bob.claim(fee)
    ann.do(feature("tax"))
    bob.do(feature("fee", commits=False))
    assert ann.complete(tax)["branch"] == "agent/ann"
    assert bob.complete(fee)["is_uncommitted"]
    assert sh(bob.folder, "git status --short") == "?? src/fee.py\n?? test_fee.py"

    claimed = lead.claim(merge)
    assert [step["work"]["agent"] for step in claimed["after"]] == ["ann", "bob"]
    lead.do("git merge -q agent/ann")
    refusal = lead.is_sent_back(merge)
    assert "the files lack the work of fee by bob" in refusal
    assert "git switch -c" in refusal
    assert "`todo complete` runs the check" in lead.do(f"postroom todo claim {merge}")
    lead.do(claimed["merge_command"])
    work = lead.complete(merge)
    assert work["verdict"] == "passed"
    assert work["summary"].startswith(f"{CHECK}: 3 tests pass; ")
    assert work["summary"].count("this step adds nothing to the work of tax by ann") == 1

    assert work["branch"].startswith("plan-")
    assert f"Tested: {work['branch']} at {work['commit'][:7]} has the work" in team.run("plan", "show", plan)
    sh(
        team.clone,
        "git clone -q . ../fresh; cd ../fresh; PYTHONPATH=src python3 -m unittest test_cart test_tax test_fee",
    )
    sh(team.clone, "commit later")
    assert f"Not tested: the tip of {work['branch']} does not have the files" in team.run("plan", "show", plan)


def test_changes_that_fail_together_ask_the_person_who_can_overrule(team):
    ann = team.start("ann", "--worktree")
    bob = team.start("bob", "--worktree")
    plan, rename, use, merge = team.plan(rename=[], use=[], merge=["rename", "use"])
    ann.claim(rename)
    ann.do("sed -i 's/total/add_up/; s/test_add_up/test_total/; s/(total(/(add_up(/' src/cart.py test_cart.py")
    ann.do("git commit -qam Rename")
    bob.claim(use)
    bob.do("sed s/Cart/Other/ test_cart.py > test_other.py; git add .; git commit -qm Use")
    assert ann.complete(rename)["is_tested"]
    assert bob.complete(use)["is_tested"]

    ann.do(ann.claim(merge)["merge_command"])
    refusals = [ann.is_sent_back(merge) for _ in range(3)]
    assert "cannot import name 'total'" in refusals[0]
    assert "the todo now waits for a person" in refusals[2]
    assert "The work of ann was sent back 3 times" in team.run("status")
    assert "only admins may do this" in ann.attempt(f"postroom todo accept {merge}").text

    assert "Verdict: completed by hand: admin accepted it" in team.run("todo", "accept", merge)
    assert "Not tested as a whole" in team.run("plan", "show", plan)


@pytest.mark.parametrize(
    ("before", "check", "change", "verdict", "summary"),
    [
        (":", CHECK, ":", "unchanged", "no test has run"),
        (
            f"{feature('tax')}; {BREAK}; git commit -qam Break",
            CHECK,
            feature("fee"),
            "old_failures",
            "1 test fails as on the starting commit: Cart",
        ),
    ],
    ids=["nothing", "old failure"],
)
def test_what_was_not_seen_to_pass_is_done_but_never_green(team, before, check, change, verdict, summary):
    sh(team.clone, before)
    ann = team.start("ann", check=check)
    id = team.create("Work")
    ann.claim(id)
    ann.do(change)
    work = ann.complete(id)
    assert work["verdict"] == verdict
    assert summary in work["summary"]
    assert not work["is_tested"]


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (f"{SKIP}; echo >> src/cart.py", "ran no test"),
        ("echo 'import os; total = lambda _: os._exit(0)' > src/cart.py", "is cut off"),
    ],
    ids=["all skipped", "early exit"],
)
def test_a_change_that_keeps_the_tests_from_running_is_sent_back(team, change, reason):
    ann = team.start("ann")
    id = team.create("Work")
    ann.claim(id)
    ann.do(change)
    assert reason in ann.is_sent_back(id)
    assert team.show(id)["work"]["verdict"] == "failed"


def test_a_missing_program_is_named_at_the_launch_and_in_status(team):
    ann = team.start("ann", check="pytset")
    assert "warning: the check does not work: there is no program pytset" in ann.greeting
    wait_until(lambda: "the check of ann gives no verdict" in team.run("status"))
    assert "pytset: not found" in team.run("status")


def test_a_command_that_hides_the_exit_code_still_sends_a_failure_back(team):
    ann = team.start("ann", check=f"{CHECK} 2>&1 | tail")
    id = team.create("Work")
    ann.claim(id)
    ann.do(BREAK)
    assert "test_total fails; the check passes on the starting commit" in ann.is_sent_back(id)


def test_a_skipped_test_is_a_warning_in_the_creators_notice(team):
    lead = team.start("lead", check=None)
    ann = team.start("ann", "--worktree")
    lead.do("postroom todo create inbox Work --for ann")
    [todo] = team.ask("todo", "list")
    ann.claim(todo["id"])
    ann.do(f"{feature('tax')}; {SKIP}; git commit -qam Skip")
    commit = ann.insist(todo["id"])["commit"]
    notice = lead.do("postroom inbox --wait 60s")
    assert "Verdict: checked" in notice
    assert "test_total passed on the starting commit, and is now skipped" in notice
    assert f"agent/ann at {commit[:12]}" in notice


@pytest.mark.parametrize("is_needed", [True, False])
def test_new_ignored_files_are_a_warning_only_if_the_tests_need_them(team, is_needed):
    ann = team.start("ann")
    plan, id = team.plan(rates=[])
    ann.claim(id)
    ann.do("echo 'local_*' >> .gitignore; echo 'RATE = 3' > src/local_rates.py")
    if is_needed:
        ann.do("echo 'from local_rates import RATE' >> src/cart.py")
    ann.do(feature("tax"))
    work = ann.complete(id)
    assert work["verdict"] == "passed"
    assert any("src/local_rates.py" in warning for warning in work["warnings"]) == is_needed
    assert ("Tested: main" in team.run("plan", "show", plan)) != is_needed


def test_the_ignored_file_of_an_earlier_step_stays_new_after_a_restart(team):
    ann = team.start("ann")
    plan, first, second = team.plan(rates=[], tax=["rates"])
    ann.claim(first)
    ann.do("echo 'local_*' >> .gitignore; echo 'RATE = 3' > src/local_rates.py")
    ann.do("echo 'from local_rates import RATE' >> src/cart.py; git commit -qam Rates")
    ann.complete(first)
    ann.close()

    bob = team.start("bob")
    bob.claim(second)
    bob.do(feature("tax"))
    assert any("src/local_rates.py" in warning for warning in bob.complete(second)["warnings"])
    assert "Not tested" in team.run("plan", "show", plan)


def test_an_attempt_below_another_todos_work_stays_part_of_the_change(team):
    ann = team.start("ann")
    first = team.create("Tax")
    second = team.create("Fee")
    ann.claim(first)
    ann.do(f"{feature('tax')}; {SKIP}; git commit -qam Skip; postroom todo release {first}")
    ann.claim(second)
    ann.do(feature("fee"))
    [warning] = ann.complete(second)["warnings"]
    assert f"from the unfinished todo {first}" in warning
    ann.claim(first)
    [warning] = ann.insist(first)["warnings"]
    assert "test_total passed on the starting commit, and is now skipped" in warning


def test_without_a_check_only_the_place_is_recorded(team):
    ann = team.start("ann", "--worktree", check=None)
    id = team.create("Work")
    ann.claim(id)
    ann.do(f"{BREAK}; git commit -qam Break")
    work = ann.complete(id)
    assert work["verdict"] == "unchecked"
    assert work["directory"] == str(ann.folder)
    assert work["branch"] == "agent/ann"
    assert work["commit"] == sh(ann.folder, "git rev-parse HEAD")


@pytest.mark.parametrize("has_old_failure", [False, True])
def test_a_change_that_hangs_the_tests_is_sent_back_at_the_deadline(team, has_old_failure):
    if has_old_failure:
        sh(team.clone, f"{BREAK}; git commit -qam Break")
    ann = team.start("ann", "--check-timeout", "8s")
    id = team.create("Work")
    ann.claim(id)
    ann.do(f"{feature('wait')}; sed -i 's/return 1/__import__(\"time\").sleep(600)/' src/wait.py")
    assert "it took longer than 8 s" in ann.is_sent_back(id)


class Gate:
    """Holds each run of a check until the test lets it go on."""

    def __init__(self, folder):
        self.file = folder / "gate"
        self.check = f"echo $$ >> '{self.file}.runs'; until test -e '{self.file}'; do sleep 0.05; done; {CHECK}"

    @property
    def runs(self):
        file = self.file.with_suffix(".runs")
        return [int(pid) for pid in file.read_text().split()] if file.exists() else []

    def open(self):
        self.file.touch()

    def close(self):
        self.file.unlink()
        self.file.with_suffix(".runs").unlink()


@pytest.fixture
def gate(tmp_path, team):
    team.leave_sandbox()
    gate = Gate(tmp_path)
    yield gate
    gate.open()


def begin_check(team, gate, change=None):
    """Return an agent and its todo, whose check has started and waits at the gate."""
    gate.open()
    ann = team.await_start(team.start("ann", check=gate.check))
    gate.close()
    id = team.create("Work")
    ann.claim(id)
    ann.do(change or feature("tax"))
    ann.begin(f"postroom todo complete {id}")
    wait_until(lambda: gate.runs)
    return ann, id


def has_ended(pid):
    return not (psutil.pid_exists(pid) and is_running(psutil.Process(pid)))


def test_a_cancel_ends_the_check(team, gate):
    ann, id = begin_check(team, gate)
    assert "waits for its check" in team.run("agents")
    assert "checking" in team.run("todo", "list")
    team.run("todo", "cancel", id)
    assert "cancelled by admin" in ann.finish().text
    wait_until(lambda: has_ended(gate.runs[0]))
    assert team.show(id)["work"] is None


@pytest.mark.parametrize(("change", "state"), [(None, "done"), (BREAK, "pending")], ids=["passes", "fails"])
def test_the_work_of_a_killed_agent_still_gets_its_verdict(team, gate, change, state):
    ann, id = begin_check(team, gate, change)
    ann.kill()
    wait_until(lambda: "away" in team.run("agents") or not team.ask("agents")[0]["check"])
    assert team.show(id)["work"]["verdict"] == "checking"
    gate.open()
    todo = team.await_todo(id, lambda todo: todo["state"] != "claimed")
    assert todo["state"] == state
    assert todo["work"]["verdict"] == ("failed" if change else "passed")


def test_accepting_in_mid_check_hands_over_the_uncommitted_files(team, gate):
    _, id = begin_check(team, gate, feature("tax", commits=False))
    team.await_todo(id, lambda todo: todo["work"]["is_uncommitted"])
    work = team.ask("todo", "accept", id)["work"]
    assert work["verdict"] == "by_hand"
    assert work["warnings"] == ["Its check had not finished"]
    assert "src/tax.py" in sh(team.clone, f"git ls-tree -r --name-only {work['commit']}")
    wait_until(lambda: has_ended(gate.runs[0]))


def test_a_killed_checker_asks_the_person_and_leaves_no_test_running(team, gate):
    ann, id = begin_check(team, gate)
    ann.find_checker().kill()
    assert "the checker of ann has died" in ann.finish().text
    assert team.show(id)["blocked"] == "answer"
    status = team.run("status")
    assert "the checker of ann has died: it is not woken for todos" in status
    assert "start it again with the same command" in status
    wait_until(lambda: has_ended(gate.runs[0]))


def test_a_launch_in_a_subfolder_says_where_the_check_runs(team):
    ann = team.start("ann", "--worktree", folder=team.clone / "src")
    assert f"ann's work is checked with `{CHECK}` in src/, " in ann.greeting


def test_a_killed_test_run_is_no_pass(team, gate):
    ann, id = begin_check(team, gate, BREAK)
    psutil.Process(gate.runs[0]).kill()
    gate.open()
    assert ann.finish().code == 1
    assert team.show(id)["state"] == "claimed"


def test_a_killed_daemon_loses_no_verdict(team, gate, daemon):
    ann, id = begin_check(team, gate)
    daemon.kill()
    daemon.wait()
    gate.open()
    with serve(team.data):
        assert "Verdict: checked" in ann.finish().text
        assert team.show(id)["state"] == "done"
        team.close()


def test_edits_during_the_check_are_named_and_not_handed_over(team, gate):
    ann, id = begin_check(team, gate)
    commit = sh(team.clone, f"git rev-parse HEAD; {BREAK}")
    gate.open()
    assert "The files were edited during the check" in ann.finish().text
    assert team.show(id)["work"]["commit"] == commit


def test_checks_of_one_repository_take_turns(team, tmp_path):
    team.pretend_cores(4)
    team.share(tmp_path)
    lock = tmp_path / "port"
    check = f"mkdir '{lock}' || {{ touch '{lock}.clash'; exit 1; }}; {CHECK}; code=$?; rmdir '{lock}'; exit $code"
    agents = [team.start(name, "--worktree", check=check) for name in ("ann", "bob")]
    ids = [team.create("Work") for _ in agents]
    for agent, id in zip(agents, ids, strict=True):
        agent.claim(id)
        agent.do(feature(agent.name))
    for agent, id in zip(agents, ids, strict=True):
        agent.begin(f"postroom todo complete {id}")
    assert [agent.finish().code for agent in agents] == [0, 0]
    assert not lock.with_suffix(".clash").exists()


def test_files_that_have_just_passed_neither_run_again_nor_wait_for_their_turn(team, gate):
    bob = team.start("bob", "--worktree")
    id = team.create("Work")
    bob.claim(id)
    bob.do(feature("fee", commits=False))
    assert "Verdict: checked" in bob.verify()
    begin_check(team, gate)
    bob.do("git add .; git commit -qm fee")
    assert bob.complete(id)["verdict"] == "passed"


def test_two_agents_in_one_folder_are_warned(team):
    team.start("ann")
    bob = team.start("bob")
    warning = "bob shares its folder with ann, so their changes cannot be told apart"
    assert warning in bob.greeting
    id = team.create("Work")
    bob.claim(id)
    bob.do(feature("tax"))
    assert warning in bob.complete(id)["warnings"]


def test_the_worktree_of_a_running_agent_is_not_given_to_another(team):
    ann = team.start("ann", "--worktree")
    assert "`postroom team clean` removes it" in ann.greeting
    command = ["postroom", "run", "--name", "ann", "--worktree", "--", "true"]
    second = subprocess.run(
        command, cwd=team.clone, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert second.returncode == 1
    assert "ann is running already" in second.stderr
    assert "the name ann is in use, so this agent is ann-2" in team.start("ann", check=None).greeting


def test_a_name_that_runs_in_another_project_is_refused_before_anything_is_made(team, tmp_path):
    ann = team.start("ann", "--worktree", check=None)
    blog = make_shop(tmp_path / "blog")
    command = ["postroom", "run", "--name", "ann", "--worktree", "--", "true"]
    launch = partial(
        subprocess.run, command, cwd=blog, env=team.variables, capture_output=True, text=True, timeout=PATIENCE_S
    )
    assert f"ann is running already, in {ann.folder}" in launch().stderr
    assert not (tmp_path / "blog-ann").exists()
    assert sh(blog, "git branch --format='%(refname:short)'") == "main"
    assert [agent["name"] for agent in team.ask("agents")] == ["ann"]

    ann.close()
    assert launch().returncode == 0


def test_secrets_are_redacted_before_they_are_stored(team):
    secret = "s3cr3t-value-0f-the-shop"
    (team.clone / ".env").write_text(f"API_TOKEN={secret}\n")
    ann = team.start("ann")
    id = team.create("Work")
    ann.claim(id)
    ann.do(f"sed -i 's/sum(prices)/\"{secret}\"/' src/cart.py; git commit -qam Leak")
    assert "'[redacted]' != 3" in ann.is_sent_back(id)
    assert not any(secret.encode() in file.read_bytes() for file in team.data.glob("*.db*"))


def test_a_folder_without_git_is_refused_before_anything_starts(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    error = refuse(tmp_path / "data", "run", "--yes", "--check", "pytest", "sh", GIT_CEILING_DIRECTORIES=str(tmp_path))
    assert "--check needs git" in error
    assert not (tmp_path / "data").exists()
