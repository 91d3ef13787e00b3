"""Checks and setups lose no file of the project, the agent or a person."""

from engines import on_sqlite
from unattended.runners.repositories import files, sh

pytestmark = on_sqlite


def report(*names):
    cases = "".join(f'<testcase classname="Cart" name="{name}"/>' for name in names)
    return f"<testsuite>{cases}</testsuite>"


async def test_a_fixture_among_the_reports_is_neither_deleted_nor_counted(rig):
    fixture = "target/surefire-reports/TEST-fixture.xml"
    (rig.shop / "mvnw").write_text(f"echo '{report('total')}' > target/surefire-reports/TEST-Cart.xml")
    sh(rig.shop, f"git add mvnw; mkdir -p target/surefire-reports; commit {fixture} '{report('one', 'two')}'")
    await rig.configure("touch fix", check=f"sh mvnw test && test -e {fixture}")
    _, run = await rig.finish()
    assert files(rig.shop, run.commit) == {"fix", "mvnw", fixture}
    assert [finding.number for finding in run.evidence if finding.kind == "check_passes"] == [1]


async def test_tests_that_gradle_has_run_for_the_agent_run_again_for_the_check(rig):
    file = "build/test-results/test/TEST-Cart.xml"
    (rig.shop / "result").write_text(report("total"))
    (rig.shop / "gradlew").write_text(f"mkdir -p build/test-results/test; cmp -s result {file} || cp result {file}")
    sh(rig.shop, "git add .; commit .gitignore build")
    await rig.configure("touch fix; sh gradlew test", check="sh gradlew test")
    _, run = await rig.finish()
    assert [finding.number for finding in run.evidence if finding.kind == "check_passes"] == [1]


async def test_a_formatter_does_not_overwrite_an_edit_made_during_the_check(rig):
    edit_meanwhile = 'echo newer > "$(cat $RIG/workspace)/cart"'
    check = f"if grep -q draft cart; then {edit_meanwhile}; sed -i s/draft/formatted/ cart tax; fi"
    await rig.configure("pwd > $RIG/workspace; echo draft | tee cart tax", check=check)
    _, run = await rig.finish()
    assert sh(rig.shop, f"git show {run.commit}:cart") == "newer"
    assert sh(rig.shop, f"git show {run.commit}:tax") == "formatted"


async def test_the_files_of_an_outdated_setup_do_not_make_a_check_pass(rig):
    sh(rig.shop, "commit .gitignore out; commit requirements.txt old")
    setup = "mkdir out && touch out/$(cat requirements.txt)"
    await rig.configure(
        "echo new > requirements.txt; touch out/notes", setup=setup, check="cat out/old", check_rounds=1
    )
    _, run = await rig.finish()
    assert run.outcome == "failed"
    assert run.check_exit_code == 1


async def test_a_replaced_workspace_keeps_the_ignored_files(rig):
    sh(rig.shop, "commit .gitignore 'out\nlib'; commit requirements.txt old")
    settings = {"setup": "mkdir out && cp requirements.txt out", "reuse_workspace": True}
    await rig.configure("mkdir lib; echo mine | tee lib/notes out/notes; echo new > requirements.txt", **settings)
    await rig.finish(await rig.create(subject="cart"))
    await rig.configure("", **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert "starting again in a new workspace" in await rig.runners.read_log(run.id)
    assert run.outcome == "done"
    assert sh(run.workspace, "cat lib/notes out/*").split() == ["mine", "mine", "new"]
    assert not list(rig.folder.glob("worktrees/*/*.kept-*"))


async def test_a_replaced_workspace_has_the_agents_edits_but_not_the_files_of_the_old_setup(rig):
    sh(rig.shop, "commit .gitignore out; commit requirements.txt old")
    setup = "mkdir out && touch out/$(cat requirements.txt) && echo default > out/local.ini"
    await rig.configure("echo mine > out/local.ini; echo new > requirements.txt", setup=setup, reuse_workspace=True)
    await rig.finish(await rig.create(subject="cart"))
    await rig.configure("", setup=setup, reuse_workspace=True)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert sh(run.workspace, "ls out; cat out/local.ini").split() == ["local.ini", "new", "mine"]
