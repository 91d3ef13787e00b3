"""`postroom team start` and `stop`, with the real tmux and a stand-in for Claude Code."""

import json
import os
import shutil
import signal

import psutil
import pytest

from patience import PATIENCE_S
from postroom.core.version import VERSION
from processes import wait_until
from terminal.checker.support import CHECK, make_shop
from terminal.team.office import STANDINS
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

TASK = '- Add "gift" cards; $(touch RAN)\n- Don\'t lose #{pane_id} `this`;'
PLAN = {"title": "Gift cards", "steps": [{"title": "Store them", "assignee": "ann"}]}


def make_plan(office, queue="team-my-shop", plan=PLAN):
    (office.home / "plan.json").write_text(json.dumps(plan))
    return office.ask("plan", "import", str(office.home / "plan.json"), "--queue", queue)


def test_the_lead_gets_the_task_as_text_and_only_once(office):
    output = office.start(TASK, SHOP_KEY="only-in-the-shell")

    assert "Started: lead, ann, bob." in output
    assert output.count("work is checked with") == 1
    assert office.hears_task("gift")["payload"].endswith(TASK)
    assert office.ask("plan", "show")["task"] == TASK
    assert "SHOP_KEY=only-in-the-shell" in (office.home / "bob.variables").read_text()
    assert "only-in-the-shell" not in "".join(file.read_text() for file in office.data.glob("teams/*"))
    assert sh(office.shop, "git branch --show-current; git status --short").strip() == "main"

    panes = office.panes()
    assert "lead has this task already" in office.start(TASK)
    assert "Running already: lead, ann, bob." in office.run("team", "start", "Add coupons")
    assert [plan["title"] for plan in office.ask("plan", "list")] == ["Add coupons", 'Add "gift" cards; $(touch RAN)']
    assert office.panes() == panes
    assert [agent["name"] for agent in office.ask("agents")] == ["ann", "bob", "lead"]


def test_one_command_restores_the_team_and_its_conversations_after_a_crash(office):
    office.start("--worker", "claude --model small", "--worker", "claude", "Add gift cards")
    office.hears_task()
    plan = make_plan(office)
    office.hears("ann", plan["steps"][0]["id"])
    office.crash()
    assert "fix: postroom team start" in office.run("status", code=3)
    assert f"fix: cd '{office.shop}' && postroom team start" in office.run("agents", code=3, folder=office.home)

    output = office.run("team", "start")

    assert "Back in their conversations: lead, ann, bob." in output
    assert office.launches("ann")[-1].endswith("--resume of-ann --model small")
    wait_until(lambda: len(office.prompts("ann")) == 2)


@pytest.mark.parametrize("loss", ["deleted", "refused", "upgraded"])
def test_agents_without_their_conversations_are_told_where_they_stood(office, loss):
    office.start("Add gift cards")
    office.hears_task()
    plan = make_plan(office)
    assert "Stopped lead, ann, bob." in office.run("team", "stop")
    if loss == "deleted":
        shutil.rmtree(office.home / ".claude/projects")
    elif loss == "upgraded":
        [record] = office.data.glob("teams/*.json")
        record.write_text(record.read_text().replace(f'"{VERSION}"', '"0.9.0"'))
    else:
        (office.home / "refuses-resume").touch()

    assert "Started: lead, ann, bob." in office.run("team", "start")

    briefing = office.hears("lead", "without your earlier conversation")
    assert f"The plan {plan['id']} has 0 of 1 steps done" in briefing
    assert plan["steps"][0]["id"] in office.hears("ann", "without your earlier conversation")


def test_a_lead_that_was_killed_before_its_claim_is_woken_again(office):
    office.start("Add gift cards")
    office.hears_task()
    office.crash()
    office.run("team", "start")
    wait_until(lambda: len(office.prompts("lead")) == 2)
    assert office.ask("todo", "list")[0]["id"] in office.prompts("lead")[1]


def test_status_names_the_command_that_restarts_only_the_missing_agent(office):
    office.start()
    panes = office.panes()
    os.kill(panes["ann"], signal.SIGKILL)
    make_plan(office)
    wait_until(lambda: f"fix: cd '{office.shop}' && postroom team start" in office.run("status"))

    output = office.run("team", "start")

    assert "Running already: lead, bob." in output
    assert office.panes() | {"ann": panes["ann"]} == panes
    office.hears("ann", "is for you")


def test_two_starts_at_once_give_one_team(office):
    words = ("team", "start", "--yes", "--check", CHECK, "--lead", "claude", "Add gift cards")
    starts = [office.begin(*words) for _ in range(2)]
    outputs = [start.communicate(timeout=PATIENCE_S)[0] for start in starts]

    assert [start.returncode for start in starts] == [0, 0], outputs
    assert len(office.tmux("list-panes", "-a").splitlines()) == 3
    office.hears_task()
    assert len(office.ask("plan", "list")) == 1


def test_teams_in_two_clones_share_no_names_and_no_steps(office, tmp_path):
    other = tmp_path / "other" / "my shop"
    make_shop(other)
    office.start()
    assert "Started: lead-2, ann-2, bob-2." in office.start(folder=other)
    assert "the team's queue is team-my-shop-2" in office.hears("lead-2", "ann-2, bob-2")
    office.run("team", "stop")
    make_plan(office, plan={"title": "Anybody", "steps": [{"title": "Store them"}]})

    variables = (office.home / "ann-2.variables").read_text()
    token = variables.partition("POSTROOM_TOKEN=")[2].split()[0]
    claim = office.begin("todo", "claim-next", "--json", POSTROOM_TOKEN=token, POSTROOM_AGENT="ann-2")
    assert "Store them" not in claim.communicate(timeout=PATIENCE_S)[0]
    assert [todo["state"] for todo in office.ask("todo", "list")] == ["pending"]
    assert set(office.panes()) == {"lead-2", "ann-2", "bob-2"}


def test_inside_tmux_it_adds_one_window_and_changes_nothing_else(office):
    office.tmux("new-session", "-d", "-s", "mine", "-x", "200", "-y", "60", "cat")
    office.tmux("set-environment", "-g", "STALE", "from-the-server")
    show_options = ("show-options", "-g", ";", "show-options", "-gw", ";", "show-options", "-w", "-t", "mine:0")
    options = office.tmux(*show_options)
    place = office.tmux("display-message", "-p", "#{socket_path},#{pid},0").strip()

    output = office.start(TMUX=place, TMUX_PANE="%0", SHOP_KEY="only-in-the-shell")

    assert "next: tmux switch-client -t mine:1" in output
    assert office.tmux("list-windows", "-a", "-F", "#S:#{window_panes}").split() == ["mine:1", "mine:3"]
    assert "STALE" not in (office.home / "ann.variables").read_text()
    assert "only-in-the-shell" not in office.tmux(
        "show-environment", "-g", ";", "list-panes", "-aF", "#{pane_start_command}"
    )
    programs = [psutil.Process(pid) for pid in office.panes().values()]
    office.run("team", "stop")
    assert not any(program.is_running() and program.status() != psutil.STATUS_ZOMBIE for program in programs)
    assert office.tmux("list-windows", "-a", "-F", "#S:#{window_panes}").split() == ["mine:1"]
    assert office.tmux(*show_options) == options


def test_it_names_the_panes_that_wait_at_a_dialog_and_answers_none(office):
    office.behave(dialog=True, question="Do you trust this folder?")
    output = office.start("Add gift cards")
    assert "lead waits for you in its pane: Do you trust this folder?" in output
    assert "bob waits for you in its pane" in output
    assert not (office.home / "lead.log").exists()


def test_a_failed_launch_is_shown_and_the_task_waits_for_the_next_start(office):
    prepare = "test -e ~/database || { echo No database; exit 1; }"
    output = office.start("--env", "DB=shop_{name}", "--prepare", prepare, "--no-sandbox", "Add gift cards", code=1)
    assert "lead: No database" in output
    assert "error: not started: lead, ann, bob" in output

    (office.home / "database").touch()
    office.run("team", "start")
    office.hears_task()
    assert len(office.prompts("lead")) == 1
    assert "DB=shop_ann_" in (office.home / "ann.variables").read_text()


def test_a_start_that_was_killed_during_the_launches_is_completed_by_the_next(office):
    prepare = "touch ~/preparing; until test -e ~/go-on; do sleep 0.1; done"
    words = (
        "--yes",
        "--check",
        CHECK,
        "--lead",
        "claude",
        "--env",
        "DB=shop_{name}",
        "--prepare",
        prepare,
        "--no-sandbox",
    )
    with office.begin("team", "start", *words, "Add gift cards") as killed:
        wait_until((office.home / "preparing").exists)
        killed.kill()
    [record] = office.data.glob("teams/*.json")  # as if it had not got to save where its window is
    record.write_text(json.dumps(json.loads(record.read_text()) | {"tmux_socket": ""}))

    with office.begin("team", "start") as second:
        (office.home / "go-on").touch()
        assert "Started: lead, ann, bob." in second.communicate(timeout=PATIENCE_S)[0]
    office.hears_task()
    assert len(office.tmux("list-panes", "-a").splitlines()) == 3


def test_a_task_that_has_not_reached_the_lead_is_not_lost(office):
    office.behave(dialog=True)
    office.start("Add gift cards")
    office.crash()
    [record] = office.data.glob("teams/*.json")
    of_release = {"task": {"text": "Add coupons", "message_id": "msg_1", "is_sent": False}}
    record.write_text(json.dumps(json.loads(record.read_text()) | of_release))
    office.behave()

    office.run("team", "start")

    office.hears_task()
    assert [plan["title"] for plan in office.ask("plan", "list")] == ["Add coupons", "Add gift cards"]


def test_a_task_can_begin_at_another_branch_or_at_a_plans_result(office):
    sh(office.shop, "git switch -qc develop; git commit -q --allow-empty -m Develop; git switch -q main")
    office.behave(model=str(STANDINS / "teammate.py"))
    office.variables["PYTHONPATH"] = "src"
    assert "for develop." in office.start("--base", "develop", "Add gift cards")
    first = office.ask("plan", "show")
    assert first["start"]["commit"] == sh(office.shop, "git rev-parse develop")
    wait_until(lambda: office.ask("plan", "show")["results"])

    office.run("team", "start", "--on", first["id"], "Add coupons")

    start = office.ask("plan", "show")["start"]
    assert (start["commit"], start["target"]) == (
        office.ask("plan", "show", first["id"])["results"][0]["commit"],
        "develop",
    )
    assert "there is no branch devlop" in office.run("team", "start", "--base", "devlop", "Add more", code=1)


def test_a_running_team_keeps_its_options(office):
    office.start()
    assert "running with other options" in office.run("team", "start", "--worker", "claude", code=1)
    office.run("team", "stop")
    office.run("team", "start", "--worker", "claude")
    assert list(office.panes()) == ["lead", "ann"]


def test_the_check_runs_once_on_the_starting_commit_and_claims_know_its_failures(office):
    old_failure = "    def test_old(self): self.fail()"
    sh(office.shop, f"echo '{old_failure}' >> test_cart.py; git commit -qam Old")
    check = f"echo run >> {office.home}/runs; {CHECK}"
    (office.home / "runs").touch()
    office.run("team", "start", "--yes", "--lead", "claude", "--check", check, "--allow", "~/runs")
    wait_until(lambda: "took" in (office.data / "checkers/lead.log").read_text())
    assert (office.home / "runs").read_text() == "run\n"

    office.run("team", "stop")
    (office.home / "claim").write_text(f"#!/bin/sh\npostroom todo claim-next --json > {office.home}/claimed\n")
    (office.home / "claim").chmod(0o755)
    office.behave(model=str(office.home / "claim"))
    make_plan(office, plan={"title": "Gift cards", "steps": [{"title": "Store them", "assignee": "lead"}]})
    office.run("team", "start")
    wait_until(lambda: (office.home / "claimed").exists() and (office.home / "claimed").read_text())
    assert "test_old" in (office.home / "claimed").read_text()
    assert (office.home / "runs").read_text() == "run\n"


def test_agents_do_not_count_as_children_of_the_claude_that_starts_them(office):
    office.start(CLAUDECODE="1", CLAUDE_CODE_CHILD_SESSION="1", CLAUDE_CODE_SESSION_ID="1", CLAUDE_CODE_USE_BEDROCK="1")
    variables = (office.home / "ann.variables").read_text().splitlines()
    assert [variable for variable in variables if variable.startswith("CLAUDE")] == ["CLAUDE_CODE_USE_BEDROCK=1"]


def test_a_detached_window_is_large_beside_a_small_client_and_follows_its_own(office):
    office.tmux("-L", "terminal", "new-session", "-d", "-x", "80", "-y", "24", "env -u TMUX tmux new-session -s mine")
    wait_until(lambda: "[mine]" in office.tmux("-L", "terminal", "capture-pane", "-p"))

    def read_width():
        return int(office.tmux("display-message", "-p", "-t", "team-my-shop:", "#{window_width}"))

    office.start("--detach")

    assert read_width() == 240
    assert office.tmux("display-message", "-p", "-t", "mine:", "#{window_width}") == "80\n"
    office.tmux("switch-client", "-t", "team-my-shop")
    wait_until(lambda: read_width() == 80)


@pytest.mark.parametrize("option", ["destroy-unattached", "exit-unattached"])
def test_a_team_starts_although_tmux_is_set_to_end_what_is_unattached(office, option):
    (office.home / ".tmux.conf").write_text(f"set -g {option} on\n")
    assert "Started: lead, ann, bob." in office.start()
    assert list(office.panes()) == ["lead", "ann", "bob"]
