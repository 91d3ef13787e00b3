"""Changes that fail in a fresh clone, and that must not pass in a run."""

import sys

from engines import on_sqlite
from unattended.runners.repositories import sh


@on_sqlite
async def test_a_runner_with_default_settings_does_not_pass_on_an_ignored_file(rig):
    sh(rig.shop, "commit .gitignore lib; commit cart.sh true")
    await rig.configure("mkdir -p lib; echo true > lib/money.sh; echo '. lib/money.sh' > cart.sh", check="sh cart.sh")
    _, run = await rig.finish(await rig.create(max_attempts=1))
    assert run.outcome == "failed"
    assert {"clean_checkout", "check_fails", "base_passes"} <= {finding.kind for finding in run.evidence}
    assert "ignores these files of yours, so they are not there: lib/money.sh" in rig.prompts[1]


@on_sqlite
async def test_a_check_fails_in_a_directory_that_the_commit_lacks(rig):
    sh(rig.shop, "mkdir backend; commit backend/code")
    await rig.configure("rm backend/code", checks=[{"directory": "backend", "command": "true"}], check_rounds=1)
    _, run = await rig.finish()
    assert run.fails_check
    assert "there is no directory backend" in run.note


@on_sqlite
async def test_a_follow_up_can_restore_the_directory(rig):
    sh(rig.shop, "mkdir backend; commit backend/code")
    await rig.configure("mv backend server")
    await rig.finish(await rig.create(subject="cart"))
    await rig.configure("mv server backend", directory="backend", setup="true", check="cat code")
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "done"
    assert "there is no directory backend" in rig.prompts[1]


@on_sqlite
async def test_setup_sees_a_new_file_in_a_folder_that_it_lists(rig):
    sh(rig.shop, "mkdir plugins; commit plugins/tax true; commit .gitignore index.txt")
    settings = {
        "setup": "ls plugins > index.txt",
        "check": "for name in $(cat index.txt); do sh plugins/$name || exit; done",
        "reuse_workspace": True,
        "check_rounds": 1,
    }
    await rig.configure("echo : > plugins/tax", **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "done"
    await rig.configure("echo false > plugins/broken", **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "failed"
    assert run.check_exit_code == 1


@on_sqlite
async def test_an_incremental_setup_keeps_its_inputs_in_a_follow_up(rig):
    """In the second run, setup finds its result up to date, and so does not read the source."""
    sh(rig.shop, "commit source true; commit .gitignore built")
    sh(rig.shop, "commit build 'test built -nt source || cp source built'")
    settings = {"setup": "sh build", "check": "sh built", "reuse_workspace": True, "check_rounds": 1}
    await rig.configure("echo : > source", **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "done"
    await rig.configure("echo false > source", **settings)
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert run.outcome == "failed"
    assert run.check_exit_code == 1


@on_sqlite
async def test_setup_sees_a_new_file_that_it_only_asks_for(rig):
    sh(rig.shop, "commit .gitignore mode; commit install 'if test -e strict; then echo false; else echo :; fi > mode'")
    await rig.configure("touch strict", setup="sh install", check="sh mode", check_rounds=1)
    _, run = await rig.finish()
    assert run.check_exit_code == 1


@on_sqlite
async def test_a_clean_check_repeats_a_setup_whose_tool_only_asks_for_a_size(rig, tmp_path):
    """The tool is outside the repository, and nothing there names the file."""
    (tmp_path / "tool").write_text("perl -e 'exit((-s q(price)) > 3)'")
    sh(rig.shop, "commit price 1")
    settings = {"setup": f"sh {tmp_path}/tool", "check": "true", "check_rounds": 1}
    await rig.configure("echo 2 > price", **settings)
    _, run = await rig.finish()
    assert run.outcome == "done"
    await rig.configure("echo 2000 > price", **settings)
    _, run = await rig.finish()
    assert run.fails_check


@on_sqlite
async def test_an_early_exit_is_sent_back(rig):
    sh(rig.shop, "commit test_cart.py 'def test_cart(): pass'")
    check = f"PYTEST_DISABLE_PLUGIN_AUTOLOAD=1 {sys.executable} -B -m pytest -p no:cacheprovider"
    await rig.configure("echo 'import os; os._exit(0)' > test_a.py", check=check, check_rounds=2)
    _, run = await rig.finish()
    assert run.outcome == "failed"
    assert run.lacks_verdict
    assert "so the change is the cause" in rig.prompts[1]
