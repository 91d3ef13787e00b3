"""What a machine remembers of the passes on a repository's trees."""

import pytest

from postroom.checking.execution import history
from postroom.checking.execution.history import History, Passes
from postroom.checking.recipes.project import Project
from postroom.checking.recipes.recipe import Recipe
from postroom.git.repository import Git
from unattended.runners.repositories import sh


@pytest.fixture
def git(tmp_path):
    sh(tmp_path, "git init -qb main shop; cd shop; commit price 1; commit price 2; commit price 3")
    return Git(tmp_path / "shop")


def open_history(git, command="pytest"):
    return History(git.folder.parent, git.folder, Recipe.of(Project(check=command)))


def test_a_verdict_counts_for_its_command_and_for_later_commits(git):
    open_history(git).add("pytest", git.tree_of("main~"), Passes(has_verdict=True))
    open_history(git).add("pytest", git.tree_of("main~2"), Passes(tests=[("test_cart.py", "test_a")]))
    assert open_history(git).has_given_verdict(git, "main")
    assert not open_history(git).has_given_verdict(git, "main~2")
    assert not open_history(git, "pytset").has_given_verdict(git, "main")


def test_a_later_result_takes_no_pass_back(git):
    open_history(git).add("pytest", "tree", Passes(True, True, [("test_cart.py", "test_a")]))
    open_history(git).add("pytest", "tree", Passes(tests=[("test_cart.py", "test_b")]))
    tests = {("test_cart.py", "test_a"), ("test_cart.py", "test_b")}
    assert open_history(git).read("pytest", "tree")[:3] == (True, True, tests)


def test_the_duration_and_the_old_failures_are_those_of_the_newest_ancestor_with_a_verdict(git):
    open_history(git).add("pytest", git.tree_of("main~2"), Passes(True, duration_s=2, old_failures=["test_a"]))
    open_history(git).add("pytest", git.tree_of("main~"), Passes(True, duration_s=3, old_failures=["test_b"]))
    open_history(git).add("pytest", git.tree_of("main~"), Passes(tests=[("test_cart.py", "test_a")], duration_s=1))
    last = open_history(git).find_last_verdict("pytest", git, "main")
    assert last.duration_s == 3
    assert last.old_failures == ["test_b"]


def test_only_some_trees_are_kept(git, monkeypatch):
    monkeypatch.setattr(history, "MAX_TREES", 2)
    for tree in "abc":
        open_history(git).add("pytest", tree, Passes(has_verdict=True))
    assert sum(open_history(git).read("pytest", tree).has_verdict for tree in "abc") == 2
