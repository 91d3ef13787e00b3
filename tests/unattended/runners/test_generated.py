"""Files that setup and check write, in a repository that does not ignore them."""

import pytest

from engines import on_sqlite
from requirements import require
from unattended.runners.repositories import BRANCH, attempt, files, make_repository, on_one_git, sh, workspace

pytestmark = pytest.mark.usefixtures("each_git")


def branches(rig):
    return sh(rig.shop, "git branch --list 'postroom/*'").split()


@on_sqlite
@on_one_git
async def test_only_what_the_agent_wrote_or_staged_is_saved(rig):
    sh(rig.folder, "git init -q lib; cd lib; commit code")
    sh(rig.shop, "git submodule add ../lib; commit lock; commit stale")
    await rig.configure(
        "if test -s out/edited; then touch second; else echo mine > out/edited; git add out/staged; fi; test -e out/o",
        setup="echo new > lock; rm stale; mkdir out; git init -q dep; touch out/edited out/staged out/o lib/o dep/o",
        check="echo x | tee -a coverage lock; test -e second",
    )
    todo, run = await rig.finish()
    assert sh(rig.shop, f"git diff --name-only main {run.branch}").split() == ["out/edited", "out/staged", "second"]
    assert (todo["state"], run.rounds, branches(rig)) == ("done", 2, [run.branch])
    assert "Changes by setup to unignored files are not saved" in run.warnings[0]


@on_sqlite
@on_one_git
async def test_a_failed_setup_leaves_no_branch(rig):
    await rig.configure(setup="touch debug.log; false")
    _, run = await rig.finish()
    assert (run.outcome, branches(rig)) == ("released", [])


@on_sqlite
@on_one_git
async def test_edits_by_the_check_are_committed_and_checked(rig):
    await rig.configure("echo ugly > code", check="git rev-parse HEAD; echo pretty > code")
    todo, run = await rig.finish()
    assert sh(rig.shop, f"git show {run.commit}:code") == "pretty"
    assert (todo["state"], run.check_exit_code, run.check_output, run.rounds) == ("done", 0, run.commit, 1)
    assert branches(rig) == [run.branch]


@on_sqlite
@on_one_git
async def test_a_check_that_edits_every_time_is_repeated_once(rig):
    await rig.configure("touch stamps", check="echo x >> stamps; cat stamps")
    todo, run = await rig.finish()
    assert (todo["state"], run.check_output, branches(rig)) == ("done", "x\nx", [run.branch])
    assert "stamps" in run.warnings[-1]


@on_sqlite
@on_one_git
async def test_installed_packages_and_python_byproducts_are_never_work(rig):
    sh(rig.shop, "mkdir -p web fixture.egg-info; commit web/app; commit fixture.egg-info/old")
    made = "env/pyvenv.cfg .tox/py/pyvenv.cfg web/node_modules/a shop.egg-info/a web/__pycache__/a"
    await rig.configure(
        "mkdir -p __pycache__ fixtures/node_modules; touch __pycache__/b env/b web/node_modules/b "
        "fixture.egg-info/new fixtures/node_modules/mine; git add -A; git diff --cached --name-only > $RIG/staged; "
        "git add -f env",
        setup=f"for file in {made}; do mkdir -p $(dirname $file); touch $file; done",
    )
    _, run = await rig.finish()
    work = ["fixture.egg-info/new", "fixtures/node_modules/mine"]
    assert sh(rig.shop, f"git diff --name-only main {run.branch}").split() == work
    assert ((rig.folder / "staged").read_text().split(), run.warnings, branches(rig)) == (work, [], [run.branch])


def test_a_conflict_is_not_taken_for_a_change_by_setup(tmp_path):
    shop = make_repository(tmp_path)
    sh(shop, "commit cart ours")
    space = workspace(shop)
    assert space.prepare(merge=["release"]).conflict
    space.begin_command()
    assert space.end_command() == []


@pytest.mark.parametrize("attributes", ["filter=lfs -text", "text", "text eol=crlf"])
def test_a_file_that_predates_its_attributes_is_converted_only_when_edited(tmp_path, attributes):
    shop = make_repository(tmp_path)
    if "lfs" in attributes:
        require("git-lfs")
        sh(shop, "git lfs install --local --skip-repo")
    sh(shop, r"printf 'a\r\nb\n' | tee left.dat touched.dat > edited.dat; git add .; git commit -m data")
    sh(shop, f"commit .gitattributes '*.dat {attributes}'")
    assert attempt(
        shop, "git add -A; git commit --allow-empty -m none; touch touched.dat; echo c >> edited.dat"
    ).changed
    assert sh(shop, f"git diff --name-only main {BRANCH}") == "edited.dat"
    assert ("git-lfs" in sh(shop, f"git cat-file blob {BRANCH}:edited.dat")) == ("lfs" in attributes)


def test_a_file_with_the_same_content_is_not_changed_by_a_command(tmp_path):
    space = workspace(make_repository(tmp_path))
    space.prepare()
    space.begin_command()
    sh(space.folder, "cp cart copy; mv copy cart; touch -t 202001010000 cart")
    assert space.end_command() == []


def test_a_visit_switches_converted_files_and_keeps_the_edits_of_setup(tmp_path):
    sh(shop := make_repository(tmp_path), "commit .gitattributes '* text'; commit version")
    space = workspace(shop)
    space.prepare()
    space.begin_command()
    sh(space.folder, "echo built > version")
    space.end_command()
    sh(space.folder, "commit cart fixed")
    space.temporary_checkout.begin(space.save("Work", "fixer").base_commit)
    assert sh(space.folder, "cat cart version").split() == ["cart", "built"]


def test_unsaved_work_from_before_a_command_stays_the_agents(tmp_path):
    space = workspace(shop := make_repository(tmp_path))
    space.prepare()
    sh(space.folder, "echo mine > draft; echo mine > cart")
    space.begin_command(is_saved=False)
    sh(space.folder, "touch made")
    assert space.end_command(is_shared=True) == ["made"]
    space.save("Fix", "fixer")
    assert (files(shop), sh(shop, f"git show {BRANCH}:cart")) == ({"cart", "draft"}, "mine")
