"""A user's uncommitted work becomes a commit."""

import pytest

from postroom.git import limits
from postroom.git.repository import Repository
from postroom.git.uncommitted import commit_work
from postroom.terminal.checker.git_state.committing import commit_without_secrets
from unattended.runners.made_up_secrets import TOKEN
from unattended.runners.repositories import make_repository, sh


@pytest.mark.parametrize(
    ("script", "changes", "left_out"),
    [
        ("echo 2 > cart; touch ':(top)größe *'", {"cart": "M", ":(top)größe *": "A"}, []),
        ("git mv cart basket", {"cart": "D", "basket": "A"}, []),
        ("rm cart; mkdir cart; touch cart/new", {"cart": "D", "cart/new": "A"}, []),
        ("echo 1 > new; git add --intent-to-add new", {"new": "A"}, []),
        ("git update-index --split-index; touch new", {"new": "A"}, []),
        ("mkdir far; commit far/file; git sparse-checkout set near; touch new", {"new": "A"}, []),
        ("mkdir env; touch env/pyvenv.cfg env/lib; git init inner", {}, ["env", "inner/"]),
        ("mkdir keys; touch keys/one", {}, ["keys"]),
        ("mkdir a; commit a/.gitignore b/; rm a/.gitignore; mkdir a/b; touch a/b/c", {"a/.gitignore": "D"}, ["a/b/c"]),
        ("git submodule add ./ lib; git commit -m lib; echo 2 > lib/cart", {}, ["lib"]),
    ],
)
def test_what_the_commit_has(tmp_path, script, changes, left_out):
    git = Repository(make_repository(tmp_path))
    before = sh(git.folder, f"({script}) >&2; cksum .git/index")
    head = git.resolve("HEAD")
    work = commit_work(git, head=head, base=head, private=["./keys/"])
    assert git.changes("diff-tree", "-r", head, work.commit) == changes
    assert work.left_out == left_out
    assert sh(git.folder, "cksum .git/index") == before


@pytest.mark.parametrize(
    ("script", "changes", "left_out"),
    [
        ("cp .env a; cp .env 'b *'; touch new", {"new": "A"}, ["a (has a secret)", "b * (has a secret)"]),
        ("cp .env a; git add a", {}, ["a (has a secret)"]),
        ("cat .env >> cart; touch new", {"new": "A"}, ["cart (has a secret)"]),
        (f"echo {TOKEN} > a", {}, ["a (has a secret)"]),
        ("cp .env a; git add a; git commit -m Public; cat a a > b", {"b": "A"}, []),
        ("echo API_TOKEN=your-token > .env.example", {".env.example": "A"}, []),
        ("seq 999 > 'a *'; touch new", {"new": "A"}, ["a * (too large)"]),
        ("seq 999 > a; git add a", {}, ["a (too large)"]),
        ("commit other; seq 999 > cart; rm other", {"other": "D"}, ["cart (too large)"]),
        (
            "git switch -c big; seq 999 > a; cp .env b; git add a b; git commit -m Big; git switch -; "
            "git merge --no-ff --no-commit big",
            {"a": "A", "b": "A"},
            [],
        ),
    ],
)
def test_secrets_and_large_files_are_not_handed_over(tmp_path, monkeypatch, script, changes, left_out):
    monkeypatch.setattr(limits, "MAX_FILE_BYTES", 1000)
    git = Repository(make_repository(tmp_path))
    sh(git.folder, f"echo .env >> .git/info/exclude; echo API_TOKEN=s3cr3t-value > .env; {script}")
    head = git.resolve("HEAD")
    work = commit_without_secrets(git, head=head, base=head)
    assert git.changes("diff-tree", "-r", head, work.commit) == changes
    assert work.left_out == left_out


def test_a_merge_that_is_not_committed_yet_keeps_both_parents(tmp_path):
    sh(make_repository(tmp_path), "git worktree add ../linked; cd ../linked; git merge --no-ff --no-commit release")
    git = Repository(tmp_path / "linked")
    release = git.resolve("release")
    work = commit_work(git, head=git.resolve("HEAD"), base=release, private=[])
    assert git.contains(work.commit, release)
