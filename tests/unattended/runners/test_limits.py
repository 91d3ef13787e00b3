"""What becomes of a run that exceeds its memory or its processes."""

import pytest

from engines import on_sqlite
from sandbox.support import hold_memory
from unattended.runners.repositories import files

pytestmark = on_sqlite

CROWD = "for n in $(seq 40); do sleep 600 & done; wait"


async def test_a_greedy_turn_fails_with_its_work_saved_and_another_run_goes_on(rig):
    greedy = f"touch fix; propose complete result Done; {hold_memory(150)}"
    await rig.configure(f'case "$task" in *Greedy*) {greedy};; *) hold; esac', memory_limit_gb=0.1, at_once=2)
    modest = await rig.create("Modest")
    await rig.held()
    _, run = await rig.finish(await rig.create("Greedy"))
    assert run.outcome == "failed"
    assert run.note.startswith("the agent's turn was stopped: it used more than 0.1 GB of memory")
    assert "fix" in files(rig.shop, run.branch)
    rig.let_go()
    _, run = await rig.finish(modest)
    assert run.outcome == "done"


@pytest.mark.parametrize("on_base", ["true", "false", CROWD])
async def test_the_base_never_excuses_a_check_over_its_limit(rig, on_base):
    check = f"if test -e fix; then {CROWD}; else {on_base}; fi"
    await rig.configure("touch fix", check=check, process_limit=20, check_rounds=2, pause_on_broken_base=False)
    _, run = await rig.finish()
    assert run.outcome == "failed"
    for text in (run.note, rig.prompts[1]):
        assert "more than 20 processes at once, which is the runner's process_limit" in text
        assert "fails on the base" not in text
    sentences = {finding.kind: finding.describe() for finding in run.evidence}
    assert "process_limit" in sentences["check_killed"]
    assert "base_fails" not in sentences


@pytest.mark.parametrize("step", ["setup", "check"])
async def test_a_limit_that_is_too_low_for_the_base_pauses_the_runner_until_it_is_raised(rig, step):
    command = f'for n in $(seq 40); do sleep 600 & done; test -e "{rig.folder}/raised" || wait'
    settings = {"check": "true", step: command, "pause_on_broken_base": True}
    await rig.configure("touch fix", process_limit=20, **settings)
    todo, run = await rig.finish()
    assert run.outcome == "released"
    assert "process_limit" in run.note
    assert rig.prompts == []
    (rig.folder / "raised").touch()
    await rig.configure("touch fix", process_limit=100, **settings)
    _, run = await rig.finish(todo["id"], 2)
    assert run.outcome == "done"
