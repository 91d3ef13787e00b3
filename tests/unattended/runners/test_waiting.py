"""Which commands a run starts, and in which order."""

import pytest

from checking.cart import FIX, PYTEST, add_cart, add_test
from engines import on_sqlite
from postroom.checking.execution import results
from postroom.checking.workspaces import base_cache
from postroom.unattended.runners.start_decision import StartDecision
from requirements import require
from unattended.runners.repositories import sh

pytestmark = on_sqlite

AS_INIT_WRITES = {"pause_on_broken_base": True, "reuse_workspace": True}


@pytest.fixture(autouse=True)
def cart(rig):
    sh(rig.shop, "echo Cart > README.md" + "\n" + add_test("test_tax", "pass", "test_tax.py"))
    add_cart(rig.shop)


def commands_of(rig, run):
    return [step.name for step in rig.runners.read_steps(run) if step.name.startswith(("setup", "check"))]


async def test_a_change_does_not_wait_for_the_checks_of_the_base(rig):
    require("bwrap")
    check = "test -e wor? || sleep 600"
    await rig.configure(program="sh", arguments=["-c", "touch work"], check=check, sandbox=True, **AS_INIT_WRITES)
    _, run = await rig.finish()
    assert run.outcome == "done"


async def test_a_review_of_a_passing_change_needs_no_whole_base(rig):
    commit = sh(rig.shop, "git switch -qc theirs; commit cart.py 'total = 2'; git switch -q main; git rev-parse theirs")

    async def as_review(*_):
        return StartDecision(their_commit=commit, is_review=True, must_pass=False)

    rig.runners.before_start = as_review
    await rig.configure(check=PYTEST, **AS_INIT_WRITES)
    _, run = await rig.finish()
    assert commands_of(rig, run)[0] == "check"
    assert "check on the base" not in commands_of(rig, run)


async def test_a_follow_up_to_the_docs_has_one_setup_and_one_whole_run(rig, monkeypatch):
    monkeypatch.setattr(results, "KEEP_FAILURE_S", 0)
    monkeypatch.setattr(base_cache, "COLD_CACHE_BYTES", -1)
    sh(rig.shop, add_test("test_old", "assert False", "test_tax.py") + "git commit -am old")
    await rig.configure("echo More >> README.md", setup="cat .gitignore", check=PYTEST, **AS_INIT_WRITES)
    await rig.finish(await rig.create(subject="docs"))
    _, run = await rig.finish(await rig.create(subject="docs"))
    assert run.outcome == "done"
    assert commands_of(rig, run) == [
        "check on the tests of the base that fail on either side",
        "setup",
        "check",
        "check on the tests of the base that fail on either side",  # outside the sandbox, it may have changed
    ]


async def test_an_expired_failure_that_is_gone_from_the_base_excuses_nothing(rig, monkeypatch):
    monkeypatch.setattr(results, "KEEP_FAILURE_S", 0)
    body = f'assert not any(map(__import__("os").path.exists, ["{rig.folder}/down", "bug"])), "down"'
    sh(rig.shop, add_test("test_up", body, "test_tax.py") + f"git commit -am old; touch {rig.folder}/down")
    await rig.configure("touch bug", check=PYTEST, check_rounds=1, **AS_INIT_WRITES)
    await rig.finish()
    (rig.folder / "down").unlink()
    _, run = await rig.finish()
    assert run.outcome == "failed"


async def test_the_base_is_sampled_only_when_the_setup_of_the_change_is_no_longer_needed(rig):
    script = FIX + add_test("test_two", "assert cart.total == 2")
    await rig.configure(script, setup="cat cart.py", check=PYTEST)
    _, run = await rig.finish()
    setups = [name for name in commands_of(rig, run) if name.startswith("setup")]
    assert len(setups) == 3  # for the agent, the change and the base
