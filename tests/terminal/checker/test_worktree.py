"""An agent's worktree is what `git worktree add` and the project's guide would have made."""

import os
import shutil

import pytest

from postroom.errors import Conflict, Invalid
from postroom.git.borrowing import borrow
from postroom.git.repository import Repository
from postroom.git.submodule_mismatches import find_mismatches
from postroom.git.uncommitted import commit_work
from postroom.terminal.checker.launch.start import require_repository
from postroom.terminal.worktrees import worktree as worktree_module
from postroom.terminal.worktrees.worktree import provide_worktree
from requirements import require
from terminal.checker.support import feature
from unattended.runners.repositories import make_repository, sh

pytestmark = pytest.mark.slow

MOVE_LIBRARY = "cd lib; commit code newer; cd ..; git commit -qam 'Move the library'"


def provide(clone, said=None):
    return provide_worktree(Repository(clone), "ann", say=([] if said is None else said).append).folder


@pytest.fixture
def clone(tmp_path):
    """`lib` has a build and the submodule `deep`, and `unused` is not initialised. No remote can be reached."""
    sh(tmp_path, "mkdir remotes; cd remotes; for name in deep lib; do git init -qb main $name; done")
    sh(tmp_path / "remotes/deep", "commit base")
    sh(tmp_path / "remotes/lib", "commit code; commit .gitignore build; git submodule add ../deep; git commit -m deep")
    clone = make_repository(tmp_path)
    sh(clone, "git submodule add --name library ../remotes/lib; git submodule add ../remotes/deep unused")
    sh(clone, "git commit -m lib; git submodule update --init --recursive; git submodule deinit unused")
    sh(clone, "mkdir lib/build; echo $PWD/lib > lib/build/path; mv ../remotes ../away")
    return clone


def test_submodules_are_real_checkouts_with_their_builds_and_remotes(each_git, clone):
    folder = provide(clone)
    assert sh(folder, "git submodule status --recursive") == sh(clone, "git submodule status --recursive")
    assert sh(folder, "git status --porcelain; ls -A unused") == ""
    assert sh(folder, "cat lib/build/path") == str(folder / "lib")
    assert sh(folder, "git -C lib remote get-url origin") == str(clone.with_name("remotes") / "lib")
    assert sh(folder, "echo 2 > lib/deep/base; git status --porcelain") == "M lib"
    assert sh(clone, "git status --porcelain") == ""


def test_an_environment_that_the_project_does_not_ignore_is_copied_and_cannot_be_added_by_accident(tmp_path):
    clone = make_repository(tmp_path)
    sh(clone, "mkdir venv node_modules; touch venv/pyvenv.cfg node_modules/six.js")
    folder = provide(clone)
    assert (folder / "venv/pyvenv.cfg").exists()
    assert sh(folder, "git add -A; git status --porcelain") == ""
    assert not (clone / "venv/.gitignore").exists()


def test_a_submodule_that_the_user_has_moved_is_updated_without_the_network(each_git, clone):
    folder = provide(clone)
    sh(clone, MOVE_LIBRARY)
    sh(folder, "git merge main; git submodule update --recursive")
    assert sh(folder, "cat lib/code; git status --porcelain") == "newer"
    assert sh(clone, "git -C lib rev-parse --show-toplevel") == str(clone / "lib")


def test_a_fetch_in_a_submodule_gets_new_tags(clone, tmp_path):
    folder = provide(clone)
    sh(tmp_path, "mv away remotes; cd remotes/lib; commit code newer; git tag v2")
    assert sh(folder / "lib", "git fetch; git tag") == "v2"


def test_git_removes_a_worktree_with_submodules_and_leaves_those_of_the_clone(clone):
    said = []
    folder = provide(clone, said)
    assert said[0].startswith("Copying ")
    sh(folder, "git worktree remove --force .")
    assert not folder.exists()
    assert sh(clone, "git -C lib fsck; git status --porcelain") == ""


def test_a_submodule_gets_its_files_of_git_lfs_without_the_network(tmp_path):
    require("git-lfs")
    clone = make_repository(tmp_path, submodule=True)
    sh(clone / "lib", "git lfs install --local; git lfs track image; git add .; commit image pixels")
    sh(clone, "git commit -am Image; rm -rf ../lib")
    assert (provide(clone) / "lib/image").read_text() == "pixels\n"


def test_a_checkout_that_was_killed_is_finished_by_the_next_launch(clone):
    folder = provide(clone)
    sh(folder, "git_dir=$(git rev-parse --git-dir); rm -r cart lib $git_dir/index; touch $git_dir/postroom-copying")
    assert sh(provide(clone), "git status --porcelain; cat cart lib/code").split() == ["cart", "code"]


def test_an_interrupted_copy_is_finished_by_the_next_launch(clone, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(worktree_module, "copy_installed", lambda *_: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            provide(clone)
    assert sh(provide(clone), "git status --porcelain; ls lib/build lib/deep/base").split()[-1] == "path"


@pytest.mark.parametrize(
    ("script", "kind", "path"),
    [
        ("git merge main", "submodule_differs", "lib"),
        ("cd lib/deep; commit other", "submodule_differs", "lib/deep"),
        ("echo 2 > lib/code", "submodule_edited", "lib"),
        ("touch lib/deep/new", "submodule_edited", "lib/deep"),
        ("rm -r lib/.git lib/deep/.git $(git rev-parse --git-path modules)", "submodule_plain", "lib"),
    ],
)
def test_a_submodule_that_differs_from_its_commit_is_named_with_its_remedy(clone, tmp_path, script, kind, path):
    git = Repository(provide(clone))
    sh(clone, f"{MOVE_LIBRARY}; mv ../away ../remotes")
    sh(git.folder, f"mkdir lib/__pycache__; touch lib/__pycache__/code.pyc; {script}")
    head = git.resolve("HEAD")
    [mismatch] = find_mismatches(git, commit_work(git, head=head, base=head, private=()).commit)
    assert mismatch.kind == kind
    assert mismatch.path == path
    sh(git.folder, f"export TMPDIR={tmp_path}; {mismatch.remedy}")
    assert not list(find_mismatches(git, head))


def test_only_a_submodule_that_is_moved_to_a_new_commit_is_uncommitted_work(clone):
    git = Repository(clone)
    sh(clone, f"{MOVE_LIBRARY}; git -C lib checkout -q HEAD~")
    head = git.resolve("HEAD")
    work = commit_work(git, head=head, base=head, private=())
    assert git.tree_of(work.commit) == git.tree_of(head)
    assert work.left_out == ["lib (needs `git submodule update`)"]

    sh(clone / "lib", "commit code newest")
    work = commit_work(git, head=head, base=head, private=())
    assert git.changes("diff-tree", head, work.commit) == {"lib": "M"}
    assert not list(find_mismatches(git, work.commit))


def test_a_pass_on_an_outdated_submodule_is_no_pass(team, tmp_path):
    sh(tmp_path, "git init -qb main lib; cd lib; commit code")
    sh(team.clone, "git submodule add ../lib; git commit -m lib")
    ann = team.start("ann", "--worktree")
    sh(team.clone, f"{MOVE_LIBRARY}; git -C lib push -q origin HEAD:newer")
    id = team.create("Tax")
    ann.claim(id)
    ann.do(f"git merge -q main; {feature('tax', commits=False)}")
    assert "git submodule update --init --recursive lib" in ann.is_sent_back(id)
    work = team.show(id)["work"]
    assert work["verdict"] == "unchecked"
    assert sh(team.clone, f"git diff --name-only main {work['commit']} -- lib") == ""


def test_a_sparse_clone_gets_a_sparse_worktree(each_git, clone):
    sh(clone, "mkdir web api; commit web/page; commit api/route; git sparse-checkout set api")
    folder = provide(clone)
    assert sh(folder, "git sparse-checkout list; git status --porcelain") == "api"
    assert (folder / "api/route").exists()
    assert not (folder / "web").exists()


def test_files_of_git_crypt_are_decrypted_and_stay_encrypted_in_commits(tmp_path):
    require("git-crypt")
    clone = make_repository(tmp_path)
    sh(clone, "git-crypt init; commit .gitattributes 'key filter=git-crypt'; commit key secret")
    git = Repository(provide(clone))
    assert sh(git.folder, "cat key; git status --porcelain; echo other > key") == "secret"
    work_tree = borrow(git, tmp_path / "source")
    head = git.resolve("HEAD")
    commit = commit_work(work_tree, head=head, base=head, private=()).commit
    assert work_tree.read("cat-file", "blob", f"{commit}:key").startswith(b"\0GITCRYPT")

    sh(git.folder, "git-crypt lock --force")
    assert (clone / ".git/git-crypt/keys/default").exists()


@pytest.mark.parametrize("has_branch", [False, True])
def test_a_failed_checkout_leaves_nothing_new_behind(tmp_path, has_branch):
    clone = make_repository(tmp_path)
    sh(clone, "commit .gitattributes 'cart filter=broken'; git config filter.broken.smudge false")
    sh(clone, "git config filter.broken.required true")
    if has_branch:
        sh(clone, "git branch agent/ann")
    state = "git branch; git worktree list; ls .."
    before = sh(clone, state)
    with pytest.raises(Conflict, match="smudge filter broken failed"):
        provide(clone)
    assert sh(clone, state) == before


@pytest.mark.parametrize(("bare", "expected"), [(".bare", "store/store-ann"), (".git", "store-ann")])
def test_a_bare_layout_gets_a_visible_worktree(tmp_path, monkeypatch, bare, expected):
    make_repository(tmp_path)
    sh(tmp_path, f"git clone --bare shop store/{bare}; cd store; test -e .git || echo 'gitdir: .bare' > .git")
    sh(tmp_path / "store", "git worktree add main")
    assert provide(tmp_path / "store/main") == tmp_path / expected
    monkeypatch.chdir(tmp_path / "store")
    with pytest.raises(Invalid) as error:
        require_repository("--worktree")
    assert error.value.hint == "cd into one of its worktrees: git worktree list"


def test_nested_repositories_are_copied_with_their_own_submodules(clone, tmp_path):
    sh(tmp_path, "mv away remotes")
    sh(clone, "commit .gitignore deps; git clone --recursive ../remotes/lib deps/lib")
    sh(clone, "git clone --separate-git-dir ../elsewhere ../remotes/deep deps/linked")
    folder = provide(clone)
    shutil.rmtree(clone / "deps")
    assert sh(folder, "git -C deps/lib/deep rev-parse --show-toplevel") == str(folder / "deps/lib/deep")
    assert sh(folder, "git -C deps/lib status --porcelain; git -C deps/lib log -1 --format=%s") == "deep"
    assert os.listdir(folder / "deps/linked") == ["base"]


def test_an_agent_that_enters_a_worktree_is_shown_there_and_shares_no_folder(team):
    ann = team.start("ann")
    print("git worktree add -q -b new .claude/worktrees/new; cd .claude/worktrees/new", file=ann.process.stdin)
    ann.do("true")
    [agent] = team.ask("agents")
    assert agent["directory"] == str(team.clone / ".claude/worktrees/new")
    assert agent["branch"] == "new"
    assert "shares its folder" not in team.start("lead").greeting


@pytest.mark.parametrize("lacking", [[], ["HEAD", "commondir"]], ids=["after git", "inside git"])
def test_a_launch_that_was_killed_as_the_worktree_appeared_is_repeated(tmp_path, lacking):
    clone = make_repository(tmp_path)
    sh(clone, "git worktree add -q --no-checkout --lock -b agent/ann ../shop-ann")
    for name in lacking:
        (clone / ".git/worktrees/shop-ann" / name).unlink()
    folder = provide(clone)
    assert Repository(folder)("status", "--porcelain") == ""
    assert Repository(folder)("ls-files") == Repository(clone)("ls-files")
