"""A team's names, mail and processes belong to it, and it survives a move. Tmux and git are real."""

import hashlib
import json
import os
import shutil

import psutil
import pytest

from postroom.core.process import read_process
from processes import wait_until
from terminal.checker.support import CHECK, make_shop
from unattended.runners.repositories import sh

pytestmark = pytest.mark.matrix

PAUSED_TEAMMATE = """#!/bin/sh
case "$1" in *task.assign*) ;; *) exit ;; esac
if test $POSTROOM_AGENT = ann -a ! -e ~/go-on; then
  postroom todo claim-next; echo 'NOTES = 1' > notes.py; touch ~/paused; sleep 600
fi
exec python STANDINS/teammate.py "$1"
"""
SERVERS = """#!/bin/sh
test $POSTROOM_AGENT = ann || exit 0
nohup sleep 601 > /dev/null 2>&1 & echo $! > ~/nohup
(cd /; setsid sleep 602 > /dev/null 2>&1 & echo $! > ~/setsid)
setsid env -i HOME=$HOME sleep 603 > /dev/null 2>&1 & echo $! > ~/cleared
postroom todo claim-next
touch ~/started
"""


def test_names_mean_the_members_of_the_own_team(office, tmp_path):
    blog = tmp_path / "blog"
    make_shop(blog)
    office.start()
    office.use_model('#!/bin/sh\ncase "$1" in *Report*) postroom send lead "Posts work" ;; esac\n')
    office.start("--worker", "claude", folder=blog)

    assert "for ann-2" in office.run("send", "ann", "Report to your lead", folder=blog)

    office.hears("lead-2", "Posts work")
    assert "team-blog has no bob" in office.run("send", "bob", "Hello", folder=blog, code=1)
    assert "team-blog has no bob" in office.run("todo", "create", "team-blog", "X", "--for", "bob", code=1)
    office.run("send", "ann", "For the shop")
    office.hears("ann", "For the shop")
    assert len(office.prompts("ann")) == 1
    assert not any("Posts work" in prompt for prompt in office.prompts("lead"))

    office.run("team", "start", "Sell gift cards")
    office.run("team", "start", "Write a post", folder=blog)
    assert office.ask("plan", "show")["title"] == "Sell gift cards"


def test_a_member_on_another_branch_keeps_its_worktree_after_a_rename(office):
    office.start()
    office.run("team", "stop")
    worktree = office.shop.with_name(f"{office.shop.name}-ann")
    sh(worktree, "git checkout -q --detach; echo unsaved > notes")
    made_at = (worktree / ".git").stat().st_mtime_ns
    office.shop = office.shop.rename(office.shop.with_name("store"))

    office.run("team", "start")

    assert not office.shop.with_name("store-ann").exists()
    assert (worktree / ".git").stat().st_mtime_ns == made_at  # so its conversation is still found


def test_the_waiting_work_and_mail_of_a_removed_team_end_with_it(office):
    office.behave(dialog=True)
    office.start("Add gift cards")
    office.run("send", "lead", "Use integers")
    office.run("todo", "create", "team-my-shop", "Tidy up")
    office.run("todo", "create", "inbox", "Somebody else's")
    assert office.ask("team", "clean", "--yes")["cancelled"] == []
    office.run("team", "stop")

    listed = office.run("team", "clean")
    assert "Use integers" in listed
    assert office.ask("plan", "show")["state"] == "running"
    report = office.ask("team", "clean", "--yes")

    assert [each["text"] for each in report["cancelled"]] == [
        "Add gift cards",
        "Tidy up",
        "from admin to lead: Use integers",
    ]
    assert report["kept"] == []
    office.behave()
    office.run("team", "start", "Add coupons")
    step = office.hears_task("Add coupons")
    [prompt] = office.prompts("lead")
    assert step["id"] in prompt
    assert [todo["state"] for todo in office.ask("todo", "list", "--queue", "inbox")] == ["pending"]


def test_stop_ends_what_the_agents_have_started_and_shows_them_as_stopped(office):
    office.use_model(SERVERS)
    office.start()
    office.run("todo", "create", "team-my-shop", "Try the server", "--for", "ann")
    wait_until((office.home / "started").exists)
    pids = {name: int((office.home / name).read_text()) for name in ("nohup", "setsid", "cleared")}
    wait_until(lambda: all(psutil.Process(pid).name() == "sleep" for pid in pids.values()))

    ended, _, running = office.run("team", "stop").partition("Still running in their worktrees:")

    assert "sleep 601" in ended
    assert "sleep 602" in ended
    assert "sleep 603" in running
    assert [name for name, pid in pids.items() if read_process(pid)] == ["cleared"]
    wait_until(lambda: "ann is stopped, and work waits for it" in office.run("status"))
    assert office.run("agents").count("stopped") == 3
    assert office.ask("todo", "list")[0]["note"] == "ann was stopped"
    assert "ann is stopped: the message waits" in office.run("send", "ann", "Go on")
    assert office.ask("team", "clean", "--yes")["cancelled"] == []


@pytest.mark.parametrize("moved", ["parent", "clone"])
def test_a_team_returns_to_its_plan_after_a_move(office, tmp_path, moved):
    office.shop = tmp_path / "cöde" / "shop"
    make_shop(office.shop)
    sh(office.shop, "echo build >> .git/info/exclude; mkdir build; pwd > build/paths; ln -s $PWD/src build/link")
    office.variables["PYTHONPATH"] = "src"
    office.use_model(PAUSED_TEAMMATE)
    office.start("Add gift cards")
    wait_until((office.home / "paused").exists)
    wait_until(lambda: office.ask("plan", "show")["counts"].get("done") == 1)
    office.run("team", "stop")
    (office.home / "go-on").touch()
    if moved == "parent":
        office.shop = office.shop.parent.rename(tmp_path / "work") / "shop"
    else:
        office.shop = office.shop.rename(office.shop.with_name("store"))

    output = office.run("team", "start")

    assert "lead, ann, bob." in output
    wait_until(lambda: office.ask("plan", "show")["results"])
    assert [result["status"] for result in office.ask("plan", "show")["results"]] == ["tested"]
    assert {"notes.py", "cards.py", "card.py"} <= set(office.run("plan", "show", "--diff").replace("/", " ").split())
    assert office.ask("plan", "show")["start"]["directory"] == str(office.shop)
    worktree = office.shop.with_name("shop-ann")
    assert (worktree / "build/paths").read_text() == f"{worktree}\n"
    assert (worktree / "build/link").readlink() == worktree / "src"

    office.run("team", "stop")
    sh(office.shop, f"git merge {office.ask('plan', 'show')['results'][0]['commit']}")
    office.shop = office.shop.parent.rename(tmp_path / "archive") / office.shop.name
    assert "Kept:" not in office.run("team", "clean", "--yes")
    assert list(office.shop.parent.iterdir()) == [office.shop]
    assert "cards.py" in office.run("plan", "show", "--diff")


def test_a_team_that_was_moved_while_it_ran_has_to_be_stopped(office, tmp_path):
    office.shop = tmp_path / "code" / "shop"
    make_shop(office.shop)
    office.start()
    office.shop = office.shop.parent.rename(tmp_path / "work") / "shop"
    assert "fix: postroom team stop" in office.run("team", "start", code=1)
    assert "Stopped lead, ann, bob." in office.run("team", "stop")
    assert "Started: lead, ann, bob." in office.run("team", "start")


def test_a_copy_of_a_clone_gets_a_team_of_its_own(office, tmp_path):
    office.start()
    copy = shutil.copytree(office.shop, tmp_path / "copy", symlinks=True)
    assert "has no team" in office.run("team", "stop", folder=copy, code=1)
    assert "Started: lead-2, ann-2, bob-2." in office.start(folder=copy)
    assert "Running already: lead, ann, bob." in office.run("team", "start")


def test_a_team_that_is_stored_under_its_path_is_found_and_then_survives_a_move(office):
    options = {"commands": [["claude"]] * 2, "check": CHECK, "env": [], "prepare": None, "directory": str(office.shop)}
    members = [{"name": "lead-7"}, {"name": "ann-7"}]
    record = office.data / "teams" / f"{hashlib.sha256(os.fsencode(office.shop)).hexdigest()[:16]}.json"
    record.parent.mkdir(parents=True)
    record.write_text(json.dumps({"clone": str(office.shop), "options": options, "members": members}))
    office.run("team", "stop")
    office.shop = office.shop.rename(office.shop.with_name("store"))
    assert "Started: lead-7, ann-7." in office.run("team", "start", "--yes")
