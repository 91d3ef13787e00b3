"""Where a plan begins."""

import pytest

from postroom.errors import Invalid
from postroom.git.repository import Repository
from postroom.terminal.worktrees.plan_start import choose_start
from unattended.runners.repositories import sh


@pytest.fixture
def clone(tmp_path):
    """The remote has a commit that the clone has not fetched."""
    sh(
        tmp_path,
        "git init -qb main remote; cd remote; commit a 1; git clone -q . ../clone; commit a 2; git branch develop",
    )
    return Repository(tmp_path / "clone")


@pytest.mark.parametrize("branch", [None, "main", "origin/main", "develop"])
def test_it_is_the_freshly_fetched_upstream(clone, branch):
    start, notes = choose_start(clone, branch)
    assert start.commit == Repository(clone.folder.with_name("remote")).resolve("main")
    assert (start.remote, start.target, notes) == ("origin", "develop" if branch == "develop" else "main", [])


@pytest.mark.parametrize("before", [":", "git switch -qc mine", "git switch -q --detach"])
def test_unpushed_commits_are_kept_and_named(clone, before):
    sh(clone.folder, f"{before}; commit notes private")
    start, [note] = choose_start(clone, None)
    assert start.commit == clone.resolve("HEAD")
    assert f"not pushed: {start.commit[:7]}" in note


def test_without_the_remote_it_is_the_last_fetched_commit(clone):
    sh(clone.folder, "git fetch -q; rm -rf ../remote")
    start, [note] = choose_start(clone, None)
    assert start.commit == clone.resolve("origin/main") != clone.resolve("HEAD")
    assert note.startswith("Could not fetch from origin")


def test_an_unknown_branch_is_refused(clone):
    with pytest.raises(Invalid, match="there is no branch devlop"):
        choose_start(clone, "devlop")
