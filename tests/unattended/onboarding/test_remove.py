"""`postroom init --remove` undoes `init`, and loses no work."""

import os
import tomllib

import pytest

from processes import serve, wait_until
from standins.forges.driver import git

FLAGS = ("--yes", "--no-trial", "--no-service", "--no-sandbox")


def test_a_shared_token_goes_with_its_last_source(github, init, daemon, tmp_path):
    shop, blog = github.clone(tmp_path / "shop"), github.server.create_repository().clone(tmp_path / "blog")
    assert init(shop, *FLAGS, "--notify", "json://127.0.0.1", GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    assert init(blog, *FLAGS)[0] == 0
    [token], file, requests = tmp_path.glob("d/tokens/*"), tmp_path / "d/postroom.toml", len(github.server.requests)
    before = tomllib.loads(file.read_text())
    (login := tmp_path / "d/sandboxes" / token.name / "login").mkdir(parents=True)

    code, said = init(shop, "--remove", typed="n\n")
    assert code == 1, said
    assert "[[notify]]" in said
    assert tomllib.loads(file.read_text()) == before
    code, said = init(shop, "--remove", "--yes")
    assert code == 0, said
    assert "which another source uses" in said
    assert '"postroom", "postroom-plan"' in " ".join(said.split())
    assert token.exists()
    assert not login.exists()
    others = {kind: before[kind][1:] for kind in ("source", "runner")}
    assert tomllib.loads(file.read_text()) == {"format": 2} | others
    assert "nothing to remove" in init(shop, "--remove", "--yes")[1]
    assert len(github.server.requests) == requests

    with daemon():
        assert init(blog, "remove", before["source"][1]["name"], name="source")[0] == 0
        assert not token.exists()
        assert init(blog, "--remove", "--yes")[0] == 0
        assert tomllib.loads(file.read_text()) == {"format": 2}


@pytest.mark.journey
def test_a_run_is_not_disturbed_and_its_work_stays(github, init, tmp_path):
    shop = github.clone(tmp_path / "shop")
    (tmp_path / "bin/fixer").write_text(f"#!/bin/sh\necho fixed > cart; touch {tmp_path}/started; sleep 600")
    assert init(shop, *FLAGS, "--program", "../bin/fixer", GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    github.label(github.open_issue())
    with serve(tmp_path / "d", PATH=os.environ["PATH"]):
        wait_until((tmp_path / "started").exists)
        code, said = init(shop, "--remove", "--yes")
        assert code == 1, said
        assert "is at work" in said
        assert any(tmp_path.glob("d/tokens/*"))
        assert init(shop, "stop", said.split()[-1], name="runner")[0] == 0
        wait_until(lambda: not any(tmp_path.glob("d/runs/*.json")))
        code, said = init(shop, "--remove", "--yes")
    [branch] = git(shop, "branch", "--list", "postroom/*").split()
    assert code == 0, said
    assert branch in said
    assert git(shop, "show", f"{branch}:cart") == "fixed\n"
    assert [*tmp_path.glob("d/tokens/*"), *tmp_path.rglob("cart")] == []


def test_a_pushed_branch_goes_and_one_with_a_further_commit_stays(github, init, daemon, tmp_path):
    shop = github.clone(tmp_path / "shop")
    assert init(shop, *FLAGS, "--program", "../bin/fixer", GH_ENTERPRISE_TOKEN=github.tokens["bot"])[0] == 0
    github.label(github.open_issue())
    with daemon():
        wait_until(lambda: any(not each.suffix for each in shop.glob(".git/postroom-heads/*/*")))
        wait_until(lambda: not any(tmp_path.glob("d/runs/*.json")))
    [branch] = git(shop, "branch", "--list", "postroom/*").split()
    further = git(shop, "commit-tree", "-p", branch, "-m", "More", f"{branch}^{{tree}}").strip()
    git(shop, "branch", f"{branch}-next", further)
    code, said = init(shop, "--remove", "--yes")
    assert code == 0, said
    assert git(shop, "branch", "--list", "postroom/*").split() == [f"{branch}-next"]
    assert f"which are pushed: {branch} " in said
    assert f"as far as that clone knows: {branch}-next " in said
