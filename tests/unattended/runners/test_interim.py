"""An agent asks for the report on its work before it completes."""

import asyncio
import json
import re
import sys

import pytest

from engines import on_sqlite
from postroom.checking.preview import api as preview
from postroom.checking.preview.model import Session, Shot
from postroom.unattended.runners.active import verifying
from processes import until
from requirements import require
from unattended.runners.repositories import sh
from unattended.runners.tool_calls import tool_result

pytestmark = on_sqlite

VERIFY = '"$PYTHON" -m postroom runner verify'
WEAK_FIX = "echo 'total = 2' > cart.py; echo pass > test_new.py"
NOTE_TREE = "git rev-parse HEAD^{tree} >> $RIG/trees"


async def ask(agent):
    return await agent.request("POST", "/v1/runners/verify")


def checked_trees(rig):
    return (rig.folder / "trees").read_text().split()


async def test_a_finding_that_was_seen_costs_no_turn_and_no_tree_is_checked_twice(rig):
    await rig.configure(f"{WEAK_FIX}; git add cart.py; hold; git status --short", check=NOTE_TREE)
    id = await rig.create()
    async with await rig.held() as agent:
        report = await ask(agent)
        assert await ask(agent) == report
    assert report["state"] == "passed"
    assert "also passes without the fix" in report["text"]
    assert not re.search("[0-9a-f]{40}", report["text"])
    assert "Adds cart.py" not in report["text"]
    trees = checked_trees(rig)
    rig.let_go()
    _, run = await rig.finish(id)
    assert "need not call `verify`" in rig.prompts[0]
    assert run.rounds == 1
    assert run.summary.splitlines() == ["A  cart.py", "?? test_new.py"]
    assert "passes_without_fix" in [finding.kind for finding in run.evidence]
    assert checked_trees(rig) == trees


async def test_a_failure_on_the_base_that_was_seen_costs_no_turn(rig):
    await rig.configure(f"touch cart.py; {VERIFY}; cp $RIG/trees $RIG/before", check=f"{NOTE_TREE}; false")
    _, run = await rig.finish()
    assert run.rounds == 1
    assert run.outcome == "failed"
    assert checked_trees(rig) == (rig.folder / "before").read_text().split()


async def test_the_agent_learns_whether_the_findings_of_a_red_linter_are_its_own(rig):
    sh(rig.shop, "commit cart.py 'import os'")
    check = f"{sys.executable} -m ruff check --isolated --no-cache --select F"
    script = f"echo 'import re' > tax.py; {VERIFY} > $RIG/new; echo pass > tax.py; {VERIFY} > $RIG/old"
    await rig.configure(script, check=check, check_rounds=1)
    await rig.finish()
    assert "call `verify` before `complete`" in rig.prompts[0]
    with_new_finding = (rig.folder / "new").read_text()
    assert "have to be fixed" in with_new_finding
    assert "also fails without your work" not in with_new_finding
    assert "Your work passes" in (rig.folder / "old").read_text()


@pytest.mark.parametrize("asks_again", [True, False])
async def test_a_long_check_outlasts_a_call_but_not_the_turn(rig, monkeypatch, asks_again):
    monkeypatch.setattr(verifying, "WAIT_S", 0.3)
    check = "if test -e test_new.py && mkdir $RIG/first; then until test -e $RIG/go; do sleep 0.05; done; fi"
    await rig.configure(f"{WEAK_FIX}; test -e $RIG/first || hold", check=check)
    id = await rig.create()
    async with await rig.held() as agent:
        assert (await ask(agent))["state"] == "running"
        await until((rig.folder / "first").exists)
        assert "Current step: check." in (await ask(agent))["text"]
        if asks_again:
            monkeypatch.setattr(verifying, "WAIT_S", 50)
            (rig.folder / "go").touch()
            assert (await ask(agent))["state"] == "passed"
    rig.let_go()
    _, run = await rig.finish(id)
    assert run.rounds == (1 if asks_again else 2)
    asked_for = next(step for step in rig.runners.read_steps(run) if step.is_background)
    assert asked_for.name == "check, at the agent's request"
    assert asked_for.failure == ("" if asks_again else "stopped")
    assert "flaky" not in [finding.kind for finding in run.evidence]


@pytest.mark.parametrize(("repeat_s", "answer"), [(0, "still running"), (600, "Checked by Postroom")])
async def test_the_bridge_repeats_a_call_for_as_long_as_its_program_waits(rig, monkeypatch, repeat_s, answer):
    monkeypatch.setattr(verifying, "WAIT_S", 0)
    ask_supervisor = verifying.ReportRequests.ask

    def wait_from_the_next_call_on(requests, pages):
        monkeypatch.setattr(verifying, "WAIT_S", 50)
        return ask_supervisor(requests, pages)

    monkeypatch.setattr(verifying.ReportRequests, "ask", wait_from_the_next_call_on)
    call = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": {"name": "verify"}})
    client = f"echo '{call}'; until test -s $RIG/answer; do sleep 0.05; done"
    bridge = f'POSTROOM_TOOL_REPEAT_S={repeat_s} "$PYTHON" -m postroom mcp'
    await rig.configure(f"touch cart.py; ({client}) | {bridge} > $RIG/answer", check="true")
    await rig.finish()
    [content] = json.loads((rig.folder / "answer").read_text())["result"]["content"]
    assert answer in content["text"]


@pytest.mark.journey
@pytest.mark.parametrize("sandbox", [False, True])
async def test_the_checks_disturb_neither_the_files_nor_the_processes_of_the_agent(rig, sandbox):
    if sandbox:
        require("bwrap")
    sh(rig.shop, "commit cart old")
    verify = f"{VERIFY} >/dev/null; echo $?"
    script = f"sleep 600 & touch bad; {verify}; rm bad; {verify}; kill $! && cat cart"
    check = "echo formatted > cart; test ! -e bad"
    await rig.configure(program="sh", arguments=["-c", script], check=check, sandbox=sandbox)
    _, run = await rig.finish()
    assert run.summary.split() == ["1", "0", "old"]


async def test_the_checked_files_are_those_that_a_save_takes(rig):
    sh(
        rig.shop,
        "mkdir folder; commit folder/a a; commit file b; commit .gitattributes '*.txt text'; commit .gitignore junk",
    )
    script = "rm -r folder file; ln -s file folder; mkdir file; "
    script += "printf 'a\\r\\n' > 'file/grö ße.txt'; touch junk run; chmod +x run"
    await rig.configure(f"{script}; hold", check="true")
    id = await rig.create()
    async with await rig.held() as agent:
        report = await ask(agent)
    rig.let_go()
    _, run = await rig.finish(id)
    assert report["tree"] == sh(rig.shop, f"git rev-parse {run.commit}^{{tree}}")


async def test_a_report_and_screenshots_that_are_asked_for_at_once_each_get_their_answer(rig, monkeypatch):
    sessions = [Session([Shot("/cart", png=b"png", address="/cart")])]
    monkeypatch.setattr(preview, "photograph", lambda *_: sessions.pop())
    await rig.configure("hold", check="true", preview={"command": "make run", "port": 8000, "login": ["/enter"]})
    await rig.create()
    async with await rig.held() as agent:
        report, result = await asyncio.gather(ask(agent), tool_result(agent, "screenshot", pages=["/cart"]))
        assert await tool_result(agent, "screenshot", pages=["/cart"]) == result
    assert "Checked by Postroom" in report["text"]
    assert result["content"][-1] == {"type": "image", "data": "cG5n", "mimeType": "image/png"}
    assert "starts with `make run`" in rig.prompts[0]
    assert "logs in with `/enter`" in rig.prompts[0]


async def test_only_a_run_with_checks_gets_a_report(rig):
    assert (await rig.boss.http.post("/v1/runners/verify")).status_code == 403
    await rig.configure("hold")
    await rig.create()
    async with await rig.held() as agent:
        assert (await ask(agent))["state"] == "unchecked"
