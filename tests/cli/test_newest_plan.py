"""Which plan a command means if it is given none."""

import pytest

from postroom.cli import plan
from postroom.errors import NotFound


def test_a_teams_plan_is_found_behind_pages_of_other_teams(monkeypatch):
    others = [{"id": "pl_blog", "directory": "blog", "state": "done"}] * 100
    own = [{"id": "pl_shop", "directory": ".", "state": "done"}]
    pages = {None: {"plans": others, "next_cursor": "older"}, "older": {"plans": own, "next_cursor": None}}
    monkeypatch.setattr(plan, "call", lambda method, path, limit, cursor: pages[cursor])
    monkeypatch.setattr(plan, "_read_team_of", {".": "team-shop", "blog": "team-blog"}.get)
    assert plan._find_newest() == "pl_shop"
    own.clear()
    with pytest.raises(NotFound, match="this team has no plan yet"):
        plan._find_newest()
