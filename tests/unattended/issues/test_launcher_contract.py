"""What the rules of issues rely on in a run. The stand-in and the real supervisor must agree."""

import pytest

from engines import on_sqlite
from unattended.issues import agent

pytestmark = [
    on_sqlite,
    pytest.mark.parametrize("supervisor", ["stand-in", pytest.param("real", marks=pytest.mark.real_run)]),
]


async def last_run(talk):
    await talk.rest()
    runs = await talk.state.runners.list_runs()
    return runs[0]


async def test_a_change_is_committed_and_the_next_run_merges_the_forges_branch_and_the_base(talk, hosted, supervisor):
    base = hosted.commit("main", {"docs/news": "new\n"})
    await talk.opened(script="cp docs/news cart; echo Copied.")
    run = await last_run(talk)
    assert run.outcome == "done"
    assert run.note == run.summary == "Copied."
    assert run.changed
    assert run.branch == talk.branch
    assert run.commit == talk.head()
    assert run.base_commit == base
    assert ("check_passes", "test -f README.md") in [(finding.kind, finding.check) for finding in run.evidence]
    assert "Fix the cart" in talk.state.runners.read_task(run)

    talk.script("grep -q '<<<<<<<' cart && cp note cart" + agent.complete(summary="Resolved."))
    theirs = hosted.commit(talk.branch, {"note": "mine\n"})
    base = hosted.commit("main", {"cart": "other\n"})
    run = await last_run(talk)
    assert run.note == "Resolved."
    assert run.base_commit == base
    assert hosted.store.parents(run.commit) == [theirs, base]
    assert hosted.read(talk.branch, "cart") == "mine\n"


@pytest.mark.parametrize(
    ("script", "outcome", "note"),
    [
        ("echo Nothing to do.", "done", "Nothing to do."),
        ("echo Broken; exit 3", "failed", "Broken\nexit code 3"),
        ("true" + agent.ask("Which cart?"), "asked", "Which cart?"),
    ],
    ids=["done", "failed", "asked"],
)
async def test_a_run_without_a_change_has_no_branch(talk, hosted, supervisor, script, outcome, note):
    await talk.begin(script)
    run = await last_run(talk)
    assert run.outcome == outcome
    assert run.note == note
    assert not run.changed
    assert run.branch is None
    assert run.commit == hosted.branches()["main"]
