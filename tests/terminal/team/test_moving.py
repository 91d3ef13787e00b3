"""What follows a clone that has moved, apart from the daemon's plans. Git is real."""

import pytest

from postroom.core.repository import repository_name
from postroom.errors import Unavailable
from postroom.git.repository import Repository
from postroom.provisioning.databases.addresses import Server
from postroom.provisioning.databases.copies import Entry, Ledger
from postroom.provisioning.templates import choose_name
from postroom.terminal.checker.git_state.claim_log import Claim, ClaimLog
from postroom.terminal.team import moving
from postroom.terminal.team.record import TeamOptions, create_team, find_team
from postroom.terminal.worktrees.worktree import provide_worktree
from unattended.runners.repositories import sh


def test_an_interrupted_move_is_finished_by_the_next_command(tmp_path, monkeypatch):
    data = tmp_path / "data"
    monkeypatch.setenv("POSTROOM_DATA", str(data))
    sh(tmp_path, "git init -qb main old/shop; cd old/shop; git commit --allow-empty -m Start")
    shop = tmp_path / "old/shop"
    ann = provide_worktree(Repository(shop), "ann", say=print).folder
    options = TeamOptions(commands=[], check=f"{shop}/test", env=[], prepare=None, directory=str(shop))
    create_team(shop, options).save()
    name = repository_name(shop)
    database = Entry(Server(host="localhost", port=5432, user="me"), "shop_ann")
    Ledger(data, choose_name(ann, agent="ann", role="")).record(database, is_whole=True)
    ClaimLog(data, ann).add(Claim(todo_id="td_1", commit="", ignored=[]))
    shop = shop.parent.rename(tmp_path / "new") / "shop"
    ann = shop.with_name("shop-ann")

    def refuse(*_):
        raise Unavailable("the daemon does not answer")

    monkeypatch.setattr(moving, "call_internal", refuse)
    with pytest.raises(Unavailable):
        moving.follow_move(Repository(shop))
    monkeypatch.setattr(moving, "call_internal", print)
    moving.follow_move(Repository(shop))

    team = find_team(shop)
    assert team.moved_from == ""
    assert team.options.check == f"{shop}/test"
    assert repository_name(ann) == name
    assert list(Ledger(data, choose_name(ann, agent="ann", role="")).read()) == [database]
    assert [claim.todo_id for claim in ClaimLog(data, ann).read()] == ["td_1"]
