"""Setup, check, proposals and conversations."""

import pytest

from engines import on_sqlite
from unattended.runners.rig import say
from unattended.runners.support import find_processes, git


async def test_a_failed_check_goes_back_to_the_same_conversation(rig):
    (rig.shop / ".env").write_text("KEY=1")
    script = "if test -e first; then touch second; else touch first; propose complete result fixed; fi" + say("Fixed")
    await rig.configure(script, acts_as="claude", copy=[".env"], setup="test -e .env", check="ls second")
    todo, run = await rig.finish()
    assert (todo["state"], todo["attempt"], todo["result"]) == ("done", 1, "fixed")
    assert (run.rounds, run.check_command, run.check_exit_code, run.check_output) == (2, "ls second", 0, "second")
    assert (run.summary, run.changed, run.warnings, run.title) == ("Fixed", True, [], "Fix it")
    assert [run.base_commit, run.commit] == git(rig.shop, "rev-parse", "main", run.branch).split()
    assert git(rig.shop, "ls-tree", "--name-only", run.commit).split() == ["first", "second"]
    assert "--resume s1" in rig.prompts[1]
    assert "No such file" in rig.prompts[1]


@on_sqlite
@pytest.mark.parametrize(
    ("check", "limit_s", "reason"),
    [
        ("false", 60, "exit code 1"),
        ("./missing", 60, "exit code 127"),
        ("(setsid sleep 1000 &); trap 'exit 0' TERM; sleep 1000", 1, "it took longer than 1 s"),
        ("cat /dev/zero", 60, "it wrote more than 16777216 bytes"),
    ],
    ids=["fails", "is missing", "hangs", "floods"],
)
async def test_complete_does_not_count_without_a_passed_check(rig, check, limit_s, reason):
    script = "echo x > x; propose complete result fixed"
    await rig.configure(script, check=check, check_rounds=2, command_limit_s=limit_s, pause_on_broken_base=False)
    todo, run = await rig.finish()
    assert (todo["state"], todo["result"], run.rounds) == ("failed", None, 2)
    assert reason in todo["note"]
    assert run.check_exit_code
    assert (git(rig.shop, "show", f"{run.branch}:x"), find_processes(rig.folder)) == ("x", [])


@on_sqlite
@pytest.mark.parametrize(
    ("script", "options", "state"),
    [("", {}, "failed"), ("", {"setup": "touch lock"}, "failed"), ("propose complete result ok", {}, "done")],
)
async def test_without_a_change_a_known_program_must_call_complete(rig, script, options, state):
    await rig.configure(script + say("I could not change anything"), acts_as="claude", **options)
    todo, run = await rig.finish()
    assert (todo["state"], run.changed) == (state, False)


@on_sqlite
async def test_output_in_an_unknown_format_fails_and_keeps_the_work(rig):
    await rig.configure("echo x > x; echo '<done/>'", acts_as="claude")
    todo, run = await rig.finish()
    assert "without a recognizable result" in todo["note"]
    assert (todo["state"], git(rig.shop, "show", f"{run.branch}:x")) == ("failed", "x")


async def test_an_answer_and_a_follow_up_continue_branch_and_conversation(rig):
    script = "test -e work || propose ask question 'Which colour?'; echo more >> work"
    await rig.configure(script + say("Painted"), acts_as="claude")
    todo, asked = await rig.finish()
    assert (todo["blocked"], todo["attempt"], asked.outcome) == ("answer", 0, "asked")
    follow_up = await rig.boss.request("POST", f"/v1/todos/{todo['id']}/follow-up", {"text": "Darker"})
    await rig.boss.request("POST", f"/v1/todos/{todo['id']}/answer", {"answer": "Blue"})
    _, last = await rig.finish(follow_up["id"])
    assert ["--resume s1" in prompt for prompt in rig.prompts] == [False, True, True]
    assert "answered: Blue" in rig.prompts[1]
    assert (last.branch, git(rig.shop, "show", f"{last.branch}:work").count("more")) == (asked.branch, 3)


@on_sqlite
async def test_a_lost_conversation_is_replaced_by_a_summary(rig):
    script = 'case "$*" in *--resume*) echo No conversation found with session ID: s1; exit 1; esac; echo x >> x'
    await rig.configure(script + say("Used a mutex"), acts_as="claude", at_once=2)
    await rig.create("Fix the race", subject="github:acme/shop#7")
    todo, run = await rig.finish(await rig.create("Add a test", subject="github:acme/shop#7"))
    assert (todo["state"], todo["attempts"], run.rounds) == ("done", [], 1)
    assert run.branch.startswith("postroom/github-acme-shop-7-")
    assert all(text in rig.prompts[-1] for text in ("Add a test", "Fix the race", "Used a mutex"))


@on_sqlite
async def test_the_agent_may_repair_a_setup_that_its_branch_broke(rig):
    await rig.configure("rm broken || touch broken", setup="! ls broken")
    await rig.create(subject="cart")
    todo, run = await rig.finish(await rig.create(subject="cart"))
    assert (todo["state"], run.warnings) == ("done", ["setup `! ls broken` failed (exit code 1)."])
    assert "earlier work on this branch:\nbroken" in rig.prompts[1]
    assert ["dependencies are installed" in each for each in rig.prompts] == [True, False]
    assert "Setup has failed in your workspace" in rig.prompts[1]


async def test_stop_saves_the_work_and_cancels_the_todo(rig):
    await rig.configure("echo x > x; hold")
    id = await rig.create()
    async with await rig.held():
        [run] = await rig.runners.list_runs()
        await rig.boss.request("POST", f"/v1/runs/{run.id}/stop")
    todo, run = await rig.finish(id)
    assert (todo["reason"], run.outcome, run.note) == ("cancelled", "stopped", "stopped by admin")
    assert (git(rig.shop, "show", f"{run.branch}:x"), find_processes(rig.folder)) == ("x", [])


@on_sqlite
@pytest.mark.parametrize(("check", "state"), [("", "done"), ("true", "failed")])
async def test_work_on_another_branch_is_kept_but_passes_no_check(rig, check, state):
    git(rig.shop, "branch", "release")
    git(rig.shop, "commit", "--allow-empty", "-qm", "second")
    await rig.configure("git checkout -q release; echo x > x", check=check, check_rounds=1)
    todo, run = await rig.finish()
    assert (todo["state"], run.check_exit_code) == (state, None)
    assert git(rig.shop, "show", f"{run.other_branches[0]}:x") == "x"
    assert git(rig.shop, "log", "--format=%s", "release") == "first"


@on_sqlite
async def test_a_second_round_without_its_conversation_gets_the_task_again(rig):
    forget = 'case "$*" in *--resume*) echo No conversation found with session ID: s1; exit 1; esac'
    await rig.configure(f"{forget}; printf x >> cart {say('Done')}", acts_as="claude", check="grep xx cart")
    todo, run = await rig.finish()
    assert todo.state == "done"
    assert run.rounds == 2
    assert run.warnings == ["The earlier conversation is gone, so the agent started from a summary."]
    assert ["# Fix it" in prompt for prompt in rig.prompts] == [True, False, True]
    assert "check `grep xx cart` failed" in rig.prompts[2]
