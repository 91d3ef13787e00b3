"""A subject keeps its workspace between runs."""

from pathlib import Path

import pytest

from engines import on_sqlite
from postroom.unattended.runners.workspaces import disk
from postroom.unattended.runners.workspaces.setups import SetupKey
from processes import until
from unattended.runners.repositories import BRANCH, files, make_repository, on_one_git, sh, workspace

pytestmark = pytest.mark.usefixtures("each_git")

INSTALL = "mkdir -p .venv cache; touch .venv/pyvenv.cfg cache/wheel"


@pytest.fixture
def shop(tmp_path):
    shop = make_repository(tmp_path)
    sh(shop, "commit .gitignore cache; commit version")
    return shop


def run(repository, script="true", *, setup=INSTALL, check="", merge=(), published=(), **options):
    """Do what a supervisor does, and return whether setup ran."""
    space = workspace(repository, reuse=True, **options)
    prepared = space.prepare(merge=merge, published=published)
    if needs_setup := not space.setups.is_current(SetupKey(setup)):
        space.begin_command()
        sh(space.folder, setup)
        space.end_command()
        space.setups.record(SetupKey(setup))
    sh(space.folder, script)
    saved = space.save("Work", "fixer")
    if check:
        space.begin_command()
        sh(space.folder, check)
        space.end_command()
    assert (prepared.warnings, saved.other_branches, space.keep()) == ([], [], True)
    return needs_setup


@on_sqlite
@on_one_git
async def test_a_follow_up_skips_setup_until_it_has_to_run_again(rig):
    async def count_setups():
        await rig.finish(await rig.create(subject="cart"))
        return len((rig.folder / "setups").read_text())

    sh(rig.shop, "commit cart")
    setup = 'printf x >> "$RIG/setups"; mkdir -p node_modules; test ! -e "$RIG/broken"'
    await rig.configure("echo x >> cart", setup=setup, reuse_workspace=True)
    assert [await count_setups(), await count_setups()] == [1, 1]
    (rig.folder / "broken").touch()
    await rig.configure("echo x >> cart", setup=f"{setup} ", reuse_workspace=True)
    assert await count_setups() == 3  # it fails, and so is tried in a clean checkout too
    await rig.configure("echo x >> cart", setup=setup, reuse_workspace=True)
    assert await count_setups() == 5


@on_sqlite
@on_one_git
async def test_a_new_file_that_setup_has_not_looked_for_needs_no_new_setup(rig):
    await rig.configure("echo x >> fix.txt", setup='echo x >> "$RIG/setups"', check="true", reuse_workspace=True)
    for subject in "aabbcc":
        await rig.finish(await rig.create(subject=subject))
    assert (rig.folder / "setups").read_text().count("x") == 4  # once for each subject, and once for the checks


@on_sqlite
@on_one_git
@pytest.mark.parametrize("changed", ["branch", "base"])
async def test_a_setup_that_fails_over_its_own_files_gets_a_new_workspace(rig, changed):
    sh(rig.shop, "commit .gitignore out; commit requirements.txt old")
    setup = "git remote add upstream ../upstream && mkdir out && cp requirements.txt out"
    edit = "echo new > requirements.txt" * (changed == "branch")
    await rig.configure(f'cat out/requirements.txt >> "$RIG/installed"; {edit}', setup=setup, reuse_workspace=True)
    await rig.finish(await rig.create(subject="cart"))
    if changed == "base":
        sh(rig.shop, "commit requirements.txt new")
    for _ in range(2):
        todo, run = await rig.finish(await rig.create(subject="cart"))
        assert (todo["state"], run.warnings, run.other_branches) == ("done", [], [])
    assert (rig.folder / "installed").read_text().split() == ["old", "new", "new"]
    assert "setup: skipped" in await rig.runners.read_log(run.id)


@on_sqlite
@on_one_git
async def test_a_workspace_stays_warm_if_setup_fails_from_scratch_too(rig):
    sh(rig.shop, "commit .gitignore notes")
    script = "echo x >> notes; rm requirements.txt || touch requirements.txt"
    await rig.configure(script, setup="! ls requirements.txt", reuse_workspace=True)
    await rig.finish(await rig.create(subject="cart"))
    _, run = await rig.finish(await rig.create(subject="cart"))
    assert (sh(run.workspace, "cat notes"), "Setup has failed" in rig.prompts[1]) == ("x\nx", True)


@on_sqlite
@on_one_git
async def test_a_new_workspace_does_not_lose_the_news_of_a_rewrite(rig):
    sh(rig.shop, "git init -q --bare ../remote; git remote add origin ../remote; commit .gitignore out")
    sh(rig.shop, "git push -qu origin main")
    await rig.configure("echo x >> requirements.txt", setup="mkdir out", reuse_workspace=True, fetch=True)
    _, run = await rig.finish(await rig.create(subject="cart"))
    sh(rig.shop, f"git push -q origin {run.branch}")
    await rig.finish(await rig.create(subject="cart"))
    sh(rig.shop, "git switch -qc theirs; commit requirements.txt theirs; git switch -q main")
    sh(rig.shop, f"git push -qf origin theirs:{run.branch}")
    await rig.finish(await rig.create(subject="cart"))
    assert ("A person has rewritten" in rig.prompts[2], "Setup has failed" in rig.prompts[2]) == (True, False)


@on_sqlite
@on_one_git
async def test_the_longest_idle_workspace_goes_first_and_the_caches_last(rig):
    sandbox = rig.folder / "sandboxes/fixer"
    sh(rig.folder, f"mkdir -p {sandbox}/home {sandbox}/login; head -c 1000000 /dev/urandom > {sandbox}/home/wheel")
    settings = {"setup": "mkdir node_modules; head -c 2000000 /dev/urandom > node_modules/big", "reuse_workspace": True}
    await rig.configure("touch fix", disk_limit_gb=0.006, **settings)
    _, old = await rig.finish()
    sh(old.workspace, "touch by-hand")
    runs = [old, (await rig.finish())[1], (await rig.finish())[1]]
    assert [Path(each.workspace).exists() for each in runs] == [False, True, True]
    assert "by-hand" in files(rig.shop, sh(rig.shop, f"git branch --list '{old.branch}-saved-*'"))
    await until(lambda: 5_000_000 < rig.runners.list_runners()[0].disk_bytes < 6_000_000)  # measured after the removal
    [view] = await rig.boss.request("GET", "/v1/runners")
    assert (view["idle_workspaces"], view["disk_limit_bytes"]) == (2, 6_000_000)

    caches = disk.Caches(rig.folder, "fixer")
    generation = caches.generation
    await rig.configure("touch fix", disk_limit_gb=0.0005, **settings)
    with caches.in_use():
        await rig.finish()
    assert (disk.usage(rig.folder, "fixer").workspaces, (sandbox / "home/wheel").exists()) == (0, True)
    await rig.finish()
    assert (disk.usage(rig.folder, "fixer"), sh(sandbox, "ls -d */")) == ((0, 0), "login/")
    assert caches.generation != generation


def test_pushes_merges_and_rewrites_arrive_and_ignored_files_stay(shop):
    sh(shop.parent, "git clone shop laptop")
    laptop = shop.parent / "laptop"
    assert run(laptop, "commit one; git push origin HEAD; echo x > two", check="touch report; rm cart; echo x > one")
    pushed = sh(shop, f"git switch -q {BRANCH}; commit review; git rev-parse HEAD; git switch -q main; commit news")
    clean = 'ls cache/wheel .venv/pyvenv.cfg; test -z "$(git status -s)"'
    assert not run(laptop, f"ls cart two review news; grep one one; test ! -e report; {clean}", merge=["main"])
    sh(shop, f"git branch -f {BRANCH} {BRANCH}~")
    assert not run(laptop, f"ls two; test ! -e review; {clean}", published=[pushed])


@pytest.mark.parametrize(
    "script", ["mkdir web; commit web/package.json", "commit uv.lock", "commit prepare.sh", "rm -r .venv"]
)
@on_one_git
def test_setup_runs_again_after_a_change_to_what_it_depends_on(shop, script):
    setup = f"{INSTALL} # ./prepare.sh"
    assert [run(shop, each, setup=setup) for each in (script, "true", "true")] == [True, True, False]


def test_unignored_files_of_setup_stay_until_a_commit_is_in_their_way(shop):
    setup, verify = "echo built | tee -a version > made", "grep built made; tail -1 version | grep built"
    assert run(shop, "commit one", setup=setup)
    sh(shop, "commit news")
    assert not run(shop, verify, setup=setup, merge=["main"])
    sh(shop, "commit version second")
    assert run(shop, f"{verify}; grep second version", setup=setup, merge=["main"])
    assert sh(shop, f"git diff --name-only main {BRANCH}") == "one"


def test_installed_packages_stay_unsaved_when_the_agent_stops_ignoring_them(shop):
    sh(shop, "commit .gitignore .venv")
    setup = "mkdir -p .venv; touch .venv/pyvenv.cfg"
    run(shop, setup=setup)
    assert not run(shop, "rm .gitignore; touch .venv/more; git add -A", setup=setup)
    assert files(shop) == {"cart", "version"}


def test_copies_are_renewed_without_undoing_setup(shop):
    sh(shop, "echo one > key; echo one > .env")
    options = {"copy": ["key", ".env"], "setup": "echo more >> .env"}
    run(shop, "echo mine > key", **options)
    sh(shop, "echo two > key")
    assert not run(shop, "grep two key; grep more .env", **options)
    sh(shop, "echo second > .env")
    assert run(shop, "grep second .env; grep more .env", **options)
    run(shop, "test ! -e key; test ! -e .env")
    assert not sh(shop, "git branch --list 'postroom/*'")


@pytest.mark.matrix
def test_submodules_keep_their_ignored_files_and_follow_the_branch(tmp_path):
    shop = make_repository(tmp_path, submodule=True)
    setup = "mkdir -p lib/node_modules; touch lib/node_modules/dep"
    run(shop, "commit one; git -C lib config core.fsmonitor spy", setup=setup)
    assert not run(shop, "ls lib/code lib/node_modules/dep; if grep spy lib/.git/config; then false; fi", setup=setup)
    sh(shop, "cd lib; commit newer; cd ..; git commit -am newer")
    assert run(shop, "ls lib/newer lib/node_modules/dep", setup=setup, merge=["main"])
    sh(shop, "git clone . ../other; cd ../other; git rm lib; git commit -m gone; git push origin HEAD:gone")
    run(shop, "test ! -e lib", merge=["gone"])
    assert sh(shop, f"git diff --name-only gone {BRANCH}") == "one"


@pytest.mark.parametrize(
    "script",
    [
        'echo draft >> "$(git rev-parse --git-path info/exclude)"; touch draft',
        "git update-index --skip-worktree cart; echo hidden > cart",
        "git config core.fsmonitor ../../spy; git config filter.spy.smudge ../../spy; rm .git; ln -s ../../spy .git",
    ],
)
def test_nothing_in_the_agents_git_directory_reaches_the_next_run(shop, script):
    sh(shop.parent, f"printf '#!/bin/sh\\ntouch {shop}/ran' > spy; chmod +x spy")
    run(shop, f"commit .gitattributes '* filter=spy'; {script}")
    sh(shop, "commit news")
    run(shop, "git status; grep cart cart; test ! -e draft; ls cache/wheel; grep touch ../../spy", merge=["main"])
    assert not (shop / "ran").exists()
    assert sh(shop, f"git diff --name-only main {BRANCH}") == ".gitattributes"


def test_an_interrupted_run_is_saved_but_a_deleted_branch_stays_deleted(shop):
    run(shop, "commit one")
    workspace(shop, reuse=True).prepare()
    sh(workspace(shop).folder, "echo x > draft")
    assert not run(shop, "ls one draft")
    assert {"one", "draft"} < files(shop)
    sh(shop, f"git branch -D {BRANCH}")
    assert not run(shop, "test ! -e one")
    assert not sh(shop, "git branch --list 'postroom/*'")


@on_sqlite
@on_one_git
async def test_a_conversations_folders_are_deleted_after_a_month_without_use(rig):
    conversations = rig.folder / "sandboxes/fixer/conversations"
    sh(rig.folder, f"mkdir -p {conversations}/old {conversations}/new; touch -t 202001010000 {conversations}/old")
    await rig.configure("touch fix")
    await rig.finish()
    await until(lambda: not (conversations / "old").exists())
    assert (conversations / "new").exists()
