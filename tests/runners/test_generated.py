"""Files that setup and check write, in a repository that does not ignore them."""

import psutil

from runners.repositories import files, sh
from runners.rig import on_sqlite

pytestmark = on_sqlite


def branches(rig):
    return sh(rig.shop, "git branch --list 'postroom/*'").split()


async def test_only_what_the_agent_wrote_or_staged_is_saved(rig):
    sh(rig.folder, "git init -q lib; cd lib; commit code")
    sh(rig.shop, "git submodule add ../lib; commit lock; commit stale")
    await rig.configure(
        "if test -e coverage; then touch second; else echo mine > out/edited; git add out/staged; fi; test -e out/o",
        setup="echo new > lock; rm stale; mkdir out; git init -q dep; touch out/edited out/staged out/o lib/o dep/o",
        check="echo x | tee -a coverage lock; test -e second",
    )
    todo, run = await rig.finish()
    assert sh(rig.shop, f"git diff --name-only main {run.branch}").split() == ["out/edited", "out/staged", "second"]
    assert (todo["state"], run.rounds, branches(rig)) == ("done", 2, [run.branch])
    assert "coverage" in run.warnings[-1]


async def test_a_failed_setup_leaves_no_branch(rig):
    await rig.configure(setup="touch debug.log; false")
    _, run = await rig.finish()
    assert (run.outcome, branches(rig)) == ("released", [])


async def test_edits_by_the_check_are_committed_and_checked(rig):
    await rig.configure("echo ugly > code", check="git rev-parse HEAD; echo pretty > code")
    todo, run = await rig.finish()
    assert sh(rig.shop, f"git show {run.commit}:code") == "pretty"
    assert (todo["state"], run.check_exit_code, run.check_output, run.rounds) == ("done", 0, run.commit, 1)
    assert branches(rig) == [run.branch]


async def test_a_check_that_edits_every_time_is_repeated_once(rig):
    await rig.configure("touch stamps", check="echo x >> stamps; cat stamps")
    todo, run = await rig.finish()
    assert (todo["state"], run.check_output, branches(rig)) == ("done", "x\nx", [run.branch])
    assert "stamps" in run.warnings[-1]


async def test_a_supervisor_killed_during_the_check_saves_none_of_its_files(rig):
    check = "touch coverage; echo $PPID > $RIG/pid; echo x > $RIG/token; sleep 100"
    await rig.configure("touch fix", check=check)
    id = await rig.create()
    async with await rig.held():
        psutil.Process(int((rig.folder / "pid").read_text())).kill()
    _, run = await rig.finish(id)
    assert (files(rig.shop, run.branch), branches(rig)) == ({"fix"}, [run.branch])
