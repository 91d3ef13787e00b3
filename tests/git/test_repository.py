"""Running git, and reading a repository's remotes."""

import pytest

from hanging import HANG_S, wait_until_nothing_runs_in, within
from postroom.forges.git import classify
from postroom.git.listings import Listings
from postroom.git.remotes import list_remotes
from postroom.git.repository import Git, GitError, Repository
from unattended.runners.repositories import make_repository, sh


@pytest.fixture
def shop(tmp_path, each_git):
    return make_repository(tmp_path)


def test_remotes_are_parsed(shop):
    urls = {
        "a": "git@Forge.test:acme/shop.git",
        "b": "ssh://git@forge.test:2222/acme/shop/",
        "c": "file:///srv/shop",
        "d": "../shop",
        "origin": "https://me:token@forge.test/acme/web/shop.git",
    }
    sh(shop, ";".join(f"git remote add {name} {url}" for name, url in urls.items()))
    expected = [("origin", "acme/web/shop"), ("a", "acme/shop"), ("b", "acme/shop")]
    assert list_remotes(shop) == [(name, "forge.test", path) for name, path in expected]


def test_a_hanging_git_is_ended_with_its_children(shop):
    with within(), pytest.raises(GitError, match="did not finish within"):
        Git(shop, {"alias.hang": f"!sleep {HANG_S} >/dev/null & sleep {HANG_S}"})("hang", timeout_s=0.2)
    wait_until_nothing_runs_in(shop)


def test_a_long_refusal_keeps_its_reason_and_gits_verdict(shop):
    hook = "echo GH013: Push cannot contain secrets; seq 5000; exit 1"
    sh(
        shop,
        f"git init -q --bare ../forge; printf '#!/bin/sh\\n{hook}' > hook; install hook ../forge/hooks/pre-receive",
    )
    with pytest.raises(GitError, match="remote rejected") as refusal:
        Git(shop)("push", "../forge", "main")
    assert "Remove the secret" in classify(str(refusal.value), "token").hint


def test_a_worktree_finds_its_clone_without_a_process(shop, tmp_path, monkeypatch):
    sh(shop, f"git worktree add --detach {tmp_path}/other")
    monkeypatch.delattr(Git, "stream")
    assert Repository(tmp_path / "other").git_dir == shop.resolve() / ".git"


def test_the_files_of_a_commit_are_listed_once_and_those_of_a_branch_each_time(shop, monkeypatch):
    commit = Git(shop).resolve("HEAD")
    files = Listings(Git(shop)).files(commit)
    assert Listings(Git(shop)).files("HEAD") == files
    sh(shop, "commit tax.py")
    assert Listings(Git(shop)).files("HEAD") == files | {"tax.py"}
    monkeypatch.delattr(Git, "stream")
    assert Listings(Git(shop)).files(commit) == files
