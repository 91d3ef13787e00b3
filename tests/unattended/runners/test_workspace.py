"""Workspaces on the repositories that people really have."""

import json
import shlex
import shutil
from concurrent.futures import ThreadPoolExecutor

import pytest

from postroom.unattended.runners.workspaces.workspace import GitError, diff
from unattended.runners.repositories import BRANCH, attempt, files, make_repository, sh, workspace

pytestmark = pytest.mark.usefixtures("each_git")


@pytest.fixture
def shop(tmp_path):
    return make_repository(tmp_path)


@pytest.fixture
def laptop(shop):
    """A clone whose origin is `shop`."""
    sh(shop.parent, "git clone shop laptop")
    return shop.parent / "laptop"


@pytest.mark.parametrize(
    "script",
    [
        "git clone --bare shop other",
        "git clone --depth 1 file://$PWD/shop other",
        "git -C shop config uploadpack.allowFilter true; git clone --filter=blob:none file://$PWD/shop other",
        "git clone --sparse shop other",
        "git -C shop worktree add --detach ../other",
        "git init --object-format=sha256 other; cd other; commit cart",
        "git clone -c core.autocrlf=true -c commit.gpgSign=true -c core.splitIndex=true -c color.ui=always shop other",
    ],
)
def test_kinds_of_repository(shop, script):
    sh(shop.parent, f"(cd shop; commit cart second); {script}")
    other = shop.parent / "other"
    saved = attempt(other, "echo x > one; git add one; git commit --no-gpg-sign -m one; echo x > two")
    assert sh(other, f"git fsck --no-dangling; git diff --name-only HEAD {saved.branch}").split() == ["one", "two"]


def test_hooks_run_for_the_agent_only(shop):
    hooks = "post-checkout prepare-commit-msg post-index-change reference-transaction"
    sh(shop / ".git/hooks", f"for hook in {hooks}; do echo 'exit 1' > $hook; chmod +x $hook; done")
    attempt(shop, "if commit fix; then exit 1; fi", settings="copied")
    assert "fix" in files(shop)


@pytest.mark.matrix
def test_programs_configured_by_the_agent_do_not_run(tmp_path):
    shop = make_repository(tmp_path, submodule=True)
    sh(tmp_path, f"printf '#!/bin/sh\\ntouch {tmp_path}/ran' > spy; chmod +x spy")
    sh(shop, "commit upper 'tr a-z A-Z'; git config filter.upper.clean 'sh ./upper'")
    space = workspace(shop)
    space.prepare()
    keys = "core.fsmonitor filter.spy.clean diff.spy.textconv diff.external uploadpack.packObjectsHook"
    configure = f"""commit work; echo y > work; echo '* filter=spy diff=spy' > .gitattributes
        mkdir hooks; cp {tmp_path}/spy hooks/reference-transaction; git config core.hooksPath "$PWD/hooks"
        for key in {keys}; do git config $key {tmp_path}/spy; done"""
    sh(space.folder, f"git init nested; for d in . lib nested; do (cd $d; {configure}); done")
    sh(space.folder, f"cp {tmp_path}/spy upper; echo 'note filter=upper' >> .gitattributes; echo quiet > note")
    space.diff()
    space.save("Work", "fixer")
    space.prepare(merge=["release"])
    assert not (tmp_path / "ran").exists()
    assert sh(shop, f"git show {BRANCH}:note") == "QUIET"


@pytest.mark.skipif(not shutil.which("bwrap"), reason="needs bubblewrap")
def test_git_works_in_a_sandbox_with_only_the_mounts(tmp_path):
    shop = make_repository(tmp_path, submodule=True)
    space = workspace(shop)
    space.prepare()
    command = ["bwrap", "--ro-bind", "/", "/", "--dev", "/dev", "--tmpfs", str(tmp_path)]
    for option, paths in zip(("--bind", "--ro-bind"), space.mounts(), strict=True):
        command += [word for path in paths for word in (option, str(path), str(path))]
    script = f"test ! -e {shop}/.git/config; git cherry-pick release; git branch -D release; git -C lib log"
    sh(space.folder, shlex.join([*command, "sh", "-ec", script]))
    space.save("Work", "fixer")
    assert sh(shop, f"git show {BRANCH}:cart") == sh(shop, "git show release:cart")


@pytest.mark.matrix
def test_work_in_a_submodule_continues_in_the_next_run(tmp_path):
    shop = make_repository(tmp_path, submodule=True)
    assert attempt(shop, "test -f lib/code; commit fix").warnings == []
    attempt(shop, "cd lib; commit one; echo x > two")
    assert not attempt(shop, "test -f lib/one; test -f lib/two; git submodule update --init").changed


def test_submodules_that_the_user_lacks_are_fetched(tmp_path, monkeypatch):
    shop = make_repository(tmp_path, submodule=True)
    sh(tmp_path, "git init top; cd top; git submodule add ../shop; git commit -m shop; git clone . ../laptop")
    laptop = shop.parent / "laptop"
    assert "submodule shop is empty" in workspace(laptop).prepare().warnings[-1]
    monkeypatch.setenv("GIT_ALLOW_PROTOCOL", "file")
    assert not attempt(laptop, "test -f shop/lib/code").changed


@pytest.mark.parametrize("accident", ["true", 'rm -rf "$PWD"', "rm .git", "rm .git; git init"])
def test_an_interrupted_run_is_continued(shop, accident):
    workspace(shop).prepare()
    sh(workspace(shop).folder, f"commit one; {accident}")
    attempt(shop, "test -f one; commit two")
    assert files(shop) == {"cart", "one", "two"}


def test_a_branch_that_the_user_has_checked_out_is_not_moved(shop):
    attempt(shop, "commit one")
    sh(shop, f"git switch {BRANCH}")
    assert attempt(shop, "commit two").branch == f"{BRANCH}-next"
    assert sh(shop, "git status -s; commit mine; git switch -q main") == ""
    assert attempt(shop, "commit three").branch == BRANCH
    assert files(shop) == {"cart", "one", "two", "three", "mine"}


@pytest.mark.matrix
@pytest.mark.parametrize("vanished", [False, True])
def test_a_worktree_of_release_0_2_is_continued(tmp_path, vanished):
    shop = make_repository(tmp_path, submodule=True)
    folder = workspace(shop).folder
    sh(shop, f"git worktree add -b {BRANCH} '{folder}'")
    sh(folder, "commit one; git switch --detach; commit two; echo x > draft; git submodule update; cd lib; commit new")
    if vanished:
        shutil.rmtree(folder)
        assert "kept in" in workspace(shop).prepare().warnings[-1]
        [submodule] = folder.parent.glob("*.kept-*/*/git/modules/lib")
        shutil.rmtree(submodule.parents[3])
    assert attempt(shop, "ls one two" if vanished else "ls one two draft lib/new").branch == BRANCH
    assert "td_1" not in sh(shop, "git worktree list")


@pytest.mark.parametrize("base", ["HEAD", "main", "origin/main", "origin/HEAD"])
def test_the_base_is_fetched(shop, laptop, base):
    sh(shop, "commit news")
    attempt(laptop, "test ! -e news", base=base, fetch=False)
    assert attempt(laptop, "test -e news", base=base).branch is None
    assert files(laptop, "main") == {"cart"}


def test_being_offline_or_ahead_is_a_warning(shop, laptop):
    shutil.rmtree(shop)
    head = sh(laptop, "commit mine; git rev-parse HEAD")
    prepared = workspace(laptop).prepare()
    assert prepared.commit == head
    offline, ahead = prepared.warnings
    assert "Could not fetch from origin" in offline
    assert "unpushed commits" in ahead


def test_an_unknown_base_is_named(shop):
    with pytest.raises(GitError, match="'trunk' is not a commit"):
        workspace(shop, base="trunk").prepare()
    assert workspace(shop).remove() == []


def test_commits_that_a_person_pushed_are_merged(shop, laptop):
    attempt(laptop, "commit one; git push origin HEAD; commit two")
    sh(shop, f"git switch {BRANCH}; commit review; git switch main")
    attempt(laptop, "test -e review")
    sh(laptop, f"git push origin {BRANCH}")
    assert files(shop) == {"cart", "one", "two", "review"}


def test_a_conflict_with_the_base_is_left_for_the_agent(shop, laptop):
    attempt(laptop, "commit cart ours")
    base = sh(shop, "commit cart theirs; git rev-parse HEAD")
    space = workspace(laptop)
    assert space.prepare(merge=["main"]).conflict == "Merging main left conflicts in cart."
    assert space.save("Merge", "fixer").conflict == "Unresolved conflicts in cart."
    sh(space.folder, "echo both > cart")
    saved = space.save("Merge", "fixer")
    assert (saved.conflict, saved.base_commit, saved.changed) == (None, base, True)
    assert diff(laptop, saved.base_commit, saved.commit).patch.endswith("-theirs\n+both\n")


def test_runs_share_a_repository(shop, laptop):
    sh(shop, "commit news")

    def run(name):
        return attempt(laptop, f"echo x > {name}; git stash -u; git stash pop", name=name)

    with ThreadPoolExecutor() as pool:
        for name, saved in zip("abcd", pool.map(run, "abcd"), strict=True):
            assert (files(laptop, saved.branch), saved.other_branches) == ({"cart", "news", name}, [])


@pytest.mark.parametrize("add", ["git add -A", "git add -f .", "git add -f .; git commit -m all"])
def test_copied_files_never_reach_the_branch(shop, add):
    sh(shop, "echo secret > .env; mkdir 'keys [dev]'; echo secret > 'keys [dev]/a'")
    attempt(shop, f"ls .env keys*/a; echo x > fix; {add}", copy=["./.env", "keys [dev]/"])
    assert files(shop) == {"cart", "fix"}
    assert "secret" not in sh(shop, f"git log -p {BRANCH}")


@pytest.mark.parametrize("reuse", [False, True])
def test_the_agents_changes_to_copies_are_kept_beside_the_workspace(shop, reuse):
    sh(shop, "mkdir local; echo mine | tee CLAUDE.md local/old local/same local/db")
    space = workspace(shop, copy=["local"], reuse=reuse)
    space.prepare(personal=["CLAUDE.md"])
    sh(space.folder, "echo rule >> CLAUDE.md; echo new > local/new; rm local/old; mkdir local/.cache")
    space.begin_command(is_saved=False)
    sh(space.folder, "echo by setup >> local/db")
    space.end_command()
    sh(space.folder, "touch local/.cache/entry")
    warnings = space.prepare(personal=["CLAUDE.md"]).warnings  # as after a kill
    assert space.remove() == []
    [kept] = space.folder.parent.iterdir()
    assert sh(kept, "grep -r . | sort").splitlines() == ["CLAUDE.md:mine", "CLAUDE.md:rule", "local/new:new"]
    assert warnings == [
        f"Copied files are never committed. The changes to 'CLAUDE.md', 'local/new' are kept in {kept}.",
        "Copied files were deleted in the workspace, but not in your clone: 'local/old'.",
    ]
    assert (shop / "CLAUDE.md").read_text() == "mine\n"


def test_what_a_review_writes_to_a_copy_is_not_kept(shop):
    sh(shop, "touch db")
    space = workspace(shop, copy=["db"])
    space.temporary_checkout.begin(space.prepare().commit)
    sh(space.folder, "echo row >> db")
    assert space.remove() == []


def test_work_is_saved_from_a_state_file_with_a_field_of_an_earlier_release(shop):
    space = workspace(shop)
    space.prepare()
    state_file = space.git_dir.with_name("state.json")
    state_file.write_text(json.dumps(json.loads(state_file.read_text()) | {"setup_inputs": []}))
    sh(space.folder, "touch fix")
    assert "fix" in files(shop, space.save("Work", "fixer").commit)


def test_copy_stays_inside_the_repository_and_the_workspace(shop, tmp_path):
    attempt(shop, f"ln -s {tmp_path} config")
    sh(shop, "ln -s .. up; mkdir config; touch config/key")
    for path in ("../file", str(tmp_path), "up/file", ".git/config", ".", ""):
        with pytest.raises(GitError, match="must be inside the repository"):
            workspace(shop, copy=[path]).prepare()
    assert len(workspace(shop, copy=["cart", "config/key", "missing"]).prepare().warnings) == 3
    assert not (tmp_path / "key").exists()


def test_the_live_diff_is_bounded_and_changes_nothing(shop):
    sh(shop, "echo secret > .env")
    space = workspace(shop, copy=[".env"])
    space.prepare()
    status = sh(space.folder, r"commit one; printf '\377' > $(printf 'two\377'); seq 99999 > zoo; git status -s")
    live = workspace(shop).diff(limit=1000)
    assert (len(live.patch), live.truncated) == (1000, True)
    assert "+one" in live.patch
    assert "secret" not in live.patch
    assert sh(space.folder, "git status -s") == status
    saved = space.save("Work", "fixer")
    assert diff(shop, saved.base_commit, saved.commit, limit=1000) == live


@pytest.mark.parametrize("settings", ["copied", "included", "hidden"])
def test_the_repositorys_settings_are_copied_only_on_request(laptop, settings):
    sh(laptop, r"""printf '[url "a.b\\"c"]\n\tkey = secret\n\tkey =\n\tflag\n' >> .git/config""")
    space = workspace(laptop, settings=settings)
    space.prepare()
    query = "git config --local --includes --get-regexp '^url.*key'; git config --bool 'url.a.b\"c.flag'"
    assert sh(space.folder, query, check=False) == ("" if settings == "hidden" else sh(laptop, query))
    text = (space.mounts().writable[1] / "config").read_text()
    assert ("secret" in text, "[include]" in text) == (settings == "copied", settings == "included")
