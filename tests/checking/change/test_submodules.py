"""A change may point to a commit of a submodule that nobody else can fetch."""

import pytest

from checking.verifying import verify
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.sandbox.config import SandboxConfig
from unattended.runners.repositories import make_repository, sh


@pytest.fixture
def shop(tmp_path, monkeypatch):
    """A repository whose branch `fix` points to a new commit of its submodule."""
    monkeypatch.setenv("GIT_ALLOW_PROTOCOL", "file")
    shop = make_repository(tmp_path, submodule=True)
    sh(shop, "git switch -c fix; (cd lib; commit fixed); git commit -am 'Use the fix'")
    return shop


def warnings_of(shop):
    config = SandboxConfig(data=str(shop.parent / "data"), repository=str(shop))
    report = verify(
        config,
        base="origin/main" if shop.name == "clone" else "main",
        head="HEAD",
        recipe=Recipe.of(Project(check="true")),
    )
    assert report.has_passed
    return [finding for finding in report.findings if finding.level == "warning"]


def test_a_commit_that_is_not_pushed_is_named_with_the_command_that_pushes_it(shop):
    [warning] = warnings_of(shop)
    commit = sh(shop, "git rev-parse HEAD:lib")
    assert warning.describe().startswith(f"The commit {commit:.7} of the submodule lib is not pushed")
    assert warning.describe().endswith(f"run git -C lib push origin {commit}:refs/heads/commit-{commit:.7}")

    sh(shop, warning.reason)
    assert warnings_of(shop) == []
    sh(shop.parent, "git clone -q --recursive shop clone; test -e clone/lib/fixed")


def test_a_commit_that_takes_a_submodule_back_is_named_with_the_command_that_undoes_it(shop):
    sh(shop, "git -C lib push origin HEAD:next; git branch -f main; git -C lib checkout HEAD~; git commit -am Work")
    [warning] = warnings_of(shop)
    assert warning.kind == "submodule_moved_back"

    sh(shop, f"{warning.reason}; commit cart 2; test -e lib/fixed")
    assert warnings_of(shop) == []


def test_the_remote_is_asked_if_no_known_branch_has_the_commit(shop, tmp_path):
    sh(shop, f"git -C lib push {tmp_path}/lib HEAD:refs/pull/1/head")
    assert warnings_of(shop) == []


def test_a_reviewer_who_cannot_fetch_the_commit_is_told_too(shop, tmp_path):
    sh(tmp_path, "git clone -q shop clone")
    [warning] = warnings_of(tmp_path / "clone")
    assert warning.paths == ["lib"]


def test_a_nested_submodule_counts(shop, tmp_path):
    sh(tmp_path, "git init -qb main inner; cd inner; commit part")
    sh(shop, "git switch main; cd lib; git submodule add ../inner; git commit -m inner; git push origin HEAD:next")
    sh(shop, "git commit -am inner; git switch -c deep; cd lib; (cd inner; commit more); git commit -am more")
    sh(shop, "git -C lib push origin HEAD:next; git commit -am more")
    [warning] = warnings_of(shop)
    assert warning.reason.startswith("git -C lib/inner push origin ")
