"""`postroom verify --local` in clones that are more than one ordinary repository."""

import os
import subprocess

import pytest

from cli.in_process import invoke
from patience import PATIENCE_S
from postroom.checking.local_copy.copied_workspace import CopiedWorkspace
from postroom.checking.local_copy.copy import LocalCopy
from postroom.checking.recipes.recipe import Recipe
from postroom.checking.standalone.revisions import find_default_base
from postroom.git.borrowing import borrow
from postroom.git.repository import Repository
from postroom.provisioning.variables import variables_for_worktree
from requirements import require
from unattended.runners.repositories import make_repository, sh

pytestmark = pytest.mark.slow


def verify(folder, check, variables):
    return invoke("verify", "--local", "--check", check, variables=variables, folder=folder)


def test_a_pass_with_edits_in_a_submodule_is_no_verdict(tmp_path, variables):
    shop = make_repository(tmp_path, submodule=True)
    sh(shop, "echo 2 > cart; echo fixed > lib/code")
    result = verify(shop, "grep fixed lib/code", variables)
    assert result.returncode == 3, result.stderr
    assert "the submodule lib was tested with edits; commit them there, or run git -C lib stash -u" in result.stderr


def test_git_works_in_an_ignored_repository(tmp_path, variables):
    shop = make_repository(tmp_path)
    sh(shop, "commit .gitignore build; git clone -q . build/dependency; echo 2 > cart")
    result = verify(shop, "git --git-dir=build/dependency/.git fsck && grep 2 cart", variables)
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize("each_git", ["git-newest"], indirect=True)
def test_the_default_branch_is_found_in_a_reftable(each_git, tmp_path):
    sh(make_repository(tmp_path), "git switch -c develop; git clone --ref-format=reftable . ../clone")
    work_tree = borrow(Repository(tmp_path / "clone"), tmp_path / "source")
    assert find_default_base(work_tree, None).name == "origin/develop"


@pytest.mark.parametrize(
    "directives",
    ["use (\n\t./apps/shop // ours\n\tlib\n)", 'use "./apps/shop"\nreplace example.com/lib v1.0.0 => ./lib'],
)
def test_a_go_workspace_above_the_clone_serves_the_copy_and_a_worktree(tmp_path, variables, directives):
    require("go")
    root = tmp_path / "my work"
    shop = root / "apps/shop"
    shop.mkdir(parents=True)
    (root / "go.work").write_text(f"go 1.18\n{directives}\n")
    sh(root, "mkdir lib; echo 'module example.com/lib' > lib/go.mod; echo 'package lib' > lib/lib.go")
    manifest = "module example.com/shop" + ("\nrequire example.com/lib v1.0.0" if "replace" in directives else "")
    sh(shop, f"git init -qb main; commit go.mod '{manifest}'; commit shop.go 'package shop'")
    sh(shop, "git worktree add ../shop-ann; echo 'import _ \"example.com/lib\"' | tee -a shop.go ../shop-ann/shop.go")
    variables = variables | {"GOPROXY": "off", "GOFLAGS": "", "GOCACHE": str(tmp_path / "cache")}
    result = verify(shop, "go list -deps . | grep example.com/lib", variables)
    assert result.returncode == 0, result.stderr

    worktree = shop.with_name("shop-ann")
    moved = variables_for_worktree(variables, clone=shop, worktree=worktree)
    command = ["go", "list", "-deps", "-f", "{{.Dir}}", "."]
    folders = subprocess.check_output(command, cwd=worktree, env=moved, text=True, timeout=PATIENCE_S)
    assert folders.splitlines() == [str(root / "lib"), str(worktree)]
    result = verify(worktree, "go list -deps . | grep example.com/lib", moved)
    assert result.returncode == 0, result.stderr


def test_spellings_of_one_folder_are_merged_where_case_is_ignored(tmp_path, monkeypatch):
    """The links make this file system act like a Mac's."""
    shop = make_repository(tmp_path)
    sh(shop, "mkdir Docs docs; commit Docs/a; commit docs/b; commit .gitignore build; mkdir Docs/build")
    sh(shop, "touch Docs/build/page; mv docs/b Docs; rmdir docs; ln -s Docs docs; ln -s .git .GIT")
    folder = tmp_path / "check"
    git = Repository(shop)
    work_tree = borrow(git, folder / "source")
    (folder / "source/.GIT").symlink_to(".git")
    root = folder / "copy/shop"
    check_out = CopiedWorkspace._check_out

    def check_out_into_one_folder(workspace, commit, paths):
        assert not (root / "docs").is_dir()
        check_out(workspace, commit, paths)
        sh(root, "if test -d docs; then mv docs/* Docs; rmdir docs; fi; ln -s Docs docs")

    monkeypatch.setattr(CopiedWorkspace, "_check_out", check_out_into_one_folder)
    workspace = LocalCopy(folder, git, work_tree, git.resolve("HEAD")).workspace
    for revision, names in [("HEAD", "a b build"), ("HEAD~2", "a build"), ("HEAD", "a b build")]:
        workspace.checkout(git.resolve(revision), Recipe(entries=[]))
        assert sorted(os.listdir(root / "Docs")) == names.split()
