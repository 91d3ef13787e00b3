"""With `check_merge`, a run checks its work as merged into the base, which may move while the agent works."""

import pytest

from engines import on_sqlite
from unattended.runners.repositories import sh

CALLS_EXIST = 'for call in calls/*; do grep -qxf "$call" functions || exit 1; done'


@pytest.fixture
def work(rig):
    """Return a run, during whose first turn the script `meanwhile` runs in the user's repository."""
    sh(rig.shop, 'mkdir calls; commit functions total; commit calls/cart total; commit notes "$(seq 1 9)"')

    async def run(first, *, meanwhile, second="true", check=CALLS_EXIST):
        script = f'case "$task" in *"Your work is saved"*) {second};; *) {first}; hold;; esac'
        await rig.configure(script, check=check, check_merge=True, check_rounds=1)
        todo_id = await rig.create()
        await rig.held()
        sh(rig.shop, meanwhile)
        rig.let_go()
        _, run = await rig.finish(todo_id)
        return run

    return run


def merges_in(rig, run):
    return int(sh(rig.shop, f"git rev-list --count --merges {run.commit}"))


@on_sqlite
async def test_if_only_the_merge_fails_the_agent_gets_the_base_and_a_further_turn(rig, work):
    rename = "commit functions sum; commit calls/cart sum"
    run = await work("echo total > calls/tax", meanwhile=rename, second="cp functions calls/tax")
    assert run.outcome == "done"
    assert "main has newer commits, and the check fails on their merge" in rig.prompts[1]
    assert sh(rig.shop, f"git show {run.commit}:calls/tax") == "sum"
    assert run.base_commit == sh(rig.shop, "git rev-parse main")


@on_sqlite
async def test_the_agent_resolves_a_conflict(rig, work):
    run = await work("echo a > notes", meanwhile="commit notes b", second="grep '<<<' notes && echo ab > notes")
    assert run.outcome == "done"
    assert sh(rig.shop, f"git show {run.commit}:notes") == "ab"
    assert merges_in(rig, run) == 1


@on_sqlite
async def test_a_passing_merge_stays_out_of_the_branch_also_if_a_formatter_edits_it(rig, work):
    formatter = "! grep -q ugly notes || sed -i s/ugly/neat/ notes"
    meanwhile = 'commit notes "$(seq 0 9)"; git switch -c private; commit draft'
    run = await work("echo ugly >> notes", meanwhile=meanwhile, check=formatter)
    assert run.rounds == 1
    assert sh(rig.shop, f"git show {run.commit}:notes") == sh(rig.shop, "seq 1 9; echo neat")
    assert merges_in(rig, run) == 0
    [merged] = [finding for finding in run.evidence if finding.kind == "merged"]
    assert merged.commit == sh(rig.shop, "git rev-parse main")


@pytest.mark.parametrize(("call", "meanwhile"), [("typo", "commit other"), ("total", "commit calls/cart typo")])
@on_sqlite
async def test_a_failure_of_the_work_or_of_the_base_alone_merges_nothing(rig, work, call, meanwhile):
    run = await work(f"echo {call} > calls/tax", meanwhile=meanwhile)
    assert run.outcome == "failed"
    assert merges_in(rig, run) == 0


@on_sqlite
async def test_the_work_of_an_earlier_attempt_gets_the_base_too(rig):
    script = """test -e notes || { echo a > notes; exit 1; }
    if grep '<<<' notes; then echo ab > notes; fi"""
    await rig.configure(script, check="true", check_merge=True)
    await rig.finish(await rig.create(subject="notes", max_attempts=1))
    sh(rig.shop, "commit notes b")
    _, run = await rig.finish(await rig.create(subject="notes"))
    assert sh(rig.shop, f"git show {run.commit}:notes") == "ab"
